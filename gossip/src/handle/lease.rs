//! Acquiring, holding and releasing a lease, and following who holds it.

use std::fmt;
use std::time::Duration;

use tokio::sync::watch;

use super::{Node, NodeError};
use crate::core::driver_api::LEASES_MAX;
use crate::driver::Command;
use crate::driver::command::{AcquireError, OwnedLease};
use crate::driver::feeds::Request;
use crate::driver::shared_status::{EndCause, LeaseCell};
use crate::error::Stopped;
use crate::lease::{ClusterId, Epoch, Holder, LeaseName, LeaseWait};

/// # Leases
///
/// Leases need voters or a store. The module [`lease`](crate::lease) explains them.
impl Node {
    /// Requests a lease, and waits until a majority of the voters has granted it. Use a timeout,
    /// because the call waits while
    ///
    /// - another node holds the lease (see [`holder`](Self::holder));
    /// - no majority of the voters is reachable (see [`quorum_status`](Self::quorum_status));
    /// - there are no voters, because no [`voters`](crate::ConfigBuilder::voters) are configured or
    ///   not all have started. There is then no [`view`](Self::view), and
    ///   [`Event::FoundersMissing`](crate::Event::FoundersMissing) names the missing ones after
    ///   about ten seconds.
    ///
    /// [`why_waiting`](Self::why_waiting) tells which case applies. A node that knows of neither
    /// voters nor initial voters also logs `gossip.lease_needs_voters` after ten heartbeat
    /// intervals.
    ///
    /// Any node can hold leases, voter or not. A lease name has 1 to 64 bytes, and a node has at
    /// most one handle per lease. If the node is evicted and rejoins, it repeats the request.
    ///
    /// ```
    /// use gossip::Node;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// // A cluster of one, which is its own majority.
    /// let node = Node::builder("demo", "n1")
    ///     .voters(["n1"])
    ///     .data_dir(disk.path())
    ///     .start_on_thread()
    ///     .await?;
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
    /// [`NodeError`] if the name is invalid, if this node already holds or requests the lease or
    /// has too many leases, if the lease was denied or released by name, or if the node is leaving
    /// or has stopped.
    ///
    /// # Cancel safety
    ///
    /// After the future is dropped, the node keeps the request for one
    /// [ballot timeout](crate::ConfigBuilder::ballot_timeout), 200 ms by default. A call within
    /// that time continues the request and keeps its place, so you can repeat the call with a short
    /// timeout. Otherwise the node withdraws the request, and releases the lease if it was granted
    /// in the meantime.
    pub async fn acquire(&self, name: impl AsRef<str>) -> Result<Lease, NodeError> {
        let lease = LeaseName::new(name)?;
        match self.request(|answer| Command::Acquire(lease.clone(), answer)).await? {
            Ok(owned) => Ok(Lease::new(owned)),
            Err(error) => Err(acquire_error(lease, error)),
        }
    }

    /// Releases a lease by name, or withdraws the request for it. Returns whether there was either.
    ///
    /// Finish all work under the lease first, because the next holder may start a few milliseconds
    /// later. The [`Lease`] becomes invalid before any other node is told, and a pending
    /// [`acquire`](Self::acquire) fails with [`NodeError::Released`]. The call returns when
    /// [`Lease::release`] would.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the name is invalid, or if the node is leaving or has stopped, in which
    /// case the lease has already ended.
    pub async fn release(&self, name: impl AsRef<str>) -> Result<bool, NodeError> {
        let lease = LeaseName::new(name)?;
        let was_wanted = self.request(|answer| Command::Release(lease.clone(), answer)).await??;
        self.await_sent(Some(lease)).await;
        Ok(was_wanted)
    }

