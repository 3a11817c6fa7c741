//! Probes each seed, and the address that this member advertises, with a heartbeat from an unknown
//! incarnation. A member answers with its shortest datagram, and stores nothing.

use std::fs;
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use gossip::core::DATAGRAM_MAX;
use gossip::crypto::{Keys, Sealer};
use gossip::member::StorageId;
use gossip::wire::{
    self, Count, Encoder, Head, Heartbeat, HeartbeatInterval, Item, Micros, Minor, More,
    QuorumStatus, Reject, Tag,
};
use gossip::{Config, Identity, Incarnation, NodeId};
use tokio::net::{UdpSocket, lookup_host};
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::addresses::ADVERTISE_ADVICE;
use super::finding::Finding;
use super::input::AgentState;
use crate::args::value;

const CHECK: &str = "seeds";
/// How many probes a seed gets, and the timeout of each: a datagram may be lost.
const ATTEMPTS: usize = 3;
const ANSWER_TIMEOUT: Duration = Duration::from_millis(700);

pub(crate) async fn check(state: &AgentState) -> Vec<Finding> {
    let seeds: Vec<&str> = state.settings.seeds().collect();
    // The record in a store has the voters' addresses.
    let mut findings = Vec::new();
    if seeds.is_empty() && state.store.is_none() {
        findings.push(Finding::note(
            CHECK,
            "none, so this member finds nobody by itself: give all members the same --seeds",
        ));
    }
    let prober = match Prober::new(state) {
        Ok(prober) => Arc::new(prober),
        Err(why) if findings.is_empty() => return vec![Finding::note(CHECK, why)],
        Err(_) => return findings,
    };
    let mut probes = JoinSet::new();
    for seed in seeds {
        let (prober, seed) = (prober.clone(), seed.to_owned());
        probes.spawn(async move { prober.probe(&seed).await });
    }
    if state.setting("advertise").is_some() {
        probes.spawn(async move { prober.probe_advertised().await });
    }
    findings.extend(probes.join_all().await.into_iter().flatten());
    findings
}

/// Sends probes as an unknown node of the cluster.
struct Prober {
    /// Where the agent's own member listens, and the address in its record.
    own: SocketAddr,
    advertised: SocketAddr,
    config: Config,
    keys: Option<Keys>,
}

/// The result of a probe.
#[derive(Debug, PartialEq)]
enum Answer {
    Member,
    PortClosed,
    Timeout,
    Other(Reject),
}

impl Prober {
    fn new(state: &AgentState) -> Result<Self, String> {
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
        let own = state.own.addr;
        let listed = state.addrs.iter().find(|(node, _)| *node == state.own.node);
        let advertised = listed.map_or(own, |(_, addr)| *addr);
        Ok(Self { own, advertised, config: config.map_err(|error| error.to_string())?, keys })
    }

    async fn probe(&self, seed: &str) -> Option<Finding> {
        let own = self.own;
        // The resolver does not accept an IPv4 address in brackets.
        let target = value::addr(seed).map_or_else(|_| seed.to_owned(), |addr| addr.to_string());
        let found = match lookup_host(target).await {
            Ok(found) => found.filter(|addr| addr.is_ipv4() == own.is_ipv4()).collect::<Vec<_>>(),
            Err(error) => {
                return Some(Finding::wrong(
                    CHECK,
                    format!("{seed} has no address: {error}: correct it, or see DNS"),
                ));
            }
        };
        let Some(&addr) = found.first() else {
            let family = if own.is_ipv4() { "IPv4" } else { "IPv6" };
            return Some(Finding::wrong(
                CHECK,
                format!("{seed} has no {family} address, which this member needs"),
            ));
        };
        if found.contains(&own) {
            return None;
        }
        if self.advertised.ip().is_loopback() && !addr.ip().is_loopback() {
            let message = format!(
                "{seed} is on the network, but other hosts cannot reach this member at {}: give \
                 --bind or --advertise a network address, or correct the host's name in /etc/hosts",
                self.advertised
            );
            return Some(Finding::wrong(CHECK, message));
        }
        let message = match self.ask(addr, false).await {
            Err(error) => {
                return Some(Finding::note(CHECK, format!("{seed} cannot be called: {error}")));
            }
            Ok(Answer::Member) => return Some(self.try_large(addr, seed).await),
            Ok(Answer::PortClosed) => {
                format!("nobody listens at {seed}: start that member, or correct the address")
            }
            Ok(Answer::Timeout) if self.keys.is_some() => {
                format!(
                    "{seed} does not answer: see whether it runs and UDP passes, and whether it \
                     has the same --keys and --cluster"
                )
            }
            Ok(Answer::Timeout) => {
                format!(
                    "{seed} does not answer: see whether it runs without --keys, and whether UDP \
                     passes in both directions"
                )
            }
            Ok(Answer::Other(Reject::Cluster)) => {
                format!("{seed} belongs to a cluster with another name")
            }
            Ok(Answer::Other(Reject::Version | Reject::Newer)) => {
                format!("{seed} runs another version: upgrade the older one")
            }
            Ok(Answer::Other(Reject::Flags | Reject::Key)) => {
                format!("{seed} has other --keys than this member")
            }
            Ok(Answer::Other(_)) => {
                format!("something else than a member answers at {seed}: correct the address")
            }
        };
        Some(Finding::wrong(CHECK, message))
    }

