//! Gives the reachability tracker its inputs, and applies its conclusions to the member list and
//! the peers.

use std::net::SocketAddr;

use super::Node;
use crate::core::failure_detection::reachability::{
    CHECK_AFTER_INTERVALS, Change, Failure, ReachabilityTracker, Surroundings,
};
use crate::core::membership::members::Merged;
use crate::core::types::identity::{InstanceId, Key, NodeId};
use crate::core::types::time::Now;
use crate::input_error::CommandError;
use crate::wire::{Extension, Item, Reachability};

/// How long an observer goes on publishing its doubt about an unreachable member. By then every
/// other node has made its own check, even in a large cluster.
const DOUBT_RETAINED_INTERVALS: u32 = 50;

/// Inputs.
impl Node {
    pub(super) fn reachability_and_surroundings(
        &mut self,
    ) -> (&mut ReachabilityTracker, Surroundings<'_>) {
        let Self { cx, membership, detection, voting, reachability, .. } = self;
        let known = voting.known_cluster(cx, membership, detection);
        (reachability, Surroundings { cx, known })
    }

    /// Once an interval: judges and tests this node's links.
    pub(super) fn tick_links(&mut self) {
        let is_evicted = self.is_evicted();
        self.detection.judge_links(&self.cx);
        let known = self.voting.known_cluster(&self.cx, &self.membership, &self.detection);
        self.reachability.tick(&mut self.cx, known, is_evicted);
        self.flaps.send_notices(&mut self.cx, known);
        let has_other_contacts = self.reachability.choose_contacts(self.cx.key, is_evicted);
        if has_other_contacts {
            self.update_neighbours();
        }
    }

    /// Once an interval: concludes and starts checks, and forgets members whose time is up.
    pub(super) fn tick_reachability(&mut self) {
        let (tracker, mut env) = self.reachability_and_surroundings();
        let mut failed = tracker.advance_checks(&mut env);
        failed.extend(ReachabilityTracker::ended(env.cx, env.known));
        let has_failed = self.give_up_on(failed);
        let has_unrefuted =
            self.give_up_on(self.reachability.unrefuted(&self.cx, self.known_cluster()));
        // The neighbours are chosen once for all of them, since hundreds may fail together.
        if has_failed || has_unrefuted {
            self.update_neighbours();
        }

        let (tracker, mut env) = self.reachability_and_surroundings();
        let has_silent_neighbours = tracker.start_checks(&mut env);
        if has_silent_neighbours {
            let silence = CHECK_AFTER_INTERVALS * self.cx.config.interval;
            self.detection.end_presumption_of_silent(&mut self.cx, silence);
        }
        while let Some(key) = self.membership.due_to_forget(&self.cx, false) {
            self.membership.forget(&mut self.cx, key, false);
        }
        self.withdraw_old_doubts();
    }

    /// Handles another node's report. It `is_recent` if it came with a heartbeat.
    pub(super) fn on_reachability(
        &mut self,
        source: InstanceId,
        report: Reachability,
        is_recent: bool,
    ) {
        let (tracker, mut env) = self.reachability_and_surroundings();
        let change = tracker.on_report(&mut env, source, report, is_recent);
        self.apply_reachability(change);
    }

    /// As a voter: lists the unreachable members that another node reports, so that they get a
    /// verdict.
    pub(super) fn on_unreachable_members(&mut self, items: &[Item]) {
        for pair in items.chunks(2) {
            if let [Item::Extension(Extension::Reachability(_)), Item::Record(record)] = pair
                && self.is_voter()
            {
                let merged = self.learn_record(record, false);
                if matches!(merged, Merged::New) {
                    self.apply_reachability(Some(Change::Unreachable(record.identity.id.key())));
                }
            }
        }
    }