    /// Why [`acquire`](Self::acquire) waits for this lease, or would. `None` if this node holds it
    /// or knows of no obstacle.
    ///
    /// A wait that [`on_wrong_clock`](crate::Builder::on_wrong_clock) imposes is reported by
    /// [`Event::ClockOff`](crate::Event::ClockOff).
    ///
    /// ```
    /// use gossip::Node;
    /// use gossip::lease::LeaseWait;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// let node = Node::builder("demo", "n1").start_on_thread().await?; // no voters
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
        let wait = self.ask(move |core, now| core.why_waiting(now, &lease)).await?;
        let contact = self.shared.status.borrow().contact;
        Ok(wait.map(|wait| contact.explain(wait)))
    }

    /// Who holds a lease. `None` if it is free, or if this node does not know of the grant, as can
    /// happen while it has no [current view](Self::has_current_view). A holder that [has
    /// ended](Holder::has_ended) is returned until the voters free its lease.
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
    /// let node = Node::builder("demo", "n1")
    ///     .voters(["n1"])
    ///     .data_dir(disk.path())
    ///     .start_on_thread()
    ///     .await?;
    /// let mut leader = node.watch_holder("leader").await?;
    /// assert_eq!(leader.next().await?, None);
    ///
    /// let lease = node.acquire("leader").await?;
    /// let holder = leader.next().await?.ok_or("the lease is free")?;
    /// assert_eq!((holder.id(), holder.token), (node.id(), lease.token()));
    /// assert_eq!(leader.current(), Some(holder)); // no `await`
    ///     
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the name cannot be used, or if the node no longer runs.
    pub async fn watch_holder(&self, name: impl AsRef<str>) -> Result<HolderWatch, NodeError> {
        let lease = LeaseName::new(name)?;
        let holders = self.request(|answer| Command::Feeds(Request::Holder(lease, answer))).await?;
        Ok(HolderWatch::new(self.clone(), holders))
    }
}

fn acquire_error(lease: LeaseName, error: AcquireError) -> NodeError {
    match error {
        AcquireError::Busy => NodeError::Held { lease },
        AcquireError::TooMany => NodeError::Leases { max: LEASES_MAX },
        AcquireError::Denied(reason) => NodeError::Denied { lease, reason },
        AcquireError::Released => NodeError::Released { lease },
        AcquireError::Command(error) => error.into(),
    }
}

/// A lease that a majority of the voters has granted to this process. Created by [`Node::acquire`].
///
/// The lease expires as soon as this node's own clocks show that it no longer has renewals from a
/// majority. Expiry is final: [`acquire`](crate::Node::acquire) the lease again to get a higher
/// token.
///
/// A process may be paused for any time between a check and an action. So **check the lease at the
/// moment of use, and have the resource check the token too**, for example with the crate
/// `fencing-gate`. Where clocks stop while the host sleeps, the token check is the only protection
/// ([platforms](crate::lease#platforms)).
///
/// Dropping the lease releases it in the background. A lease does not keep the node running.
///
/// ```no_run
/// # async fn example(node: gossip::Node) -> Result<(), Box<dyn std::error::Error>> {
/// let lease = node.acquire("orders/leader").await?;
/// loop {
///     // Check before every write: a permit covers only this moment.
///     let Ok(permit) = lease.check() else { break };
///     write(permit.cluster_id().0, permit.lease().as_str(), permit.token().get()).await;
/// }
/// println!("no longer the leader: step down");
/// # Ok(())
/// # }
/// # async fn write(_: u64, _: &str, _: u64) {}
/// ```
#[derive(Debug)]
#[must_use = "dropping it releases the lease"]
pub struct Lease {
    owned: OwnedLease,
}

/// Proof that the lease was held at the last check. Do not keep it: check the lease again before
/// each action.
#[derive(Debug)]
#[must_use = "it carries the token to present to the resource"]
pub struct Permit<'a> {
    cell: &'a LeaseCell,
    good_for: Duration,
}

/// The lease has ended permanently.
#[derive(Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "lease \"{lease}\" with token {token} {cause}: step down; acquire it again, and get a higher \
     token"
)]
#[non_exhaustive]
pub struct Expired {
    /// The name of the lease.
    pub lease: LeaseName,
    /// The lease's fencing token, which must no longer be used.
    pub token: Epoch,
    /// Why it has ended.
    pub cause: EndCause,
}

crate::input_error::shown_as_messages!(Expired);

impl Lease {
    pub(super) fn new(owned: OwnedLease) -> Self {
        Self { owned }
    }

