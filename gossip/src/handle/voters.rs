//! What the voters have decided, how healthy they are, and requests to them.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;

use super::{Node, NodeError};
use crate::driver::Command;
use crate::driver::feeds::Request;
use crate::error::{IdError, Stopped};
use crate::lease::ClusterId;
use crate::store::StoreStatus;
use crate::voters::{ClusterVersion, QuorumStatus, StorageState, View, VoterHealth};
use crate::{NodeId, Verdict};

/// # Voters and verdicts
///
/// The module [`voters`](crate::voters) explains views, verdicts and lease renewals.
impl Node {
    /// This node's stored view: the voters, the nodes that are suspended, dead or have left, and
    /// the lease holders. `None` until this node has learned of the bootstrap.
    pub async fn view(&self) -> Result<Option<Arc<View>>, Stopped> {
        self.ask(|core, _| core.shared_view().cloned()).await
    }

    /// Follows the [`view`](Self::view), without taking any [events](Self::events).
    pub async fn watch_view(&self) -> Result<ViewWatch, Stopped> {
        let views = self.request(|answer| Command::Feeds(Request::View(answer))).await?;
        Ok(ViewWatch::new(self.clone(), views))
    }

    /// The verdict on a current or former member. The voters decide *dead*, *left* and *suspended*,
    /// whereas *alive* and *undecided* are this node's own assessment.
    pub async fn verdict(&self, id: &NodeId) -> Result<Verdict, Stopped> {
        let id = id.clone();
        self.ask(move |core, _| core.verdict(&id)).await
    }

    /// Waits for the first [`view`](Self::view), and returns the cluster id. Without voters it
    /// waits forever, so use a timeout.
    ///
    /// The id never changes, even across restarts. A resource needs it to create its gate (see the
    /// crate `fencing-gate`).
    pub async fn cluster_id(&self) -> Result<ClusterId, Stopped> {
        let mut status = self.shared.status.clone();
        if let Ok(status) = status.wait_for(|s| s.cluster_id.is_some() || s.stopped.is_some()).await
            && let Some(cluster_id) = status.cluster_id
        {
            return Ok(cluster_id);
        }
        Err(self.why_stopped())
    }

    /// This node's current quorum status, by its own clocks and without contacting another node.
    ///
    /// Use it for display, and [`is_cut_off`](Self::is_cut_off) to stop accepting work. Only
    /// [`Lease::check`](crate::lease::Lease::check) tells whether you may act under a lease.
    pub fn quorum_status(&self) -> QuorumStatus {
        self.shared.shared_status.quorum_status()
    }

    /// Whether this node is out of contact with a majority of the voters, so that they may have
    /// declared it dead. It is true until the node first reaches them, whenever it has lost them,
    /// and once it has stopped.
    ///
    /// A node knows of voters from its [`view`](Self::view), from
    /// [`Builder::voters`](crate::Builder::voters) or from its [store](crate::store). With none of
    /// these, the result is false. So give a node without a data directory the setting `voters`,
    /// although it does not vote, or it cannot tell that it has started behind a partition.
    ///
    /// Unlike [`quorum_status`](Self::quorum_status), this works in a cluster of any size, because
    /// neighbours report when they last heard the voters. It becomes true after at most 20
    /// heartbeat intervals without such news, which is 2 s by default. The call reads the clocks,
    /// so it is true at once after a longer pause.
    ///
    /// After a start, a pause or a partition, it stays true until the node has also caught up with
    /// the voters' decisions. A node whose disk hangs, or whose release is outdated, cannot do that.
    /// It is not cut off, because the voters do not declare it dead, but it has no [current
    /// view](Self::has_current_view).
    ///
    /// The voters may declare this node dead sooner. Only a [lease](Self::acquire) excludes that
    /// two nodes do the same work.
    pub fn is_cut_off(&self) -> bool {
        self.shared.shared_status.is_cut_off()
    }

    /// Whether this node has [joined](Self::has_joined), and has every decision that the voters had
    /// made when it last had news of them. That news is at most 20 heartbeat intervals old, which is
    /// 2 s by default. A node that knows of no voters has no decisions to miss.
    ///
    /// Check it before and after you ask for a lease's [`holder`](Self::holder), if you need to tell
    /// a free lease from one that this node knows nothing about.
    pub fn has_current_view(&self) -> bool {
        self.has_joined() && self.shared.shared_status.has_current_view()
    }

    /// How long this node stays in quorum, by its own clocks, if no further lease renewal arrives.
    /// `None` if it is not in quorum. While renewals arrive, the value fluctuates below the lease
    /// length.
    pub fn quorum_left(&self) -> Option<Duration> {
        self.shared.shared_status.quorum_left()
    }

    /// The health of the voters as seen from this node, and how many more may fail. `None` before
    /// the bootstrap. [`Event::Votes`](crate::Event::Votes) reports each change.
    pub async fn voter_health(&self) -> Result<Option<VoterHealth>, Stopped> {
        self.ask(|core, _| core.voter_health()).await
    }

    /// Whether this node has stable storage, and whether that storage has failed.
    /// [`Event::StorageFailed`](crate::Event::StorageFailed) reports a failure once. The node then
    /// neither votes nor renews leases until a write succeeds. It retries four times a second.
    pub fn storage(&self) -> StorageState {
        self.shared.shared_status.storage()
    }

