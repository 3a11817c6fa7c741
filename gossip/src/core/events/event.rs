//! Events: what happened, for whoever drives the node. The queue is bounded: a driver that does not poll loses the
//! oldest events, and is told.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::votes::Votes;
use crate::core::clock_offset::Ahead;
use crate::core::types::identity::{BootId, Incarnation, NodeId, StorageId};
use crate::core::types::opinion::Opinion;
use crate::core::types::record::MetadataChange;
use crate::core::types::standing::{Denial, LeaseState, Standing};
use crate::core::view::{Epoch, GenesisId, LeaseName, View};
use crate::error::ConfigError;
use crate::wire::Minor;

/// Something that happened, and that a user of the node may want to know.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub enum Event {
    /// This node begins a life.
    ///
    /// This happens when the node is started, and again whenever it goes on by itself in a higher incarnation. Earlier
    /// events belong to the former life, later ones to this life. If there is a view on the disk, its event comes next.
    Started {
        /// The incarnation of the life that begins.
        incarnation: Incarnation,
    },
    /// This node knows the cluster: it has caught up with another node, or it has no seeds and is the first.
    Ready,
    /// This node has met another node, or has met it again in a higher incarnation.
    Joined {
        /// The node that was met.
        id: NodeId,
        /// Its incarnation.
        incarnation: Incarnation,
        /// The address at which it receives.
        addr: SocketAddr,
    },
    /// A node changed its metadata or its status. The status changes when an announced pause begins or ends.
    Updated {
        /// The node that changed them.
        id: NodeId,
    },
    /// A node changed its metadata. [`Updated`](Self::Updated) comes right before this.
    MetadataChanged {
        /// The node that changed it.
        id: NodeId,
        /// What has changed, sorted by key.
        changes: Arc<[MetadataChange]>,
    },
    /// A member has sent a small message to all ([`tell_all`](crate::core::Node::tell_all)). This life hears each message at most once.
    Told {
        /// The member that sent it.
        from: NodeId,
        /// What it is about.
        topic: Box<str>,
        /// What it says.
        body: Arc<[u8]>,
    },
    /// A node can now be reached at another address.
    AddrChanged {
        /// The node that has moved.
        id: NodeId,
        /// The address at which it receives now.
        addr: SocketAddr,
    },
    /// A node left on purpose.
    Left {
        /// The node that left.
        id: NodeId,
        /// Its incarnation.
        incarnation: Incarnation,
    },
    /// A member answers no probe, neither directly nor through other members. It stays listed, but [takes no
    /// work](crate::Member::takes_work) until it is [`Reachable`](Self::Reachable) again.
    ///
    /// This is an observation of this node, not a verdict: the member may be running on the other side of a partition. While a majority
    /// of the voters is available, a crashed member gets its [`Verdict`](Self::Verdict) first, and this event does not come.
    Unreachable {
        /// The member.
        id: NodeId,
        /// Its incarnation.
        incarnation: Incarnation,
    },
    /// A member that was [`Unreachable`](Self::Unreachable) answers again.
    Reachable {
        /// The member.
        id: NodeId,
        /// Its incarnation.
        incarnation: Incarnation,
    },
    /// An unreachable member is no longer listed ([`forget_after`](crate::ConfigBuilder::forget_after)). This happens only in a cluster
    /// without voters, and is not a verdict: if the member is alive, it [joins](Self::Joined) again in the same incarnation.
    Forgotten {
        /// The former member.
        id: NodeId,
        /// Its incarnation.
        incarnation: Incarnation,
    },
    /// An observer, perhaps this node, changed its opinion of a node.
    Opinion {
        /// The node that holds the opinion.
        observer: NodeId,
        /// The node that the opinion is about.
        target: NodeId,
        /// The incarnation of the target.
        incarnation: Incarnation,
        /// The new opinion.
        opinion: Opinion,
        /// The suspicion level behind the opinion.
        phi: f64,
    },
    /// This node no longer observes another node, so its own last opinion of that node means nothing from now on.
    ///
    /// Either the cluster has grown beyond [`full_mesh_max`](crate::ConfigBuilder::full_mesh_max), or other neighbours
    /// have come between the two nodes.
    Unobserved {
        /// The node that is no longer observed.
        id: NodeId,
        /// Its incarnation.
        incarnation: Incarnation,
    },
    /// This process did not run for a while. No other node is blamed for the silence in that time.
    ProcessPaused {
        /// The length of the pause.
        length: Duration,
    },
    /// Seeds were called, and none has answered yet. This is a good moment to resolve their names again.
    SeedsSilent {
        /// The number of rounds of calls so far.
        rounds: u32,
    },
    /// A seed answers, but for a cluster with another name: neither can read the other. Compare the names of the clusters.
    SeedOfOtherCluster {
        /// The seed's address.
        addr: SocketAddr,
    },
    /// Another node refuses to take this node in.
    Refused {
        /// The address of the node that refused. If this node has found out by itself that it would be refused, this is
        /// its own address.
        by: SocketAddr,
        /// Why it refused.
        reason: Refusal,
    },
    /// Two processes claim the same name and incarnation.
    NameConflict {
        /// The name that both claim.
        id: NodeId,
        /// The incarnation that both claim.
        incarnation: Incarnation,
        /// The process that this node goes on believing.
        known: BootId,
        /// The other process.
        other: BootId,
    },
    /// A later start of this very node is alive, so this process has stopped taking part.
    Superseded {
        /// The incarnation that took its place.
        incarnation: Incarnation,
    },
    /// This node has finished leaving, and is silent from now on.
    LeaveDone {
        /// How many neighbours acknowledged the farewell.
        acknowledged: usize,
        /// How many neighbours were told.
        told: usize,
    },
    /// There is a new verdict on a member: it was decided by the voters, or read anew by this node.
    Verdict {
        /// The member.
        id: NodeId,
        /// The incarnation that the verdict is on. If it is a decided end, it holds for all earlier incarnations too.
        incarnation: Incarnation,
        /// The new verdict.
        verdict: Verdict,
    },
    /// A view has been stored: what it says is decided, and in force on this node.
    View {
        /// The whole view.
        view: Arc<View>,
    },
    /// This node's own standing has changed.
    Standing {
        /// The new standing.
        standing: Standing,
        /// The epoch of the newest view that is stored here.
        epoch: Epoch,
    },
    /// The state of one of this node's leases has changed.
    Lease {
        /// The name of the lease.
        lease: LeaseName,
        /// The fencing token of the lease, once it has been granted.
        token: Option<Epoch>,
        /// The new state.
        state: LeaseState,
    },
    /// A majority is heard again, so a lease that was [`Endangered`](LeaseState::Endangered) no longer is.
    LeaseSafe {
        /// The name of the lease.
        lease: LeaseName,
        /// Its fencing token.
        token: Epoch,
    },
    /// A voter is no longer well, or is well again: it is silent, or has lost its disk. This says how many more may fail.
    ///
    /// Nodes that have just started say nothing while all are well.
    Votes {
        /// All voters, and how they are.
        votes: Arc<Votes>,
    },
    /// This node has forgotten a history, as its configuration says ([`abandon_history`](crate::ConfigBuilder::abandon_history)).
    HistoryAbandoned {
        /// The last view of that history on this node's disk. Its leases and its record of the dead count no longer.
        view: Arc<View>,
    },
    /// A node that is none of this cluster, or has other keys, sends datagrams here: they are sealed with a key that this node does not
    /// have, or are in plain text, which it does not hear. They are refused and counted ([`Reject::Key`](crate::wire::Reject::Key)).
    ///
    /// This comes at most once a minute, whoever sends them.
    #[cfg(feature = "seal")]
    KeyUnknown {
        /// Where one of the datagrams came from.
        from: SocketAddr,
        /// What it is sealed with.
        entry: crate::seal::Entry,
    },
    /// This node has asked for other voters, and these are not there, or have no data directory. The change begins when all are,
    /// and the request lapses after a minute ([`Denial::Lapsed`]).
    VotersAwaited {
        /// Their names, sorted.
        names: Vec<NodeId>,
    },
    /// Another node has shown that this cluster has a history of decisions, and for ten seconds or more nobody has sent it. Until
    /// then this node knows of no voters, founds nothing, and has no lease.
    HistoryAwaited,
    /// This node has bootstrapped a cluster alone, and another cluster of the same name lists it as a voter. Most likely the node has lost
    /// its data directory, and was started with the options that once created that other cluster.
    ///
    /// The node has ended its leases, and neither votes nor vouches until it is restarted. Stop it, delete its data directory, and start
    /// it without [`founders`](crate::ConfigBuilder::founders) and with a seed of the other cluster.
    DuplicateCluster {
        /// The id of the other cluster.
        genesis: GenesisId,
    },
    /// A member cannot follow what the voters decide, since it runs a release from before the present level of views
    /// ([`View::level`]): upgrade it. It remains a member, is heard and judged, and gets neither a vote nor a new lease.
    ///
    /// Its neighbours say so once in each of its lives. If it is this node itself, it no longer learns what is decided.
    Outdated {
        /// The member.
        id: NodeId,
        /// The level up to which it can follow.
        reads: Minor,
    },
    /// There are no voters yet, so no lease is granted and nothing is decided: this node has waited ten seconds or more
    /// for these founders.
    ///
    /// The event comes again when other founders are missing.
    ///
    /// All [`founders`](crate::ConfigBuilder::founders) must once run at the same time, each with a data directory, and
    /// hear each other.
    ///
    /// A node that is not a founder itself sends this event only if it wants a lease. It then names all founders that
    /// it was told of. If it names none, it was told of none: see what the founders say, or tell some nodes that they
    /// are to vote.
    FoundersMissing {
        /// The names of the missing founders, sorted.
        names: Vec<NodeId>,
    },
    /// Another node wants to found this cluster with a different list of founders.
    ///
    /// The lists differ in the voters, in how long the voters are to vouch, or in the disks of the same voters. The
    /// other node's list is the one on its disk, or the one that it was told.
    ///
    /// Nobody votes until all founders have the same list on disk. Give all of them the same
    /// [`founders`](crate::ConfigBuilder::founders) and [`lease`](crate::ConfigBuilder::lease).
    ///
    /// A disk that has agreed to a list is bound to it, whatever the node is told later, and a list is never complete
    /// while one of its disks has not agreed to it. So if this event comes again, give up the founding on every founder
    /// (`Builder::abandon_founding`).
    FoundersDiffer {
        /// The disk of the node whose list differs.
        by: StorageId,
        /// The names on the other node's list, sorted.
        theirs: Vec<NodeId>,
        /// The names on this node's list, sorted. If they are the same as `theirs`, the lists differ in their leases or
        /// in their disks.
        ours: Vec<NodeId>,
        /// How long the voters on the other node's list are to vouch.
        ///
        /// `None` if the other node has only stated its names so far. If the names agree, the event comes again should
        /// it state more.
        their_lease: Option<Duration>,
        /// How long the voters on this node's list are to vouch.
        ///
        /// If both names and leases agree, the disks differ: a founder has another storage id than on one of the lists.
        our_lease: Duration,
    },
    /// The length of leases that the view states does not fit this node's configuration, so its leases may run out
    /// though nothing is wrong.
    ///
    /// Most often, the node's [`interval`](crate::ConfigBuilder::interval) was raised after the founding. Either change
    /// the length for all nodes ([`change_lease_length`](crate::core::Node::change_lease_length)), or configure this node as
    /// it was.
    LeaseLengthUnfit {
        /// The length of leases that the view states.
        length: Duration,
        /// What this node's configuration demands.
        problem: ConfigError,
    },
    /// A farewell or a change of voters cannot be decided as it was asked for.
    RequestDenied {
        /// Why it cannot.
        reason: Denial,
    },
    /// The stable storage has failed: this node neither votes nor vouches until it is started again.
    ///
    /// Views that come after this event are not on disk. Neither is the view right before it, if that was still to be
    /// written.
    ///
    /// The event comes once. [`Node::storage`](crate::Node::storage) reports the failure for as long as it
    /// lasts.
    StorageFailed,
    /// The wall clock of a neighbour, or of this very host, is certainly further from the cluster's time than
    /// [`clock_offset_max`](crate::ConfigBuilder::clock_offset_max), in three surveys running.
    ClockOff {
        /// The node on the host whose clock is wrong.
        id: NodeId,
        /// How far it is ahead of the cluster's time.
        ahead: Ahead,
    },
    /// A wall clock that was [off](Self::ClockOff) is certainly within four fifths of the limit again.
    ClockGood {
        /// The node on the host whose clock is good again.
        id: NodeId,
    },
    /// The wall clock of a neighbour, or of this very host, was set by more than a millisecond.
    ClockStepped {
        /// The node on the host whose clock was set.
        id: NodeId,
        /// By how many microseconds it was set. Negative if it was set back.
        by: i64,
    },
    /// No majority of the voters' clocks is within [`clock_offset_max`](crate::ConfigBuilder::clock_offset_max) of the cluster's time,
    /// so nobody can say whose clock is wrong. Until [`ClocksAgree`](Self::ClocksAgree), no clock is reported as [off](Self::ClockOff).
    ClocksDisagree,
    /// A majority of the voters' clocks may be right again, after they [disagreed](Self::ClocksDisagree).
    ClocksAgree,
    /// Events were lost here because they were not polled in time: read the state anew.
    Lagged {
        /// How many events were lost.
        lost: u64,
    },
}

