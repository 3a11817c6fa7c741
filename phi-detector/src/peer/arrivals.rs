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
    /// Nothing, but the silence is measured from `newest_ns`.
    Watching,
    /// Only heartbeats without numbers: `newest_ns` has a value.
    Unnumbered,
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
    #[inline]
    pub(crate) fn record(&mut self, seq: u64, now: Duration) -> Step {
        self.record_ns(seq, to_ns(now))
    }

    #[inline]
    pub(crate) fn record_ns(&mut self, seq: u64, now_ns: u64) -> Step {
        if self.state != State::Numbered {
            let step = self.record_unnumbered_ns(now_ns);
            (self.state, self.seq) = (State::Numbered, seq);
            return step;
        }
        if seq <= self.seq {
            return Step::Stale;
        }
        let steps = seq - self.seq;
        self.seq = seq;
        self.advance(now_ns, steps)
    }

    /// Records a heartbeat that has no number. It is never stale, and makes no other stale.
    pub(crate) fn record_unnumbered(&mut self, now: Duration) -> Step {
        self.record_unnumbered_ns(to_ns(now))
    }

    #[inline]
    pub(crate) fn record_unnumbered_ns(&mut self, now_ns: u64) -> Step {
        if self.has_heartbeat() {
            return self.advance(now_ns, 1);
        }
        (self.state, self.newest_ns) = (State::Unnumbered, now_ns);
        Step::First
    }

    /// Measures the silence before the first heartbeat from `now`. The caller has checked that no
    /// silence is being measured yet.
    pub(crate) fn start_watching(&mut self, now: Duration) {
        debug_assert_eq!(self.state, State::Idle);
        (self.state, self.newest_ns) = (State::Watching, to_ns(now));
    }

    /// Ends the gap after a heartbeat at `now_ns`.
    #[inline]
    fn advance(&mut self, now_ns: u64, steps: u64) -> Step {
        let before_ns = self.newest_ns;
        self.newest_ns = now_ns;
        let Some(elapsed_ns) = now_ns.checked_sub(before_ns) else {
            self.backwards = self.backwards.saturating_add(1);
            return Step::After { elapsed_ns: 0, steps };
        };
        Step::After { elapsed_ns, steps }
    }

    pub(crate) const fn has_heartbeat(&self) -> bool {
        matches!(self.state, State::Unnumbered | State::Numbered)
    }

    /// When the newest heartbeat arrived or, before the first, when watching started.
    pub(crate) fn newest_ns(&self) -> Option<u64> {
        (self.state != State::Idle).then_some(self.newest_ns)
    }

    /// Nanoseconds of silence at `now`, zero if `now` is before the newest heartbeat.
    #[inline]
    pub(crate) fn silence_ns(&self, now: Duration) -> Option<u64> {
        self.newest_ns().map(|newest_ns| to_ns(now).saturating_sub(newest_ns))
    }

    /// How many fresh heartbeats had an earlier arrival time than the previous heartbeat.
    pub(crate) const fn backwards(&self) -> u64 {
        self.backwards as u64
    }
}
