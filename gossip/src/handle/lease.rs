//! Holding a lease.

use std::fmt;
use std::time::Duration;

use crate::driver::leases::Owned;
use crate::driver::shared_status::LeaseCell;
use crate::{Epoch, GenesisId, LeaseName};

/// A lease that a majority of voters has granted to this process. Made by [`Node::acquire`](crate::Node::acquire).
///
/// The lease ends by itself, at the first moment at which this node's own clocks say that no majority vouches for the
/// node any more. It never comes back: [`acquire`](crate::Node::acquire) it again, and get a higher token.
///
/// A process may be paused for any length of time between checking the lease and acting on it. So **check the lease at
/// the moment of use, and let the resource check the token as well**: the crate `fencing-gate` does that. Where clocks
/// stop while the host sleeps, the check of the token is the only protection ([platforms](crate#platforms)).
///
/// Dropping the lease gives it back, in the background. A lease does not keep the node running.
///
/// ```no_run
/// # async fn example(node: gossip::Node) -> Result<(), Box<dyn std::error::Error>> {
/// let lease = node.acquire("orders/leader").await?;
/// loop {
///     // Asked anew each time: an answer is good for now only.
///     let Ok(permit) = lease.check() else { break };
///     write(permit.genesis().0, permit.lease().as_str(), permit.token().get()).await;
/// }
/// println!("no longer the leader: step down");
/// # Ok(())
/// # }
/// # async fn write(_: u64, _: &str, _: u64) {}
/// ```
#[derive(Debug)]
#[must_use = "dropping it gives the lease back"]
pub struct Lease {
    owned: Owned,
}

/// Permission to act, as of now.
///
/// It borrows the lease, and is not to be kept: check the lease again before the next thing that you do.
#[derive(Debug)]
#[must_use = "it says what to show to the resource"]
pub struct Permit<'a> {
    grip: &'a LeaseCell,
    good_for: Duration,
}

/// The lease is over, and does not come back.
#[derive(Clone, PartialEq, Eq, thiserror::Error)]
#[error("lease \"{lease}\" with token {token} is over: step down; acquire it again, and get a higher token")]
pub struct Expired {
    /// The name of the lease.
    pub lease: LeaseName,
    /// The token of the lease, which must not be used any more.
    pub token: Epoch,
}

crate::error::shown_as_messages!(Expired);

impl Lease {
    pub(super) fn new(owned: Owned) -> Self {
        Self { owned }
    }

    /// Checks whether the lease is held at this very moment.
    ///
    /// The check reads this node's clocks and compares them with what the voters have promised. It asks no other node,
    /// and remembers nothing except the end of the lease.
    ///
    /// It takes no time from its caller on purpose. A time that was read before a pause would allow an action after the
    /// end of the lease.
    ///
    /// # Errors
    ///
    /// [`Expired`] once the lease is over, for whatever reason, and from then on always.
    pub fn check(&self) -> Result<Permit<'_>, Expired> {
        let grip = self.owned.grip();
        grip.check().map(|good_for| Permit { grip, good_for }).ok_or_else(|| self.over())
    }

    /// From now on, gives the lease back if [`check`](Self::check) is not called for as long as `within`.
    ///
    /// A node that was started with [`start_on_thread`](crate::Builder::start_on_thread) keeps its leases whatever the rest of the process
    /// does. If that hangs for good, nobody leads. With this call, somebody else can take over: the lease ends as if it had been
    /// released, the next `check` fails, and the log says `gossip.lease_neglected`.
    ///
    /// Choose a time that is well above the longest one between two checks while all is well. A later call sets another time, and
    /// [`Duration::MAX`] none.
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

    fn over(&self) -> Expired {
        Expired { lease: self.name().clone(), token: self.token() }
    }

    /// Waits until the lease is over.
    ///
    /// The call can return only when this process runs, which may be long after the end. Use [`check`](Self::check)
    /// before you act.
    ///
    /// # Cancel safety
    ///
    /// Cancel safe: once the lease is over, every later call says so.
    pub async fn expired(&self) -> Expired {
        self.owned.grip().ended().await;
        self.over()
    }

    /// The fencing token of the lease, higher than any token that was granted before.
    pub fn token(&self) -> Epoch {
        self.owned.grip().token()
    }

    /// The name of the lease.
    pub fn name(&self) -> &LeaseName {
        self.owned.grip().lease()
    }

    /// The history in which the token counts.
    pub fn genesis(&self) -> GenesisId {
        self.owned.grip().genesis()
    }

    /// Gives the lease back, and waits until the node knows.
    ///
    /// Finish what you do under the lease first: the next holder may begin a few milliseconds later.
    ///
    /// The handle is dead before anybody hears of it. When the call returns, the node has been told to give the lease
    /// back, and others can have the lease as soon as that has been decided. If the node's disk hangs, the node does
    /// not ask the voters until the disk answers.
    ///
    /// Dropping the lease does the same, but does not wait. If the node has stopped, the lease is over anyway.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future, the lease is given back all the same.
    pub async fn release(self) {
        self.owned.release().await;
    }
}

impl Permit<'_> {
    /// The fencing token to show to the resource.
    pub fn token(&self) -> Epoch {
        self.grip.token()
    }

    /// The history in which the token counts. Show it to the resource too.
    pub fn genesis(&self) -> GenesisId {
        self.grip.genesis()
    }

    /// The name of the lease that the permit is for.
    pub fn lease(&self) -> &LeaseName {
        self.grip.lease()
    }

    /// How long the lease is still held, even if no voter is heard any more. It counts from the check. Only this node ends the
    /// lease earlier: when it is given back, or if a wrong clock is to end it ([`OnWrongClock`](crate::OnWrongClock)).
    ///
    /// Use this for planning, for example to decide whether a job is worth beginning, and check the lease again before
    /// each step that needs it. While the voters are heard, the lease goes on for longer.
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
