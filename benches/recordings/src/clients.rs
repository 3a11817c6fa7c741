//! Merges the records of a server's clients into one list of arrivals.

use crate::bursts::{self, Bursts};
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::number::{SECOND_NS, median};
use crate::records::{Contents, Host, Record, Stamped, Timing};
use crate::series::resolution;
use crate::trace::ARRIVALS_MIN;

/// Rows are out of order by no more than this, unless the clock was set back.
const DISORDER_MAX_NS: i64 = 60 * SECOND_NS;
/// Up to this time, an `f64` holds whole nanoseconds exactly.
const SPAN_MAX_NS: i64 = 1 << 53;
/// So many clients are checked for bursts, among those that have more than so many rows.
const CLIENTS_SAMPLED: usize = 1_000;
const BURST_ROWS_MIN: usize = 10;

/// A heartbeat that a server has received.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClientArrival {
    /// When it arrived, from the first heartbeat of the log.
    pub at_ns: u64,
    /// Its client. The clients are numbered from 0.
    pub client: u32,
}

/// A server's log of the heartbeats of its clients.
#[derive(Debug, Clone)]
pub struct ClientLog {
    /// The name of the file.
    pub name: String,
    /// How the file was read.
    pub how: String,
    /// The heartbeats in order of time.
    pub arrivals: Vec<ClientArrival>,
    /// The median gap between the heartbeats of each client that has a few gaps, or else of each
    /// that has any. It is sorted, and not empty.
    pub intervals_ns: Vec<u64>,
}

pub(crate) fn merge(
    contents: Contents,
    name: String,
    hints: &Hints,
) -> Result<ClientLog, ParseError> {
    let Contents { format, hosts, mut notes, last_line, .. } = contents;
    let refusal = |why| Fault::NoClients { why }.at(last_line);
    match hosts.len() {
        0 => return Err(Fault::NoArrivals.at(last_line)),
        1 => {
            let option = "--clients or --disconnects".into();
            let why = "the file has only one sender".into();
            return Err(Fault::OptionUnused { option, why }.at(last_line));
        }
        _ => {}
    }
    // A round trip of the server's own ping ends when the reply arrives.
    let is_stamped_on_arrival =
        matches!(format.timing, Timing::RoundTrips(None | Some(Stamped::OnArrival)));
    let arrival_ns = |record: &Record| {
        let delay_ns = record.delay_ns.map(|ns| if is_stamped_on_arrival { 0 } else { ns });
        Some(record.at_ns?.saturating_add(delay_ns?))
    };
    let all = || hosts.iter().flat_map(|host| &host.records).filter_map(arrival_ns);
    let first_ns = all().min().ok_or_else(|| refusal("the file has no times of arrival"))?;
    let has_whole_seconds = all().all(|ns| ns % SECOND_NS == 0);
    let (mut clients, mut spread) = (Vec::with_capacity(hosts.len()), 0);
    for host in hosts {
        check_clock(&host)?;
        let mut times_ns = Vec::with_capacity(host.records.len());
        for record in &host.records {
            let Some(at_ns) = arrival_ns(record) else { continue };
            if at_ns.saturating_sub(first_ns) > SPAN_MAX_NS {
                return Err(Fault::TooLong { seq: times_ns.len() as u64 }.at(record.line));
            }
            times_ns.push(at_ns - first_ns);
        }
        times_ns.sort_unstable();
        if has_whole_seconds {
            spread += usize::from(spread_within_seconds(&mut times_ns));
        }
        clients.push(times_ns);
    }
    notes.count("clients whose times were spread evenly within whole seconds", spread);
    let repeats = merge_bursts(&mut clients, hints).map_err(|fault| fault.at(last_line))?;
    notes.count("rows left out, as they are not the first of a burst", repeats);

    let mut arrivals = Vec::with_capacity(clients.iter().map(Vec::len).sum());
    let (mut intervals_ns, mut of_short_clients_ns) = (Vec::new(), Vec::new());
    for (client, times_ns) in (0..).zip(clients) {
        // Heartbeats that arrive together say nothing about the interval.
        let gaps_ns = times_ns.array_windows().map(|[a, b]| b - a);
        let gaps_ns = Vec::from_iter(gaps_ns.filter(|gap_ns| *gap_ns > 0));
        let list = if gaps_ns.len() >= 3 { &mut intervals_ns } else { &mut of_short_clients_ns };
        list.extend(median(gaps_ns).map(i64::cast_unsigned));
        let arrival = |at_ns: i64| ClientArrival { at_ns: at_ns.cast_unsigned(), client };
        arrivals.extend(times_ns.into_iter().map(arrival));
    }
    if intervals_ns.len() * 10 < of_short_clients_ns.len() {
        intervals_ns.append(&mut of_short_clients_ns);
    }
    intervals_ns.sort_unstable();
    let Some(&interval_ns) = intervals_ns.get(intervals_ns.len() / 2) else {
        return Err(refusal(
            "no client has more than one heartbeat, so check that `client` is only its name",
        ));
    };
    let found_ns = interval_ns.cast_signed();
    if let Some(given_ns) = hints.interval_ns().filter(|ns| ns.abs_diff(found_ns) > interval_ns / 4)
    {
        return Err(Fault::IntervalWrong { found_ns, given_ns }.at(last_line));
    }
    if arrivals.len() < ARRIVALS_MIN {
        return Err(Fault::TooFew { found: arrivals.len(), needed: ARRIVALS_MIN }.at(last_line));
    }
    arrivals.sort_unstable_by_key(|arrival| (arrival.at_ns, arrival.client));
    Ok(ClientLog { name, how: format!("{}{notes}", format.name), arrivals, intervals_ns })
}

