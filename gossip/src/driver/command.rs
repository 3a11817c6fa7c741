//! The commands that handles send to the task, and their replies.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use super::error::{KeyFileError, StartError};
use super::feeds;
use super::handover::Handover;
use super::joining;
use super::level_waits;
use super::seed_parsing::Seed;
use super::shared_status::LeaseCell;
use crate::NodeId;
use crate::core::driver_api::{Denial, Entry, Keys, LeaseName};
use crate::core::{Node as Core, Now};
use crate::error::SetError;
use crate::input_error::CommandError;

/// A closure to run on the core.
pub(crate) type Call = Box<dyn FnOnce(&mut Core, Now) + Send>;

/// What a handle asks the task to do.
pub(crate) enum Command {
    /// Run this on the core, with the current time.
    Call(Call),
    /// The same for a write of key/value state, which waits while the task is busy.
    Write(Call),
    /// Request a lease until it is granted or the caller stops waiting.
    Acquire(LeaseName, LeaseReply),
    /// Release a lease, or withdraw the request for it.
    Release(LeaseName, oneshot::Sender<Result<bool, CommandError>>),
    /// Make the node ready for this long, and say whether its metadata has changed.
    ReadyFor(Duration, oneshot::Sender<Result<bool, SetError>>),
    /// The seeds resolve to other addresses now. The task reads them itself, because the seeds may
    /// be replaced while this waits in the queue.
    SeedsResolved,
    /// Replace the seeds.
    SetSeeds(Vec<Seed>, oneshot::Sender<Result<(), StartError>>),
    /// Wake the task, because a lease handle has changed.
    Reconcile,
    /// Reply once what the earlier commands have caused, and the release of this lease, no longer
    /// depend on this process.
    AwaitSent(Option<LeaseName>, oneshot::Sender<()>),
    /// End all leases, and then leave the cluster.
    Leave,
    /// A request about keys.
    Keys(KeyRequest),
    /// A request about pools or watches on lease holders.
    Feeds(feeds::Request),
    /// Reply once a suspicion level has reached a threshold.
    WaitForLevel(level_waits::Request),
    /// Reply when an incarnation has ended.
    WaitForEnd(super::end_waits::Request),
    /// Reply whether an incarnation has been replaced, once that is known.
    IsReplaced(joining::Question),
    /// Announce a pause of this length, and stop so that another process can continue.
    HandOver(Duration, oneshot::Sender<Option<Handover>>),
    /// Return the leases inherited from the previous process.
    Inherited(oneshot::Sender<Vec<OwnedLease>>),
    /// Stop immediately. `Handles::shutdown` signals the same while the task is not reading
    /// commands.
    Shutdown,
}

/// The owner's end of a granted lease. Dropping it releases the lease.
#[derive(Debug)]
pub(crate) struct OwnedLease {
    pub(super) cell: Arc<LeaseCell>,
    /// Weak, because a lease does not keep the node running.
    pub(super) commands: mpsc::WeakSender<Command>,
}

impl OwnedLease {
    pub(crate) fn cell(&self) -> &LeaseCell {
        &self.cell
    }

    /// From now on, releases the lease if its owner does not check it at least once every `within`.
    pub(crate) fn end_unless_checked(&self, within: Duration) {
        self.cell.end_unless_checked(within);
        self.wake_task();
    }

    /// Wakes the task to reconcile the handles. If the queue is full, the task is about to run and
    /// does so anyway.
    fn wake_task(&self) {
        if let Some(commands) = self.commands.upgrade() {
            _ = commands.try_send(Command::Reconcile);
        }
    }

    /// Invalidates the handle immediately, and returns once the release has been sent.
    pub(crate) async fn release(self) {
        self.cell.finish();
        if let Some(commands) = self.commands.upgrade() {
            // No reply means that the task has ended, and all leases with it.
            let lease = Some(self.cell.lease().clone());
            _ = ask(&commands, |done| Command::AwaitSent(lease, done)).await;
        }
    }
}

impl Drop for OwnedLease {
    fn drop(&mut self) {
        self.cell.finish();
        self.wake_task();
    }
}

/// Why a lease was not granted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AcquireError {
    /// This node already holds or requests the lease.
    Busy,
    /// This node has too many leases.
    TooMany,
    /// A voter has refused the request.
    Denied(Denial),
    /// The lease was released by name before it was granted.
    Released,
    /// The node has left.
    Command(CommandError),
}

pub(crate) type LeaseReply = oneshot::Sender<Result<OwnedLease, AcquireError>>;

/// The result of reading the key file.
pub(crate) type KeyFileResult = Result<Keys, KeyFileError>;

/// The reply to a reload: whether the key file was accepted.
pub(crate) type ReloadReply = oneshot::Sender<Result<(), KeyFileError>>;

/// A request from a handle or from the key file's reader.
#[derive(Debug)]
pub(crate) enum KeyRequest {
    /// Report which members use which key.
    InUse(oneshot::Sender<Option<KeysInUse>>),
    /// Read the file now.
    Reload(ReloadReply),
    /// Apply what was read, and reply if a handle requested the reload.
    Apply(KeyFileResult, Option<ReloadReply>),
}

/// A node's keys, and the members that use each. See [`Node::keys`](crate::Node::keys).
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct KeysInUse {
    /// The node's key list, newest first. Each entry has the members whose latest datagram to this
    /// node used it. A removed entry is listed last for as long as that is true of any member.
    pub entries: Vec<(Entry, Vec<NodeId>)>,
    /// Members whose current incarnation has sent nothing to this node's current incarnation.
    pub unheard: Vec<NodeId>,
    /// Why the current key file was rejected. The node keeps its previous list.
    pub problem: Option<KeyFileError>,
}

/// Sends a command to the task, and waits for the answer. `None` means that the task has ended, or
/// is about to.
pub(crate) async fn ask<R>(
    commands: &mpsc::Sender<Command>,
    command: impl FnOnce(oneshot::Sender<R>) -> Command,
) -> Option<R> {
    let (answer, answered) = oneshot::channel();
    commands.send(command(answer)).await.ok()?;
    wait(commands, answered).await
}

/// Waits for a reply until the channel closes. A command sent while the task ends may stay in the
/// channel until the last sender is dropped, so waiting only for the reply could hang.
async fn wait<R>(
    commands: &mpsc::Sender<Command>,
    mut answered: oneshot::Receiver<R>,
) -> Option<R> {
    tokio::select! {
        biased;
        answer = &mut answered => answer.ok(),
        // The reply may have arrived just before the channel closed.
        () = commands.closed() => answered.try_recv().ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The task may close the channel after a handle has reserved a slot, but before it has sent
    /// its command.
    #[tokio::test]
    async fn a_command_sent_while_the_task_ends_does_not_hang() {
        let (commands, read) = mpsc::channel(1);
        let place = commands.reserve().await.expect("open");
        drop(read);
        let (answer, answered) = oneshot::channel();
        place.send(Command::AwaitSent(None, answer));
        let waited = tokio::time::timeout(Duration::from_secs(5), wait(&commands, answered)).await;
        assert_eq!(waited, Ok(None));
    }

    #[tokio::test]
    async fn an_answer_counts_even_if_the_task_has_ended_since() {
        let (commands, mut read) = mpsc::channel(1);
        let task = async {
            if let Some(Command::AwaitSent(None, done)) = read.recv().await {
                done.send(()).expect("somebody waits");
            }
            drop(read);
        };
        let (answer, ()) =
            tokio::join!(ask(&commands, |done| Command::AwaitSent(None, done)), task);
        assert_eq!(answer, Some(()));
    }
}
