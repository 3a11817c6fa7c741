//! What a set learns from its peers' heartbeats, and the timeouts that it derives from that.

use super::disconnection::Disconnection;
use super::outages::Outages;
use crate::estimator::bounds::Bounds;
use crate::estimator::calibrated::classes::{Class, Classes};
use crate::estimator::calibrated::curve::CoarseCurve;
use crate::estimator::calibrated::lateness::Scale;
use crate::estimator::limit::Limit;
use crate::sampler::{SAMPLE_EVERY, Sampler};
use crate::{Config, ConfigError};

/// A class has many peers, so it remembers so many times the slow memory of one detector.
const MEMORY_FACTOR: u32 = 10;

/// How many intervals a sample may last if the settings have no limit.
const SAMPLE_INTERVALS: u64 = 10;

/// What the model keeps about one peer.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct History {
    class: Class,
    /// The peer's limit, or less if it still has the least one.
    limit_ns: u64,
    /// Time that has passed, and that no counted heartbeat has used up yet.
    credit_ns: f32,
}

/// The timeout and the levels for a peer's silences until its next heartbeat. They are a copy, so
/// they do not change when the tables do.
#[derive(Debug, Clone, Copy)]
#[repr(C)]
pub(super) struct Timeout {
    ns: u64,
    /// What `ns` would be if this were not a sample.
    usual_ns: f32,
    is_sample: bool,
    curve: CoarseCurve,
}

impl Timeout {
    pub(super) const fn ns(&self) -> u64 {
        self.ns
    }
}

/// The time between two heartbeats of a peer.
#[derive(Debug, Clone, Copy)]
pub(super) struct Gap {
    pub(super) ns: u64,
    /// Its longest part without any message. This is the whole gap for an idle peer.
    pub(super) silence_ns: u64,
}

#[derive(Debug, Clone)]
pub(crate) struct Model {
    scale: Scale,
    bounds: Bounds,
    threshold: f64,
    /// The limit of a new peer. It tells lateness from an outage even if `bounds` have no limit.
    least_limit: Limit,
    classes: Classes,
    outages: Outages,
    /// How many pauses and outages the server has had, modulo 2^16.
    disturbances: u16,
    /// If suspects are disconnected, the end of a silence beyond its timeout is never seen.
    disconnection: Disconnection,
    /// Whether a doubtful silence gets the longest timeout even if suspects are not disconnected.
    is_always_patient: bool,
    /// If suspects are disconnected, a sample may last until the limit.
    sampler: Sampler,
}

impl Model {
    pub(crate) fn new(config: &Config, threshold: f64) -> Result<Self, ConfigError> {
        let interval = config.interval.ok_or(ConfigError::NoInterval)?;
        config.check()?;
        ConfigError::check_threshold(threshold)?;
        let scale = Scale::new(interval);
        let cold_bin = scale.bin_beyond(config.grace(interval));
        let memory = config.memories().slow * MEMORY_FACTOR;
        Ok(Self {
            scale,
            bounds: config.bounds(interval),
            threshold,
            least_limit: Limit::new(interval),
            classes: Classes::new(scale, cold_bin, memory, threshold),
            outages: Outages::new(scale.interval_ns()),
            disturbances: 0,
            disconnection: Disconnection::default(),
            is_always_patient: false,
            sampler: Sampler::default(),
        })
    }

    pub(crate) const fn declare_disconnection(&mut self, disconnects: bool) {
        self.disconnection.declare(disconnects);
    }

    /// Records what became of a suspect.
    pub(super) fn record_suspect(&mut self, was_removed_at_once: bool) {
        self.disconnection.record(was_removed_at_once);
    }

    #[cfg(feature = "tokio")]
    pub(crate) const fn be_always_patient(&mut self) {
        self.is_always_patient = true;
    }

    /// Whether a silence gets the longest timeout if nothing shows that a shorter one is safe.
    #[inline]
    pub(super) fn is_patient(&self) -> bool {
        self.is_always_patient || self.disconnection.is_usual()
    }

    #[inline]
    pub(crate) fn interval_ns(&self) -> u64 {
        self.scale.interval_ns()
    }

    /// A number that changes whenever the server itself makes its peers seem silent. A gap during
    /// which it has changed says nothing about the peer.
    #[inline]
    pub(super) const fn disturbances(&self) -> u16 {
        self.disturbances
    }

