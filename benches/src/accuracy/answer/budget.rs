//! The rate of false suspicions that a user accepts.

use std::ops::Range;
use std::str::FromStr;
use std::time::Duration;

use crate::accuracy::replay::Replay;

/// An accepted rate of false suspicions.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Budget {
    /// So many for each heartbeat or response that arrives.
    PerHeartbeat(f64),
    /// So many in a second.
    PerSecond(f64),
}

impl Budget {
    /// What the default threshold stands for.
    pub const DEFAULT: Self = Self::PerHeartbeat(1e-5);

    /// How many false suspicions it allows in these gaps.
    pub fn allowed(self, replay: &Replay, gaps: Range<usize>) -> f64 {
        let length_ns =
            replay.arrivals[gaps.end].received_ns - replay.arrivals[gaps.start].received_ns;
        self.allowed_in(gaps.len(), Duration::from_nanos(length_ns))
    }

    /// How many mistakes it allows among so many heartbeats or responses, which took so long.
    pub fn allowed_in(self, count: usize, length: Duration) -> f64 {
        let allowed = match self {
            Self::PerHeartbeat(rate) => rate * count as f64,
            Self::PerSecond(rate) => rate * length.as_nanos() as f64 / 1e9,
        };
        // The rounding error of the product must not lose a whole one.
        allowed * (1.0 + 1e-12)
    }

    /// The mean time between two false suspicions that it allows on this link, in seconds.
    pub fn period(self, replay: &Replay) -> f64 {
        replay.judged_length() / self.allowed(replay, replay.gaps())
    }

    /// The threshold that stands for it, rounded up to a tenth. `gossip` accepts none below 1.
    pub fn threshold(self, interval: Duration) -> f64 {
        let per_heartbeat = match self {
            Self::PerHeartbeat(rate) => rate,
            Self::PerSecond(rate) => rate * interval.as_secs_f64(),
        };
        ((-10.0 * per_heartbeat.log10() - 1e-9).ceil() / 10.0).max(1.0)
    }
}

impl FromStr for Budget {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let budget = match text.split_once('/') {
            Some((count, time)) => per_second(count.trim(), time.trim()).map(Self::PerSecond),
            None => {
                text.parse().ok().filter(|rate| (1e-9..=0.5).contains(rate)).map(Self::PerHeartbeat)
            }
        };
        budget.ok_or(
            "give mistakes per time, from 1/year to 1/second, such as 1/hour or 2/day; or \
             per heartbeat or request, between 1e-9 and 0.5, such as 1e-4",
        )
    }
}

/// Reads a count in a time such as `hour` or `10min`.
fn per_second(count: &str, time: &str) -> Option<f64> {
    let one = if time.starts_with(char::is_alphabetic) { "1" } else { "" };
    let time = humantime::parse_duration(&format!("{one}{time}")).ok()?;
    let rate = count.parse::<f64>().ok()? / time.as_secs_f64();
    (1.0 / (366.0 * 86_400.0)..=1.0).contains(&rate).then_some(rate)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_budget_gives_a_threshold() {
        for (text, threshold) in [
            ("1e-4", 4.0),
            ("0.5", 1.0),
            ("1/hour", 4.6),
            ("1/day", 6.0),
            ("6/10min", 3.0),
            ("1/year", 8.5),
        ] {
            let budget: Budget = text.parse().unwrap();
            assert_eq!(budget.threshold(Duration::from_millis(100)), threshold, "{text}");
        }
        assert_eq!(
            Budget::DEFAULT.threshold(Duration::from_secs(1)),
            crate::accuracy::ours::THRESHOLD
        );
    }

    #[test]
    fn budgets_out_of_range_are_refused() {
        for text in ["0", "-1", "1", "nan", "x", "0/day", "nan/day", "1/", "1/0s", "1/1000", "1/ms"]
        {
            assert!(text.parse::<Budget>().unwrap_err().contains("between 1e-9 and 0.5"), "{text}");
        }
    }
}
