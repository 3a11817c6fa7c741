//! A pool as a state machine: members and time flow in, snapshots flow out.

use std::collections::BTreeMap;
use std::time::Duration;

use super::flaps::{Evidence, Flaps};
use super::hold::Hold;
use super::{Filter, Peer, Snapshot};
use crate::core::Node;
use crate::{Member, NodeId, Status, Verdict};

/// After the local node has lost most of its neighbours, removals do not count as flapping for this
/// long. Its checks and the suspicions from that time may still conclude.
const OWN_FAULT_LASTS: Duration = Duration::from_secs(5);

/// A pool as a state machine without I/O, for programs that drive a
/// [`core::Node`](crate::core::Node) themselves.
///
/// Call [`update_from`](Self::update_from) when the node's [revision](Node::revision) has changed,
/// and at the time that [`poll_timeout`](Self::poll_timeout) returns.
#[derive(Debug, Clone)]
pub struct Tracker {
    local: NodeId,
    filter: Filter,
    hold: Hold,
    entries: BTreeMap<NodeId, Entry>,
    flaps: Flaps,
    /// Until when removals may be the local node's own fault.
    own_fault_until: Duration,
    snapshot: Snapshot,
    /// When the next member is removed, or may return.
    deadline: Option<Duration>,
}

#[derive(Debug, Clone)]
struct Entry {
    peer: Peer,
    /// When the member is removed, unless it takes work again before.
    deadline: Option<Duration>,
    suspected_by: SuspectedBy,
    /// Whether only an earlier incarnation of the local node has listed the member.
    inherited: bool,
    /// Whether the update in progress has found the member eligible.
    listed: bool,
}

/// Who holds something against a member. Its removal counts as a flap if others do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum SuspectedBy {
    Nobody,
    ThisNode,
    Others,
}

/// What a node knows of a member's failure beyond the [`Member`].
#[derive(Debug, Clone, Copy, Default)]
struct Failure {
    /// Whether its process is known to have ended.
    has_ended: bool,
    is_unreachable: bool,
}

impl Entry {
    fn new(peer: Peer) -> Self {
        Self {
            peer,
            deadline: None,
            suspected_by: SuspectedBy::Nobody,
            inherited: false,
            listed: false,
        }
    }
}

impl Tracker {
    /// An empty pool of the node `local`, which keeps a suspected member for `hold`, whatever the
    /// reason for the suspicion.
    pub fn new(local: NodeId, filter: Filter, hold: Duration) -> Self {
        Self { hold: Hold::Fixed(hold), ..Self::with_default_hold(local, filter) }
    }

    /// An empty pool of the node `local`, which keeps a suspected member for
    /// [`HOLD_DEFAULT`](super::HOLD_DEFAULT), unless its process is known to have ended.
    pub fn with_default_hold(local: NodeId, filter: Filter) -> Self {
        Self {
            local,
            filter,
            hold: Hold::Default,
            entries: BTreeMap::new(),
            flaps: Flaps::default(),
            own_fault_until: Duration::ZERO,
            snapshot: Snapshot::default(),
            deadline: None,
        }
    }

    /// The members, as of the last update.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// When the next hold time ends or a flapping member may return, on the clock of the updates.
    pub fn poll_timeout(&self) -> Option<Duration> {
        self.deadline
    }

    /// Reads the members of `node` at `now`, on any monotonic clock. Returns true if the snapshot
    /// has changed.
    pub fn update_from(&mut self, now: Duration, node: &Node) -> bool {
        if node.has_lost_most_neighbours() {
            self.own_fault_until = now.saturating_add(OWN_FAULT_LASTS);
        }
        let counts_flaps = now >= self.own_fault_until;
        let ended = node.ended_members();
        let members = node.members().map(|member| {
            // A member that takes work has not failed, which saves hashing its name.
            if member.takes_work() {
                return (member, Failure::default());
            }
            let key = member.record.identity.id.key();
            let is_unreachable = node.is_unreachable(key);
            (member, Failure { has_ended: ended.contains(&key), is_unreachable })
        });
        self.apply(now, members, counts_flaps)
    }

    /// Like [`update_from`](Self::update_from), with nothing but a list of all members. That does
    /// not say why they are suspected, so the hold time always applies, and no flap is counted.
    pub fn update(&mut self, now: Duration, members: impl IntoIterator<Item = Member>) -> bool {
        self.apply(now, members.into_iter().map(|member| (member, Failure::default())), false)
    }

