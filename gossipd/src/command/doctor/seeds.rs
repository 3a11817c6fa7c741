//! Checks each seed, and the address that this member advertises.
//!
//! A probe differs from the agent's traffic. It comes from another port, and perhaps from another
//! network namespace, with another resolver and a newer key file. So what the agent knows comes
//! first, and a failed probe counts only if the same probe works with a member that the agent
//! hears.

use std::net::SocketAddr;
use std::sync::Arc;

use gossip::NodeId;
use gossip::metrics::Reject;
use gossip::transport::{DATAGRAM_MAX, ProbeOutcome};
use tokio::net::lookup_host;
use tokio::task::JoinSet;

use super::addresses::ADVERTISE_ADVICE;
use super::finding::Finding;
use super::input::AgentState;
use super::probe::Prober;
use crate::args::value;

const CHECK: &str = "seeds";
/// How many addresses of one name are probed, until one answers.
const ADDRS_MAX: usize = 3;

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
        Ok(prober) => prober,
        Err(why) if findings.is_empty() => return vec![Finding::note(CHECK, why)],
        Err(_) => return findings,
    };
    let listed = state.addrs.iter().find(|(node, _)| *node == state.own.node);
    let advertised = listed.map_or(state.own.addr, |(_, addr)| *addr);
    let checker = Arc::new(Checker { prober, advertised, heard: state.heard.clone() });
    let mut probes = JoinSet::new();
    for seed in seeds {
        let (checker, seed) = (checker.clone(), seed.to_owned());
        probes.spawn(async move { checker.check_seed(&seed).await });
    }
    if state.setting("advertise").is_some() {
        probes.spawn(async move { checker.check_advertised().await });
    }
    findings.extend(probes.join_all().await.into_iter().flatten());
    findings
}

struct Checker {
    prober: Prober,
    /// The address in the record of the agent's own member.
    advertised: SocketAddr,
    /// The members that the agent finds healthy.
    heard: Vec<(NodeId, SocketAddr)>,
}

impl Checker {
    async fn check_seed(&self, seed: &str) -> Option<Finding> {
        let mut found = match self.resolve(seed).await {
            Ok(found) => found,
            Err(message) => return Some(self.unless_probes_fail(message).await),
        };
        if found.contains(&self.prober.own) {
            return None;
        }
        if self.advertised.ip().is_loopback() && found.iter().all(|addr| !addr.ip().is_loopback()) {
            let message = format!(
                "{seed} is on the network, but other hosts cannot reach this member at {}: give \
                 --bind or --advertise a network address, or correct the host's name in /etc/hosts",
                self.advertised
            );
            return Some(Finding::wrong(CHECK, message));
        }
        found.sort_by_key(|addr| self.heard_at(*addr).is_none());
        let mut failure = None;
        for &addr in found.iter().take(ADDRS_MAX) {
            match (self.prober.ask(addr, false).await, self.heard_at(addr)) {
                (Ok(ProbeOutcome::Member), _) => return Some(self.try_large(addr, seed).await),
                (_, Some(node)) => {
                    let message = format!(
                        "{seed} is {node}, which the agent hears. It does not answer this command's \
                         probe from another port, so large datagrams were not tried"
                    );
                    return Some(Finding::good(CHECK, message));
                }
                (answer, None) => _ = failure.get_or_insert(answer),
            }
        }
        // A host cannot always reach itself at its public address.
        if found.contains(&self.advertised) {
            return None;
        }
        Some(match failure? {
            Ok(answer) => self.unless_probes_fail(self.explain(seed, &answer)).await,
            Err(error) => Finding::note(CHECK, format!("{seed} cannot be called: {error}")),
        })
    }

    /// The seed's addresses that the member can use, or why there is none.
    async fn resolve(&self, seed: &str) -> Result<Vec<SocketAddr>, String> {
        // The resolver does not accept an IPv4 address in brackets.
        let target = value::addr(seed).map_or_else(|_| seed.to_owned(), |addr| addr.to_string());
        let found = lookup_host(target).await;
        let found = found
            .map_err(|error| format!("{seed} has no address: {error}: correct it, or see DNS"))?;
        let is_ipv4 = self.prober.own.is_ipv4();
        let usable = Vec::from_iter(found.filter(|addr| addr.is_ipv4() == is_ipv4));
        if usable.is_empty() {
            let family = if is_ipv4 { "IPv4" } else { "IPv6" };
            return Err(format!("{seed} has no {family} address, which this member needs"));
        }
        Ok(usable)
    }

    fn heard_at(&self, addr: SocketAddr) -> Option<&NodeId> {
        self.heard.iter().find(|(_, at)| *at == addr).map(|(node, _)| node)
    }

