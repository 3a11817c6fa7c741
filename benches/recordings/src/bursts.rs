//! Recognises rows that come in regular bursts, as when several rows are written for one heartbeat.

use crate::number::median;

/// The gap between two bursts is more than so many times as long as those within one.
const RATIO_MIN: i64 = 4;
/// Fewer long gaps can be alike by chance.
const BURSTS_MIN: usize = 5;

/// The shape of the bursts of a sender.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Bursts {
    /// No gap within a burst is longer.
    pub(crate) within_ns: i64,
    /// The usual time from the start of one burst to the start of the next.
    pub(crate) period_ns: i64,
}

/// Finds bursts in sorted times: most of the time passes in long gaps of about the same length,
/// while a third of the gaps or more are far shorter.
pub(crate) fn find(times_ns: &[i64]) -> Option<Bursts> {
    let mut gaps_ns = Vec::from_iter(times_ns.array_windows().map(|[a, b]| b - a));
    let third = gaps_ns.len().checked_sub(BURSTS_MIN).map(|_| gaps_ns.len() / 3)?;
    let short_ns = *gaps_ns.select_nth_unstable(third).1;
    gaps_ns.retain(|gap_ns| *gap_ns > short_ns.saturating_mul(RATIO_MIN));
    let total_ns: i64 = gaps_ns.iter().sum();
    // Of the gaps that are not short, take the one in which the middle of their time passes.
    gaps_ns.sort_unstable();
    let mut passed_ns = 0;
    let long_ns = *gaps_ns.iter().find(|gap_ns| {
        passed_ns += **gap_ns;
        passed_ns >= total_ns / 2
    })?;
    let alike =
        gaps_ns.iter().filter(|gap_ns| gap_ns.abs_diff(long_ns) <= long_ns.unsigned_abs() / 4);
    let span_ns = times_ns.last()? - times_ns.first()?;
    if alike.clone().count() < BURSTS_MIN || alike.sum::<i64>() <= span_ns / 2 {
        return None;
    }
    let within_ns = long_ns / RATIO_MIN;
    let starts_ns = starts(times_ns, within_ns);
    let period_ns = median(starts_ns.array_windows().map(|[a, b]| b - a).collect())?;
    Some(Bursts { within_ns, period_ns })
}

/// The first time of each burst.
pub(crate) fn starts(times_ns: &[i64], within_ns: i64) -> Vec<i64> {
    let later =
        times_ns.windows(2).filter(|pair| pair[1] - pair[0] > within_ns).map(|pair| pair[1]);
    times_ns.first().copied().into_iter().chain(later).collect()
}
