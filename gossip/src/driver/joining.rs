//! The waits of handles while the node joins: for a complete first pool, and for the member list
//! that tells whether an incarnation has been replaced.
//!
//! The task looks at them when it is awake anyway, which is at least once an interval.

use std::time::Duration;

use tokio::sync::oneshot;

use super::contact::MemberContact;
use super::first_node::FirstNode;
use crate::core::Node as Core;
use crate::core::driver_api::QuorumStatus;
use crate::{Incarnation, NodeId, log};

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

#[derive(Debug)]
pub(super) struct Joining {
    first_node: FirstNode,
    /// When the core first had the members.
    caught_up_at: Option<Duration>,
    contact: MemberContact,
    questions: Vec<Question>,
}

impl Joining {
    pub(super) fn new(first_node: FirstNode, core: &mut Core) -> Self {
        if !first_node.has_members(core) {
            core.set_may_catch_up(Some(false));
        }
        Self {
            first_node,
            caught_up_at: None,
            contact: MemberContact::Joining,
            questions: Vec::new(),
        }
    }

    pub(super) fn contact(&self) -> MemberContact {
        self.contact
    }

    pub(super) fn add(&mut self, question: Question) {
        self.questions.push(question);
    }

    /// Ends the waits that are over. Returns whether the node has just become ready. The clock is
    /// read only if there are any waits.
    pub(super) fn refresh(
        &mut self,
        core: &mut Core,
        clock: impl FnOnce() -> Duration,
        is_first_seed: impl FnOnce() -> bool,
    ) -> bool {
        if self.contact == MemberContact::Joined && self.questions.is_empty() {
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
        let was_ready = self.contact.is_ready();
        match self.contact {
            MemberContact::Joining if self.first_node.has_members(core) => {
                self.await_heartbeats(core, now);
            }
            MemberContact::Joining => self.await_seeds(core, now, is_first_seed),
            // A node in quorum is in its cluster, even if it is the only voter and member.
            MemberContact::Alone
                if self.first_node.has_members(core)
                    || core.standing().quorum_status == QuorumStatus::InQuorum =>
            {
                self.contact = MemberContact::Joined;
            }
            MemberContact::Alone | MemberContact::Joined => {}
        }
        self.contact.is_ready() && !was_ready
    }

    fn await_seeds(
        &mut self,
        core: &mut Core,
        now: Duration,
        is_first_seed: impl FnOnce() -> bool,
    ) {
        if self.first_node.may_serve_alone(core, now, is_first_seed) {
            self.contact = MemberContact::Alone;
            core.set_may_catch_up(Some(true));
            let advice = "no other node has responded, so this one serves alone: it keeps trying \
                          its seeds, and other nodes can join it";
            log::defer(move || tracing::info!(advice, "gossip.alone"));
        }
    }

    fn await_heartbeats(&mut self, core: &mut Core, now: Duration) {
        core.set_may_catch_up(None);
        let caught_up_at = *self.caught_up_at.get_or_insert(now);
        let is_overdue = now >= caught_up_at + HEARTBEAT_WAIT_INTERVALS * core.config().interval();
        if is_overdue || !core.awaits_first_heartbeats() {
            self.contact = MemberContact::Joined;
        }
    }
}
