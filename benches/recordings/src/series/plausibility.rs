//! Refuses a table or a log of links whose reading cannot be what the user meant.

use super::resolution;
use crate::bursts;
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::number::{SECOND_NS, median};
use crate::records::{Contents, Format, Host, Numbers, Record, Timing, is_timeout};
use crate::trace::Recording;

const MILLISECOND_NS: i64 = 1_000_000;
/// So many round trips must have the same value for it to be suspected of standing for a loss.
const REPEATS_MIN: usize = 5;
/// So many zeros in a row are no rounding, unless zeros are common.
const ZEROS_IN_A_ROW: usize = 10;
/// No logger has a shorter timeout.
const TIMEOUT_MIN_NS: i64 = 100 * MILLISECOND_NS;
/// A gap of so many intervals is worth naming as the cause of the losses.
const GAP_INTERVALS_MIN: u64 = 100;

pub(super) fn check_records(
    hosts: &[Host],
    format: &Format,
    hints: &Hints,
) -> Result<(), ParseError> {
    // The few rows of a short host may look like anything.
    let Some(longest) = hosts.iter().max_by_key(|host| host.records.len()) else { return Ok(()) };
    let (records, Some(first)) = (&longest.records, longest.records.first()) else { return Ok(()) };
    let is_next = |pair: &[Record]| pair[0].seq.abs_diff(pair[1].seq) == 1;
    if hosts.len() > 1
        && format.numbers == Numbers::AsWritten
        && 2 * records.windows(2).filter(|pair| is_next(pair)).count() < records.len() - 1
    {
        return Err(Fault::SharedNumbers.at(first.line));
    }
    if !matches!(format.timing, Timing::RoundTrips(_)) {
        return Ok(());
    }
    let differ = |pair: &[Record]| pair[0].delay_ns.is_some() != pair[1].delay_ns.is_some();
    if records.len() > 3 && records.windows(2).all(differ) {
        return Err(Fault::NoSteadyInterval.at(first.line));
    }
    if !hints.lost.iter().any(|value| value.eq_ignore_ascii_case("none")) {
        hosts.iter().try_for_each(|host| check_round_trips(&host.records))?;
    }
    if format.numbers == Numbers::Absent {
        let mut times_ns = Vec::from_iter(records.iter().filter_map(|record| record.at_ns));
        times_ns.sort_unstable();
        // Rows that only share a coarse timestamp are no burst.
        let is_real = |it: &bursts::Bursts| it.period_ns > resolution::of(&times_ns).min(SECOND_NS);
        if let Some(bursts) = bursts::find(&times_ns).filter(is_real) {
            return Err(Fault::BurstsOnLink { period_ns: bursts.period_ns }.at(first.line));
        }
    }
    Ok(())
}

/// Loggers write their timeout, or 0, for a lost request.
fn check_round_trips(records: &[Record]) -> Result<(), ParseError> {
    let all = || records.iter().filter_map(|record| Some((record.delay_ns?, record.line)));
    let positive = || all().map(|(ns, _)| ns).filter(|ns| *ns > 0);
    let Some(least_ns) = positive().min() else { return Ok(()) };
    let refusal = |rtt_ns, count| {
        let line = all().find(|(ns, _)| is_timeout(*ns, rtt_ns)).map_or(0, |(_, line)| line);
        Err(Fault::RepeatedRoundTrip { rtt_ns, count }.at(line))
    };
    let high_ns =
        least_ns.saturating_mul(2).max(TIMEOUT_MIN_NS).max(positive().max().unwrap_or(0) / 2);
    let high = Vec::from_iter(positive().filter(|ns| *ns >= high_ns));
    // Real round trips are spread over the neighbouring values too.
    if let Some(middle_ns) = median(high.clone()) {
        let lowest_ns =
            high.iter().copied().filter(|ns| is_timeout(middle_ns, *ns)).min().unwrap_or(middle_ns);
        let timeout_ns = lowest_ns - lowest_ns % MILLISECOND_NS;
        let count = high.iter().filter(|ns| is_timeout(**ns, timeout_ns)).count();
        if count >= REPEATS_MIN && 2 * count > high.len() {
            return refusal(timeout_ns, count);
        }
    }
    // A zero may also be a round trip that was rounded down.
    let is_whole = |ns: i64| ns % least_ns == 0 || ns % MILLISECOND_NS == 0;
    let is_rounded = least_ns <= 2 * MILLISECOND_NS && positive().all(is_whole);
    let is_zero = |record: &Record| record.delay_ns == Some(0);
    let zeros = records.iter().filter(|record| is_zero(record)).count();
    let has_series = || records.windows(ZEROS_IN_A_ROW).any(|some| some.iter().all(is_zero));
    if zeros > 0 && (!is_rounded || (4 * zeros < records.len() && has_series())) {
        return refusal(0, zeros);
    }
    Ok(())
}

/// The longest time in which a host has no row.
#[derive(Clone, Copy)]
pub(super) struct LongestGap {
    length_ns: i64,
    /// The timestamp and the line of the row that ends it.
    end: (i64, u32),
    /// The rows of all hosts.
    rows: usize,
}

pub(super) fn longest_gap(hosts: &[Host]) -> Option<LongestGap> {
    let of_host = |host: &Host| {
        let mut times =
            Vec::from_iter(host.records.iter().filter_map(|it| Some((it.at_ns?, it.line))));
        times.sort_unstable();
        times.array_windows().map(|&[a, b]| (b.0 - a.0, b)).max()
    };
    let (length_ns, end) = hosts.iter().filter_map(of_host).max()?;
    Some(LongestGap { length_ns, end, rows: hosts.iter().map(|host| host.records.len()).sum() })
}

/// Rejects recordings in which nearly all heartbeats are lost. If most of those have no row, the
/// message names the longest gap.
pub(super) fn check_losses(
    recordings: &[Recording],
    gap: Option<LongestGap>,
    contents: &Contents,
) -> Result<(), ParseError> {
    let lost: usize = recordings.iter().map(|it| it.trace.lost()).sum();
    let all: usize = recordings.iter().map(|it| it.trace.rows.len()).sum();
    if 10 * lost <= 9 * all {
        return Ok(());
    }
    let interval_ns = recordings.iter().map(|it| it.trace.interval_ns()).min().unwrap_or(0);
    // Numbers that count in large steps leave heartbeats out too, but no long gap.
    let is_cause = |gap: &LongestGap| {
        2 * gap.rows < lost && gap.length_ns.unsigned_abs() / GAP_INTERVALS_MIN > interval_ns
    };
    Err(match gap.filter(is_cause) {
        Some(LongestGap { length_ns, end: (at_ns, line), .. }) => {
            Fault::LongGap { gap_ns: length_ns, at: contents.moment(at_ns), lost, all }.at(line)
        }
        None => Fault::NearlyAllLost { lost, all }.at(contents.last_line),
    })
}
