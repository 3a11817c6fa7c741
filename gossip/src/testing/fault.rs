//! One fault of a schedule, as a value that prints as the calls that make it.

use std::fmt;

use super::moments::Moment;
use super::net::Quirk;

/// The host that a [`Fault`] hits. A name converts into it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Target {
    /// The host with this name.
    Host(String),
    /// The host that was last granted a lease, or has last passed a check of one. While there is
    /// none, any host will do.
    Holder,
}

impl From<&str> for Target {
    fn from(name: &str) -> Self {
        Self::Host(name.to_owned())
    }
}

/// A fault for [`Network::play`](super::Network::play). It begins at once and lasts a second, unless
/// it says otherwise. A failed [`search`](super::search()) prints its faults in this form.
///
/// ```
/// use gossip::testing::{Fault, Moment, Target};
///
/// // The holder stops between its check and its write, and goes on just after it was replaced.
/// let fault =
///     Fault::pause(Target::Holder).at_ms(2000).after(Moment::Check).for_ms(9000).until_grant_ms(5);
/// # drop(fault);
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[must_use]
pub struct Fault {
    pub(super) effect: Effect,
    pub(super) at_ms: u64,
    pub(super) after: Option<Moment>,
    pub(super) delay_ms: u64,
    pub(super) for_ms: u64,
    /// What ends it sooner, and how many milliseconds after that.
    pub(super) until: Option<(Ending, u64)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    Grant,
    Takeover,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Effect {
    Pause(Target),
    Crash(Target),
    Isolate(Target),
    Partition(Vec<String>),
    Cut(Target, String),
    Loss { percent: u8 },
    Delay { max_ms: u64 },
    ClockStep(Target, i64),
    ClockDrift(Target, i32),
    StoreOutage,
    Streams(Quirk),
}

impl Effect {
    pub(super) fn target(&self) -> Option<&Target> {
        match self {
            Self::Pause(target)
            | Self::Crash(target)
            | Self::Isolate(target)
            | Self::Cut(target, _)
            | Self::ClockStep(target, _)
            | Self::ClockDrift(target, _) => Some(target),
            Self::Partition(_)
            | Self::Loss { .. }
            | Self::Delay { .. }
            | Self::StoreOutage
            | Self::Streams(_) => None,
        }
    }
}

/// # What happens
impl Fault {
    fn new(effect: Effect) -> Self {
        Self { effect, at_ms: 0, after: None, delay_ms: 0, for_ms: 1000, until: None }
    }

    /// A host is paused.
    pub fn pause(host: impl Into<Target>) -> Self {
        Self::new(Effect::Pause(host.into()))
    }

    /// A host crashes, and restarts with its disk at the end.
    pub fn crash(host: impl Into<Target>) -> Self {
        Self::new(Effect::Crash(host.into()))
    }

    /// A host is cut off from all others.
    pub fn isolate(host: impl Into<Target>) -> Self {
        Self::new(Effect::Isolate(host.into()))
    }

    /// These hosts are cut off from the others.
    pub fn partition(side: &[&str]) -> Self {
        Self::new(Effect::Partition(side.iter().map(|&name| name.to_owned()).collect()))
    }

    /// The link from one host to another is cut.
    pub fn cut(from: impl Into<Target>, to: &str) -> Self {
        Self::new(Effect::Cut(from.into(), to.to_owned()))
    }

    /// This share of all packets is lost. More than 100 counts as 100.
    pub fn loss(percent: u8) -> Self {
        Self::new(Effect::Loss { percent: percent.min(100) })
    }

    /// Each packet is delayed by a random time, up to this.
    pub fn delay(max_ms: u64) -> Self {
        Self::new(Effect::Delay { max_ms })
    }

    /// A host's wall clock jumps forward or back, and returns at the end.
    pub fn clock_step(host: impl Into<Target>, ms: i32) -> Self {
        Self::new(Effect::ClockStep(host.into(), ms.into()))
    }

    /// A host's clocks drift by so many parts per million.
    pub fn clock_drift(host: impl Into<Target>, ppm: i32) -> Self {
        Self::new(Effect::ClockDrift(host.into(), ppm))
    }

    /// The store answers nothing.
    pub fn store_outage() -> Self {
        Self::new(Effect::StoreOutage)
    }

