//! Tells whether a series of slow requests was an outage that is over.
//!
//! While it lasts, an outage looks like a service that has become slower, so it is learnt. An
//! episode keeps what was known before, which is restored if the service returns to its old speed.

use super::estimate::Estimate;

/// An episode is an outage once so many requests in a row have missed the earlier timeout.
const MISSES_OF_OUTAGE: u8 = 8;
/// It ends once so many responses have met that timeout again. Each miss in between costs several,
/// but not all, because even a healthy service has some.
const HITS_TO_END: u8 = 24;
const HITS_PER_MISS: u8 = 4;
/// After so many responses, the service counts as slower for good, so that a later outage gets an
/// episode of its own. It is more than the requests that usually wait for an outage to end.
const RESPONSES_MAX: u16 = 10_000;

/// The time since a request has missed its timeout.
#[derive(Debug, Clone)]
pub(super) struct Episode {
    earlier: Estimate,
    earlier_timeout_ns: u64,
    /// Misses in a row. Once they make an outage, hits no longer reset them.
    misses: u8,
    hits: u8,
    responses: u16,
}

impl Episode {
    pub(super) const fn begin(earlier: Estimate, earlier_timeout_ns: u64) -> Self {
        Self { earlier, earlier_timeout_ns, misses: 0, hits: 0, responses: 0 }
    }

    pub(super) fn record_miss(&mut self) {
        self.misses = MISSES_OF_OUTAGE.min(self.misses + 1);
        self.hits = self.hits.saturating_sub(HITS_PER_MISS);
    }

    pub(super) fn record_response(&mut self, elapsed_ns: u64) {
        self.responses += 1;
        if elapsed_ns > self.earlier_timeout_ns {
            return self.record_miss();
        }
        self.hits += 1;
        if self.misses < MISSES_OF_OUTAGE {
            self.misses = 0;
        }
    }

    pub(super) const fn is_over(&self) -> bool {
        self.hits == HITS_TO_END || self.responses == RESPONSES_MAX
    }

    /// What was known before, if this was an outage from which the service has recovered.
    pub(super) fn before_outage(self) -> Option<Estimate> {
        (self.misses == MISSES_OF_OUTAGE && self.hits == HITS_TO_END).then_some(self.earlier)
    }
}
