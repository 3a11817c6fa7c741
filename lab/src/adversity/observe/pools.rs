//! The pool of each node over time: the members to which it would send work.
//!
//! For our node this is a `Pool` with the default hold time. For a peer it is the list of members
//! that its library calls up.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::{Action, Line, Log, What};

/// The pools of a log in which no name is started twice.
#[derive(Debug, Default)]
pub(crate) struct Pools {
    /// When each node ran. What has not ended ends at infinity, here and below.
    ran: BTreeMap<usize, Range<f64>>,
    /// When a target was in the pool of an observer, oldest first.
    listed: BTreeMap<(usize, usize), Vec<Range<f64>>>,
    end: f64,
}

/// What became of a killed node.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct DeadMember {
    pub(crate) node: usize,
    /// From the kill to the last moment at which it was in the pool of any running node, or to the
    /// end of the log.
    pub(crate) seconds: f64,
    /// Whether it was still in a pool when the log ended.
    pub(crate) remains: bool,
    /// How often a node that had removed it after the kill added it again.
    pub(crate) returns: usize,
}

/// A time in which two nodes ran and one was missing from the pool of the other.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Gap {
    pub(crate) observer: usize,
    pub(crate) target: usize,
    pub(crate) from: f64,
    pub(crate) seconds: f64,
}

/// An observer has added a target to its pool, or removed it.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Change {
    pub(super) at: f64,
    pub(super) observer: usize,
    pub(super) target: usize,
    pub(super) added: bool,
}

/// The marks around the time for which a scenario's figures about pools are counted.
pub(crate) const COUNTING_BEGINS: &str = "counting begins";
pub(crate) const COUNTING_ENDS: &str = "counting ends";

/// The time between [`COUNTING_BEGINS`] and [`COUNTING_ENDS`], if the log has both.
pub(super) fn counted_time(log: &Log) -> Option<Range<f64>> {
    let at = |mark| log.actions().find(|(_, did)| **did == Action::Mark(mark)).map(|(at, _)| at);
    Some(at(COUNTING_BEGINS)?..at(COUNTING_ENDS)?)
}

/// The mark with which a scenario says that its log has the pools.
pub(crate) const POOLS_WATCHED: &str = "pools are watched";

impl Pools {
    /// Empty unless the log has the mark [`POOLS_WATCHED`].
    pub(crate) fn of(log: &Log) -> Self {
        let mut pools = Self { end: log.end(), ..Self::default() };
        // Our node also says whom it trusts, which is only a part of what decides its pool.
        let lists = log.said().any(|(_, _, line)| matches!(line, Line::Pool(_)));
        let watched = log
            .entries
            .iter()
            .skip_while(|entry| !matches!(entry.what, What::Did(Action::Mark(POOLS_WATCHED))));
        for entry in watched {
            let at = entry.at;
            match &entry.what {
                What::Did(Action::Started(node)) => _ = pools.ran.insert(*node, at..f64::INFINITY),
                What::Did(Action::Killed(node) | Action::Ended(node)) => {
                    (0..log.nodes).for_each(|target| pools.set(at, *node, target, false));
                    pools.ran.entry(*node).and_modify(|ran| ran.end = ran.end.min(at));
                }
                What::Said { by, line, .. } => match line {
                    Line::Pool(members) => {
                        (0..log.nodes).for_each(|target| {
                            pools.set(at, *by, target, members.contains(&target));
                        });
                    }
                    Line::Trusted(target) if !lists => pools.set(at, *by, *target, true),
                    Line::Suspected(target) | Line::Left(target) if !lists => {
                        pools.set(at, *by, *target, false);
                    }
                    _ => {}
                },
                _ => {}
            }
        }
        pools
    }

    fn set(&mut self, at: f64, observer: usize, target: usize, listed: bool) {
        if observer == target || self.ran.get(&observer).is_none_or(|ran| ran.end.is_finite()) {
            return;
        }
        let times = self.listed.entry((observer, target)).or_default();
        match times.last_mut().filter(|time| time.end.is_infinite()) {
            Some(open) if !listed => open.end = at,
            None if listed => times.push(at..f64::INFINITY),
            _ => {}
        }
    }

