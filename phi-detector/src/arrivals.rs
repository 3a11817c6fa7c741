//! State that all detectors share: the newest heartbeat, and how often the caller's clock went
//! backwards.

use crate::time::to_ns;
use core::time::Duration;

/// The newest heartbeat, and how often time went backwards.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Arrivals {
    newest: Option<Newest>,
    backwards: u64,
}

#[derive(Debug, Clone, Copy)]
struct Newest {
    seq: u64,
    at_ns: u64,
}

/// How a heartbeat relates to the earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    /// Its number is not above the highest so far, so nothing was recorded.
    Stale,
    /// It is the first heartbeat ever.
    First,
    /// It is the newest, `elapsed_ns` after the previous one. Its number is higher by `steps`,
    /// which is 1 if none was lost.
    After { elapsed_ns: u64, steps: u64 },
}

impl Arrivals {
    /// Records the heartbeat `seq` at `now`. If `now` is before the newest heartbeat, the caller's
    /// clock has wrapped or was set back. The gap is then unknown and counts as zero, and the
    /// following silence is measured from `now`.
    pub(crate) fn record(&mut self, seq: u64, now: Duration) -> Step {
        let now_ns = to_ns(now);
        let Some(newest) = &mut self.newest else {
            self.newest = Some(Newest { seq, at_ns: now_ns });
            return Step::First;
        };
        if seq <= newest.seq {
            return Step::Stale;
        }
        let steps = seq - newest.seq;
        let before_ns = newest.at_ns;
        *newest = Newest { seq, at_ns: now_ns };
        let Some(elapsed_ns) = now_ns.checked_sub(before_ns) else {
            self.backwards = self.backwards.saturating_add(1);
            return Step::After { elapsed_ns: 0, steps };
        };
        Step::After { elapsed_ns, steps }
    }

    /// When the newest heartbeat arrived.
    pub(crate) fn newest_ns(&self) -> Option<u64> {
        self.newest.map(|newest| newest.at_ns)
    }

    /// Nanoseconds of silence at `now`, zero if `now` is before the newest heartbeat.
    pub(crate) fn silence_ns(&self, now: Duration) -> Option<u64> {
        self.newest.map(|newest| to_ns(now).saturating_sub(newest.at_ns))
    }

    /// How many fresh heartbeats had an earlier arrival time than the previous heartbeat.
    pub(crate) const fn backwards(&self) -> u64 {
        self.backwards
    }
}