    /// A failure, which is only a note if a member that the agent hears fails the probe too.
    async fn unless_probes_fail(&self, message: String) -> Finding {
        match self.heard.first() {
            Some((node, addr))
                if self.prober.ask(*addr, false).await != Ok(ProbeOutcome::Member) =>
            {
                let doubt = format!(
                    "This may be wrong, because this command does not reach {node} either, which \
                     the agent hears"
                );
                Finding::note(CHECK, format!("{message}. {doubt}"))
            }
            _ => Finding::wrong(CHECK, message),
        }
    }

    fn explain(&self, seed: &str, answer: &ProbeOutcome) -> String {
        match answer {
            ProbeOutcome::PortClosed => {
                format!("nobody listens at {seed}: start that member, or correct the address")
            }
            ProbeOutcome::Timeout if self.prober.has_keys() => format!(
                "{seed} does not answer: see whether it runs and UDP passes, and whether it has the \
                 same --keys and --cluster"
            ),
            ProbeOutcome::Timeout => format!(
                "{seed} does not answer: see whether it runs without --keys, and whether UDP passes \
                 in both directions"
            ),
            ProbeOutcome::Rejected(Reject::Cluster) => {
                format!("{seed} belongs to a cluster with another name")
            }
            ProbeOutcome::Rejected(Reject::Version | Reject::Newer) => {
                format!("{seed} runs another version: upgrade the older one")
            }
            ProbeOutcome::Rejected(Reject::Flags | Reject::Key) => {
                format!("{seed} has other --keys than this member")
            }
            _ => format!("something else than a member answers at {seed}: correct the address"),
        }
    }

    async fn check_advertised(&self) -> Option<Finding> {
        let advertised = self.advertised;
        if advertised == self.prober.own
            || self.prober.ask(advertised, false).await == Ok(ProbeOutcome::Member)
        {
            return None;
        }
        let message = format!(
            "this member advertises {advertised}, but does not reply there, at least not to its own \
             host. {ADVERTISE_ADVICE}"
        );
        Some(Finding::note("addresses", message))
    }

    async fn try_large(&self, addr: SocketAddr, seed: &str) -> Finding {
        match self.prober.ask(addr, true).await {
            Ok(ProbeOutcome::Member) => Finding::good(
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
}

#[cfg(test)]
mod tests {
    use std::net::UdpSocket;

    use super::super::finding::Severity;
    use super::*;

    fn checker(advertised: [u8; 4], heard: Vec<(NodeId, SocketAddr)>) -> Checker {
        let prober =
            Prober { own: ([127, 0, 0, 1], 7001).into(), cluster: "test".to_owned(), keys: None };
        Checker { prober, advertised: (advertised, 7001).into(), heard }
    }

    /// Nothing is sent in this case.
    #[tokio::test]
    async fn a_loopback_address_is_named_if_a_seed_is_on_the_network() {
        let checker = checker([127, 0, 1, 1], Vec::new());
        let found = checker.check_seed("192.0.2.2:7001").await.expect("a finding");
        assert!(found.message.contains("at 127.0.1.1:7001: give --bind or --advertise"));
    }

    /// Both sockets stand for members behind a firewall that admits only the agent's port.
    #[tokio::test]
    async fn a_probe_that_fails_where_the_agent_succeeds_proves_nothing() {
        let sockets = [(); 2].map(|()| UdpSocket::bind("127.0.0.1:0").expect("a socket"));
        let [heard, other] = sockets.each_ref().map(|it| it.local_addr().expect("bound"));
        // A connected socket refuses all others.
        sockets.iter().for_each(|it| it.connect(heard).expect("loopback"));
        let checker = checker([127, 0, 0, 1], vec![(NodeId::new("n2").expect("a name"), heard)]);
        for (seed, severity) in [(heard, Severity::Good), (other, Severity::Note)] {
            let found = checker.check_seed(&seed.to_string()).await.expect("a finding");
            assert_eq!(found.state, severity, "{found:?}");
        }
    }

    #[tokio::test]
    async fn a_member_that_replies_from_another_address_answers() {
        let node = gossip::Node::builder("test", "n2").start().await.expect("starts");
        let bind = async || tokio::net::UdpSocket::bind("127.0.0.1:0").await.expect("a socket");
        let (front, back, member) = (bind().await, bind().await, node.addr());
        let seed = front.local_addr().expect("bound").to_string();
        tokio::spawn(async move {
            let mut bytes = [0; DATAGRAM_MAX];
            while let Ok((len, doctor)) = front.recv_from(&mut bytes).await {
                back.send_to(&bytes[..len], member).await.expect("loopback");
                let len = back.recv(&mut bytes).await.expect("a reply");
                back.send_to(&bytes[..len], doctor).await.expect("loopback");
            }
        });
        let found = checker([127, 0, 0, 1], Vec::new()).check_seed(&seed).await.expect("a finding");
        assert_eq!(found.state, Severity::Good, "{found:?}");
    }
}
