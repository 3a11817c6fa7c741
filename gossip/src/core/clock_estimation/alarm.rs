//! Decides when to report a clock as wrong, and as good again, with debouncing and hysteresis.

use std::time::Duration;

use super::offset::ClockOffset;

/// Reports a condition once it has held in several consecutive surveys.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Debounce {
    surveys: u8,
    pub(crate) reported: bool,
}

impl Debounce {
    /// After a clock is stepped, nodes learn of it in different surveys, so one or two could blame
    /// the wrong clock. More only delay the report.
    const SURVEYS: u8 = 3;

    /// Counts a survey in which the condition holds. Returns whether to report it now.
    pub(crate) fn observe(&mut self) -> bool {
        self.surveys = (self.surveys + 1).min(Self::SURVEYS);
        if self.surveys < Self::SURVEYS || self.reported {
            return false;
        }
        self.reported = true;
        true
    }

    /// Restarts the count. A condition that was reported stays reported until
    /// [`clear`](Self::clear).
    pub(crate) fn restart(&mut self) {
        self.surveys = 0;
    }

    /// Ends the condition. Returns whether it had been reported.
    pub(crate) fn clear(&mut self) -> bool {
        std::mem::take(self).reported
    }
}

/// Whether one clock is known to be wrong.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct OffsetAlarm {
    off: Debounce,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AlarmChange {
    /// The clock is certainly too far from the cluster time.
    Off,
    /// The clock is certainly within the limit again.
    Good,
}

impl OffsetAlarm {
    /// Checks a clock's offset from the cluster time. To avoid flapping, a wrong clock recovers
    /// only within four fifths of the limit.
    pub(crate) fn check(&mut self, ahead: ClockOffset, limit: Duration) -> Option<AlarmChange> {
        if ahead.is_beyond(limit) {
            let is_due = self.off.observe();
            return is_due.then_some(AlarmChange::Off);
        }
        self.off.restart();
        if self.off.reported && ahead.is_within(limit * 4 / 5) {
            self.off.clear();
            return Some(AlarmChange::Good);
        }
        None
    }

    /// Records a survey in which the clock could not be checked.
    pub(crate) fn skip(&mut self) {
        self.off.restart();
    }

    pub(crate) fn is_off(&self) -> bool {
        self.off.reported
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_is_off_after_three_surveys_and_good_well_within_the_limit() {
        let limit = Duration::from_micros(100);
        let near = |micros: i64| ClockOffset { at_least: micros - 5, at_most: micros + 5 };
        let mut alarm = OffsetAlarm::default();
        let changes: Vec<_> = [0, 120, 120, 104, 120, 120, 120, -120, 90, 79, 70, -120, 70]
            .into_iter()
            .map(|micros| alarm.check(near(micros), limit))
            .collect();
        let mut expected = [None; 13];
        (expected[6], expected[10]) = (Some(AlarmChange::Off), Some(AlarmChange::Good));
        assert_eq!(changes, expected);
        assert!(!alarm.is_off());
    }
}
