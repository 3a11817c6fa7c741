//! One request of a call.

use super::table::Handle;
use core::time::Duration;
use tokio::time::Instant;

/// Which attempts of a call may be repeated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CallKind {
    /// Those that fail or are slow.
    Hedged,
    /// Only those that never reached their upstream.
    Once,
}

/// Why the upstream of an attempt was chosen.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Choice {
    /// It had no strikes.
    Trusted,
    /// It was a suspect, but there was no better upstream.
    LastResort,
    /// It was a suspect whose trial was due.
    Trial(CallKind),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Progress {
    /// It is waiting, and has not had its delay yet. Only a call's latest attempt can be on time.
    OnTime,
    /// It is still waiting after its delay.
    Overdue,
    Failed,
}

pub(super) struct Attempt {
    pub(super) upstream: Handle,
    pub(super) choice: Choice,
    pub(super) sent: Instant,
    /// The hedging delay when it was sent.
    pub(super) delay: Duration,
    pub(super) progress: Progress,
    /// Whether its repeat has been counted as denied, because a slow call asks more than once.
    pub(super) was_denied: bool,
}

impl Attempt {
    pub(super) fn is_waiting(&self) -> bool {
        self.progress != Progress::Failed
    }
}
