//! The callers that wait for a member's suspicion level to reach a threshold.
//!
//! The task looks at them when it is awake anyway, which is at least once an interval.

use std::time::Duration;

use tokio::sync::oneshot;

use crate::core::Node as Core;
use crate::{Incarnation, NodeId, SuspicionLevel};

/// The pause after looking at all waits, for each of them. Thousands then take only a small part of
/// the task's time.
pub(super) const PAUSE_PER_WAIT: Duration = Duration::from_micros(10);

/// Why [`Node::wait_for_suspicion`](crate::Node::wait_for_suspicion) has returned.
#[derive(Debug, Clone, Copy, PartialEq)]
#[non_exhaustive]
pub enum WaitOutcome {
    /// The level is at the threshold, or above it.
    Reached(SuspicionLevel),
    /// The member has left gracefully.
    Left,
    /// The member has restarted or rejoined, as this incarnation.
    Restarted(Incarnation),
    /// This node has forgotten the member, or the verdict on it.
    Forgotten,
    /// No other member had this name when the wait began or, in a new process, when that had joined.
    Unknown,
}

/// What a handle waits for.
#[derive(Debug)]
pub(crate) struct Request {
    pub(crate) member: NodeId,
    pub(crate) threshold: f64,
    pub(crate) answer: oneshot::Sender<WaitOutcome>,
}

#[derive(Debug, Default)]
pub(super) struct LevelWaits {
    waits: Vec<Wait>,
    /// The requests that came before this process knew the members.
    early: Vec<Request>,
    pause_until: Duration,
}

#[derive(Debug)]
struct Wait {
    request: Request,
    incarnation: Incarnation,
    /// In which incarnation of this node, and when, the member last had a level.
    seen_in: Incarnation,
    seen_at: Duration,
}

impl LevelWaits {
    /// A failed send means that the caller has stopped waiting.
    pub(super) fn add(&mut self, core: &Core, now: Duration, request: Request) {
        let outcome = match core.suspicion_level(&request.member, now) {
            Some(level) if level.value >= request.threshold => WaitOutcome::Reached(level),
            Some(SuspicionLevel { incarnation, .. }) => {
                let seen_in = core.identity().incarnation;
                return self.waits.push(Wait { request, incarnation, seen_in, seen_at: now });
            }
            None => match core.why_no_level(&request.member, Incarnation::FIRST) {
                why if why.is_early => return self.early.push(request),
                why if why.has_left => WaitOutcome::Left,
                _ => WaitOutcome::Unknown,
            },
        };
        _ = request.answer.send(outcome);
    }

    /// Answers the waits that are over. The clock is read only if there are any waits.
    pub(super) fn refresh(&mut self, core: &Core, clock: impl FnOnce() -> Duration) {
        if self.waits.is_empty() && self.early.is_empty() {
            return;
        }
        let now = clock();
        if now < self.pause_until {
            return;
        }
        for request in std::mem::take(&mut self.early) {
            if !request.answer.is_closed() {
                self.add(core, now, request);
            }
        }
        self.waits.retain(|wait| !wait.request.answer.is_closed());
        for at in (0..self.waits.len()).rev() {
            if let Some(outcome) = self.waits[at].poll(core, now) {
                _ = self.waits.swap_remove(at).request.answer.send(outcome);
            }
        }
        self.pause_until =
            now + PAUSE_PER_WAIT.mul_f64((self.waits.len() + self.early.len()) as f64);
    }
}

impl Wait {
    fn poll(&mut self, core: &Core, now: Duration) -> Option<WaitOutcome> {
        let (member, own) = (&self.request.member, core.identity().incarnation);
        match core.suspicion_level(member, now) {
            Some(level) if level.incarnation > self.incarnation => {
                Some(WaitOutcome::Restarted(level.incarnation))
            }
            Some(level) if level.incarnation == self.incarnation => {
                self.seen_in = own;
                self.seen_at = now;
                (level.value >= self.request.threshold).then_some(WaitOutcome::Reached(level))
            }
            _ if core.why_no_level(member, self.incarnation).has_left => Some(WaitOutcome::Left),
            // A lease of the next incarnation can be known before its record.
            _ if let Some(next) = self.later_holder(core) => Some(WaitOutcome::Restarted(next)),
            // This node has rejoined, and learns the members anew.
            _ if own != self.seen_in
                && now.saturating_sub(self.seen_at) < core.config().forget_after =>
            {
                None
            }
            _ => Some(WaitOutcome::Forgotten),
        }
    }

    fn later_holder(&self, core: &Core) -> Option<Incarnation> {
        let mut owners = core.view()?.leases.iter().map(|(_, grant)| &grant.owner);
        let later =
            owners.find(|it| it.id == self.request.member && it.incarnation > self.incarnation);
        later.map(|owner| owner.incarnation)
    }
}
