//! Turns a sequence of snapshots into changes.

use std::collections::VecDeque;
use std::ops::Bound;

use super::snapshot::{MemberState, Snapshot, Status};
use crate::core::types::identity::NodeId;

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
        /// The new value.
        value: Vec<u8>,
    },
    /// A key was removed or has expired, or this node has dropped the state of a member that is gone.
    #[non_exhaustive]
    Removed {
        /// The owner of the key.
        member: NodeId,
        /// The whole key, with the prefix.
        key: String,
    },
    /// A member's state is new or has another status. This precedes the changes of its keys, and does not depend on the prefix.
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
/// It compares what it has reported with the latest snapshot, so it queues nothing for a slow reader, who only misses the values in
/// between.
#[derive(Debug, Clone)]
pub struct Cursor {
    prefix: String,
    /// Members up to `done` are being reported as in `target`, and the others have been as in `reported`.
    reported: Snapshot,
    target: Snapshot,
    done: Option<NodeId>,
    pending: VecDeque<Change>,
}

impl Cursor {
    /// A cursor that has reported nothing yet.
    pub fn new(prefix: impl Into<String>) -> Self {
        let empty = Snapshot::default();
        Self {
            prefix: prefix.into(),
            reported: empty.clone(),
            target: empty,
            done: None,
            pending: VecDeque::new(),
        }
    }

    /// The next change on the way to `latest`, or `None` if all are reported.
    pub fn next(&mut self, latest: &Snapshot) -> Option<Change> {
        while self.pending.is_empty() {
            if self.reported.is_same(&self.target) {
                if self.target.is_same(latest) {
                    return None;
                }
                self.target = latest.clone();
            }
            self.compare_next_member();
        }
        self.pending.pop_front()
    }

    fn compare_next_member(&mut self) {
        let range = (self.done.as_ref().map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded);
        let next =
            [&self.reported, &self.target].into_iter().filter_map(|of| of.0.range::<NodeId, _>(range).next());
        self.done = next.map(|(id, _)| id).min().cloned();
        let Some(member) = &self.done else {
            self.reported = self.target.clone();
            return;
        };
        let none = MemberState::default();
        let (old, new) = (self.reported.of(member).unwrap_or(&none), self.target.of(member));
        old.table.diff(&new.unwrap_or(&none).table, &self.prefix, |key, value| {
            let (member, key) = (member.clone(), key.to_owned());
            self.pending.push_back(match value {
                Some(value) => Change::Set { member, key, value: value.to_vec() },
                None => Change::Removed { member, key },
            });
        });
        match new.map(|new| new.status) {
            Some(status) if status != old.status || self.reported.of(member).is_none() => {
                self.pending.push_front(Change::Status { member: member.clone(), status });
            }
            None if old.status != Status::Gone => {
                self.pending.push_front(Change::Status { member: member.clone(), status: Status::Gone });
            }
            _ => {}
        }
    }
}
