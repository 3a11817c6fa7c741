//! The rivals with the settings that serve them best on the built-in recordings, as the example
//! `tune_rivals` finds them. Times are in intervals.
//!
//! The crate `phi-accrual-failure-detector` is searched too, but has no entry: it is slow to
//! replay, and when tuned it is close to a fixed timeout.

use super::{
    akka, bertier, cassandra, chen, chitchat, empirical, normal, pause, two_window, weibull,
};
use crate::accuracy::detector::{Claim, Knob, Spec};

/// The name of a tuned entry is that of the shipped one with this ending.
pub const SUFFIX: &str = "-tuned";

/// The tuned form of [`chen::SPEC`].
pub const CHEN: Spec = Spec {
    name: "chen-tuned",
    label: "Chen NFD-E, tuned",
    source: "window 1",
    build: |link, _| chen::with(link, 1),
    ..chen::SPEC
};

/// The tuned form of [`bertier::SPEC`].
pub const BERTIER: Spec = Spec {
    name: "bertier-tuned",
    label: "Bertier, tuned",
    source: "window 1, γ 0.001, β 2",
    build: |link, _| bertier::with(link, 1, 0.001, 2.0),
    ..bertier::SPEC
};

/// The tuned form of [`two_window::SPEC`].
pub const TWO_WINDOW: Spec = Spec {
    name: "2w-tuned",
    label: "2W-FD, tuned",
    source: "short window 1, long window 10",
    build: |link, _| two_window::with(link, 1, 10),
    ..two_window::SPEC
};

/// The tuned form of [`normal::SPEC`].
pub const NORMAL: Spec = Spec {
    name: "normal-tuned",
    label: "φ normal, tuned",
    source: "window 100, least deviation 1",
    build: |link, _| normal::with(link, 100, 1.0),
    ..normal::SPEC
};

/// The tuned form of [`akka::SPEC`].
pub const AKKA: Spec = Spec {
    name: "akka-tuned",
    label: "φ as Akka, tuned",
    source: "threshold 8, window 10, least deviation 0.1",
    knob: pause::KNOB,
    claim: Claim::None,
    build: |link, pause| {
        akka::with(link, akka::Settings { threshold: 8.0, pause, window: 10, deviation_min: 0.1 })
    },
    ..akka::SPEC
};

/// The tuned form of [`cassandra::SPEC`].
pub const CASSANDRA: Spec = Spec {
    name: "cassandra-tuned",
    label: "φ as Cassandra, tuned",
    source: "longest recorded 1000",
    build: |link, _| cassandra::with(link, 1e3),
    ..cassandra::SPEC
};

/// The tuned form of [`chitchat::SPEC`].
pub const CHITCHAT: Spec = Spec {
    name: "chitchat-tuned",
    label: "φ as chitchat, tuned",
    source: "window 100, longest recorded 10000, initial interval 1",
    build: |link, threshold| chitchat::with(link, threshold, 100, 1e4, 1.0),
    ..chitchat::SPEC
};

/// The tuned form of [`weibull::SPEC`].
pub const WEIBULL: Spec = Spec {
    name: "weibull-tuned",
    label: "Weibull (Liu), tuned",
    source: "window 1000, least gap 0.1, greatest shape 2",
    knob: Knob { max: 1e6, ..weibull::SPEC.knob },
    build: |link, _| weibull::with(link, 1_000, 0.1, 2.0),
    ..weibull::SPEC
};

/// The tuned form of [`empirical::SPEC`].
pub const EMPIRICAL: Spec = Spec {
    name: "empirical-tuned",
    label: "empirical (Satzger), tuned",
    source: "window 30000",
    // log10 of the window's size.
    claim: Claim::Phi { phi_max: 4.47 },
    build: |link, _| empirical::with(link, 30_000),
    ..empirical::SPEC
};
