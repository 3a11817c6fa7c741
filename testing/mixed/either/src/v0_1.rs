//! Version 0.1.0, and what stands in for the methods that it lacks.

#[path = "old.rs"]
mod old;
#[path = "old_rejoin.rs"]
mod rejoin;
#[path = "translate.rs"]
mod translate;

use std::time::Duration;

use gossip_0_1 as released;
use today::core::{Now, Rejoin, RejoinReason, Setup};

pub use old::Old;

const LEVEL_MAX: u8 = 0;

fn boot_id(random: [u8; 11]) -> released::BootId {
    let mut unmarked = [0; 16];
    unmarked[..11].copy_from_slice(&random);
    released::BootId(unmarked)
}

/// This release cannot read a configuration as a whole: this sets what `gossip_sim::run` does.
fn config(of: &today::Config) -> released::ConfigBuilder {
    released::Config::builder(of.cluster())
        .interval(of.interval())
        .seed_retry_max(20 * of.interval())
        .full_mesh_max(of.full_mesh_max())
        .voters(of.voters().iter().map(|name| name.as_str()))
}

impl Old {
    /// The next incarnation, which inherits nothing.
    fn successor(&mut self, now: Now, setup: &Setup) -> Self {
        Self::new(now, setup)
    }

    /// Its driver does not sort datagrams.
    pub fn heartbeats_can_wait(&self, _now: Duration) -> bool {
        false
    }

    /// It rejoins without backoff, as today's node does after an incarnation that was well.
    pub fn is_well(&self) -> bool {
        true
    }

    /// It does not say why an incarnation has ended.
    pub fn must_rejoin(&self) -> Option<Rejoin> {
        self.node.over().map(|over| Rejoin {
            highest: translate::today(&over.highest),
            why: RejoinReason::TooLow,
        })
    }

    /// It resolves names only while no seed answers.
    pub fn poll_seed_refresh(&mut self) -> bool {
        false
    }

    pub fn raise_cluster_version(&mut self, _now: Now) -> Result<(), String> {
        Err("unknown command".into())
    }
}

fn event_since_0_3(_: &released::Event) -> Option<today::Event> {
    None
}
