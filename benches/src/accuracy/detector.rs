//! The interface that all compared failure detectors implement, and their entries in the registry.
//!
//! Times are nanoseconds on the receiver's clock as `f64`, which is exact up to 2^53 ns. Traces end
//! before that.

use std::ops::RangeInclusive;

/// A heartbeat as a detector sees it when it arrives.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Heartbeat {
    /// The sender's counter.
    pub seq: u64,
    /// When it was sent, on the sender's clock, which may have another origin than the receiver's.
    pub sent_ns: u64,
    /// When it arrived.
    pub received_ns: u64,
}

/// The properties of the link that a detector gets as configuration.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Link {
    /// The nominal heartbeat interval.
    pub interval_ns: f64,
}

/// A failure detector under replay. The knob is not part of it, so one replay serves all settings.
pub trait Detector {
    /// Learns from a heartbeat. Stale ones, not above the last sequence number, are never passed
    /// in.
    fn arrive(&mut self, heartbeat: &Heartbeat);

    /// The instant from which the peer is suspected unless another heartbeat comes first.
    ///
    /// `level` is the knob's value converted by [`Knob::level`]. The deadline may lie before the
    /// last arrival (the peer is suspected at once) and may be infinite (never).
    fn deadline(&self, level: f64) -> f64;

    /// The level of suspicion at `now_ns`, in the knob's own unit.
    ///
    /// It does not fall between two heartbeats, and it exceeds a knob's value exactly when that
    /// value's deadline has passed.
    fn score(&self, now_ns: f64) -> f64;
}

/// The one parameter by which a detector trades mistakes against time.
#[derive(Debug, Clone, Copy)]
pub struct Knob {
    /// The unit of the knob, for tables.
    pub unit: &'static str,
    /// The least value worth sweeping.
    pub min: f64,
    /// The greatest value worth sweeping.
    pub max: f64,
    /// The authors' default, or a common value if they give none.
    pub default: f64,
    /// Converts the knob's value into a level. This is the part of the computation that depends on
    /// the knob alone, done once instead of at every heartbeat.
    pub level: fn(f64) -> f64,
}

impl Knob {
    /// A knob whose value is passed to [`Detector::deadline`] as it is. The range must be positive.
    pub const fn new(unit: &'static str, range: RangeInclusive<f64>, default: f64) -> Self {
        Self { unit, min: *range.start(), max: *range.end(), default, level: |value| value }
    }

    /// Returns `points` values over the whole range, evenly spaced on a logarithmic scale.
    pub fn grid(&self, points: usize) -> Vec<f64> {
        let (low, high) = (self.min.ln(), self.max.ln());
        let last = points.saturating_sub(1).max(1) as f64;
        (0..points).map(|i| (low + (high - low) * i as f64 / last).exp()).collect()
    }
}

/// Whether a detector's knob claims to be a probability.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Claim {
    /// A knob of k promises at most one mistake in 10^k gaps, for k up to `phi_max`.
    Phi {
        /// The highest level for which the detector makes this claim.
        phi_max: f64,
    },
    /// The knob is a duration or a factor, not a probability.
    None,
}

/// An entry of the registry: a detector, where it is from, and how to build it.
#[derive(Debug, Clone, Copy)]
pub struct Spec {
    /// Short name, for the command line and CSV.
    pub name: &'static str,
    /// Name in legends and tables.
    pub label: &'static str,
    /// The paper and section, or the program and version.
    pub source: &'static str,
    /// The parameter that is swept.
    pub knob: Knob,
    /// Whether the knob claims to be a probability.
    pub claim: Claim,
    /// Whether the knob influences what the detector learns. If so, each setting needs a replay of
    /// its own.
    pub feedback: bool,
    /// Whether this is one of this project's own detectors.
    pub ours: bool,
    /// Builds a new instance. The knob's value matters only with `feedback`.
    pub build: fn(&Link, f64) -> Box<dyn Detector>,
}

impl Spec {
    /// An entry for a detector of your own, whose knob is no probability and does not influence what
    /// it learns. Otherwise, also set [`claim`](Self::claim) or [`feedback`](Self::feedback).
    pub const fn new(
        name: &'static str,
        knob: Knob,
        build: fn(&Link, f64) -> Box<dyn Detector>,
    ) -> Self {
        let source = "added by the program that wrote this report";
        Self {
            name,
            label: name,
            source,
            knob,
            claim: Claim::None,
            feedback: false,
            ours: false,
            build,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn grid_spans_the_range_in_equal_ratios() {
        let knob = Knob { unit: "φ", min: 1.0, max: 100.0, default: 8.0, level: |k| k };
        let grid = knob.grid(3);
        for (found, wanted) in grid.iter().zip([1.0, 10.0, 100.0]) {
            assert!((found - wanted).abs() < 1e-9, "{grid:?}");
        }
    }
}