    /// Requests that these 1 to 9 nodes become the voters. Each must be reachable and have a data
    /// directory.
    ///
    /// The call returns once this node has recorded the request, which replaces any earlier one.
    /// The outcome is an [`Event::View`](crate::Event::View) with the new voters, or
    /// [`Event::RequestDenied`](crate::Event::RequestDenied).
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

    /// Asks the voters to change the lease length on all nodes. It must be whole milliseconds, from
    /// five of this node's intervals up to ten minutes (see
    /// [`ConfigBuilder::lease`](crate::ConfigBuilder::lease)).
    ///
    /// Only this call changes the length after the bootstrap. Leases that are too short for the
    /// interval expire in a healthy cluster
    /// ([`Event::LeaseLengthUnfit`](crate::Event::LeaseLengthUnfit)). So to raise the heartbeat
    /// interval:
    ///
    /// 1. Choose a length that suits both the old interval and the new one, such as 4 s for 100 ms
    ///    and 800 ms.
    /// 2. Change the length, and wait for the view that states it.
    /// 3. Restart the nodes one by one with the new interval.
    ///
    /// The call returns once this node has recorded the request. The node asks the voters in turn,
    /// and a voter proposes the change only if its own configuration allows it. An
    /// [`Event::View`](crate::Event::View) with the new [`lease_length`](View::lease_length)
    /// confirms it. With a [store](crate::store), the voters deny a length above a tenth of any
    /// voter's [grace period](crate::ConfigBuilder::store_grace).
    ///
    /// A new request replaces the previous one. A request for the current length withdraws the
    /// previous one, unless a voter is about to propose that, and results in
    /// [`Event::RequestDenied`](crate::Event::RequestDenied) (nothing to do).
    ///
    /// # Errors
    ///
    /// [`NodeError`] if this node's configuration does not allow the length, or if the node is
    /// leaving or has stopped.
    pub async fn change_lease_length(&self, length: Duration) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.change_lease_length(now, length)).await??)
    }

    /// The cluster version, and the nodes that block a higher one. `None` before the bootstrap.
    ///
    /// Check this during an upgrade: once the version is raised, no node can be downgraded to a
    /// release that does not support it.
    pub async fn cluster_version(&self) -> Result<Option<ClusterVersion>, Stopped> {
        self.ask(|core, _| core.cluster_version()).await
    }

    /// Raises the cluster version now, without waiting for
    /// [`raise_after`](crate::ConfigBuilder::raise_after) or for non-voters.
    ///
    /// **This rules out a downgrade**: only releases that support the new version can then use the
    /// data directories. Members on an earlier release remain, but can neither vote nor acquire
    /// leases ([`Event::Outdated`](crate::Event::Outdated)).
    ///
    /// The call returns once this node has recorded the request. An
    /// [`Event::View`](crate::Event::View) with the new [`cluster_version`](View::cluster_version)
    /// confirms it. If the version is already the highest, nothing happens.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if a voter is unreachable or too old
    /// ([`CommandError::Behind`](crate::error::CommandError::Behind)), or if the node is leaving or
    /// has stopped.
    pub async fn raise_cluster_version(&self) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.raise_cluster_version(now)).await??)
    }

    /// What this node knows about its [store](crate::store). `None` if it has none.
    pub async fn store_status(&self) -> Result<Option<StoreStatus>, Stopped> {
        self.ask(|core, now| core.store_status(now)).await
    }

    /// Makes this node the only voter, without waiting for the [grace
    /// period](crate::ConfigBuilder::store_grace). All leases end.
    ///
    /// The call returns at once. The node still waits for the longest lease length since the last
    /// takeover, because work under a lease can outlive the voters.
    /// [`Event::TakenOver`](crate::Event::TakenOver) follows then, unless the voters have changed
    /// or the store fails for 30 s more.
    ///
    /// **Call this only if you know that a majority of the voters has stopped running.** If they
    /// are merely cut off, they keep renewing the existing leases, so a lease can have two holders.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node has no [store](crate::store), hears a majority of the voters, is
    /// leaving or has stopped.
    pub async fn force_takeover(&self) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.force_takeover(now)).await??)
    }
}

/// A node's newest [`View`], kept current by the node. Created by [`Node::watch_view`].
///
/// Its views of one cluster never go back, also when the node rejoins. Like a [`Node`], it keeps
/// the node running. A clone continues from what the original has seen.
#[derive(Debug, Clone)]
pub struct ViewWatch {
    node: Node,
    views: watch::Receiver<Option<Arc<View>>>,
}

impl ViewWatch {
    fn new(node: Node, mut views: watch::Receiver<Option<Arc<View>>>) -> Self {
        // The first call of `next` must return the present view without waiting.
        views.mark_changed();
        Self { node, views }
    }

    /// The view at this moment, or the last one if the node has stopped. `None` before the first.
    pub fn current(&self) -> Option<Arc<View>> {
        self.views.borrow().clone()
    }

    /// Waits for a view that this watch has not returned yet. A slow reader misses the views in
    /// between.
    ///
    /// # Cancel safety
    ///
    /// Cancel safe: a view that was not returned, or a later one, is returned by the next call.
    pub async fn next(&mut self) -> Result<Arc<View>, Stopped> {
        while self.views.changed().await.is_ok() {
            if let Some(view) = self.views.borrow_and_update().clone() {
                return Ok(view);
            }
        }
        Err(Stopped(self.node.stopped().await))
    }
}
