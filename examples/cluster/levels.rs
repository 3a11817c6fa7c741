//! A node's answer to the command `levels`.

use std::collections::BTreeMap;

use gossip::{NodeId, Opinion};
use serde::Deserialize;

pub(crate) type Levels = BTreeMap<NodeId, f64>;

#[derive(Debug, Clone, Default, Deserialize)]
pub(crate) struct Readings {
    pub(crate) levels: Levels,
    /// The timeout of each neighbour, in seconds.
    #[serde(default)]
    pub(crate) timeouts: BTreeMap<NodeId, f64>,
}

#[derive(Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
enum Answer {
    Levels(Readings),
}

/// `None` if the line is something else.
pub(crate) fn parse(line: &str) -> Option<Readings> {
    let Answer::Levels(readings) = serde_json::from_str(line).ok()?;
    Some(readings)
}

/// The opinion with which a level is marked. Unlike a published one, it exists for the dead too.
pub(crate) fn shown_as(level: f64, threshold: f64, is_unsure: bool) -> Opinion {
    if is_unsure {
        Opinion::Unsure
    } else if level >= threshold {
        Opinion::Suspect
    } else {
        Opinion::Trust
    }
}
