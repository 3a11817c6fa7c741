//! Who there is: all members and what they have said, the rings on which they observe each other, and how news of them
//! spreads.
//!
//! Lives here: records and opinions of all members, this node's own among them. Flows in: items from any node, and what
//! the voters have decided. Flows out: news, comparisons of tables, events about members. Never here: whether anybody is
//! heard, or what a majority thinks.

pub(crate) mod anti_entropy;
pub(crate) mod broadcast;
mod digest;
pub(crate) mod dirty_set;
pub(crate) mod join;
pub(crate) mod members;
mod merge;
mod name_conflicts;
mod reachability;
mod rings;
pub(crate) mod roster;
pub(crate) mod slot;
pub(crate) mod storage_rollback;
pub(crate) mod table;
mod trie;
pub(crate) mod unreachable;
pub(crate) mod update_queue;
mod voter_addrs;

use std::sync::Arc;
use std::time::Duration;

use self::anti_entropy::AntiEntropy;
use self::members::{Members, Merged};
use self::rings::Rings;
use self::storage_rollback::Rollbacks;
use self::update_queue::{Kind, Topic, UpdateQueue};
use self::voter_addrs::VoterAddrs;
use super::context::Context;
use crate::core::types::identity::{Identity, Key, StorageId};
use crate::core::types::opinion::Opinions;
use crate::core::types::record::Record;
use crate::core::view::{GenesisId, Subject, View};
use crate::wire::Encoder;

#[derive(Debug, Clone)]
pub(crate) struct Membership {
    own: Key,
    full_mesh_max: usize,
    pub(crate) members: Members,
    rings: Rings,
    pub(crate) updates: UpdateQueue,
    pub(crate) anti_entropy: AntiEntropy,
    /// What is remembered about disks, to detect those that have gone back in time.
    pub(crate) rollbacks: Rollbacks,
    /// Former lives of nodes that have started again, until their end is on record.
    pub(crate) outlived: Vec<Subject>,
    /// Where each voter's disk was last heard.
    pub(crate) voter_addrs: VoterAddrs,
    /// The history that this node follows, or is about to follow because the first member that it met does.
    pub(crate) history: Option<GenesisId>,
    /// Until when a new node joins no cluster but that of its seeds. Zero once it has met one of them.
    pub(crate) seeds_awaited_until: Duration,
}

impl Membership {
    /// A directory of one node, which is the owner of this record.
    pub(crate) fn new(cx: &Context, own: Record) -> Self {
        let mut members = Members::new(cx.config.members_max);
        members.learn(Arc::new(own), cx.now.boot);
        Self {
            own: cx.key,
            full_mesh_max: cx.config.full_mesh_max,
            members,
            rings: Rings::new(cx.config.cluster.hash, cx.config.rings, cx.key),
            updates: UpdateQueue::new(2 * cx.config.members_max),
            anti_entropy: AntiEntropy::default(),
            rollbacks: Rollbacks::default(),
            outlived: Vec::new(),
            voter_addrs: VoterAddrs::default(),
            history: None,
            seeds_awaited_until: Duration::ZERO,
        }
    }

    /// This node's own record.
    pub(crate) fn own(&self) -> &Arc<Record> {
        let slot = self.members.of(self.own);
        // A node is a member of its own table from `new` on; its slot is never removed, not even when it leaves.
        #[expect(clippy::expect_used, reason = "invariant: own slot")]
        slot.map(|slot| &slot.record).expect("a node knows itself")
    }

    /// Changes this node's own record.
    pub(crate) fn rewrite(&mut self, cx: &mut Context, change: impl FnOnce(&mut Record)) {
        let mut record = Record::clone(self.own());
        change(&mut record);
        record.version = record.version.next();
        let stamp = record.stamp();
        self.members.learn(Arc::new(record), cx.now.boot);
        self.updates.push(Topic { key: self.own, kind: Kind::Record, stamp });
        self.changed(cx);
    }

