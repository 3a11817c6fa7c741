//! When a node asks its neighbours whether they have its own state.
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
