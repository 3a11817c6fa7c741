//! Tells repeated loss on one link, which is a sign of congestion, from a single outage.

/// All that one outage has lost comes to light within this time.
const OUTAGE_INTERVALS: u64 = 3;
/// Losses further apart than three heartbeats at the reduced rate are unrelated.
const RELATED_INTERVALS: u64 = 12;
/// The most losses that one heartbeat stands for, so that a single link does not decide.
const RUN_MAX: u8 = 4;

/// Times are this node's heartbeat numbers.
#[derive(Debug, Clone, Default)]
pub(crate) struct Losses {
    /// When the first and the last of the related losses came to light.
    first: u64,
    last: u64,
    /// How many of the peer's heartbeats have lacked the acknowledgement that was due.
    unacknowledged: u8,
}

impl Losses {
    /// Notes a loss. Returns whether it repeats an earlier one. Only one counts in an interval.
    pub(crate) fn repeats(&mut self, now: u64) -> bool {
        self.repeats_after(now, OUTAGE_INTERVALS)
    }

    /// The same, if the losses need to be only so many intervals apart.
    pub(crate) fn repeats_after(&mut self, now: u64, intervals: u64) -> bool {
        let previous = std::mem::replace(&mut self.last, now);
        if now > previous + RELATED_INTERVALS {
            self.first = now;
        }
        now > previous && now >= self.first + intervals
    }

    /// Returns the length of the run so far.
    pub(crate) fn note_unacknowledged(&mut self) -> u8 {
        self.unacknowledged = RUN_MAX.min(self.unacknowledged + 1);
        self.unacknowledged
    }

    /// Whether several heartbeats in a row have lacked their acknowledgement.
    pub(crate) fn has_run(&self) -> bool {
        self.unacknowledged > 1
    }

    /// Ends that run, and returns its length.
    pub(crate) fn take_unacknowledged(&mut self) -> u8 {
        std::mem::take(&mut self.unacknowledged)
    }
}
