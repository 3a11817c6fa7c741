//! Saying in this node's metadata that it is partially connected or flapping, and finding the
//! members that pools keep out for that.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Node;
use super::member::Member;
use crate::core::context::route_to;
use crate::core::membership::renewals::RENEWAL_INTERVALS;
use crate::core::pool::{Filter, HOLD_DEFAULT, allows_exclusions};
use crate::core::types::exclusion::Exclusion;
use crate::core::types::identity::{InstanceId, NodeId};
use crate::core::types::metadata::Metadata;
use crate::wire::{Head, Item};

/// The most members to which a node sends its record at once, so that the burst fits into the
/// socket's buffer. In a larger cluster, the record may have to wait for anti-entropy.
const DIRECT_RECIPIENTS_MAX: usize = 128;

impl Node {
    /// The members that a pool with the default settings keeps out because they are flapping or
    /// partially connected. The call scans all members.
    pub fn exclusions(&self) -> BTreeMap<NodeId, Exclusion> {
        self.exclusions_with_hold(HOLD_DEFAULT)
    }

    /// The same for a pool with another hold time.
    pub fn exclusions_with_hold(&self, hold: Duration) -> BTreeMap<NodeId, Exclusion> {
        let mut listed = self.membership.members.iter_listed();
        if listed.all(|(_, slot)| Exclusion::of(&slot.record.metadata, hold).is_none()) {
            return BTreeMap::new();
        }
        let members = self.default_pool_before_exclusion();
        let mut exclusions = BTreeMap::new();
        if allows_exclusions(members.iter().map(|member| &member.record.metadata), hold) {
            for Member { record, .. } in &members {
                let exclusion = Exclusion::of(&record.metadata, hold);
                exclusions.extend(exclusion.map(|it| (record.identity.id.clone(), it)));
            }
        }
        exclusions
    }

    /// Whether a pool with the default settings keeps out the members that ask for it.
    pub(super) fn default_pool_excludes(&self) -> bool {
        let members = self.default_pool_before_exclusion();
        allows_exclusions(members.iter().map(|member| &member.record.metadata), HOLD_DEFAULT)
    }

    fn default_pool_before_exclusion(&self) -> Vec<Member> {
        let filter = Filter::default();
        self.members_before_exclusion().filter(|member| filter.admits(member)).collect()
    }

    /// Once an interval: judges this node's links and outages.
    pub(super) fn tick_exclusion(&mut self) {
        let is_evicted = self.is_evicted();
        if is_evicted {
            self.flaps.note_eviction(self.cx.now.boot);
        } else {
            self.detection.judge_links(&mut self.cx);
        }
        let known = self.voting.knowledge(&self.cx, &self.membership, &self.detection);
        self.link_test.tick(&mut self.cx, known, is_evicted);
        let has_other_contacts = self.link_test.choose_contacts(self.cx.key, is_evicted);
        if has_other_contacts {
            self.update_neighbours();
        }
        self.membership.renewals.expire(&mut self.cx);
        self.publish_connectivity();
        self.judge_outage();
    }

    fn publish_connectivity(&mut self) {
        if !self.link_test.is_running() {
            return;
        }
        // A sole voter evicts the members that it lacks, so no side would remain.
        let own = self.cx.identity.storage;
        let decides_alone =
            self.view().is_some_and(|view| view.electorate.majority(|voter| *voter == own));
        if self.link_test.is_partially_connected() && !decides_alone {
            let is_new = self.set_exclusion_entry(Metadata::CONNECTED, "partially");
            let renews = self.record().metadata.is_partially_connected()
                && self.detection.schedule.seq().is_multiple_of(RENEWAL_INTERVALS.into());
            if renews {
                self.membership.rewrite(&mut self.cx, |_| {});
            }
            if is_new || renews {
                self.send_own_record_to_members();
            }
        } else if self.link_test.is_concluded() && self.is_ready() {
            self.membership.remove_metadata(&mut self.cx, Metadata::CONNECTED);
        }
    }

    pub(super) fn judge_outage(&mut self) {
        let known = self.voting.knowledge(&self.cx, &self.membership, &self.detection);
        self.flaps.judge(&self.cx, known);
        self.publish_flapping();
    }

    pub(super) fn publish_flapping(&mut self) {
        if let Some(flapping) = self.flaps.flapping(self.cx.now.boot) {
            self.set_exclusion_entry(Metadata::FLAPPING, &flapping.to_string());
        } else if self.says_flapping() {
            self.membership.remove_metadata(&mut self.cx, Metadata::FLAPPING);
        }
    }

    /// In an outage, the sender of a datagram may be about to trust this node again, and must learn
    /// before that it flaps.
    pub(super) fn warn_of_flapping(&mut self, sender: InstanceId) {
        if self.flaps.is_in_outage()
            && self.says_flapping()
            && let Some(key) = self.membership.members.by_instance(sender)
            && let Some(slot) = self.membership.members.listed(key)
        {
            let (addr, tag) = route_to(&slot.record);
            let items = [Item::Record(self.record().clone())];
            self.cx.send(addr, tag, &Head::Delta, &items);
        }
    }

    pub(super) fn note_round_trip(&mut self) {
        let has_ended_outage = self.flaps.note_round_trip(self.cx.now.boot);
        if has_ended_outage && self.says_flapping() {
            self.send_own_record_to_members();
        }
    }

    fn says_flapping(&self) -> bool {
        self.record().metadata.value(Metadata::FLAPPING).is_some()
    }

    /// Returns whether that has changed the metadata. The application may have left room for
    /// draining and no more; the node then stays in the pools.
    fn set_exclusion_entry(&mut self, key: &str, value: &str) -> bool {
        if self.record().metadata.value(key) == Some(value) {
            return false;
        }
        let mut trial = self.record().metadata.clone();
        let fits = trial.set(Metadata::DRAINING, "true").is_ok() && trial.set(key, value).is_ok();
        fits && self.membership.set_metadata(&mut self.cx, key, value).is_ok()
    }

    /// Dissemination would be too slow, and the members that this node reaches need not be its
    /// neighbours.
    fn send_own_record_to_members(&mut self) {
        // On an overloaded machine, these bursts would cause the next outages of all its nodes.
        if self.detection.local_health.is_starved() {
            return;
        }
        let items = [Item::Record(self.record().clone())];
        for (key, slot) in self.membership.members.iter_listed().take(DIRECT_RECIPIENTS_MAX) {
            if key != self.cx.key {
                let (addr, tag) = route_to(&slot.record);
                self.cx.send(addr, tag, &Head::Delta, &items);
            }
        }
    }
}
