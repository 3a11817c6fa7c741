//! How far the founding of a history has come.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::chain::GenesisId;
use crate::core::identity::{NodeId, StorageId};

/// How far the founding has come.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Bootstrap {
    /// The disks that are known to have the same list.
    pub(crate) agreed: BTreeSet<StorageId>,
    /// When to announce the list again.
    pub(crate) next: Duration,
    /// Whether somebody has shown that a history exists. Then this node founds none.
    pub(crate) begun: bool,
    /// Whether this node has yet to hear from its seeds, which may know of a history.
    pub(crate) waits: bool,
    /// Set if the list on this disk is void: the other list or history that a disk on it is bound to.
    pub(crate) void: Option<GenesisId>,
    /// The disks whose different lists were reported to the user, and whether the report had more than the names.
    pub(crate) reported: BTreeMap<StorageId, bool>,
    pub(crate) missing: Diagnostics,
}

/// The founders that keep a history from beginning, as of the last check.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Diagnostics {
    /// When to check next.
    pub(crate) next: Duration,
    /// Who was missing at the last check. `None` if the node was not waiting for founders.
    pub(crate) before: Option<Vec<NodeId>>,
    /// At how many checks in a row the node waited for a history that others know.
    pub(crate) awaited: u8,
    /// The names that the user has been told.
    pub(crate) told: Option<Vec<NodeId>>,
}

impl Diagnostics {
    /// The time between two checks: long enough for nodes that are started together, by hand or by a supervisor.
    pub(crate) const PATIENCE: Duration = Duration::from_secs(10);
}

impl Bootstrap {
    /// Hashes who has agreed, and whether the list is void.
    pub(crate) fn gist(&self, into: &mut impl Hasher) {
        (&self.agreed, self.void).hash(into);
    }
}