/// The verdict on one life of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Verdict {
    /// A majority of voters trusts the node, and each voter in it has been heard from lately. This is only this node's
    /// reading.
    Alive,
    /// The voters have stopped vouching for the node: give it no work. This is decided; the node will be restored or
    /// declared dead.
    Suspended {
        /// The epoch of the view that suspended the node.
        epoch: Epoch,
    },
    /// The node is dead, for ever. This is decided.
    Dead {
        /// The epoch of the view that declared it dead.
        epoch: Epoch,
    },
    /// The node has left, for ever. This is decided.
    Left {
        /// The epoch of the view that recorded that it left.
        epoch: Epoch,
    },
    /// Nothing can be said: the voters disagree, or too few of them are known to be well.
    Undecided,
}

/// Why a node is not taken in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Refusal {
    /// A node of this name has already lived in this incarnation or a higher one: start again above `highest`.
    Incarnation {
        /// The highest incarnation that is known of this name.
        highest: Incarnation,
    },
    /// Another live process has this name and incarnation.
    NameConflict,
    /// The refusing node already has as many members as it is configured to remember.
    Full,
    /// The disk that this node runs from is a copy, or an old state of it was put back from a backup or a snapshot
    /// (rule I3 of `docs/protocol.md`).
    ///
    /// The disk was already in use in incarnation `highest`. What it promised since then is not on it, so this life
    /// neither votes nor vouches, and is over. Begin a life above `highest`, with another storage id. A node that is to
    /// vote again has to be made a voter anew.
    Rewound {
        /// The highest incarnation that is known of this disk.
        highest: Incarnation,
    },
    /// This name is unknown to the refusing node, which takes every unknown node up to incarnation `highest` for dead:
    /// start again above that.
    ///
    /// It has to, because the record of the dead is full and no longer names all of them.
    BelowFloor {
        /// The highest incarnation that has been dropped from the record.
        highest: Incarnation,
    },
    /// The two nodes follow different histories: they belong to two clusters of the same name, or to one that was founded
    /// anew while some nodes went on running. Both sides say so.
    OtherCluster {
        /// The history that the other node follows.
        genesis: GenesisId,
    },
}

