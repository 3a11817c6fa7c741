//! The participants of a group in one view, each with its last record.

use std::sync::Arc;

use gossip::lease::Epoch;
use gossip::lease::Lease;
use gossip::state::{Snapshot, Status};
use gossip::voters::View;
use gossip::{Identity, NodeId};

use crate::group::Group;
use crate::placement::{SLOTS, ShardId, Slot};
use crate::record::Record;

/// The participant to which requests for a shard should go. Cloning it is cheap.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Owner(Arc<Identity>);

impl Owner {
    /// The name of its node. A [pool](gossip::pool::Snapshot::get) has that node's metadata.
    pub fn id(&self) -> &NodeId {
        &self.0.id
    }

    /// The identity of its node, whose incarnation rises when that restarts.
    pub fn identity(&self) -> &Identity {
        &self.0
    }
}

/// The holder of one of the group's leases.
#[derive(Debug, Clone)]
pub(crate) struct Member {
    pub(crate) owner: Owner,
    pub(crate) token: Epoch,
    /// The shard count in the lease's name.
    pub(crate) count: usize,
    pub(crate) slot: Slot,
    pub(crate) record: Option<Arc<Record>>,
    /// The version of its node's state that the record was read from.
    version: Option<u64>,
    /// Whether its node has a newer state, which does not arrive.
    is_stale: bool,
}

impl Member {
    pub(crate) fn runs(&self, shard: ShardId) -> bool {
        self.record.as_ref().is_some_and(|record| record.running.contains(shard))
    }

    pub(crate) fn has_seen(&self, token: Epoch) -> bool {
        self.record.as_ref().is_some_and(|record| record.seen >= token.get())
    }

    pub(crate) fn has_prepared(&self, shard: ShardId) -> bool {
        self.record.as_ref().is_some_and(|record| record.prepared.contains(shard))
    }

    /// Whether this node gets the member's records.
    pub(crate) fn is_heard(&self) -> bool {
        self.record.is_some() && !self.is_stale
    }

    pub(crate) fn is_draining(&self) -> bool {
        self.record.as_ref().is_some_and(|record| record.is_draining)
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Roster {
    group: Arc<Group>,
    view: Option<Arc<View>>,
    /// Of any shard count, the oldest first.
    members: Vec<Member>,
    /// For each slot, the index of the member that has it with this node's shard count.
    by_slot: [Option<u8>; SLOTS],
}

impl Roster {
    pub(crate) fn new(group: Arc<Group>) -> Self {
        Self { group, view: None, members: Vec::new(), by_slot: [None; SLOTS] }
    }

    /// Takes the members from a view. Those that stay keep their records, which the state of a
    /// restarted node no longer has.
    pub(crate) fn set_view(&mut self, view: Arc<View>) {
        if self.view.as_ref().is_some_and(|known| Arc::ptr_eq(known, &view)) {
            return;
        }
        let mut before = std::mem::take(&mut self.members);
        // A node without a disk may rejoin a new cluster, whose tokens begin again.
        before.retain(|_| {
            self.view.as_ref().is_some_and(|known| known.cluster_id() == view.cluster_id())
        });
        for (name, owner, token) in view.leases() {
            let Some((count, slot)) = self.group.parse_lease(name.as_str()) else { continue };
            let known = before.iter().find(|member| member.token == token);
            self.members.push(known.cloned().unwrap_or_else(|| Member {
                owner: Owner(Arc::new(owner.clone())),
                token,
                count,
                slot,
                record: None,
                version: None,
                is_stale: false,
            }));
        }
        self.members.sort_by_key(|member| member.token);
        self.by_slot = [None; SLOTS];
        for (index, member) in self.members.iter().enumerate() {
            if member.count == self.group.count() {
                self.by_slot[usize::from(member.slot)] = u8::try_from(index).ok();
            }
        }
        self.view = Some(view);
    }

    /// Takes each member's record from its node's state.
    pub(crate) fn set_records(&mut self, states: &Snapshot, key: &str) {
        for member in self.members.iter_mut().filter(|member| member.count == self.group.count()) {
            let Some(state) = states.of(member.owner.id()) else { continue };
            member.is_stale = state.status() == Status::Stale;
            if member.version != Some(state.version())
                && let Some(record) = state.get(key).and_then(|it| Record::decode(it, member.count))
                && record.lease == member.token.get()
            {
                (member.record, member.version) = (Some(Arc::new(record)), Some(state.version()));
            }
        }
    }

    pub(crate) fn view(&self) -> Option<&View> {
        self.view.as_deref()
    }

    /// The holders of the group's leases with any shard count, the oldest first.
    pub(crate) fn members(&self) -> &[Member] {
        &self.members
    }

    pub(crate) fn lists(&self, lease: &Lease) -> bool {
        self.view().is_some_and(|view| view.cluster_id() == lease.cluster_id())
            && self.members.iter().any(|member| member.token == lease.token())
    }

    /// Whether the view lists a member on another node.
    pub(crate) fn has_others(&self, own: &NodeId) -> bool {
        self.members.iter().any(|member| member.owner.id() != own)
    }

    /// Whether another node could take over: it has a member that neither drains nor is failing.
    pub(crate) fn has_sound_others(&self, own: &NodeId) -> bool {
        let is_sound = |record: &Arc<Record>| !record.is_draining && !record.is_failing;
        let mut others = self.members.iter().filter(|member| member.owner.id() != own);
        others.any(|member| member.record.as_ref().is_none_or(is_sound))
    }

    /// The members with this node's shard count that have this node name, the oldest first.
    pub(crate) fn members_on(&self, node: &NodeId) -> impl Iterator<Item = &Member> {
        self.members
            .iter()
            .filter(move |it| it.count == self.group.count() && it.owner.id() == node)
    }

    pub(crate) fn is_free(&self, slot: Slot) -> bool {
        self.by_slot[usize::from(slot)].is_none()
    }

    /// The members with this node's shard count, the best for a shard first.
    pub(crate) fn ranked(&self, shard: ShardId) -> impl Iterator<Item = &Member> {
        let slots = self.group.ranking().of(shard).iter();
        slots.filter_map(|&slot| self.members.get(usize::from(self.by_slot[usize::from(slot)]?)))
    }

    /// The best member that runs a shard, or else the one that is about to.
    pub(crate) fn owner(&self, shard: ShardId) -> Option<&Owner> {
        let running = self.ranked(shard).find(|member| member.runs(shard));
        running.or_else(|| self.ranked(shard).next()).map(|member| &member.owner)
    }
}
