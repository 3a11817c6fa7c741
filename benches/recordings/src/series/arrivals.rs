//! Infers send times from arrival times alone.

use super::samples::{Sample, extend};
use crate::error::{Fault, ParseError};
use crate::number::median;
use crate::records::Record;
use crate::trace::ARRIVALS_MIN;

/// How much a sender's real interval may differ from the given one because of clock drift.
const DRIFT: f64 = 1e-3;

/// Finds the send times of the heartbeats, and their sequence numbers unless they are already
/// `numbered`.
///
/// Each was sent no later than it arrived, and at least an interval before the next. After a
/// silence, heartbeats that arrive together were therefore late, and those that never arrive were
/// lost.
pub(crate) fn reconstruct(
    records: &[Record],
    numbered: bool,
    interval_ns: i64,
) -> Result<Vec<Sample>, ParseError> {
    let arrived = records.iter().filter(|record| record.delay_ns.is_some());
    let mut samples: Vec<Sample> =
        arrived.filter_map(|record| Some(Sample::new(record, record.at_ns?))).collect();
    // Rows for lost heartbeats matter only at the ends, where no arrival reveals the loss.
    let is_lost = |record: &&Record| record.delay_ns.is_none();
    if !numbered {
        let lost_first = records.iter().take_while(is_lost).count() as u64;
        samples.sort_by_key(|sample| sample.sent_ns);
        (lost_first..).zip(&mut samples).for_each(|(seq, sample)| sample.seq = seq);
    }
    check_interval(&samples, interval_ns)?;
    if !numbered {
        check_shorter_interval(&samples, interval_ns)?;
    }
    let least_ns = interval_ns as f64 * (1.0 - DRIFT);
    for place in (1..samples.len()).rev() {
        let (next, this) = (samples[place], &mut samples[place - 1]);
        let apart_ns = ((next.seq - this.seq) as f64 * least_ns) as i64;
        // Far beyond the range of a trace, but small enough that differences do not overflow.
        let latest_ns = next.sent_ns.saturating_sub(apart_ns.max(1)).max(i64::MIN / 2);
        this.send_by(latest_ns);
    }
    for place in (1..samples.len()).filter(|_| !numbered) {
        let (before, this) = (samples[place - 1], &mut samples[place]);
        let steps = ((this.sent_ns - before.sent_ns) as f64 / interval_ns as f64).round();
        this.seq = before.seq.saturating_add((steps as u64).max(1));
    }
    if let Some(last) = samples.last().filter(|_| !numbered) {
        let lost_last = records.iter().rev().take_while(is_lost).count() as u64;
        let last_seq = last.seq.saturating_add(lost_last);
        extend(&mut samples, 0, last_seq, interval_ns);
    } else if let [first, .., last] = records {
        extend(&mut samples, first.seq, last.seq, interval_ns);
    }
    Ok(samples)
}

/// Rejects an interval that contradicts the arrivals: most gaps are longer, or the overall rate is
/// higher.
fn check_interval(samples: &[Sample], interval_ns: i64) -> Result<(), ParseError> {
    let [first, .., last] = samples else { return Ok(()) };
    let gap_ns =
        |a: &Sample, b: &Sample| (b.sent_ns - a.sent_ns) as f64 / (b.seq - a.seq).max(1) as f64;
    let gaps = samples.array_windows().map(|[a, b]| gap_ns(a, b) as i64).collect();
    let (mean_ns, median_ns) = (gap_ns(first, last), median(gaps).unwrap_or(interval_ns));
    let found_ns = match interval_ns as f64 {
        given if mean_ns < 0.9 * given => mean_ns as i64,
        given if median_ns as f64 > 1.5 * given => median_ns,
        _ => return Ok(()),
    };
    Err(Fault::IntervalWrong { found_ns, given_ns: interval_ns }.at(last.line))
}

/// Rejects arrivals of which a quarter or more keep to a shorter interval, and fewer to the given
/// one. They would be read as a backlog, with delays that add up without any sign in the file. A
/// real backlog arrives together, or is the exception.
fn check_shorter_interval(samples: &[Sample], interval_ns: i64) -> Result<(), ParseError> {
    if samples.len() < ARRIVALS_MIN {
        return Ok(());
    }
    let gaps = || samples.array_windows().map(|[a, b]| (b.sent_ns - a.sent_ns, b.line));
    let mut gaps_ns = Vec::from_iter(gaps().map(|(gap_ns, _)| gap_ns));
    let quarter = gaps_ns.len() / 4;
    let found_ns = *gaps_ns.select_nth_unstable(quarter).1;
    let like =
        |ns: i64| gaps().filter(move |(gap_ns, _)| gap_ns.abs_diff(ns) <= ns.unsigned_abs() / 4);
    let is_shorter = (interval_ns / 10..=interval_ns / 3 * 2).contains(&found_ns) && found_ns > 0;
    match like(found_ns).next() {
        Some((_, line))
            if is_shorter && like(found_ns).count() > like(interval_ns).count().max(quarter) =>
        {
            Err(Fault::ShorterInterval { found_ns, interval_ns }.at(line))
        }
        _ => Ok(()),
    }
}
