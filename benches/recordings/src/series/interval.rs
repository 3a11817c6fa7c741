//! Measures the interval of a sender from its arrivals, and refuses one that was changed.

use crate::error::{Fault, ParseError};
use crate::number::median;
use crate::records::{Contents, Host, Numbers, Timing};

/// The gaps are examined in blocks of this many. A block is steady if nearly all are alike.
const BLOCK: usize = 25;
const ALIKE_MIN: usize = 22;
/// Another interval must last for this share of the time. A queue that fills or drains changes the
/// gaps too, but only briefly.
const SHARE_MIN: f64 = 0.05;

/// The time from one arrival to the next, divided by the heartbeats that were sent meanwhile if the
/// file numbers them.
struct Gap {
    ns: i64,
    /// The timestamp and the line of the earlier arrival.
    from_ns: i64,
    line: u32,
}

fn gaps(host: &Host) -> Vec<Gap> {
    let arrived = host.records.iter().filter(|record| record.delay_ns.is_some());
    let mut arrivals = Vec::from_iter(arrived.filter_map(|it| Some((it.at_ns?, it.seq, it.line))));
    arrivals.sort_unstable();
    let gap = |pair: &[(i64, u64, u32)]| {
        let ((from_ns, from_seq, line), (to_ns, to_seq, _)) = (pair[0], pair[1]);
        let steps = i64::try_from(to_seq.saturating_sub(from_seq)).unwrap_or(i64::MAX);
        Gap { ns: (to_ns - from_ns) / steps.max(1), from_ns, line }
    };
    arrivals.windows(2).map(gap).collect()
}

/// The mean interval. The median gap is too inexact, because its error adds up over a recording.
pub(crate) fn measure_ns(host: &Host) -> Option<u64> {
    let gaps_ns = Vec::from_iter(gaps(host).iter().map(|gap| gap.ns));
    let usual_ns = median(gaps_ns.clone()).filter(|ns| *ns > 0)? as f64;
    let steps: f64 = gaps_ns.iter().map(|ns| (*ns as f64 / usual_ns).round()).sum();
    Some((gaps_ns.iter().map(|ns| *ns as f64).sum::<f64>() / steps) as u64)
}

/// Checks a host whose send times or losses are derived from a single interval.
pub(super) fn check(host: &Host, contents: &Contents) -> Result<(), ParseError> {
    let needs_interval = match contents.format.timing {
        Timing::Exact => false,
        Timing::Arrivals => true,
        Timing::RoundTrips(_) => {
            contents.format.numbers == Numbers::Absent
                && host.records.iter().all(|record| record.delay_ns.is_some())
        }
    };
    if !needs_interval {
        return Ok(());
    }
    let gaps = gaps(host);
    let is_like = |gap: &Gap, ns: i64| gap.ns.abs_diff(ns) <= ns.unsigned_abs() / 10;
    let (blocks, _) = gaps.as_chunks::<BLOCK>();
    let steady = blocks.iter().enumerate().filter_map(|(place, block)| {
        let ns = median(block.iter().map(|gap| gap.ns).collect()).filter(|ns| *ns > 0)?;
        (block.iter().filter(|gap| is_like(gap, ns)).count() >= ALIKE_MIN).then_some((place, ns))
    });
    let steady = Vec::from_iter(steady);
    let Some(&(_, before_ns)) = steady.first() else { return Ok(()) };
    let differs =
        |(_, ns): &&(usize, i64)| !(0.8..=1.25).contains(&(*ns as f64 / before_ns as f64));
    let others = Vec::from_iter(steady.iter().filter(differs).copied());
    let length = |blocks: &[(usize, i64)]| blocks.iter().map(|(_, ns)| *ns as f64).sum::<f64>();
    let [(block, after_ns), _, ..] = others[..] else { return Ok(()) };
    if length(&others) < SHARE_MIN * length(&steady) {
        return Ok(());
    }
    let around = &gaps[(block - 1) * BLOCK..];
    let first = around.windows(3).position(|some| some.iter().all(|gap| is_like(gap, after_ns)));
    let Gap { from_ns, line, .. } = around[first.unwrap_or(BLOCK)];
    let at = contents.moment(from_ns);
    Err(Fault::IntervalChanged { before_ns, after_ns, at }.at(line))
}
