//! A node's lifecycle: running, leaving, stopped, and refusals that end its incarnation.
//!
//! An incarnation ends with a permanent stop or with a rejoin. The end is kept as state, because
//! the event queue is bounded and the driver must not miss it.

mod absent_seeds;
mod dead_member_addrs;
pub(crate) mod own_address;
pub(crate) mod rejoin_backoff;
mod rejoin_schedule;
mod seed_load;
pub(crate) mod seeds;
mod unmet_seeds;

use std::collections::{BTreeSet, VecDeque};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use self::rejoin_schedule::RejoinSchedule;
use super::context::Context;
use crate::core::events::event::{Event, Refusal};
use crate::core::types::identity::{BootId, Identity, Incarnation, InstanceId, Version};
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::record::{Record, Status};
use crate::core::types::view::{ClusterId, Epoch, View};
use crate::input_error::CommandError;
use crate::wire::{Head, Item};

/// Why a node has stopped permanently.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum End {
    /// A later incarnation of the same node has replaced it.
    Superseded {
        /// The later incarnation.
        incarnation: Incarnation,
    },
    /// The node has left gracefully.
    Left {
        /// How many neighbours acknowledged the leave notice.
        acknowledged: usize,
        /// How many neighbours were notified.
        notified: usize,
    },
    /// The record in the node's [store](crate::store) belongs to another cluster id: it was deleted
    /// and created anew.
    StoreReplaced {
        /// The cluster id in the record.
        cluster_id: ClusterId,
    },
    /// The node has joined a cluster that does not use the node's [store](crate::store).
    WrongStore {
        /// The id of that cluster.
        cluster_id: ClusterId,
    },
}

/// The end of an incarnation after which the node may rejoin. The driver starts a new incarnation
/// or gives up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rejoin {
    /// The highest incarnation of this node that other nodes have reported. The next one must be
    /// higher.
    pub highest: Incarnation,
    /// Why the incarnation ended.
    pub why: RejoinReason,
}

/// Why an incarnation ended without the node asking for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RejoinReason {
    /// The incarnation was a member, and the voters have evicted it.
    Evicted {
        /// The epoch of the eviction. `None` if other nodes reported it and the stored view does
        /// not contain it.
        epoch: Option<Epoch>,
    },
    /// Other nodes already know this name with the same or a higher incarnation.
    TooLow,
    /// Below the low-water mark: the name is unknown, and the incarnation is not above that mark of
    /// the tombstones ([`Refusal::BelowLowWaterMark`]).
    BelowLowWaterMark,
    /// Rolled-back storage ([`Refusal::RolledBack`]). The next incarnation needs a new storage id.
    RolledBack,
}

#[derive(Debug, Clone, Default)]
enum Phase {
    #[default]
    Running,
    /// Waiting until `until` at most for the neighbours to confirm this node's key/value state.
    Flushing { until: Duration },
    /// Releasing all leases, and waiting until `until` at most for the voters to record the leave.
    Departing { until: Duration },
    /// Sending the leave notice to the neighbours.
    Leaving(LeaveNotice),
    /// The node sends nothing more.
    Stopped(End),
}

/// This node's last record, kept outside the member table because merging it would remove the
/// node's own entry.
#[derive(Debug, Clone)]
struct LeaveNotice {
    record: Arc<Record>,
    until: Duration,
    notified: BTreeSet<InstanceId>,
    acknowledged: BTreeSet<InstanceId>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Lifecycle {
    phase: Phase,
    /// The refusal that names the highest incarnation, kept in case events are lost.
    refusal: Option<Rejoin>,
    rolled_back: bool,
    pub(crate) rejoin: RejoinSchedule,
    /// Processes that claimed a name in use.
    conflicts: Reported<BootId>,
    /// Nodes of other clusters.
    foreign_nodes: Reported<InstanceId>,
    /// Nodes that have refused this one because of its name.
    refusers: Reported<InstanceId>,
    /// Seeds that belong to clusters with other names.
    foreign_seeds: Reported<SocketAddr>,
}

/// The most recently reported values, kept to suppress duplicate events.
#[derive(Debug, Clone)]
struct Reported<T>(VecDeque<T>);

impl<T: PartialEq> Reported<T> {
    /// More than the number of misconfigured peers that an operator deals with at a time. Beyond
    /// it, events repeat. It is small because the list is searched for each offending datagram.
    const ENTRIES_MAX: usize = 16;