    pub(super) const fn record_disturbance(&mut self) {
        self.disturbances = self.disturbances.wrapping_add(1);
    }

    /// Moves on to `now_ns`. Call this before anything else that happens at that time.
    #[inline]
    pub(crate) fn advance(&mut self, now_ns: u64) {
        if self.outages.advance(now_ns, self.is_patient()) {
            self.record_disturbance();
        }
    }

    #[inline]
    pub(super) const fn outages(&self) -> &Outages {
        &self.outages
    }

    #[inline]
    pub(super) const fn outages_mut(&mut self) -> &mut Outages {
        &mut self.outages
    }

    /// Learns from a gap of a peer that had this `history` and this `timeout` during it.
    #[inline]
    pub(super) fn learn(&mut self, history: &mut History, timeout: &Timeout, gap: Gap) {
        // Each heartbeat that counts uses up half an interval. So a flood counts for little, while
        // a stall pays for the whole bunch of heartbeats that arrives after it.
        let cost_ns = self.interval_ns() as f32 / 2.0;
        history.credit_ns = history.credit_ns.max(history.credit_ns.min(cost_ns) + gap.ns as f32);
        if history.credit_ns < cost_ns {
            return;
        }
        history.credit_ns -= cost_ns;

        let bin = self.scale.position(gap.ns).bin;
        let mut limit = self.least_limit.at(history.limit_ns);
        // A much longer gap is an outage of this peer, which no timeout is meant to outlast.
        if gap.ns / 2 <= limit.now_ns() {
            self.classes.count(history.class, bin, self.weight(timeout, gap));
        }
        limit.record_heartbeat(gap.ns);
        history.limit_ns = limit.now_ns();
        history.class = history.class.after(bin);
    }

    /// For how many gaps this one stands.
    #[inline]
    fn weight(&self, timeout: &Timeout, gap: Gap) -> f32 {
        if !self.disconnection.is_usual() || (gap.silence_ns as f32) < timeout.usual_ns {
            1.0
        } else if timeout.is_sample {
            f32::from(SAMPLE_EVERY)
        } else {
            // The peer was not disconnected after all, but the samples already stand for this gap.
            0.0
        }
    }

    /// Chooses the timeout that a peer with this `history` has until its next heartbeat.
    #[inline]
    pub(super) fn timeout(&mut self, history: &History) -> Timeout {
        let limit = self.bounds.limit.at(history.limit_ns);
        let forecast = self.classes.forecast(history.class);
        let (curve, mut usual_ns) = (forecast.curve, forecast.timeout_ns);
        if usual_ns > limit.now_ns() {
            usual_ns = usual_ns.min(limit.silence_at(self.threshold) as u64);
        }
        let usual_ns = self.bounds.within_ns(usual_ns);
        let is_sample = self.disconnection.is_usual() && self.sampler.draw();
        let ns = if is_sample { self.limit_ns(history).max(usual_ns) } else { usual_ns };
        Timeout { ns, usual_ns: usual_ns as f32, is_sample, curve }
    }

    /// Lengthens a timeout to the longest that the settings allow, or else to the peer's limit.
    pub(super) fn longest(&self, history: &History, timeout: Timeout) -> Timeout {
        let ns = self.bounds.max_ns().unwrap_or_else(|| self.limit_ns(history));
        Timeout { ns: ns.max(timeout.ns), ..timeout }
    }

    fn limit_ns(&self, history: &History) -> u64 {
        let limit = self.bounds.limit.at(history.limit_ns);
        let ns =
            if limit.is_none() { self.interval_ns() * SAMPLE_INTERVALS } else { limit.now_ns() };
        self.bounds.within_ns(ns)
    }

    /// The suspicion level after a silence of `silence_ns`.
    pub(super) fn level(&self, history: &History, timeout: &Timeout, silence_ns: u64) -> f64 {
        let mut bounds = self.bounds;
        bounds.limit = bounds.limit.at(history.limit_ns);
        let level = bounds.phi(silence_ns, || timeout.curve.phi(self.scale.position(silence_ns)));
        // The curve is rounded, and a sample outlasts it, so the timeout decides on which side of
        // the threshold the level is.
        if silence_ns < timeout.ns {
            level.min(f64::from_bits(self.threshold.to_bits() - 1))
        } else {
            level.max(self.threshold)
        }
    }
}
