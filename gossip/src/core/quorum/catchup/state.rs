//! The steps kept for others, and the snapshots being read and served.

use std::collections::VecDeque;
use std::time::Duration;

use crate::core::chain::{Delta, Epoch};

/// The steps kept for others, and the snapshots being read and served.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Catchup {
    pub(crate) steps: VecDeque<Step>,
    pub(crate) reading: Option<Download>,
    /// The snapshot that is served in parts. It is kept while it is being read, until another reader needs a later one.
    pub(crate) serving: Option<Upload>,
    /// Until when this node looks for steps, rather than take a snapshot that would end its life. Set by the first such
    /// offer.
    pub(crate) sought_until: Option<Duration>,
    /// Until when this life ignores refusals by members that may be a step ahead. Set by the first such refusal.
    pub(crate) spared_until: Option<Duration>,
    /// When the next question may be asked. An answer to the last one lifts this limit.
    pub(crate) not_before: Duration,
}

/// One decision, as it is passed on.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Step {
    pub(crate) epoch: Epoch,
    pub(crate) before: u64,
    pub(crate) delta: Delta,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Upload {
    pub(crate) epoch: Epoch,
    pub(crate) hash: u64,
    pub(crate) whole: Vec<u8>,
    pub(crate) until: Duration,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Download {
    pub(crate) epoch: Epoch,
    pub(crate) hash: u64,
    pub(crate) len: u32,
    pub(crate) bytes: Vec<u8>,
    /// When the latest part arrived.
    pub(crate) grew: Duration,
}

impl Catchup {
    /// The most steps kept. A node that is further behind gets the whole view.
    pub(crate) const STEPS_MAX: usize = 64;
    /// The most steps sent in answer to one question.
    pub(crate) const ANSWER_MAX: usize = 8;
    /// How long a snapshot is kept after somebody last asked for a part of it.
    pub(crate) const SERVED_FOR: Duration = Duration::from_secs(30);
    /// For how many ballot timeouts a node looks for steps before it heeds a snapshot or a refusal that ends its life.
    pub(crate) const STEPS_SOUGHT_FOR: u32 = 10;
    /// After how many ballot timeouts without a new part a snapshot is given up for another.
    pub(crate) const STUCK_AFTER: u32 = 4;
    /// The largest snapshot that is accepted, in bytes. Every view is smaller.
    pub(crate) const SNAPSHOT_MAX: u32 = 1 << 17;

    pub(crate) fn steps(&self) -> usize {
        self.steps.len()
    }

    /// The size of the snapshots being read and served, in bytes.
    pub(crate) fn snapshots(&self) -> usize {
        let reading = self.reading.as_ref().map_or(0, |reading| reading.bytes.len());
        reading + self.serving.as_ref().map_or(0, |serving| serving.whole.len())
    }
}
