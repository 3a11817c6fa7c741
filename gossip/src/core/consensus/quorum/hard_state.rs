//! The hard state: what a node must persist, and how far the writes have progressed.
//!
//! A change takes effect in memory at once, where it can only make this node more conservative. Any
//! output that would let other nodes rely on the change is held back until the change is persisted.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::core::consensus::paxos::Acceptor;
use crate::core::types::identity::Incarnation;
use crate::core::types::view::{Epoch, InitialVoters, LeaseLength, View};

/// Everything that a node must remember across restarts, besides its identity.
///
/// A driver stores it with serde. Apart from the view, its content is internal.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Durable {
    /// The initial voters that this storage id has agreed to. A storage id agrees to at most one
    /// list, ever.
    #[serde(rename = "founders")]
    #[doc(hidden)]
    pub initial_voters: Option<InitialVoters>,
    /// The newest view. There is none before all initial voters have agreed.
    pub view: Option<Arc<View>>,
    /// What this voter has promised and accepted about the next view.
    #[serde(rename = "ballots")]
    #[doc(hidden)]
    pub acceptor: Acceptor,
    /// How long this node's vouchers may outlast a restart (V3). It is at least the view's lease
    /// length.
    #[serde(rename = "vouch_for_max")]
    #[doc(hidden)]
    pub lease_length_max: Option<LeaseLength>,
}

impl Durable {
    /// The incarnation in which the node starts next: `next`, or a higher one that is above the
    /// stored low-water mark.
    ///
    /// An incarnation at or below the low-water mark would be refused by every member that does not
    /// know its name, such as all members that have just started.
    pub fn begins_at(&self, next: Incarnation) -> Incarnation {
        if let Some(view) = &self.view
            && let Some(low_water_mark) = view.low_water_mark
        {
            next.max(low_water_mark.next())
        } else {
            next
        }
    }
}

/// Whether a node has working stable storage. Without it, the node neither votes nor vouches.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum StorageState {
    /// There is no stable storage.
    #[default]
    None,
    /// Everything that was to be written has been written, or is being written.
    Good,
    /// A write has failed, or the storage was rolled back
    /// ([`Refusal::RolledBack`](crate::member::Refusal::RolledBack)). The first lasts until a write
    /// succeeds, and the second for the rest of the incarnation.
    Failed,
}

/// The hard state, both as persisted and as it will be. It is not a log.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct HardState {
    wanted: Durable,
    written: Durable,
    /// The number of changes to `wanted` so far. The next two fields name the change being written
    /// and the last one written.
    version: u64,
    in_flight: Option<(u64, Durable)>,
    written_version: u64,
    /// Whether changes wait for stable storage. Otherwise each counts as written at once.
    disk: bool,
    /// Whether a write has failed, and the state in effect has not been persisted since. This node
    /// then neither votes nor vouches.
    broken: bool,
    retry: Retry,
}

/// The next attempt after a failed write.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Retry {
    /// None is needed, one is under way, or the storage was rolled back.
    None,
    /// The driver may ask for one.
    Allowed,
    Due,
}

impl HardState {
    /// Starts from the state that was read from storage. `disk` is false for a node without
    /// storage.
    pub fn new(found: Durable, disk: bool) -> Self {
        Self {
            wanted: found.clone(),
            written: found,
            version: 0,
            in_flight: None,
            written_version: 0,
            disk,
            broken: false,
            retry: Retry::None,
        }
    }

    /// The persisted state.
    pub fn stored(&self) -> &Durable {
        &self.written
    }

    /// The newest state, which may not be persisted yet.
    pub fn newest(&self) -> &Durable {
        &self.wanted
    }

    /// Whether all changes are persisted.
    pub fn is_settled(&self) -> bool {
        self.written_version == self.version
    }

    /// Whether the storage has failed.
    pub fn is_broken(&self) -> bool {
        self.broken
    }

    /// Whether there is storage, and whether it has failed.
    pub fn storage(&self) -> StorageState {
        match (self.broken, self.disk) {
            (true, _) => StorageState::Failed,
            (false, true) => StorageState::Good,
            (false, false) => StorageState::None,
        }
    }

