//! May this life go on? The phase that it is in, what others have said against it, and its farewell.
//!
//! A life ends in one of two ways: the node stops for good, or it has to begin another life. This is kept as state and
//! not only reported in events: the event queue is bounded, and the driver must not miss the end.

pub(crate) mod own_address;
pub(crate) mod rejoin_backoff;
pub(crate) mod seeds;

use std::collections::{BTreeSet, VecDeque};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::context::Context;
use crate::core::events::event::{Event, Refusal};
use crate::core::types::identity::{BootId, Identity, Incarnation, InstanceId, Version};
use crate::core::types::record::{Record, Status};
use crate::core::types::standing::Standing;
use crate::core::view::{Epoch, View};
use crate::error::CommandError;
use crate::wire::{Head, Item};

/// How a node has stopped for good.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum End {
    /// A later start of the same node has taken its place.
    Superseded {
        /// The incarnation of the later start.
        incarnation: Incarnation,
    },
    /// The node has left, as it was told to.
    Left {
        /// How many neighbours acknowledged the farewell.
        acknowledged: usize,
        /// How many neighbours were told.
        told: usize,
    },
}

/// A life that is over, though the node has not stopped. The driver begins another life, or gives up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Over {
    /// The highest incarnation that others know of this node, as far as they have said so. The next life must be above
    /// it.
    pub highest: Incarnation,
    /// Why the life is over.
    pub why: Why,
}

/// Why a life is over although the node did not end it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Why {
    /// The life was a member, and its end has been recorded since.
    Evicted {
        /// The epoch of the view that recorded the end. None if the view stored here does not have it, so that only
        /// others have said so.
        epoch: Option<Epoch>,
    },
    /// The life began too low: others know this name in the same incarnation or a higher one.
    TooLow,
    /// The life began below the floor of the record of the dead, and others do not know its name
    /// ([`Refusal::BelowFloor`]).
    BelowFloor,
    /// The disk is in an older state than others have seen it in ([`Refusal::Rewound`]). The next life needs another
    /// storage id.
    Rewound,
}

/// The phase of its life that a node is in.
#[derive(Debug, Clone, Default)]
enum Phase {
    /// Taking part.
    #[default]
    Running,
    /// Giving back all leases, and waiting for its departure to be put on record, at most until `until`.
    Departing { until: Duration },
    /// Saying farewell.
    Leaving(LeaveNotice),
    /// Silent for ever.
    Stopped(End),
}

/// This node's last record, which neighbours have been told, and which of them have acknowledged it.
///
/// The record is kept outside the member table, since a farewell there would remove this node from its own table.
#[derive(Debug, Clone)]
struct LeaveNotice {
    record: Arc<Record>,
    until: Duration,
    told: BTreeSet<InstanceId>,
    acknowledged: BTreeSet<InstanceId>,
}

/// One life of a node.
#[derive(Debug, Clone, Default)]
pub(crate) struct Lifecycle {
    phase: Phase,
    /// The objection to this life that names the highest incarnation. This is the part that matters if events are lost.
    objection: Option<Over>,
    rewound: bool,
    /// Processes that claimed a name in use.
    conflicts: Reported<BootId>,
    /// Nodes of other clusters.
    pub(crate) foreign_nodes: Reported<InstanceId>,
    /// Nodes that have refused this one because of its name.
    pub(crate) refusers: Reported<InstanceId>,
    /// Seeds that belong to clusters with other names.
    pub(crate) foreign_seeds: Reported<SocketAddr>,
}

/// What has been reported, so that it is reported once. A few are enough to avoid reporting one for ever.
#[derive(Debug, Clone)]
pub(crate) struct Reported<T>(VecDeque<T>);

impl<T: PartialEq> Reported<T> {
    const MAX: usize = 16;

    /// Notes something, and returns whether it is to be reported.
    pub(crate) fn is_new(&mut self, what: T) -> bool {
        let new = !self.0.contains(&what);
        if new {
            self.0.push_back(what);
        }
        if self.0.len() > Self::MAX {
            self.0.pop_front();
        }
        new
    }
}

impl<T> Default for Reported<T> {
    fn default() -> Self {
        Self(VecDeque::new())
    }
}

/// The phases.
impl Lifecycle {
    /// How the node has stopped for good. None while it takes part or is still leaving.
    pub(crate) fn end(&self) -> Option<End> {
        match self.phase {
            Phase::Stopped(end) => Some(end),
            _ => None,
        }
    }

    /// Whether the node takes commands.
    pub(crate) fn check_running(&self) -> Result<(), CommandError> {
        match self.phase {
            Phase::Running => Ok(()),
            Phase::Departing { .. } | Phase::Leaving(_) | Phase::Stopped(End::Left { .. }) => {
                Err(CommandError::Left)
            }
            Phase::Stopped(End::Superseded { .. }) => Err(CommandError::Superseded),
        }
    }

    /// Stops the node for good.
    pub(crate) fn stop(&mut self, cx: &mut Context, end: End) {
        self.phase = Phase::Stopped(end);
        cx.timers.clear();
        cx.revision += 1;
    }

    /// Waits for the departure to be put on record.
    pub(crate) fn depart(&mut self, until: Duration) {
        self.phase = Phase::Departing { until };
    }

