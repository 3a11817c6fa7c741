//! What heartbeats say about one neighbour's clocks.

use std::time::Duration;

use super::alarm::Judged;
use super::offset::{Ahead, drifted, micros};
use super::send_time::Written;

/// What this node knows of the clocks of one life of a neighbour. It goes with the neighbour: the dead have no clock.
#[derive(Debug, Clone, Default)]
pub(in crate::core) struct Heard {
    /// The neighbour's running clock against this node's `raw` one, by its latest heartbeats.
    running: [Option<Measured>; Self::KEPT],
    next: usize,
    /// What its running clock showed in the newest heartbeat, in microseconds.
    sent: Option<i64>,
    /// Its wall clock against its running one, by its latest survey.
    wall: Option<Measured>,
    /// Whether it is known to be wrong.
    pub(super) judged: Judged,
}

/// How far one clock was ahead of another, and when that was so, on this node's `raw` clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Measured {
    pub(super) ahead: Ahead,
    pub(super) at: i64,
}

impl Measured {
    pub(super) fn by(self, now: i64, drift: f64) -> Ahead {
        self.ahead.widened(drifted(drift, now - self.at))
    }
}

impl Heard {
    /// So many heartbeats count together. The delay of one may have been shorter than that of the next.
    const KEPT: usize = 4;
    /// In intervals: how far apart they may be.
    const KEPT_FOR: i64 = 8;
    /// Running clocks are sent in six bytes, and begin anew after nine years.
    const WRAPS: i64 = 1 << 48;

    /// Forgets what was measured too long before a heartbeat that was `written` by a neighbour with this interval. If that one tells the
    /// time, its clocks have run well for ten intervals. Before, they may have been slewed.
    pub(super) fn expire(&mut self, written: Written, interval: Duration) {
        let oldest = written.latest - Self::KEPT_FOR * micros(interval);
        for measured in &mut self.running {
            measured.take_if(|measured| measured.at < oldest);
        }
    }

    /// Takes a heartbeat: what the neighbour's running clock showed when it was `written`.
    pub(super) fn beat(&mut self, sent: Duration, written: Written, drift: f64) {
        let mut sent = micros(sent);
        if let Some(before) = self.sent {
            let turns = (before - sent + Self::WRAPS / 2).div_euclid(Self::WRAPS);
            sent += turns * Self::WRAPS;
        }
        self.sent = Some(sent);
        // The clock is sent in whole microseconds, rounded down.
        let ahead = Ahead { at_least: sent - written.latest, at_most: sent + 1 - written.earliest };
        let new = Measured { ahead, at: written.earliest };
        if self.running(written.latest, drift).is_some_and(|known| known.common(ahead).is_none()) {
            // One of the two clocks was stopped, or ran faster than any should.
            self.running = [None; Self::KEPT];
        }
        self.running[self.next % Self::KEPT] = Some(new);
        self.next = (self.next + 1) % Self::KEPT;
    }

    /// Takes what the newest heartbeat says about the neighbour's wall clock, if it has one to be relied on. Returns by how much
    /// that was set since the survey before, if it was.
    pub(super) fn survey(&mut self, wall: Option<Duration>, written: Written, drift: f64) -> Option<i64> {
        let before = self.wall;
        let Some((wall, sent)) = wall.zip(self.sent) else {
            self.wall = None;
            return None;
        };
        let ahead = micros(wall) - sent;
        // Both are cut to microseconds, and are read one after the other.
        let ahead = Ahead { at_least: ahead - 1, at_most: ahead + 1 + super::READING };
        self.wall = Some(Measured { ahead, at: written.earliest });
        let before = before?;
        let by = ahead.at_least - before.ahead.at_least;
        let still = super::STEP.max(2 * drifted(drift, written.latest - before.at));
        (by.abs() > still).then_some(by)
    }

    /// How far the neighbour's running clock is ahead of this node's `raw` one, which shows `now`.
    fn running(&self, now: i64, drift: f64) -> Option<Ahead> {
        let known = self.running.iter().flatten().map(|measured| measured.by(now, drift));
        known.reduce(|a, b| a.common(b).unwrap_or(b))
    }

    /// How far the neighbour's wall clock is ahead of this node's `raw` one, and how long ago it may last have said so.
    pub(super) fn wall(&self, now: i64, drift: f64) -> Option<(Ahead, Duration)> {
        let wall = self.wall?;
        let age = u64::try_from(now - wall.at).unwrap_or(0);
        Some((self.running(now, drift)?.plus(wall.ahead), Duration::from_micros(age)))
    }

