//! Discovery of this node's own address.
//!
//! A node bound to the wildcard address learns its address from its peers' replies, and again when
//! that changes (a new DHCP lease, a VPN reconnect, a moved container). What another host observes
//! outranks what a peer on the same host does, which may be an address that only this host can use.
//! A configured address never changes.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use crate::core::types::identity::InstanceId;

/// How long a neighbour's observation counts. With less, observations would expire before a
/// majority has replied. With more, those from before an earlier move would still count.
const TTL_INTERVALS: u32 = 60;
/// A majority of this many neighbours is evidence enough. It covers the default full mesh and the
/// ten neighbours on the default rings. With fewer, a few peers behind one NAT could move the
/// address.
const OBSERVATIONS_MAX: usize = 16;

#[derive(Debug, Clone)]
pub(crate) struct OwnAddress {
    /// Whether the address is learnt from peers rather than configured.
    learnt: bool,
    /// The best observation of the address in this node's record, if there is one.
    basis: Option<Observation>,
    /// The neighbours' observations of another address than the one in this node's record, oldest
    /// first.
    observations: Vec<Observation>,
    /// Whether the driver checks claims, and the latest one that waits for it.
    defers_claims: bool,
    claim: Option<Claim>,
    /// Which of the members' other IP addresses was asked last for an observation.
    last_asked: Option<usize>,
}

/// A peer's statement that it sees this node at a seed's address, which may be a load balancer's.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Claim {
    pub(crate) by: InstanceId,
    /// Where the statement came from, and where its sender can be asked again.
    pub(crate) source: SocketAddr,
    pub(crate) observer: SocketAddr,
    pub(crate) ip: IpAddr,
}

/// The address at which a peer sees this node.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Observation {
    by: InstanceId,
    ip: IpAddr,
    scope: Scope,
    at: Duration,
}

/// From where an address is known to lead to this node. A wider scope outranks a narrower one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Scope {
    Loopback,
    /// Other hosts may not reach it, or may have the same address, as on a container bridge.
    OwnHost,
    OtherHost,
}

/// How many neighbours this node trusts.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Trusted {
    pub(crate) all: usize,
    pub(crate) on_other_hosts: usize,
}

impl Observation {
    /// A peer's statement, received from `source`, that it sees this node at `ip`.
    pub(crate) fn new(by: InstanceId, source: IpAddr, ip: IpAddr, at: Duration) -> Self {
        // A datagram to an address of the sender's own host has that address as its source too.
        let scope = if ip.is_loopback() {
            Scope::Loopback
        } else if ip == source || source.is_loopback() {
            Scope::OwnHost
        } else {
            Scope::OtherHost
        };
        Self { by, ip, scope, at }
    }
}

impl OwnAddress {
    /// The node learns its address if `addr` is unspecified.
    pub(crate) fn new(addr: SocketAddr) -> Self {
        let learnt = addr.ip().is_unspecified();
        Self {
            learnt,
            basis: None,
            observations: Vec::new(),
            defers_claims: false,
            claim: None,
            last_asked: None,
        }
    }

    pub(crate) fn defer_claims(&mut self) {
        self.defers_claims = true;
    }

    pub(crate) fn defers_claims(&self) -> bool {
        self.learnt && self.defers_claims
    }

    pub(crate) fn keep_claim(&mut self, claim: Claim) {
        self.claim = Some(claim);
    }

    pub(crate) fn take_claim(&mut self) -> Option<Claim> {
        self.claim.take()
    }

    /// Whether the address is learnt, and no other host has observed it yet.
    pub(crate) fn is_unconfirmed(&self) -> bool {
        self.learnt && self.basis.is_none_or(|basis| basis.scope < Scope::OtherHost)
    }

    /// Which of `count` IP addresses to ask next for an observation: at first a `random` one, and
    /// then each in turn, because some may belong to this node's own host.
    pub(crate) fn next_to_ask(&mut self, count: usize, random: impl FnOnce() -> usize) -> usize {
        let next = self.last_asked.map_or_else(random, |last| (last + 1) % count);
        *self.last_asked.insert(next)
    }

