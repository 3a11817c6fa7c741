//! Recognises a suspect that has restarted without a higher incarnation.
//!
//! Its heartbeats look like delayed copies of old ones. But delayed datagrams are few, and tend to
//! arrive together, while a running peer keeps counting at its usual pace.

use super::messages::Heartbeat;

/// A run of stale heartbeats shows a restart once it has this many, and spans this many intervals.
const HEARTBEATS_MIN: u8 = 3;
const INTERVALS_MIN: u64 = 2;

/// A longer gap ends the run.
const GAP_INTERVALS_MAX: u64 = 4;

/// The latest run of stale heartbeats with one incarnation and rising numbers.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct SignsOfRestart {
    run: Option<Run>,
}

#[derive(Debug, Clone, Copy)]
struct Run {
    latest: Heartbeat,
    first_ns: u64,
    latest_ns: u64,
    heartbeats: u8,
}

impl SignsOfRestart {
    /// Records a stale heartbeat. Returns whether the peer has restarted.
    pub(super) fn record(&mut self, heartbeat: Heartbeat, now_ns: u64, interval_ns: u64) -> bool {
        let continues = |run: &Run| {
            heartbeat.incarnation == run.latest.incarnation
                && heartbeat.seq >= run.latest.seq
                && now_ns.saturating_sub(run.latest_ns) <= GAP_INTERVALS_MAX * interval_ns
        };
        let new = Run { latest: heartbeat, first_ns: now_ns, latest_ns: now_ns, heartbeats: 1 };
        let run = match self.run.filter(continues) {
            None => new,
            Some(run) if heartbeat.seq.is_some() && heartbeat == run.latest => return false,
            Some(Run { first_ns, heartbeats, .. }) => {
                Run { first_ns, heartbeats: heartbeats.saturating_add(1), ..new }
            }
        };
        self.run = Some(run);
        run.heartbeats >= HEARTBEATS_MIN
            && now_ns.saturating_sub(run.first_ns) >= INTERVALS_MIN * interval_ns
    }
}