    /// The version that an output must wait for if it depends on any change made so far.
    pub fn version(&self) -> u64 {
        self.version
    }

    /// The version that is persisted.
    pub fn written_version(&self) -> u64 {
        self.written_version
    }

    /// The newest ballots.
    pub fn acceptor(&self) -> &Acceptor {
        &self.wanted.acceptor
    }

    /// Changes the state. A change that leaves it equal does not count.
    pub fn change<R>(&mut self, change: impl FnOnce(&mut Durable) -> R) -> R {
        let before = self.wanted.clone();
        let result = change(&mut self.wanted);
        // A retransmitted request changes nothing, and so costs no write.
        if self.wanted != before {
            self.version += 1;
            if !self.disk {
                self.written = self.wanted.clone();
                self.written_version = self.version;
            }
        }
        result
    }

    /// The next state to write, if there is one and no other is being written.
    pub fn poll_write(&mut self) -> Option<&Durable> {
        if self.in_flight.is_some() || (self.is_settled() && self.retry != Retry::Due) {
            return None;
        }
        self.retry = Retry::None;
        // One write covers all changes so far, since it holds the whole state.
        self.in_flight = Some((self.version, self.wanted.clone()));
        self.writing()
    }

    /// The state that is being written.
    pub fn writing(&self) -> Option<&Durable> {
        let (_, durable) = self.in_flight.as_ref()?;
        Some(durable)
    }

    /// Handles the outcome of the latest write.
    ///
    /// After a failed write this node follows views in memory only, and sends nothing that requires
    /// persisted state.
    pub fn on_written(&mut self, succeeded: bool) {
        let Some((version, durable)) = self.in_flight.take() else { return };
        debug_assert!(
            (self.broken || self.written_version < version) && version <= self.version,
            "writes complete in the order of the changes (section 14)"
        );
        if !succeeded {
            self.give_up();
            self.retry = Retry::Allowed;
            return;
        }
        self.disk = true;
        if version < self.written_version {
            // A view has taken effect during this retry, and a crash would lose it (V2). Further
            // changes wait for the storage again, so one more write is enough.
            self.retry = Retry::Due;
        } else {
            self.written_version = version;
            self.written = durable;
            self.broken = false;
        }
    }

    /// After a failed write, makes the newest state the next to write. Returns whether it did.
    /// Changes do not wait for a retry, which may take long to fail.
    pub(super) fn retry(&mut self) -> bool {
        let is_allowed = self.retry == Retry::Allowed;
        if is_allowed {
            self.retry = Retry::Due;
        }
        is_allowed
    }

    /// Continues without storage. This node no longer votes or vouches.
    pub fn give_up(&mut self) {
        self.broken = true;
        self.retry = Retry::None;
        self.disk = false;
        self.in_flight = None;
        // As on a node without storage, the newest view takes effect at once.
        self.written_version = self.version;
        self.written = self.wanted.clone();
    }

    /// The stored view, if there is one yet.
    pub fn view(&self) -> Option<&Arc<View>> {
        self.written.view.as_ref()
    }

    /// The epoch of the newest view known, stored or not.
    pub fn newest_epoch(&self) -> Option<Epoch> {
        Some(self.wanted.view.as_ref()?.epoch)
    }

    /// Hashes the persisted state, the state being written and the newest state.
    pub(super) fn hash_state<H: Hasher>(&self, into: &mut H) {
        // Views are left out, because the caller includes their hashes.
        let hash = |durable: &Durable, into: &mut H| {
            (&durable.initial_voters, &durable.acceptor, durable.lease_length_max).hash(into);
        };
        hash(&self.wanted, into);
        hash(&self.written, into);
        (self.broken, self.disk, self.retry).hash(into);
        if let Some((_, durable)) = &self.in_flight {
            hash(durable, into);
            durable.view.as_ref().map(|view| view.epoch).hash(into);
        }
    }
}
