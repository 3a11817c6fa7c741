//! When a mass failure begins and ends.

use std::collections::VecDeque;
use std::time::Duration;

use super::thresholds::{SUBJECTS_MIN, WINDOW_INTERVALS};
use crate::core::context::Context;
use crate::core::membership::Membership;
use crate::core::membership::members::Members;
use crate::core::membership::reports::Entry;
use crate::core::types::identity::Key;

/// A reported member awaits its verdict for `deaf_after`, which is at least a lease length, and
/// this much more. That is enough for the voters to evict hundreds of members. If no verdict has
/// come by then, ordinary gossip must take over.
const VERDICT_INTERVALS: u32 = 40;

#[derive(Debug, Clone, Default)]
pub(super) struct Period {
    /// The last few members that were suspected for the first time, and when.
    recent: VecDeque<(Duration, Key)>,
    /// When the mass failure ends unless it is prolonged. `None` if there is none.
    until: Option<Duration>,
    /// When [`SUBJECTS_MIN`] reported members were last awaiting their verdicts.
    many_at: Duration,
}

impl Period {
    pub(super) fn is_active(&self) -> bool {
        self.until.is_some()
    }

    /// Counts the first suspicion of a member. Returns whether a mass failure begins with it.
    pub(super) fn count(&mut self, cx: &Context, membership: &Membership, subject: Key) -> bool {
        let (now, window) = (cx.now.boot, WINDOW_INTERVALS * cx.config.interval);
        // Members that fail in turn, as in a rolling restart, are no mass failure. So those that
        // are back do not count.
        self.recent.retain(|&(at, member)| {
            member != subject && now < at + window && !is_back(&membership.members, member)
        });
        self.recent.push_back((now, subject));
        if self.recent.len() < SUBJECTS_MIN {
            return false;
        }
        self.recent.pop_front();
        if membership.is_full_mesh() {
            return false;
        }
        let begins = !self.is_active();
        self.until = Some(now + window);
        begins
    }

    /// Once an interval: prolongs the mass failure while its members await their verdicts, or ends
    /// it.
    pub(super) fn review(&mut self, cx: &Context, membership: &Membership) {
        let Some(mut until) = self.until else { return };
        let (now, members) = (cx.now.boot, &membership.members);

        // When some of the members that await a verdict were reported. If there are enough to fill
        // the list, the mode goes on whichever they are.
        let reported_at = members.reported().map(|(_, entry)| entry.since());
        let awaiting: Vec<Duration> = reported_at
            .filter(|&since| now < since + verdict_time(cx))
            .take(SUBJECTS_MIN)
            .collect();
        if awaiting.len() == SUBJECTS_MIN {
            self.many_at = now;
        }

        if awaiting.iter().any(|&since| since <= self.many_at) {
            // The mode lasts until the last of the many is removed. Before that, the opinions about
            // it are not void, and anti-entropy would spread them all. A member that has failed
            // later, on its own, does not prolong it.
            until = now + WINDOW_INTERVALS * cx.config.interval;
        } else if members.reports().refuted() >= SUBJECTS_MIN {
            // It was a partition, and anti-entropy has to find the members that this node has given
            // up on.
            until = now;
        }
        let goes_on = now < until && !membership.is_full_mesh();
        self.until = goes_on.then_some(until);
    }
}

/// For how long a reported member awaits its verdict.
pub(super) fn verdict_time(cx: &Context) -> Duration {
    cx.deaf_after + VERDICT_INTERVALS * cx.budget.slowdown() * cx.config.interval
}

/// Whether a member that was suspected is still listed, and no longer suspected.
fn is_back(members: &Members, member: Key) -> bool {
    members.of(member).is_some()
        && members.accusers(member) == 0
        && members.reports().of(member).is_none_or(Entry::is_refuted)
}
