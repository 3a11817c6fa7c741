//! The relay: the process that the user started. It stands in for the command.

use std::io;
use std::process::ExitCode;

use rustix::process::{Signal, WaitStatus};

use super::again::Losses;
use super::args::Task;
use super::log::Log;
use super::process_tree::{self, ProcessTree};
use super::signals::{self, Signals};
use super::start::{Context, Role, cannot_guard};
use crate::failure::Failure;
use crate::signal_mask::Mask;

pub(super) async fn run(task: &Task) -> Result<ExitCode, Failure> {
    process_tree::check_proc().map_err(cannot_guard())?;
    let (status, interrupted) = relay(task.again).await.map_err(cannot_guard())?;
    if status.signaled() {
        Log::default().write("a guard of the command was killed, so the command is killed too");
    }
    let status = process_tree::exit_status(status);
    if interrupted && status == signals::exit_status(Signal::INT) {
        // After Ctrl-C, a shell abandons its loop or script only if the command has died of the
        // signal.
        signals::raise_interrupt();
    }
    Ok(status.into())
}

/// Forwards signals until the last outer guard has ended. Returns how it ended, and whether the
/// terminal has sent SIGINT.
async fn relay(again: bool) -> io::Result<(WaitStatus, bool)> {
    let mask = Mask::current()?;
    let mut signals = Signals::listen()?;
    let mut losses = again.then(Losses::open).transpose()?;
    let (mut is_repeat, mut interrupted, mut asked_to_end) = (false, false, false);
    loop {
        let context = |pipe| {
            Context::new(Role::Outer { pipe }, mask, losses.as_ref().map(Losses::fd), is_repeat)
        };
        let (mut tree, pipe) = ProcessTree::start_guard(|pipe| context(pipe).command())?;
        let status = loop {
            tree.reap()?;
            if let Some(status) = tree.status() {
                break status;
            }
            tree.wake();
            if let Some(received) = signals.next().await? {
                interrupted |= received.signal == Signal::INT && received.sender == signals::KERNEL;
                asked_to_end |=
                    [Signal::TERM, Signal::INT, Signal::QUIT].contains(&received.signal);
                pipe.send(received);
            }
        };
        // A command that is shutting down can still lose its lease, and must not come back then.
        if asked_to_end || status.signaled() || !losses.as_mut().is_some_and(Losses::take) {
            return Ok((status, interrupted));
        }
        is_repeat = true;
    }
}