    async fn probe_advertised(&self) -> Option<Finding> {
        let advertised = self.advertised;
        if advertised == self.own || self.ask(advertised, false).await == Ok(Answer::Member) {
            return None;
        }
        let message = format!(
            "this member advertises {advertised}, but does not reply there, at least not to its own \
             host. {ADVERTISE_ADVICE}"
        );
        Some(Finding::note("addresses", message))
    }

    async fn try_large(&self, addr: SocketAddr, seed: &str) -> Finding {
        match self.ask(addr, true).await {
            Ok(Answer::Member) => Finding::good(
                CHECK,
                format!("{seed} answers, also to datagrams of {DATAGRAM_MAX} bytes"),
            ),
            _ => {
                let message = format!(
                    "{seed} answers, but not to datagrams of {DATAGRAM_MAX} bytes: the path must \
                     carry them (MTU)"
                );
                Finding::wrong(CHECK, message)
            }
        }
    }

    async fn ask(&self, addr: SocketAddr, large: bool) -> Result<Answer, String> {
        let explain = |error: std::io::Error| error.to_string();
        let socket = UdpSocket::bind((self.own.ip(), 0)).await.map_err(explain)?;
        socket.connect(addr).await.map_err(explain)?;
        let mut answer = Answer::Timeout;
        for _ in 0..ATTEMPTS {
            // A member answers an incarnation once in an interval, so each probe has a new
            // identity.
            let (mut sealer, datagrams) = self.write(large)?;
            for datagram in &datagrams {
                if let Err(error) = socket.send(datagram).await {
                    return if error.kind() == ErrorKind::ConnectionRefused {
                        Ok(Answer::PortClosed)
                    } else {
                        Err(explain(error))
                    };
                }
            }
            let mut bytes = [0; DATAGRAM_MAX];
            match timeout(ANSWER_TIMEOUT, socket.recv(&mut bytes)).await {
                Ok(Ok(len)) => match self.read(sealer.as_mut(), &mut bytes[..len]) {
                    Answer::Member => return Ok(Answer::Member),
                    other => answer = other,
                },
                Ok(Err(error)) if error.kind() == ErrorKind::ConnectionRefused => {
                    return Ok(Answer::PortClosed);
                }
                Ok(Err(error)) => return Err(explain(error)),
                Err(_) => {}
            }
        }
        Ok(answer)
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
            standing: QuorumStatus::Unvoted,
            epoch: None,
            returning: false,
            voucher: None,
            survey: None,
        };
        let mut plain = [0; DATAGRAM_MAX];
        let head = Head::Heartbeat(heartbeat);
        let mut encoder =
            Encoder::new(&self.config, &mut plain, identity.instance_id(), Tag::default(), &head)
                .to_reader(Minor::MORE);
        if large {
            // Its own kind and length take some bytes.
            let len = encoder.room().saturating_sub(8) as u16;
            encoder.push(&Item::More(More::Unknown { kind: u16::MAX, len }));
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

#[cfg(test)]
mod tests {
    use super::*;

    /// Nothing is sent in this case.
    #[tokio::test]
    async fn a_loopback_address_is_named_if_a_seed_is_on_the_network() {
        let own = SocketAddr::from(([127, 0, 0, 1], 7001));
        let advertised = SocketAddr::from(([127, 0, 1, 1], 7001));
        let config = Config::builder("test").build().expect("valid");
        let prober = Prober { own, advertised, config, keys: None };
        let found = prober.probe("192.0.2.2:7001").await.expect("a finding");
        assert!(found.message.contains("at 127.0.1.1:7001: give --bind or --advertise"));
    }
}
