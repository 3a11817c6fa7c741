//! Finds when the heartbeats of a host were sent.

use super::gaps::Gaps;
use super::samples::{self, Sample};
use super::{arrivals, resolution};
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::notes::Notes;
use crate::number::{bounded, median};
use crate::readable::duration;
use crate::records::{Format, Host, Numbers, Record, Stamped, Timing};
use crate::trace::ARRIVALS_MIN;

/// Send times may be out of order by this much, since round trips are rounded, and a timestamp is
/// taken some time after the reply.
const DISORDER_MAX_NS: i64 = 1_000_000_000;

/// The first and the last heartbeat, and those between whose send time is known.
pub(crate) struct Timed {
    pub(crate) samples: Vec<Sample>,
    /// The interval, if the send times were derived from it.
    pub(crate) nominal_ns: Option<i64>,
    /// The number after each gap that was left out, and the length of that gap.
    pub(crate) left_out: Vec<(u64, i64)>,
}

/// The records of `host` must be sorted by number.
pub(crate) fn find(
    host: &Host,
    format: &Format,
    stamped: Stamped,
    hints: &Hints,
    notes: &mut Notes,
) -> Result<Timed, ParseError> {
    let records = &host.records;
    let (mut samples, nominal_ns) = match format.timing {
        Timing::Exact => (timed(records, stamped), None),
        Timing::Arrivals => {
            let (line, column) = host.first_arrival.clone().unwrap_or_default();
            let column = format.arrival_column.clone().unwrap_or(column);
            let interval_ns =
                hints.interval_ns().ok_or(Fault::IntervalNeeded { column }.at(line))?;
            let numbered = format.numbers != Numbers::Absent;
            (arrivals::reconstruct(records, numbered, interval_ns)?, Some(interval_ns))
        }
        Timing::RoundTrips(_) => {
            return match resolution_ns(host, stamped) {
                Some(resolution_ns) => by_timestamps(host, format, stamped, resolution_ns, notes),
                None => {
                    check_stamps_are_sparse(records)?;
                    by_interval(host, format, hints, notes)
                }
            };
        }
    };
    samples::check(&samples)?;
    let usual_ns = median(samples::gaps_ns(&samples)).unwrap_or(1);
    let left_out = Gaps::new(host, format, usual_ns, 0).close(&mut samples, notes);
    Ok(Timed { samples, nominal_ns, left_out })
}

/// The records whose own timestamp tells when they were sent.
fn timed(records: &[Record], stamped: Stamped) -> Vec<Sample> {
    // With room for a loss at each end.
    let mut samples = Vec::with_capacity(records.len() + 2);
    samples.extend(records.iter().filter_map(|one| Some(Sample::new(one, one.sent_ns(stamped)?))));
    samples
}

/// The resolution of the timestamps. `None` if they are too few to show the interval, such as one
/// for each run.
fn resolution_ns(host: &Host, stamped: Stamped) -> Option<i64> {
    let records = &host.records;
    let as_written = |record: &Record| {
        let sent_ns = record.sent_ns(stamped)?;
        if host.has_send_stamps { Some(sent_ns) } else { record.at_ns }
    };
    let replies = records.iter().filter(|record| record.delay_ns.is_some()).count();
    let stamps_ns: Vec<i64> = records.iter().filter_map(as_written).collect();
    let suffice = stamps_ns.len() * 10 >= replies * 9 && stamps_ns.first() != stamps_ns.last();
    suffice.then(|| resolution::of(&stamps_ns))
}

/// Refuses a log that has a long part with timestamps, and also replies without any. Send times from
/// the interval would hide the sender's pauses in that part. We cannot combine both methods either,
/// because the parts may have different intervals.
fn check_stamps_are_sparse(records: &[Record]) -> Result<(), ParseError> {
    let replies = Vec::from_iter(records.iter().filter(|record| record.delay_ns.is_some()));
    let is_unstamped = |reply: &&Record| reply.at_ns.is_none();
    if let Some(stamped) = replies.split(is_unstamped).find(|part| part.len() >= ARRIVALS_MIN)
        && let Some(unstamped) = replies.iter().copied().find(is_unstamped)
    {
        let fault = Fault::SomeTimestamps { count: stamped.len(), from: stamped[0].line };
        return Err(fault.at(unstamped.line));
    }
    Ok(())
}

