//! Replacing the process of a node without losing its leases.

use std::time::Duration;

use super::{Builder, Lease, Node};
use crate::driver::error::{StartError, Stopped};
use crate::driver::handover::Handover;
use crate::driver::{Command, ask};

/// Handing over to another process.
impl Node {
    /// Stops the node so that another process on this host can [continue it](Builder::start_from), with the same incarnation, leases
    /// and tokens. Use it to replace a program or its settings while something else works under its leases.
    ///
    /// The other nodes see a pause, which is [announced](Self::announce_pause) as lasting at most `pause`. No lease is extended: unless
    /// the next process is heard by the voters within [`good_for`](crate::lease::Permit::good_for), the leases end as after a crash. The
    /// handles in this process end at once, but the leases are not released.
    ///
    /// Returns `None`, and keeps running, if the node holds no lease, is leaving or has a [store](crate::store), and always on systems
    /// other than Linux. Otherwise the socket is closed and the data directory is unlocked when the call returns.
    ///
    /// ```
    /// # use std::time::Duration;
    /// # use gossip::exit::Handover;
    /// # use gossip::Node;
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// let builder = Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path()).lease(Duration::from_secs(10));
    /// let node = builder.clone().start_on_thread().await?;
    /// let lease = node.acquire("orders/leader").await?;
    /// let Some(handover) = node.hand_over(Duration::from_secs(3)).await? else { return Ok(()) };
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
        match ask(&self.shared.commands, |answer| Command::HandOver(pause, answer)).await {
            Some(None) => Ok(None),
            answer => {
                let reason = self.stopped().await;
                answer.ok_or(Stopped(reason))
            }
        }
    }

    /// Returns the leases that this node has [taken over](Builder::start_from). It keeps them until this call; later calls return none.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future, the leases may be released.
    pub async fn inherited_leases(&self) -> Result<Vec<Lease>, Stopped> {
        match ask(&self.shared.commands, Command::Inherited).await {
            Some(owned) => Ok(owned.into_iter().map(Lease::new).collect()),
            None => Err(Stopped(self.stopped().await)),
        }
    }
}

impl Builder {
    /// Starts the node on a thread of its own, like [`start_on_thread`](Self::start_on_thread), and continues the incarnation that
    /// [`Node::hand_over`] has stopped. Fetch its leases with [`Node::inherited_leases`].
    ///
    /// Settings may differ from those of the previous process. The node starts a new incarnation without leases, and logs
    /// `gossip.handover_unused` with the reason, if cluster, name or data directory differ, if the leases have run out, or if the host
    /// was rebooted.
    ///
    /// # Errors
    ///
    /// [`StartError`], as for [`start_on_thread`](Self::start_on_thread).
    pub async fn start_from(self, handover: Handover) -> Result<Node, StartError> {
        self.spawn(Some(handover)).await
    }
}
