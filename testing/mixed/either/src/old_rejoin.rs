//! Rejoining, which releases before 0.5.0 leave to their driver. This file is compiled once for
//! each of them.

use std::net::SocketAddr;
use std::time::Duration;

use today::Identity;
use today::core::{Now, Rejoin, RejoinBackoff, RejoinSetup, Setup};

use super::Old;

/// What the driver of a release keeps across incarnations.
#[derive(Debug, Clone)]
pub(super) struct Driver {
    /// The setup of this incarnation, with the latest seeds.
    setup: Setup,
    backoff: RejoinBackoff,
    due: Option<Duration>,
    /// How many datagrams earlier incarnations have rejected.
    rejected: u64,
}

impl Driver {
    pub(super) fn new(setup: Setup) -> Self {
        Self { setup, backoff: RejoinBackoff::default(), due: None, rejected: 0 }
    }

    pub(super) fn rejected(&self) -> u64 {
        self.rejected
    }

    pub(super) fn set_seeds(&mut self, seeds: Vec<SocketAddr>) {
        self.setup.seeds = seeds;
    }
}

impl Old {
    /// The end of the backoff has no timer, so the node rejoins at its next tick.
    pub fn poll_rejoin(&mut self, now: Duration) -> Option<Rejoin> {
        let healthy = self.is_well();
        self.driver.backoff.note(now, healthy);
        let rejoin = self.must_rejoin()?;
        let Driver { backoff, due, .. } = &mut self.driver;
        let due = *due.get_or_insert_with(|| now + backoff.wait(rejoin.why));
        (now >= due).then_some(rejoin)
    }

    pub fn rejoin_due(&self) -> Option<Duration> {
        self.driver.due
    }

    pub fn is_rolled_back(&self) -> bool {
        self.node.is_rewound()
    }

    pub fn rejoin(&mut self, now: Now, RejoinSetup { incarnation, storage, durable }: RejoinSetup) {
        let setup = Setup {
            identity: Identity { incarnation, storage, ..self.identity().clone() },
            addr: self.record().addr,
            metadata: self.record().metadata.clone(),
            durable,
            rng_seed: self.driver.setup.rng_seed.wrapping_add(1),
            ..self.driver.setup.clone()
        };
        let mut next = self.successor(now, &setup);
        next.driver.backoff = self.driver.backoff.clone();
        next.driver.rejected = self.rejected_all();
        *self = next;
    }
}
