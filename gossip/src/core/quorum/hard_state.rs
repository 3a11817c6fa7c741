//! What must be on the disk, and what has to wait for that.
//!
//! Changes are made in memory at once, where they only ever make this node more careful. Whatever could make others
//! rely on them is held back until they are on the disk.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::core::chain::{Epoch, Founders, View, VouchFor};
use crate::core::identity::Incarnation;
use crate::core::paxos::{Ballots, RegisterMessage};

/// Everything that a node must remember across restarts, besides its identity.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Durable {
    /// The list of founders that this disk has agreed to. A disk agrees to at most one list, ever.
    pub founders: Option<Founders>,
    /// The newest view. There is none before all founders have agreed.
    pub view: Option<Arc<View>>,
    /// What this voter has promised and accepted about the next view.
    pub ballots: Ballots,
    /// The longest voucher length of all views that this disk ever had (V3).
    pub vouch_for_max: Option<VouchFor>,
}

impl Durable {
    /// The incarnation in which the next life from this disk begins: `next`, or a higher one to be above the floor that
    /// the disk knows.
    ///
    /// A life at or below the floor would be refused by every member that does not know its name, such as all that have
    /// just started.
    pub fn begins_at(&self, next: Incarnation) -> Incarnation {
        let floor = self.view.as_ref().and_then(|view| view.floor);
        floor.map_or(next, |floor| next.max(floor.next()))
    }
}

/// Whether a node has stable storage to back its promises. Without it, or once it has failed, the node neither votes
/// nor vouches.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum StorageState {
    /// There is no stable storage.
    #[default]
    None,
    /// Everything that was to be written has been written, or is being written.
    Good,
    /// A write has failed, or the disk has gone back in time ([`Refusal::Rewound`](crate::Refusal::Rewound)). This
    /// lasts for the rest of the node's life.
    Failed,
}

/// The durable state: as it is on the disk, and as it is to be.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Journal {
    wanted: Durable,
    written: Durable,
    /// The number of changes to `wanted` so far. The other two say which of them is being written, and which has been.
    version: u64,
    in_flight: Option<(u64, Durable)>,
    written_version: u64,
    /// Whether there is a disk. Without one, every change counts as written at once.
    disk: bool,
    /// Whether a write has failed. This node promises nothing any more then.
    broken: bool,
}

impl Journal {
    /// Starts from what was found on the disk, or without a disk.
    pub fn new(found: Durable, disk: bool) -> Self {
        Self {
            wanted: found.clone(),
            written: found,
            version: 0,
            in_flight: None,
            written_version: 0,
            disk,
            broken: false,
        }
    }

    /// The state as it is on the disk.
    pub fn stored(&self) -> &Durable {
        &self.written
    }

    /// The newest state, which the disk may not have yet.
    pub fn newest(&self) -> &Durable {
        &self.wanted
    }

    /// Whether everything is on the disk.
    pub fn is_settled(&self) -> bool {
        self.written_version == self.version
    }

    /// Whether the disk has failed.
    pub fn is_broken(&self) -> bool {
        self.broken
    }

    /// Whether there is a disk, and whether it has failed.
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

    /// The version that is on the disk.
    pub fn written_version(&self) -> u64 {
        self.written_version
    }

    /// The newest ballots.
    pub fn ballots(&self) -> &Ballots {
        &self.wanted.ballots
    }

    /// Changes the state. A change that leaves it equal does not count.
    pub fn change<R>(&mut self, change: impl FnOnce(&mut Durable) -> R) -> R {
        let before = self.wanted.clone();
        let result = change(&mut self.wanted);
        if self.wanted != before {
            self.version += 1;
            if !self.disk {
                self.written = self.wanted.clone();
                self.written_version = self.version;
            }
        }
        result
    }

    /// Changes what this voter has promised and accepted.
    pub fn change_ballots(&mut self, act: impl FnOnce(&mut Ballots) -> RegisterMessage) -> RegisterMessage {
        self.change(|durable| act(&mut durable.ballots))
    }

    /// The next state to write, if there is one and no other is being written.
    pub fn poll_write(&mut self) -> Option<&Durable> {
        if self.in_flight.is_some() || self.broken || self.is_settled() {
            return None;
        }
        Some(&self.in_flight.insert((self.version, self.wanted.clone())).1)
    }

    /// The state that is being written.
    pub fn writing(&self) -> Option<&Durable> {
        self.in_flight.as_ref().map(|(_, durable)| durable)
    }

    /// Takes the outcome of the write that was begun last.
    ///
    /// After a failed write this node only watches. It follows views in memory, and sends nothing that a disk would
    /// have to back.
    pub fn on_written(&mut self, good: bool) {
        let Some((version, durable)) = self.in_flight.take() else { return };
        if good {
            (self.written_version, self.written) = (version, durable);
        } else {
            self.give_up();
        }
    }

    /// Goes on without a disk. This node promises nothing any more.
    pub fn give_up(&mut self) {
        (self.broken, self.disk, self.in_flight) = (true, false, None);
        (self.written_version, self.written) = (self.version, self.wanted.clone());
    }
}

/// The newest view that has been stored.
impl Journal {
    /// The stored view, if there is one yet.
    pub fn view(&self) -> Option<&Arc<View>> {
        self.written.view.as_ref()
    }

    /// The epoch of the newest view known, stored or not.
    pub fn newest_epoch(&self) -> Option<Epoch> {
        self.wanted.view.as_ref().map(|view| view.epoch)
    }
}

impl Journal {
    /// Hashes the state that is on the disk, the one being written and the one wanted.
    pub(super) fn gist<H: Hasher>(&self, into: &mut H) {
        // Views are left out: the caller hashes their fingerprints.
        let hash = |durable: &Durable, into: &mut H| {
            (&durable.founders, &durable.ballots, durable.vouch_for_max).hash(into);
        };
        hash(&self.wanted, into);
        hash(&self.written, into);
        self.broken.hash(into);
        if let Some((_, durable)) = &self.in_flight {
            hash(durable, into);
            durable.view.as_ref().map(|view| view.epoch).hash(into);
        }
    }
}
