//! Recognises pauses of the caller's own process from the gaps between its calls, and keeps a clock
//! that stops during them.
//!
//! All silences are measured on that clock, so a pause needs no pass over the peers.

use core::time::Duration;

/// The shortest time for which the set lets its caller sleep. Timers are rarely finer.
const TICK_MIN: Duration = Duration::from_millis(1);

/// A timer may fire this late without any pause. The timers of Windows are 16 ms apart.
const TIMER_SLACK: Duration = Duration::from_millis(20);

/// Pauses that are at most so many intervals apart are how the server normally runs, so the set has
/// to learn from the silences that include them.
const FREQUENT_INTERVALS: u32 = 10;

/// What the set knows about when its caller will be back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Schedule {
    /// The caller has never polled, so a gap between calls may just be a gap between heartbeats.
    Unknown,
    /// The caller polls, presumably at least once per heartbeat interval.
    Regular,
    /// The caller was told when to poll next.
    Requested,
}

/// The gaps between calls, and the total length of those that were pauses.
#[derive(Debug, Clone)]
pub(super) struct Pauses {
    interval: Duration,
    /// The longest time for which the set lets its caller sleep.
    tick: Duration,
    /// A longer gap is a pause, under the schedule of the same name.
    regular_gap_max: Duration,
    requested_gap_max: Duration,
    schedule: Schedule,
    /// The latest time that any call has passed.
    latest: Duration,
    /// When the latest pause ended.
    resumed: Option<Duration>,
    total: Duration,
    /// The part of `total` for which the running clock has stopped.
    stopped: Duration,
}

impl Pauses {
    pub(super) fn new(interval: Duration) -> Self {
        // A pause that goes unnoticed is then at most half an interval long, which is well within
        // the shortest timeout of `Config::recommended`.
        let tick = (interval / 4).max(TICK_MIN);
        let regular_gap_max = interval + tick;
        Self {
            interval,
            tick,
            regular_gap_max,
            requested_gap_max: (tick + tick.max(TIMER_SLACK)).min(regular_gap_max),
            schedule: Schedule::Unknown,
            latest: Duration::ZERO,
            resumed: None,
            total: Duration::ZERO,
            stopped: Duration::ZERO,
        }
    }

    /// Records a call at `now`. If it comes too late, the whole gap before it counts as a pause.
    /// Returns whether there was a pause, and it was not one of many.
    #[inline]
    pub(super) fn record_call(&mut self, now: Duration) -> bool {
        let previous = self.latest;
        self.latest = previous.max(now);
        let (expected, gap_max) = match self.schedule {
            Schedule::Unknown => return false,
            Schedule::Regular => (self.interval, self.regular_gap_max),
            Schedule::Requested => (self.tick, self.requested_gap_max),
        };
        self.schedule = Schedule::Regular;
        let gap = self.latest - previous;
        if gap <= gap_max {
            return false;
        }
        let ran = self.resumed.map_or(Duration::MAX, |resumed| previous - resumed);
        self.resumed = Some(now);
        self.total += gap;
        // If the clock stopped for all of each pause, a server that hardly runs would never reach a
        // deadline.
        self.stopped += if ran < self.interval { gap - expected } else { gap };
        ran > self.interval * FREQUENT_INTERVALS
    }

    /// Records that the latest call was a poll. From here on, the caller is expected to keep
    /// calling.
    #[inline]
    pub(super) const fn expect_polls(&mut self) {
        self.schedule = Schedule::Regular;
    }

    /// The time on the clock that stops during pauses.
    #[inline]
    pub(super) const fn running(&self, now: Duration) -> Duration {
        now.saturating_sub(self.stopped)
    }

    /// The caller's time at which that clock shows `running`, if there is no further pause.
    #[inline]
    pub(super) const fn real(&self, running: Duration) -> Duration {
        running.saturating_add(self.stopped)
    }

    /// Returns the time by which the caller must call again, and expects it to do so.
    #[inline]
    pub(super) fn request_poll(&mut self) -> Duration {
        // Before the first poll, `latest` may be the clock's origin and not the time of a call.
        if self.schedule == Schedule::Regular {
            self.schedule = Schedule::Requested;
        }
        self.latest.saturating_add(self.tick)
    }

    /// The latest time that any call has passed. Unlike the caller's times, it never decreases.
    pub(super) const fn latest(&self) -> Duration {
        self.latest
    }

    /// The total length of all pauses so far. It is at most [`latest`](Self::latest).
    #[inline]
    pub(super) const fn total(&self) -> Duration {
        self.total
    }
}
