//! What handles ask of the task, and how they wait for the answer.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use super::handover::Handover;
use super::leases::{Answer, Owned};
use super::{encryption, feeds};
use crate::core::Node as Core;
use crate::{CommandError, LeaseName, Now};

/// A question to the core.
pub(crate) type Call = Box<dyn FnOnce(&mut Core, Now) + Send>;

/// What a handle asks the task to do.
pub(crate) enum Command {
    /// Run this on the core, with a reading of the clocks.
    Call(Call),
    /// Ask for a lease until it is granted, or until nobody waits for the answer any more.
    Acquire(LeaseName, Answer),
    /// Give a lease back, or stop asking for it.
    Release(LeaseName, oneshot::Sender<Result<bool, CommandError>>),
    /// Call these addresses, to which the names of the seeds have just been resolved.
    Seeds(Vec<SocketAddr>),
    /// Look at the handles of leases, because one has died, and say when that is done.
    Settle(Option<oneshot::Sender<()>>),
    /// Something about keys.
    Keys(encryption::Ask),
    /// Something about pools or watches on lease holders.
    Feeds(feeds::Request),
    /// Announce a pause of this length, and stop so that another process can continue.
    HandOver(Duration, oneshot::Sender<Option<Handover>>),
    /// Hand out the leases that were taken over from the previous process.
    Inherited(oneshot::Sender<Vec<Owned>>),
    /// Stop at once. `Handles::ending` says the same at times when commands are not read.
    Shutdown,
}

/// Sends a command to the task, and waits for the answer. `None` means that the task has ended, or is about to.
pub(crate) async fn ask<R>(
    commands: &mpsc::Sender<Command>,
    command: impl FnOnce(oneshot::Sender<R>) -> Command,
) -> Option<R> {
    let (answer, answered) = oneshot::channel();
    commands.send(command(answer)).await.ok()?;
    wait(commands, answered).await
}

/// Waits for an answer for as long as the task listens. A command that was sent while the task ended may stay in the channel
/// until the last sender is gone, so its answer alone would be waited for for ever.
async fn wait<R>(commands: &mpsc::Sender<Command>, mut answered: oneshot::Receiver<R>) -> Option<R> {
    tokio::select! {
        biased;
        answer = &mut answered => answer.ok(),
        // The answer may have come right before the end.
        () = commands.closed() => answered.try_recv().ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The task may close the channel between the moment at which a handle gets a place in it and the moment at which its
    /// command is there.
    #[tokio::test]
    async fn a_command_that_nobody_will_read_is_not_waited_for() {
        let (commands, read) = mpsc::channel(1);
        let place = commands.reserve().await.expect("open");
        drop(read);
        let (answer, answered) = oneshot::channel();
        place.send(Command::Settle(Some(answer)));
        let waited = tokio::time::timeout(Duration::from_secs(5), wait(&commands, answered)).await;
        assert_eq!(waited, Ok(None));
    }

    #[tokio::test]
    async fn an_answer_counts_even_if_the_task_has_ended_since() {
        let (commands, mut read) = mpsc::channel(1);
        let task = async {
            if let Some(Command::Settle(Some(done))) = read.recv().await {
                done.send(()).expect("somebody waits");
            }
            drop(read);
        };
        let (answer, ()) = tokio::join!(ask(&commands, |done| Command::Settle(Some(done))), task);
        assert_eq!(answer, Some(()));
    }
}
