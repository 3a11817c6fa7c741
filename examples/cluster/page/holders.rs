//! A node's answer to the command `holders`.

use std::collections::BTreeSet;

use gossip::lease::Epoch;
use serde::Deserialize;

#[derive(Debug)]
pub(crate) struct Holders {
    /// The tokens of the holders that have ended.
    pub(crate) ended: BTreeSet<Epoch>,
    pub(crate) has_current_view: bool,
}

#[derive(Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
enum Answer {
    Holders { holders: Vec<Holder>, current: bool },
}

#[derive(Deserialize)]
struct Holder {
    token: Epoch,
    ended: bool,
}

/// `None` if the line is something else.
pub(super) fn parse(line: &str) -> Option<Holders> {
    let Answer::Holders { holders, current } = serde_json::from_str(line).ok()?;
    let ended = holders.iter().filter(|holder| holder.ended).map(|holder| holder.token).collect();
    Some(Holders { ended, has_current_view: current })
}
