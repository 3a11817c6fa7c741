//! The checks of settings that need more than a range.

use std::time::Duration;

use crate::core::types::identity::NodeId;
use crate::core::types::view::VOTERS_MAX;
use crate::input_error::ConfigError;
use crate::range::{count, duration, number};

type Checked<T> = Result<T, ConfigError>;

/// A duration in a range, and in whole milliseconds.
pub(super) fn whole_millis(
    field: &'static str,
    value: Duration,
    min: Duration,
    max: Duration,
) -> Checked<Duration> {
    let whole = duration(field, value, min, max)?.subsec_nanos().is_multiple_of(1_000_000);
    if whole { Ok(value) } else { Err(ConfigError::Millis { field, value }) }
}

/// A duration in a range, or [`Duration::MAX`].
pub(super) fn duration_or_never(
    field: &'static str,
    value: Duration,
    min: Duration,
    max: Duration,
) -> Checked<Duration> {
    if value == Duration::MAX { Ok(value) } else { duration(field, value, min, max) }
}

/// A multiplier in a range.
pub(super) fn factor(field: &'static str, value: u32, min: usize, max: usize) -> Checked<u32> {
    count(field, value as usize, min, max).map(|_| value)
}

/// A suspicion level from `min` up to the setting `threshold`.
pub(super) fn up_to_threshold(
    field: &'static str,
    value: f64,
    min: f64,
    threshold: f64,
) -> Checked<f64> {
    if value > threshold {
        let value = value.to_string();
        let bound = threshold.to_string();
        return Err(ConfigError::Relation {
            field,
            value,
            relation: "above",
            other: "threshold",
            bound,
        });
    }
    number(field, value, min, 100.0)
}

/// Parses and sorts the names of the initial voters.
pub(super) fn initial_voters(names: &[String]) -> Checked<Vec<NodeId>> {
    let parsed = names.iter().map(|name| NodeId::new(name).map_err(ConfigError::Voter));
    let mut voters = parsed.collect::<Checked<Vec<_>>>()?;
    // The initial voters must store equal lists, in whatever order the names were configured.
    voters.sort_unstable();
    // An error names the setting by its released key.
    count("voters", voters.len(), 0, VOTERS_MAX)?;
    if voters.array_windows().any(|[a, b]| a == b) {
        Err(ConfigError::VoterTwice)
    } else {
        Ok(voters)
    }
}
