//! Queries and commands that involve the voters: views, verdicts and leases.

use std::sync::Arc;
use std::time::Duration;

use super::{Lease, Node, NodeError};
use crate::core::events::voter_health::VoterHealth;
use crate::core::quorum::{LEASES_MAX, StorageState};
use crate::core::status::cluster_version::ClusterVersion;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::view::{ClusterId, LeaseName, View};
use crate::driver::command::AcquireError;
use crate::driver::error::Stopped;
use crate::driver::{Command, ask};
use crate::input_error::IdError;
use crate::{Incarnation, NodeId, Verdict};

/// Queries.
impl Node {
    /// This node's current quorum status, by its own clocks and without contacting another node.
    ///
    /// Use it for display, or to stop accepting work. Only [`Lease::check`] tells whether you may act under a lease.
    pub fn quorum_status(&self) -> QuorumStatus {
        self.shared.shared_status.quorum_status()
    }

    /// How long this node stays in quorum, by its own clocks, if no further voucher arrives. `None` if it is not in quorum. While
    /// vouchers arrive, the value fluctuates below the lease length.
    pub fn quorum_left(&self) -> Option<Duration> {
        self.shared.shared_status.quorum_left()
    }

    /// Whether this node has stable storage, and whether that has failed. After a failure, which
    /// [`Event::StorageFailed`](crate::Event::StorageFailed) reports once, the node neither votes nor vouches until a restart.
    pub fn storage(&self) -> StorageState {
        self.shared.shared_status.storage()
    }

    /// The health of the voters as seen from this node, and how many more may fail. `None` before the bootstrap.
    /// [`Event::Votes`](crate::Event::Votes) reports each change.
    pub async fn voter_health(&self) -> Result<Option<VoterHealth>, Stopped> {
        self.ask(|core, _| core.voter_health()).await
    }

    /// This node's stored view: the voters, the nodes that are suspended, dead or have left, and the lease holders. `None` until
    /// this node has learned of the bootstrap.
    pub async fn view(&self) -> Result<Option<Arc<View>>, Stopped> {
        self.ask(|core, _| core.quorum().view().cloned()).await
    }

    /// Waits for the first [`view`](Self::view), and returns the cluster id. Without voters it waits forever, so use a timeout.
    ///
    /// The id never changes, even across restarts. A resource needs it to create its gate (see the crate `fencing-gate`).
    pub async fn cluster_id(&self) -> Result<ClusterId, Stopped> {
        let mut status = self.shared.status.clone();
        match status.wait_for(|s| s.genesis.is_some() || s.stopped.is_some()).await.map(|s| s.genesis) {
            Ok(Some(genesis)) => Ok(genesis),
            _ => Err(self.why_stopped()),
        }
    }

    /// The cluster version, and the nodes that block a higher one. `None` before the bootstrap.
    ///
    /// Check this during an upgrade: once the version is raised, no node can be downgraded to a release that does not support it.
    pub async fn cluster_version(&self) -> Result<Option<ClusterVersion>, Stopped> {
        self.ask(|core, _| core.cluster_version()).await
    }

    /// The verdict on a current or former member. The voters decide *dead*, *left* and *suspended*, whereas *alive* and
    /// *undecided* are this node's own assessment.
    pub async fn verdict(&self, id: &NodeId) -> Result<Verdict, Stopped> {
        let id = id.clone();
        self.ask(move |core, _| core.verdict(&id)).await
    }

    /// Waits until this node's incarnation is higher than `before`, and returns it.
    ///
    /// The node starts a new incarnation by itself when other nodes know a higher one than its own, or when it has been declared
    /// dead ([`OnEviction::Return`](crate::voters::OnEviction::Return)).
    pub async fn rejoined(&self, before: Incarnation) -> Result<Incarnation, Stopped> {
        let mut status = self.shared.status.clone();
        let waited = status.wait_for(|s| s.stopped.is_some() || s.incarnation > Some(before)).await;
        match waited.map(|s| s.incarnation.filter(|_| s.stopped.is_none())) {
            Ok(Some(incarnation)) => Ok(incarnation),
            _ => Err(self.why_stopped()),
        }
    }
}

/// Commands.
impl Node {
    /// Requests a lease, and waits until a majority of the voters has granted it. Use a timeout, because the call waits while
    ///
    /// - another node holds the lease (see [`holder`](Self::holder));
    /// - no majority of the voters is reachable (see [`quorum_status`](Self::quorum_status));
    /// - there are no voters, because no [`voters`](crate::ConfigBuilder::voters) are configured or not all have started.
    ///   There is then no [`view`](Self::view), and [`Event::FoundersMissing`](crate::Event::FoundersMissing) names the missing
    ///   ones after about ten seconds.
    ///
    /// [`why_waiting`](Self::why_waiting) tells which case applies. A node that knows of neither voters nor initial voters also
    /// logs `gossip.lease_needs_voters` after ten heartbeat intervals.
    ///
    /// Any node can hold leases, voter or not. A lease name has 1 to 64 bytes, and a node has at most one handle per lease. If
    /// the node is evicted and rejoins, it repeats the request.
    ///
    /// ```
    /// use gossip::Node;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// // A cluster of one, which is its own majority.
    /// let node = Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path()).start_on_thread().await?;
    /// let lease = node.acquire("orders/leader").await?;
    /// let permit = lease.check()?;
    /// println!("{permit}");
    ///
    /// let token = lease.token();
    /// lease.release().await;
    /// assert!(node.acquire("orders/leader").await?.token() > token);
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the name is invalid, if this node already holds or requests the lease or has too many leases, if the
    /// lease was denied or released by name, or if the node is leaving or has stopped.
    ///
    /// # Cancel safety
    ///
    /// Dropping the future withdraws the request, and releases the lease if it was granted in the meantime.
    pub async fn acquire(&self, name: impl AsRef<str>) -> Result<Lease, NodeError> {
        let lease = LeaseName::new(name)?;
        match ask(&self.shared.commands, |answer| Command::Acquire(lease.clone(), answer)).await {
            Some(granted) => granted.map(Lease::new).map_err(|error| refusal(lease, error)),
            None => Err(Stopped(self.stopped().await).into()),
        }
    }

