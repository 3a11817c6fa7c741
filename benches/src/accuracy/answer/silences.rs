//! The silences of a recording, and what a fixed timeout makes of them.

use std::ops::Range;

use super::choice::Waits;
use crate::accuracy::replay::Replay;
use crate::accuracy::timeline::{self, BINS};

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

/// The silences in these gaps, by which any fixed timeout can be scored.
pub fn waits(replay: &Replay, gaps: Range<usize>) -> Waits {
    Waits::new(gaps.map(|gap| replay.silence(gap).as_nanos() as u64))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::accuracy::answer::tests::replay_losing;

    #[test]
    fn silences_outside_the_judged_time_are_listed_but_not_counted() {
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
        assert_eq!(waits(&replay, replay.gaps()).fixed(Duration::from_millis(200)).mistakes, 1);
        let bins = by_bin(&replay);
        assert!(bins[BINS - 1] > 4.9 && bins[BINS / 2 + 8] > 3.0 && bins[BINS / 4] < 0.2);
    }
}
