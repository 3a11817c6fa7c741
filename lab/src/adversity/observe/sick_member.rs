//! What the pools of the healthy nodes do while the links of one member are cut.

use std::ops::Range;

use super::pools::{Change, counted_time};
use super::{Action, Log, Pools};

/// Pools count as agreed only if they were equal for this long when the counting ended.
const AGREED_MIN_S: f64 = 10.0;

/// The figures of the counted time, which begins with the first cut. Only the pools of healthy
/// nodes count.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct SickMember {
    /// The time until the pools differed for the last time, or 0 if they never did. `None` if they
    /// did not come to agree.
    pub(crate) agreed_s: Option<f64>,
    /// For how long the pools differed in all.
    pub(crate) differ_s: f64,
    /// How many pools had the member at the end.
    pub(crate) pools_at_end: usize,
    /// The part of the time with cut links in which the member was in a pool: the mean of all pools.
    pub(crate) listed_while_cut: f64,
    /// The same for the time between two cuts, if there were several.
    pub(crate) listed_between_cuts: Option<f64>,
    /// The most additions and removals of the member in one pool.
    pub(crate) changes_max: usize,
    /// How often a pool lost a healthy node.
    pub(crate) healthy_removals: usize,
    /// From the end of the last cut until the member was in all pools and stayed to the end of the
    /// log. `None` if it did not return, or the cut did not end.
    pub(crate) back_s: Option<f64>,
}

impl SickMember {
    /// `None` unless the log has a counted time and a fault of one member.
    pub(crate) fn of(log: &Log) -> Option<Self> {
        let (counted, (sick, cuts)) = (counted_time(log)?, cuts(log)?);
        let pools = Pools::of(log);
        let healthy = || (0..log.nodes).filter(move |node| *node != sick);
        let mut changes = pools.changes();
        changes.retain(|change| change.observer != sick && change.at < counted.end);
        let recent = || changes.iter().filter(|change| change.at >= counted.start);

        let differ = disagreements(&changes, sick, log.nodes - 1, &counted);
        let agreed_at = differ.last().map_or(counted.start, |time| time.end);
        let listed = |periods: Vec<Range<f64>>| {
            let all: f64 = periods.iter().map(|period| period.end - period.start).sum();
            let of_pool =
                |node| periods.iter().map(|p| pools.seconds_in(node, sick, p)).sum::<f64>();
            (all > 0.0).then(|| healthy().map(of_pool).sum::<f64>() / all / (log.nodes - 1) as f64)
        };
        let has_at_end =
            |node: &usize| pools.times(*node, sick).iter().any(|time| time.contains(&counted.end));
        let changes_of = |node| recent().filter(|c| (c.observer, c.target) == (node, sick)).count();
        let last_cut = cuts.last()?.end;
        let back_s = healthy().try_fold(0.0, |latest: f64, node| {
            let stay = pools.times(node, sick).last().filter(|time| time.end.is_infinite())?;
            last_cut.is_finite().then(|| latest.max(stay.start - last_cut))
        });
        Some(Self {
            agreed_s: (counted.end - agreed_at >= AGREED_MIN_S)
                .then_some(agreed_at - counted.start),
            differ_s: differ.iter().fold(0.0, |sum, time| sum + time.end - time.start),
            pools_at_end: healthy().filter(has_at_end).count(),
            listed_while_cut: listed(
                cuts.iter().map(|c| c.start..c.end.min(counted.end)).collect(),
            )?,
            listed_between_cuts: listed(
                cuts.array_windows().map(|[a, b]| a.end..b.start).collect(),
            ),
            changes_max: healthy().map(changes_of).max()?,
            healthy_removals: recent().filter(|c| c.target != sick && !c.added).count(),
            back_s,
        })
    }
}

/// The sick member, and when its links were cut. A cut that has not ended ends at infinity.
fn cuts(log: &Log) -> Option<(usize, Vec<Range<f64>>)> {
    let (mut sick, mut cuts) = (None, Vec::new());
    for (at, action) in log.actions() {
        match action {
            Action::FaultBegins(fault) => {
                sick = Some(*fault.sick.first()?);
                cuts.push(at..f64::INFINITY);
            }
            Action::FaultEnds(_) => cuts.last_mut()?.end = at,
            _ => {}
        }
    }
    Some((sick?, cuts))
}

/// The parts of a period in which the pools of so many healthy nodes were not all equal. A node is
/// in its own pool, so they differ whenever one lacks a healthy node.
fn disagreements(
    changes: &[Change],
    sick: usize,
    healthy: usize,
    period: &Range<f64>,
) -> Vec<Range<f64>> {
    let (mut with_sick, mut healthy_pairs) = (0, 0);
    let ends = changes.iter().skip(1).map(|next| next.at).chain([period.end]);
    let mut times = Vec::new();
    for (change, end) in changes.iter().zip(ends) {
        let count = if change.target == sick { &mut with_sick } else { &mut healthy_pairs };
        *count = if change.added { *count + 1 } else { *count - 1 };
        let equal = healthy_pairs == healthy * (healthy - 1) && [0, healthy].contains(&with_sick);
        if !equal && end > period.start {
            times.push(change.at.max(period.start)..end);
        }
    }
    times
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::synthetic::sick_member;

    #[test]
    fn pools_agree_when_the_last_has_removed_the_member() {
        let log = sick_member(&[(10.0, None)], &[(12.0, 0, 2, false), (14.0, 1, 2, false)]);
        let expected = SickMember {
            agreed_s: Some(4.0),
            differ_s: 2.0,
            pools_at_end: 0,
            listed_while_cut: 0.05,
            listed_between_cuts: None,
            changes_max: 1,
            healthy_removals: 0,
            back_s: None,
        };
        assert_eq!(SickMember::of(&log), Some(expected));
    }

    #[test]
    fn pools_that_are_split_or_lack_a_healthy_node_do_not_agree() {
        let of = |changes: &[_]| SickMember::of(&sick_member(&[(10.0, None)], changes)).unwrap();
        let kept = of(&[]);
        assert_eq!((kept.agreed_s, kept.pools_at_end, kept.back_s), (Some(0.0), 2, None));
        let split = of(&[(12.0, 0, 2, false)]);
        assert_eq!((split.agreed_s, split.differ_s, split.pools_at_end), (None, 58.0, 1));
        let late = of(&[(64.0, 0, 1, false), (65.0, 0, 1, true)]);
        assert_eq!((late.agreed_s, late.healthy_removals), (None, 1));
        // The pool of the sick member does not count.
        assert_eq!(of(&[(12.0, 2, 0, false)]), kept);
    }

    #[test]
    fn a_flapping_member_is_back_when_the_last_pool_keeps_it() {
        let cuts = [(10.0, Some(12.0)), (15.0, Some(17.0))];
        let flaps = [(11.0, 0, 2, false), (13.5, 0, 2, true), (16.0, 0, 2, false)];
        let gone = SickMember::of(&sick_member(&cuts, &flaps)).unwrap();
        assert_eq!((gone.changes_max, gone.back_s), (3, None));
        assert_eq!((gone.listed_while_cut, gone.listed_between_cuts), (0.75, Some(0.75)));
        let log = sick_member(&cuts, &[&flaps[..], &[(75.0, 0, 2, true)]].concat());
        let back = SickMember::of(&log).unwrap();
        assert_eq!((back.changes_max, back.back_s), (3, Some(58.0)));
    }
}