    /// Forgets a crashed member now, instead of after
    /// [`forget_after`](crate::ConfigBuilder::forget_after), and tells the other members to do the
    /// same ([`Event::Forgotten`](crate::Event::Forgotten)). A member that is alive rejoins by
    /// itself.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if no other member has this name, if the cluster has voters, or if the node
    /// has stopped. Nothing is changed then.
    pub fn forget(&mut self, now: Now, id: &NodeId) -> Result<(), CommandError> {
        self.begin_command(now)?;
        let (key, members) = (id.key(), &self.membership.members);
        if key == self.cx.key
            || members.listed(key).is_none_or(|slot| slot.record.identity.id != *id)
        {
            return Err(CommandError::NoSuchMember);
        }
        if self.membership.has_voters(&self.cx) {
            return Err(CommandError::HasVoters);
        }
        self.mark_unreachable(key);
        self.forget_on_request(key);
        self.update_neighbours();
        Ok(())
    }
}

/// Effects.
impl Node {
    pub(super) fn apply_reachability(&mut self, change: Option<Change>) {
        match change {
            None => {}
            Some(Change::Unreachable(key)) => {
                self.mark_unreachable(key);
                self.update_neighbours();
            }
            Some(Change::Forget(key)) => self.forget_on_request(key),
            Some(Change::Reachable(key, addr)) => self.mark_reachable(key, addr),
            Some(Change::Rejoin { key, addr, lift_tombstone }) => {
                if lift_tombstone {
                    self.membership.members.lift_tombstone(key);
                }
                self.seeds.contact_member(&mut self.cx, &self.membership, (addr, key));
            }
        }
    }

    /// Suspects the members that have failed, and marks them. Returns whether any counted as
    /// reachable.
    fn give_up_on(&mut self, failures: Vec<Failure>) -> bool {
        let mut has_changed = false;
        for Failure { key, forget } in failures {
            self.detection.give_up_on(&mut self.cx, key);
            let was_reachable = self.mark_unreachable(key);
            has_changed |= was_reachable;
            if forget {
                self.forget_on_request(key);
            }
        }
        has_changed
    }

    /// Returns whether the member counted as reachable. The caller then has to choose the
    /// neighbours anew.
    fn mark_unreachable(&mut self, key: Key) -> bool {
        let Some(slot) = self.membership.members.of(key) else { return false };
        let addr = self.known_cluster().addr_of(key, &slot.record);
        self.reachability.cancel_check(key);
        // Its suspicions become void now, and the last test of its link would outweigh the rest.
        self.reachability.drop_link_result(key);
        self.report_opinions();
        // Heartbeats to the voters go on, so that leases and ballots resume as soon as the network
        // allows.
        if !self.voting.needed(&self.cx, &self.membership).contains(&key) {
            self.detection.retire(key, self.cx.now.boot);
        }
        let was_reachable = self.membership.mark_unreachable(&mut self.cx, key, addr);
        self.health.on_unreachable(key);
        was_reachable
    }

    /// Notes that a member has just been heard at `addr`.
    pub(super) fn mark_reachable(&mut self, key: Key, addr: SocketAddr) {
        let was_reported = self.membership.members.reports().count(key) > 0;
        let was_unreachable = self.membership.mark_reachable(&mut self.cx, key);
        if !was_unreachable {
            return;
        }
        if was_reported {
            self.forward_refutation(key);
        }
        self.reachability.on_heard(key);
        self.reachability.retry_all_after_overload(&self.cx, &self.membership.members);
        self.reachability.on_return(&self.detection, key);
        self.detection.withdraw_doubts(|instance, _| {
            self.membership.members.by_instance(instance) != Some(key)
        });
        self.voting.reset_estimate(key);
        self.update_neighbours();
        if let Some(at) = self.detection.peers().position_of_key(key) {
            self.detection.move_peer(at, addr);
        }
    }

    fn forget_on_request(&mut self, key: Key) {
        if !self.membership.has_voters(&self.cx) {
            self.membership.forget(&mut self.cx, key, true);
        }
    }

    /// Stops publishing the doubts about members that have long been unreachable, or are no longer
    /// listed.
    fn withdraw_old_doubts(&mut self) {
        let (now, members) = (self.cx.now.boot, &self.membership.members);
        let retained = DOUBT_RETAINED_INTERVALS * self.cx.config.interval;
        let has_withdrawn = self.detection.withdraw_doubts(|instance, since| {
            members.by_instance(instance).is_some() && now < since + retained
        });
        if has_withdrawn {
            self.publish_opinions();
        }
    }
}
