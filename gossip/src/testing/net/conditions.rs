//! The faults of the links, and what they do to one packet.

use std::collections::BTreeSet;
use std::fmt;
use std::net::IpAddr;
use std::ops::RangeInclusive;
use std::time::Duration;

use crate::core::driver_api::Rng;

/// The shortest time that tokio's timers can wait.
const DELAY_DEFAULT: Duration = Duration::from_millis(1);
/// What each loss adds to the delay of a stream. It is the least retransmission timeout of Linux.
const RETRANSMISSION: Duration = Duration::from_millis(200);

/// A way in which streams are as unkind as TCP can be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::testing) enum Quirk {
    HalfOpen,
    TwoWayStalls,
    Split,
}

impl fmt::Display for Quirk {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::HalfOpen => "half-open streams",
            Self::TwoWayStalls => "two-way stalls",
            Self::Split => "split streams",
        })
    }
}

pub(in crate::testing) struct Conditions {
    rng: Rng,
    /// From which host to which nothing passes.
    cuts: BTreeSet<(IpAddr, IpAddr)>,
    loss: f64,
    delay: Option<RangeInclusive<Duration>>,
    quirks: BTreeSet<Quirk>,
}

impl Conditions {
    pub(super) fn new(rng: Rng) -> Self {
        Self { rng, cuts: BTreeSet::new(), loss: 0.0, delay: None, quirks: BTreeSet::new() }
    }

    pub(in crate::testing) fn set_cut(&mut self, from: IpAddr, to: IpAddr, is_cut: bool) {
        _ = if is_cut { self.cuts.insert((from, to)) } else { self.cuts.remove(&(from, to)) };
    }

    pub(in crate::testing) fn is_cut(&self, from: IpAddr, to: IpAddr) -> bool {
        self.cuts.contains(&(from, to))
    }

    pub(in crate::testing) fn set_loss(&mut self, share: f64) {
        self.loss = share;
    }

    pub(in crate::testing) fn set_delay(&mut self, delay: Option<RangeInclusive<Duration>>) {
        self.delay = delay;
    }

    pub(in crate::testing) fn set_quirk(&mut self, quirk: Quirk, is_on: bool) {
        _ = if is_on { self.quirks.insert(quirk) } else { self.quirks.remove(&quirk) };
    }

    pub(super) fn has(&self, quirk: Quirk) -> bool {
        self.quirks.contains(&quirk)
    }

    /// How many of so many bytes one read or write takes.
    pub(super) fn part_of(&mut self, len: usize) -> usize {
        if !self.has(Quirk::Split) || len < 2 {
            return len;
        }
        let is_whole = self.rng.below(2) == 0;
        if is_whole { len } else { 1 + self.rng.below(len - 1) }
    }

    pub(in crate::testing) fn heal(&mut self) {
        self.cuts.clear();
        (self.loss, self.delay) = (0.0, None);
    }

    /// How long a datagram takes. `None` if it is lost.
    pub(super) fn datagram_delay(&mut self, from: IpAddr, to: IpAddr) -> Option<Duration> {
        if self.is_cut(from, to) || self.rng.unit() < self.loss {
            return None;
        }
        Some(self.delay.as_ref().map_or(DELAY_DEFAULT, |delay| between(&mut self.rng, delay)))
    }

    /// How long a part of a stream takes, with its retransmissions. `None` while nothing passes.
    pub(super) fn stream_delay(&mut self, from: IpAddr, to: IpAddr) -> Option<Duration> {
        let is_unacknowledged = self.has(Quirk::TwoWayStalls) && self.is_cut(to, from);
        if self.is_cut(from, to) || is_unacknowledged || self.loss >= 1.0 {
            return None;
        }
        // The number of losses before the first success has a geometric distribution.
        let losses = libm::log(1.0 - self.rng.unit()) / libm::log(self.loss);
        let delay = self.delay.as_ref().map_or(DELAY_DEFAULT, |it| between(&mut self.rng, it));
        Some(delay.saturating_add(RETRANSMISSION * losses as u32))
    }
}

/// A random length within a range.
pub(in crate::testing) fn between(rng: &mut Rng, range: &RangeInclusive<Duration>) -> Duration {
    *range.start() + range.end().saturating_sub(*range.start()).mul_f64(rng.unit())
}
