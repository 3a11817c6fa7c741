//! Tells the jitter of a link from queueing delay. A queue delays consecutive round trips alike.

use std::time::Duration;

/// The estimate follows about so many samples, as in RFC 3550. A queue fills sooner than that.
const SAMPLES: u32 = 16;
/// Independent delays seldom exceed the shortest by so many times their mean difference.
const SPREAD: u32 = 5;

#[derive(Debug, Clone, Default)]
pub(crate) struct Jitter {
    last_round_trip: Option<Duration>,
    /// The mean difference between consecutive round trips.
    mean: Duration,
}

impl Jitter {
    /// A difference counts as at most one `interval`, so that a single stall hides no queue.
    pub(crate) fn note_round_trip(&mut self, round_trip: Duration, interval: Duration) {
        if let Some(last) = self.last_round_trip.replace(round_trip) {
            let difference = round_trip.abs_diff(last).min(interval);
            self.mean = (self.mean * (SAMPLES - 1) + difference) / SAMPLES;
        }
    }

    /// By how much the jitter alone lengthens a round trip, with few exceptions.
    pub(crate) fn spread(&self) -> Duration {
        SPREAD * self.mean
    }

    /// By how much a round trip may exceed the shortest without showing a queue.
    pub(crate) fn allowance(&self, interval: Duration) -> Duration {
        self.spread().max(interval / 2)
    }
}
