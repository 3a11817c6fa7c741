//! Corrects the timeout by the share of requests that miss it.
//!
//! The estimator sees one slow response in a stall, but the stall cancels every request in flight.
//! The margin counts them all. It rises with each miss and falls with each response, in a ratio
//! that leaves it unchanged if as many requests miss as the threshold allows.

/// What a miss adds. With more, the timeout of a steady service would wander.
const STEP: f64 = 0.01;
/// The range. No timeout is long enough for an outage, so a wider one would only make it last.
const LEAST: f64 = 0.75;
const MOST: f64 = 2.0;

/// A factor on the estimated timeout.
#[derive(Debug, Clone, Copy)]
pub(super) struct Margin {
    factor: f64,
    /// What a response takes off.
    decay: f64,
}

impl Margin {
    pub(super) fn new(threshold: f64) -> Self {
        Self { factor: 1.0, decay: STEP * libm::exp10(-threshold) }
    }

    pub(super) const fn factor(self) -> f64 {
        self.factor
    }

    pub(super) const fn record_miss(&mut self) {
        self.factor = MOST.min(self.factor + STEP);
    }

    pub(super) const fn record_response(&mut self) {
        self.factor = LEAST.max(self.factor - self.decay);
    }

    pub(super) const fn at_most_twice(self, other: Self) -> Self {
        Self { factor: self.factor.min(2.0 * other.factor), ..self }
    }
}
