//! Estimates one neighbour's clocks from the timestamps in its heartbeats.
//!
//! `failure_detection::heartbeats` keeps one estimate for each peer, and `clocks` combines them. This
//! module depends on neither.

pub(crate) mod alarm;
pub(crate) mod drift;
pub(crate) mod offset;
pub(crate) mod send_time;

use std::time::Duration;

use self::alarm::OffsetAlarm;
use self::drift::WallDrift;
use self::offset::{ClockOffset, max_drift, micros};
use self::send_time::SendTime;

/// The measurements of the clocks of one incarnation of a neighbour. They are dropped with the
/// neighbour.
#[derive(Debug, Clone, Default)]
pub(crate) struct PeerClock {
    /// Offsets of the neighbour's `boot` clock from this node's `raw` clock, from its latest
    /// heartbeats.
    boot_offset: [Option<Sample>; Self::SAMPLES],
    next: usize,
    /// The neighbour's `boot` clock in its newest heartbeat, in microseconds.
    sent: Option<i64>,
    /// The offset of its wall clock from its `boot` clock, from its latest survey.
    wall: Option<Sample>,
    wall_drift: WallDrift,
    /// The highest rate at which that offset is expected to change.
    wall_rate: f64,
    /// Whether its wall clock is known to be wrong.
    pub(crate) alarm: OffsetAlarm,
}

/// An offset between two clocks, and the time of the measurement on this node's `raw` clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Sample {
    pub(crate) ahead: ClockOffset,
    pub(crate) at: i64,
}

impl Sample {
    pub(crate) fn offset_at(self, now: i64, drift: f64) -> ClockOffset {
        self.ahead.widened(max_drift(drift, now - self.at))
    }
}

impl PeerClock {
    /// How many samples are intersected. An older one may have had a shorter delay, and so tighter
    /// bounds. More would gain little, because drift widens the bounds of old samples, and each
    /// costs time for every heartbeat.
    const SAMPLES: usize = 4;
    /// The maximum age of a sample, in intervals. It must stay below the ten for which a neighbour
    /// guarantees a steady rate. With less, a link at the reduced rate would have few samples to
    /// intersect.
    const SAMPLE_INTERVALS_MAX: i64 = 8;
    /// The `boot` clock is sent in six bytes, so it wraps after nine years.
    const WRAP_US: i64 = 1 << 48;

    /// Drops samples that are too old for a heartbeat with this `sent_at` and `interval`. A
    /// neighbour that sends its wall clock guarantees a steady rate only for its last ten
    /// intervals, and its clocks may have been slewed before that.
    pub(crate) fn expire(&mut self, sent_at: SendTime, interval: Duration) {
        let oldest = sent_at.latest - Self::SAMPLE_INTERVALS_MAX * micros(interval);
        for sample in &mut self.boot_offset {
            sample.take_if(|sample| sample.at < oldest);
        }
    }

    /// Records a heartbeat that was sent within `sent_at`, when the neighbour's `boot` clock showed
    /// `sent`.
    pub(crate) fn record_heartbeat(&mut self, sent: Duration, sent_at: SendTime, drift: f64) {
        let mut sent = micros(sent);
        if let Some(before) = self.sent {
            // Of all readings that differ by whole wraps, the one nearest to the previous reading
            // is taken.
            let wraps = (before - sent + Self::WRAP_US / 2).div_euclid(Self::WRAP_US);
            sent += wraps * Self::WRAP_US;
        }
        self.sent = Some(sent);
        // The clock is sent in whole microseconds, rounded down.
        let ahead =
            ClockOffset { at_least: sent - sent_at.latest, at_most: sent + 1 - sent_at.earliest };
        let new = Sample { ahead, at: sent_at.earliest };
        if let Some(known) = self.boot_offset(sent_at.latest, drift)
            && known.intersect(ahead).is_none()
        {
            // One of the two clocks was stopped, or exceeded the drift limit.
            self.boot_offset = [None; Self::SAMPLES];
        }
        self.boot_offset[self.next % Self::SAMPLES] = Some(new);
        self.next = (self.next + 1) % Self::SAMPLES;
    }

