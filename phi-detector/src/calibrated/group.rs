//! The life table that all peers of a [`PeerSet`](crate::PeerSet) share.
//!
//! One peer needs hours to show how rare its rare delays are, while a thousand peers show it in
//! seconds. The shared table therefore replaces the Pareto tail as the prior of each peer's slow
//! table. It has to describe an ordinary peer, so two kinds of data are left out:
//!
//! - outages, which are silences beyond the least [limit](crate::limit);
//! - all but the first few late heartbeats of a peer that is late much more often than the others.

use super::curve::SlowShares;
use super::lateness::{BINS, Scale};
use super::life_table::LifeTable;
use crate::limit::Limit;
use core::time::Duration;

/// How many heartbeats the table remembers: enough to hold ten events of a level of 5.
const MEMORY: f32 = 1e6;

/// Heartbeats between two updates of the shares. This keeps their cost near a nanosecond for each.
const UPDATE_EVERY: u8 = 64;

/// A peer is an outlier once it has been late more than this many times as often as the group
/// predicts, plus a margin for chance.
const OUTLIER_FACTOR: f32 = 3.0;
const OUTLIER_MARGIN: f32 = 2.0;

/// What the peers of a group have shown together.
#[derive(Debug, Clone)]
pub(crate) struct Group {
    table: LifeTable,
    cold_bin: usize,
    /// A longer silence is an outage.
    silence_ns_max: u64,
    since_update: u8,
    /// `None` until the first update.
    shares: Option<SlowShares>,
    /// For each bin, the fraction of heartbeats that were at least as late as its lower edge.
    late: [f32; BINS],
}

impl Group {
    /// Creates an empty group of peers that have this heartbeat interval and grace period.
    pub(crate) fn new(interval: Duration, grace: Duration) -> Self {
        Self {
            table: LifeTable::new(),
            cold_bin: Scale::new(interval).bin_beyond(grace),
            silence_ns_max: Limit::least_ns(interval),
            since_update: 0,
            shares: None,
            late: [1.0; BINS],
        }
    }

    /// The prior for the peers' slow tables, once the group has some data.
    #[inline]
    pub(crate) const fn shares(&self) -> Option<&SlowShares> {
        self.shares.as_ref()
    }

    /// Records the silence before a heartbeat, which falls into `bin`. `own` is the slow table of
    /// its sender, which already includes that silence.
    #[inline]
    pub(crate) fn learn(&mut self, silence_ns: u64, bin: usize, own: &LifeTable) {
        if silence_ns > self.silence_ns_max || self.is_outlier(bin, own) {
            return;
        }
        self.table.add(bin);
        self.since_update += 1;
        if self.since_update == UPDATE_EVERY {
            self.update();
        }
    }

    /// Whether the peer has reached `bin`, or any bin below it, much more often than the group.
    #[inline]
    fn is_outlier(&self, bin: usize, own: &LifeTable) -> bool {
        // No peer can exceed a common lateness by the factor. This covers most heartbeats.
        if self.late[bin] * OUTLIER_FACTOR >= 1.0 {
            return false;
        }
        let own = own.at_risk();
        let allowed = |bin: usize| OUTLIER_MARGIN + OUTLIER_FACTOR * self.late[bin] * own[0];
        (1..=bin).any(|bin| own[bin] > allowed(bin))
    }

    #[cold]
    fn update(&mut self) {
        self.since_update = 0;
        self.table.fade(1.0 - f32::from(UPDATE_EVERY) / MEMORY);
        self.shares = Some(SlowShares::new(&self.table, self.cold_bin));
        let at_risk = self.table.at_risk();
        self.late = at_risk.map(|count| count / at_risk[0]);
    }
}
