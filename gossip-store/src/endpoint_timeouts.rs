//! How long one of several endpoints may take before the next is tried.

use std::time::Duration;

/// The timeout unless the endpoints have been slow.
pub(crate) const ENDPOINT_TIMEOUT_MIN: Duration = Duration::from_secs(2);

/// Whether a request changes the record.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Access {
    Read,
    Write,
}

/// Reads and writes have a timeout each, because slow disks may delay only the writes.
#[derive(Debug, Default)]
pub(crate) struct EndpointTimeouts([Duration; 2]);

impl EndpointTimeouts {
    pub(crate) fn of(&self, access: Access) -> Duration {
        self.0[access as usize].max(ENDPOINT_TIMEOUT_MIN)
    }

    /// Records how long a request `took` to be answered or to time out. All members of an
    /// overloaded etcd are slow, so the next request gets twice as long at any of them.
    pub(crate) fn record(&mut self, access: Access, took: Duration) {
        self.0[access as usize] = 2 * took;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_writes_get_more_time_although_the_reads_between_them_are_fast() {
        let (mut timeouts, fast) = (EndpointTimeouts::default(), Duration::from_millis(1));
        for seconds in [2, 4, 8, 10, 10] {
            let allowed = timeouts.of(Access::Write);
            assert_eq!(allowed, Duration::from_secs(seconds));
            timeouts.record(Access::Write, allowed.min(Duration::from_secs(5)));
            assert_eq!(timeouts.of(Access::Read), ENDPOINT_TIMEOUT_MIN);
            timeouts.record(Access::Read, fast);
        }
        timeouts.record(Access::Write, fast);
        assert_eq!(timeouts.of(Access::Write), ENDPOINT_TIMEOUT_MIN);
    }
}
