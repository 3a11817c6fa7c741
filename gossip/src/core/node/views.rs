//! The effects of an adopted view on members, neighbours and this node.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Node;
use crate::core::budget::Work;
use crate::core::consensus::quorum::{Cause, Subject, View};
use crate::core::events::event::Event;
use crate::core::membership::Removal;
use crate::core::membership::slot::Slot;
use crate::core::types::identity::{Identity, Key};

/// The number of intervals between two join requests to an absent voter. A sole initial voter
/// listens for twice as long (I5), so with more, it could bootstrap before a request arrives. Fewer
/// only add padded datagrams.
const ABSENT_VOTER_INTERVALS: u64 = 5;

impl Node {
    /// Applies a view that has been stored. The verdicts are reported first, while the members that
    /// they concern are still listed. The view is sent on after those have been removed, so that
    /// only the survivors get it, and its event follows those of its effects.
    pub(super) fn on_adopted(
        &mut self,
        view: &Arc<View>,
        before: Option<&View>,
        decided_here: bool,
    ) {
        self.membership.set_cluster_id(view.cluster_id);
        self.voting.report_decided(&mut self.cx, &self.membership, view, before);
        self.check_lease_owners(view);
        self.with_health(|health, reader| health.on_view(reader, view));
        self.reachability.note_view();
        self.voting.note_view(view);
        self.apply_tombstones(view, before);
        self.forget_outranked(view);
        self.membership.prune_superseded(view);
        if decided_here {
            let (voting, mut env) = self.voting_and_surroundings();
            voting.inform_next_holders(&mut env, view, before);
        }
        self.note_restored(view, before);
        let (voting, mut env) = self.voting_and_surroundings();
        voting.disseminate_view(&mut env, view, before, decided_here);
        voting.regain_contact(&env);
        if before.is_none_or(|before| before.voter_config.since != view.voter_config.since) {
            self.update_neighbours();
            self.clocks.refresh(&self.cx, &self.detection, Some(view));
        }
        self.membership.changed(&mut self.cx);
        self.on_left_decided(view);
        self.cx.events.push(Event::View { view: view.clone() });
        if before.is_none_or(|before| before.lease_length != view.lease_length) {
            self.check_lease_length(view);
        }
        self.update_health();
    }

    /// Removes the members for which `view` has a new tombstone.
    fn apply_tombstones(&mut self, view: &View, before: Option<&View>) {
        let mut removed = BTreeMap::new();
        for (id, tombstone) in view.tombstones.iter() {
            if view.is_new_since(tombstone.epoch, before)
                && *id != self.cx.identity.id
                && let Some(Slot { record, .. }) = self.membership.members.listed(id.key())
                && record.identity.id == *id
                && record.identity.incarnation <= tombstone.incarnation
            {
                removed.insert(id.key(), tombstone.cause == Cause::Left);
            }
        }
        for (&key, &left) in &removed {
            self.remove_member(key, left);
        }
        // A leave in the same view must not hide a loss.
        if removed.values().any(|left| !left) {
            self.membership.note_removal(Removal::Lost);
        }
        // The neighbours are chosen once, since a view may evict hundreds.
        if !removed.is_empty() {
            self.update_neighbours();
        }
    }

    /// Reports a decided lease length that does not suit this node's heartbeat interval, so that
    /// its leases would keep expiring.
    pub(super) fn check_lease_length(&mut self, view: &View) {
        let length = view.lease_length.get();
        self.cx.lease_length = length;
        self.cx.deaf_after = self.cx.config.deaf_after.max(length);
        if let Err(problem) = self.cx.config.quorum_settings().check_lease_length(length) {
            self.cx.events.push(Event::LeaseLengthUnfit { length, problem });
        }
    }

    fn note_restored(&mut self, view: &View, before: Option<&View>) {
        let Some(before) = before else { return };
        for (id, suspension) in before.suspended.iter() {
            if view.is_good(id, suspension.incarnation) {
                self.detection.note_restored(&self.cx, id.key());
                let subject = Subject { id: id.clone(), incarnation: suspension.incarnation };
                self.voting.note_restored(&self.cx, subject);
            }
        }
    }

    /// Removes a member whose incarnation has ended. If it has `left`, reports that as if its leave
    /// message had arrived first.
    pub(super) fn remove_ended(&mut self, key: Key, left: bool) {
        self.remove_member(key, left);
        self.update_neighbours();
    }

    /// The same, but the caller has to choose the neighbours anew.
    fn remove_member(&mut self, key: Key, left: bool) {
        let view = self.voting.view();
        let Some(record) = self.membership.remove_ended(key, view) else { return };
        self.departures.insert(&record.identity);
        self.flaps.note_failure_of(&self.cx, key);
        self.membership.note_removal(if left { Removal::Left } else { Removal::Lost });
        let Identity { id, incarnation, storage, .. } = &record.identity;
        if left {
            self.cx.events.push(Event::Left { id: id.clone(), incarnation: *incarnation });
        } else {
            // It may only be partitioned, and then rejoins at this address.
            self.seeds.dead.remember(record.addr, key);
        }
        if let Some(addr) = self.detection.remove_peer(key, self.cx.now.boot) {
            self.membership.voter_addrs.note(view, *storage, addr);
        }
    }

    /// Removes members that a lease holder of the same name outranks (I2). They can rejoin only
    /// above the holder's incarnation.
    fn forget_outranked(&mut self, view: &View) {
        for (former, owner) in self.membership.outranked(view) {
            self.remove_ended(former.id.key(), false);
            if former.incarnation < owner.incarnation {
                self.membership.note_superseded(self.voting.view(), &former);
            }
        }
    }

    /// Announces the leave once the view has recorded it.
    fn on_left_decided(&mut self, view: &View) {
        if self.lifecycle.is_departing() && self.voting.has_settled_leave(&self.cx, view) {
            self.start_leave();
        }
    }

    /// Sends join requests to the absent voters, so that one that has lost its storage finds this
    /// cluster before it bootstraps another.
    pub(super) fn join_absent_voters(&mut self) {
        if self.detection.schedule.seq().is_multiple_of(ABSENT_VOTER_INTERVALS) {
            self.cx.within_budget(Work::Joins, |cx| {
                for voter in self.voting.absent_voters(cx, &self.membership) {
                    self.seeds.contact_member(cx, &self.membership, voter);
                }
            });
        }
    }
}