    /// Records `what`, and returns whether it has yet to be reported.
    fn is_new(&mut self, what: T) -> bool {
        if self.0.contains(&what) {
            return false;
        }
        self.0.push_back(what);
        if self.0.len() > Self::ENTRIES_MAX {
            self.0.pop_front();
        }
        true
    }
}

impl<T> Default for Reported<T> {
    fn default() -> Self {
        Self(VecDeque::new())
    }
}

impl Lifecycle {
    /// Why the node has stopped. `None` while it is running or still leaving.
    pub(crate) fn end(&self) -> Option<End> {
        match self.phase {
            Phase::Stopped(end) => Some(end),
            _ => None,
        }
    }

    /// Fails unless the node accepts commands.
    pub(crate) fn check_running(&self) -> Result<(), CommandError> {
        match self.phase {
            Phase::Running => Ok(()),
            Phase::Flushing { .. }
            | Phase::Departing { .. }
            | Phase::Leaving(_)
            | Phase::Stopped(End::Left { .. }) => Err(CommandError::Left),
            Phase::Stopped(End::Superseded { .. }) => Err(CommandError::Superseded),
            Phase::Stopped(End::StoreReplaced { .. }) => Err(CommandError::StoreReplaced),
            Phase::Stopped(End::WrongStore { .. }) => Err(CommandError::WrongStore),
        }
    }

    pub(crate) fn stop(&mut self, cx: &mut Context, end: End) {
        self.phase = Phase::Stopped(end);
        cx.timers.clear();
        cx.note_change();
    }

    /// Starts a leave by waiting for the neighbours to confirm this node's key/value state.
    pub(crate) fn flush(&mut self, until: Duration) {
        self.phase = Phase::Flushing { until };
    }

    /// Until when the leave waits for that, while it does.
    pub(crate) fn flush_deadline(&self) -> Option<Duration> {
        match self.phase {
            Phase::Flushing { until } => Some(until),
            _ => None,
        }
    }

    /// Starts waiting for the voters to record the leave.
    pub(crate) fn depart(&mut self, until: Duration) {
        self.phase = Phase::Departing { until };
    }

    pub(crate) fn is_departing(&self) -> bool {
        matches!(self.phase, Phase::Departing { .. })
    }

    /// Whether the voters have failed to record the leave in time.
    pub(crate) fn leave_timed_out(&self, now: Duration) -> bool {
        matches!(self.phase, Phase::Departing { until } if now >= until)
    }

    pub(crate) fn is_announcing_leave(&self) -> bool {
        matches!(self.phase, Phase::Leaving(_))
    }

    /// Starts announcing the leave to the neighbours in `notified`. Unreachable ones count too,
    /// because a leave notice that only a few nodes know could be lost with them.
    pub(crate) fn start_leave(
        &mut self,
        cx: &Context,
        own: &Record,
        notified: BTreeSet<InstanceId>,
    ) {
        let mut record = Record::clone(own);
        record.status = Status::Left;
        // The other nodes keep this record as a tombstone for a long time, and need no metadata in
        // it.
        record.metadata = Default::default();
        record.version = record.version.next();
        let until = cx.now.boot + cx.config.leave_timeout;
        let acknowledged = BTreeSet::new();
        self.phase =
            Phase::Leaving(LeaveNotice { record: record.into(), until, notified, acknowledged });
    }

    /// Sends the leave notice to peers that have not acknowledged it. Stops the node once enough
    /// have, or on timeout.
    pub(crate) fn announce_leave(
        &mut self,
        cx: &mut Context,
        peers: impl Iterator<Item = (InstanceId, SocketAddr)>,
    ) {
        let Phase::Leaving(notice) = &self.phase else { return };
        let acknowledged = notice.acknowledged.len();
        let told = notice.notified.len();
        // Counting this node, more than half then know of the leave.
        if acknowledged * 2 >= told || cx.now.boot >= notice.until {
            cx.events.push(Event::LeaveDone { acknowledged, told });
            self.stop(cx, End::Left { acknowledged, notified: told });
            return;
        }
        let record = [Item::Record(notice.record.clone())];
        for (instance, addr) in peers {
            if !notice.acknowledged.contains(&instance) {
                cx.send(addr, instance.tag(), &Head::Leave, &record);
            }
        }
    }

    /// A neighbour that leaves at the same time may stop before it has acknowledged.
    pub(crate) fn on_peer_left(&mut self, peer: InstanceId) {
        if let Phase::Leaving(notice) = &mut self.phase
            && !notice.acknowledged.contains(&peer)
        {
            notice.notified.remove(&peer);
        }
    }

