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
use crate::config::ConfigBuilder;
use crate::core::consensus::quorum::{Durable, View};
use crate::core::context::tests::addr;
use crate::core::events::event::Event;
use crate::core::node::{Node, Setup};
use crate::core::types::identity::Identity;
use crate::core::types::time::Now;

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
