//! The graceful leave of a voter that was chosen automatically: it stays until another member has its vote (K5, K7).

use std::time::Duration;

use super::Node;
use crate::core::events::event::Event;

/// A leaving voter waits this many lease lengths for a successor. A change of voters takes one, and may have to be tried again.
const REPLACE_LEASES: u32 = 6;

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
    /// Begins to hand this node's vote over. Returns false if it has none, or if the voters are named by an operator.
    pub(super) fn begin_voter_leave(&mut self) -> bool {
        let Some(view) = self.quorum.view().filter(|_| self.chooses_voters() && self.is_voter()) else {
            return false;
        };
        let (length, now) = (view.vouch_for.get(), self.cx.now.boot);
        self.voter_leave = VoterLeave::Waiting(now + REPLACE_LEASES * length);
        self.lifecycle.depart(now + (REPLACE_LEASES + 2) * length + self.cx.config.leave_timeout);
        self.update_voter_mark();
        if self.quorum.store().is_some() {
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
        // A node that began to leave without a vote may have been chosen just before.
        if !self.lifecycle.is_departing() || !(self.awaits_successor() || self.begin_voter_leave()) {
            return;
        }
        let (now, has_store) = (self.cx.now.boot, self.quorum.store().is_some());
        if !self.is_voter() {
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
