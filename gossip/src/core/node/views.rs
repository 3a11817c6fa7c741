//! The effects of an adopted view on members, neighbours and this node, and the voters that it names.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;

use super::Node;
use crate::core::events::event::Event;
use crate::core::quorum::{Cause, Tombstone, View};
use crate::core::types::identity::{Identity, Key, NodeId};

/// The number of intervals between two join requests to an absent voter. A sole initial voter listens for twice as long (I5).
const ABSENT_VOTER_INTERVALS: u64 = 5;

impl Node {
    pub(super) fn on_adopted(&mut self, view: &Arc<View>, before: Option<&View>, decided_here: bool) {
        self.membership.cluster_id = Some(view.genesis);
        self.verdicts.report_decided(&mut self.cx, view, before);
        self.check_lease_owners(view);
        let over = |(id, gone): (&NodeId, &Tombstone)| {
            let identity = &self.membership.members.listed(id.key())?.record.identity;
            let ended = identity.id == *id && identity.incarnation <= gone.incarnation;
            (ended && *id != self.cx.identity.id).then_some((id.key(), gone.cause == Cause::Left))
        };
        let recent = view.gone.iter().filter(|(_, gone)| view.is_new_since(gone.epoch, before));
        let removed: BTreeMap<Key, bool> = recent.filter_map(over).collect();
        for (&key, &left) in &removed {
            self.remove_member(key, left);
        }
        if !removed.is_empty() {
            self.update_neighbours();
        }
        self.forget_outranked(view);
        self.membership.superseded.retain(|former| !view.is_gone(&former.id, former.incarnation));
        if decided_here {
            self.inform_next_holders(view, before);
        }
        self.note_restored(view, before);
        self.disseminate_view(view, before, decided_here);
        let electorate = |view: &View| view.electorate.since;
        if before.map(electorate) != Some(electorate(view)) {
            self.update_neighbours();
        }
        self.membership.changed(&mut self.cx);
        self.on_left_decided(view);
        self.cx.events.push(Event::View { view: view.clone() });
        if before.map(|before| before.vouch_for) != Some(view.vouch_for) {
            self.check_lease_length(view);
        }
    }

    /// Reports a decided lease length that does not suit this node's heartbeat interval, so that its leases would keep expiring.
    pub(super) fn check_lease_length(&mut self, view: &View) {
        let length = view.vouch_for.get();
        self.cx.deaf_after = self.cx.config.deaf_after.max(length);
        if let Err(problem) = self.cx.config.quorum_settings().check_lease(length) {
            self.cx.events.push(Event::LeaseLengthUnfit { length, problem });
        }
    }

    fn note_restored(&mut self, view: &View, before: Option<&View>) {
        let suspended = before.into_iter().flat_map(|before| before.suspended.iter());
        for (id, suspension) in suspended {
            if view.is_good(id, suspension.incarnation) {
                self.detection.note_restored(&self.cx, id.key());
            }
        }
    }

    /// Removes a member whose incarnation has ended. If it has `left`, reports that as if its leave message had arrived first.
    pub(super) fn remove_ended(&mut self, key: Key, left: bool) {
        self.remove_member(key, left);
        self.update_neighbours();
    }

    /// The same, but the caller has to choose the neighbours anew.
    fn remove_member(&mut self, key: Key, left: bool) {
        let view = self.quorum.view().map(|view| &**view);
        let Some(record) = self.membership.remove_ended(key, view) else { return };
        let Identity { id, incarnation, storage, .. } = &record.identity;
        if left {
            self.cx.events.push(Event::Left { id: id.clone(), incarnation: *incarnation });
        } else {
            self.seeds.remember_dead(record.addr, key);
        }
        if let Some(addr) = self.detection.remove_peer(key) {
            self.membership.voter_addrs.note(view, *storage, addr);
        }
    }

    /// Removes members that a lease holder of the same name outranks (I2). They can rejoin only above the holder's incarnation.
    fn forget_outranked(&mut self, view: &View) {
        for (former, owner) in self.membership.outranked(view) {
            self.remove_ended(former.id.key(), false);
            if former.incarnation < owner.incarnation {
                self.membership.note_superseded(self.quorum.view().map(|view| &**view), &former);
            }
        }
    }

    /// Announces the leave once the view has recorded it.
    fn on_left_decided(&mut self, view: &View) {
        let Identity { id, incarnation, .. } = &self.cx.identity;
        let over = view.is_gone(id, *incarnation) || self.quorum.is_idle();
        if self.lifecycle.is_departing() && over && !self.awaits_successor() {
            self.start_leave();
        }
    }

    /// If this node votes: the last addresses of the voters that are not members. They may return and know no current member.
    pub(super) fn absent_voters(&self) -> Vec<(SocketAddr, Key)> {
        let Some(view) = self.quorum.view().filter(|_| self.is_voter()) else { return Vec::new() };
        let absent =
            view.electorate.voters.iter().filter(|(id, name)| !self.membership.runs_from(name.key(), **id));
        let last_record = |key| self.membership.members.leave_record(key).map(|record| record.addr);
        let addr = |id, key| self.membership.voter_addrs.of(id).or_else(|| last_record(key));
        absent.filter_map(|(id, name)| Some((addr(*id, name.key())?, name.key()))).collect()
    }

    /// Sends join requests to the absent voters, so that one that has lost its storage finds this cluster before it bootstraps another.
    pub(super) fn join_absent_voters(&mut self) {
        if self.detection.schedule.seq().is_multiple_of(ABSENT_VOTER_INTERVALS) {
            for voter in self.absent_voters() {
                self.seeds.contact_member(&mut self.cx, &self.membership, voter);
            }
        }
    }

    pub(super) fn is_voter(&self) -> bool {
        self.quorum.view().is_some_and(|view| view.electorate.vouches(&self.cx.identity.storage))
    }

    /// The current and next voters or, before bootstrap, the initial voters.
    pub(super) fn voter_keys(&self) -> Vec<Key> {
        match self.quorum.view() {
            Some(_) => self.knowledge().voter_keys(),
            None => self.cx.config.voters.iter().map(NodeId::key).collect(),
        }
    }

    /// The members that this node must observe in a cluster of any size. Voters observe each other, as do the initial voters before
    /// bootstrap, and a node that holds or requests a lease observes the voters.
    pub(super) fn needed(&self) -> Vec<Key> {
        let needs = match self.quorum.view() {
            None => self.cx.config.voters.contains(&self.cx.identity.id),
            Some(_) => self.is_voter() || self.quorum.wants_vouchers(),
        };
        let keys = if needs { self.voter_keys() } else { Vec::new() };
        let others = keys.into_iter().filter(|&key| key != self.cx.key);
        others.filter(|&key| self.membership.members.listed(key).is_some()).collect()
    }
}
