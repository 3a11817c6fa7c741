//! The waits of handles while the node joins: for a complete first pool, and for the member list
//! that tells whether an incarnation has been replaced.
//!
//! The task looks at them when it is awake anyway, which is at least once an interval.

use std::time::Duration;

use tokio::sync::oneshot;

use crate::core::Node as Core;
use crate::{Incarnation, NodeId};

/// How long the first heartbeats of the neighbours are awaited. With the time until the task next
/// wakes up, that makes at most ten intervals.
const HEARTBEAT_WAIT_INTERVALS: u32 = 9;

/// A handle's question whether this incarnation has been replaced.
#[derive(Debug)]
pub(crate) struct Question {
    pub(crate) member: NodeId,
    pub(crate) incarnation: Incarnation,
    pub(crate) answer: oneshot::Sender<bool>,
}

#[derive(Debug, Default)]
pub(super) struct Joining {
    /// When the core first became ready.
    caught_up_at: Option<Duration>,
    is_ready: bool,
    questions: Vec<Question>,
}

impl Joining {
    /// Whether [`Node::ready`](crate::Node::ready) may return. It never becomes false again.
    pub(super) fn is_ready(&self) -> bool {
        self.is_ready
    }

    pub(super) fn add(&mut self, question: Question) {
        self.questions.push(question);
    }

    /// Ends the waits that are over. Returns whether the node has just become ready. The clock is
    /// read only if there are any waits.
    pub(super) fn refresh(&mut self, core: &Core, clock: impl FnOnce() -> Duration) -> bool {
        if self.is_ready && self.questions.is_empty() {
            return false;
        }
        let now = clock();
        for question in std::mem::take(&mut self.questions) {
            match core.is_replaced(&question.member, question.incarnation, now) {
                // The caller may have stopped waiting.
                Some(is_replaced) => _ = question.answer.send(is_replaced),
                None if question.answer.is_closed() => {}
                None => self.questions.push(question),
            }
        }
        if self.is_ready || !core.is_ready() {
            return false;
        }
        let caught_up_at = *self.caught_up_at.get_or_insert(now);
        let is_overdue = now >= caught_up_at + HEARTBEAT_WAIT_INTERVALS * core.config().interval();
        self.is_ready = is_overdue || !core.awaits_first_heartbeats();
        self.is_ready
    }
}
