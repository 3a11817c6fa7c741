//! State that all detectors share: the newest heartbeat, and how often the caller's clock went
//! backwards.

use crate::time::to_ns;
use core::time::Duration;

/// The newest heartbeat, and how often time went backwards.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Arrivals {
    state: State,
    /// The highest number so far.
    seq: u64,
    /// When the present silence began.
    newest_ns: u64,
    backwards: u32,
}

/// What has arrived so far, and hence which fields of [`Arrivals`] have a value. The values are not
/// in the variants, because the padding would make every detector 8 bytes larger.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum State {
    /// Nothing: neither `seq` nor `newest_ns` has a value.
    #[default]
    Idle,
    /// A heartbeat with a number: both have a value.
    Numbered,
}

/// How a heartbeat relates to the earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    /// Its number is not above the highest so far, so nothing was recorded.
    Stale,
    /// It is the first heartbeat ever.
    First,
    /// It is the newest, `elapsed_ns` after the previous one. Its number is higher by `steps`,
    /// which is 1 if none was lost.
    After { elapsed_ns: u64, steps: u64 },
}

impl Arrivals {
    /// Records the heartbeat `seq` at `now`. If `now` is before the newest heartbeat, the caller's
    /// clock has wrapped or was set back. The gap is then unknown and counts as zero, and the
    /// following silence is measured from `now`.
    pub(crate) fn record(&mut self, seq: u64, now: Duration) -> Step {
        let now_ns = to_ns(now);
        if self.state == State::Idle {
            (self.state, self.seq, self.newest_ns) = (State::Numbered, seq, now_ns);
            return Step::First;
        }
        if seq <= self.seq {
            return Step::Stale;
        }
        let steps = seq - self.seq;
        let before_ns = self.newest_ns;
        (self.seq, self.newest_ns) = (seq, now_ns);
        let Some(elapsed_ns) = now_ns.checked_sub(before_ns) else {
            self.backwards = self.backwards.saturating_add(1);
            return Step::After { elapsed_ns: 0, steps };
        };
        Step::After { elapsed_ns, steps }
    }

    /// When the newest heartbeat arrived.
    pub(crate) fn newest_ns(&self) -> Option<u64> {
        (self.state != State::Idle).then_some(self.newest_ns)
    }

    /// Nanoseconds of silence at `now`, zero if `now` is before the newest heartbeat.
    pub(crate) fn silence_ns(&self, now: Duration) -> Option<u64> {
        self.newest_ns().map(|newest_ns| to_ns(now).saturating_sub(newest_ns))
    }

    /// How many fresh heartbeats had an earlier arrival time than the previous heartbeat.
    pub(crate) const fn backwards(&self) -> u64 {
        self.backwards as u64
    }
}
