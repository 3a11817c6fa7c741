//! Support for the self-checking demos: `leader`, `fencing` and `cluster --tour`.
//!
//! Such a program starts copies of itself as child processes in other roles. It sends them
//! commands, injects faults, checks their output, and kills them before it exits.

mod cast;
mod checks;
mod member;

pub use cast::Cast;
pub use checks::{Checks, say};
pub use member::Member;

use std::future::Future;
use std::process::ExitCode;

use anyhow::Context;
use fleet::interrupt::Interrupted;

/// Runs a role to completion on a single-threaded runtime.
///
/// # Errors
///
/// The role fails, or the tokio runtime cannot be started.
pub fn perform(role: impl Future<Output = anyhow::Result<()>>) -> anyhow::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.context("cannot start the tokio runtime")?;
    let outcome = runtime.block_on(role);
    // The thread that reads standard input cannot be interrupted. Do not wait for it.
    runtime.shutdown_background();
    outcome
}

/// The exit status of a demo: 0 if all checks passed, 1 if not or after an error, 130 after a
/// signal.
pub fn exit_status(outcome: anyhow::Result<bool>) -> ExitCode {
    match outcome {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) if error.is::<Interrupted>() => ExitCode::from(130),
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}
