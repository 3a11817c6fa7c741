//! What the buttons of the page ask for.

use anyhow::{Context, ensure};
use serde::Deserialize;

use crate::cluster::nodes::Nodes;

/// An order from the page, as JSON: `{"do":"kill","node":"n3"}`.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Order {
    /// Kill a process.
    Kill { node: String },
    /// Kill a process, if it runs, and start it again.
    Restart { node: String },
    /// Stop a process for a while.
    Pause { node: String },
    /// Let it go on.
    Resume { node: String },
    /// Have a node ask for the lease.
    Acquire { node: String },
    /// Have it give the lease back.
    Release { node: String },
    /// Have a node leave the cluster.
    Leave { node: String },
    /// Set a node's clock a second ahead, or right.
    Clock { node: String, wrong: bool },
    /// Cut a link, or restore it.
    Link { node: String, other: String, cut: bool },
    /// Cut one half of the cluster off from the other, or connect both again.
    Split,
    /// Have every node drop this share of what it sends.
    Lose { share: f64 },
    /// Mend all links and clocks.
    Heal,
    /// Show the cluster as this node sees it.
    See { node: String },
}

impl Order {
    /// Reads an order from the page.
    pub(crate) fn read(text: &str) -> anyhow::Result<Self> {
        let order: Self = serde_json::from_str(text).context("this is no order")?;
        if let Self::Lose { share } = order {
            ensure!((0.0..=0.9).contains(&share), "share = {share} is outside 0..=0.9");
        }
        Ok(order)
    }
}

/// The place of the node with this name.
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
        assert_eq!(read(r#"{"do":"lose","share":1}"#), Err("share = 1 is outside 0..=0.9".to_owned()));
        assert!(read(r#"{"do":"kill"}"#).is_err_and(|error| error.contains("missing field `node`")));
        assert!(read("").is_err() && read(r#"{"do":"format"}"#).is_err());
    }
}
