//! Discovery of this node's own address.
//!
//! A node bound to the wildcard address learns its address from its peers' replies, and again when
//! that changes (a new DHCP lease, a VPN reconnect, a moved container). A configured address never
//! changes.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use crate::core::types::identity::InstanceId;

/// How long a neighbour's observation counts. It is a round figure. With less, observations would
/// expire before a majority has replied. With more, those from before an earlier move would still
/// count.
const TTL_INTERVALS: u32 = 60;
/// A majority of this many neighbours is evidence enough. It covers the default full mesh and the
/// ten neighbours on the default rings. With fewer, a few peers behind one NAT could move the
/// address.
const OBSERVATIONS_MAX: usize = 16;

#[derive(Debug, Clone)]
pub(crate) struct OwnAddress {
    /// Whether the address is learnt from peers rather than configured.
    learnt: bool,
    /// The neighbours' observations of another address than the one in this node's record, oldest
    /// first.
    observations: Vec<Observation>,
}

#[derive(Debug, Clone)]
struct Observation {
    by: InstanceId,
    ip: IpAddr,
    at: Duration,
}

impl OwnAddress {
    /// The node learns its address if `addr` is unspecified.
    pub(crate) fn new(addr: SocketAddr) -> Self {
        Self { learnt: addr.ip().is_unspecified(), observations: Vec::new() }
    }

    pub(crate) fn is_learnt(&self) -> bool {
        self.learnt
    }

    /// Treats the address as learnt although it is specified, so that it follows the peers'
    /// observations.
    pub(crate) fn follow_peers(&mut self) {
        self.learnt = true;
    }

    /// Records the address at which a peer sees this node, and returns it as the new address if
    /// most of the `hearing` live neighbours agree. On a host with several addresses, each
    /// neighbour sees one of them.
    pub(crate) fn on_observed(
        &mut self,
        (by, observed): (InstanceId, SocketAddr),
        own: SocketAddr,
        hearing: usize,
        (now, interval): (Duration, Duration),
    ) -> Option<SocketAddr> {
        let ip = observed.ip();
        if !self.learnt || ip.is_unspecified() {
            return None;
        }
        // Each neighbour counts once, with its latest observation.
        self.observations
            .retain(|known| known.by != by && now < known.at + TTL_INTERVALS * interval);
        // A neighbour that sees the present address has thereby withdrawn its earlier observation.
        if ip == own.ip() {
            return None;
        }
        self.observations.push(Observation { by, ip, at: now });
        if self.observations.len() > OBSERVATIONS_MAX {
            self.observations.remove(0);
        }
        let agree = self.observations.iter().filter(|known| known.ip == ip).count();
        // Any address is better than none, so the first one needs no majority.
        if !own.ip().is_unspecified() && 2 * agree <= hearing.min(OBSERVATIONS_MAX) {
            return None;
        }
        self.observations.clear();
        Some(SocketAddr::new(ip, own.port()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(100);

    fn at(last: u8) -> SocketAddr {
        SocketAddr::from(([10, 0, 0, last], 7000))
    }

    #[test]
    fn a_majority_of_neighbours_changes_the_address() {
        let mut address = OwnAddress { learnt: true, observations: Vec::new() };
        let mut hear = |by: u64, observed: u8, now: u32| {
            address.on_observed(
                (InstanceId(by), at(observed)),
                at(1),
                4,
                (now * INTERVAL, INTERVAL),
            )
        };
        assert_eq!(hear(1, 9, 0), None);
        assert_eq!(hear(1, 9, 1), None, "the same neighbour again");
        assert_eq!(hear(2, 8, 1), None, "another address of the same host");
        assert_eq!(hear(3, 9, 2), None, "two of four");
        assert_eq!(hear(1, 1, 3), None, "the neighbour retracts");
        assert_eq!(hear(4, 9, 100), None, "the other observations have expired");
        assert_eq!(hear(1, 9, 101), None);
        assert_eq!(hear(2, 9, 101), Some(at(9)));
    }

    #[test]
    fn only_an_unspecified_address_is_learnt_from_the_first_reply() {
        let unknown = SocketAddr::from(([0, 0, 0, 0], 7000));
        let hear = |learnt: bool, own| {
            let mut address = OwnAddress { learnt, observations: Vec::new() };
            address.on_observed((InstanceId(1), at(9)), own, 4, (INTERVAL, INTERVAL))
        };
        assert_eq!(hear(true, unknown), Some(at(9)));
        assert_eq!(hear(false, at(1)), None);
    }
}
