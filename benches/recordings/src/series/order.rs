//! Numbers the records of a host, and puts them in send order.

use super::resolution;
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::notes::Notes;
use crate::number::median;
use crate::readable::{duration, grouped};
use crate::records::{Format, Host, Numbers, Record, Stamped, Timing};

/// Rows are out of order by no more than this, unless the clock was set back.
const DISORDER_MAX_NS: i64 = 60_000_000_000;
/// No sender has a shorter interval.
const INTERVAL_MIN_NS: i64 = 1_000;
/// A sender is regular if this share of its gaps is near a multiple of the interval.
const REGULAR_SHARE: f64 = 0.95;

/// Numbers the records in one series. Returns which moment their timestamps give.
pub(crate) fn number(
    host: &mut Host,
    format: &Format,
    hints: &Hints,
    notes: &mut Notes,
) -> Result<Stamped, ParseError> {
    let Host { records, numbering, round_lines, .. } = host;
    let mut stamped = Stamped::OnSending;
    if let Timing::RoundTrips(stated) = format.timing {
        if format.numbers != Numbers::Placed && is_newest_first(records) {
            records.reverse();
        }
        stamped = stated.unwrap_or_else(|| more_even(records));
        if stated.is_none() {
            let moment = if stamped == Stamped::OnSending { "sending" } else { "arrival" };
            notes.add(format!("timestamps read as the time of {moment}"));
        }
    }
    match (format.numbers, format.timing) {
        (Numbers::AsWritten, Timing::RoundTrips(_)) => {
            for record in records {
                record.seq = numbering.place(record.seq, record.sent_ns(stamped), true);
            }
        }
        (Numbers::Absent, Timing::RoundTrips(_))
            if records.iter().all(|record| record.at_ns.is_some()) =>
        {
            number_by_time(records, *round_lines, stamped, hints.interval_ns(), notes)?;
        }
        (Numbers::Absent, _) => (0..).zip(records).for_each(|(seq, record)| record.seq = seq),
        (Numbers::AsWritten | Numbers::Placed, _) => {}
    }
    Ok(stamped)
}

/// Sorts records by number. Of two copies, it keeps the earlier arrival.
pub(crate) fn sort(records: &mut Vec<Record>, timing: Timing, notes: &mut Notes) {
    let arrivals = |records: &[Record]| records.iter().filter(|one| one.delay_ns.is_some()).count();
    let with_duplicates = arrivals(records);
    records.sort_unstable_by_key(|one| {
        (one.seq, one.delay_ns.is_none(), one.at_ns, one.delay_ns, one.line)
    });
    // Two exact send times for one number are an error, which is reported later.
    records.dedup_by(|later, kept| {
        later.seq == kept.seq && (timing != Timing::Exact || later.at_ns == kept.at_ns)
    });
    notes.count("duplicates left out", with_duplicates - arrivals(records));
}

fn is_newest_first(list: &[Record]) -> bool {
    let order = |pair: &[Record]| (pair[0].at_ns, pair[0].seq).cmp(&(pair[1].at_ns, pair[1].seq));
    list.windows(2).map(|pair| order(pair) as i64).sum::<i64>() > 0
}

/// Which reading of the timestamps has the sender send more evenly. Without a clear difference,
/// they are send times.
fn more_even(list: &[Record]) -> Stamped {
    let unevenness = |stamped: Stamped| -> f64 {
        let gap_ns = |pair: &[Record]| {
            pair[0].delay_ns.and(pair[1].delay_ns)?;
            Some(pair[1].sent_ns(stamped)? - pair[0].sent_ns(stamped)?)
        };
        let gaps_ns: Vec<i64> = list.windows(2).filter_map(gap_ns).collect();
        let usual_ns = median(gaps_ns.clone()).unwrap_or(0);
        // Gaps with losses in them say nothing about it.
        gaps_ns.iter().map(|ns| ns.abs_diff(usual_ns).min(usual_ns.unsigned_abs() / 2) as f64).sum()
    };
    match unevenness(Stamped::OnArrival) < 0.95 * unevenness(Stamped::OnSending) {
        true => Stamped::OnArrival,
        false => Stamped::OnSending,
    }
}

