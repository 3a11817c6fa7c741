//! Which members each node offers to its application as able to take work, and when.
//!
//! For our node these are its `workers`, which the harness asks for. For a peer they are the
//! members that its library calls up.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::{Action, Line, Log, What};

/// The offers of a log in which no name is started twice.
#[derive(Debug, Default)]
pub(crate) struct Offers {
    /// When each node ran. What has not ended ends at infinity, here and below.
    ran: BTreeMap<usize, Range<f64>>,
    /// When an observer offered a target, oldest first.
    offered: BTreeMap<(usize, usize), Vec<Range<f64>>>,
    end: f64,
}

/// What became of a killed node.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct DeadOffer {
    pub(crate) node: usize,
    /// From the kill to the last moment at which any running node offered it, or to the end of the
    /// log.
    pub(crate) seconds: f64,
    /// Whether it was still on offer when the log ended.
    pub(crate) remains: bool,
    /// How often a node that had withdrawn it after the kill offered it again.
    pub(crate) returns: usize,
}

/// A time in which two nodes ran and one did not offer the other.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Gap {
    pub(crate) observer: usize,
    pub(crate) target: usize,
    pub(crate) from: f64,
    pub(crate) seconds: f64,
}

/// The mark with which a scenario says that its log has the offers.
pub(crate) const OFFERS_WATCHED: &str = "offers are watched";

impl Offers {
    /// Empty unless the log has the mark [`OFFERS_WATCHED`].
    pub(crate) fn of(log: &Log) -> Self {
        let mut offers = Self { end: log.end(), ..Self::default() };
        // Our node also says whom it trusts, which is only a part of what decides an offer.
        let lists = log.said().any(|(_, _, line)| matches!(line, Line::Members(_)));
        let watched = log
            .entries
            .iter()
            .skip_while(|entry| !matches!(entry.what, What::Did(Action::Mark(OFFERS_WATCHED))));
        for entry in watched {
            let at = entry.at;
            match &entry.what {
                What::Did(Action::Started(node)) => _ = offers.ran.insert(*node, at..f64::INFINITY),
                What::Did(Action::Killed(node) | Action::Ended(node)) => {
                    (0..log.nodes).for_each(|target| offers.set(at, *node, target, false));
                    offers.ran.entry(*node).and_modify(|ran| ran.end = ran.end.min(at));
                }
                What::Said { by, line, .. } => match line {
                    Line::Members(members) => {
                        (0..log.nodes).for_each(|target| {
                            offers.set(at, *by, target, members.contains(&target));
                        });
                    }
                    Line::Trusted(target) if !lists => offers.set(at, *by, *target, true),
                    Line::Suspected(target) | Line::Left(target) if !lists => {
                        offers.set(at, *by, *target, false);
                    }
                    _ => {}
                },
                _ => {}
            }
        }
        offers
    }

    fn set(&mut self, at: f64, observer: usize, target: usize, offered: bool) {
        if observer == target || self.ran.get(&observer).is_none_or(|ran| ran.end.is_finite()) {
            return;
        }
        let times = self.offered.entry((observer, target)).or_default();
        match times.last_mut().filter(|time| time.end.is_infinite()) {
            Some(open) if !offered => open.end = at,
            None if offered => times.push(at..f64::INFINITY),
            _ => {}
        }
    }

    fn times(&self, observer: usize, target: usize) -> &[Range<f64>] {
        self.offered.get(&(observer, target)).map_or(&[], Vec::as_slice)
    }

    /// Whether, at the end of the log, each of these nodes offers the others and no further ones.
    pub(crate) fn are_exactly(&self, nodes: &[usize]) -> bool {
        let open = self
            .offered
            .iter()
            .filter(|(_, times)| times.iter().any(|time| time.end.is_infinite()));
        let pairs =
            nodes.iter().flat_map(|a| nodes.iter().map(move |b| (*a, *b))).filter(|(a, b)| a != b);
        open.map(|(pair, _)| *pair).collect::<BTreeSet<_>>() == pairs.collect()
    }

    /// One entry for each node that has ended.
    pub(crate) fn of_dead(&self) -> Vec<DeadOffer> {
        let dead = |node: usize, killed: f64| {
            let (mut last, mut returns) = (killed, 0);
            for observer in self.ran.keys() {
                let later = || self.times(*observer, node).iter().filter(|time| time.end > killed);
                last = later().fold(last, |last, time| last.max(time.end));
                returns += later().skip(1).count();
            }
            DeadOffer {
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

    /// The longest time for which a running node was not on offer at another. The time that it
    /// takes to join counts.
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
