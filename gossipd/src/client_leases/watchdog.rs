//! The time within which a holder has to check its lease. This only decides: it reads no clock.

use std::time::Duration;

use crate::clock::Moment;

#[derive(Debug, Clone, Copy)]
pub(super) struct Watchdog {
    /// The longest time between two checks.
    period: Duration,
    deadline: Moment,
}

impl Watchdog {
    pub(super) fn start(period: Duration, now: Moment) -> Self {
        Self { period, deadline: now.plus(period) }
    }

    /// A watchdog that has expired under the previous agent.
    pub(super) fn expired(period: Duration) -> Self {
        Self { period, deadline: Moment::default() }
    }

    pub(super) fn period(&self) -> Duration {
        self.period
    }

    /// The time until it expires. Once that is zero, it stays zero.
    pub(super) fn left(&self, now: Moment) -> Duration {
        self.deadline.until_first(now)
    }

    /// Notes a check. A late one counts for nothing, because the holder is being ended by then.
    pub(super) fn feed(&mut self, now: Moment) {
        if !self.left(now).is_zero() {
            self.deadline = now.plus(self.period);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: u64) -> Moment {
        Moment::default().plus(Duration::from_secs(seconds))
    }

    #[test]
    fn only_a_check_in_time_postpones_the_expiry() {
        let mut watchdog = Watchdog::start(Duration::from_secs(10), at(0));
        watchdog.feed(at(9));
        assert_eq!(watchdog.left(at(18)), Duration::from_secs(1));
        watchdog.feed(at(19));
        assert_eq!(watchdog.left(at(19)), Duration::ZERO);
    }
}
