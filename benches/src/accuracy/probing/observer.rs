//! An observer that probes its peer once a heartbeat is late.

use std::time::Duration;

use phi_detector::{Config, ProbingDetector};

use super::BUDGETS;
use super::link::Link;
use crate::accuracy::replay::Replay;

/// The level at which the observer probes. It retries in each interval of the recording.
const PROBE_LEVEL: f64 = 1.0;

pub(super) struct Observer<'a> {
    detector: ProbingDetector,
    link: &'a Link<'a>,
    replay: &'a Replay,
}

/// The results of observing a live peer.
#[derive(Debug, Default)]
pub(super) struct LiveRun {
    /// The level at which each heartbeat or reply arrived.
    pub(super) levels: Vec<f64>,
    /// The number of probes and replies.
    pub(super) datagrams: u64,
}

impl<'a> Observer<'a> {
    pub(super) fn new(link: &'a Link<'a>, replay: &'a Replay) -> Self {
        let interval =
            Duration::from_nanos(replay.link.interval_ns as u64).max(Duration::from_micros(1));
        let first_answer = Duration::from_nanos(link.interval_ns / 2).max(Duration::from_micros(1));
        #[allow(
            clippy::expect_used,
            reason = "a trace's interval, at most hours long, is within the range"
        )]
        let detector = ProbingDetector::new(Config::unbounded(interval), first_answer)
            .expect("valid intervals");
        Self { detector, link, replay }
    }

    /// Observes until the trace ends. Arrivals during the warm-up are learnt from, but not
    /// evaluated.
    pub(super) fn live(mut self) -> LiveRun {
        let mut run = LiveRun::default();
        for (index, pair) in self.replay.arrivals.windows(2).enumerate() {
            if index == self.replay.first_gap {
                run = LiveRun::default();
            }
            self.hear(index);
            let next_ns = pair[1].received_ns;
            silence(&mut self.detector, self.link, (next_ns, u64::MAX), &mut run);
            run.levels.push(self.detector.phi(Duration::from_nanos(next_ns)));
        }
        run
    }

    /// For each crash, how long after it each threshold is reached, in intervals.
    pub(super) fn die(
        mut self,
        thresholds: &[Option<f64>; BUDGETS.len()],
    ) -> Vec<[f64; BUDGETS.len()]> {
        let mut noticed = Vec::with_capacity(self.replay.crashes.len());
        let mut crashes = self.replay.crashes.iter().peekable();
        for (index, pair) in self.replay.arrivals.windows(2).enumerate() {
            self.hear(index);
            while let Some(crash) = crashes.next_if(|crash| crash.last_arrival == index) {
                let mut detector = self.detector.clone();
                silence(
                    &mut detector,
                    self.link,
                    (u64::MAX, crash.at_ns as u64),
                    &mut LiveRun::default(),
                );
                noticed.push(thresholds.map(|threshold| {
                    let at =
                        threshold.map_or(Duration::MAX, |threshold| detector.deadline(threshold));
                    (at.as_secs_f64() * 1e9 - crash.at_ns).max(0.0) / self.replay.link.interval_ns
                }));
            }
            silence(
                &mut self.detector,
                self.link,
                (pair[1].received_ns, u64::MAX),
                &mut LiveRun::default(),
            );
        }
        noticed
    }

    fn hear(&mut self, index: usize) {
        let arrival = &self.replay.arrivals[index];
        self.detector.heartbeat(arrival.seq, Duration::from_nanos(arrival.received_ns));
    }
}

/// Probes a peer that is silent until the next heartbeat, and may crash before then.
fn silence(
    detector: &mut ProbingDetector,
    link: &Link<'_>,
    (until_ns, dead_ns): (u64, u64),
    run: &mut LiveRun,
) {
    let mut from_ns = 0;
    loop {
        let late = detector.deadline(PROBE_LEVEL).max(Duration::from_nanos(from_ns));
        let Some(late_ns) =
            u64::try_from(late.as_nanos()).ok().filter(|late_ns| *late_ns < until_ns)
        else {
            return;
        };
        detector.asked(late);
        let (mut ask_ns, mut answer_ns) = (late_ns, u64::MAX);
        // A crashed peer never replies, so further probes are unnecessary.
        while ask_ns < until_ns.min(answer_ns) && ask_ns < dead_ns {
            let answer = link.answer(ask_ns, dead_ns);
            run.datagrams += 1 + u64::from(answer.is_some());
            answer_ns = answer_ns.min(answer.unwrap_or(u64::MAX));
            ask_ns += link.interval_ns;
        }
        if answer_ns >= until_ns {
            return;
        }
        let answered = Duration::from_nanos(answer_ns);
        run.levels.push(detector.phi(answered));
        detector.answered(answered);
        from_ns = answer_ns;
    }
}
