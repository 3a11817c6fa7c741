//! Turns the heartbeats of a file into a trace: in send order, without duplicates, and with the
//! lost ones filled in.

use super::number::is_unix_time;
use super::{Fault, ParseError, Row};

/// The arrival of a heartbeat that never came.
pub(super) const LOST: i64 = i64::MIN;
/// Up to this time, an `f64` holds whole nanoseconds exactly.
const TIME_MAX_NS: i64 = 1 << 53;
/// No network delays all heartbeats by more than this, so a larger difference is a clock offset.
const DELAY_MAX_NS: i64 = 60_000_000_000;
/// Synchronised clocks differ by less than this.
const APART_MIN_NS: i64 = 10_000_000;
/// How many heartbeats may be missing in all before the numbers are taken to be wrong.
const MISSING_MAX: u64 = 10_000_000;
/// A sender that was held up may send this many heartbeats at once.
const BURST_MAX: u64 = 100;

/// A heartbeat as read from a file. Times are nanoseconds since any origin, and their differences
/// do not overflow.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Sample {
    pub(super) seq: u64,
    pub(super) sent_ns: i64,
    /// Or [`LOST`].
    pub(super) received_ns: i64,
    pub(super) line: u32,
}

impl Sample {
    fn delay_ns(&self) -> Option<i64> {
        (self.received_ns != LOST).then(|| self.received_ns - self.sent_ns)
    }
}

/// The nearest time for which differences and sums with a round trip do not overflow. As Unix
/// times, these are the years 1964 to 2103.
pub(super) fn bounded(ns: i128) -> i64 {
    ns.clamp(-200_000_000_000_000_000, 4_200_000_000_000_000_000) as i64
}

/// The time between two sends, for each pair of neighbours. Their numbers must increase.
pub(super) fn gaps_ns(samples: &[Sample]) -> Vec<i64> {
    let gap_ns = |pair: &[Sample]| {
        (i128::from(pair[1].sent_ns - pair[0].sent_ns) / i128::from(pair[1].seq - pair[0].seq))
            as i64
    };
    samples.windows(2).map(gap_ns).collect()
}

/// Adds the heartbeats `first_seq` and `last_seq` as lost, if they are beyond the ends. [`fill`]
/// adds those between.
pub(super) fn extend(samples: &mut Vec<Sample>, first_seq: u64, last_seq: u64, interval_ns: i64) {
    let lost = |seq: u64, near: Sample| {
        let apart_ns = (i128::from(seq) - i128::from(near.seq)) * i128::from(interval_ns);
        let sent_ns = bounded(i128::from(near.sent_ns) + apart_ns);
        Sample { seq, sent_ns, received_ns: LOST, line: near.line }
    };
    if let Some(&first) = samples.first().filter(|first| first_seq < first.seq) {
        samples.insert(0, lost(first_seq, first));
    }
    if let Some(&last) = samples.last().filter(|last| last.seq < last_seq) {
        samples.push(lost(last_seq, last));
    }
}

/// Drops the last heartbeat if its arrival time was truncated, which makes it seem to arrive long
/// before it was sent.
pub(super) fn drop_cut(samples: &mut Vec<Sample>) {
    let Some((last, others)) = samples.split_last() else { return };
    if let (Some(last_ns), Some(before_ns)) =
        (last.delay_ns(), others.iter().rev().find_map(Sample::delay_ns))
        && last_ns < 0
        && (before_ns >= 0 || last_ns < before_ns - DELAY_MAX_NS)
    {
        samples.pop();
    }
}

/// Sorts heartbeats by sequence number and drops duplicates. Returns how many it dropped.
pub(super) fn sort(
    samples: &mut Vec<Sample>,
    is_again: impl Fn(&Sample, &Sample) -> bool,
) -> usize {
    let before = samples.len();
    if !samples.is_sorted_by(|a, b| a.seq < b.seq) {
        // Of two copies, keep the earlier arrival, and prefer an arrival to a loss.
        samples.sort_unstable_by_key(|s| (s.seq, s.received_ns == LOST, s.received_ns, s.line));
        samples.dedup_by(|later, kept| later.seq == kept.seq && is_again(later, kept));
    }
    before - samples.len()
}

/// Checks that each heartbeat has a number of its own, and was sent after the one before.
pub(super) fn check(samples: &[Sample]) -> Result<(), ParseError> {
    for pair in samples.windows(2) {
        let (seq, early_ns) = (pair[1].seq, pair[0].sent_ns - pair[1].sent_ns);
        let fault = match early_ns {
            _ if seq == pair[0].seq => Fault::SeqRepeated { seq },
            0.. => Fault::SendUnsorted { seq, before: pair[0].seq, early_ns },
            _ => continue,
        };
        return Err(ParseError::Malformed(pair[0].line.max(pair[1].line).into(), fault));
    }
    Ok(())
}

