//! The commands that the page's buttons send.

use anyhow::{Context, ensure};
use serde::Deserialize;

use crate::nodes::Nodes;

/// More jitter than this is an outage at the default interval.
const JITTER_MS_MAX: u32 = 1_000;

/// A command from the page, as JSON: `{"do":"kill","node":"n3"}`.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Order {
    /// Kill a process.
    Kill { node: String },
    /// Kill a process, if it runs, and start it again.
    Restart { node: String },
    /// Pause a process.
    Pause { node: String },
    /// Resume a paused process.
    Resume { node: String },
    /// Make a node release the lease.
    Release { node: String },
    /// Make a node leave the cluster gracefully.
    Leave { node: String },
    /// Set a node's clock one second ahead, or correct it.
    Clock { node: String, wrong: bool },
    /// Cut a link, or restore it.
    Link { node: String, other: String, cut: bool },
    /// Cut one half of the cluster off from the other, or connect both again.
    Split,
    /// Make every node drop this share of the datagrams that it sends.
    Lose { share: f64 },
    /// Delay each datagram by a random time of up to so many milliseconds.
    Jitter { ms: u32 },
    /// Make a node drop all datagrams, or end that.
    Silence { node: String, silent: bool },
    /// Draw the detector with which one node observes another.
    Chart { observer: String, target: String },
    /// Remove all link and clock faults, and resume the paused nodes.
    Heal,
    /// Show the cluster as this node sees it.
    See { node: String },
}

impl Order {
    /// Parses and validates a command from the page.
    pub(crate) fn read(text: &str) -> anyhow::Result<Self> {
        let order: Self = serde_json::from_str(text).context("invalid command")?;
        if let Self::Lose { share } = order {
            ensure!((0.0..=0.9).contains(&share), "share = {share} is outside 0..=0.9");
        }
        if let Self::Jitter { ms } = order {
            ensure!(ms <= JITTER_MS_MAX, "ms = {ms} is outside 0..={JITTER_MS_MAX}");
        }
        Ok(order)
    }

    /// The node that this command stops or cuts off, if there is one.
    pub(crate) fn broken_node(&self) -> Option<&str> {
        match self {
            Self::Kill { node }
            | Self::Restart { node }
            | Self::Pause { node }
            | Self::Leave { node }
            | Self::Silence { node, silent: true } => Some(node),
            _ => None,
        }
    }
}

/// The index of the node with this name.
pub(crate) fn place(nodes: &Nodes, name: &str) -> anyhow::Result<usize> {
    let place = (0..nodes.len()).find(|&index| Nodes::name(index) == name);
    place.with_context(|| format!("there is no node {name:?}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn orders_are_read_and_checked() {
        let read = |text| Order::read(text).map_err(|error| format!("{error:#}"));
        assert_eq!(read(r#"{"do":"kill","node":"n3"}"#), Ok(Order::Kill { node: "n3".to_owned() }));
        assert_eq!(read(r#"{"do":"lose","share":0.3}"#), Ok(Order::Lose { share: 0.3 }));
        assert_eq!(
            read(r#"{"do":"lose","share":1}"#),
            Err("share = 1 is outside 0..=0.9".to_owned())
        );
        assert!(
            read(r#"{"do":"kill"}"#).is_err_and(|error| error.contains("missing field `node`"))
        );
        assert_eq!(
            read(r#"{"do":"jitter","ms":1001}"#),
            Err("ms = 1001 is outside 0..=1000".to_owned())
        );
        assert!(read("").is_err() && read(r#"{"do":"format"}"#).is_err());
    }
}