    /// Records the wall clock in the newest heartbeat, which is `None` if the neighbour's clocks
    /// are not steady. Returns the size of the step if that clock was stepped since the previous
    /// survey.
    ///
    /// Until its drift is measured, it is taken to be that of this host, `own_rate`. Hosts of one
    /// kind often drift alike.
    pub(crate) fn record_wall(
        &mut self,
        wall: Option<Duration>,
        sent_at: SendTime,
        drift: f64,
        own_rate: f64,
    ) -> Option<i64> {
        let before = self.wall;
        let Some((wall, sent)) = wall.zip(self.sent) else {
            self.wall = None;
            return None;
        };
        let ahead = micros(wall) - sent;
        let unchanged_for = self.wall_drift.changed_at().map_or(0, |at| sent - at);
        self.wall_drift.record(sent, ahead, drift);
        self.wall_rate =
            if self.wall_drift.is_measured() { self.wall_drift.rate_max() } else { own_rate };
        // Both are truncated to microseconds, and are not read at the same instant.
        let ahead =
            ClockOffset { at_least: ahead - 1, at_most: ahead + 1 + offset::READ_TIME_MAX_US };
        self.wall = Some(Sample { ahead, at: sent_at.earliest });
        let before = before?;
        let by = ahead.at_least - before.ahead.at_least;
        // A change that drift can explain is no step.
        let elapsed = sent_at.latest - before.at;
        let step_min = offset::STEP_MIN_US.max(2 * max_drift(drift, elapsed));
        let drifted = max_drift(self.wall_rate, elapsed.max(unchanged_for));
        (by.abs() > step_min.max(drifted)).then_some(by)
    }

    /// By how many microseconds the wall clock may drift from the `boot` clock within `elapsed`.
    pub(crate) fn wall_drift_within(&self, elapsed: i64) -> i64 {
        if mutant!(IgnoresWallDrift) {
            return 0;
        }
        max_drift(self.wall_rate, elapsed)
    }

    /// How far the neighbour's `boot` clock is ahead of this node's `raw` clock, which shows `now`.
    fn boot_offset(&self, now: i64, drift: f64) -> Option<ClockOffset> {
        let known = self.boot_offset.iter().flatten().map(|sample| sample.offset_at(now, drift));
        // Bounds that contradict each other cannot both hold, so one of them is used alone.
        known.reduce(|a, b| a.intersect(b).unwrap_or(b))
    }

    /// How far the neighbour's wall clock is ahead of this node's `raw` clock, and the maximum age
    /// of that sample.
    pub(crate) fn wall(&self, now: i64, drift: f64) -> Option<(ClockOffset, Duration)> {
        let wall = self.wall?;
        let age = u64::try_from(now - wall.at).unwrap_or(0);
        let ahead = wall.ahead.widened(self.wall_drift_within(now - wall.at));
        Some((self.boot_offset(now, drift)?.plus(ahead), Duration::from_micros(age)))
    }