    /// When a target was in the pool of an observer, oldest first.
    pub(super) fn times(&self, observer: usize, target: usize) -> &[Range<f64>] {
        self.listed.get(&(observer, target)).map_or(&[], Vec::as_slice)
    }

    /// All changes of all pools, oldest first.
    pub(super) fn changes(&self) -> Vec<Change> {
        let mut changes = Vec::new();
        for (&(observer, target), times) in &self.listed {
            let edges = times.iter().flat_map(|time| [(time.start, true), (time.end, false)]);
            let edges = edges.filter(|(at, _)| at.is_finite());
            changes.extend(edges.map(|(at, added)| Change { at, observer, target, added }));
        }
        changes.sort_by(|a, b| a.at.total_cmp(&b.at));
        changes
    }

    /// For how many seconds of a period a target was in the pool of an observer.
    pub(super) fn seconds_in(&self, observer: usize, target: usize, period: &Range<f64>) -> f64 {
        let overlap = |time: &Range<f64>| time.end.min(period.end) - time.start.max(period.start);
        self.times(observer, target).iter().map(|time| overlap(time).max(0.0)).sum()
    }

    /// The moment by which each of so many nodes has had each other in its pool, if they have.
    pub(crate) fn all_added(&self, nodes: usize) -> Option<f64> {
        let first: Vec<f64> =
            self.listed.values().filter_map(|times| Some(times.first()?.start)).collect();
        (first.len() == nodes * (nodes - 1)).then(|| first.into_iter().fold(0.0, f64::max))
    }

    /// Whether, at the end of the log, the pool of each of these nodes has the others and no further
    /// ones.
    pub(crate) fn are_exactly(&self, nodes: &[usize]) -> bool {
        let open =
            self.listed.iter().filter(|(_, times)| times.iter().any(|time| time.end.is_infinite()));
        let pairs =
            nodes.iter().flat_map(|a| nodes.iter().map(move |b| (*a, *b))).filter(|(a, b)| a != b);
        open.map(|(pair, _)| *pair).collect::<BTreeSet<_>>() == pairs.collect()
    }

    /// One entry for each node that has ended.
    pub(crate) fn of_dead(&self) -> Vec<DeadMember> {
        let dead = |node: usize, killed: f64| {
            let (mut last, mut returns) = (killed, 0);
            for observer in self.ran.keys() {
                let later = || self.times(*observer, node).iter().filter(|time| time.end > killed);
                last = later().fold(last, |last, time| last.max(time.end));
                returns += later().skip(1).count();
            }
            DeadMember {
                node,
                seconds: last.min(self.end) - killed,
                remains: last.is_infinite(),
                returns,
            }
        };
        self.ran
            .iter()
            .filter(|(_, ran)| ran.end.is_finite())
            .map(|(node, ran)| dead(*node, ran.end))
            .collect()
    }

    /// The longest time for which a running node was missing from the pool of another. The time
    /// that it takes to join counts.
    pub(crate) fn longest_gap(&self) -> Option<Gap> {
        let mut gaps = Vec::new();
        for (&observer, observer_ran) in &self.ran {
            for (&target, target_ran) in self.ran.iter().filter(|(target, _)| **target != observer)
            {
                let mut from = observer_ran.start.max(target_ran.start);
                let until = observer_ran.end.min(target_ran.end).min(self.end);
                for time in self.times(observer, target).iter().chain([&(until..until)]) {
                    gaps.push(Gap {
                        observer,
                        target,
                        from,
                        seconds: time.start.min(until) - from,
                    });
                    from = time.end;
                }
            }
        }
        gaps.into_iter()
            .filter(|gap| gap.seconds >= 0.0)
            .max_by(|a, b| a.seconds.total_cmp(&b.seconds))
    }
}
