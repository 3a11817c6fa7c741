//! The callers that wait for an incarnation of a member to end.
//!
//! The task looks at them when it is awake anyway, which is at least once an interval.

use std::time::Duration;

use tokio::sync::oneshot;

use super::level_waits::PAUSE_PER_WAIT;
use crate::core::Node as Core;
use crate::core::types::view::{Cause, Epoch};
use crate::{Incarnation, NodeId};

/// For how many intervals a member must be missing from the list to count as absent. A member that
/// has just joined elsewhere, or the view with its death, may still be on its way.
const ABSENT_INTERVALS: u32 = 10;

/// How an incarnation has ended, as [`Node::wait_for_end`](crate::Node::wait_for_end) returns it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ending {
    /// The voters have declared it dead.
    Dead {
        /// The epoch of the view that decided it.
        epoch: Epoch,
    },
    /// It has left gracefully.
    Left,
    /// The member has restarted or rejoined since, as this incarnation. That one may have ended
    /// too.
    Restarted(Incarnation),
    /// The member is not in the member list, and this node does not know why. It was forgotten, or
    /// its end was long ago, or it has never joined.
    ///
    /// **This is not a proof of death.** Without voters, the member may be running on the other
    /// side of a partition, and may return in the same incarnation.
    Absent,
}

/// What a handle waits for.
#[derive(Debug)]
pub(crate) struct Request {
    pub(crate) member: NodeId,
    pub(crate) incarnation: Incarnation,
    pub(crate) answer: oneshot::Sender<Ending>,
}

#[derive(Debug, Default)]
pub(super) struct EndWaits {
    waits: Vec<Wait>,
    pause_until: Duration,
}

#[derive(Debug)]
struct Wait {
    request: Request,
    /// Since when this node has had the member list, without the member in it.
    unlisted_since: Option<Duration>,
}

impl EndWaits {
    pub(super) fn add(&mut self, core: &Core, now: Duration, request: Request) {
        let mut wait = Wait { request, unlisted_since: None };
        match wait.poll(core, now) {
            // The caller may have stopped waiting.
            Some(ending) => _ = wait.request.answer.send(ending),
            None => self.waits.push(wait),
        }
    }

    /// Answers the waits that are over. The clock is read only if there are any waits.
    pub(super) fn refresh(&mut self, core: &Core, clock: impl FnOnce() -> Duration) {
        if self.waits.is_empty() {
            return;
        }
        let now = clock();
        if now < self.pause_until {
            return;
        }
        self.waits.retain(|wait| !wait.request.answer.is_closed());
        for at in (0..self.waits.len()).rev() {
            if let Some(ending) = self.waits[at].poll(core, now) {
                _ = self.waits.swap_remove(at).request.answer.send(ending);
            }
        }
        self.pause_until = now + PAUSE_PER_WAIT.mul_f64(self.waits.len() as f64);
    }
}

impl Wait {
    fn poll(&mut self, core: &Core, now: Duration) -> Option<Ending> {
        let Request { member, incarnation, .. } = &self.request;
        let tombstone = core.quorum().view().and_then(|view| view.tombstones.get(member));
        if let Some(gone) = tombstone.filter(|gone| gone.incarnation == *incarnation) {
            return Some(match gone.cause {
                Cause::Dead => Ending::Dead { epoch: gone.epoch },
                Cause::Left => Ending::Left,
            });
        }
        if let Some(later) = core.newest_incarnation(member).filter(|newest| newest > incarnation) {
            return Some(Ending::Restarted(later));
        }
        // A voter gets no tombstone when it leaves.
        if core.announced_leave(member) == Some(*incarnation) {
            return Some(Ending::Left);
        }
        if core.is_listed(member) || !core.knows_members(now) {
            self.unlisted_since = None;
            return None;
        }
        let since = *self.unlisted_since.get_or_insert(now);
        (now >= since + ABSENT_INTERVALS * core.config().interval()).then_some(Ending::Absent)
    }
}