/// Sorts and numbers rows that all have a timestamp. The numbers skip the requests that have no row
/// because they were lost. `round_lines` is that of the [`Host`].
fn number_by_time(
    records: &mut [Record],
    round_lines: Option<u32>,
    stamped: Stamped,
    given_ns: Option<i64>,
    notes: &mut Notes,
) -> Result<(), ParseError> {
    let stamp_ns = |record: &Record| record.at_ns.unwrap_or(0);
    for pair in records.windows(2) {
        let back_ns = stamp_ns(&pair[0]) - stamp_ns(&pair[1]);
        if back_ns > DISORDER_MAX_NS {
            return Err(Fault::TimeGoesBack { back_ns }.at(pair[1].line));
        }
    }
    let resolution_ns = resolution::of(&records.iter().map(stamp_ns).collect::<Vec<_>>());
    let sent_ns = |record: &Record| match resolution_ns {
        0 => record.sent_ns(stamped).unwrap_or(stamp_ns(record)),
        _ => stamp_ns(record),
    };
    records.sort_by_key(sent_ns);
    let gaps_ns: Vec<i64> = records.array_windows().map(|[a, b]| sent_ns(b) - sent_ns(a)).collect();
    let usual_ns = resolution::usual_gap_ns(gaps_ns.clone(), resolution_ns);

    // No request is missing between two rounds of the logger.
    let without_waits = |(pair, gap_ns): (&[Record], &i64)| {
        let is_next_round =
            round_lines.is_some_and(|round| pair[0].line.abs_diff(pair[1].line) <= round);
        if is_next_round { usual_ns } else { *gap_ns }
    };
    let gaps_ns: Vec<i64> = records.windows(2).zip(&gaps_ns).map(without_waits).collect();

    // A logger that writes rows for its losses leaves none out.
    let has_losses = records.iter().any(|record| record.delay_ns.is_none());
    let is_exact = resolution_ns <= usual_ns / 4;
    // Rows that come in batches with one timestamp show no interval.
    let is_batched = usual_ns < INTERVAL_MIN_NS;
    let interval_ns = match given_ns {
        _ if has_losses || is_batched || gaps_ns.is_empty() => None,
        Some(given_ns) if !(0.5..2.0).contains(&(usual_ns as f64 / given_ns as f64)) => {
            let fault = Fault::IntervalWrong { found_ns: usual_ns, given_ns };
            return Err(fault.at(records[gaps_ns.len()].line));
        }
        _ if is_exact => Some(usual_ns).filter(|usual_ns| is_regular(&gaps_ns, *usual_ns)),
        given_ns => given_ns,
    };
    let steps = |gap_ns: i64| match interval_ns {
        Some(interval_ns) if resolution_ns > interval_ns => {
            ((gap_ns - resolution_ns).max(0) / interval_ns + 1).cast_unsigned()
        }
        Some(interval_ns) => ((gap_ns as f64 / interval_ns as f64).round() as u64).max(1),
        None => 1,
    };
    let mut seq = 0_u64;
    for (place, record) in records.iter_mut().enumerate() {
        record.seq = seq;
        seq = seq.saturating_add(gaps_ns.get(place).map_or(0, |gap_ns| steps(*gap_ns)));
    }

    let long_ns = (usual_ns / 4).saturating_mul(7).max(resolution_ns);
    let long = gaps_ns.iter().filter(|gap_ns| **gap_ns > long_ns).count();
    if interval_ns.is_some() {
        let gaps = gaps_ns.iter().filter(|gap_ns| steps(**gap_ns) > 1).count();
        notes.count("gaps in the times that count as losses", gaps);
    } else if long > 0 && !has_losses {
        let why = match is_exact || is_batched {
            true => "as the sender is irregular".into(),
            false => {
                format!("unless --interval is given (about {})", duration(usual_ns))
            }
        };
        notes.add(format!(
            "gaps in which rows may be missing: {}, read as delays and not as losses, {why}",
            grouped(long)
        ));
    }
    Ok(())
}

fn is_regular(gaps_ns: &[i64], interval_ns: i64) -> bool {
    let fits = |gap_ns: &&i64| {
        let steps = **gap_ns as f64 / interval_ns as f64;
        (steps - steps.round().max(1.0)).abs() < 0.25
    };
    gaps_ns.iter().filter(fits).count() as f64 >= REGULAR_SHARE * gaps_ns.len() as f64
}