    /// Drops all samples, because this node's own clock has stood still.
    pub(crate) fn forget(&mut self) {
        self.boot_offset = [None; Self::SAMPLES];
        self.wall = None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DRIFT: f64 = 1e-3;

    fn at(ms: u64) -> Duration {
        Duration::from_millis(ms)
    }

    /// The neighbour receives a heartbeat after 1 ms and holds it for 50 ms, and its reply takes
    /// 3 ms. Its `boot` clock is 2 s ahead, and its wall clock 1,000 s.
    fn exchange(heard: &mut PeerClock, acked: u64, wall: i64) -> Option<i64> {
        let sent_at = SendTime::between(at(acked), at(50), at(acked + 54), DRIFT).expect("valid");
        heard.record_heartbeat(at(acked + 51 + 2_000), sent_at, DRIFT);
        let wall = (acked + 51 + 1_000_000).saturating_add_signed(wall);
        heard.record_wall(Some(at(wall)), sent_at, DRIFT, 0.0)
    }

    #[test]
    fn samples_from_before_a_slew_expire() {
        let mut heard = PeerClock::default();
        exchange(&mut heard, 0, 0);
        // The clock has gained 20 ms since. The reply is so slow that its bounds still overlap the
        // old ones.
        let sent_at = SendTime::between(at(2_000), at(0), at(2_100), DRIFT).expect("valid");
        heard.expire(sent_at, at(100));
        heard.record_heartbeat(at(2_001 + 2_020), sent_at, DRIFT);
        let ahead = heard.boot_offset(2_100_000, DRIFT).expect("sampled");
        assert!((ahead.at_least..=ahead.at_most).contains(&2_020_000), "{ahead:?}");
    }

    #[test]
    fn the_bounds_contain_the_true_offset_despite_asymmetric_delays() {
        let mut heard = PeerClock::default();
        assert_eq!(heard.wall(0, DRIFT), None);
        assert_eq!(exchange(&mut heard, 100, 0), None);
        let (ahead, age) = heard.wall(micros(at(154)), DRIFT).expect("sampled");
        assert!(ahead.at_least <= 1_000_000_000 && ahead.at_most >= 1_000_000_000, "{ahead:?}");
        // The width is the round trip, plus drift, plus the time to read two clocks.
        assert!(
            ahead.width() >= at(4) && ahead.width() < at(4) + Duration::from_micros(150),
            "{ahead:?}"
        );
        assert!(age >= at(3) && age < at(5), "{age:?}");
        let later = heard.wall(micros(at(10_154)), DRIFT).expect("an old sample still counts").0;
        assert!(later.width() >= ahead.width() + at(20));
    }

    #[test]
    fn a_stepped_clock_takes_effect_at_once_and_is_reported() {
        let mut heard = PeerClock::default();
        exchange(&mut heard, 100, 0);
        assert_eq!(exchange(&mut heard, 200, 0), None);
        assert_eq!(exchange(&mut heard, 300, -1_000), Some(-1_000_000));
        let (ahead, _) = heard.wall(micros(at(354)), DRIFT).expect("sampled");
        assert!(ahead.at_least <= 999_000_000 && ahead.at_most >= 999_000_000);
        assert_eq!(exchange(&mut heard, 400, -1_000), None);
        let sent_at = SendTime::between(at(500), at(0), at(500), DRIFT).expect("valid");
        heard.record_wall(None, sent_at, DRIFT, 0.0);
        assert_eq!(heard.wall(micros(at(500)), DRIFT), None, "the neighbour sent no wall clock");
    }

    /// The `boot` clock wraps after nine years, which must not change either offset.
    #[test]
    fn a_wrap_of_the_boot_clock_changes_no_offset() {
        let mut heard = PeerClock::default();
        let wraps = Duration::from_micros(PeerClock::WRAP_US as u64);
        for (acked, sent) in [(0, wraps - at(50)), (100, at(50)), (200, at(150))] {
            let sent_at = SendTime::between(at(acked), at(0), at(acked + 1), DRIFT).expect("valid");
            heard.record_heartbeat(sent, sent_at, DRIFT);
            assert_eq!(heard.record_wall(Some(at(9_000_000 + acked)), sent_at, DRIFT, 0.0), None);
            let (ahead, _) = heard.wall(micros(at(acked + 1)), DRIFT).expect("sampled");
            assert!(
                ahead.at_least <= 9_000_000_000 && ahead.at_most >= 9_000_000_000 - 1_000,
                "{ahead:?}"
            );
        }
    }

    /// After a machine was frozen, new samples contradict the old ones.
    #[test]
    fn contradicted_samples_are_dropped() {
        let mut heard = PeerClock::default();
        exchange(&mut heard, 100, 0);
        let sent_at = SendTime::between(at(9_000), at(0), at(9_001), DRIFT).expect("valid");
        heard.record_heartbeat(at(2_300), sent_at, DRIFT);
        let boot_offset = heard.boot_offset(sent_at.latest, DRIFT).expect("sampled");
        assert!(boot_offset.at_most <= -6_700_000 + 2_000, "{boot_offset:?}");
        assert_eq!(
            SendTime::between(at(9_000), at(5), at(9_001), DRIFT),
            None,
            "held for longer than the round trip"
        );
    }
}
