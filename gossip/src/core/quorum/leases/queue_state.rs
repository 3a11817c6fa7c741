//! Requests of other nodes that wait for this voter.

use std::collections::{BTreeMap, VecDeque};
use std::hash::{Hash, Hasher};
use std::time::Duration;

use super::waiters::Waiters;
use crate::core::chain::{Delta, Subject};
use crate::core::identity::{Identity, NodeId};
use crate::core::quorum::message::{Recipient, Wish};

/// Requests that wait for their turn, oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct RequestQueue {
    pub(crate) waiting: VecDeque<Request>,
    /// Since when a grant has been held back because a verdict is pending.
    pub(crate) held_back: Option<Duration>,
    pub(crate) waiters: Waiters,
    /// Until when a free lease is left to somebody who has waited for longer than all that have asked for it again.
    pub(crate) reserved: Option<Duration>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Request {
    pub(crate) owner: Identity,
    pub(crate) number: u64,
    pub(crate) wish: Wish,
    pub(crate) from: Recipient,
    /// When to forget the request. A node that still wants it has asked again by then.
    pub(crate) until: Duration,
}

impl RequestQueue {
    /// The most requests that wait. Beyond that one is forgotten, and its owner asks again.
    pub(crate) const MAX: usize = 256;

    /// Forgets a request if there are too many: the oldest of the node that has most, so that nobody crowds out the others.
    pub(crate) fn make_room(&mut self) {
        if self.waiting.len() < Self::MAX {
            return;
        }
        let mut of: BTreeMap<&NodeId, (usize, usize)> = BTreeMap::new();
        for (at, request) in self.waiting.iter().enumerate() {
            of.entry(&request.owner.id).or_insert((0, at)).0 += 1;
        }
        let oldest =
            of.values().max_by_key(|(count, at)| (*count, std::cmp::Reverse(*at))).map(|(_, at)| *at);
        oldest.and_then(|at| self.waiting.remove(at));
    }

    pub(crate) fn len(&self) -> usize {
        self.waiting.len()
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        self.reserved
    }
}

impl Request {
    pub(crate) fn delta(&self) -> Option<Delta> {
        Some(match &self.wish {
            Wish::Acquire { lease } => {
                Delta::Acquire { lease: lease.clone(), owner: self.owner.clone(), request: self.number }
            }
            Wish::Release { lease, token } => {
                Delta::Release { lease: lease.clone(), owner: self.owner.clone(), token: *token }
            }
            Wish::Leave => {
                Delta::Leave(Subject { id: self.owner.id.clone(), incarnation: self.owner.incarnation })
            }
            Wish::SetVouch { length } => Delta::SetVouch(*length),
            Wish::Unseal { .. } => Delta::Unseal,
            Wish::Change { .. } => return None,
        })
    }
}

impl RequestQueue {
    /// Hashes the requests that wait.
    pub(crate) fn gist(&self, into: &mut impl Hasher) {
        for Request { owner, number, wish, from, .. } in &self.waiting {
            (owner, number, wish, from).hash(into);
        }
    }
}
