//! Reading and following the member list.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use tokio::sync::watch;

use super::{Node, NodeError, PoolBuilder};
use crate::core::driver_api::Ending;
use crate::driver::end_waits;
use crate::driver::joining::Question;
use crate::driver::{Command, Status};
use crate::error::Stopped;
use crate::member::Health;
use crate::pool::Exclusion;
use crate::{Incarnation, Member, NodeId};

/// # Members and pools
impl Node {
    /// All members that this node knows, itself included, in an order that is the same on all
    /// nodes.
    pub async fn members(&self) -> Result<Vec<Member>, Stopped> {
        self.ask(|core, _| core.members().collect()).await
    }

    /// The member with this name, if this node knows it.
    pub async fn member(&self, id: &NodeId) -> Result<Option<Member>, Stopped> {
        let id = id.clone();
        self.ask(move |core, _| core.member(&id)).await
    }

    /// Waits until this `incarnation` of the member `id` has ended, and says how. It also reports
    /// an end before the call.
    ///
    /// Work belongs to an incarnation, because a member that restarts has lost its work, even if it
    /// is back before the voters declare it dead. So record the incarnation with each job that you
    /// assign, and reassign the job when this call returns.
    ///
    /// **With voters, every ending is final**: that incarnation does not take part in the cluster
    /// again. If the member is not listed for ten intervals and its end is not known, as after a
    /// restart of all voters, this call asks the voters for a verdict. They declare the incarnation
    /// dead unless they know a member of that name, but first give running members 50 intervals to
    /// find them. The call keeps waiting while this node has no [current
    /// view](Self::has_current_view). Drop the future to cancel the wait. Once the voters have
    /// forgotten how an incarnation ended, a later call returns `Dead`, even if it had left.
    ///
    /// **Without voters**, no member is declared dead. The call still reports a leave and a
    /// restart, but a member that stays down is [`Absent`](Ending::Absent) only when it is
    /// [forgotten](crate::ConfigBuilder::forget_after), after 15 minutes by default. Nodes can then
    /// differ about it.
    ///
    /// ```
    /// use gossip::pool::Peer;
    ///
    /// async fn supervise(node: &gossip::Node, worker: &Peer) -> Result<(), gossip::error::Stopped> {
    ///     let ending = node.wait_for_end(worker.id(), worker.identity().incarnation).await?;
    ///     println!("the jobs of {worker} need another worker: {ending:?}");
    ///     Ok(())
    /// }
    /// ```
    #[doc(alias = "wait_for_death")]
    pub async fn wait_for_end(
        &self,
        id: &NodeId,
        incarnation: Incarnation,
    ) -> Result<Ending, Stopped> {
        let member = id.clone();
        let wait = |answer| Command::WaitForEnd(end_waits::Request { member, incarnation, answer });
        self.request(wait).await
    }

    /// Whether the node `id` has restarted or rejoined since it had this `incarnation`.
    ///
    /// Use this to show only the members that are down now. A node that joins also reports old
    /// [verdicts](crate::Event::Verdict), such as the death of a member that has long been running
    /// again. Do not use it to decide whether to reassign work, because a member that has restarted
    /// has lost its work too. [`wait_for_end`](Self::wait_for_end) is meant for that.
    ///
    /// The call normally returns at once. If this node has only just started or rejoined, and does
    /// not list the member, it first waits for the member list. For a member that is known to have
    /// died or left, it waits as long as that takes, and for any other at most
    /// [`seed_retry_max`](crate::ConfigBuilder::seed_retry_max) from that start.
    ///
    /// ```
    /// use gossip::{Event, Node, Verdict};
    ///
    /// async fn report_deaths(node: &Node) -> Result<(), gossip::error::Stopped> {
    ///     let mut events = node.events();
    ///     while let Some(event) = events.next().await {
    ///         if let Event::Verdict { id, incarnation, verdict: Verdict::Dead { .. } } = event
    ///             && !node.is_replaced(&id, incarnation).await?
    ///         {
    ///             println!("{id} is dead, and has not come back");
    ///         }
    ///     }
    ///     Ok(())
    /// }
    /// ```
    pub async fn is_replaced(
        &self,
        id: &NodeId,
        incarnation: Incarnation,
    ) -> Result<bool, Stopped> {
        let member = id.clone();
        self.request(|answer| Command::IsReplaced(Question { member, incarnation, answer })).await
    }

