//! A network namespace for each node, connected by a bridge in another one. Faults are nftables
//! rules in the bridge.
//!
//! If the sender's own packet filter dropped a datagram, the sender would be told, which no real
//! network does.

use std::collections::BTreeMap;
use std::net::IpAddr;

use anyhow::Context;
use fleet::netns::{Bridge, feed, ip};

use super::hosts::Hosts;
use super::mac::Mac;
use super::meter::port;
use super::{Impairment, Links};

/// The code point with which the bridge marks a datagram for its receiver's firewall. Not every
/// kernel can reject one in a bridge.
const REJECTED: u8 = 63;

#[derive(Debug)]
pub(crate) struct Namespaces {
    hosts: Hosts,
}

impl Namespaces {
    pub(super) fn new(nodes: usize) -> anyhow::Result<Self> {
        let hosts = Hosts::with_hub(nodes)?;
        let hub = hosts.hub();
        let bridge = Bridge { namespace: Some(&hub) };
        bridge.create()?;
        for node in 0..nodes {
            let name = hosts.name(node);
            bridge.connect(&name, &port(node)).context("cannot join network namespaces")?;
            ip(Some(&name), &format!("link set eth0 address {}\n", Mac::of(node)))?;
            hosts.settle(node)?;
        }
        Ok(Self { hosts })
    }

    pub(super) fn hosts(&self) -> &Hosts {
        &self.hosts
    }

    /// Drops what a kernel sends for a process that has ended: ICMP errors and TCP resets.
    pub(super) fn drop_kernel_replies(&self) -> anyhow::Result<()> {
        apply(&self.hosts.hub(), &silence("bridge", "forward"))
    }

    /// Makes every host reject the datagrams that the bridge marks.
    pub(super) fn install_firewalls(&self) -> anyhow::Result<()> {
        let rules = format!(
            "table ip adversity {{\n  chain arriving {{\n    type filter hook input priority \
                 0;\n    ip dscp {REJECTED} ip protocol udp reject\n  }}\n}}\n"
        );
        (0..self.hosts.nodes()).try_for_each(|node| apply(&self.hosts.name(node), &rules))
    }

    /// Replaces the rules of all links, in one transaction.
    pub(super) fn apply_all(&self, links: &Links) -> anyhow::Result<()> {
        let ip = |node| self.hosts.addr(node).ip();
        let faults = (0..self.hosts.nodes()).flat_map(|to| {
            links.sent_to(to).map(move |(from, impairment)| (ip(from), ip(to), impairment))
        });
        apply(&self.hosts.hub(), &rules(faults)?)
    }
}

/// As [`Namespaces::drop_kernel_replies`], for hosts without a bridge.
pub(super) fn drop_kernel_replies_at_hosts(hosts: &Hosts) -> anyhow::Result<()> {
    (0..hosts.nodes()).try_for_each(|node| apply(&hosts.name(node), &silence("ip", "output")))
}

fn silence(family: &str, hook: &str) -> String {
    format!(
        "table {family} silence {{\n  chain passing {{\n    type filter hook {hook} priority 0;\n    \
         ip protocol icmp drop\n    tcp flags & rst != 0 drop\n  }}\n}}\n"
    )
}

fn apply(namespace: &str, rules: &str) -> anyhow::Result<()> {
    feed(&["ip", "netns", "exec", namespace, "nft", "-f", "-"], rules)
        .context("cannot set packet filter rules")
}

/// One rule for each kind of fault, with the senders and receivers that have it.
fn rules(faults: impl Iterator<Item = (IpAddr, IpAddr, Impairment)>) -> anyhow::Result<String> {
    let mut links: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (from, to, impairment) in faults {
        let verdict = match impairment {
            Impairment::Cut => "drop".to_owned(),
            Impairment::Reject => format!("ip protocol udp ip dscp set {REJECTED}"),
            Impairment::Loss(p) => format!("numgen random mod 10000 < {} drop", (p * 1e4).round()),
            other => anyhow::bail!("the packet filter cannot do {other:?}: run without --netns"),
        };
        links.entry(verdict).or_default().push(format!("{from} . {to}"));
    }
    let rules: String = links
        .iter()
        .map(|(verdict, links)| {
            format!("    ip saddr . ip daddr {{ {} }} {verdict}\n", links.join(", "))
        })
        .collect();
    // Declare the table before deleting it, because deleting a missing table is an error.
    Ok(format!(
        "table bridge adversity\ndelete table bridge adversity\ntable bridge adversity {{\n  \
         chain passing {{\n    type filter hook forward priority 0;\n{rules}  }}\n}}\n"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_become_rules_and_those_that_cannot_are_refused_with_advice() {
        let [a, b, c] = [1, 2, 3].map(|host| IpAddr::from([10, 77, 0, host]));
        let faults =
            [(a, b, Impairment::Cut), (b, a, Impairment::Loss(0.3)), (a, c, Impairment::Cut)];
        let text = rules(faults.into_iter()).unwrap();
        assert!(text.contains("{ 10.77.0.1 . 10.77.0.2, 10.77.0.1 . 10.77.0.3 } drop"), "{text}");
        assert!(
            text.contains("{ 10.77.0.2 . 10.77.0.1 } numgen random mod 10000 < 3000 drop"),
            "{text}"
        );
        let delay = Impairment::Delay(std::time::Duration::from_millis(1));
        let error = rules([(a, b, delay)].into_iter()).unwrap_err().to_string();
        assert!(error.contains("run without --netns"), "{error}");
    }
}