    /// Whether the node waits for its departure to be put on record.
    pub(crate) fn is_departing(&self) -> bool {
        matches!(self.phase, Phase::Departing { .. })
    }

    /// Whether the node has waited for that for too long.
    pub(crate) fn leave_timed_out(&self, now: Duration) -> bool {
        matches!(self.phase, Phase::Departing { until } if now >= until)
    }

    /// Whether the node has begun to say farewell.
    pub(crate) fn is_announcing_leave(&self) -> bool {
        matches!(self.phase, Phase::Leaving(_))
    }

    /// Begins to say farewell to these neighbours. Those that are out of reach count too: a farewell that only a few nodes
    /// know may be forgotten with them.
    pub(crate) fn start_leave(&mut self, cx: &Context, own: &Record, told: BTreeSet<InstanceId>) {
        let mut record = Record::clone(own);
        record.status = Status::Left;
        record.metadata = Default::default();
        record.version = record.version.next();
        let until = cx.now.boot + cx.config.leave_timeout;
        let acknowledged = BTreeSet::new();
        self.phase = Phase::Leaving(LeaveNotice { record: record.into(), until, told, acknowledged });
    }

    /// Sends the farewell to all peers that have not acknowledged it yet. Stops the node once enough have, or when that
    /// has taken too long.
    pub(crate) fn announce_leave(
        &mut self,
        cx: &mut Context,
        peers: impl Iterator<Item = (InstanceId, SocketAddr)>,
    ) {
        let Phase::Leaving(farewell) = &self.phase else { return };
        let (acknowledged, told) = (farewell.acknowledged.len(), farewell.told.len());
        // Together with this node, more than half know of the farewell then.
        if acknowledged * 2 >= told || cx.now.boot >= farewell.until {
            cx.events.push(Event::LeaveDone { acknowledged, told });
            self.stop(cx, End::Left { acknowledged, told });
            return;
        }
        let record = [Item::Record(farewell.record.clone())];
        for (instance, addr) in peers.filter(|(instance, _)| !farewell.acknowledged.contains(instance)) {
            cx.send(addr, instance.tag(), &Head::Leave, &record);
        }
    }

    /// Takes a neighbour's acknowledgement of the farewell.
    pub(crate) fn on_leave_ack(&mut self, by: InstanceId, version: Version) {
        if let Phase::Leaving(farewell) = &mut self.phase
            && farewell.record.version == version
            && farewell.told.contains(&by)
        {
            farewell.acknowledged.insert(by);
        }
    }
}

/// Objections.
impl Lifecycle {
    /// Whether and why this life is over, so that another one has to begin. None if the node is leaving or has stopped:
    /// others then refuse it as a matter of course.
    pub(crate) fn over(&self, own: &Identity, view: Option<&View>, standing: Standing) -> Option<Over> {
        if self.check_running().is_err() {
            return None;
        }
        let gone = view.and_then(|view| view.gone.get(&own.id));
        // The epoch of the view that recorded the end of this life, if the stored view has it on record.
        let epoch = gone.filter(|gone| own.incarnation <= gone.incarnation).map(|gone| gone.epoch);
        let evicted = Why::Evicted { epoch };
        if standing == Standing::Evicted {
            // The life on record may be a much later one, of which this disk knew nothing.
            let known = [gone.map(|gone| gone.incarnation), self.objection.map(|over| over.highest)];
            let highest = known.into_iter().flatten().fold(own.incarnation, Incarnation::max);
            return Some(Over { highest, why: evicted });
        }
        self.objection.map(|over| match over.why {
            // The view that recorded the end may have arrived since.
            Why::Evicted { .. } => Over { why: evicted, ..over },
            _ => over,
        })
    }

    /// Whether others have seen a later state of this node's disk than the one it runs from.
    pub(crate) fn is_rewound(&self) -> bool {
        self.rewound
    }

    /// The highest incarnation that an objection has named.
    pub(crate) fn objected_up_to(&self) -> Option<Incarnation> {
        self.objection.map(|over| over.highest)
    }

    /// Notes that a member refuses this life. That matters only if the refusal is about this incarnation or a higher
    /// one.
    pub(crate) fn note_refusal(&mut self, own: Incarnation, was_ready: bool, reason: Refusal) {
        let Some(highest) = reason.highest().filter(|&highest| highest >= own) else { return };
        let why = match reason {
            Refusal::Rewound { .. } => Why::Rewound,
            Refusal::BelowFloor { .. } => Why::BelowFloor,
            // A life that was taken in did not begin too low, so it must have been ended since.
            _ if was_ready && highest == own => Why::Evicted { epoch: None },
            _ => Why::TooLow,
        };
        self.object(highest, why);
    }

    pub(crate) fn object(&mut self, highest: Incarnation, why: Why) {
        self.rewound |= why == Why::Rewound;
        if self.objection.is_none_or(|known| known.highest < highest) {
            self.objection = Some(Over { highest, why });
        }
    }

    /// Reports another process of the same name and incarnation, once.
    pub(crate) fn report_conflict(&mut self, cx: &mut Context, claimed: &Identity, known: BootId) {
        cx.counters.conflicts += 1;
        let &Identity { ref id, incarnation, boot: other, .. } = claimed;
        if self.conflicts.is_new(other) {
            cx.events.push(Event::NameConflict { id: id.clone(), incarnation, known, other });
        }
    }
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests;