    /// Notes that the local node has begun a new incarnation, which starts without members.
    ///
    /// The present members stay for `grace`, or for the hold time if that is longer, so that no
    /// keys move while the node rejoins.
    pub fn handle_rejoin(&mut self, now: Duration, grace: Duration) {
        let deadline = now.saturating_add(grace.max(self.hold.length(false)));
        for entry in self.entries.values_mut() {
            entry.inherited = true;
            entry.suspected_by = SuspectedBy::Nobody;
            // A member that is already suspected keeps its earlier deadline.
            entry.deadline.get_or_insert(deadline);
        }
        self.find_deadline();
    }

    fn apply(
        &mut self,
        now: Duration,
        members: impl Iterator<Item = (Member, Failure)>,
        counts_flaps: bool,
    ) -> bool {
        self.flaps.expire(now);
        let mut changed = false;
        let mut kept_out = Vec::new();
        for (member, failure) in members {
            changed |= self.on_member(now, member, failure, &mut kept_out);
        }
        let before = self.entries.len();
        self.entries.retain(|id, entry| {
            // Clearing the mark here prepares the entry for the next update.
            let listed = std::mem::take(&mut entry.listed);
            let stays =
                (listed || entry.inherited) && entry.deadline.is_none_or(|deadline| now < deadline);
            if !stays && counts_flaps {
                match entry.suspected_by {
                    SuspectedBy::Nobody => {}
                    SuspectedBy::ThisNode => self.flaps.note_unconfirmed_removal(id, now),
                    SuspectedBy::Others => self.flaps.note_removal(id, now),
                }
            }
            stays
        });
        changed |= self.entries.len() != before;
        // Damping never keeps out half of a pool: the rest could not carry the load.
        if kept_out.len() >= self.entries.len() {
            for peer in kept_out {
                self.entries.insert(peer.id().clone(), Entry::new(peer));
                changed = true;
            }
        }
        self.find_deadline();
        // Building a snapshot hashes every name, so the old one is kept if nothing has changed.
        if changed {
            let peers = self.entries.values().map(|entry| entry.peer.clone()).collect();
            self.snapshot = Snapshot::new(peers, Some(&self.local));
        }
        changed
    }

    /// Returns true if the member was added or updated. An entry that is not marked as listed is
    /// removed afterwards. A member that is not added only because it flaps goes to `kept_out`.
    fn on_member(
        &mut self,
        now: Duration,
        member: Member,
        Failure { has_ended, is_unreachable }: Failure,
        kept_out: &mut Vec<Peer>,
    ) -> bool {
        let is_wanted =
            member.record.status == Status::Running && self.filter.matches(&member.record.metadata);
        let is_gone = matches!(member.verdict, Verdict::Dead { .. } | Verdict::Left { .. });
        let is_suspected = is_suspected_by_others(&member) && !has_ended;
        let works = member.takes_work();
        let peer = Peer::from(member.record);

        let Some(entry) = self.entries.get_mut(peer.id()) else {
            let is_unreachable = is_unreachable && !has_ended;
            self.flaps.observe(peer.id(), Evidence { is_suspected, is_unreachable }, now);
            // The hold time only keeps members in. A suspected one is not added.
            if !is_wanted || !works {
                return false;
            }
            self.flaps.note_recovery(peer.id());
            if self.flaps.keeps_out(peer.id()) {
                kept_out.push(peer);
                return false;
            }
            self.entries.insert(peer.id().clone(), Entry { listed: true, ..Entry::new(peer) });
            return true;
        };
        entry.listed = is_wanted && !is_gone;
        entry.inherited = false;
        entry.suspected_by = if !is_wanted || works || has_ended {
            SuspectedBy::Nobody
        } else if is_suspected {
            SuspectedBy::Others
        } else {
            entry.suspected_by.max(SuspectedBy::ThisNode)
        };
        if works {
            entry.deadline = None;
        } else {
            // The hold time counts from the start of the suspicion, so later updates do not extend
            // it.
            let deadline = now.saturating_add(self.hold.length(has_ended));
            entry.deadline = Some(deadline.min(entry.deadline.unwrap_or(Duration::MAX)));
        }
        let updated = entry.peer != peer;
        entry.peer = peer;
        updated
    }

    fn find_deadline(&mut self) {
        let removals = self.entries.values().filter_map(|entry| entry.deadline);
        self.deadline = removals.chain(self.flaps.next_return()).min();
    }
}

/// Whether two observers or the voters hold something against a member. A suspicion of this node
/// alone would make its pool differ from the others' for a long time.
fn is_suspected_by_others(member: &Member) -> bool {
    member.accusers >= 2
        || matches!(member.verdict, Verdict::Suspended { .. } | Verdict::Dead { .. })
}
