//! How late others have been lately.
//!
//! When all links of a node suddenly take longer, its neighbours' heartbeats come late one after the other. What has just
//! happened to one of them may be happening to the next, so nobody is suspected for being as late as that.

use std::time::Duration;

/// For how many intervals a neighbour's lateness is held in favour of others.
const KEPT: u32 = 40;
/// More than this is an outage, of which others know nothing.
const WORST: Duration = Duration::from_millis(500);

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct RecentLateness {
    worst: Duration,
    until: Duration,
}

impl RecentLateness {
    /// Notes that a live neighbour showed no sign of life for so long after one was due.
    pub(super) fn note(&mut self, now: Duration, late: Duration, interval: Duration) {
        if late > Duration::ZERO && (now >= self.until || late >= self.worst) {
            *self = Self { worst: late.min(WORST), until: now + KEPT * interval };
        }
    }

    /// How late a neighbour may be without suspicion.
    pub(super) fn allows(&self, now: Duration) -> Duration {
        if now < self.until { self.worst * 5 / 4 } else { Duration::ZERO }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(100);

    #[test]
    fn the_worst_of_the_last_intervals_counts() {
        let mut lately = RecentLateness::default();
        assert_eq!(lately.allows(INTERVAL), Duration::ZERO);
        lately.note(10 * INTERVAL, 4 * INTERVAL, INTERVAL);
        lately.note(11 * INTERVAL, INTERVAL, INTERVAL);
        assert_eq!(lately.allows(49 * INTERVAL), 5 * INTERVAL);
        assert_eq!(lately.allows(50 * INTERVAL), Duration::ZERO);
        lately.note(51 * INTERVAL, INTERVAL, INTERVAL);
        assert_eq!(lately.allows(52 * INTERVAL), INTERVAL * 5 / 4);
        lately.note(53 * INTERVAL, 900 * INTERVAL, INTERVAL);
        assert_eq!(lately.allows(54 * INTERVAL), WORST * 5 / 4);
    }
}
