//! What an observer remembers of the refusals of one link.

use std::time::Duration;

use crate::core::context::Context;
use crate::core::types::identity::InstanceId;
use crate::wire::Tag;

/// For how long a link's refusals are ignored after one has proved wrong. Each repetition doubles it.
const IGNORED_INTERVALS: u32 = 100;
const DOUBLINGS_MAX: u32 = 6;

/// The refusals of one link.
#[derive(Debug, Clone, Default)]
pub(crate) struct Refusals {
    /// The check in the current silence. There is at most one, which bounds the cost of a mass failure.
    pub(super) check: Option<Box<Check>>,
    /// The number of recent checks in which this link was refused although the peer was alive.
    pub(super) wrong: u32,
    pub(super) ignored_until: Duration,
}

#[derive(Debug, Clone)]
pub(super) struct Check {
    pub(super) nonce: Tag,
    pub(super) started: Duration,
    /// Whether any datagram of this node was refused, and whether one sent since the start was.
    pub(super) refused: bool,
    pub(super) refused_again: bool,
    /// Whether a relay must still confirm the refusal. None must if there is none to ask.
    pub(super) needs_relay: bool,
    /// The relays that have not reported, and until when they may. `None` once that time has passed.
    pub(super) pending: Vec<InstanceId>,
    pub(super) deadline: Option<Duration>,
}

impl Refusals {
    /// When the check stops waiting for relays.
    pub(super) fn deadline(&self) -> Option<Duration> {
        self.check.as_ref()?.deadline
    }

    pub(super) fn are_ignored(&self, now: Duration) -> bool {
        now < self.ignored_until
    }

    pub(super) fn ignored_for(&self, interval: Duration) -> Duration {
        interval * (IGNORED_INTERVALS << self.wrong.saturating_sub(1).min(DOUBLINGS_MAX))
    }

    /// Ends the check, because the peer is alive.
    pub(super) fn refute(&mut self, cx: &mut Context) {
        if self.check.take().is_some_and(|check| check.refused) {
            let (now, interval) = (cx.now.boot, cx.config.interval);
            let recent = now < self.ignored_until + self.ignored_for(interval);
            self.wrong = if recent { self.wrong.saturating_add(1) } else { 1 };
            self.ignored_until = now + self.ignored_for(interval);
            cx.counters.refusals_wrong += 1;
        }
    }

    /// Drops the check of a peer that is no longer observed.
    pub(super) fn cancel(&mut self) {
        self.check = None;
    }
}
