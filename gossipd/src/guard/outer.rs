//! The outer guard: kills what is left if the inner guard dies, and marks the signals that went to
//! the whole process group.

use std::collections::BTreeMap;
use std::io;
use std::os::fd::RawFd;
use std::process::ExitCode;

use rustix::process::WaitStatus;
use tokio::time::sleep;

use super::args::Task;
use super::log::Log;
use super::pipe::Receiver;
use super::process_tree::{self, KILL_INTERVAL, ProcessTree};
use super::session;
use super::signals::{Received, Signals};
use super::start::{self, Context, Role, cannot_guard};
use crate::failure::Failure;

pub(super) async fn run(task: &Task, context: &Context, pipe: RawFd) -> Result<ExitCode, Failure> {
    let status = guard(context, pipe).await.map_err(cannot_guard())?;
    if status.is_some_and(WaitStatus::signaled) {
        // No process is left. If the agent does not learn that, it waits until the lease has
        // expired.
        session::release(task, &context.id).await;
        Log::default().write("a guard of the command was killed, so the command was killed too");
    }
    Ok(status.map_or(1, process_tree::exit_status).into())
}

/// Starts the inner guard, and returns how it has ended once no process is left.
async fn guard(context: &Context, pipe: RawFd) -> io::Result<Option<WaitStatus>> {
    start::become_guard()?;
    let (mut signals, mut from_relay) = (Signals::listen()?, Receiver::inherit(pipe)?);
    let (mut tree, to_inner) =
        ProcessTree::start_guard(|pipe| context.with(Role::Inner { pipe }).command())?;
    let mut to_inner = Some(to_inner);
    // The last sender of each signal that this process has received, and the relay has not reported
    // yet.
    let mut senders = BTreeMap::new();
    while tree.reap()? {
        tree.wake();
        let ended = tree.status().is_some();
        if ended {
            tree.kill_all();
        }
        tokio::select! {
            own = signals.next() => senders.extend(
                own?.map(|own| (own.signal.as_raw(), own.sender))
            ),
            reported = from_relay.next(), if to_inner.is_some() => match (reported, &to_inner) {
                (Some(reported), Some(to_inner)) => {
                    // Linux signals the youngest member of a group first, so this process has its
                    // copy by now.
                    while let Some(own) = signals.try_next()? {
                        senders.insert(own.signal.as_raw(), own.sender);
                    }
                    let to_group = senders.remove(&reported.signal.as_raw()) == Some(reported.sender);
                    to_inner.send(Received { to_group, ..reported });
                }
                // The relay has died. The inner guard kills the command when its pipe closes.
                _ => to_inner = None,
            },
            () = sleep(KILL_INTERVAL), if ended => {}
        }
    }
    Ok(tree.status())
}
