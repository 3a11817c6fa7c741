//! Signs that a server's log would give misleading results.

use std::time::Duration;

use super::replay::{End, Server};

/// Intervals within this factor are the same.
const ALIKE: f64 = 1.4;
/// Other intervals are mentioned if one client in so many has one.
const OTHERS_ONE_IN: usize = 50;
/// So many silences must be nearly as long as the longest, and so many clients must have vanished,
/// for a log to look cut off.
const CUT_OFF_MIN: usize = 10;

/// Clients whose interval differs from the usual one.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct OtherIntervals {
    /// Their share of the clients.
    pub share: f64,
    /// The median of their intervals.
    pub typical: Duration,
}

/// Finds the clients that do not send every `interval`. `intervals_ns` is sorted.
pub fn other_intervals(intervals_ns: &[u64], interval: Duration) -> Option<OtherIntervals> {
    let is_other =
        |ns: &&u64| !(1.0 / ALIKE..ALIKE).contains(&(**ns as f64 / interval.as_nanos() as f64));
    let others = Vec::from_iter(intervals_ns.iter().filter(is_other));
    (!others.is_empty() && others.len() * OTHERS_ONE_IN >= intervals_ns.len()).then(|| {
        OtherIntervals {
            share: others.len() as f64 / intervals_ns.len() as f64,
            typical: Duration::from_nanos(*others[others.len() / 2]),
        }
    })
}

/// The length at which the silences seem to be cut off by the server's own timeout.
///
/// The silences of real links become rarer and rarer as they get longer. If they are still common
/// at some length and then stop, while clients vanish from the log, the server has probably
/// disconnected the others. A client that is silent for longer than `limit` counts as vanished.
pub fn cut_off(server: &Server, interval: Duration, limit: Duration) -> Option<Duration> {
    let ended = || server.beats().iter().filter(|beat| beat.end != End::Never);
    let limit_ns = limit.as_nanos() as u64;
    let within_limit = ended().filter(|it| it.end == End::Heartbeat && it.silence_ns <= limit_ns);
    let longest_ns = within_limit.map(|it| it.silence_ns).max()?;
    let between = |low: f64, high: f64| {
        let range = low * longest_ns as f64..=high * longest_ns as f64;
        ended()
            .filter(|it| it.end != End::Outage && range.contains(&(it.silence_ns as f64)))
            .count()
    };
    let (shorter, longest, longer) = (between(0.5, 0.75), between(0.75, 1.0), between(1.001, 1.5));
    let end_ns = server.beats().last()?.at_ns;
    let vanished = server.beats().iter().filter(|beat| match beat.end {
        End::Never => beat.at_ns + 2 * longest_ns < end_ns,
        End::Outage => false,
        End::Heartbeat | End::Reconnection => beat.silence_ns > limit_ns,
    });
    let is_cut = Duration::from_nanos(longest_ns) > interval * 5 / 2
        && longest >= CUT_OFF_MIN.max(shorter / 4)
        && 10 * longer < longest
        && vanished.count() >= CUT_OFF_MIN;
    is_cut.then(|| Duration::from_nanos(longest_ns))
}
