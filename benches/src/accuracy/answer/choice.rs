//! The one rule by which a timeout is advised for the clients of a server, and for requests.
//!
//! It takes the fastest setting that stays within the budget with a margin, and prefers a fixed
//! timeout unless ours is clearly faster. Neither the measured thresholds nor the meaning of
//! "clearly" depend on the budget, so a stricter budget never gives a less accurate setting.

use std::time::Duration;

use super::settings::round_up;

/// Timeouts within this factor are equally good.
const ALIKE: f64 = 1.1;
/// A difference of fewer mistakes may be chance. So may three standard deviations more.
const DIFFERENCE_MIN: f64 = 10.0;

/// What one setting did after the warm-up.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Row {
    /// The threshold, or `None` for a fixed timeout.
    pub threshold: Option<f64>,
    /// The mean timeout in seconds.
    pub timeout: f64,
    /// The false suspicions, or the cancelled requests.
    pub mistakes: u64,
}

/// How long a timeout had to wait for each heartbeat or response. This scores any fixed timeout
/// without a replay.
#[derive(Debug, Clone)]
pub struct Waits {
    longest_first_ns: Vec<u64>,
}

impl Waits {
    /// A timeout of exactly the length of a wait is long enough for it.
    pub fn new(waits_ns: impl Iterator<Item = u64>) -> Self {
        let mut longest_first_ns = Vec::from_iter(waits_ns);
        longest_first_ns.sort_unstable_by(|a, b| b.cmp(a));
        Self { longest_first_ns }
    }

    /// How many there are.
    pub fn count(&self) -> usize {
        self.longest_first_ns.len()
    }

    /// What a fixed timeout did.
    pub fn fixed(&self, timeout: Duration) -> Row {
        let longer =
            self.longest_first_ns.partition_point(|ns| Duration::from_nanos(*ns) > timeout);
        Row { threshold: None, timeout: timeout.as_secs_f64(), mistakes: longer as u64 }
    }

    /// The mistakes of a fixed timeout that is as long as a mean timeout in seconds.
    pub fn mistakes_at(&self, timeout: f64) -> u64 {
        self.fixed(Duration::try_from_secs_f64(timeout).unwrap_or(Duration::MAX)).mistakes
    }

    /// The shortest fixed timeout that makes at most so many mistakes.
    pub fn needed(&self, mistakes: u64) -> Duration {
        Duration::from_nanos(self.longest_first_ns.get(mistakes as usize).copied().unwrap_or(0))
    }
}

/// What the user asks of a timeout.
#[derive(Debug, Clone, Copy)]
pub struct Goal {
    /// How many mistakes the budget allows after the warm-up.
    pub allowed: f64,
    /// Whether the user has given no budget.
    pub is_default: bool,
    /// The timeout that is in use.
    pub present: Option<Duration>,
    /// No fixed timeout is shorter.
    pub shortest: Duration,
}

impl Goal {
    /// The most mistakes that stay two standard deviations below the budget, so that the next log
    /// is likely to keep it too. This is the largest n with n + 2√n ≤ `allowed`.
    pub fn target(&self) -> u64 {
        ((self.allowed + 1.0).sqrt() - 1.0).powi(2) as u64
    }

    /// The shortest round timeout that makes at most so many mistakes.
    pub fn fixed_for(&self, mistakes: u64, waits: &Waits) -> Row {
        waits.fixed(round_up(waits.needed(mistakes)).max(self.shortest))
    }
}

/// The advised setting, and those with which it is compared.
#[derive(Debug, Clone, Copy)]
pub struct Choice {
    /// What was asked for.
    pub goal: Goal,
    /// The setting to use.
    pub advised: Row,
    /// The best fixed timeout, with its margin. It is the advice unless that has a threshold.
    pub fixed: Duration,
    /// The longest wait for which that timeout must be enough.
    pub needed: Duration,
    /// The fastest setting of the other kind that is as accurate as the advice.
    pub other: Option<Row>,
    /// What the present timeout did.
    pub present: Option<Row>,
}

impl Choice {
    /// `ours` has a row for each threshold. `with_margin` lengthens a fixed timeout that was just
    /// enough in hindsight.
    pub fn new(
        goal: Goal,
        ours: &[Row],
        waits: &Waits,
        with_margin: impl Fn(Duration) -> Duration,
    ) -> Self {
        let target = goal.target();
        let needed = waits.needed(target);
        let mut fixed = round_up(with_margin(needed)).max(goal.shortest);
        // The present timeout was not chosen in hindsight, so it needs no margin.
        if let Some(present) = goal.present
            && (needed.max(goal.shortest)..fixed).contains(&present)
        {
            fixed = present;
        }
        let winners = ours.iter().filter(|row| {
            row.mistakes <= target
                && row.timeout <= fixed.as_secs_f64()
                && is_clearly_faster(row, waits)
        });
        let advised = fastest(winners).unwrap_or(waits.fixed(fixed));
        let other = match advised.threshold {
            Some(_) => Some(goal.fixed_for(advised.mistakes, waits)),
            None => fastest(ours.iter().filter(|row| row.mistakes <= advised.mistakes)),
        };
        let present = goal.present.map(|timeout| waits.fixed(timeout));
        Self { goal, advised, fixed, needed, other, present }
    }
}

fn fastest<'a>(rows: impl Iterator<Item = &'a Row>) -> Option<Row> {
    rows.min_by(|a, b| a.timeout.total_cmp(&b.timeout)).copied()
}

/// Whether a threshold beats every fixed timeout that is as accurate, and not just by chance.
fn is_clearly_faster(row: &Row, waits: &Waits) -> bool {
    let more_mistakes = waits.mistakes_at(row.timeout).saturating_sub(row.mistakes);
    let by_chance = DIFFERENCE_MIN + 3.0 * (2.0 * row.mistakes as f64).sqrt();
    ALIKE * row.timeout < waits.needed(row.mistakes).as_secs_f64()
        && more_mistakes as f64 >= by_chance
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_threshold_that_is_as_fast_and_far_more_accurate_wins() {
        let waits_ns = [(1_000_000_000, 10_000), (2_000_000_000, 500), (5_000_000_000, 150)];
        let waits = Waits::new(waits_ns.into_iter().flat_map(|(ns, count)| vec![ns; count]));
        let goal =
            Goal { allowed: 200.0, is_default: false, present: None, shortest: Duration::ZERO };
        let ours = Row { threshold: Some(2.0), timeout: 2.45, mistakes: 22 };
        let choice = Choice::new(goal, &[ours], &waits, |needed| needed + needed / 4);
        assert_eq!(choice.advised, ours);
    }
}