    /// The neighbours that did not reply at their advertised address, each with the address at
    /// which this node reaches it instead.
    ///
    /// Such a member is healthy, but pools still hand out the address that it advertises. Either it
    /// has a wrong [`advertise`](crate::Builder::advertise) setting, or it is behind a NAT.
    pub async fn fallback_addrs(&self) -> Result<BTreeMap<NodeId, SocketAddr>, Stopped> {
        self.ask(|core, _| {
            core.fallback_addrs().map(|(record, addr)| (record.identity.id.clone(), addr)).collect()
        })
        .await
    }

    /// Yields the member list now and after each change of a member or an opinion. A slow
    /// subscriber skips intermediate states.
    ///
    /// A decision of the voters counts as a change. A [`verdict`](crate::Member::verdict) that
    /// moves between alive and undecided does not, because it is only this node's local assessment;
    /// [`Event::Verdict`](crate::Event::Verdict) reports it.
    pub fn watch(&self) -> Watch {
        Watch { node: self.clone(), status: self.shared.status.clone(), returned_revision: None }
    }

    /// Returns a builder for a [pool](crate::pool), which lists the members that can receive
    /// requests, including this node.
    ///
    /// The pool is empty until this node has joined its cluster. Wait
    /// for [`ready`](Self::ready), or for enough members with
    /// [`Pool::wait_for`](crate::Pool::wait_for).
    pub fn pool(&self) -> PoolBuilder {
        PoolBuilder::new(self.clone())
    }

    /// The members that a pool with the default settings keeps out because they are flapping or
    /// partially connected. This node may be one of them.
    pub async fn exclusions(&self) -> Result<BTreeMap<NodeId, Exclusion>, Stopped> {
        self.ask(|core, _| core.exclusions()).await
    }

    /// Like [`exclusions`](Self::exclusions), but for a pool with the given [hold
    /// time](PoolBuilder::hold).
    pub async fn exclusions_with_hold(
        &self,
        hold: Duration,
    ) -> Result<BTreeMap<NodeId, Exclusion>, Stopped> {
        self.ask(move |core, _| core.exclusions_with_hold(hold)).await
    }

    /// The [`Health`] of each of the [`members`](Self::members), which says whether the member can
    /// receive requests, and if not, why.
    pub async fn member_health(&self) -> Result<BTreeMap<NodeId, Health>, Stopped> {
        self.ask(|core, _| core.member_health()).await
    }

    /// The members of a new default [`pool`](Self::pool), without this node: those that are
    /// running, ready, not draining and not kept out. This works even while a majority of the
    /// voters is down.
    ///
    /// The call scans all members. To route requests, build a pool once instead.
    pub async fn workers(&self) -> Result<Vec<Member>, Stopped> {
        let is_ready = self.shared.status.borrow().contact.is_ready();
        self.ask(move |core, _| {
            let mut members = if is_ready { core.members_of_default_pool() } else { Vec::new() };
            members.retain(|member| member.record.identity.id != core.identity().id);
            members
        })
        .await
    }

    /// Forgets a crashed member now, instead of after
    /// [`forget_after`](crate::ConfigBuilder::forget_after), and tells the other members to do the
    /// same ([`Event::Forgotten`](crate::Event::Forgotten)). A member that is alive rejoins by
    /// itself.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if no other member has this name, if the cluster has voters, or if the node
    /// is leaving or has stopped. Nothing is changed then.
    pub async fn forget(&self, name: impl AsRef<str>) -> Result<(), NodeError> {
        let id = NodeId::new(name)?;
        Ok(self.ask(move |core, now| core.forget(now, &id)).await??)
    }
}

/// A subscription to the member list. Created by [`Node::watch`].
#[derive(Debug)]
pub struct Watch {
    node: Node,
    status: watch::Receiver<Status>,
    /// The revision of the member list that `next` returned last.
    returned_revision: Option<u64>,
}

impl Watch {
    /// Returns the members: immediately on the first call, and then as soon as they have changed
    /// since the previous call.
    ///
    /// This is cancel safe: the next call returns a change that was not returned. It fails once the
    /// node has stopped.
    pub async fn next(&mut self) -> Result<Vec<Member>, Stopped> {
        let returned = self.returned_revision;
        let revision = match self
            .status
            .wait_for(|s| s.stopped.is_some() || Some(s.revision) != returned)
            .await
        {
            Ok(status) => status.revision,
            Err(_) => return Err(self.node.why_stopped()),
        };
        // Reading the members after the revision means that a change in between is returned twice
        // instead of lost.
        let members = self.node.members().await?;
        self.returned_revision = Some(revision);
        Ok(members)
    }
}
