//! What has changed lately and is still being passed on.
//!
//! Each piece of news is sent with heartbeats a bounded number of times, those told least often first. A piece of news
//! names what has changed, not how: what is sent is always the newest version. Only one kind of news does not wait for
//! heartbeats that are far apart: a node that suspects another tells its neighbours at once.

use std::collections::VecDeque;

use super::members::Members;
use crate::core::types::identity::{Incarnation, Key, Version};
use crate::wire::{Encoder, Item, More, Reach, Reachability};

/// About so many opinions fit into one heartbeat.
const FLOOD: usize = 32;

/// One thing that changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Topic {
    pub(crate) key: Key,
    pub(crate) kind: Kind,
    /// The version that made it news. A newer version is news of its own.
    pub(crate) stamp: (Incarnation, Version),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Record,
    Opinions,
    /// What this node has found out about a member's reachability. Only the incarnation of the stamp counts.
    Reach(Reach),
}

/// Topics, sorted by how often they have been told.
#[derive(Debug, Clone)]
pub(crate) struct UpdateQueue {
    told: Vec<VecDeque<Topic>>,
    len: usize,
    /// How many of them are records.
    records: usize,
    max: usize,
    /// How many topics were dropped because there was too much news at once. Other nodes learn them when they compare
    /// digests.
    pub(crate) dropped: u64,
}

impl UpdateQueue {
    pub(crate) fn new(max: usize) -> Self {
        Self { told: Vec::new(), len: 0, records: 0, max, dropped: 0 }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Whether it is worth sending heartbeats that would be left out, because some of so many peers have yet to be told something. A
    /// flood of opinions is not: the first accusations have gone ahead.
    pub(crate) fn is_urgent(&self, peers: usize) -> bool {
        let fresh = self.told.iter().take(peers).any(|topics| !topics.is_empty());
        fresh && (self.records > 0 || !self.is_flood())
    }

    /// Whether there are more opinions to tell than a heartbeat has room for.
    pub(crate) fn is_flood(&self) -> bool {
        self.len - self.records > FLOOD
    }

    pub(crate) fn push(&mut self, topic: Topic) {
        if self.len >= self.max {
            // What has been told most often is missed least.
            if let Some(times) = self.told.iter().rposition(|topics| !topics.is_empty()) {
                self.remove_first(times);
            }
            self.dropped += 1;
        }
        self.insert(0, topic);
    }

    fn insert(&mut self, times: usize, topic: Topic) {
        if self.told.len() <= times {
            self.told.resize_with(times + 1, VecDeque::new);
        }
        self.told[times].push_back(topic);
        self.len += 1;
        self.records += usize::from(topic.kind == Kind::Record);
    }

    fn remove_first(&mut self, times: usize) {
        if let Some(topic) = self.told[times].pop_front() {
            self.len -= 1;
            self.records -= usize::from(topic.kind == Kind::Record);
        }
    }

    /// Fills a datagram with news. Each topic is told at most `limit` times in all, and never twice in one datagram. In a flood,
    /// opinions are told only as often as there are `peers`.
    pub(crate) fn fill(&mut self, to: &mut Encoder<'_>, members: &Members, limit: usize, peers: usize) {
        let of_opinions = if self.is_flood() { limit.min(peers) } else { limit };
        let mut waiting = self.told.first().map_or(0, VecDeque::len);
        for times in 0..self.told.len() {
            // A topic that is told now moves to the end of the next queue, behind those that were already waiting
            // there.
            let waiting_next = self.told.get(times + 1).map_or(0, VecDeque::len);
            for _ in 0..waiting {
                let Some(&topic) = self.told[times].front() else { break };
                let limit = if topic.kind == Kind::Opinions { of_opinions } else { limit };
                match current(topic, members).filter(|_| times < limit) {
                    Some(item) if !to.push(&item) => return,
                    item => {
                        self.remove_first(times);
                        if item.is_some() && times + 1 < limit {
                            self.insert(times + 1, topic);
                        }
                    }
                }
            }
            waiting = waiting_next;
        }
    }
}

/// The item that a topic stands for. None if there is a newer version.
fn current(topic: Topic, members: &Members) -> Option<Item> {
    match topic.kind {
        Kind::Record => {
            let record = members.record(topic.key)?;
            (record.stamp() == topic.stamp).then(|| Item::Record(record.clone()))
        }
        Kind::Opinions => {
            let opinions = members.of(topic.key)?.opinions.as_ref()?;
            (opinions.stamp() == topic.stamp).then(|| Item::Opinions(opinions.clone()))
        }
        Kind::Reach(reach) => {
            let (key, unreachable) = (topic.key, members.unreachable());
            let incarnation = match reach {
                Reach::Reachable => members.of(key)?.record.identity.incarnation,
                Reach::Unreachable => unreachable.mark(key)?.incarnation,
                Reach::Forgotten => unreachable.tombstone(key)?.incarnation,
            };
            (incarnation == topic.stamp.0).then_some(Item::More(More::Reachability(Reachability {
                key,
                incarnation,
                reach,
            })))
        }
    }
}
