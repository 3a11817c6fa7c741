//! Recognises pauses of the caller's own process from the gaps between its calls.

use core::time::Duration;

/// The shortest time for which the set lets its caller sleep. Timers are rarely finer.
const TICK_MIN: Duration = Duration::from_millis(1);

/// A timer may fire this late without any pause. The timers of Windows are 16 ms apart.
const TIMER_SLACK: Duration = Duration::from_millis(20);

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
    /// The longest time for which the set lets its caller sleep.
    tick: Duration,
    /// A longer gap is a pause, under the schedule of the same name.
    regular_gap_max: Duration,
    requested_gap_max: Duration,
    schedule: Schedule,
    /// The latest time that any call has passed.
    latest: Duration,
    total: Duration,
}

impl Pauses {
    pub(super) fn new(interval: Duration) -> Self {
        // A pause that goes unnoticed is then at most half an interval long, which is well within
        // the shortest timeout of `Config::recommended`.
        let tick = (interval / 4).max(TICK_MIN);
        let regular_gap_max = interval + tick;
        Self {
            tick,
            regular_gap_max,
            requested_gap_max: (tick + tick.max(TIMER_SLACK)).min(regular_gap_max),
            schedule: Schedule::Unknown,
            latest: Duration::ZERO,
            total: Duration::ZERO,
        }
    }

    /// Records a call at `now`. If it comes too late, the whole gap before it counts as a pause.
    #[inline]
    pub(super) fn record_call(&mut self, now: Duration) {
        let gap = now.saturating_sub(self.latest);
        self.latest = self.latest.max(now);
        let gap_max = match self.schedule {
            Schedule::Unknown => return,
            Schedule::Regular => self.regular_gap_max,
            Schedule::Requested => self.requested_gap_max,
        };
        self.schedule = Schedule::Regular;
        if gap > gap_max {
            self.total += gap;
        }
    }

    /// Records a poll at `now`. From here on, the caller is expected to keep calling.
    #[inline]
    pub(super) fn record_poll(&mut self, now: Duration) {
        self.record_call(now);
        self.schedule = Schedule::Regular;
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