    /// Publishes this node's own opinions.
    pub(crate) fn publish(&mut self, cx: &mut Context, opinions: &Arc<Opinions>) -> bool {
        let before = self.members.learn_opinions(opinions).flatten();
        self.updates.push(Topic { key: self.own, kind: Kind::Opinions, stamp: opinions.stamp() });
        self.changed(cx);
        self.members.accuses_first(before.as_deref(), opinions)
    }

    /// The opinions that this node has published last.
    pub(crate) fn own_opinions(&self) -> Option<Arc<Opinions>> {
        self.members.of(self.own).and_then(|slot| slot.opinions.clone())
    }

    /// Fills a heartbeat with news. Each piece is told so often that it reaches everybody.
    pub(crate) fn piggyback(&mut self, encoder: &mut Encoder<'_>, retransmit: u32, peers: usize) {
        if !self.updates.is_empty() {
            let rounds = (self.members.len() + 1).next_power_of_two().trailing_zeros();
            let limit = (retransmit * rounds.max(1)) as usize;
            self.updates.fill(encoder, &self.members, limit, peers);
        }
    }

    /// Notes a change that others can see, after which it may be worthwhile to compare tables again.
    pub(crate) fn changed(&mut self, cx: &mut Context) {
        cx.revision += 1;
        self.anti_entropy.hurry();
    }

    /// Whether all nodes exchange heartbeats with each other. Otherwise each does so with its neighbours on the rings.
    pub(crate) fn is_full_mesh(&self) -> bool {
        self.members.len() <= self.full_mesh_max
    }

    /// The members that this node observes, sorted. In a large cluster that is its neighbours on the rings, and those
    /// that it needs besides.
    pub(crate) fn neighbours(&self, needed: Vec<Key>) -> Vec<Key> {
        let mut neighbours = if self.is_full_mesh() {
            self.members.keys().filter(|&key| key != self.own).collect()
        } else {
            self.rings.neighbours()
        };
        neighbours.extend(needed);
        neighbours.sort_unstable();
        neighbours.dedup();
        neighbours
    }

    /// The nodes that observe a member.
    pub(crate) fn observers_of(&self, target: Key) -> Vec<Key> {
        if self.is_full_mesh() {
            self.members.keys().filter(|&key| key != target).collect()
        } else {
            self.rings.neighbours_of(target, self.members.keys())
        }
    }

    /// Whether a member runs from this disk, according to its own record.
    pub(crate) fn runs_from(&self, key: Key, storage: StorageId) -> bool {
        self.members.listed(key).is_some_and(|slot| slot.record.identity.storage == storage)
    }

    /// Adds a member, but without news or an event. Returns whether it is new.
    pub(crate) fn introduce(&mut self, cx: &Context, record: Arc<Record>) -> bool {
        let key = record.identity.id.key();
        let new = matches!(self.members.learn(record, cx.now.boot), Merged::New);
        if new {
            self.rings.add(key);
        }
        new
    }

    /// Removes a member whose life is over, and returns its last record.
    pub(crate) fn remove_ended(&mut self, key: Key, view: Option<&View>) -> Option<Arc<Record>> {
        let record = self.members.remove(key)?;
        self.note_disk(view, &record.identity);
        self.leave_rings(key);
        Some(record)
    }

    fn leave_rings(&mut self, key: Key) {
        let own = self.own;
        self.rings.remove(key, &self.members.keys().filter(move |&other| other != own));
    }

    /// Notes that a node has started again, so that its former life is recorded as over.
    pub(crate) fn note_superseded(&mut self, view: Option<&View>, former: &Identity) {
        /// The most former lives that wait to be recorded as over.
        const SUPERSEDED_MAX: usize = 64;

        let Identity { id, incarnation, .. } = former;
        let votes = view.is_some_and(|view| !view.is_gone(id, *incarnation));
        // The latest of its former lives stands for all of them.
        self.outlived.retain(|former| former.id != *id);
        if votes && self.outlived.len() < SUPERSEDED_MAX {
            self.outlived.push(Subject { id: id.clone(), incarnation: *incarnation });
        }
    }
}

#[cfg(test)]
mod tests;