impl Refusal {
    /// The incarnation above which to begin another life, if that is what the refusal asks for.
    pub fn highest(&self) -> Option<Incarnation> {
        match self {
            Self::Incarnation { highest } | Self::Rewound { highest } | Self::BelowFloor { highest } => {
                Some(*highest)
            }
            Self::NameConflict | Self::Full | Self::OtherCluster { .. } => None,
        }
    }
}

/// Events on their way out.
#[derive(Debug, Clone)]
pub(crate) struct Events {
    queue: VecDeque<Event>,
    max: usize,
    lost: u64,
}

impl Events {
    /// Room for so many is kept when there are none.
    const KEPT: usize = 64;

    pub(crate) fn new(max: usize) -> Self {
        Self { queue: VecDeque::new(), max, lost: 0 }
    }

    /// At most so many are kept.
    pub(crate) fn max(&self) -> usize {
        self.max
    }

    /// Counts as lost those that so many will follow that they would be dropped at once.
    pub(crate) fn lose(&mut self, count: usize) {
        self.lost += count as u64;
    }

    pub(crate) fn extend(&mut self, events: impl IntoIterator<Item = Event>) {
        events.into_iter().for_each(|event| self.push(event));
    }

    pub(crate) fn push(&mut self, event: Event) {
        if self.queue.len() >= self.max {
            self.queue.pop_front();
            self.lost += 1;
        }
        self.queue.push_back(event);
    }

    /// The loss is reported first: it lies before everything that is left.
    pub(crate) fn pop(&mut self) -> Option<Event> {
        match std::mem::take(&mut self.lost) {
            0 => {
                let event = self.queue.pop_front();
                if self.queue.is_empty() && self.queue.capacity() > Self::KEPT {
                    // What a crowd of events took is not needed every day.
                    self.queue = VecDeque::new();
                }
                event
            }
            lost => Some(Event::Lagged { lost }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn room_for_a_crowd_of_events_is_given_back() {
        let mut events = Events::new(1_000);
        (0..2_000).for_each(|_| events.push(Event::Ready));
        assert!(matches!(events.pop(), Some(Event::Lagged { lost: 1_000 })));
        assert_eq!(std::iter::from_fn(|| events.pop()).count(), 1_000);
        assert_eq!(events.queue.capacity(), 0);
        // For a few it is kept.
        events.push(Event::Ready);
        events.pop();
        assert!(events.queue.capacity() > 0);
    }
}