    /// Forgets what was measured: this node's own clock has stood still.
    pub(super) fn forget(&mut self) {
        (self.running, self.wall) = ([None; Self::KEPT], None);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DRIFT: f64 = 1e-3;

    fn at(ms: u64) -> Duration {
        Duration::from_millis(ms)
    }

    /// The neighbour got a heartbeat 1 ms after it was sent, held it for 50 ms, and its answer took 3 ms. Its running clock is 2 s ahead,
    /// its wall clock 1,000 s.
    fn exchange(heard: &mut Heard, asked: u64, wall: i64) -> Option<i64> {
        let written = Written::between(at(asked), at(50), at(asked + 54), DRIFT).expect("it is possible");
        heard.beat(at(asked + 51 + 2_000), written, DRIFT);
        let wall = (asked + 51 + 1_000_000).saturating_add_signed(wall);
        heard.survey(Some(at(wall)), written, DRIFT)
    }

    #[test]
    fn what_was_measured_before_a_clock_was_slewed_is_forgotten() {
        let mut heard = Heard::default();
        exchange(&mut heard, 0, 0);
        // The clock has gained 20 ms since. The answer is so slow that this contradicts nothing.
        let written = Written::between(at(2_000), at(0), at(2_100), DRIFT).expect("it is possible");
        heard.expire(written, at(100));
        heard.beat(at(2_001 + 2_020), written, DRIFT);
        let ahead = heard.running(2_100_000, DRIFT).expect("it was heard");
        assert!((ahead.at_least..=ahead.at_most).contains(&2_020_000), "{ahead:?}");
    }

    #[test]
    fn the_truth_is_inside_whatever_the_two_ways_take() {
        let mut heard = Heard::default();
        assert_eq!(heard.wall(0, DRIFT), None);
        assert_eq!(exchange(&mut heard, 100, 0), None);
        let (ahead, age) = heard.wall(micros(at(154)), DRIFT).expect("it was heard");
        assert!(ahead.at_least <= 1_000_000_000 && ahead.at_most >= 1_000_000_000, "{ahead:?}");
        // Both ways together, the rates, and reading two clocks.
        assert!(ahead.width() >= at(4) && ahead.width() < at(4) + Duration::from_micros(150), "{ahead:?}");
        assert!(age >= at(3) && age < at(5), "{age:?}");
        let later = heard.wall(micros(at(10_154)), DRIFT).expect("it is old").0;
        assert!(later.width() >= ahead.width() + at(20));
    }

    #[test]
    fn a_clock_that_was_set_is_believed_at_once_and_reported() {
        let mut heard = Heard::default();
        exchange(&mut heard, 100, 0);
        assert_eq!(exchange(&mut heard, 200, 0), None);
        assert_eq!(exchange(&mut heard, 300, -1_000), Some(-1_000_000));
        let (ahead, _) = heard.wall(micros(at(354)), DRIFT).expect("it was heard");
        assert!(ahead.at_least <= 999_000_000 && ahead.at_most >= 999_000_000);
        assert_eq!(exchange(&mut heard, 400, -1_000), None);
        let written = Written::between(at(500), at(0), at(500), DRIFT).expect("it is possible");
        heard.survey(None, written, DRIFT);
        assert_eq!(heard.wall(micros(at(500)), DRIFT), None, "it has none to be relied on");
    }

    /// After nine years the running clock begins anew. Neither its place nor the wall clock's seems to change.
    #[test]
    fn a_running_clock_that_begins_anew_is_followed() {
        let mut heard = Heard::default();
        let wraps = Duration::from_micros(Heard::WRAPS as u64);
        for (asked, sent) in [(0, wraps - at(50)), (100, at(50)), (200, at(150))] {
            let written = Written::between(at(asked), at(0), at(asked + 1), DRIFT).expect("it is possible");
            heard.beat(sent, written, DRIFT);
            assert_eq!(heard.survey(Some(at(9_000_000 + asked)), written, DRIFT), None);
            let (ahead, _) = heard.wall(micros(at(asked + 1)), DRIFT).expect("it was heard");
            assert!(ahead.at_least <= 9_000_000_000 && ahead.at_most >= 9_000_000_000 - 1_000, "{ahead:?}");
        }
    }

    /// A machine that was frozen: what was known of its clocks contradicts what is heard now.
    #[test]
    fn what_is_contradicted_is_forgotten() {
        let mut heard = Heard::default();
        exchange(&mut heard, 100, 0);
        let written = Written::between(at(9_000), at(0), at(9_001), DRIFT).expect("it is possible");
        heard.beat(at(2_300), written, DRIFT);
        let running = heard.running(written.latest, DRIFT).expect("it was heard");
        assert!(running.at_most <= -6_700_000 + 2_000, "{running:?}");
        assert_eq!(Written::between(at(9_000), at(5), at(9_001), DRIFT), None, "held before it came");
    }
}