/// Spreads the times within each second, if the client sends more than once a second. Returns
/// whether it does.
fn spread_within_seconds(times_ns: &mut [i64]) -> bool {
    let gaps_ns = Vec::from_iter(times_ns.array_windows().map(|[a, b]| b - a));
    if gaps_ns.is_empty() || resolution::usual_gap_ns(gaps_ns, SECOND_NS) > SECOND_NS / 10 * 9 {
        return false;
    }
    for second in times_ns.chunk_by_mut(|a, b| a == b) {
        let step_ns = SECOND_NS / (second.len() as u64).cast_signed();
        (0..).zip(second).for_each(|(place, time_ns)| *time_ns += place * step_ns);
    }
    true
}

/// If most clients have their rows in bursts, the given interval decides whether a heartbeat is a
/// row or a burst. Returns how many rows were left out.
fn merge_bursts(clients: &mut [Vec<i64>], hints: &Hints) -> Result<usize, Fault> {
    // A sample of the clients shows that as well as all of them.
    let sample =
        clients.iter().filter(|times_ns| times_ns.len() > BURST_ROWS_MIN).take(CLIENTS_SAMPLED);
    let mut found: Vec<Bursts> =
        sample.clone().filter_map(|times_ns| bursts::find(times_ns)).collect();
    if 2 * found.len() <= sample.count() {
        return Ok(0);
    }
    found.sort_unstable_by_key(|bursts| bursts.period_ns);
    let Bursts { within_ns, period_ns } = found[found.len() / 2];
    if hints.interval_ns().ok_or(Fault::Bursts { period_ns })? <= within_ns {
        return Ok(0);
    }
    let keep_starts = |times_ns: &mut Vec<i64>| {
        let rows = times_ns.len();
        *times_ns = bursts::starts(times_ns, within_ns);
        rows - times_ns.len()
    };
    Ok(clients.iter_mut().map(keep_starts).sum())
}

/// Refuses a client whose times rise, apart from one large step back. Rows in any other order are
/// sorted.
fn check_clock(host: &Host) -> Result<(), ParseError> {
    let steps = || {
        host.records
            .windows(2)
            .filter_map(|pair| Some((pair[0].at_ns? - pair[1].at_ns?, pair[1].line)))
    };
    let backward = steps().filter(|(back_ns, _)| *back_ns > 0).count();
    match steps().find(|(back_ns, _)| *back_ns > DISORDER_MAX_NS) {
        Some((back_ns, line)) if 20 * backward < host.records.len() => {
            Err(Fault::TimeGoesBack { back_ns }.at(line))
        }
        _ => Ok(()),
    }
}
