//! How soon the pools of a cluster that starts on a lossy network are complete, and whether they
//! stay so.

use super::pools::counted_time;
use super::{Action, Log, Pools};

/// The figures of a log in which all nodes start, and the counted time follows.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct LossyJoin {
    /// From the first start until each node has had each other in its pool. `None` if that was not
    /// so before the counted time.
    pub(crate) joined_s: Option<f64>,
    /// How often a pool lost a node in the counted time.
    pub(crate) removals: usize,
    /// The part of the counted time in which one node was in the pool of another: the mean of all
    /// pairs.
    pub(crate) listed: f64,
}

impl LossyJoin {
    /// `None` unless the log has a counted time, and a fault that began before any node started.
    pub(crate) fn of(log: &Log) -> Option<Self> {
        let first = |is: fn(&Action) -> bool| log.actions().find(|(_, did)| is(did));
        let (started, _) = first(|did| matches!(did, Action::Started(_)))?;
        first(|did| matches!(did, Action::FaultBegins(_))).filter(|(at, _)| *at <= started)?;
        let (counted, pools, nodes) = (counted_time(log)?, Pools::of(log), log.nodes);
        let pairs = (0..nodes).flat_map(|a| (0..nodes).map(move |b| (a, b)));
        let seconds: f64 = pairs.map(|(a, b)| pools.seconds_in(a, b, &counted)).sum();
        let joined = pools.all_added(nodes).filter(|at| *at <= counted.start);
        let changes = pools.changes();
        Some(Self {
            joined_s: joined.map(|at| at - started),
            removals: changes.iter().filter(|c| !c.added && counted.contains(&c.at)).count(),
            listed: seconds / (counted.end - counted.start) / (nodes * (nodes - 1)) as f64,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::synthetic::{lossy_join, sick_member};

    #[test]
    fn the_last_pair_decides_and_later_removals_count() {
        let of = |changes: &[_]| LossyJoin::of(&lossy_join(changes)).unwrap();
        let joined = [(2.0, 0, 1, true), (3.0, 0, 1, false), (4.0, 1, 0, true), (5.0, 0, 1, true)];
        assert_eq!(of(&joined), LossyJoin { joined_s: Some(3.0), removals: 0, listed: 1.0 });
        let removed = of(&[&joined[..], &[(25.0, 1, 0, false)]].concat());
        assert_eq!((removed.removals, removed.listed), (1, 0.75));
        assert_eq!(of(&[(2.0, 0, 1, true), (20.0, 1, 0, true)]).joined_s, None);
        assert_eq!(LossyJoin::of(&sick_member(&[(10.0, None)], &[])), None);
    }
}
