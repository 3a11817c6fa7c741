//! This process's own pauses.
//!
//! A process that did not run heard nothing, which says nothing about others. The core compares when it asked to be
//! woken with when it was woken. It takes the difference out of everybody's silence before it judges anything.

use std::time::Duration;

/// The longest time for which a driver may leave other datagrams than heartbeats unread. Other nodes' answers
/// may be late by as much.
pub fn between_looks(interval: Duration) -> Duration {
    (interval / 2).min(Duration::from_millis(50))
}

/// How punctual this process has been lately.
#[derive(Debug, Clone, Default)]
pub(crate) struct LocalHealth {
    /// Up to this moment, pauses have been taken out of others' silences.
    accounted: Duration,
    /// Nobody is judged until then: what others sent during a pause may still be on its way in.
    pub(super) quiet_until: Duration,
    /// 0 while this process is punctual, up to [`LocalHealth::UNWELL_MAX`] while it is hardly ever scheduled in time.
    unwell: u32,
}

impl LocalHealth {
    const UNWELL_MAX: u32 = 8;

    /// How much later than `due` this process was woken, if that is more than is normal for a scheduler, and than any
    /// silence that matters.
    pub(crate) fn lateness(&self, due: Duration, now: Duration, interval: Duration) -> Option<Duration> {
        let late = now.saturating_sub(due.max(self.accounted));
        (late > between_looks(interval)).then_some(late)
    }

    /// Notes a pause. After a long one, nobody is judged for an interval. That is not repeated at once: a process that
    /// is always late would never judge anybody.
    pub(super) fn handle_local_pause(&mut self, now: Duration, late: Duration, interval: Duration) {
        self.accounted = now;
        if late >= interval && now >= self.quiet_until + 4 * interval {
            self.quiet_until = now + interval;
        }
        self.unwell = (self.unwell + 2).min(Self::UNWELL_MAX);
    }

    /// The moment up to which this process's own pauses have been taken out of others' silences.
    pub(crate) fn accounted(&self) -> Duration {
        self.accounted
    }

    /// The factor by which this process needs more evidence against others while it is unpunctual.
    pub(super) fn caution(&self) -> f64 {
        1.0 + f64::from(self.unwell) / f64::from(2 * Self::UNWELL_MAX)
    }

    /// Called at every tick: after some ticks without a pause, the process counts as punctual again.
    pub(super) fn recover(&mut self) {
        self.unwell = self.unwell.saturating_sub(1);
    }
}
