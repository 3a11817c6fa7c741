//! A probe of an address, with a heartbeat from an unknown incarnation. A member answers with its
//! shortest datagram, and stores nothing.

use std::fs;
use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::time::Duration;

use gossip::core::DATAGRAM_MAX;
use gossip::crypto::{Keys, Sealer};
use gossip::member::StorageId;
use gossip::wire::{
    self, Count, Encoder, Extension, Head, Heartbeat, HeartbeatInterval, Item, Micros, Minor,
    QuorumStatus, Reject, Tag,
};
use gossip::{Config, Identity, Incarnation, NodeId};
use tokio::net::UdpSocket;
use tokio::time::timeout;

use super::input::AgentState;

/// How many probes an address gets, and the timeout of each: a datagram may be lost.
const ATTEMPTS: usize = 4;
const ANSWER_TIMEOUT: Duration = Duration::from_millis(700);

/// Sends probes as an unknown node of the cluster.
pub(super) struct Prober {
    /// Where the agent's own member listens.
    pub(super) own: SocketAddr,
    pub(super) config: Config,
    pub(super) keys: Option<Keys>,
}

/// The result of a probe.
#[derive(Debug, PartialEq)]
pub(super) enum Answer {
    Member,
    PortClosed,
    Timeout,
    Other(Reject),
}

impl Prober {
    pub(super) fn new(state: &AgentState) -> Result<Self, String> {
        let keys = match state.setting("keys") {
            None => None,
            Some(path) => {
                let refuse = |error: &dyn std::fmt::Display| {
                    format!(
                        "not called, as {path} cannot be read: {error}: run this as the agent's \
                         user"
                    )
                };
                let bytes = fs::read(path).map_err(|error| refuse(&error))?;
                Some(Keys::parse(&bytes, &state.own.cluster).map_err(|error| refuse(&error))?)
            }
        };
        let config = Config::builder(&state.own.cluster).sealed(keys.is_some()).build();
        Ok(Self { own: state.own.addr, config: config.map_err(|error| error.to_string())?, keys })
    }

    pub(super) const fn has_keys(&self) -> bool {
        self.keys.is_some()
    }

    pub(super) async fn ask(&self, addr: SocketAddr, large: bool) -> Result<Answer, String> {
        let mut answer = Answer::Timeout;
        for attempt in 0..ATTEMPTS {
            // Only a connected socket learns that a port is closed, and only an unconnected one
            // gets the reply of a host that sends from another of its addresses.
            match self.attempt(addr, large, attempt % 2 == 0).await {
                Ok(Answer::Member) => return Ok(Answer::Member),
                Ok(Answer::Timeout) => {}
                Ok(other) => answer = other,
                Err(error) if error.kind() == ErrorKind::ConnectionRefused => {
                    return Ok(Answer::PortClosed);
                }
                Err(error) => return Err(error.to_string()),
            }
        }
        Ok(answer)
    }

    async fn attempt(&self, addr: SocketAddr, large: bool, connects: bool) -> io::Result<Answer> {
        let socket = UdpSocket::bind((self.own.ip(), 0)).await?;
        if connects {
            socket.connect(addr).await?;
        }
        // A member answers an incarnation once in an interval, so each probe has a new identity.
        let (mut sealer, datagrams) = self.write(large).map_err(io::Error::other)?;
        for datagram in &datagrams {
            _ = if connects {
                socket.send(datagram).await
            } else {
                socket.send_to(datagram, addr).await
            }?;
        }
        let mut bytes = [0; DATAGRAM_MAX];
        match timeout(ANSWER_TIMEOUT, socket.recv(&mut bytes)).await {
            Ok(received) => Ok(self.read(sealer.as_mut(), &mut bytes[..received?])),
            Err(_) => Ok(Answer::Timeout),
        }
    }

    /// A heartbeat, in each of the keys.
    fn write(&self, large: bool) -> Result<(Option<Sealer>, Vec<Vec<u8>>), String> {
        let identity = random_identity()?;
        let heartbeat = Heartbeat {
            seq: Count::clamped(1),
            sent: Micros::of(Duration::ZERO),
            interval: HeartbeatInterval::clamped(self.config.interval()),
            ack: None,
            ack_lag: u16::MAX,
            quorum_status: QuorumStatus::Unvoted,
            epoch: None,
            returning: false,
            voucher: None,
            survey: None,
        };
        let mut plain = [0; DATAGRAM_MAX];
        let head = Head::Heartbeat(heartbeat);
        let mut encoder =
            Encoder::new(&self.config, &mut plain, identity.instance_id(), Tag::default(), &head);
        if large {
            // Its own kind and length take some bytes.
            let len = encoder.room().saturating_sub(8) as u16;
            encoder.push(&Item::Extension(Extension::Unknown { kind: u16::MAX, len }));
        }
        let len = encoder.finish();
        let Some(keys) = &self.keys else { return Ok((None, vec![plain[..len].to_vec()])) };
        let (mut sealer, mut sealed) =
            (Sealer::new(&self.config, keys.clone(), &identity), Vec::new());
        sealer.seal(&plain[..len], |datagram| sealed.push(datagram.to_vec()));
        Ok((Some(sealer), sealed))
    }

    fn read(&self, sealer: Option<&mut Sealer>, bytes: &mut [u8]) -> Answer {
        let len = match sealer {
            Some(sealer) => match sealer.open(bytes) {
                Ok(len) => len,
                Err(reject) => return Answer::Other(reject),
            },
            None => bytes.len(),
        };
        match wire::decode(&self.config, &bytes[..len], &mut Vec::new()) {
            Ok(_) => Answer::Member,
            Err(reject) => Answer::Other(reject),
        }
    }
}

/// An identity that no member knows.
fn random_identity() -> Result<Identity, String> {
    let mut random = [0; 11];
    getrandom::fill(&mut random).map_err(|error| error.to_string())?;
    Ok(Identity {
        id: NodeId::new("doctor").map_err(|error| error.to_string())?,
        storage: StorageId::default(),
        incarnation: Incarnation::FIRST,
        boot: Minor::announce(random),
    })
}
