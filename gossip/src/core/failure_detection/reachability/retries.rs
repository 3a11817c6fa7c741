//! Trying unreachable and forgotten members again, so that a partition of any length heals.

use super::scheduler::{Cause, Target};
use super::{ReachabilityTracker, Surroundings};
use crate::core::budget::Work;
use crate::core::context::Context;
use crate::core::membership::members::Members;
use crate::core::membership::unreachable::Mark;
use crate::wire::{Head, Item};

/// The gap between two retries is this part of the time since the last failure, so a retry makes an
/// outage at most an eighth longer.
const GAP_DIVISOR: u32 = 8;
/// The longest gap while a member is unreachable. One probe in ten intervals is little next to the
/// heartbeats, and even a long partition heals in about a second by default.
const GAP_MAX_INTERVALS: u32 = 10;
/// In a large cluster, about this many nodes retry each unreachable member, or report it to the
/// voters. It is about the number of its observers, so a member that returns gets no more probes
/// than it had heartbeats.
const RETRYING_NODES: usize = 8;
/// The most queued retries in an interval, so that the end of an overload releases no burst.
const QUEUED_PER_INTERVAL: usize = 4;

impl ReachabilityTracker {
    /// Notes that an unreachable member is back. Overloaded nodes do not gossip that, and may have
    /// given up others by mistake. So each retries all of its own once.
    pub(crate) fn retry_all_after_overload(&mut self, cx: &Context, members: &Members) {
        if cx.budget.is_overloaded() && self.retry_queue.is_empty() {
            self.retry_queue = members.unreachable().oldest_first().map(|mark| mark.key).collect();
            // Each node has another order, or all would probe the same member at once.
            self.retry_queue.sort_by_cached_key(|key| crate::hash::words(&[key.0, cx.key.0]));
        }
    }

    pub(super) fn retry_queued(&mut self, env: &mut Surroundings<'_>) {
        for sent in 0..QUEUED_PER_INTERVAL {
            // The pools wait for these, so one leaves in any case.
            if sent > 0 && !env.cx.budget.allows(Work::Checks) {
                return;
            }
            let Some(key) = self.retry_queue.pop() else { return };
            if let Some(mark) = env.known.members().unreachable().mark(key) {
                // An open check may wait for the budget behind many others.
                self.repeat_probe(env.cx, key);
                self.start_check(env, Target::of(mark, Cause::Retry));
            }
        }
    }

    /// Probes one member if that is due. The gap between two probes does not depend on how many
    /// members have failed.
    pub(super) fn retry_unreachable(&mut self, env: &mut Surroundings<'_>) {
        let (now, members) = (env.cx.now.boot, env.known.members());
        let unreachable = members.unreachable();
        let Some(newest) = unreachable.newest() else { return };
        // Forgotten members are tried as rarely as seeds.
        let gap_max = if unreachable.len() == 0 {
            env.cx.config.seed_retry_max
        } else {
            GAP_MAX_INTERVALS * env.cx.config.interval
        };
        let gap = (now.saturating_sub(newest.since) / GAP_DIVISOR).min(gap_max);
        if now < self.last_retry + gap || !env.cx.budget.allows(Work::Checks) {
            return;
        }
        self.last_retry = now;

        // Every node draws a lot, so that only some act.
        let lot = env.cx.rng.below(members.len());
        let count = unreachable.len() + unreachable.tombstones();
        if lot < RETRYING_NODES * count {
            // Recent failures are the likeliest to end, so each doubling of the rank gets the same
            // share of the probes.
            let doublings =
                env.cx.rng.below(count.next_power_of_two().trailing_zeros() as usize + 1);
            let rank = env.cx.rng.below(count.min(1 << doublings));
            if let Some(mark) = unreachable.by_rank(rank) {
                self.retry(env, mark);
            }
        }
        if lot < RETRYING_NODES * unreachable.len() && env.known.has_majority() {
            Self::report_to_voter(env);
        }
    }

    fn retry(&mut self, env: &mut Surroundings<'_>, mark: &Mark) {
        self.start_check(env, Target::of(mark, Cause::Retry));

        // The member may have left while it was out of reach. Anti-entropy does not cover it, so a
        // random neighbour is asked.
        let detection = env.known.detection;
        let chosen = env.cx.rng.below(detection.trusted().count().max(1));
        if let Some(peer) = detection.trusted().nth(chosen)
            && env.known.members().unreachable().mark(mark.key).is_some()
        {
            env.cx.send(peer.addr, peer.instance.tag(), &Head::Want, &[Item::Want(mark.key)]);
        }
    }
}
