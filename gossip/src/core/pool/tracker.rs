//! A pool as a state machine: members and time flow in, snapshots flow out.

use std::collections::BTreeMap;
use std::time::Duration;

use super::{Filter, Peer, Snapshot};
use crate::{Member, NodeId, Status, Verdict};

/// How long a suspected member stays in a pool by default. With the default detector, a crashed
/// member is out within 2 s.
///
/// With a shorter hold, each brief false suspicion would move keys. With a longer one, requests go
/// to a crashed member for longer.
pub const HOLD_DEFAULT: Duration = Duration::from_millis(500);

/// A pool as a state machine without I/O, for programs that drive a
/// [`core::Node`](crate::core::Node) themselves.
///
/// Call [`update`](Self::update) with the node's [members](crate::core::Node::members) when its
/// [revision](crate::core::Node::revision) has changed, and at the time that
/// [`poll_timeout`](Self::poll_timeout) returns.
#[derive(Debug, Clone)]
pub struct Tracker {
    local: NodeId,
    filter: Filter,
    hold: Duration,
    entries: BTreeMap<NodeId, Entry>,
    snapshot: Snapshot,
    /// The earliest of the entries' deadlines.
    deadline: Option<Duration>,
}

#[derive(Debug, Clone)]
struct Entry {
    peer: Peer,
    /// When the member is removed, unless it takes work again before.
    deadline: Option<Duration>,
    /// Whether only an earlier incarnation of the local node has listed the member.
    inherited: bool,
    /// Whether the update in progress has found the member eligible.
    listed: bool,
}

impl Tracker {
    /// An empty pool of the node `local`, which keeps a suspected member for `hold`.
    pub fn new(local: NodeId, filter: Filter, hold: Duration) -> Self {
        Self {
            local,
            filter,
            hold,
            entries: BTreeMap::new(),
            snapshot: Snapshot::default(),
            deadline: None,
        }
    }

    /// The members, as of the last update.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// When the next hold time ends, on the clock of [`update`](Self::update).
    pub fn poll_timeout(&self) -> Option<Duration> {
        self.deadline
    }

    /// Takes all members that the node knows at `now`, on any monotonic clock. Returns true if the
    /// snapshot has changed.
    pub fn update(&mut self, now: Duration, members: impl IntoIterator<Item = Member>) -> bool {
        let mut changed = false;
        for member in members {
            changed |= self.on_member(now, member);
        }
        let before = self.entries.len();
        self.entries.retain(|_, entry| {
            // Clearing the mark here prepares the entry for the next update.
            let listed = std::mem::take(&mut entry.listed);
            (listed || entry.inherited) && entry.deadline.is_none_or(|deadline| now < deadline)
        });
        changed |= self.entries.len() != before;
        self.find_deadline();
        // Building a snapshot hashes every name, so the old one is kept if nothing has changed.
        if changed {
            let peers = self.entries.values().map(|entry| entry.peer.clone()).collect();
            self.snapshot = Snapshot::new(peers, Some(&self.local));
        }
        changed
    }

    /// Notes that the local node has begun a new incarnation, which starts without members.
    ///
    /// The present members stay for `grace`, or for the hold time if that is longer, so that no
    /// keys move while the node rejoins.
    pub fn handle_rejoin(&mut self, now: Duration, grace: Duration) {
        let deadline = now.saturating_add(grace.max(self.hold));
        for entry in self.entries.values_mut() {
            entry.inherited = true;
            // A member that is already suspected keeps its earlier deadline.
            entry.deadline.get_or_insert(deadline);
        }
        self.find_deadline();
    }

    /// Returns true if the member was added or updated. An entry that is not marked as listed is
    /// removed afterwards.
    fn on_member(&mut self, now: Duration, member: Member) -> bool {
        let eligible = self.is_eligible(&member);
        let works = member.takes_work();
        let peer = Peer::from(member.record);
        let Some(entry) = self.entries.get_mut(peer.id()) else {
            // The hold time only keeps members in. A suspected one is not added.
            if eligible && works {
                let id = peer.id().clone();
                self.entries
                    .insert(id, Entry { peer, deadline: None, inherited: false, listed: true });
            }
            return eligible && works;
        };
        entry.listed = eligible;
        entry.inherited = false;
        if works {
            entry.deadline = None;
        } else {
            // The hold time counts from the start of the suspicion, so later updates do not extend
            // it.
            entry.deadline.get_or_insert(now.saturating_add(self.hold));
        }
        let updated = entry.peer != peer;
        entry.peer = peer;
        updated
    }

    /// Whether nothing but a suspicion, which may be mistaken, could keep the member out.
    fn is_eligible(&self, member: &Member) -> bool {
        let gone = matches!(member.verdict, Verdict::Dead { .. } | Verdict::Left { .. });
        !gone
            && member.record.status == Status::Running
            && self.filter.matches(&member.record.metadata)
    }

    fn find_deadline(&mut self) {
        self.deadline = self.entries.values().filter_map(|entry| entry.deadline).min();
    }
}
