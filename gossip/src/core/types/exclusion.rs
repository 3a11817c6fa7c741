//! Why a member asks to be kept out of pools, as its metadata says it.

use std::fmt;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use super::metadata::Metadata;

/// Why a pool keeps out a member that is running and passes its filter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Exclusion {
    /// It [reaches only a few members](crate::pool#members-that-only-some-can-reach). It returns
    /// with its links.
    PartiallyConnected,
    /// It [was paused or cut off twice](crate::pool#members-that-flap) in a short time.
    #[non_exhaustive]
    Flapping {
        /// When it returns unless it fails again, by its own wall clock. `None` if it has none, or
        /// lacks CPU time.
        until: Option<SystemTime>,
    },
}

impl Exclusion {
    /// The words that [`reason`](Self::reason) returns.
    pub(crate) const REASONS: [&str; 2] = ["partially_connected", "flapping"];

    /// The word for this in metrics, logs and JSON: `partially_connected` or `flapping`.
    pub fn reason(self) -> &'static str {
        match self {
            Self::PartiallyConnected => Self::REASONS[0],
            Self::Flapping { .. } => Self::REASONS[1],
        }
    }

    /// When the member returns, if that is known.
    pub fn until(self) -> Option<SystemTime> {
        match self {
            Self::PartiallyConnected => None,
            Self::Flapping { until } => until,
        }
    }

    /// What a member with this metadata asks of a pool with this hold time. Outages that the hold
    /// time bridges are no reason.
    pub(crate) fn of(metadata: &Metadata, hold: Duration) -> Option<Self> {
        if metadata.is_partially_connected() {
            return Some(Self::PartiallyConnected);
        }
        let Flapping { outage, until } = Flapping::parse(metadata.value(Metadata::FLAPPING)?)?;
        let until = until.and_then(|until| UNIX_EPOCH.checked_add(until));
        (outage > hold).then_some(Self::Flapping { until })
    }
}

/// The value of [`Metadata::FLAPPING`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Flapping {
    /// The length of the outage before the last.
    pub(crate) outage: Duration,
    /// When the node removes the entry, since the Unix epoch.
    until: Option<Duration>,
}

impl Flapping {
    pub(crate) fn new(outage: Duration, until: Option<Duration>) -> Self {
        Self { outage, until }
    }

    fn parse(value: &str) -> Option<Self> {
        let mut numbers = value.split(',').map(|number| number.parse().ok());
        let outage = Duration::from_millis(numbers.next()??);
        // No clock has a later time, and programs that format it may fail on one.
        let until = numbers.next().flatten().filter(|&seconds| seconds <= u64::from(u32::MAX));
        Some(Self { outage, until: until.map(Duration::from_secs) })
    }
}

impl fmt::Display for Flapping {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.outage.as_millis())?;
        match self.until {
            Some(until) => write!(f, ",{}", until.as_secs().saturating_add(1)),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn exclusion(value: &str, hold_ms: u64) -> Option<Exclusion> {
        let mut metadata = Metadata::default();
        metadata.set(Metadata::FLAPPING, value).expect("fits");
        Exclusion::of(&metadata, Duration::from_millis(hold_ms))
    }

    #[test]
    fn the_entry_has_the_outage_and_the_end_rounded_up() {
        let ms = Duration::from_millis;
        assert_eq!(Flapping::new(ms(1500), Some(ms(70_200))).to_string(), "1500,71");
        assert_eq!(Flapping::new(ms(1500), None).to_string(), "1500");
        let until = Some(UNIX_EPOCH + ms(71_000));
        assert_eq!(exclusion("1500,71", 500), Some(Exclusion::Flapping { until }));
    }

    #[test]
    fn a_hold_time_that_bridges_the_outage_ignores_the_entry() {
        assert_eq!(exclusion("1500,71", 2000), None);
    }

    #[test]
    fn a_malformed_entry_excludes_nobody_and_a_malformed_end_is_unknown() {
        for value in ["", "true", "-1", ",71", "99999999999999999999"] {
            assert_eq!(exclusion(value, 0), None, "{value}");
        }
        for value in ["1500", "1500,", "1500,soon", "1500,18446744073709551615"] {
            assert_eq!(exclusion(value, 0), Some(Exclusion::Flapping { until: None }), "{value}");
        }
    }
}
