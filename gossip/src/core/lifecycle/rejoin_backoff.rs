//! Exponential backoff for rejoining after an eviction.
//!
//! A node normally rejoins at once. But one that few peers hear would be evicted again and again,
//! at the cost of a decision each time, so the delay doubles after each incarnation that was never
//! healthy.

use std::time::Duration;

use super::RejoinReason;

/// The delay before a node rejoins. Use one value for all incarnations of a process, unless you
/// call [`Node::poll_rejoin`](crate::core::Node::poll_rejoin), which has its own.
///
/// ```
/// use std::time::Duration;
/// use gossip::core::{RejoinBackoff, RejoinReason};
///
/// let (mut backoff, dead) = (RejoinBackoff::default(), RejoinReason::Evicted { epoch: None });
/// let waits: Vec<u64> = (0..4).map(|_| backoff.wait(dead).as_secs()).collect();
/// assert_eq!(waits, [0, 5, 10, 20]);
/// backoff.note(Duration::ZERO, true);
/// assert_eq!(backoff.wait(dead).as_secs(), 0, "that incarnation was healthy");
/// ```
#[derive(Debug, Clone, Default)]
pub struct RejoinBackoff {
    /// The number of incarnations that ended without ever being healthy, since the last reset.
    failures: u32,
    /// Since when the current incarnation has been healthy.
    healthy: Option<Duration>,
    was_healthy: bool,
    /// The times of the first and the last call of `note` in this incarnation.
    noted: Option<(Duration, Duration)>,
}

impl RejoinBackoff {
    /// The first delay. It is several default lease lengths, so that the delay
    /// and not the eviction sets the pace.
    const DELAY_MIN: Duration = Duration::from_secs(5);
    /// The longest delay. With less, a broken node costs more decisions. With more, a repaired one
    /// stays out for longer.
    const DELAY_MAX: Duration = Duration::from_mins(5);
    /// An incarnation that merely started too low is refused within this time. With less, a slow
    /// refusal would count as an eviction. With more, a quick eviction would escape the backoff.
    const REFUSAL_TIME_MAX: Duration = Duration::from_secs(1);
    /// The backoff is reset after the node has been healthy for this long. It is twice the longest
    /// delay, so that a node that keeps flapping does not start from the shortest again.
    const RESET_AFTER: Duration = Duration::from_mins(10);
    /// Keeps the doubling from overflowing. The longest delay is reached well before.
    const FAILURES_MAX: u32 = 16;

    /// Records whether the node [is healthy](crate::core::Node::is_well) at `now`. Call it after
    /// every input.
    pub fn note(&mut self, now: Duration, healthy: bool) {
        let (first, _) = self.noted.unwrap_or((now, now));
        self.noted = Some((first, now));
        if !healthy {
            self.healthy = None;
            return;
        }
        self.was_healthy = true;
        let since = *self.healthy.get_or_insert(now);
        if now >= since + Self::RESET_AFTER {
            self.failures = 0;
        }
    }

    /// Ends the current incarnation, and returns the delay before the next one.
    pub fn wait(&mut self, why: RejoinReason) -> Duration {
        let was_healthy = std::mem::take(&mut self.was_healthy);
        self.healthy = None;
        let lasted =
            self.noted.take().map_or(Duration::ZERO, |(first, last)| last.saturating_sub(first));
        // A node that also receives little may learn of its eviction only from a refusal of its
        // incarnation.
        let declared_dead = match why {
            RejoinReason::Evicted { .. } => true,
            RejoinReason::TooLow => lasted > Self::REFUSAL_TIME_MAX,
            _ => false,
        };
        if was_healthy || !declared_dead {
            return Duration::ZERO;
        }
        self.failures = (self.failures + 1).min(Self::FAILURES_MAX);
        match self.failures {
            // A single failure may be chance.
            1 => Duration::ZERO,
            failures => (Self::DELAY_MIN * (1 << (failures - 2))).min(Self::DELAY_MAX),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DEAD: RejoinReason = RejoinReason::Evicted { epoch: None };

    #[test]
    fn the_delay_doubles_up_to_five_minutes_and_resets_after_ten_healthy_ones() {
        let mut backoff = RejoinBackoff::default();
        let waits: Vec<u64> = (0..10).map(|_| backoff.wait(DEAD).as_secs()).collect();
        assert_eq!(waits, [0, 5, 10, 20, 40, 80, 160, 300, 300, 300]);
        // A briefly healthy incarnation rejoins at once, but does not reset the backoff.
        let minute = Duration::from_mins(1);
        backoff.note(minute, true);
        assert_eq!(backoff.wait(DEAD), Duration::ZERO);
        assert_eq!(backoff.wait(DEAD).as_secs(), 300);
        for minutes in 2..=12 {
            backoff.note(minutes * minute, true);
        }
        backoff.wait(DEAD);
        assert_eq!([backoff.wait(DEAD), backoff.wait(DEAD)].map(|wait| wait.as_secs()), [0, 5]);
    }

    #[test]
    fn a_node_evicted_before_its_first_view_backs_off_too() {
        let mut backoff = RejoinBackoff::default();
        let mut run = |number: u64| {
            for second in 0..3 {
                backoff.note(Duration::from_secs(10 * number + second), false);
            }
            backoff.wait(RejoinReason::TooLow).as_secs()
        };
        assert_eq!([run(1), run(2), run(3)], [0, 5, 10]);
    }

    #[test]
    fn a_node_refused_at_startup_does_not_back_off() {
        let mut backoff = RejoinBackoff::default();
        for why in [
            RejoinReason::TooLow,
            RejoinReason::BelowLowWaterMark,
            RejoinReason::RolledBack,
            RejoinReason::TooLow,
        ] {
            assert_eq!(backoff.wait(why), Duration::ZERO);
        }
    }
}
