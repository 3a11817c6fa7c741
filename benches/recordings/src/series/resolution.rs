//! Send times from timestamps that are too coarse to be used as they are, such as whole seconds.

use super::samples::Sample;
use crate::number::{SECOND_NS, median};

/// How many probes a straight line spans at most, which bounds the work.
const LINE_MAX: usize = 4_096;

/// The resolution of these timestamps, or 0 if they are fine enough to be used as they are.
pub(crate) fn of(stamps_ns: &[i64]) -> i64 {
    let [first, .., last] = stamps_ns else { return 0 };
    let mean_gap_ns = (last - first) / ((stamps_ns.len() as u64).cast_signed() - 1);
    let is_coarse = |step_ns: i64| step_ns == SECOND_NS || mean_gap_ns < step_ns / 3 * 2;
    let divides = |step_ns: &i64| stamps_ns.iter().all(|ns| ns % step_ns == 0);
    [60 * SECOND_NS, SECOND_NS, SECOND_NS / 10, SECOND_NS / 100, SECOND_NS / 1_000]
        .into_iter()
        .filter(|step_ns| is_coarse(*step_ns))
        .find(divides)
        .unwrap_or(0)
}

/// The usual time from one probe to the next: the median, or for coarse timestamps the mean of the
/// gaps that only rounding sets apart from it.
pub(crate) fn usual_gap_ns(gaps_ns: Vec<i64>, resolution_ns: i64) -> i64 {
    let median_ns = median(gaps_ns.clone()).unwrap_or(1);
    let is_near =
        |gap_ns: &i64| gap_ns.abs_diff(median_ns) <= resolution_ns.cast_unsigned() * 3 / 2;
    let near: Vec<i64> = gaps_ns.into_iter().filter(is_near).collect();
    ((near.iter().copied().map(i128::from).sum::<i128>() / near.len().max(1) as i128) as i64).max(1)
}

/// Moves each probe later by less than `resolution_ns`, so that they are sent as evenly as their
/// timestamps allow: along the shortest path between the earliest and the latest times.
pub(crate) fn spread(samples: &mut [Sample], resolution_ns: i64, usual_ns: i64) {
    let Some(last) = samples.len().checked_sub(1) else { return };
    let delay = |sample: &mut Sample, by_ns: f64| {
        let by_ns = (by_ns.round() as i64).clamp(0, resolution_ns - 1);
        sample.sent_ns += by_ns;
    };
    let first_ns = end_delay_ns(samples.iter(), resolution_ns, usual_ns);
    let last_ns = end_delay_ns(samples.iter().rev(), resolution_ns, usual_ns);
    delay(&mut samples[0], first_ns);
    delay(&mut samples[last], last_ns);
    let mut from = 0;
    while from < last {
        let (to, slope) = straight_line(&samples[from..], resolution_ns, usual_ns);
        for place in from + 1..=(from + to).min(last - 1) {
            let (steps, apart_ns) = between(samples[from], samples[place]);
            delay(&mut samples[place], slope * steps - apart_ns);
        }
        from += to;
    }
}

/// The least delay of the first of these probes with which as many as possible follow at the usual
/// interval.
fn end_delay_ns<'a>(
    mut samples: impl Iterator<Item = &'a Sample>,
    resolution_ns: i64,
    usual_ns: i64,
) -> f64 {
    let Some(end) = samples.next() else { return 0.0 };
    let (mut least_ns, mut most_ns) = (0.0_f64, resolution_ns as f64);
    for sample in samples.take(LINE_MAX) {
        let (steps, apart_ns) = between(*end, *sample);
        let low_ns = apart_ns - steps * usual_ns as f64;
        most_ns = most_ns.min(low_ns + resolution_ns as f64);
        if least_ns.max(low_ns) >= most_ns {
            break;
        }
        least_ns = least_ns.max(low_ns);
    }
    least_ns
}

/// How many numbers and how many nanoseconds `to` is after `from`.
fn between(from: Sample, to: Sample) -> (f64, f64) {
    ((i128::from(to.seq) - i128::from(from.seq)) as f64, (to.sent_ns - from.sent_ns) as f64)
}

/// The place of the probe at which the path from the first one has to bend, and the time between
/// sends up to there.
fn straight_line(samples: &[Sample], resolution_ns: i64, usual_ns: i64) -> (usize, f64) {
    let last = samples.len() - 1;
    let end = last.min(LINE_MAX);
    let (mut least, mut most) = ((1, f64::NEG_INFINITY), (1, f64::INFINITY));
    for place in 1..=end {
        let (steps, apart_ns) = between(samples[0], samples[place]);
        let room_ns = if place == last { 0.0 } else { (resolution_ns - 1) as f64 };
        let (low, high) = (apart_ns / steps, (apart_ns + room_ns) / steps);
        if low > most.1 {
            return most;
        }
        if high < least.1 {
            return least;
        }
        if low >= least.1 {
            least = (place, low);
        }
        if high <= most.1 {
            most = (place, high);
        }
    }
    (end, (usual_ns as f64).max(least.1).min(most.1))
}
