//! A node's answer to the command `holders`.

use std::collections::BTreeSet;

use gossip::lease::Epoch;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
enum Answer {
    Holders { holders: Vec<Holder> },
}

#[derive(Deserialize)]
struct Holder {
    token: Epoch,
    ended: bool,
}

/// The tokens of the holders that have ended. `None` if the line is something else.
pub(super) fn parse_ended(line: &str) -> Option<BTreeSet<Epoch>> {
    let Answer::Holders { holders } = serde_json::from_str(line).ok()?;
    Some(holders.iter().filter(|holder| holder.ended).map(|holder| holder.token).collect())
}
