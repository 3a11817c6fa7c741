//! The agent's log on standard error.
//!
//! The library writes the lines about the cluster, and limits their rate. The agent passes its own
//! lines to [`gossip::log::defer`] too, so that it never waits for the log's reader.

use std::io;

use tracing_subscriber::filter::{LevelFilter, Targets};
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;

use crate::failure::Failure;

/// Logs what the filter lets through.
pub(crate) fn init(filter: &str) -> Result<(), Failure> {
    let filter: Targets = filter.parse().map_err(|error| {
        let advice = "write a level (warn, info, debug) or for instance gossip=debug";
        Failure::Arguments(format!("--log {filter}: {error}: {advice}"))
    })?;
    // An agent has only one node, so its lines need not name it.
    let filter = filter.with_target("gossip::span", LevelFilter::OFF);
    let lines = tracing_subscriber::fmt::layer().with_ansi(false).log_internal_errors(false);
    tracing_subscriber::registry().with(lines.with_writer(io::stderr)).with(filter).init();
    Ok(())
}
