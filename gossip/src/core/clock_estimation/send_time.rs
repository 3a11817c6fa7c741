//! Bounds on when a neighbour sent a heartbeat, on this node's clock.

use std::time::Duration;

use super::offset::{max_drift, micros};

/// The earliest and latest time at which a neighbour can have sent a heartbeat, in microseconds on
/// this node's `raw` clock.
///
/// They assume only causality: it was sent after the heartbeat that it acknowledges had arrived,
/// and before this node received it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct SendTime {
    pub(crate) earliest: i64,
    pub(crate) latest: i64,
}

impl SendTime {
    /// This node sent the acknowledged heartbeat at `acked`, the neighbour held it for `held`, and
    /// the acknowledgement `arrived`. `None` if these times are inconsistent, which means that a
    /// clock was stopped or stepped.
    pub(crate) fn between(
        acked: Duration,
        held: Duration,
        arrived: Duration,
        drift: f64,
    ) -> Option<Self> {
        let held = micros(held);
        // Times are truncated to microseconds, so add one to the upper bound.
        let sent_at = Self {
            earliest: micros(acked) + held - max_drift(drift, held),
            latest: micros(arrived) + 1,
        };
        (sent_at.earliest <= sent_at.latest).then_some(sent_at)
    }
}