    /// A host that crashes meanwhile does not reset its streams when it is back. The other end
    /// hears nothing until it writes, so a read without a timeout waits for ever.
    pub fn half_open_streams() -> Self {
        Self::new(Effect::Streams(Quirk::HalfOpen))
    }

    /// A link that is cut in one direction stalls its streams in both, for lack of
    /// acknowledgements.
    pub fn two_way_stalls() -> Self {
        Self::new(Effect::Streams(Quirk::TwoWayStalls))
    }

    /// Reads and writes on streams often take only some of the bytes, and the rest of such a write
    /// arrives a millisecond later.
    pub fn split_streams() -> Self {
        Self::new(Effect::Streams(Quirk::Split))
    }
}

/// # When
impl Fault {
    /// It begins this long after the start of the schedule.
    pub fn at_ms(self, at_ms: u64) -> Self {
        Self { at_ms, ..self }
    }

    /// From its time on, it waits until its host has this moment. It does not happen if that takes
    /// more than five seconds. But if no host has had such a moment yet, it does not wait.
    ///
    /// The host's task goes on to its next `await`, but sends nothing more before the fault.
    pub fn after(self, moment: Moment) -> Self {
        Self { after: Some(moment), ..self }
    }

    /// It begins this long after its [moment](Self::after).
    pub fn delay_ms(self, delay_ms: u64) -> Self {
        Self { delay_ms, ..self }
    }

    /// It lasts this long, but not beyond the end of the schedule.
    pub fn for_ms(self, for_ms: u64) -> Self {
        Self { for_ms, ..self }
    }

    /// It ends this long after another host is granted a lease that its host had, if that is sooner.
    pub fn until_grant_ms(self, ms: u64) -> Self {
        Self { until: Some((Ending::Grant, ms)), ..self }
    }

    /// It ends this long after others have taken over from its host, if that is sooner: a view has
    /// freed the host's last lease, and another host is then granted a lease or passes a check.
    /// This includes shards, which move without a grant.
    ///
    /// Of this and [`until_grant_ms`](Self::until_grant_ms), the later call counts.
    pub fn until_takeover_ms(self, ms: u64) -> Self {
        Self { until: Some((Ending::Takeover, ms)), ..self }
    }
}

/// As Rust code.
impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Host(name) => write!(f, "{name:?}"),
            Self::Holder => f.write_str("Target::Holder"),
        }
    }
}

/// As Rust code.
impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.effect {
            Effect::Pause(host) => write!(f, "Fault::pause({host})"),
            Effect::Crash(host) => write!(f, "Fault::crash({host})"),
            Effect::Isolate(host) => write!(f, "Fault::isolate({host})"),
            Effect::Partition(side) => write!(f, "Fault::partition(&{side:?})"),
            Effect::Cut(from, to) => write!(f, "Fault::cut({from}, {to:?})"),
            Effect::Loss { percent } => write!(f, "Fault::loss({percent})"),
            Effect::Delay { max_ms } => write!(f, "Fault::delay({max_ms})"),
            Effect::ClockStep(host, ms) => write!(f, "Fault::clock_step({host}, {ms})"),
            Effect::ClockDrift(host, ppm) => write!(f, "Fault::clock_drift({host}, {ppm})"),
            Effect::StoreOutage => f.write_str("Fault::store_outage()"),
            Effect::Streams(Quirk::HalfOpen) => f.write_str("Fault::half_open_streams()"),
            Effect::Streams(Quirk::TwoWayStalls) => f.write_str("Fault::two_way_stalls()"),
            Effect::Streams(Quirk::Split) => f.write_str("Fault::split_streams()"),
        }?;
        write!(f, ".at_ms({})", self.at_ms)?;
        if let Some(moment) = self.after {
            write!(f, ".after(Moment::{moment:?})")?;
        }
        if self.delay_ms > 0 {
            write!(f, ".delay_ms({})", self.delay_ms)?;
        }
        write!(f, ".for_ms({})", self.for_ms)?;
        match self.until {
            Some((Ending::Grant, ms)) => write!(f, ".until_grant_ms({ms})"),
            Some((Ending::Takeover, ms)) => write!(f, ".until_takeover_ms({ms})"),
            None => Ok(()),
        }
    }
}
