//! The relay: the process that the user started. It stands in for the command.

use std::io;
use std::process::ExitCode;

use rustix::process::{Signal, WaitStatus};

use super::log::Log;
use super::process_tree::{self, ProcessTree};
use super::signals::{self, Mask, Signals};
use super::start::{Context, Role, cannot_guard};
use crate::failure::Failure;

pub(super) async fn run() -> Result<ExitCode, Failure> {
    process_tree::check_proc().map_err(cannot_guard())?;
    let (status, interrupted) = relay().await.map_err(cannot_guard())?;
    if status.signaled() {
        Log::default().write("a guard of the command was killed, so the command is killed too");
    }
    let status = process_tree::exit_status(status);
    if interrupted && status == signals::exit_status(Signal::INT) {
        // After Ctrl-C, a shell abandons its loop or script only if the command has died of the signal.
        signals::raise_interrupt();
    }
    Ok(status.into())
}

/// Forwards signals until the outer guard has ended. Returns how it ended, and whether the terminal has sent SIGINT.
async fn relay() -> io::Result<(WaitStatus, bool)> {
    let mask = Mask::current()?;
    let mut signals = Signals::listen()?;
    let (mut tree, pipe) =
        ProcessTree::start_guard(|pipe| Context::new(Role::Outer { pipe }, mask).command())?;
    let mut interrupted = false;
    loop {
        tree.reap()?;
        if let Some(status) = tree.status() {
            return Ok((status, interrupted));
        }
        tree.wake();
        if let Some(received) = signals.next().await? {
            interrupted |= received.signal == Signal::INT && received.sender == signals::KERNEL;
            pipe.send(received);
        }
    }
}
