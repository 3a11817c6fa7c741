//! The dissemination queue: recent updates, piggybacked on a bounded number of heartbeats, the
//! least sent first.
//!
//! An entry names what changed, and the item is read from the member table when it is sent. The
//! first suspicion of a member does not wait for a heartbeat: `detection` sends it to all
//! neighbours at once.

use std::collections::VecDeque;

use super::members::Members;
use crate::config::Config;
use crate::core::budget::Budget;
use crate::core::types::identity::{Incarnation, Key, Version};
use crate::wire::{Encoder, Extension, Item, Reach, Reachability};

/// About this many sets of opinions fit into one heartbeat. With a lower value, a few ordinary
/// suspicions would lose their retransmissions. With a higher one, a backlog would keep all links
/// at the full rate.
const FLOOD_OPINIONS: usize = 32;
/// With more updates than this, the budget may limit how often each is sent.
const BACKLOG_UPDATES: usize = 8;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Topic {
    pub(crate) key: Key,
    pub(crate) kind: Kind,
    /// The version that was queued. A newer version gets its own entry.
    pub(crate) stamp: (Incarnation, Version),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Record,
    Opinions,
    /// A change of a member's reachability, as this node sees it. Only the incarnation of the stamp
    /// is used.
    Reach(Reach),
}

/// Topics, grouped by how often they have been sent.
#[derive(Debug, Clone)]
pub(crate) struct UpdateQueue {
    by_transmits: Vec<VecDeque<Topic>>,
    len: usize,
    record_count: usize,
    max: usize,
    /// How many topics were dropped because the queue was full. Anti-entropy repairs the loss.
    pub(crate) dropped: u64,
}

impl UpdateQueue {
    pub(crate) fn new(max: usize) -> Self {
        Self { by_transmits: Vec::new(), len: 0, record_count: 0, max, dropped: 0 }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Whether some of `peers` peers still lack an update that justifies the full heartbeat rate. A
    /// flood of opinions does not, because the first suspicions have already been broadcast.
    pub(crate) fn is_urgent(&self, peers: usize) -> bool {
        let fresh = self.by_transmits.iter().take(peers).any(|topics| !topics.is_empty());
        fresh && (self.record_count > 0 || !self.is_flood())
    }

    /// Whether more opinions are queued than fit into one heartbeat.
    pub(crate) fn is_flood(&self) -> bool {
        self.len - self.record_count > FLOOD_OPINIONS
    }

    pub(crate) fn push(&mut self, topic: Topic) {
        if self.len >= self.max {
            // Drop the topic that has been sent most often.
            if let Some(transmits) = self.by_transmits.iter().rposition(|topics| !topics.is_empty())
            {
                self.remove_first(transmits);
            }
            self.dropped += 1;
        }
        self.insert(0, topic);
    }

    /// Drops all queued opinions.
    pub(super) fn drop_opinions(&mut self) {
        for topics in &mut self.by_transmits {
            topics.retain(|topic| topic.kind != Kind::Opinions);
        }
        self.len = self.by_transmits.iter().map(VecDeque::len).sum();
    }

    /// Drops the queued records of the members for which `is_unwanted` is true.
    pub(super) fn drop_records(&mut self, is_unwanted: impl Fn(Key) -> bool) {
        for topics in &mut self.by_transmits {
            let before = topics.len();
            topics.retain(|topic| topic.kind != Kind::Record || !is_unwanted(topic.key));
            self.len -= before - topics.len();
            self.record_count -= before - topics.len();
        }
    }

    fn insert(&mut self, transmits: usize, topic: Topic) {
        if self.by_transmits.len() <= transmits {
            self.by_transmits.resize_with(transmits + 1, VecDeque::new);
        }
        self.by_transmits[transmits].push_back(topic);
        self.len += 1;
        self.record_count += usize::from(topic.kind == Kind::Record);
        debug_assert!(
            self.record_count <= self.len && self.len <= self.max,
            "the queue never exceeds its limit"
        );
    }

    fn remove_first(&mut self, transmits: usize) {
        if let Some(topic) = self.by_transmits[transmits].pop_front() {
            self.len -= 1;
            self.record_count -= usize::from(topic.kind == Kind::Record);
        }
    }

    /// Adds updates to a datagram, each at most once. In total each is sent `retransmit` ×
    /// ⌈log₂(members + 1)⌉ times, to reach all members; in a flood, opinions are sent at most
    /// `peers` times.
    pub(crate) fn fill(
        &mut self,
        config: &Config,
        budget: &Budget,
        to: &mut Encoder<'_>,
        members: &Members,
        peers: usize,
    ) {
        let rounds = (members.len() + 1).next_power_of_two().trailing_zeros().max(1);
        let mut limit = (config.retransmit * rounds) as usize;
        if self.len > BACKLOG_UPDATES {
            limit = limit.min(budget.limits().backlog_transmits);
        }
        let of_opinions = if self.is_flood() { limit.min(peers) } else { limit };
        let mut waiting = self.by_transmits.first().map_or(0, VecDeque::len);
        for transmits in 0..self.by_transmits.len() {
            // A sent topic moves to the end of the next queue, so count that queue's entries first.
            let waiting_next = self.by_transmits.get(transmits + 1).map_or(0, VecDeque::len);
            for _ in 0..waiting {
                let Some(&topic) = self.by_transmits[transmits].front() else { break };
                let limit = if topic.kind == Kind::Opinions { of_opinions } else { limit };
                // A topic that is superseded, or has been sent often enough, leaves the queue
                // unsent.
                if transmits < limit
                    && let Some(item) = current(topic, members)
                {
                    let fits = to.push(&item);
                    if !fits {
                        return;
                    }
                    self.remove_first(transmits);
                    if transmits + 1 < limit {
                        self.insert(transmits + 1, topic);
                    }
                } else {
                    self.remove_first(transmits);
                }
            }
            waiting = waiting_next;
        }
    }
}

/// The item for a topic, or `None` if a newer version exists.
fn current(topic: Topic, members: &Members) -> Option<Item> {
    match topic.kind {
        Kind::Record => {
            let record = members.record(topic.key)?;
            (record.stamp() == topic.stamp).then(|| Item::Record(record.clone()))
        }
        Kind::Opinions => {
            let opinions = members.opinions_of(topic.key)?;
            (opinions.stamp() == topic.stamp).then(|| Item::Opinions(opinions.clone()))
        }
        Kind::Reach(reach) => {
            let key = topic.key;
            let unreachable = members.unreachable();
            let incarnation = match reach {
                Reach::Reachable => members.of(key)?.incarnation(),
                Reach::Unreachable => unreachable.mark(key)?.incarnation,
                Reach::Forgotten => unreachable.tombstone(key)?.incarnation,
            };
            let report = Reachability { key, incarnation, reach };
            (incarnation == topic.stamp.0)
                .then_some(Item::Extension(Extension::Reachability(report)))
        }
    }
}
