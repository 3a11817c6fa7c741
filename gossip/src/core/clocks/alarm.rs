//! When a clock counts as wrong, and when as good again.

use std::time::Duration;

use super::offset::Ahead;

/// Something that is reported when it has been so in a few surveys in a row.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Lasting {
    seen: u8,
    pub(super) reported: bool,
}

impl Lasting {
    const SURVEYS: u8 = 3;

    /// Returns whether it is to be reported now.
    pub(super) fn see(&mut self) -> bool {
        self.seen = (self.seen + 1).min(Self::SURVEYS);
        self.seen == Self::SURVEYS && !std::mem::replace(&mut self.reported, true)
    }

    /// Begins to count anew. What was reported stays so until it is over.
    pub(super) fn miss(&mut self) {
        self.seen = 0;
    }

    /// Returns whether it had been reported.
    pub(super) fn is_over(&mut self) -> bool {
        std::mem::take(self).reported
    }
}

/// Whether one clock is known to be wrong.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Judged {
    off: Lasting,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Turned {
    /// It is certainly too far from the cluster's time.
    Off,
    /// It is certainly near again.
    Good,
}

impl Judged {
    /// Judges a clock that is ahead of the cluster's time by this much. A clock is good again only well within the limit, so that it
    /// does not turn good and bad with each survey.
    pub(super) fn judge(&mut self, ahead: Ahead, limit: Duration) -> Option<Turned> {
        if ahead.is_beyond(limit) {
            return self.off.see().then_some(Turned::Off);
        }
        self.off.miss();
        (self.off.reported && ahead.is_within(limit * 4 / 5) && self.off.is_over()).then_some(Turned::Good)
    }

    /// Nobody can say whether the clock is wrong.
    pub(super) fn wait(&mut self) {
        self.off.miss();
    }

    pub(super) fn is_off(&self) -> bool {
        self.off.reported
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_is_off_after_three_surveys_and_good_when_it_is_near() {
        let limit = Duration::from_micros(100);
        let near = |micros: i64| Ahead { at_least: micros - 5, at_most: micros + 5 };
        let mut judged = Judged::default();
        let said: Vec<_> = [0, 120, 120, 104, 120, 120, 120, -120, 90, 79, 70, -120, 70]
            .into_iter()
            .map(|micros| judged.judge(near(micros), limit))
            .collect();
        let mut expected = [None; 13];
        (expected[6], expected[10]) = (Some(Turned::Off), Some(Turned::Good));
        assert_eq!(said, expected);
        assert!(!judged.is_off());
    }
}
