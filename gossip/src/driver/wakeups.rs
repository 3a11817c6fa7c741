//! Decides whether each heartbeat wakes the task, or stays queued until something else does.
//!
//! An idle node receives only heartbeats, and waking for each is most of its CPU cost. Reading them
//! in a batch when the node sends its own changes no decision: the kernel timestamps each arrival,
//! and the task reads all pending heartbeats before it handles a timer. As soon as the node
//! exchanges anything but heartbeats, every datagram wakes the task again.

use std::time::Duration;

/// After a burst, every datagram wakes the task for this many intervals. With less, the next burst
/// could overflow the buffer while the task sleeps, and more only costs wake-ups.
const BURST_INTERVALS: u32 = 5;

/// How far a timestamp may precede the last poll, since the two come from different clocks. With
/// less, good timestamps would be discarded, and with more, a larger step of the wall clock would
/// go unnoticed.
const STAMP_SLACK: Duration = Duration::from_millis(1);

/// When the task last polled the socket, and what it found.
#[derive(Debug)]
pub(super) struct Wakeups {
    interval: Duration,
    /// The receive buffer's minimum capacity in datagrams. More than half of that between two polls
    /// counts as a burst.
    capacity: usize,
    /// Whether the latest datagram had a timestamp. Some systems accept the socket option but
    /// provide none.
    stamped: bool,
    /// All heartbeats that arrived before this time have been received.
    polled: Duration,
    /// When a poll last found a burst.
    burst: Option<Duration>,
}

impl Wakeups {
    pub(super) fn new(interval: Duration, capacity: usize) -> Self {
        Self { interval, capacity, stamped: false, polled: Duration::ZERO, burst: None }
    }

    /// Records a poll that started at `began` and received `received` heartbeats. `all` says
    /// whether it emptied the queues.
    pub(super) fn polled(&mut self, began: Duration, received: usize, all: bool) {
        // Datagrams that are still queued may have arrived before this poll.
        if all {
            self.polled = began;
        }
        if received > self.capacity / 2 {
            self.burst = Some(began);
        }
    }

    /// The arrival time of a datagram that is read `now` and whose timestamp, if any, is `ago` old.
    /// It is never before the last poll: such a timestamp means that the wall clock was set, and
    /// `now` is used instead.
    pub(super) fn arrived(&mut self, now: Duration, ago: Option<Duration>) -> Duration {
        self.stamped = ago.is_some();
        let stamped = now.saturating_sub(ago.unwrap_or_default());
        if stamped + STAMP_SLACK < self.polled { now } else { stamped.max(self.polled).min(now) }
    }

    /// Whether heartbeats may stay queued until the next poll. `can_wait` says whether the rest of
    /// the node allows it.
    pub(super) fn may_defer(&self, now: Duration, can_wait: bool) -> bool {
        let burst = self.burst.is_some_and(|at| now < at + BURST_INTERVALS * self.interval);
        can_wait && self.stamped && !burst
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(100);
    const LATER: Duration = Duration::from_secs(10);
    const CAPACITY: usize = 100;

    /// An instance that has seen a timestamp.
    fn wakeups() -> Wakeups {
        let mut wakeups = Wakeups::new(INTERVAL, CAPACITY);
        wakeups.arrived(Duration::ZERO, Some(Duration::ZERO));
        wakeups
    }

    #[test]
    fn heartbeats_are_deferred_unless_there_is_a_burst() {
        let mut wakeups = wakeups();
        assert!(!wakeups.may_defer(LATER, false));
        assert!(wakeups.may_defer(LATER, true));
        wakeups.polled(LATER, CAPACITY, false);
        assert!(!wakeups.may_defer(LATER + 4 * INTERVAL, true));
        assert!(wakeups.may_defer(LATER + 5 * INTERVAL, true));
    }

    /// gVisor accepts the timestamp option but provides none, so a queued datagram would appear to
    /// arrive when it is read.
    #[test]
    fn heartbeats_are_deferred_only_with_timestamps() {
        let mut wakeups = Wakeups::new(INTERVAL, CAPACITY);
        for stamp in [None, Some(Duration::ZERO), None] {
            assert!(!wakeups.may_defer(LATER, true), "none was seen, or the last had no stamp");
            wakeups.arrived(LATER, stamp);
            assert_eq!(wakeups.may_defer(LATER, true), stamp.is_some());
            wakeups.arrived(LATER, None);
        }
    }

    /// The wall clock behind the timestamps may be set at any time, by any amount.
    #[test]
    fn arrival_lies_between_the_last_poll_and_the_read() {
        let mut wakeups = wakeups();
        wakeups.polled(LATER, 3, true);
        let now = LATER + INTERVAL / 4;
        assert_eq!(wakeups.arrived(now, Some(INTERVAL / 10)), now - INTERVAL / 10);
        assert_eq!(wakeups.arrived(now, None), now);
        assert_eq!(wakeups.arrived(now, Some(INTERVAL / 4 + STAMP_SLACK)), LATER);
        assert_eq!(wakeups.arrived(now, Some(Duration::from_hours(1))), now);
        // A poll that did not empty the queues proves nothing about earlier arrivals.
        wakeups.polled(now, 3, false);
        assert_eq!(wakeups.arrived(now, Some(INTERVAL / 4 + STAMP_SLACK)), LATER);
    }
}
