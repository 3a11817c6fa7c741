//! Where others see this node.
//!
//! A node that is bound to all addresses of its host does not know which one others use. It learns that from those who answer
//! it, and learns it anew when the host gets another: after a new lease of DHCP, when a VPN reconnects, or when a container has
//! moved. An address that the user has set stays.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use crate::core::types::identity::InstanceId;

/// In intervals: for how long a neighbour's word counts.
const COUNTS: u32 = 60;
/// More neighbours than this are not needed to be sure.
const HEARD_MAX: usize = 16;

#[derive(Debug, Clone)]
pub(crate) struct OwnAddress {
    /// Whether this node has its address from others.
    pub(crate) learnt: bool,
    /// Neighbours that see this node elsewhere than its record says: where, and when they said so.
    seen: Vec<(InstanceId, IpAddr, Duration)>,
}

impl OwnAddress {
    /// Of a node that was started at this address. An unspecified one is to be learnt.
    pub(crate) fn new(addr: SocketAddr) -> Self {
        Self { learnt: addr.ip().is_unspecified(), seen: Vec::new() }
    }

    /// Takes a node's word about where it sees this one. Returns the address to use from now on, if most of the `hearing`
    /// neighbours that this node hears see it there. Where a host has several addresses, each neighbour sees one of them.
    pub(crate) fn hear(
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
        self.seen.retain(|(instance, _, at)| *instance != by && now < *at + COUNTS * interval);
        if ip == own.ip() {
            return None;
        }
        self.seen.push((by, ip, now));
        if self.seen.len() > HEARD_MAX {
            self.seen.remove(0);
        }
        let agree = self.seen.iter().filter(|(_, seen, _)| *seen == ip).count();
        let moves = own.ip().is_unspecified() || 2 * agree > hearing.min(HEARD_MAX);
        if moves {
            self.seen.clear();
        }
        moves.then(|| SocketAddr::new(ip, own.port()))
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
    fn most_neighbours_decide_where_a_node_is() {
        let mut place = OwnAddress { learnt: true, seen: Vec::new() };
        let mut hear = |by: u64, observed: u8, now: u32| {
            place.hear((InstanceId(by), at(observed)), at(1), 4, (now * INTERVAL, INTERVAL))
        };
        assert_eq!(hear(1, 9, 0), None);
        assert_eq!(hear(1, 9, 1), None, "the same neighbour again");
        assert_eq!(hear(2, 8, 1), None, "another address of the same host");
        assert_eq!(hear(3, 9, 2), None, "two of four");
        assert_eq!(hear(1, 1, 3), None, "it was mistaken");
        assert_eq!(hear(4, 9, 100), None, "what the others said is too old");
        assert_eq!(hear(1, 9, 101), None);
        assert_eq!(hear(2, 9, 101), Some(at(9)));
    }

    #[test]
    fn an_unknown_address_is_learnt_from_the_first_and_one_that_was_set_from_nobody() {
        let unknown = SocketAddr::from(([0, 0, 0, 0], 7000));
        let hear = |learnt: bool, own| {
            let mut place = OwnAddress { learnt, seen: Vec::new() };
            place.hear((InstanceId(1), at(9)), own, 4, (INTERVAL, INTERVAL))
        };
        assert_eq!(hear(true, unknown), Some(at(9)));
        assert_eq!(hear(false, at(1)), None);
    }
}
