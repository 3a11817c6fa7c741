//! Follows a pool of all members, for `--pool`.

use gossip::pool::Snapshot;
use gossip::{Node, Pool};

/// A pool with the default hold time, and the names that were last returned.
pub(crate) struct PoolWatch {
    pool: Pool,
    names: Vec<String>,
}

impl PoolWatch {
    pub(crate) async fn start(node: &Node) -> anyhow::Result<Self> {
        Ok(Self { pool: node.pool().build().await?, names: Vec::new() })
    }

    /// Waits until the pool has other members, and returns their names. `None` once the node has
    /// stopped. Cancel safe.
    pub(crate) async fn next(&mut self) -> Option<Vec<String>> {
        let members = self.pool.wait_for(|members| names(members) != self.names).await.ok()?;
        self.names = names(&members);
        Some(self.names.clone())
    }
}

fn names(members: &Snapshot) -> Vec<String> {
    members.iter().map(|peer| peer.id().to_string()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn each_set_of_members_is_returned_once() -> anyhow::Result<()> {
        let one = Node::builder("test", "n1").start().await?;
        let mut watch = PoolWatch::start(&one).await?;
        assert_eq!(watch.next().await, Some(vec!["n1".into()]));
        let _two = Node::builder("test", "n2").seed(one.addr().to_string()).start().await?;
        assert_eq!(watch.next().await, Some(vec!["n1".into(), "n2".into()]));
        one.shutdown().await;
        assert_eq!(watch.next().await, Some(Vec::new()));
        assert_eq!(watch.next().await, None);
        Ok(())
    }
}