    /// Checks whether the lease is held right now, by comparing this node's clocks with the expiry
    /// of its lease renewals.
    ///
    /// The check contacts no other node, and records only that the lease has ended. It reads the
    /// clocks itself, because a time that the caller read before a pause could permit an action
    /// after the lease has expired.
    ///
    /// # Errors
    ///
    /// [`Expired`] once the lease has ended, for any reason, and on every later call.
    pub fn check(&self) -> Result<Permit<'_>, Expired> {
        let cell = self.owned.cell();
        match cell.check() {
            Some(good_for) => Ok(Permit { cell, good_for }),
            None => Err(self.expired_error()),
        }
    }

    /// Like [`check`](Self::check), but does not count for the
    /// [watchdog](Self::end_unless_checked). `None` once the lease has ended.
    ///
    /// Use it if many tasks work under a lease, and the watchdog is to watch only one of them.
    pub fn peek(&self) -> Option<Permit<'_>> {
        let cell = self.owned.cell();
        Some(Permit { cell, good_for: cell.peek()? })
    }

    /// From now on, releases the lease if [`check`](Self::check) is not called at least once every
    /// `within`.
    ///
    /// A node on [its own thread](crate::Builder::start_on_thread) keeps its leases even if the
    /// application hangs. This watchdog lets another node take over: the lease is released, the
    /// next `check` fails, and the node logs `gossip.lease_neglected`.
    ///
    /// Choose a time well above the longest normal gap between checks. A later call replaces it;
    /// [`Duration::MAX`] disables it.
    ///
    /// ```
    /// # use std::time::Duration;
    /// # use gossip::Node;
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// # let node = Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path()).start_on_thread().await?;
    /// let lease = node.acquire("orders/leader").await?;
    /// lease.end_unless_checked(Duration::from_millis(100));
    /// std::thread::sleep(Duration::from_millis(200)); // the program hangs
    /// assert!(lease.check().is_err());
    /// # Ok(())
    /// # }
    /// ```
    pub fn end_unless_checked(&self, within: Duration) {
        self.owned.end_unless_checked(within);
    }

    fn expired_error(&self) -> Expired {
        let cause = self.owned.cell().cause().unwrap_or(EndCause::NotRenewed);
        Expired { lease: self.name().clone(), token: self.token(), cause }
    }

    /// Waits until the lease has ended. This is cancel safe.
    ///
    /// If the process is paused, the call may return long after the end, so use
    /// [`check`](Self::check) before you act.
    pub async fn expired(&self) -> Expired {
        self.owned.cell().ended().await;
        self.expired_error()
    }

    /// The fencing token, which is higher than that of any earlier grant.
    pub fn token(&self) -> Epoch {
        self.owned.cell().token()
    }

    /// The name of the lease.
    pub fn name(&self) -> &LeaseName {
        self.owned.cell().lease()
    }

    /// The id of the cluster in which the token is valid.
    pub fn cluster_id(&self) -> ClusterId {
        self.owned.cell().cluster_id()
    }

    /// Releases the lease. Finish all work under it first, because the next holder may start a few
    /// milliseconds later.
    ///
    /// The lease becomes invalid locally before any other node is told. The call returns once the
    /// request has been sent to a voter, so the program may exit then. If that voter is this node
    /// itself, the call waits for the decision, for at most two
    /// [ballot timeouts](crate::ConfigBuilder::ballot_timeout).
    ///
    /// Dropping the lease or this future also releases it, without waiting. If the node has
    /// stopped, the lease has already ended.
    pub async fn release(self) {
        self.owned.release().await;
    }
}

impl Permit<'_> {
    /// The fencing token to present to the resource.
    pub fn token(&self) -> Epoch {
        self.cell.token()
    }

    /// The id of the cluster in which the token is valid. Present it to the resource too.
    pub fn cluster_id(&self) -> ClusterId {
        self.cell.cluster_id()
    }

    /// The name of the lease that the permit is for.
    pub fn lease(&self) -> &LeaseName {
        self.cell.lease()
    }

    /// How long after the check the lease remains valid even if no further renewal arrives.
    /// Unless you release or drop the lease, no other node gets it before then. That also holds if
    /// [`Node::leave`] or a [wrong clock](crate::clock::OnWrongClock) makes the next check fail.
    ///
    /// A later call of [`Lease::end_unless_checked`] can end the lease sooner, because the node
    /// releases it as soon as that watchdog expires.
    ///
    /// Use this to plan, such as whether to start a job, and still check before each step. New
    /// renewals extend the lease.
    pub fn good_for(&self) -> Duration {
        self.good_for
    }
}

impl fmt::Display for Permit<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ms = self.good_for().as_millis();
        write!(f, "lease \"{}\" with token {}, good for {ms} ms", self.lease(), self.token())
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
    fn new(node: Node, mut holders: watch::Receiver<Option<Holder>>) -> Self {
        // The first call of `next` must return the present holder without waiting.
        holders.mark_changed();
        Self { node, holders }
    }

    /// The holder at this moment. `None` if the lease is free, if the node has no view yet, or if
    /// it has stopped.
    pub fn current(&self) -> Option<Holder> {
        self.holders.borrow().clone()
    }

    /// Returns the holder: at once the first time, and afterwards when the holder, its token, its
    /// address, its metadata or [`has_ended`](Holder::has_ended) has changed. A slow reader misses
    /// only the states in between.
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
