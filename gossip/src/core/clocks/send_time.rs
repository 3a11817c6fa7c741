//! Bounds on when a neighbour sent a heartbeat, on this node's clock.

use std::time::Duration;

use super::offset::{max_drift, micros};

/// The earliest and latest time at which a neighbour can have sent a heartbeat, in microseconds on this node's `raw` clock.
///
/// It sent it after receiving the heartbeat that it acknowledges, and before this node received it. These bounds need no other
/// assumption about the network.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::core) struct SendTime {
    pub(super) earliest: i64,
    pub(super) latest: i64,
}

impl SendTime {
    /// This node sent the acknowledged heartbeat at `acked_sent`, the neighbour held it for `held`, and the acknowledgement
    /// `arrived`. `None` if these times are inconsistent, which means that a clock was stopped or stepped.
    pub(in crate::core) fn between(
        acked_sent: Duration,
        held: Duration,
        arrived: Duration,
        drift: f64,
    ) -> Option<Self> {
        let held = micros(held);
        // Times are truncated to microseconds, so add one to the upper bound.
        let send_time = Self {
            earliest: micros(acked_sent) + held - max_drift(drift, held),
            latest: micros(arrived) + 1,
        };
        (send_time.earliest <= send_time.latest).then_some(send_time)
    }
}
