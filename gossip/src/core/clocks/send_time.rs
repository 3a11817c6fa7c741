//! When a neighbour wrote something, by this node's own clock.

use std::time::Duration;

use super::offset::{drifted, micros};

/// Between which two moments a neighbour wrote a heartbeat, in microseconds on this node's `raw` clock.
///
/// It wrote it after it had received the heartbeat that it acknowledges, and before this node received it. Nothing else is assumed
/// about the network: causes come before effects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::core) struct Written {
    pub(super) earliest: i64,
    pub(super) latest: i64,
}

impl Written {
    /// `asked` is when this node sent the heartbeat that is acknowledged, `held` for how long the neighbour had had it when it
    /// answered, and `arrived` when the answer came. `None` if these times contradict each other: a clock was stopped or set.
    pub(in crate::core) fn between(
        asked: Duration,
        held: Duration,
        arrived: Duration,
        drift: f64,
    ) -> Option<Self> {
        let held = micros(held);
        // Times are cut to microseconds, so the last moment is one later.
        let written =
            Self { earliest: micros(asked) + held - drifted(drift, held), latest: micros(arrived) + 1 };
        (written.earliest <= written.latest).then_some(written)
    }
}
