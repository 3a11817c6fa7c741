//! A probe of an address, with a heartbeat from an unknown incarnation. A member answers with its
//! shortest datagram, and stores nothing.

use std::io::{self, ErrorKind};
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use tokio::net::UdpSocket;
use tokio::time::timeout;

use crate::config::Config;
use crate::core::driver_api::{Identity, Incarnation, Keys, NodeId, Sealer, StorageId};
use crate::wire::{
    self, Count, DATAGRAM_MAX, Encoder, Extension, Head, Heartbeat, HeartbeatInterval, Item,
    Micros, Minor, QuorumStatus, Reject, Tag,
};

/// How many probes an address gets, and the timeout of each: a datagram may be lost.
const ATTEMPTS: usize = 4;
const REPLY_TIMEOUT: Duration = Duration::from_millis(700);

/// What a [`probe`] has found at an address.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ProbeOutcome {
    /// A member of the cluster has replied.
    Member,
    /// The host reports that nothing listens on that port.
    PortClosed,
    /// Nothing has replied. A member with other keys does not reply either.
    Timeout,
    /// The reply is not from a member of this cluster, and was rejected for this reason.
    Rejected(Reject),
}

/// Checks whether a member of `cluster` replies at `to`, without joining the cluster. This takes up
/// to three seconds.
///
/// The probe is sent over UDP from a free port at the address `from`, and is padded to about `len`
/// bytes. Pass [`DATAGRAM_MAX`] to check that the path carries the largest datagrams.
///
/// # Errors
///
/// An error of the socket, or [`ErrorKind::InvalidInput`] if `cluster` is not a valid name.
pub async fn probe(
    cluster: &str,
    keys: Option<&Keys>,
    from: IpAddr,
    to: SocketAddr,
    len: usize,
) -> io::Result<ProbeOutcome> {
    let config = Config::builder(cluster).sealed(keys.is_some()).build();
    let config = config.map_err(|error| io::Error::new(ErrorKind::InvalidInput, error))?;
    let probe = Probe { config, keys, from, to, len };
    let mut outcome = ProbeOutcome::Timeout;
    for attempt in 0..ATTEMPTS {
        // Only a connected socket learns that a port is closed, and only an unconnected one gets
        // the reply of a host that sends from another of its addresses.
        match probe.attempt(attempt % 2 == 0).await {
            Ok(ProbeOutcome::Member) => return Ok(ProbeOutcome::Member),
            Ok(ProbeOutcome::Timeout) => {}
            Ok(other) => outcome = other,
            Err(error) if error.kind() == ErrorKind::ConnectionRefused => {
                return Ok(ProbeOutcome::PortClosed);
            }
            Err(error) => return Err(error),
        }
    }
    Ok(outcome)
}

struct Probe<'a> {
    config: Config,
    keys: Option<&'a Keys>,
    from: IpAddr,
    to: SocketAddr,
    len: usize,
}

impl Probe<'_> {
    async fn attempt(&self, connects: bool) -> io::Result<ProbeOutcome> {
        let socket = UdpSocket::bind((self.from, 0)).await?;
        if connects {
            socket.connect(self.to).await?;
        }
        // A member answers an incarnation once in an interval, so each probe has a new identity.
        let (mut sealer, datagrams) = self.write()?;
        for datagram in &datagrams {
            if connects {
                socket.send(datagram).await?;
            } else {
                socket.send_to(datagram, self.to).await?;
            }
        }
        let mut bytes = [0; DATAGRAM_MAX];
        match timeout(REPLY_TIMEOUT, socket.recv(&mut bytes)).await {
            Ok(received) => Ok(self.read(sealer.as_mut(), &mut bytes[..received?])),
            Err(_) => Ok(ProbeOutcome::Timeout),
        }
    }

    /// A heartbeat, in each of the keys.
    fn write(&self) -> io::Result<(Option<Sealer>, Vec<Vec<u8>>)> {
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
            Encoder::new(&self.config, &mut plain, identity.instance_id(), Tag::default(), &head)
                .within(self.len);
        // The padding's own kind and length take some bytes.
        let padding = encoder.room().saturating_sub(8);
        if padding > 0 {
            let len = padding as u16;
            encoder.push(&Item::Extension(Extension::Unknown { kind: u16::MAX, len }));
        }
        let len = encoder.finish();
        let Some(keys) = self.keys else { return Ok((None, vec![plain[..len].to_vec()])) };
        let (mut sealer, mut sealed) =
            (Sealer::new(&self.config, keys.clone(), &identity), Vec::new());
        sealer.seal(&plain[..len], |datagram| sealed.push(datagram.to_vec()));
        Ok((Some(sealer), sealed))
    }

    fn read(&self, sealer: Option<&mut Sealer>, bytes: &mut [u8]) -> ProbeOutcome {
        let len = match sealer {
            Some(sealer) => match sealer.open(bytes) {
                Ok(len) => len,
                Err(reject) => return ProbeOutcome::Rejected(reject),
            },
            None => bytes.len(),
        };
        match wire::decode(&self.config, &bytes[..len], &mut Vec::new()) {
            Ok(_) => ProbeOutcome::Member,
            Err(reject) => ProbeOutcome::Rejected(reject),
        }
    }
}

/// An identity that no member knows.
fn random_identity() -> io::Result<Identity> {
    let mut random = [0; 11];
    getrandom::fill(&mut random)?;
    Ok(Identity {
        id: NodeId::new("probe").map_err(io::Error::other)?,
        storage: StorageId::default(),
        incarnation: Incarnation::FIRST,
        boot: Minor::announce(random),
    })
}
