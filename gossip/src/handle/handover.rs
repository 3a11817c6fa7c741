//! Replacing the process of a node without losing its leases.

use std::time::Duration;

use super::{Lease, Node};
use crate::driver::Command;
use crate::error::Stopped;
use crate::exit::Handover;

/// # Handover
impl Node {
    /// Stops the node so that another process on this host can [continue
    /// it](crate::Builder::start_from), with the same incarnation, leases and tokens. Use it to
    /// replace a program or its settings while something else works under its leases.
    ///
    /// The other nodes see a pause, which is [announced](Self::announce_pause) as lasting at most
    /// `pause`. No lease is extended: unless the next process is heard by the voters within
    /// [`good_for`](crate::lease::Permit::good_for), the leases end as after a crash. The handles
    /// in this process end at once, but the leases are not released.
    ///
    /// Returns `None`, and keeps running, if the node holds no lease, is leaving or has a
    /// [store](crate::store), and always on systems other than Linux. Otherwise the socket is
    /// closed and the data directory is unlocked when the call returns.
    ///
    /// ```
    /// # use std::time::Duration;
    /// # use gossip::exit::Handover;
    /// # use gossip::Node;
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// let builder = Node::builder("demo", "n1")
    ///     .voters(["n1"])
    ///     .data_dir(disk.path())
    ///     .lease(Duration::from_secs(10));
    /// let node = builder.clone().start_on_thread().await?;
    /// let lease = node.acquire("orders/leader").await?;
    /// let Some(handover) = node.hand_over(Duration::from_secs(3)).await? else {
    ///     return Ok(());
    /// };
    /// let bytes = handover.into_bytes();
    ///
    /// // In the next process:
    /// let node = builder.start_from(Handover::from_bytes(&bytes)?).await?;
    /// let leases = node.inherited_leases().await?;
    /// assert_eq!(leases[0].check()?.token(), lease.token());
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node has stopped already.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future, the node may stop as if it had crashed.
    pub async fn hand_over(&self, pause: Duration) -> Result<Option<Handover>, Stopped> {
        let handover = self.request(|answer| Command::HandOver(pause, answer)).await?;
        if handover.is_some() {
            // The next process needs the socket and the lock on the data directory.
            self.stopped().await;
        }
        Ok(handover)
    }

    /// Returns the leases that this node has [taken over](crate::Builder::start_from). It keeps
    /// them until this call; later calls return none.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future, the leases may be released.
    pub async fn inherited_leases(&self) -> Result<Vec<Lease>, Stopped> {
        let owned = self.request(Command::Inherited).await?;
        Ok(owned.into_iter().map(Lease::new).collect())
    }
}