/// Adds the heartbeats whose numbers are missing, as lost. They were sent evenly between those
/// around them.
pub(super) fn fill(samples: Vec<Sample>) -> Result<Vec<Sample>, ParseError> {
    let steps = |pair: &[Sample]| pair[1].seq - pair[0].seq;
    let neighbours = samples.windows(2).filter(|pair| steps(pair) == 1);
    let usual_ns =
        median(neighbours.map(|pair| pair[1].sent_ns - pair[0].sent_ns).collect()).unwrap_or(0);
    let mut missing = 0_u64;
    for pair in samples.windows(2).filter(|pair| steps(pair) > 1) {
        missing = missing.saturating_add(steps(pair) - 1);
        let each_ns = (pair[1].sent_ns - pair[0].sent_ns) as f64 / steps(pair) as f64;
        if missing > MISSING_MAX || (steps(pair) > BURST_MAX && each_ns < usual_ns as f64 / 4.0) {
            let fault = Fault::Jump { before: pair[0].seq, found: pair[1].seq };
            return Err(ParseError::Malformed(pair[1].line.into(), fault));
        }
    }
    if missing == 0 {
        return Ok(samples);
    }
    let mut filled: Vec<Sample> = Vec::with_capacity(samples.len() + missing as usize);
    for sample in samples {
        if let Some(before) = filled.last().copied() {
            let steps = sample.seq - before.seq;
            let between = |step: u64| {
                let passed_ns = i128::from(sample.sent_ns - before.sent_ns) * i128::from(step)
                    / i128::from(steps);
                let sent_ns = before.sent_ns + passed_ns as i64;
                Sample { seq: before.seq + step, sent_ns, received_ns: LOST, ..sample }
            };
            filled.extend((1..steps).map(between));
        }
        filled.push(sample);
    }
    Ok(filled)
}

pub(super) fn median(mut values: Vec<i64>) -> Option<i64> {
    let middle = values.len() / 2;
    (!values.is_empty()).then(|| *values.select_nth_unstable(middle).1)
}

/// The Unix time from which [`rows`] counts, if the times are Unix times.
pub(super) fn zero_unix_ns(samples: &[Sample]) -> Option<u64> {
    let first_ns = samples.first()?.sent_ns;
    is_unix_time(first_ns).then_some(first_ns.cast_unsigned())
}

/// The rows of a trace, and the offset between the clocks if one is evident. `last_line` is where
/// the file ends.
pub(super) fn rows(
    samples: Vec<Sample>,
    last_line: u64,
) -> Result<(Vec<Row>, Option<i64>), ParseError> {
    let received = samples.iter().filter(|sample| sample.received_ns != LOST).count();
    if received == 0 {
        return Err(ParseError::Malformed(last_line, Fault::NoArrivals));
    }
    let apart_ns = clocks_apart(&samples, received)?;
    // Times that are already in range stay unchanged.
    let first_ns = samples.first().map_or(0, |first| first.sent_ns);
    let origin_ns = if (0..=TIME_MAX_NS).contains(&first_ns) { 0 } else { first_ns };
    let since = |ns: i64, origin_ns: i64| {
        let passed_ns = ns.checked_sub(origin_ns).and_then(|ns| u64::try_from(ns).ok());
        passed_ns.filter(|ns| *ns <= TIME_MAX_NS.cast_unsigned())
    };
    let row = |sample: Sample| {
        let Sample { seq, sent_ns, received_ns, line } = sample;
        let too_long = || ParseError::Malformed(line.into(), Fault::TooLong { seq });
        let arrival = || {
            since(received_ns, origin_ns.saturating_add(apart_ns.unwrap_or(0))).ok_or_else(too_long)
        };
        Ok(Row {
            seq,
            sent_ns: since(sent_ns, origin_ns).ok_or_else(too_long)?,
            received_ns: if received_ns == LOST { None } else { Some(arrival()?) },
        })
    };
    Ok((samples.into_iter().map(row).collect::<Result<_, ParseError>>()?, apart_ns))
}

/// How far the receiver's clock is ahead, if the shortest delay is impossible for a network.
fn clocks_apart(samples: &[Sample], received: usize) -> Result<Option<i64>, ParseError> {
    let delays = || samples.iter().filter_map(|sample| Some((sample.delay_ns()?, sample)));
    let Some((least_ns, least)) = delays().min_by_key(|(delay_ns, _)| *delay_ns) else {
        return Ok(None);
    };
    let early = delays().filter(|(delay_ns, _)| *delay_ns < 0).count();
    // With a real clock offset, many heartbeats would seem to be early.
    if least_ns < -APART_MIN_NS && early < (received / 100).max(2) {
        let fault = Fault::ArrivedEarly { seq: least.seq, early_ns: -least_ns };
        return Err(ParseError::Malformed(least.line.into(), fault));
    }
    Ok(Some(least_ns).filter(|least_ns| !(0..=DELAY_MAX_NS).contains(least_ns)))
}
