//! Heartbeats whose send times are known: checks them, and fills in the lost ones.

use crate::error::{Fault, ParseError};
use crate::notes::Notes;
use crate::number::{bounded, median};
use crate::records::{HEARTBEATS_MAX, Record};
use crate::trace::Row;

/// Up to this time, an `f64` holds whole nanoseconds exactly.
const TIME_MAX_NS: i64 = 1 << 53;
/// No network delays all heartbeats by more than this, so a larger difference is a clock offset.
const DELAY_MAX_NS: i64 = 60_000_000_000;
/// Synchronised clocks differ by less than this.
const APART_MIN_NS: i64 = 10_000_000;
/// A sender that was held up may send this many heartbeats at once.
const BURST_MAX: u64 = 100;

/// A heartbeat as read from a file. Times are nanoseconds since any origin, and their differences
/// do not overflow.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Sample {
    pub(crate) seq: u64,
    pub(crate) sent_ns: i64,
    /// `None` if it was lost.
    pub(crate) delay_ns: Option<i64>,
    pub(crate) line: u32,
}

impl Sample {
    pub(crate) fn new(record: &Record, sent_ns: i64) -> Self {
        Self { seq: record.seq, sent_ns, delay_ns: record.delay_ns, line: record.line }
    }

    /// Moves the send time back to `latest_ns` if it is later. The arrival stays as it is.
    pub(crate) fn send_by(&mut self, latest_ns: i64) {
        let earlier_ns = self.sent_ns.saturating_sub(latest_ns).max(0);
        self.sent_ns -= earlier_ns;
        self.delay_ns = self.delay_ns.map(|delay_ns| delay_ns.saturating_add(earlier_ns));
    }
}

/// The time between two sends, for each pair of neighbours. Their numbers must increase.
pub(crate) fn gaps_ns(samples: &[Sample]) -> Vec<i64> {
    let gap_ns = |pair: &[Sample]| {
        (i128::from(pair[1].sent_ns - pair[0].sent_ns) / i128::from(pair[1].seq - pair[0].seq))
            as i64
    };
    samples.windows(2).map(gap_ns).collect()
}

/// Adds the heartbeats `first_seq` and `last_seq` as lost, if they are beyond the ends. [`fill`]
/// adds those between.
pub(crate) fn extend(samples: &mut Vec<Sample>, first_seq: u64, last_seq: u64, interval_ns: i64) {
    let lost = |seq: u64, near: Sample| {
        let apart_ns = (i128::from(seq) - i128::from(near.seq)) * i128::from(interval_ns);
        let sent_ns = bounded(i128::from(near.sent_ns) + apart_ns);
        Sample { seq, sent_ns, delay_ns: None, line: near.line }
    };
    if let Some(&first) = samples.first().filter(|first| first_seq < first.seq) {
        samples.insert(0, lost(first_seq, first));
    }
    if let Some(&last) = samples.last().filter(|last| last.seq < last_seq) {
        samples.push(lost(last_seq, last));
    }
}

/// Checks that each heartbeat has a number of its own, and was sent after the one before.
pub(crate) fn check(samples: &[Sample]) -> Result<(), ParseError> {
    for pair in samples.windows(2) {
        let (seq, early_ns) = (pair[1].seq, pair[0].sent_ns - pair[1].sent_ns);
        let fault = match early_ns {
            _ if seq == pair[0].seq => Fault::SeqRepeated { seq },
            0.. => Fault::SendUnsorted { seq, before: pair[0].seq, early_ns },
            _ => continue,
        };
        return Err(fault.at(pair[0].line.max(pair[1].line)));
    }
    Ok(())
}

/// Adds the heartbeats whose numbers are missing, as lost. They were sent evenly between those
/// around them, and are taken from `room`, the number that the file may still add.
pub(crate) fn fill(samples: Vec<Sample>, room: &mut u64) -> Result<Vec<Sample>, ParseError> {
    let steps = |pair: &[Sample]| pair[1].seq - pair[0].seq;
    let neighbours = samples.windows(2).filter(|pair| steps(pair) == 1);
    let usual_ns =
        median(neighbours.map(|pair| pair[1].sent_ns - pair[0].sent_ns).collect()).unwrap_or(0);
    let mut missing = 0_u64;
    for pair in samples.windows(2).filter(|pair| steps(pair) > 1) {
        missing = missing.saturating_add(steps(pair) - 1);
        let each_ns = (pair[1].sent_ns - pair[0].sent_ns) as f64 / steps(pair) as f64;
        if steps(pair) > BURST_MAX && each_ns < usual_ns as f64 / 4.0 {
            let fault = Fault::Jump { before: pair[0].seq, found: pair[1].seq };
            return Err(fault.at(pair[1].line));
        }
        if missing > *room {
            let what = "heartbeats, with those that are missing before this line";
            return Err(Fault::TooMany { what, limit: HEARTBEATS_MAX }.at(pair[1].line));
        }
    }
    *room -= missing;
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
                Sample { seq: before.seq + step, sent_ns, delay_ns: None, ..sample }
            };
            filled.extend((1..steps).map(between));
        }
        filled.push(sample);
    }
    Ok(filled)
}

/// The rows of a trace.
pub(crate) fn rows(samples: Vec<Sample>, notes: &mut Notes) -> Result<Vec<Row>, ParseError> {
    let apart_ns = clocks_apart(&samples)?.unwrap_or(0);
    if apart_ns != 0 {
        let apart_s = apart_ns as f64 / 1e9;
        notes.add(format!("clocks {apart_s} s apart, so the shortest delay counts as none"));
    }
    // Times that are already in range stay unchanged.
    let first_ns = samples.first().map_or(0, |first| first.sent_ns);
    let origin_ns = if (0..=TIME_MAX_NS).contains(&first_ns) { 0 } else { first_ns };
    let row = |Sample { seq, sent_ns, delay_ns, line }| {
        let after = |delay_ns: i64| match (sent_ns - origin_ns).saturating_add(delay_ns) {
            ns @ 0..=TIME_MAX_NS => Ok(ns.cast_unsigned()),
            _ => Err(Fault::TooLong { seq }.at(line)),
        };
        let received_ns = delay_ns.map(|ns| after(ns.saturating_sub(apart_ns))).transpose()?;
        Ok(Row { seq, sent_ns: after(0)?, received_ns })
    };
    samples.into_iter().map(row).collect()
}

/// How far the receiver's clock is ahead, if the shortest delay is impossible for a network.
fn clocks_apart(samples: &[Sample]) -> Result<Option<i64>, ParseError> {
    let delays = || samples.iter().filter_map(|sample| Some((sample.delay_ns?, sample)));
    let Some((least_ns, least)) = delays().min_by_key(|(delay_ns, _)| *delay_ns) else {
        return Ok(None);
    };
    let early = delays().filter(|(delay_ns, _)| *delay_ns < 0).count();
    // With a real clock offset, many heartbeats would seem to be early.
    if least_ns < -APART_MIN_NS && early < (delays().count() / 100).max(2) {
        let fault = Fault::ArrivedEarly { seq: least.seq, early_ns: -least_ns };
        return Err(fault.at(least.line));
    }
    Ok(Some(least_ns).filter(|least_ns| !(0..=DELAY_MAX_NS).contains(least_ns)))
}
