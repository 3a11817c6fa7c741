//! What only a majority can decide or grant: views, verdicts, leases.

use std::sync::Arc;
use std::time::Duration;

use super::{Lease, Node, NodeError};
use crate::core::quorum::LEASES_MAX;
use crate::driver::error::Stopped;
use crate::driver::leases::Ungranted;
use crate::driver::{Command, ask};
use crate::error::IdError;
use crate::{
    GenesisId, Incarnation, LeaseName, NodeId, Standing, StorageState, Verdict, View, ViewLevel, Votes,
};

/// Queries.
impl Node {
    /// Where this node stands at this moment, by its own clocks. No other node is asked.
    ///
    /// Use it to show the standing, or to stop taking on work. Whether you may do something that needs a lease is for
    /// [`Lease::check`] alone to say.
    pub fn standing(&self) -> Standing {
        self.shared.board.standing()
    }

    /// How long this node stays in quorum if it hears no voter any more, by its own clocks. `None` if it is not in quorum.
    ///
    /// While voters are heard, this goes up and down below the length of a lease.
    pub fn quorum_left(&self) -> Option<Duration> {
        self.shared.board.quorum_left()
    }

    /// Whether this node has a disk behind what it promises, and whether that disk has failed.
    ///
    /// After a failure, the node neither votes nor vouches until it is started again.
    /// [`Event::StorageFailed`](crate::Event::StorageFailed) reports the failure once; this method reports it for as
    /// long as it lasts.
    pub fn storage(&self) -> StorageState {
        self.shared.board.storage()
    }

