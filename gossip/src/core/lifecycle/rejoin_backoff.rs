//! When a node that was declared dead comes back.
//!
//! Usually at once. But a node that hardly anybody hears would come and go for ever, and each time all others would have to decide
//! about it. So it waits twice as long after each life in which it was never well.

use std::time::Duration;

use super::Why;

/// Decides how long to wait before the next life. One value serves all lives of a process.
///
/// ```
/// use std::time::Duration;
/// use gossip::core::{Comebacks, Why};
///
/// let (mut comebacks, dead) = (Comebacks::default(), Why::Evicted { epoch: None });
/// let waits: Vec<u64> = (0..4).map(|_| comebacks.wait(dead).as_secs()).collect();
/// assert_eq!(waits, [0, 5, 10, 20]);
/// comebacks.note(Duration::ZERO, true);
/// assert_eq!(comebacks.wait(dead).as_secs(), 0, "that life was well");
/// ```
#[derive(Debug, Clone, Default)]
pub struct Comebacks {
    /// How many lives have ended in a row without having been well.
    vain: u32,
    /// Since when the present life has been well.
    well: Option<Duration>,
    /// Whether it ever was.
    was_well: bool,
    /// When it was first and last taken note of.
    seen: Option<(Duration, Duration)>,
}

impl Comebacks {
    const FIRST: Duration = Duration::from_secs(5);
    const LONGEST: Duration = Duration::from_secs(300);
    /// A life that has merely begun too low is told so sooner than that.
    const YOUNG: Duration = Duration::from_secs(1);
    /// After so long, all earlier lives are forgotten.
    const SETTLED: Duration = Duration::from_secs(600);

    /// Takes note of whether the node [is well](crate::core::Node::is_well) at `now`. Call it as often as anything happens.
    pub fn note(&mut self, now: Duration, well: bool) {
        self.seen = Some((self.seen.map_or(now, |(first, _)| first), now));
        if !well {
            self.well = None;
            return;
        }
        self.was_well = true;
        if now >= *self.well.get_or_insert(now) + Self::SETTLED {
            self.vain = 0;
        }
    }

    /// The present life is over. Returns how long to wait before the next one.
    pub fn wait(&mut self, why: Why) -> Duration {
        let was_well = std::mem::take(&mut self.was_well);
        self.well = None;
        let lasted = self.seen.take().map_or(Duration::ZERO, |(first, last)| last.saturating_sub(first));
        // Whoever hardly hears the others either may only be told that its incarnation is over.
        let declared_dead = match why {
            Why::Evicted { .. } => true,
            Why::TooLow => lasted > Self::YOUNG,
            _ => false,
        };
        if was_well || !declared_dead {
            return Duration::ZERO;
        }
        self.vain = (self.vain + 1).min(16);
        match self.vain {
            1 => Duration::ZERO,
            vain => (Self::FIRST * (1 << (vain - 2))).min(Self::LONGEST),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DEAD: Why = Why::Evicted { epoch: None };

    #[test]
    fn the_wait_doubles_up_to_five_minutes_and_starts_anew_after_ten_in_quorum() {
        let mut comebacks = Comebacks::default();
        let waits: Vec<u64> = (0..10).map(|_| comebacks.wait(DEAD).as_secs()).collect();
        assert_eq!(waits, [0, 5, 10, 20, 40, 80, 160, 300, 300, 300]);
        // A life that was well for a moment comes back at once, but the next vain one waits as long as before.
        let minute = Duration::from_secs(60);
        comebacks.note(minute, true);
        assert_eq!(comebacks.wait(DEAD), Duration::ZERO);
        assert_eq!(comebacks.wait(DEAD).as_secs(), 300);
        for minutes in 2..=12 {
            comebacks.note(minutes * minute, true);
        }
        comebacks.wait(DEAD);
        assert_eq!([comebacks.wait(DEAD), comebacks.wait(DEAD)].map(|wait| wait.as_secs()), [0, 5]);
    }

    #[test]
    fn who_was_dead_before_it_knew_any_view_waits_too() {
        let mut comebacks = Comebacks::default();
        let mut instance = |number: u64| {
            for second in 0..3 {
                comebacks.note(Duration::from_secs(10 * number + second), false);
            }
            comebacks.wait(Why::TooLow).as_secs()
        };
        assert_eq!([instance(1), instance(2), instance(3)], [0, 5, 10]);
    }

    #[test]
    fn who_merely_began_too_low_does_not_wait() {
        let mut comebacks = Comebacks::default();
        for why in [Why::TooLow, Why::BelowFloor, Why::Rewound, Why::TooLow] {
            assert_eq!(comebacks.wait(why), Duration::ZERO);
        }
    }
}
