//! The graceful leave of a voter that was chosen automatically: it stays until another member has
//! its vote (K5, K7).

use std::time::Duration;

use super::Node;
use crate::core::events::event::Event;

/// A leaving voter waits this many lease lengths for a successor. A change of voters takes one, and
/// may have to be tried again. More only delay a leave that finds none.
const REPLACE_LEASES: u32 = 6;
/// The further lease lengths for a voter without a successor to retire. With fewer, it could stop
/// before its vouchers have expired.
const RETIRE_LEASES: u32 = 2;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum VoterLeave {
    /// This node is not leaving, or has no vote to hand over.
    #[default]
    None,
    /// It waits for a successor until then.
    Waiting(Duration),
    /// It has found none. With a store, it stays until its vouchers have expired.
    NotReplaced,
}

impl Node {
    /// Begins to hand this node's vote over. Returns false if it has none, or if the voters are
    /// named by an operator.
    pub(super) fn begin_voter_leave(&mut self) -> bool {
        let Some(view) = self.view() else { return false };
        if !self.chooses_voters() || !self.is_voter() {
            return false;
        }
        let length = view.vouch_for.get();
        let now = self.cx.now.boot;
        self.voter_leave = VoterLeave::Waiting(now + REPLACE_LEASES * length);
        self.lifecycle
            .depart(now + (REPLACE_LEASES + RETIRE_LEASES) * length + self.cx.config.leave_timeout);
        self.update_voter_mark();
        if self.has_store() {
            self.update_situation();
        }
        true
    }

    /// Whether this node is leaving, but must first be replaced or retire.
    pub(super) fn awaits_successor(&self) -> bool {
        self.voter_leave != VoterLeave::None
    }

    /// Runs once per interval.
    pub(super) fn continue_voter_leave(&mut self) {
        if !self.lifecycle.is_departing() {
            return;
        }
        // A node that began to leave without a vote may have been chosen just before.
        let hands_over_vote = self.awaits_successor() || self.begin_voter_leave();
        if !hands_over_vote {
            return;
        }
        let now = self.cx.now.boot;
        let has_store = self.has_store();
        if !self.is_voter() {
            // A successor has the vote, so this node leaves like any other member.
            self.voter_leave = VoterLeave::None;
            self.lifecycle.depart(now + self.cx.config.leave_timeout);
            self.quorum.leave(true);
            return self.drain_quorum();
        }
        if let VoterLeave::Waiting(until) = self.voter_leave {
            if now < until && self.can_be_replaced() {
                return;
            }
            self.voter_leave = VoterLeave::NotReplaced;
            self.cx.events.push(Event::VoteNotHandedOver { has_store });
            if has_store {
                self.quorum.retire();
            } else {
                // What is left is the release of its leases, as for a named voter.
                self.lifecycle.depart(now + self.cx.config.leave_timeout);
            }
        }
        let is_done = if has_store { self.quorum.has_retired() } else { self.quorum.is_idle() };
        if is_done {
            self.start_leave();
        }
    }
}
