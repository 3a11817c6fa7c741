//! The slowest of the recent responses.
//!
//! The estimator remembers a slow period for 100,000 requests, unless all requests were slow, as in
//! an outage. This lets the timeout fall sooner, once so many responses have been fast that few are
//! likely to be slower than all of them.

/// The threshold allows so many timeouts in one block of responses.
const TIMEOUTS_PER_BLOCK: f64 = 3.0;
const BLOCK_MIN: u32 = 1_000;

#[derive(Debug, Clone)]
pub(super) struct Slowest {
    block: u32,
    responses: u32,
    /// The slowest response in the present block, and in the one before it.
    present_ns: u64,
    previous_ns: u64,
}

impl Slowest {
    pub(super) fn new(threshold: f64) -> Self {
        let block = BLOCK_MIN.max((TIMEOUTS_PER_BLOCK * libm::exp10(threshold)) as u32);
        Self { block, responses: 0, present_ns: 0, previous_ns: u64::MAX }
    }

    pub(super) fn record(&mut self, elapsed_ns: u64) {
        self.present_ns = self.present_ns.max(elapsed_ns);
        self.responses += 1;
        if self.responses == self.block {
            self.previous_ns = core::mem::take(&mut self.present_ns);
            self.responses = 0;
        }
    }

    /// The longest timeout that the recent responses justify.
    pub(super) fn timeout_max_ns(&self) -> u64 {
        self.present_ns.max(self.previous_ns).saturating_mul(2)
    }
}
