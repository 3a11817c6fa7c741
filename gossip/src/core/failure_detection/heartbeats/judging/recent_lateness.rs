//! The worst recent lateness of any neighbour.
//!
//! When all links of a node slow down, its neighbours become late one by one. So none is suspected
//! for being as late as another.

use std::time::Duration;

/// How long one neighbour's lateness excuses the others. Congestion comes in bursts, and this
/// bridges gaps of a few seconds. A crash in that time is detected later.
const KEPT_INTERVALS: u32 = 40;
/// Greater lateness is an outage of that peer, and says nothing about the others. This also bounds
/// by how much one peer can delay the suspicion of another.
const LATENESS_MAX: Duration = Duration::from_millis(500);

#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct RecentLateness {
    worst: Duration,
    until: Duration,
}

impl RecentLateness {
    /// Records the lateness of a live neighbour's heartbeat or reply.
    pub(crate) fn note(&mut self, now: Duration, late: Duration, interval: Duration) {
        if late > Duration::ZERO && (now >= self.until || late >= self.worst) {
            *self = Self { worst: late.min(LATENESS_MAX), until: now + KEPT_INTERVALS * interval };
        }
    }

    /// How late a neighbour may be without suspicion: a quarter more than the worst, because
    /// lateness that grows is not yet at its peak.
    pub(crate) fn allows(&self, now: Duration) -> Duration {
        if now < self.until { self.worst * 5 / 4 } else { Duration::ZERO }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(100);

    #[test]
    fn the_worst_of_the_last_intervals_counts() {
        let mut recent = RecentLateness::default();
        assert_eq!(recent.allows(INTERVAL), Duration::ZERO);
        recent.note(10 * INTERVAL, 4 * INTERVAL, INTERVAL);
        recent.note(11 * INTERVAL, INTERVAL, INTERVAL);
        assert_eq!(recent.allows(49 * INTERVAL), 5 * INTERVAL);
        assert_eq!(recent.allows(50 * INTERVAL), Duration::ZERO);
        recent.note(51 * INTERVAL, INTERVAL, INTERVAL);
        assert_eq!(recent.allows(52 * INTERVAL), INTERVAL * 5 / 4);
        recent.note(53 * INTERVAL, 900 * INTERVAL, INTERVAL);
        assert_eq!(recent.allows(54 * INTERVAL), LATENESS_MAX * 5 / 4);
    }
}