    /// How well the voters are, as far as this node can tell, and how many more may fail. `None` before there are any.
    ///
    /// [`Event::Votes`](crate::Event::Votes) says the same when it has changed.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn votes(&self) -> Result<Option<Votes>, Stopped> {
        self.ask(|core, _| core.votes()).await
    }

    /// The newest view that is stored here: the voters, which nodes are suspended, dead or have left, and who holds
    /// which lease.
    ///
    /// `None` before the founders have agreed, or before this node has heard of it.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn view(&self) -> Result<Option<Arc<View>>, Stopped> {
        self.ask(|core, _| core.quorum().view().cloned()).await
    }

    /// Waits until there is a first [`view`](Self::view), and says which history it belongs to.
    ///
    /// The history stays the same for ever, over restarts too. A resource needs it to create its gate (the crate
    /// `fencing-gate`).
    ///
    /// If the cluster has no voters, this waits for ever, as [`acquire`](Self::acquire) does: use a timeout.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn genesis(&self) -> Result<GenesisId, Stopped> {
        let mut status = self.shared.status.clone();
        match status.wait_for(|s| s.genesis.is_some() || s.stopped.is_some()).await.map(|s| s.genesis) {
            Ok(Some(genesis)) => Ok(genesis),
            _ => Err(self.why_stopped()),
        }
    }

    /// The level of the views, and who is in the way of a higher one. `None` before there are any.
    ///
    /// Ask this while you upgrade a cluster: once the level is raised, no node can be put back to a release that cannot follow it.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn level(&self) -> Result<Option<ViewLevel>, Stopped> {
        self.ask(|core, _| core.level()).await
    }

    /// The verdict on a member, or on a former member.
    ///
    /// *Dead*, *left* and *suspended* have been decided by the voters. *Alive* and *undecided* are this node's own
    /// readings.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn verdict(&self, id: &NodeId) -> Result<Verdict, Stopped> {
        let id = id.clone();
        self.ask(move |core, _| core.verdict(&id)).await
    }

    /// Waits until this node lives in an incarnation above `before`, and returns that incarnation.
    ///
    /// The node begins a new life by itself when others know a higher incarnation of it than it knew, or when it has
    /// been declared dead ([`OnEviction::Return`](crate::OnEviction::Return)).
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn reborn(&self, before: Incarnation) -> Result<Incarnation, Stopped> {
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
    /// Asks for a lease, and waits until a majority of voters has granted it.
    ///
    /// Use a timeout, because the call waits for as long as
    ///
    /// - somebody else holds the lease: see [`holder`](Self::holder);
    /// - no majority of voters is in reach: see [`standing`](Self::standing);
    /// - there are no voters, because not all [`founders`](crate::ConfigBuilder::founders) have been started yet, or
    ///   because no node was told of any. Then there is no [`view`](Self::view), and after about ten seconds
    ///   [`Event::FoundersMissing`](crate::Event::FoundersMissing) says who is missing.
    ///
    /// [`why_waiting`](Self::why_waiting) tells which of these applies. If the node knows of no voters and no founders, it also logs
    /// the warning `gossip.lease_needs_voters` after ten heartbeat intervals.
    ///
    /// Any node can hold leases, voter or not. The name of a lease has 1 to 64 bytes. A node has at most one handle to
    /// the same lease at a time. If the node is evicted and returns, it goes on asking in its new life.
    ///
    /// ```
    /// use gossip::Node;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// // A cluster of one, which is its own majority.
    /// let node = Node::builder("demo", "n1").founders(["n1"]).data_dir(disk.path()).start_on_thread().await?;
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
    /// [`NodeError`] if the name cannot be used, if this node already holds or asks for the lease or has too many
    /// leases, if the lease was denied or released by its name, or if the node is leaving or gone.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future, the node stops asking, and gives the lease back if it was granted in the meantime.
    pub async fn acquire(&self, name: impl AsRef<str>) -> Result<Lease, NodeError> {
        let lease = LeaseName::new(name)?;
        match ask(&self.shared.commands, |answer| Command::Acquire(lease.clone(), answer)).await {
            Some(granted) => granted.map(Lease::new).map_err(|ungranted| refusal(lease, ungranted)),
            None => Err(Stopped(self.stopped().await).into()),
        }
    }

    /// Gives a lease back by its name, or stops asking for it. Returns true if there was anything to give back.
    ///
    /// Whoever works under the lease is to finish first: the next holder may begin a few milliseconds later.
    ///
    /// The handle of the lease is dead before anybody hears of it. An [`acquire`](Self::acquire) that is waiting for
    /// the lease ends with [`NodeError::Released`].
    ///
    /// If you drop the future, the lease may or may not be given back.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the name cannot be used, or if the node is leaving or gone. In the latter case the lease is
    /// over anyway.
    pub async fn release(&self, name: impl AsRef<str>) -> Result<bool, NodeError> {
        let lease = LeaseName::new(name)?;
        match ask(&self.shared.commands, |answer| Command::Release(lease, answer)).await {
            Some(released) => Ok(released?),
            None => Err(Stopped(self.stopped().await).into()),
        }
    }

    /// Asks for these nodes to become the voters: 1 to 9 names, each of a node that has a data directory and is in
    /// reach.
    ///
    /// The call returns when this node has noted the request. Events tell the outcome:
    /// [`Event::View`](crate::Event::View) with the new voters, or
    /// [`Event::RequestDenied`](crate::Event::RequestDenied). A request for other voters takes the place of this one.
    ///
    /// If you drop the future, the request may or may not have been made.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if a name or the list cannot be used, or if the node is leaving or gone.
    pub async fn change_voters(
        &self,
        names: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Result<(), NodeError> {
        let names = names.into_iter().map(NodeId::new).collect::<Result<Vec<_>, IdError>>()?;
        Ok(self.ask(move |core, now| core.change_voters(now, &names)).await??)
    }

    /// Asks the voters to change the length of leases on all nodes.
    ///
    /// The length is in whole milliseconds, and in the range of [`ConfigBuilder::lease`](crate::ConfigBuilder::lease)
    /// for this node's own interval: from five intervals up to ten minutes.
    ///
    /// You need this before you raise the interval of a cluster. The length was fixed at the founding, and leases that
    /// are too short for the new interval run out though nothing is wrong
    /// ([`Event::LeaseLengthUnfit`](crate::Event::LeaseLengthUnfit)). To raise the interval:
    ///
    /// 1. Choose a length that suits both the old interval and the new one, such as 4 s for 100 ms and 800 ms.
    /// 2. Change the length, and wait for the view that states it.
    /// 3. Restart the nodes one by one with the new interval.
    ///
    /// The call returns when this node has noted the request. An [`Event::View`](crate::Event::View) with the new
    /// [`vouch_for`](View::vouch_for) tells you that the length has changed. This node asks one voter after another,
    /// and a voter proposes the change only if its own configuration allows that length.
    ///
    /// A node has one such request at a time: a newer one replaces it. If you ask for the length that is already in force, the node
    /// withdraws its earlier request for another length, unless a voter is about to propose it, and
    /// [`Event::RequestDenied`](crate::Event::RequestDenied) says that there is nothing to do.
    ///
    /// If you drop the future, the request may or may not have been made.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if this node's configuration does not allow that length, or if the node is leaving or gone.
    pub async fn change_lease_length(&self, length: Duration) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.change_lease_length(now, length)).await??)
    }

    /// Has the level of views raised now, without waiting for [`raise_after`](crate::ConfigBuilder::raise_after), nor for members that do
    /// not vote.
    ///
    /// **This ends the way back**: all data directories can then only be used by releases that follow that level. Members with
    /// an earlier release stay, and get neither a vote nor a new lease ([`Event::Outdated`](crate::Event::Outdated)).
    ///
    /// The call returns when this node has noted the request. An [`Event::View`](crate::Event::View) with the new
    /// [`level`](View::level) tells you that it is done. If there is nothing to raise, nothing happens.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if a voter is away or could not follow ([`CommandError::Behind`](crate::CommandError::Behind)), or if the node is
    /// leaving or gone.
    pub async fn raise_level(&self) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.raise_level(now)).await??)
    }
}

fn refusal(lease: LeaseName, ungranted: Ungranted) -> NodeError {
    match ungranted {
        Ungranted::Busy => NodeError::Held { lease },
        Ungranted::TooMany => NodeError::Leases { max: LEASES_MAX },
        Ungranted::Denied(reason) => NodeError::Denied { lease, reason },
        Ungranted::Released => NodeError::Released { lease },
        Ungranted::Command(error) => error.into(),
    }
}
