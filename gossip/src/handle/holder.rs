//! Who holds a lease, and why a request for one waits.

use tokio::sync::watch;

use super::{Node, NodeError};
use crate::core::holder::{Holder, LeaseWait};
use crate::core::view::LeaseName;
use crate::driver::error::Stopped;
use crate::driver::feeds::Request;

/// Leases of any node.
impl Node {
    /// Who holds a lease. `None` if it is free, or if this node has no [`view`](Self::view).
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the name cannot be used, or if the node no longer runs.
    pub async fn holder(&self, name: impl AsRef<str>) -> Result<Option<Holder>, NodeError> {
        let lease = LeaseName::new(name)?;
        Ok(self.ask(move |core, _| core.holder(&lease)).await?)
    }

    /// Follows who holds a lease, for example to forward requests to a leader.
    ///
    /// ```
    /// use gossip::Node;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// let node = Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path()).start_on_thread().await?;
    /// let mut leader = node.watch_holder("leader").await?;
    /// assert_eq!(leader.next().await?, None);
    ///
    /// let lease = node.acquire("leader").await?;
    /// let holder = leader.next().await?.ok_or("the lease is free")?;
    /// assert_eq!((holder.id(), holder.token), (node.id(), lease.token()));
    /// assert_eq!(leader.current(), Some(holder)); // no `await`
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the name cannot be used, or if the node no longer runs.
    pub async fn watch_holder(&self, name: impl AsRef<str>) -> Result<HolderWatch, NodeError> {
        let lease = LeaseName::new(name)?;
        let mut holders = self.ask_feeds(|answer| Request::Holder(lease, answer)).await?;
        holders.mark_changed();
        Ok(HolderWatch { node: self.clone(), holders })
    }

    /// Why [`acquire`](Self::acquire) waits for this lease, or would. `None` if this node holds it or knows of no obstacle.
    ///
    /// A wait that [`on_wrong_clock`](crate::Builder::on_wrong_clock) imposes is reported by [`Event::ClockOff`](crate::Event::ClockOff).
    ///
    /// ```
    /// use gossip::lease::LeaseWait;
    /// use gossip::Node;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// let node = Node::builder("demo", "n1").start_on_thread().await?; // no founders
    /// assert_eq!(node.why_waiting("leader").await?, Some(LeaseWait::NoVoters));
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the name cannot be used, or if the node no longer runs.
    pub async fn why_waiting(&self, name: impl AsRef<str>) -> Result<Option<LeaseWait>, NodeError> {
        let lease = LeaseName::new(name)?;
        Ok(self.ask(move |core, now| core.why_waiting(now, &lease)).await?)
    }
}

/// The [`Holder`] of one lease, kept current by the node. Created by [`Node::watch_holder`].
///
/// Like a [`Node`], it keeps the node running. A clone continues from what the original has seen.
#[derive(Debug, Clone)]
pub struct HolderWatch {
    node: Node,
    holders: watch::Receiver<Option<Holder>>,
}

impl HolderWatch {
    /// The holder at this moment. `None` if the lease is free, if the node has no view yet, or if it has stopped.
    pub fn current(&self) -> Option<Holder> {
        self.holders.borrow().clone()
    }

    /// Returns the holder: at once the first time, and afterwards when the holder, its token, its address or its metadata has changed.
    /// A slow reader misses only the states in between.
    ///
    /// # Cancel safety
    ///
    /// Cancel safe: a change that was not returned is returned by the next call.
    pub async fn next(&mut self) -> Result<Option<Holder>, Stopped> {
        match self.holders.changed().await {
            Ok(()) => Ok(self.holders.borrow_and_update().clone()),
            Err(_) => Err(Stopped(self.node.stopped().await)),
        }
    }
}
