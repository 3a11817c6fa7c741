//! Tests that need several components. Each component also has its own.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod addresses;
mod alone;
mod batches;
mod cluster;
mod ends;
mod handover;
mod names;
mod rosters;
mod votes;
mod zones;

use crate::codec::limits::DATAGRAM_MAX;
use crate::config::{Config, ConfigBuilder};
use crate::core::consensus::quorum::{Durable, View};
use crate::core::context::tests::{addr, identity};
use crate::core::events::event::Event;
use crate::core::node::{Node, Setup};
use crate::core::types::identity::{Identity, NodeId, StorageId};
use crate::core::types::time::Now;

impl Node {
    /// A node with the default settings, which has neither seeds nor storage.
    pub(crate) fn for_test(now: Now, name: &str) -> Self {
        let id = NodeId::new(name).expect("a name");
        let identity = Identity { id, storage: StorageId::default(), ..identity(1) };
        Self::new(now, setup(Config::builder("demo"), identity, 1, None))
    }
}

/// The setup of a node without seeds, at the address with this number.
fn setup(config: ConfigBuilder, identity: Identity, number: u8, view: Option<View>) -> Setup {
    let (config, metadata) = (config.build().expect("valid"), Default::default());
    let durable = Durable { view: view.map(Into::into), ..Durable::default() };
    Setup {
        config,
        identity,
        addr: addr(number),
        seeds: Vec::new(),
        metadata,
        durable,
        rng_seed: 1,
    }
}
