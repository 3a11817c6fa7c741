//! Turns a sequence of snapshots into changes.

use std::ops::Bound;
use std::sync::{Arc, LazyLock};

use super::snapshot::{MemberState, Snapshot, Status};
use super::sorted_map::Table;
use crate::core::types::identity::NodeId;

static NO_KEYS: LazyLock<Table> = LazyLock::new(Table::default);

/// A change to a member's state.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Change {
    /// A key is new, or has another value.
    #[non_exhaustive]
    Set {
        /// The owner of the key.
        member: NodeId,
        /// The whole key, with the prefix.
        key: String,
        /// The new value. All readers share a large one.
        value: Arc<[u8]>,
    },
    /// A key was removed or has expired, or this node has dropped the state of a member that is
    /// gone.
    #[non_exhaustive]
    Removed {
        /// The owner of the key.
        member: NodeId,
        /// The whole key, with the prefix.
        key: String,
    },
    /// A member's state is new or has another status. This precedes the changes of its keys, and
    /// does not depend on the prefix.
    #[non_exhaustive]
    Status {
        /// The member.
        member: NodeId,
        /// The new status.
        status: Status,
    },
}

/// A reader's position in the changes of the keys with one prefix. It needs no runtime.
///
/// It compares what it has reported with the latest snapshot, so it queues nothing for a slow
/// reader, who only misses the values in between.
#[derive(Debug, Clone)]
pub struct Cursor {
    prefix: String,
    /// What precedes `member` and `key` has been reported as in `target`, and the rest as in
    /// `reported`.
    reported: Snapshot,
    target: Snapshot,
    /// The member whose keys are being reported, and the last of these.
    member: Option<NodeId>,
    key: Option<String>,
}

impl Cursor {
    /// A cursor that has reported nothing yet.
    pub fn new(prefix: impl Into<String>) -> Self {
        let empty = Snapshot::default();
        Self {
            prefix: prefix.into(),
            reported: empty.clone(),
            target: empty,
            member: None,
            key: None,
        }
    }

    /// The next change on the way to `latest`, or `None` if all are reported.
    pub fn next(&mut self, latest: &Snapshot) -> Option<Change> {
        loop {
            // The cursor finishes one target before it takes the next, so that a busy member cannot
            // starve those that sort after it.
            if self.reported.is_same(&self.target) {
                if self.target.is_same(latest) {
                    return None;
                }
                self.target = latest.clone();
            }
            if let Some(change) = self.next_key().or_else(|| self.next_member()) {
                return Some(change);
            }
        }
    }

    /// The next change to the keys of the present member.
    fn next_key(&mut self) -> Option<Change> {
        let member = self.member.as_ref()?;
        let old = table_of(&self.reported, member);
        let new = table_of(&self.target, member);
        let (key, row) = old.next_difference(new, &self.prefix, self.key.as_deref())?;
        // This reuses the allocation of the previous key.
        key.clone_into(self.key.get_or_insert_default());
        let member = member.clone();
        let key = key.to_owned();
        Some(match row {
            Some(row) => Change::Set { member, key, value: row.shared_value() },
            None => Change::Removed { member, key },
        })
    }

    /// Moves on to the next member, and returns the change of its status.
    fn next_member(&mut self) -> Option<Change> {
        let range =
            (self.member.as_ref().map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded);
        // A member may be in only one of the two snapshots.
        let in_reported = self.reported.0.range::<NodeId, _>(range).next();
        let in_target = self.target.0.range::<NodeId, _>(range).next();
        self.member = in_reported.into_iter().chain(in_target).map(|(id, _)| id).min().cloned();
        self.key = None;
        let Some(member) = &self.member else {
            self.reported = self.target.clone();
            return None;
        };
        let status = self.target.of(member).map_or(Status::Gone, MemberState::status);
        if self.reported.of(member).map(MemberState::status) == Some(status) {
            return None;
        }
        Some(Change::Status { member: member.clone(), status })
    }
}

/// A member's keys in a snapshot. One that the snapshot lacks has none.
fn table_of<'a>(snapshot: &'a Snapshot, member: &NodeId) -> &'a Table {
    snapshot.of(member).map_or(&NO_KEYS, |state| &state.table)
}
