//! Holding a lease.

use std::fmt;
use std::time::Duration;

use crate::core::view::{ClusterId, Epoch, LeaseName};
use crate::driver::command::OwnedLease;
use crate::driver::shared_status::LeaseCell;

/// A lease that a majority of the voters has granted to this process. Created by [`Node::acquire`](crate::Node::acquire).
///
/// The lease expires as soon as this node's own clocks show that it no longer has vouchers from a majority. Expiry is final:
/// [`acquire`](crate::Node::acquire) the lease again to get a higher token.
///
/// A process may be paused for any time between a check and an action. So **check the lease at the moment of use, and have the
/// resource check the token too**, for example with the crate `fencing-gate`. Where clocks stop while the host sleeps, the token
/// check is the only protection ([platforms](crate#platforms)).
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

/// Proof that the lease was held at the last check. Do not keep it: check the lease again before each action.
#[derive(Debug)]
#[must_use = "it carries the token to present to the resource"]
pub struct Permit<'a> {
    cell: &'a LeaseCell,
    good_for: Duration,
}

/// The lease has ended permanently.
#[derive(Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "lease \"{lease}\" with token {token} has ended: step down; acquire it again, and get a higher token"
)]
pub struct Expired {
    /// The name of the lease.
    pub lease: LeaseName,
    /// The lease's fencing token, which must no longer be used.
    pub token: Epoch,
}

crate::input_error::shown_as_messages!(Expired);

impl Lease {
    pub(super) fn new(owned: OwnedLease) -> Self {
        Self { owned }
    }

    /// Checks whether the lease is held right now, by comparing this node's clocks with the expiry of its vouchers.
    ///
    /// The check contacts no other node, and records only that the lease has ended. It reads the clocks itself, because a time
    /// that the caller read before a pause could permit an action after the lease has expired.
    ///
    /// # Errors
    ///
    /// [`Expired`] once the lease has ended, for any reason, and on every later call.
    pub fn check(&self) -> Result<Permit<'_>, Expired> {
        let cell = self.owned.cell();
        cell.check().map(|good_for| Permit { cell, good_for }).ok_or_else(|| self.expired_error())
    }

    /// From now on, releases the lease if [`check`](Self::check) is not called at least once every `within`.
    ///
    /// A node on [its own thread](crate::Builder::start_on_thread) keeps its leases even if the application hangs. This watchdog
    /// lets another node take over: the lease is released, the next `check` fails, and the node logs `gossip.lease_neglected`.
    ///
    /// Choose a time well above the longest normal gap between checks. A later call replaces it; [`Duration::MAX`] disables it.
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
        Expired { lease: self.name().clone(), token: self.token() }
    }

    /// Waits until the lease has ended. This is cancel safe.
    ///
    /// If the process is paused, the call may return long after the end, so use [`check`](Self::check) before you act.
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

    /// Releases the lease. Finish all work under it first, because the next holder may start a few milliseconds later.
    ///
    /// The lease becomes invalid locally before any other node is told. The call returns once the node has the request, and other
    /// nodes can acquire the lease once the voters have decided. If the node's disk hangs, the request waits for the disk.
    ///
    /// Dropping the lease or this future also releases it, without waiting. If the node has stopped, the lease has already ended.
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

    /// How long after the check the lease remains valid even if no further voucher arrives. Only this node can end it earlier, by
    /// releasing it or because of a wrong clock ([`OnWrongClock`](crate::clock::OnWrongClock)).
    ///
    /// Use this to plan, such as whether to start a job, and still check before each step. New vouchers extend the lease.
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
