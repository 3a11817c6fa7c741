//! Bounds the lines of one kind, so that neither a mass failure nor a flapping member floods the
//! log.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use crate::NodeId;

/// The lines in a period, in all and about one member or lease.
const LINES_MAX: usize = 20;
const LINES_EACH_MAX: usize = 6;
/// How many names a summary lists.
const NAMES_MAX: usize = 200;

#[derive(Debug, Default)]
pub(super) struct Quota {
    period_ends: Option<Duration>,
    /// How many lines each member or lease has had in this period.
    written: BTreeMap<NodeId, usize>,
    left_out: LeftOut,
}

/// The lines that were not written. It is displayed as the names that they were about.
#[derive(Debug, Default)]
pub(super) struct LeftOut {
    pub(super) count: u64,
    names: BTreeSet<NodeId>,
    has_more_names: bool,
}

impl Quota {
    /// Counts a line about `name`, and returns whether to write it. The first line begins a
    /// period of this length.
    pub(super) fn admit(&mut self, name: &NodeId, period: Duration, now: Duration) -> bool {
        self.period_ends.get_or_insert(now + period);
        let has_room = self.written.values().sum::<usize>() < LINES_MAX
            && self.written.get(name).is_none_or(|lines| *lines < LINES_EACH_MAX);
        if has_room {
            *self.written.entry(name.clone()).or_default() += 1;
            return true;
        }
        let LeftOut { count, names, has_more_names } = &mut self.left_out;
        *count += 1;
        if names.len() < NAMES_MAX {
            names.insert(name.clone());
        }
        *has_more_names |= !names.contains(name);
        false
    }

    /// Ends the period if it is over, and returns what it has left out, if anything.
    pub(super) fn end_period(&mut self, now: Duration) -> Option<LeftOut> {
        self.period_ends.filter(|end| *end <= now)?;
        Some(std::mem::take(self).left_out).filter(|left_out| left_out.count > 0)
    }
}

impl fmt::Display for LeftOut {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, name) in self.names.iter().enumerate() {
            write!(f, "{}{}", if at > 0 { ", " } else { "" }, name.as_str().escape_debug())?;
        }
        f.write_str(if self.has_more_names { " and others" } else { "" })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PERIOD: Duration = Duration::from_mins(1);

    fn admitted(quota: &mut Quota, names: impl Iterator<Item = usize>, now: Duration) -> usize {
        names
            .filter(|name| {
                quota.admit(&NodeId::new(format!("n{name}")).expect("a name"), PERIOD, now)
            })
            .count()
    }

    #[test]
    fn one_name_and_many_names_are_both_bounded_and_summarised() {
        let mut quota = Quota::default();
        assert_eq!(admitted(&mut quota, [7; 100].into_iter(), Duration::ZERO), LINES_EACH_MAX);
        assert!(quota.end_period(PERIOD / 2).is_none());
        let left_out = quota.end_period(PERIOD).expect("lines were left out");
        assert_eq!((left_out.count, left_out.to_string().as_str()), (94, "n7"));

        assert_eq!(admitted(&mut quota, 0..1_000, PERIOD), LINES_MAX);
        let left_out = quota.end_period(2 * PERIOD).expect("lines were left out");
        assert_eq!((left_out.count, left_out.names.len()), (980, NAMES_MAX));
        assert!(left_out.to_string().ends_with(" and others"));
        assert!(quota.end_period(Duration::MAX).is_none());
    }
}
