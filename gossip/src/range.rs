//! Whether a setting is within its range. Every refusal names the field, its value and the range.

use std::time::Duration;

use crate::input_error::ConfigError;

/// Refuses a duration outside `min..=max`.
pub(crate) fn duration(
    field: &'static str,
    value: Duration,
    min: Duration,
    max: Duration,
) -> Result<Duration, ConfigError> {
    if (min..=max).contains(&value) {
        Ok(value)
    } else {
        Err(ConfigError::Duration { field, value, min, max })
    }
}

/// Refuses a number outside `min..=max`.
pub(crate) fn number(
    field: &'static str,
    value: f64,
    min: f64,
    max: f64,
) -> Result<f64, ConfigError> {
    // A NaN is in no range.
    if (min..=max).contains(&value) {
        Ok(value)
    } else {
        Err(ConfigError::Number { field, value, min, max })
    }
}

/// Refuses a count outside `min..=max`.
pub(crate) fn count(
    field: &'static str,
    value: usize,
    min: usize,
    max: usize,
) -> Result<usize, ConfigError> {
    number(field, value as f64, min as f64, max as f64).map(|_| value)
}
