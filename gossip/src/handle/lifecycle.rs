//! Waiting for a node to join, and stopping it.

use super::{Builder, Node};
use crate::driver::Command;
use crate::driver::contact::MemberContact;
use crate::error::{StopReason, Stopped};

/// # Starting and stopping
impl Node {
    /// Returns a builder for a node called `name` in the cluster called `cluster`.
    ///
    /// Both names have 1 to 64 bytes. The node's name must be unique in the cluster and stay the
    /// same across restarts.
    pub fn builder(cluster: impl Into<String>, name: impl Into<String>) -> Builder {
        Builder::new(cluster.into(), name.into())
    }

    /// Waits until the node has synchronised its member list with another node, or knows that it is
    /// the first.
    ///
    /// The call then waits up to ten heartbeat intervals for a first heartbeat from each neighbour.
    /// On a healthy network, a [`pool`](Self::pool) is therefore complete when it returns.
    /// [`Event::Ready`](crate::Event::Ready) does not wait for these heartbeats.
    ///
    /// Only the first seed in the list may start alone, so that a single replica can serve. It does
    /// so after 3 s without a sign of another node, or after 30 s if it has heard one or [was in a
    /// cluster](Builder::was_in_cluster), unless it has a store or has stored a decision of the
    /// voters. It keeps trying its seeds. A node whose only seed is itself always ends its wait,
    /// and a node without seeds is ready at once.
    ///
    /// Any other node waits forever if no seed replies, so use a timeout. The call covers only the
    /// first incarnation: after a rejoin it returns at once, whereas
    /// [`Event::Ready`](crate::Event::Ready) is emitted in every incarnation.
    pub async fn ready(&self) -> Result<(), Stopped> {
        let mut status = self.shared.status.clone();
        match status.wait_for(|s| s.contact.is_ready() || s.stopped.is_some()).await {
            Ok(status) if status.contact.is_ready() => Ok(()),
            _ => Err(self.why_stopped()),
        }
    }

    /// Whether this node has reached its cluster, or had no seeds and was [`ready`](Self::ready) at
    /// once.
    ///
    /// It is false on a node that has started alone, because its cluster may exist elsewhere. It
    /// becomes true when that node meets another member or is in quorum, and then stays true.
    pub fn has_joined(&self) -> bool {
        self.shared.status.borrow().contact == MemberContact::Joined
    }

    /// Leaves the cluster gracefully and stops the node, so that the other nodes do not suspect it.
    ///
    /// The node leaves in four steps, each of which gives up after
    /// [`leave_timeout`](crate::ConfigBuilder::leave_timeout):
    ///
    /// 1. It ends its leases, so that [`Lease::check`](crate::lease::Lease::check) fails. It
    ///    releases each of them once its handle is dropped or its last permit has ended, because
    ///    work may rely on that permit. This step waits for a permit that ends within 10 s, even
    ///    beyond the timeout. A lease with a longer permit expires as after a crash. To avoid both,
    ///    release or drop your leases first.
    /// 2. It hands its key/value [state](crate::state) to its neighbours. If it cannot, it reports
    ///    [`Event::StateNotHandedOver`](crate::Event::StateNotHandedOver), and still leaves.
    /// 3. It asks the voters to record that it has left, unless most of them are gone. A node that
    ///    is itself a voter remains one until it is replaced, so its verdict becomes `Undecided`,
    ///    not `Left`.
    /// 4. It notifies the other nodes, and waits until at least half of them have acknowledged. The
    ///    result says how many were notified and how many acknowledged.
    ///
    /// Finally, the call waits for any write to the data directory that is in progress. This wait
    /// has no limit, so use a timeout if the disk may hang.
    ///
    /// With a [store](crate::store) or [`auto_voters`](crate::ConfigBuilder::auto_voters), a voter
    /// first hands its vote to another member, which takes at most eight lease lengths more. If it
    /// cannot, it reports [`Event::VoteNotHandedOver`](crate::Event::VoteNotHandedOver), and still
    /// leaves.
    ///
    /// A second call waits for the same leave. Dropping the future does not cancel it.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node stops, or had already stopped, for another reason.
    pub async fn leave(&self) -> Result<LeaveOutcome, Stopped> {
        // This fails only if the node has stopped, which the next line reports.
        _ = self.shared.commands.send(Command::Leave).await;
        match self.stopped().await {
            StopReason::Left { acknowledged, notified: told } => {
                Ok(LeaveOutcome { acknowledged, notified: told })
            }
            other => Err(Stopped(other)),
        }
    }

    /// Stops the node immediately without notifying the other nodes, which see a crash.
    ///
    /// The call returns once the socket is closed and then the data directory is unlocked.
    /// Unlocking waits, without a limit, for any write that is in progress or that stopping
    /// requires.
    pub async fn shutdown(&self) -> StopReason {
        // The flag reaches the task even while it reads no commands, as during a rejoin. The
        // command wakes it otherwise.
        self.shared.shutdown.send_replace(true);
        // Sending fails only if the task has ended.
        _ = self.shared.commands.send(Command::Shutdown).await;
        self.stopped().await
    }

    /// Waits until the node has stopped, and returns the reason. By then its socket is closed and
    /// its storage is unlocked.
    pub async fn stopped(&self) -> StopReason {
        let mut status = self.shared.status.clone();
        // This fails if the task has ended without stating a reason, which `why_stopped` covers.
        _ = status.wait_for(|s| s.stopped.is_some()).await;
        self.why_stopped().0
    }
}

/// The result of a graceful leave.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LeaveOutcome {
    /// How many nodes acknowledged the leave.
    pub acknowledged: usize,
    /// How many nodes were notified.
    pub notified: usize,
}
