//! The silences of a recording, and what a fixed timeout makes of them.

use crate::accuracy::replay::Replay;
use crate::accuracy::timeline::{self, BINS};

/// One silence decides a fixed timeout if a false suspicion more or less changes the timeout by
/// this factor.
const DECISIVE: f64 = 2.0;

/// Where in the recording a silence lies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    /// Before the first arrival, or while the detectors learn. It is not judged.
    WarmUp,
    /// Between two judged arrivals.
    Judged,
    /// After the last arrival. It is not judged, because the peer may have crashed.
    End,
}

/// A time in which no fresh heartbeat arrived.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Silence {
    /// When it began, on the clock of the trace.
    pub from_ns: u64,
    /// How long it lasted, in seconds.
    pub length: f64,
    /// Whether it was judged.
    pub place: Place,
}

/// All silences of a recording, in their order.
fn all(replay: &Replay) -> impl Iterator<Item = Silence> {
    let silence = |from_ns: u64, to_ns: u64, place| Silence {
        from_ns,
        length: to_ns.saturating_sub(from_ns) as f64 / 1e9,
        place,
    };
    // The first heartbeat's time on the way is no silence.
    let first = replay.arrivals.first().filter(|first| first.sent_ns > replay.span_ns.start);
    let before = first.map(|first| silence(replay.span_ns.start, first.received_ns, Place::WarmUp));
    let between = replay.arrivals.windows(2).enumerate().map(move |(gap, pair)| {
        let place = if gap < replay.first_gap { Place::WarmUp } else { Place::Judged };
        silence(pair[0].received_ns, pair[1].received_ns, place)
    });
    let last = replay.arrivals.last().filter(|last| last.received_ns < replay.span_ns.end);
    let after = last.map(|last| silence(last.received_ns, replay.span_ns.end, Place::End));
    before.into_iter().chain(between).chain(after)
}

/// The `count` longest silences, the longest first.
pub fn longest(replay: &Replay, count: usize) -> Vec<Silence> {
    let mut silences: Vec<Silence> = all(replay).collect();
    silences.sort_by(|a, b| b.length.total_cmp(&a.length));
    silences.truncate(count);
    silences.shrink_to_fit();
    silences
}

/// For each bin of the timeline, the length of the longest silence that touches it.
pub fn by_bin(replay: &Replay) -> Vec<f64> {
    let mut bins = vec![0.0; BINS];
    for silence in all(replay) {
        let to_ns = silence.from_ns + (silence.length * 1e9) as u64;
        let [first, last] = [silence.from_ns, to_ns].map(|at| timeline::bin(&replay.span_ns, at));
        for longest in &mut bins[first..=last] {
            *longest = silence.length.max(*longest);
        }
    }
    bins
}

/// The shortest fixed timeout that makes at most a given number of false suspicions.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Needed {
    /// The timeout in seconds.
    pub timeout: f64,
    /// The timeouts for one false suspicion more and one less, if either is very different.
    pub uncertain: Option<(f64, f64)>,
    /// How many silences of the warm-up, which is not judged, are longer than the timeout.
    pub longer_in_warm_up: usize,
}

/// The lengths of a recording's silences in seconds, the longest first.
#[derive(Debug)]
pub(super) struct Ranking {
    /// There is at least one.
    judged: Vec<f64>,
    warm_up: Vec<f64>,
    interval: f64,
}

impl Ranking {
    pub(super) fn of(replay: &Replay) -> Self {
        let ranked = |place| {
            let silences = all(replay).filter(|silence| silence.place == place);
            let mut lengths: Vec<f64> = silences.map(|silence| silence.length).collect();
            lengths.sort_unstable_by(|a, b| b.total_cmp(a));
            lengths
        };
        Self {
            judged: ranked(Place::Judged),
            warm_up: ranked(Place::WarmUp),
            interval: replay.interval(),
        }
    }

    /// How many false suspicions a fixed timeout of this many seconds makes.
    pub(super) fn mistakes(&self, timeout: f64) -> u64 {
        self.judged.partition_point(|length| *length > timeout) as u64
    }

    pub(super) fn needed(&self, mistakes: u64) -> Needed {
        // Nobody sets a timeout below the interval, even if heartbeats arrive in bursts.
        let at = |mistakes: u64| {
            self.judged[(mistakes as usize).min(self.judged.len() - 1)].max(self.interval)
        };
        let timeout = at(mistakes);
        let (shorter, longer) = (at(mistakes + 1), at(mistakes.saturating_sub(1)));
        let decisive = timeout > DECISIVE * shorter || longer > DECISIVE * timeout;
        Needed {
            timeout,
            uncertain: decisive.then_some((shorter, longer)),
            longer_in_warm_up: self.warm_up.partition_point(|length| *length > timeout),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::tests::replay_losing;

    #[test]
    fn silences_outside_the_judged_time_are_listed_but_not_ranked() {
        let lost = |seq| matches!(seq, 0..=4 | 20..=39 | 500..=529 | 950..);
        let replay = replay_losing(1_000, lost);
        let listed: Vec<_> = longest(&replay, 4)
            .iter()
            .map(|silence| ((silence.length * 10.0).round(), silence.place))
            .collect();
        let wanted = [
            (50.0, Place::End),
            (31.0, Place::Judged),
            (21.0, Place::WarmUp),
            (5.0, Place::WarmUp),
        ];
        assert_eq!(listed, wanted);
        assert_eq!(Ranking::of(&replay).mistakes(0.2), 1);
        let bins = by_bin(&replay);
        assert!(bins[BINS - 1] > 4.9 && bins[BINS / 2 + 8] > 3.0 && bins[BINS / 4] < 0.2);
    }

    #[test]
    fn a_timeout_that_one_silence_decides_is_uncertain() {
        let judged = vec![0.7, 0.68, 0.67, 0.05, 0.04, 0.03, 0.0];
        let ranking = Ranking { judged, warm_up: vec![0.5, 0.3], interval: 0.02 };
        let needed = |mistakes| {
            let needed = ranking.needed(mistakes);
            (needed.timeout, needed.uncertain, needed.longer_in_warm_up)
        };
        assert_eq!(needed(1), (0.68, None, 0));
        assert_eq!(needed(2), (0.67, Some((0.05, 0.68)), 0));
        assert_eq!(needed(3), (0.05, Some((0.04, 0.67)), 2));
        assert_eq!(needed(4), (0.04, None, 2));
        assert_eq!(needed(99), (0.02, None, 2));
        assert_eq!([0.05, 0.049].map(|timeout| ranking.mistakes(timeout)), [3, 4]);
    }
}