    /// Releases a lease by name, or withdraws the request for it. Returns whether there was either.
    ///
    /// Finish all work under the lease first, because the next holder may start a few milliseconds later. The [`Lease`] becomes
    /// invalid before any other node is told, and a pending [`acquire`](Self::acquire) fails with [`NodeError::Released`].
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the name is invalid, or if the node is leaving or has stopped, in which case the lease has already ended.
    pub async fn release(&self, name: impl AsRef<str>) -> Result<bool, NodeError> {
        let lease = LeaseName::new(name)?;
        match ask(&self.shared.commands, |answer| Command::Release(lease, answer)).await {
            Some(released) => Ok(released?),
            None => Err(Stopped(self.stopped().await).into()),
        }
    }

    /// Requests that these 1 to 9 nodes become the voters. Each must be reachable and have a data directory.
    ///
    /// The call returns once this node has recorded the request, which replaces any earlier one. The outcome is an
    /// [`Event::View`](crate::Event::View) with the new voters, or [`Event::RequestDenied`](crate::Event::RequestDenied).
    ///
    /// # Errors
    ///
    /// [`NodeError`] if a name or the list is invalid, or if the node is leaving or has stopped.
    pub async fn change_voters(
        &self,
        names: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Result<(), NodeError> {
        let names = names.into_iter().map(NodeId::new).collect::<Result<Vec<_>, IdError>>()?;
        Ok(self.ask(move |core, now| core.change_voters(now, &names)).await??)
    }

    /// Asks the voters to change the lease length on all nodes. It must be whole milliseconds, from five of this node's intervals
    /// up to ten minutes (see [`ConfigBuilder::lease`](crate::ConfigBuilder::lease)).
    ///
    /// The length is fixed at the bootstrap, and leases that are too short for the interval expire in a healthy cluster
    /// ([`Event::LeaseLengthUnfit`](crate::Event::LeaseLengthUnfit)). So to raise the heartbeat interval:
    ///
    /// 1. Choose a length that suits both the old interval and the new one, such as 4 s for 100 ms and 800 ms.
    /// 2. Change the length, and wait for the view that states it.
    /// 3. Restart the nodes one by one with the new interval.
    ///
    /// The call returns once this node has recorded the request. The node asks the voters in turn, and a voter proposes the
    /// change only if its own configuration allows it. An [`Event::View`](crate::Event::View) with the new
    /// [`vouch_for`](View::vouch_for) confirms it.
    ///
    /// A new request replaces the previous one. A request for the current length withdraws the previous one, unless a voter is
    /// about to propose that, and results in [`Event::RequestDenied`](crate::Event::RequestDenied) (nothing to do).
    ///
    /// # Errors
    ///
    /// [`NodeError`] if this node's configuration does not allow the length, or if the node is leaving or has stopped.
    pub async fn change_lease_length(&self, length: Duration) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.change_lease_length(now, length)).await??)
    }

    /// Raises the cluster version now, without waiting for [`raise_after`](crate::ConfigBuilder::raise_after) or for non-voters.
    ///
    /// **This rules out a downgrade**: only releases that support the new version can then use the data directories. Members on
    /// an earlier release remain, but can neither vote nor acquire leases ([`Event::Outdated`](crate::Event::Outdated)).
    ///
    /// The call returns once this node has recorded the request. An [`Event::View`](crate::Event::View) with the new
    /// [`cluster_version`](View::cluster_version) confirms it. If the version is already the highest, nothing happens.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if a voter is unreachable or too old ([`CommandError::Behind`](crate::error::CommandError::Behind)), or if the node
    /// is leaving or has stopped.
    pub async fn raise_cluster_version(&self) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.raise_cluster_version(now)).await??)
    }

    /// What this node knows about its [store](crate::store). `None` if it has none.
    pub async fn store_status(&self) -> Result<Option<crate::store::StoreStatus>, Stopped> {
        self.ask(|core, now| core.store_status(now)).await
    }

    /// Makes this node the only voter, without waiting for the [grace period](crate::ConfigBuilder::store_grace). All leases end.
    ///
    /// The call returns at once. The node still waits for the longest lease length since the last takeover, because work under a lease
    /// can outlive the voters. [`Event::TakenOver`](crate::Event::TakenOver) follows then, unless the voters have changed or the store
    /// fails for 30 s more.
    ///
    /// **Call this only if you know that a majority of the voters has ended.** If they are merely cut off, they go on vouching for
    /// their holders, and a lease can have two.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node has no [store](crate::store), hears a majority of the voters, is leaving or has stopped.
    pub async fn force_takeover(&self) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.force_takeover(now)).await??)
    }
}

fn refusal(lease: LeaseName, error: AcquireError) -> NodeError {
    match error {
        AcquireError::Busy => NodeError::Held { lease },
        AcquireError::TooMany => NodeError::Leases { max: LEASES_MAX },
        AcquireError::Denied(reason) => NodeError::Denied { lease, reason },
        AcquireError::Released => NodeError::Released { lease },
        AcquireError::Command(error) => error.into(),
    }
}
