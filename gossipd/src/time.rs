//! Times on the wall clock, in seconds since the Unix epoch.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

pub(crate) fn now() -> f64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs_f64()
}

/// As `2026-07-01T12:00:03.250Z`.
pub(crate) fn show(time: f64) -> String {
    // The year 9999 is the last that can be shown.
    let since = Duration::try_from_secs_f64(time)
        .unwrap_or_default()
        .min(Duration::from_secs(253_402_300_799));
    humantime::format_rfc3339_millis(UNIX_EPOCH + since).to_string()
}

/// How long ago it was, in whole seconds: `2m 3s ago`.
pub(crate) fn ago(time: f64) -> String {
    let since = Duration::try_from_secs_f64(now() - time).unwrap_or_default();
    format!("{} ago", humantime::format_duration(Duration::from_secs(since.as_secs())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_shown_whatever_an_agent_says() {
        assert_eq!(show(0.25), "1970-01-01T00:00:00.250Z");
        assert_eq!(show(f64::NAN), show(-1.0));
        assert!(show(f64::INFINITY).starts_with("1970"));
        assert!(show(1e18).starts_with("9999"));
        assert_eq!(ago(now() - 123.4), "2m 3s ago");
    }
}
