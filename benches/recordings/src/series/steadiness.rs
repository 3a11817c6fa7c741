//! Refuses lines that are not periodic checks, such as a log that has a line only when a host goes
//! down or comes back. Such logs have too many wordings to be known by their words, so this looks
//! at their times.

use super::resolution;
use crate::error::{Fault, ParseError};
use crate::number::SECOND_NS;
use crate::records::{Contents, Host, Timing};

/// Fewer gaps than this can be irregular by chance.
const GAPS_MIN: usize = 20;
/// If every arrival has a line beside it that may report a failure, the file is refused unless this
/// share of the gaps is regular. A link that loses half of its heartbeats still has 0.5, and events
/// at random times have about 0.1.
const REGULAR_MIN_IF_PAIRED: f64 = 0.4;
/// The same for any other file. It is lower, because schedulers such as cron can be very late.
const REGULAR_MIN: f64 = 0.25;
/// Shorter gaps are irregular for other reasons, for example because a sender does not pause
/// between a reply and its next request.
const EVENT_GAP_MIN_NS: i64 = 10 * SECOND_NS;

/// Rounds of checks may be irregular, but the long ones are within this factor of the short ones.
/// For events at random times, the factor is over 20.
const ROUND_SPREAD_MAX: i64 = 6;
/// A log of changes has about as many lines for failures as for recoveries. With so many arrivals
/// for each loss, it has lines for the checks in between.
const ARRIVALS_PER_LOSS_MIN: u64 = 4;

/// Checks the hosts of a file that does not number its requests or give exact send times.
pub(crate) fn check(hosts: &[Host], contents: &Contents) -> Result<(), ParseError> {
    if contents.format.shows_losses || contents.format.timing == Timing::Exact {
        return Ok(());
    }
    let records = hosts.iter().flat_map(|host| &host.records);
    let arrivals = records.clone().filter(|record| record.delay_ns.is_some()).count() as u64;
    let losses = records.count() as u64 - arrivals;
    if losses > 0 && arrivals >= ARRIVALS_PER_LOSS_MIN * losses {
        return Ok(());
    }
    let is_paired = 4 * contents.last_line >= 7 * arrivals;
    for host in hosts {
        let (gaps_ns, resolution_ns) = gaps_after_arrivals(host);
        if gaps_ns.len() < GAPS_MIN {
            continue;
        }
        let mut sorted_ns = gaps_ns.clone();
        sorted_ns.sort_unstable();
        let [short_ns, long_ns] = [1, 3].map(|quarters| sorted_ns[quarters * sorted_ns.len() / 4]);
        let regular_min = if is_paired { REGULAR_MIN_IF_PAIRED } else { REGULAR_MIN };
        let [shortest_ns, longest_ns] =
            [1, 9].map(|tenths| sorted_ns[tenths * sorted_ns.len() / 10]);
        if long_ns > EVENT_GAP_MIN_NS
            && longest_ns / ROUND_SPREAD_MAX > shortest_ns
            && regular_share(&gaps_ns, short_ns, resolution_ns) < regular_min
        {
            return Err(Fault::NoSteadyInterval.at(host.records[0].line));
        }
    }
    Ok(())
}

/// The time from each arrival to the host's next line, and the resolution of the timestamps. The
/// time after a loss is left out, because the sender may have waited for a timeout.
fn gaps_after_arrivals(host: &Host) -> (Vec<i64>, i64) {
    let lines = host.records.iter().filter_map(|it| Some((it.at_ns?, it.delay_ns.is_some())));
    let mut lines: Vec<(i64, bool)> = lines.collect();
    lines.sort_unstable();
    let stamps_ns: Vec<i64> = lines.iter().map(|(at_ns, _)| *at_ns).collect();
    let after_arrivals = lines.array_windows().filter(|[before, _]| before.1);
    (after_arrivals.map(|pair| pair[1].0 - pair[0].0).collect(), resolution::of(&stamps_ns))
}

/// The share of the gaps that are like `short_ns`, or like the gap before them if that is more. The
/// first measure allows for losses, and the second for an interval that changes.
fn regular_share(gaps_ns: &[i64], short_ns: i64, resolution_ns: i64) -> f64 {
    let are_alike = |a: i64, b: i64| a.max(b) - a.min(b) <= a.min(b) / 4 + resolution_ns;
    let like_short = gaps_ns.iter().filter(|gap_ns| are_alike(**gap_ns, short_ns)).count();
    let like_last = gaps_ns.array_windows().filter(|[a, b]| are_alike(*a, *b)).count();
    like_short.max(like_last) as f64 / gaps_ns.len() as f64
}