fn by_interval(
    host: &Host,
    format: &Format,
    hints: &Hints,
    notes: &mut Notes,
) -> Result<Timed, ParseError> {
    let stated_ns = median(host.intervals_ns.clone());
    let Some(interval_ns) = stated_ns.or(hints.interval_ns()) else {
        let (line, found) = host.first_arrival.clone().unwrap_or_default();
        return Err(Fault::NoSendTimes { found }.at(line));
    };
    let source = if stated_ns.is_some() { "ping's statistics" } else { "--interval" };
    notes.add(format!(
        "send times from {source}, so pauses of the sender do not show (to see them, record \
         timestamps, as with `ping -D`)"
    ));
    if format.waits_after_loss && host.records.iter().any(|record| record.delay_ns.is_none()) {
        notes.add("this ping waits after each loss, so outages were longer than they look".into());
    }
    let first_seq = host.records.first().map_or(0, |record| record.seq);
    let sample = |record: &Record| {
        Sample::new(record, bounded(i128::from(record.seq - first_seq) * i128::from(interval_ns)))
    };
    let samples = host.records.iter().map(sample).collect();
    Ok(Timed { samples, nominal_ns: Some(interval_ns), left_out: Vec::new() })
}

fn by_timestamps(
    host: &Host,
    format: &Format,
    stamped: Stamped,
    resolution_ns: i64,
    notes: &mut Notes,
) -> Result<Timed, ParseError> {
    let mut samples = timed(&host.records, stamped);
    let usual_ns = resolution::usual_gap_ns(samples::gaps_ns(&samples), resolution_ns);
    // A ping that waits for each timeout sends less often during an outage at the end.
    if let (Some(last), Some(before)) = (host.records.last(), samples.last())
        && let Some(at_ns) = last.at_ns
        && last.seq > before.seq
        && (at_ns - before.sent_ns - resolution_ns) as f64
            > ((last.seq - before.seq) as f64 + 1.0) * usual_ns as f64
    {
        samples.push(Sample::new(last, at_ns - usual_ns));
    }
    let left_out = Gaps::new(host, format, usual_ns, resolution_ns).close(&mut samples, notes);
    check_clock(&samples, resolution_ns)?;
    if resolution_ns > 0 {
        resolution::spread(&mut samples, resolution_ns, usual_ns);
        let resolution = duration(resolution_ns);
        notes.add(format!("send times spread evenly within timestamps of {resolution}"));
    }
    put_in_order(&mut samples);
    if let [first, .., last] = host.records[..] {
        samples::extend(&mut samples, first.seq, last.seq, usual_ns);
    }
    Ok(Timed { samples, nominal_ns: None, left_out })
}

fn check_clock(samples: &[Sample], resolution_ns: i64) -> Result<(), ParseError> {
    // A timestamp that was taken late is no fault of the clock, so the timestamps themselves must
    // go back too.
    let stamp_ns = |sample: &Sample| sample.sent_ns + sample.delay_ns.unwrap_or(0);
    for pair in samples.windows(2) {
        let back_ns = pair[0].sent_ns - stamp_ns(&pair[1]);
        if back_ns > DISORDER_MAX_NS + resolution_ns {
            return Err(Fault::TimeGoesBack { back_ns }.at(pair[1].line));
        }
    }
    Ok(())
}

/// Moves a send time that is not before the next one to just before it. Arrivals stay as they are.
fn put_in_order(samples: &mut [Sample]) {
    for place in (1..samples.len()).rev() {
        let (next, this) = (samples[place], &mut samples[place - 1]);
        let latest_ns = bounded(i128::from(next.sent_ns) - i128::from(next.seq - this.seq));
        this.send_by(latest_ns);
    }
}