    pub(crate) fn on_leave_ack(&mut self, by: InstanceId, version: Version) {
        if let Phase::Leaving(notice) = &mut self.phase
            && notice.record.version == version
            && notice.notified.contains(&by)
        {
            notice.acknowledged.insert(by);
        }
    }

    /// Whether and why the node must rejoin. `None` once it is leaving or has stopped, when
    /// refusals are expected.
    pub(crate) fn must_rejoin(
        &self,
        own: &Identity,
        view: Option<&View>,
        status: QuorumStatus,
    ) -> Option<Rejoin> {
        if self.check_running().is_err() {
            return None;
        }
        let tombstone = view.and_then(|view| view.tombstones.get(&own.id));
        // A tombstone of an earlier incarnation says nothing about the eviction of this one.
        let epoch = match tombstone {
            Some(tombstone) if own.incarnation <= tombstone.incarnation => Some(tombstone.epoch),
            _ => None,
        };
        let evicted = RejoinReason::Evicted { epoch };
        if status == QuorumStatus::Evicted {
            // The tombstone may name a much later incarnation, of which this node's storage knows
            // nothing.
            let mut highest = own.incarnation;
            if let Some(tombstone) = tombstone {
                highest = highest.max(tombstone.incarnation);
            }
            if let Some(refusal) = self.refusal {
                highest = highest.max(refusal.highest);
            }
            return Some(Rejoin { highest, why: evicted });
        }
        let mut rejoin = self.refusal?;
        // The view with the eviction may have arrived since the refusal.
        if let RejoinReason::Evicted { .. } = rejoin.why {
            rejoin.why = evicted;
        }
        Some(rejoin)
    }

    /// Whether other nodes have detected that this node's storage was rolled back.
    pub(crate) fn is_rolled_back(&self) -> bool {
        self.rolled_back
    }

    /// The highest incarnation that a refusal has named.
    pub(crate) fn refused_up_to(&self) -> Option<Incarnation> {
        self.refusal.map(|refusal| refusal.highest)
    }

    /// Records a member's refusal, unless it concerns only earlier incarnations.
    pub(crate) fn note_refusal(&mut self, own: Incarnation, was_ready: bool, reason: Refusal) {
        let Some(highest) = reason.highest() else { return };
        if highest < own {
            return;
        }
        let why = match reason {
            Refusal::RolledBack { .. } => RejoinReason::RolledBack,
            Refusal::BelowLowWaterMark { .. } => RejoinReason::BelowLowWaterMark,
            // An incarnation that was admitted did not start too low, so it must have been evicted
            // since.
            _ if was_ready && highest == own => RejoinReason::Evicted { epoch: None },
            _ => RejoinReason::TooLow,
        };
        self.record_refusal(highest, why);
    }

    pub(crate) fn record_refusal(&mut self, highest: Incarnation, why: RejoinReason) {
        // This is kept apart, because a refusal with a higher incarnation may replace the reason.
        self.rolled_back |= why == RejoinReason::RolledBack;
        if self.refusal.is_none_or(|known| known.highest < highest) {
            self.refusal = Some(Rejoin { highest, why });
        }
    }

    /// Reports another process with the same name and incarnation, once.
    pub(crate) fn report_conflict(&mut self, cx: &mut Context, claimed: &Identity, known: BootId) {
        cx.counters.conflicts += 1;
        let &Identity { ref id, incarnation, boot: other, .. } = claimed;
        let first_report = self.conflicts.is_new(other);
        if first_report {
            cx.events.push(Event::NameConflict { id: id.clone(), incarnation, known, other });
        }
    }

    /// Records a node of another cluster, and returns whether it has yet to be reported.
    pub(crate) fn note_foreign_node(&mut self, instance: InstanceId) -> bool {
        self.foreign_nodes.is_new(instance)
    }

    /// Records a seed of a cluster with another name or key, and returns whether it has yet to be
    /// reported.
    pub(crate) fn note_foreign_seed(&mut self, addr: SocketAddr) -> bool {
        self.foreign_seeds.is_new(addr)
    }

    /// Records a node that has refused this one because of its name, and returns whether that is
    /// its first refusal.
    pub(crate) fn note_refuser(&mut self, instance: InstanceId) -> bool {
        self.refusers.is_new(instance)
    }
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests;
