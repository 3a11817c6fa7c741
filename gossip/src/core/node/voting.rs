//! Gives voting its inputs, and applies its effects to the rest of the node.

use std::time::Duration;

use super::Node;
use super::driver_api::Standing;
use crate::core::consensus::quorum::Durable;
use crate::core::events::event::Refusal;
use crate::core::types::time::Now;
use crate::core::voting::{Effect, LeaveStep, Surroundings, Voting};

impl Node {
    /// The next state to store durably, if any. Output that depends on it waits for
    /// [`handle_written`](Self::handle_written).
    pub fn poll_write(&mut self) -> Option<&Durable> {
        self.voting.poll_write()
    }

    /// Completes a [write](Self::poll_write). If it failed (`good` is false), the node reports that
    /// once, and stops voting and vouching. It writes no more, unless the driver calls
    /// [`retry_write`](Self::retry_write).
    pub fn handle_written(&mut self, now: Now, good: bool) {
        self.advance(now);
        self.with_voting(|voting, env| voting.handle_written(env, good));
    }

    /// Asks for another attempt after a failed write: [`poll_write`](Self::poll_write) then returns
    /// the newest state, and the node votes and vouches again once all that is in effect is
    /// written. Returns false if no failed write awaits a retry, or if the storage was rolled back.
    ///
    /// Write the whole state anew. Repeating only an fsync that has failed may report success for
    /// data that the system has dropped.
    pub fn retry_write(&mut self, now: Now) -> bool {
        self.advance(now);
        self.drain_voting();
        self.voting.retry_write()
    }

    /// Whether this node knows of voters, and is out of contact with a majority of them. `now` is a
    /// reading of the `boot` clock.
    ///
    /// News of the voters counts only once this node has the views that were announced with it,
    /// unless its disk hangs or its release is outdated.
    pub fn is_cut_off(&self, now: Duration) -> bool {
        let Standing { contact, quorum_status, .. } = self.standing();
        contact.is_cut_off(now, quorum_status)
    }

    /// Whether this node has the views that the voters had decided when it last had news of them,
    /// and is not [cut off](Self::is_cut_off). Only then is a lease that its view lacks free. It is
    /// also true if the node knows of no voters.
    pub fn has_current_view(&self, now: Duration) -> bool {
        let Standing { contact, quorum_status, .. } = self.standing();
        contact.has_current_view(now, quorum_status)
    }

    /// Runs voting when its timer is due, or an opinion has changed.
    pub(super) fn run_voting(&mut self) {
        self.with_voting(Voting::handle_timeout);
    }

    pub(super) fn update_verdicts(&mut self) {
        let (voting, mut env) = self.voting_and_surroundings();
        voting.update_verdicts(&mut env);
    }

    /// Runs once per interval. Each step sees the effects of those before it.
    pub(super) fn tick_voting(&mut self) {
        let (voting, mut env) = self.voting_and_surroundings();
        let has_other_neighbours = voting.compare_histories(&mut env);
        if has_other_neighbours {
            self.update_neighbours();
        }
        self.with_voting(Voting::tick);
        self.update_verdicts();
        let is_ready = self.is_ready();
        let (voting, env) = self.voting_and_surroundings();
        voting.tick_contact(&env, is_ready);
        if let Some(view) = self.quorum().view().cloned() {
            self.offer_to_voting(|voting, env| voting.update_voter_health(env, &view));
            self.offer_to_voting(|voting, env| voting.update_cluster_version(env, &view));
            self.offer_to_voting(|voting, env| voting.choose_voters(env, &view));
        }
        let (voting, mut env) = self.voting_and_surroundings();
        voting.tick_store(&mut env);
        match voting.continue_voter_leave(&mut env) {
            LeaveStep::Wait => {}
            LeaveStep::Record => self.drain_voting(),
            LeaveStep::Announce => self.start_leave(),
        }
    }

    /// Gives voting an input, and applies the effects.
    pub(super) fn with_voting(&mut self, input: impl FnOnce(&mut Voting, &mut Surroundings<'_>)) {
        let (voting, mut env) = self.voting_and_surroundings();
        input(voting, &mut env);
        self.drain_voting();
    }

    /// The same for an input that returns whether there may be effects.
    pub(super) fn offer_to_voting(
        &mut self,
        input: impl FnOnce(&mut Voting, &mut Surroundings<'_>) -> bool,
    ) {
        let (voting, mut env) = self.voting_and_surroundings();
        let may_have_effects = input(voting, &mut env);
        if may_have_effects {
            self.drain_voting();
        }
    }

    /// Applies all effects of the inputs so far.
    pub(super) fn drain_voting(&mut self) {
        loop {
            let (voting, mut env) = self.voting_and_surroundings();
            match voting.poll_effect(&mut env) {
                Some(Effect::Adopted { view, before, decided_here }) => {
                    self.on_adopted(&view, before.as_deref(), decided_here);
                }
                Some(Effect::BelowLowWaterMark { low_water_mark: highest }) => {
                    self.report_refusal(self.record().addr, Refusal::BelowLowWaterMark { highest });
                }
                None => return,
            }
        }
    }

    pub(super) fn voting_and_surroundings(&mut self) -> (&mut Voting, Surroundings<'_>) {
        let Self { cx, lifecycle, membership, detection, mass_failure, voting, .. } = self;
        (voting, Surroundings { cx, lifecycle, membership, detection, mass_failure })
    }
}
