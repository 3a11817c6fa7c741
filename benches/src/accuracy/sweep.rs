//! Runs one detector on one trace, at many settings of its knob.

use rayon::prelude::*;

use crate::accuracy::detector::{Detector, Spec};
use crate::accuracy::qos::{Gap, Tally};
use crate::accuracy::replay::Replay;
use crate::accuracy::timeline;

/// Returns the results at each of the `knobs`.
pub fn run(spec: &Spec, replay: &Replay, knobs: &[f64]) -> Vec<Tally> {
    let levels: Vec<f64> = knobs.iter().map(|knob| (spec.knob.level)(*knob)).collect();
    let build = |knob: f64| (spec.build)(&replay.link, knob);
    if !spec.feedback {
        return at_levels(&mut *build(spec.knob.default), replay, &levels);
    }
    let one = |(knob, level): (&f64, f64)| at_levels(&mut *build(*knob), replay, &[level]);
    knobs.par_iter().zip(levels).flat_map_iter(one).collect()
}

/// The score at each judged arrival, for a detector built with `knob`.
pub fn scores(spec: &Spec, replay: &Replay, knob: f64) -> Vec<f64> {
    scores_of(&mut *(spec.build)(&replay.link, knob), replay)
}

/// The score of a new detector at each judged arrival.
pub fn scores_of(detector: &mut dyn Detector, replay: &Replay) -> Vec<f64> {
    let gaps = replay.gaps();
    for arrival in &replay.arrivals[..gaps.start] {
        detector.arrive(arrival);
    }
    gaps.map(|gap| {
        detector.arrive(&replay.arrivals[gap]);
        detector.score(replay.arrivals[gap + 1].received_ns as f64)
    })
    .collect()
}

/// Whether each gap had a mistake at one setting. Cheaper than [`run`].
pub fn mistakes(spec: &Spec, replay: &Replay, knob: f64) -> Vec<bool> {
    let mut detector = (spec.build)(&replay.link, knob);
    let level = (spec.knob.level)(knob);
    let gaps = replay.gaps();
    for arrival in &replay.arrivals[..gaps.start] {
        detector.arrive(arrival);
    }
    gaps.map(|gap| {
        detector.arrive(&replay.arrivals[gap]);
        detector.deadline(level) < replay.arrivals[gap + 1].received_ns as f64
    })
    .collect()
}

/// Whether a new detector makes at most `allowed` mistakes in the first `gaps` judged gaps. The
/// replay ends as soon as that is known.
pub fn is_within(
    detector: &mut dyn Detector,
    replay: &Replay,
    level: f64,
    gaps: usize,
    allowed: usize,
) -> bool {
    for arrival in &replay.arrivals[..replay.first_gap] {
        detector.arrive(arrival);
    }
    let mut mistakes = 0;
    for gap in replay.gaps().take(gaps) {
        detector.arrive(&replay.arrivals[gap]);
        if detector.deadline(level) < replay.arrivals[gap + 1].received_ns as f64 {
            mistakes += 1;
        }
        if mistakes > allowed {
            return false;
        }
    }
    true
}

/// One setting during a run.
struct Setting {
    tally: Tally,
    /// When the detector last began to suspect, or will begin if nothing more arrives.
    suspected_from_ns: f64,
    /// Whether the detector was suspecting when the last heartbeat arrived.
    suspecting: bool,
}

impl Setting {
    /// Records the new deadline after a heartbeat at `now`. If the deadline is not in the future,
    /// the peer is suspected immediately, or an earlier suspicion continues.
    fn arrived(&mut self, now: f64, deadline: f64) {
        if deadline > now {
            self.suspected_from_ns = deadline;
        } else if !self.suspecting {
            self.suspected_from_ns = now;
        }
    }
}

/// Replays the trace once to a new detector, and returns the results at each of the `levels`.
pub fn at_levels(detector: &mut dyn Detector, replay: &Replay, levels: &[f64]) -> Vec<Tally> {
    with_deadlines(detector, replay, levels.len(), |detector, _, deadlines| {
        for (deadline, level) in deadlines.iter_mut().zip(levels) {
            *deadline = detector.deadline(*level);
        }
    })
}

