//! Rows with a timestamp and no number: puts them in send order, and finds the probes that have no
//! row because they were lost.

use super::super::notes::Notes;
use super::super::{Fault, ParseError};
use super::{Probe, Stamped, resolution};
use crate::readable::{grouped, seconds};

/// Rows are out of order by no more than this, unless the clock was set back.
const DISORDER_MAX_NS: i64 = 60_000_000_000;
/// A sender is regular if this share of its gaps is near a multiple of the interval.
const REGULAR_SHARE: f64 = 0.95;

/// Sorts and numbers rows that all have a timestamp.
pub(crate) fn number_by_time(
    probes: &mut [Probe],
    stamped: Stamped,
    given_ns: Option<i64>,
    notes: &mut Notes,
) -> Result<(), ParseError> {
    let stamp_ns = |probe: &Probe| probe.at_ns.unwrap_or(0);
    for pair in probes.windows(2) {
        let back_ns = stamp_ns(&pair[0]) - stamp_ns(&pair[1]);
        if back_ns > DISORDER_MAX_NS {
            return Err(ParseError::Malformed(
                pair[1].line.into(),
                Fault::ClockSetBack { back_ns },
            ));
        }
    }
    let resolution_ns = resolution::of(&probes.iter().map(stamp_ns).collect::<Vec<_>>());
    let sent_ns = |probe: &Probe| match resolution_ns {
        0 => probe.sent_ns(stamped).unwrap_or(stamp_ns(probe)),
        _ => stamp_ns(probe),
    };
    probes.sort_by_key(sent_ns);
    let gaps_ns: Vec<i64> =
        probes.windows(2).map(|pair| sent_ns(&pair[1]) - sent_ns(&pair[0])).collect();
    let usual_ns = resolution::usual_gap_ns(gaps_ns.clone(), resolution_ns);

    // A logger that writes rows for its losses leaves none out.
    let has_losses = probes.iter().any(|probe| probe.rtt_ns.is_none());
    let is_exact = resolution_ns <= usual_ns / 4;
    let interval_ns = match given_ns {
        _ if has_losses || gaps_ns.is_empty() => None,
        Some(given_ns) if !(0.5..2.0).contains(&(usual_ns as f64 / given_ns as f64)) => {
            let fault = Fault::IntervalWrong { found_ns: usual_ns, given_ns };
            return Err(ParseError::Malformed(probes[gaps_ns.len()].line.into(), fault));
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
    for (place, probe) in probes.iter_mut().enumerate() {
        probe.seq = seq;
        seq = seq.saturating_add(gaps_ns.get(place).map_or(0, |gap_ns| steps(*gap_ns)));
    }

    let long_ns = (usual_ns / 4).saturating_mul(7).max(resolution_ns);
    let long = gaps_ns.iter().filter(|gap_ns| **gap_ns > long_ns).count();
    if interval_ns.is_some() {
        let gaps = gaps_ns.iter().filter(|gap_ns| steps(**gap_ns) > 1).count();
        notes.count("gaps in the times that count as losses", gaps);
    } else if long > 0 && !has_losses {
        let why = match is_exact {
            true => "as the sender is irregular".into(),
            false => {
                format!("unless --interval is given (about {})", seconds(usual_ns as f64 / 1e9))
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