    /// Records an observation, and returns the new address if it replaces `own`.
    pub(crate) fn on_observed(
        &mut self,
        seen: Observation,
        own: SocketAddr,
        trusted: Trusted,
        interval: Duration,
    ) -> Option<SocketAddr> {
        if !self.learnt || seen.ip.is_unspecified() {
            return None;
        }
        let ttl = TTL_INTERVALS * interval;
        // Each neighbour counts once, with its latest observation.
        self.observations.retain(|known| known.by != seen.by && seen.at < known.at + ttl);
        // A neighbour that sees the present address has thereby withdrawn its earlier observation.
        if seen.ip == own.ip() {
            if self.basis.is_none_or(|basis| basis.scope <= seen.scope) {
                self.basis = Some(seen);
            }
            return None;
        }
        let replaces = match self.basis {
            // Any observation is better than none.
            None => true,
            Some(basis) if seen.scope > basis.scope => true,
            Some(basis) if seen.scope == basis.scope => self.count(seen, trusted),
            // The host may have lost the address, and then even its own members cannot use it.
            Some(basis) => trusted.all == 0 && seen.at >= basis.at + ttl,
        };
        if !replaces {
            return None;
        }
        self.observations.clear();
        self.basis = Some(seen);
        Some(SocketAddr::new(seen.ip, own.port()))
    }

    /// Counts an observation, and returns whether most of the neighbours that could make it agree.
    /// On a host with several addresses, each neighbour sees one of them.
    fn count(&mut self, seen: Observation, trusted: Trusted) -> bool {
        self.observations.push(seen);
        if self.observations.len() > OBSERVATIONS_MAX {
            self.observations.remove(0);
        }
        let agree = self.observations.iter().filter(|known| known.ip == seen.ip).count();
        let observers =
            if seen.scope == Scope::OtherHost { trusted.on_other_hosts } else { trusted.all };
        2 * agree > observers.min(OBSERVATIONS_MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(100);
    const LOOPBACK: [u8; 4] = [127, 0, 0, 1];
    const BRIDGE: [u8; 4] = [172, 17, 0, 1];
    const REMOTE: [u8; 4] = [10, 0, 1, 1];

    /// A node that listens on all addresses.
    struct Learner {
        address: OwnAddress,
        own: SocketAddr,
        trusted: Trusted,
    }

    impl Learner {
        fn new(all: usize, on_other_hosts: usize) -> Self {
            let own = SocketAddr::from(([0, 0, 0, 0], 7000));
            Self { address: OwnAddress::new(own), own, trusted: Trusted { all, on_other_hosts } }
        }

        /// Whether the node adopts `ip`, which a peer at `source` reports.
        fn adopts(&mut self, by: u64, source: [u8; 4], ip: [u8; 4], now: u32) -> bool {
            let seen = Observation::new(InstanceId(by), source.into(), ip.into(), now * INTERVAL);
            let new = self.address.on_observed(seen, self.own, self.trusted, INTERVAL);
            self.own = new.unwrap_or(self.own);
            new == Some((ip, 7000).into())
        }
    }

    #[test]
    fn a_majority_of_the_neighbours_on_other_hosts_changes_the_address() {
        let mut node = Learner::new(12, 4);
        let mut adopts = |by, last, now| node.adopts(by, REMOTE, [10, 0, 0, last], now);
        assert!(adopts(1, 1, 0), "the first address");
        assert!(!adopts(1, 9, 0));
        assert!(!adopts(1, 9, 1), "the same neighbour again");
        assert!(!adopts(2, 8, 1), "another address of the same host");
        assert!(!adopts(3, 9, 2), "two of four");
        assert!(!adopts(1, 1, 3), "the neighbour retracts");
        assert!(!adopts(4, 9, 100), "the other observations have expired");
        assert!(!adopts(1, 9, 101));
        assert!(adopts(2, 9, 101));
    }

    #[test]
    fn another_host_outranks_the_own_host_which_outranks_loopback() {
        let mut node = Learner::new(5, 1);
        assert!(node.adopts(1, LOOPBACK, LOOPBACK, 0));
        assert!(node.adopts(2, BRIDGE, BRIDGE, 0));
        assert!(node.address.is_unconfirmed());
        assert!(node.adopts(3, REMOTE, [10, 0, 0, 1], 0));
        assert!(!node.address.is_unconfirmed());
        for by in 4..9 {
            assert!(!node.adopts(by, BRIDGE, BRIDGE, 100));
            assert!(!node.adopts(by, LOOPBACK, LOOPBACK, 100));
        }
    }

    #[test]
    fn a_node_that_trusts_nobody_falls_back_to_its_own_host() {
        let mut node = Learner::new(0, 0);
        assert!(node.adopts(1, REMOTE, [10, 0, 0, 1], 0));
        assert!(!node.adopts(2, LOOPBACK, LOOPBACK, 1), "a second seed answers");
        assert!(node.adopts(2, LOOPBACK, LOOPBACK, TTL_INTERVALS));
    }

    #[test]
    fn a_configured_address_never_changes() {
        let mut node = Learner::new(1, 1);
        node.own = (LOOPBACK, 7000).into();
        node.address = OwnAddress::new(node.own);
        assert!(!node.adopts(1, REMOTE, [10, 0, 0, 1], 0));
        assert!(!node.address.is_unconfirmed());
    }
}
