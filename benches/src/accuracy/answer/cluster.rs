//! The settings of a cluster on a recorded link. They keep the default interval, whatever that of
//! the recording.
//!
//! This package does not depend on `gossip`. A test in `lab` checks these rules against it.

use std::time::Duration;

use super::budget::Budget;
use super::settings::round_up;
use crate::accuracy::ours;
use crate::accuracy::replay::{OUTAGE_INTERVALS, Replay};

/// The default interval of `gossip`.
pub const INTERVAL: Duration = Duration::from_millis(100);
/// The longest outage that the longest lease of `gossip`, ten minutes, outlasts.
const LIMIT_MAX: Duration = Duration::from_secs(599);
/// What a lease needs beyond an outage, for the heartbeats before and after it. A shorter outage or
/// delay than this needs no setting.
const SLACK: Duration = Duration::from_millis(500);
/// The next outage may be longer than the recorded ones.
const MARGIN: f64 = 1.5;
/// About how long the voters take beyond the lease length.
const VERDICT_TIME: Duration = Duration::from_millis(300);
/// With a longer interval, a recording can miss an outage that the default lease does not survive.
const FINE_INTERVAL_MAX: f64 = 0.3;

/// What differs between links.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ClusterSettings {
    /// The level at which a member is suspected.
    pub threshold: f64,
    /// The longest timeout.
    pub silence_max: Duration,
    /// The lease length.
    pub lease: Duration,
}

impl ClusterSettings {
    /// Those of `gossip`.
    pub const DEFAULT: Self = Self {
        threshold: ours::THRESHOLD,
        silence_max: Duration::from_secs(5),
        lease: Duration::from_secs(1),
    };

    /// About how long it takes until a silent host is dead: on a calm link, and at most on one whose
    /// detectors have learnt to expect outages.
    pub fn failover(&self) -> [Duration; 2] {
        [self.lease, self.lease.max(self.silence_max)].map(|silence| silence + VERDICT_TIME)
    }
}

/// The settings for a link, and what they rest on.
#[derive(Debug, Clone, Copy)]
pub struct ClusterAdvice {
    /// The settings.
    pub settings: ClusterSettings,
    /// The longest outage or delay that they are to survive. It is an upper bound.
    pub survived: Option<Duration>,
    /// Longer ones than this count as failures.
    pub limit: Duration,
    /// How many of those there were.
    pub failures: u64,
    /// Whether the heartbeats are too far apart to show what the defaults would survive.
    pub is_coarse: bool,
}

impl ClusterAdvice {
    /// Lengthens the defaults as far as the outages and delays up to `timeout_max` need.
    pub fn new(replay: &Replay, budget: Option<Budget>, timeout_max: Option<Duration>) -> Self {
        let default = ClusterSettings::DEFAULT;
        let limit = timeout_max.unwrap_or(default.silence_max).clamp(5 * INTERVAL, LIMIT_MAX);
        let outages = outages(replay);
        let survived = outages.iter().copied().filter(|length| *length <= limit).max();
        let needed = survived.unwrap_or_default().mul_f64(MARGIN);
        let settings = ClusterSettings {
            threshold: budget.map_or(default.threshold, |budget| budget.threshold(INTERVAL)),
            silence_max: round_up(needed).max(default.silence_max).min(limit),
            lease: round_up(needed.min(limit + SLACK)).max(default.lease),
        };
        let failures = outages.iter().filter(|length| **length > limit).count() as u64;
        Self {
            settings,
            survived,
            limit,
            failures,
            is_coarse: replay.interval() > FINE_INTERVAL_MAX,
        }
    }

    /// Whether the recording says nothing about a cluster, because even the shortest outage that it
    /// can show is above the limit. That is so for a log of hourly checks.
    pub fn is_unfounded(&self, replay: &Replay) -> bool {
        self.is_coarse && OUTAGE_INTERVALS * replay.interval() > self.limit.as_secs_f64()
    }
}

/// For each outage or spell of delay, the greatest length that is consistent with the recording.
fn outages(replay: &Replay) -> Vec<Duration> {
    let delay = |at: usize| {
        let heartbeat = &replay.arrivals[at];
        Duration::from_nanos(heartbeat.received_ns.saturating_sub(heartbeat.sent_ns))
    };
    let least = (0..replay.arrivals.len()).map(delay).min().unwrap_or_default();
    let interval = Duration::from_secs_f64(replay.interval());
    let (mut outages, mut spell) = (Vec::new(), None);
    for gap in 0..replay.gaps().end {
        let mut length = delay(gap + 1) - least;
        if replay.silence(gap) > interval.mul_f64(OUTAGE_INTERVALS) {
            // The link may have failed just after one heartbeat, and recovered just before the
            // next.
            length = length.max(replay.silence(gap));
        }
        // One heartbeat that arrives in time ends an outage.
        if delay(gap) - least <= SLACK {
            outages.extend(spell.take());
        }
        if length > SLACK {
            spell = spell.max(Some(length));
        }
    }
    outages.extend(spell);
    // A steady delay that the slack does not cover adds to each of them, and counts by itself.
    if least > SLACK {
        return outages.iter().map(|length| *length + least).chain([least]).collect();
    }
    outages
}
