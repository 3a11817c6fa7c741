//! What readers see: immutable copies of every member's state.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use super::sorted_map::Table;
use crate::core::types::identity::{Identity, NodeId};
use crate::hash;

/// Identifies a process. It stays the same when the process rejoins in a new incarnation, so its
/// state is not sent again.
pub(super) fn run_of(identity: &Identity) -> u64 {
    hash::bytes(&identity.boot.0)
}

/// Whether a copy follows its owner's writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
#[non_exhaustive]
pub enum Status {
    /// The owner is a reachable member, and the copy follows its writes.
    #[default]
    Live,
    /// The owner has a newer state that exceeds this node's limits, or of which nothing has arrived
    /// for three seconds. This is the last whole copy, which may be empty.
    Stale,
    /// The process that wrote the state is unreachable, has left or was declared dead. The copy is
    /// dropped when the member restarts.
    Gone,
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Self::Live => "live",
            Self::Stale => "stale",
            Self::Gone => "gone",
        })
    }
}

/// How far a copy is behind the newest version that a neighbour has offered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct Behind {
    pub(super) versions: u64,
    /// For how long. Whole seconds, so that waiting seldom replaces the snapshot.
    pub(super) seconds: u64,
    /// Whether it has made no progress for too long.
    pub(super) is_stalled: bool,
}

/// One member's keys and values, exactly as that member had them after one of its writes. A clone
/// does not copy them.
#[derive(Clone, Default)]
pub struct MemberState {
    pub(super) table: Table,
    /// The process that wrote it.
    pub(super) run: u64,
    pub(super) version: u64,
    pub(super) status: Status,
    pub(super) behind: Behind,
    pub(super) exceeds_limits: bool,
}

impl MemberState {
    /// The value of a key.
    pub fn get(&self, key: &str) -> Option<&[u8]> {
        self.table.get(key).map(|row| row.value)
    }

    /// The value of a key, if it exists and is UTF-8.
    pub fn get_str(&self, key: &str) -> Option<&str> {
        str::from_utf8(self.get(key)?).ok()
    }

    /// All keys and values, in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.with_prefix("")
    }

    /// The keys that start with `prefix`, and their values, in key order.
    pub fn with_prefix<'a>(&'a self, prefix: &str) -> impl Iterator<Item = (&'a str, &'a [u8])> {
        self.table
            .rows_from(prefix)
            .map(|row| (row.key, row.value))
            .take_while(move |(key, _)| key.starts_with(prefix))
    }

    /// The number of keys.
    pub fn len(&self) -> usize {
        self.table.len()
    }

    /// Whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The size as limits count it: the bytes of keys and values, and
    /// [`KEY_OVERHEAD`](super::KEY_OVERHEAD) for each key.
    pub fn size(&self) -> usize {
        self.table.size()
    }

    /// A number that rises with each write of the owner, and starts again when its process does.
    pub fn version(&self) -> u64 {
        self.version
    }

    /// Whether this copy follows its owner's writes.
    pub fn status(&self) -> Status {
        self.status
    }

    /// By how much the newest [version](Self::version) that this node has heard of exceeds that of
    /// this copy. It is updated once in each heartbeat interval, and zero for a member that is
    /// gone.
    pub fn versions_behind(&self) -> u64 {
        self.behind.versions
    }

    /// How long this node has known that this version is outdated, in whole seconds.
    pub fn behind_for(&self) -> Duration {
        Duration::from_secs(self.behind.seconds)
    }

    /// Whether the owner has a newer state that exceeds this node's limits.
    pub fn exceeds_limits(&self) -> bool {
        self.exceeds_limits
    }
}

impl fmt::Debug for MemberState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { table, version, status, .. } = self;
        write!(
            f,
            "MemberState({status}, version {version}, {} keys, {} bytes)",
            table.len(),
            table.size()
        )
    }
}

/// The state of all members that have any, this node included, at one moment. A clone does not copy
/// it.
#[derive(Debug, Clone, Default)]
pub struct Snapshot(pub(super) Arc<BTreeMap<NodeId, MemberState>>);

impl Snapshot {
    /// The state of one member, even if it is [gone](Status::Gone).
    pub fn of(&self, member: &NodeId) -> Option<&MemberState> {
        self.0.get(member)
    }

    /// The state of each member, in the order of their names. This includes members that are
    /// [gone](Status::Gone).
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&NodeId, &MemberState)> {
        self.0.iter()
    }

    /// Member, key and value for each key that starts with `prefix`, except those of members that
    /// are [gone](Status::Gone).
    pub fn with_prefix<'a>(
        &'a self,
        prefix: &str,
    ) -> impl Iterator<Item = (&'a NodeId, &'a str, &'a [u8])> {
        let present = self.0.iter().filter(|(_, state)| state.status != Status::Gone);
        present.flat_map(move |(id, state)| {
            state.with_prefix(prefix).map(move |(key, value)| (id, key, value))
        })
    }

    /// The state of these processes alone.
    pub(crate) fn written_by<'a>(&self, processes: impl Iterator<Item = &'a Identity>) -> Self {
        let states = processes.filter_map(|identity| {
            let state = self.of(&identity.id).filter(|state| state.run == run_of(identity))?;
            Some((identity.id.clone(), state.clone()))
        });
        Self(Arc::new(states.collect()))
    }

    /// Whether both are clones of one snapshot.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}
