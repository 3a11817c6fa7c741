//! When a node asks its neighbours whether they have its own state, and how that can end.
//!
//! The question is an ordinary request for a listing, which names the neighbour's copy of this
//! node's state if that has changed. So every release that replicates state answers it.

use std::time::Duration;

/// The shortest pause between two questions. A small write takes less on a local network, so a
/// shorter one would mostly repeat the question before the answer has changed.
const PAUSE_MIN: Duration = Duration::from_millis(10);
/// The longest pause, in heartbeat intervals. A neighbour that never gets the state is then asked
/// much less often than it gets heartbeats.
const PAUSE_MAX_INTERVALS: u32 = 10;

/// How a flush has ended. In each case, the node itself keeps what it has written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum FlushOutcome {
    /// Other members have all that the node has written, which may be nothing.
    Copied,
    /// There is no copy, because the node is the only member of its cluster. It has never had a
    /// peer and has no seed but itself, or its last peer has left gracefully.
    OnlyMember,
    /// No copy is confirmed, because the node's last peers were lost without leaving. They may
    /// still run beyond a partition.
    PeersLost,
}

/// The outcome of flushing all versions up to one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Flushed {
    pub(crate) version: u64,
    pub(crate) outcome: FlushOutcome,
}

impl Default for Flushed {
    fn default() -> Self {
        Self { version: 0, outcome: FlushOutcome::Copied }
    }
}

impl Flushed {
    /// How the flush of `version` has ended. `None` while it waits.
    pub(crate) fn outcome_of(self, version: u64) -> Option<FlushOutcome> {
        (self.version >= version).then_some(self.outcome)
    }
}

/// A version of this node's own state that the neighbours are to confirm.
#[derive(Debug, Clone, Copy)]
pub(super) struct Flush {
    version: u64,
    began: Duration,
    ask_at: Duration,
}

impl Flush {
    pub(super) fn new(now: Duration, version: u64) -> Self {
        Self { version, began: now, ask_at: now }
    }

    pub(super) fn version(&self) -> u64 {
        self.version
    }

    pub(super) fn ask_at(&self) -> Duration {
        self.ask_at
    }

    /// Pauses for half of the time so far. A long transfer then needs few questions, and is
    /// confirmed at most half of its length late.
    pub(super) fn note_asked(&mut self, now: Duration, interval: Duration) {
        let pause = now.saturating_sub(self.began) / 2;
        self.ask_at = now + pause.min(PAUSE_MAX_INTERVALS * interval).max(PAUSE_MIN);
    }
}
