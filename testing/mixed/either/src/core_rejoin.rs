//! Rejoining, which the core does from 0.5.0 on. This file is compiled once for each such release.

use std::net::SocketAddr;
use std::time::Duration;

use today::core::{Now, Rejoin, RejoinSetup, Setup};

use super::{Old, released, translate};

/// It keeps nothing, because the core passes its seeds and counters on to the next incarnation.
#[derive(Debug, Clone)]
pub(super) struct Driver;

impl Driver {
    pub(super) fn new(_: Setup) -> Self {
        Self
    }

    pub(super) fn rejected(&self) -> u64 {
        0
    }

    pub(super) fn set_seeds(&mut self, _: Vec<SocketAddr>) {}
}

impl Old {
    pub fn poll_rejoin(&mut self, now: Duration) -> Option<Rejoin> {
        self.node.poll_rejoin(now)?;
        self.must_rejoin()
    }

    pub fn rejoin_due(&self) -> Option<Duration> {
        self.node.rejoin_due()
    }

    pub fn is_rolled_back(&self) -> bool {
        self.node.is_rolled_back()
    }

    pub fn rejoin(&mut self, now: Now, setup: RejoinSetup) {
        let setup = released::core::RejoinSetup {
            incarnation: translate::released(&setup.incarnation),
            storage: translate::released(&setup.storage),
            durable: translate::released(&setup.durable),
        };
        self.act(|node| node.rejoin(translate::now(now), setup));
        self.identity = translate::today(self.node.identity());
    }
}