/// Like [`at_levels`] for `count` settings of any kind. After each judged arrival, `fill` gets the
/// detector and the time, and writes the deadline of each setting.
pub(super) fn with_deadlines(
    detector: &mut dyn Detector,
    replay: &Replay,
    count: usize,
    mut fill: impl FnMut(&dyn Detector, f64, &mut [f64]),
) -> Vec<Tally> {
    let mut deadlines = vec![0.0; count];
    let mut settings: Vec<Setting> = (0..count)
        .map(|_| Setting {
            tally: Tally::new(replay.crashes.len()),
            suspected_from_ns: 0.0,
            suspecting: false,
        })
        .collect();
    let gaps = replay.gaps();
    for arrival in &replay.arrivals[..gaps.start] {
        detector.arrive(arrival);
    }
    let mut crashes = replay.crashes.iter().peekable();
    for index in gaps {
        let arrival = &replay.arrivals[index];
        detector.arrive(arrival);
        let from_ns = arrival.received_ns as f64;
        let gap = Gap {
            from_ns,
            to_ns: replay.arrivals[index + 1].received_ns as f64,
            block: replay.block(index),
        };
        fill(detector, from_ns, &mut deadlines);
        for (setting, &deadline) in settings.iter_mut().zip(&deadlines) {
            setting.arrived(from_ns, deadline);
            setting.tally.gap(gap, deadline);
            setting.suspecting = deadline < gap.to_ns;
            if setting.suspecting {
                let from_ns = deadline.max(from_ns) as u64;
                setting.tally.mark(timeline::bin(&replay.span_ns, from_ns));
            }
        }
        while let Some(crash) = crashes.next_if(|crash| crash.last_arrival == index) {
            for setting in &mut settings {
                let time = (setting.suspected_from_ns - crash.at_ns).max(0.0);
                setting.tally.detection(time / replay.link.interval_ns);
            }
        }
    }
    settings.into_iter().map(|setting| setting.tally).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::baselines;
    use crate::accuracy::bootstrap::Draws;
    use crate::accuracy::qos::Segment;
    use crate::accuracy::trace::{Nature, Row, Trace};

    /// Heartbeats sent every 10 ns that arrive 1 ns later, except number 5, which is lost, and
    /// number 8, which is 6 ns late.
    fn replay(crashes: usize) -> Replay {
        let rows = (0..11u64)
            .map(|seq| Row {
                seq,
                sent_ns: seq * 10,
                received_ns: match seq {
                    5 => None,
                    8 => Some(87),
                    _ => Some(seq * 10 + 1),
                },
            })
            .collect();
        let trace = Trace { name: "hand".into(), nature: Nature::Recorded, rows, nominal_ns: None };
        Replay::with_warm_up(&trace, 1, 2, crashes, 1).unwrap()
    }

    #[test]
    fn mistakes_durations_and_accuracy_by_hand() {
        // Gaps: 10 10 10 10 20 10 16 4 10, together 100. A timeout of 12 is exceeded by 20 (for 8)
        // and 16 (for 4).
        let replay = replay(0);
        let qos = run(&baselines::fixed::SPEC, &replay, &[1.2])[0].qos(
            &replay,
            Segment::All,
            &Draws::new(1),
        );
        assert_eq!((qos.gaps, qos.mistakes), (9, 2));
        assert!((qos.per_second - 2.0 / 100e-9).abs() < 1e-3);
        assert!((qos.mistake_seconds - 6e-9).abs() < 1e-20);
        assert!((qos.query_accuracy - 0.88).abs() < 1e-12);
        assert!((qos.timeout - 1.2).abs() < 1e-12);
        // A heartbeat that arrives exactly at the deadline is no mistake.
        let strict: Vec<u64> = run(&baselines::fixed::SPEC, &replay, &[1.0, 1.6, 2.0])
            .iter()
            .map(|tally| tally.mistakes(Segment::All))
            .collect();
        assert_eq!(strict, [2, 1, 0]);
    }

    #[test]
    fn halves_add_up() {
        let replay = replay(0);
        let tally = &run(&baselines::fixed::SPEC, &replay, &[1.2])[0];
        // There are nine gaps from 0 on, and the middle is at 4. The gaps of 20 and 16 are both in
        // the second half.
        assert_eq!(replay.middle_gap, 4);
        assert_eq!((tally.mistakes(Segment::First), tally.mistakes(Segment::Second)), (0, 2));
        assert_eq!(tally.qos(&replay, Segment::First, &Draws::new(1)).gaps, 4);
        assert_eq!(tally.qos(&replay, Segment::Second, &Draws::new(1)).gaps, 5);
    }

    #[test]
    fn detection_time_is_the_timeout_less_the_age_of_the_last_heartbeat() {
        // With a timeout of 30, a crash u after a send (u uniform over 10) is detected 1 + 30 - u
        // later. There are two exceptions: in the send interval of the lost heartbeat, the last
        // arrival is 10 older, and after number 8 it is 6 later.
        let replay = replay(10_000);
        let tally = &run(&baselines::fixed::SPEC, &replay, &[3.0])[0];
        let detection = tally.qos(&replay, Segment::All, &Draws::new(1)).detection;
        let mean = (10.0 * (31.0 - 5.0) - 10.0 + 6.0) / 10.0 / 10.0;
        assert!((detection.mean - mean).abs() < 1e-3, "{} {mean}", detection.mean);
        assert!((detection.max - 3.7).abs() < 0.01, "{}", detection.max);
        assert_eq!(detection.never, 0.0);
        // A crash is detected immediately if the peer is already suspected and no further heartbeat
        // arrives.
        let tally = &run(&baselines::fixed::SPEC, &replay, &[0.2])[0];
        assert_eq!(tally.qos(&replay, Segment::All, &Draws::new(1)).detection.p50, 0.0);
    }

    #[test]
    fn scores_and_deadlines_count_the_same_mistakes() {
        let replay = replay(0);
        for knob in [0.9, 1.1, 1.5, 1.9] {
            let by_score = scores(&baselines::fixed::SPEC, &replay, knob)
                .iter()
                .filter(|s| **s > knob)
                .count();
            let by_deadline =
                mistakes(&baselines::fixed::SPEC, &replay, knob).iter().filter(|m| **m).count();
            let by_run = run(&baselines::fixed::SPEC, &replay, &[knob])[0].mistakes(Segment::All);
            assert_eq!((by_score, by_score as u64), (by_deadline, by_run), "{knob}");
        }
    }
}
