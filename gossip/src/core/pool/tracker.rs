//! A pool as a state machine: members and time flow in, snapshots flow out.

use std::collections::BTreeMap;
use std::time::Duration;

use super::hold::{HOLD_DEFAULT, hold_time};
use super::{Filter, Peer, Snapshot};
use crate::core::node::Node;
use crate::core::node::member::Candidate;
use crate::{Member, NodeId, Status};

/// A pool as a state machine without I/O, for programs that drive a
/// [`core::Node`](crate::core::Node) themselves.
///
/// Call [`update_from`](Self::update_from) when the node's [revision](Node::revision) has changed,
/// and at the time that [`poll_timeout`](Self::poll_timeout) returns.
#[derive(Debug, Clone)]
pub struct Tracker {
    local: NodeId,
    filter: Filter,
    hold: Duration,
    /// The local node's total of long pauses at the last update.
    paused: Duration,
    /// The members of the pool, and those that it keeps out only because they ask for it.
    entries: BTreeMap<NodeId, Entry>,
    snapshot: Snapshot,
    /// When the next member is removed.
    deadline: Option<Duration>,
}

#[derive(Debug, Clone)]
struct Entry {
    peer: Peer,
    /// When the member is removed, unless it is routable again before.
    deadline: Option<Duration>,
    /// Whether only an earlier incarnation of the local node has listed the member.
    inherited: bool,
    /// Whether the update in progress has found the member eligible.
    listed: bool,
}

impl Tracker {
    /// An empty pool of the node `local`, which keeps a suspected member for `hold`. Unless that is
    /// above [`HOLD_DEFAULT`], it removes a process that is known to have ended at once.
    pub fn new(local: NodeId, filter: Filter, hold: Duration) -> Self {
        Self {
            local,
            filter,
            hold,
            paused: Duration::ZERO,
            entries: BTreeMap::new(),
            snapshot: Snapshot::default(),
            deadline: None,
        }
    }

    /// The same with [`HOLD_DEFAULT`].
    pub fn with_default_hold(local: NodeId, filter: Filter) -> Self {
        Self::new(local, filter, HOLD_DEFAULT)
    }

    /// The members, as of the last update.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// When the next hold time ends, on the clock of the updates.
    pub fn poll_timeout(&self) -> Option<Duration> {
        self.deadline
    }

    /// Reads the members of `node` at `now`, on any monotonic clock. Returns true if the snapshot
    /// has changed, if only in a member that it keeps out or in a [suspicion](Peer::is_suspected).
    ///
    /// A suspended member is in the pool if it has answered a probe since, as the voters may be
    /// unable to restore it.
    pub fn update_from(&mut self, now: Duration, node: &Node) -> bool {
        let ended = node.ended_members();
        let members = node.pool_candidates().map(|member| {
            // A routable member has not ended, which saves hashing its name.
            let has_ended = !member.is_routable && ended.contains(&member.record.identity.id.key());
            (member, has_ended)
        });
        let has_returned = self.note_pauses(node.long_pauses());
        self.apply(now, members, has_returned)
    }

    /// Marks the local node as updated if the same pool on other nodes may have removed it during a
    /// pause, and returns whether it has. They need at least an interval to suspect the node, which
    /// makes up for the part of a pause that it cannot measure.
    fn note_pauses(&mut self, total: Duration) -> bool {
        let pause = total.saturating_sub(std::mem::replace(&mut self.paused, total));
        match self.entries.get_mut(&self.local) {
            Some(own) if !pause.is_zero() && pause >= self.hold => {
                own.peer.note_return();
                true
            }
            _ => false,
        }
    }

    /// Like [`update_from`](Self::update_from), with nothing but a list of all members. That does
    /// not say why they are suspected. So the hold time always applies, and a partially connected
    /// member is kept out whenever the default pool keeps it out. A suspended one stays out.
    pub fn update(&mut self, now: Duration, members: impl IntoIterator<Item = Member>) -> bool {
        self.apply(now, members.into_iter().map(|member| (member.into(), false)), false)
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

    /// Each member comes with whether its process is known to have ended.
    fn apply(
        &mut self,
        now: Duration,
        members: impl Iterator<Item = (Candidate, bool)>,
        mut changed: bool,
    ) -> bool {
        for (member, has_ended) in members {
            changed |= self.on_member(now, member, has_ended);
        }
        let before = self.entries.len();
        self.entries.retain(|_, entry| {
            // Clearing the mark here prepares the entry for the next update.
            let listed = std::mem::take(&mut entry.listed);
            (listed || entry.inherited) && entry.deadline.is_none_or(|deadline| now < deadline)
        });
        changed |= self.entries.len() != before;
        // Building a snapshot hashes every name, so the old one is kept if nothing has changed.
        if changed {
            self.snapshot = self.next_snapshot();
        }
        self.find_deadline();
        changed
    }

    /// The hold time only keeps members in. So this drops a suspected member that was kept out, if
    /// it has stopped asking for that or the limit of half would let it in.
    fn next_snapshot(&mut self) -> Snapshot {
        loop {
            let peers = self.entries.values().map(|entry| entry.peer.clone()).collect();
            let next = Snapshot::with_exclusions(peers, self.hold, Some(&self.local));
            let enters = |id: &NodeId| next.get(id).is_some() && self.snapshot.get(id).is_none();
            let before = self.entries.len();
            self.entries.retain(|id, entry| !(entry.peer.is_suspected() && enters(id)));
            if self.entries.len() == before {
                return next;
            }
        }
    }

    /// Returns true if the member was added or updated. An entry that is not marked as listed is
    /// removed afterwards.
    fn on_member(&mut self, now: Duration, member: Candidate, has_ended: bool) -> bool {
        let is_wanted =
            member.record.status == Status::Running && self.filter.matches(&member.record.metadata);
        let may_be_added = member.may_be_added();
        let Candidate { record, is_routable, is_gone, .. } = member;
        let peer = Peer::from(record);

        let Some(entry) = self.entries.get_mut(peer.id()) else {
            if !is_wanted || !may_be_added {
                return false;
            }
            let id = peer.id().clone();
            self.entries.insert(id, Entry { peer, deadline: None, inherited: false, listed: true });
            return true;
        };
        entry.listed = is_wanted && !is_gone;
        entry.inherited = false;
        if is_routable {
            entry.deadline = None;
        } else {
            // The hold time counts from the start of the suspicion, so later updates do not extend
            // it.
            let deadline = now.saturating_add(hold_time(self.hold, has_ended));
            entry.deadline = Some(deadline.min(entry.deadline.unwrap_or(Duration::MAX)));
        }
        entry.peer.update(peer, !is_routable)
    }

    fn find_deadline(&mut self) {
        self.deadline = self.entries.values().filter_map(|entry| entry.deadline).min();
    }
}
