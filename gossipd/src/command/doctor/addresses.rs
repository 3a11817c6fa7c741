//! Checks that the members' addresses lead to them from other hosts.

use std::net::SocketAddr;

use gossip::NodeId;
use gossip::report::Report;

use super::finding::Finding;
use super::input::AgentState;

/// What to do about an advertised address that does not lead to its member. It is only a note,
/// because a member behind a NAT looks the same.
pub(super) const ADVERTISE_ADVICE: &str = "Pools hand out that address, so correct the member's \
    --advertise or --bind, unless it is behind a NAT and serves no requests";

pub(super) fn check(state: &AgentState) -> Vec<Finding> {
    let mut findings = Vec::from_iter(unusable(state));
    let own = state.addrs.iter().find(|(node, _)| *node == state.own.node);
    if let Some((own, advertised)) = own.filter(|_| state.setting("advertise").is_some()) {
        for (other, _) in state.addrs.iter().filter(|it| it.0 != *own && it.1 == *advertised) {
            let message = format!(
                "this member advertises {advertised}, which is also the address of {other}. \
                 {ADVERTISE_ADVICE}"
            );
            findings.push(Finding::note("addresses", message));
        }
    }
    for (node, advertised, reached_at) in &state.fallbacks {
        let message = format!(
            "{node} advertises {advertised}, but did not reply there, and is reached at \
             {reached_at}. {ADVERTISE_ADVICE}"
        );
        findings.push(Finding::note("addresses", message));
    }
    findings
}

/// Finds an address that the host has lost, or that only its own host can use.
fn unusable(state: &AgentState) -> Option<Finding> {
    if state.own.addr_lost {
        let message = format!(
            "this host no longer has the address {}, to which the agent is bound: restart the \
             agent with the new one in --bind, or with 0.0.0.0 or [::] to follow such changes",
            state.own.addr.ip()
        );
        return Some(Finding::wrong("addresses", message));
    }
    let heard: Vec<_> = (state.events.iter())
        .filter_map(|event| match &event.line.report {
            Report::Moved { node, addr, .. } => Some((node, *addr)),
            _ => None,
        })
        .collect();
    let listed: Vec<_> = state.addrs.iter().map(|(node, addr)| (node, *addr)).collect();
    on_loopback(&listed, &heard)
}

/// Names the members that are `listed` with a loopback address, unless the whole cluster is on
/// loopback. `heard` has the addresses to which members have moved, the oldest first.
fn on_loopback(
    listed: &[(&NodeId, SocketAddr)],
    heard: &[(&NodeId, SocketAddr)],
) -> Option<Finding> {
    let is_network = |addr: SocketAddr| !addr.ip().is_loopback() && !addr.ip().is_unspecified();
    let mut uses_network = false;
    let mut names = Vec::new();
    for &(node, addr) in listed {
        let last_heard = heard.iter().rfind(|(moved, _)| *moved == node);
        uses_network |= is_network(addr) || last_heard.is_some_and(|(_, at)| is_network(*at));
        if addr.ip().is_loopback() {
            names.push(format!("{node} at {addr}"));
        }
    }
    if !uses_network || names.is_empty() {
        return None;
    }
    let message = format!(
        "other hosts cannot reach {}: start each with a --bind or --advertise that is not a loopback \
         address",
        names.join(", ")
    );
    Some(Finding::wrong("addresses", message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_loopback_address_is_wrong_once_the_cluster_uses_the_network() {
        let [n1, n2] = ["n1", "n2"].map(|name| NodeId::new(name).expect("a name"));
        let [local, remote, unknown] =
            [[127, 0, 0, 1], [10, 0, 0, 2], [0; 4]].map(|ip| SocketAddr::from((ip, 7001)));
        let found = on_loopback(&[(&n1, remote), (&n2, local)], &[]).expect("a finding");
        assert!(found.message.starts_with("other hosts cannot reach n2 at 127.0.0.1:7001: "));

        let all_local = [(&n1, local), (&n2, local)];
        assert!(on_loopback(&all_local, &[]).is_none());
        assert!(on_loopback(&all_local, &[(&n2, remote)]).is_some());
        assert!(on_loopback(&all_local, &[(&n2, remote), (&n2, local)]).is_none());
        assert!(on_loopback(&[(&n1, unknown), (&n2, local)], &[]).is_none());
        assert!(on_loopback(&[(&n1, remote)], &[]).is_none());
    }
}
