//! For stories that check themselves: `leader`, `fencing` and the tour of `cluster`.
//!
//! Such a program starts itself several times, in other roles. It tells these processes what to do, breaks them, checks what they
//! print, and leaves none behind.

mod cast;
mod checks;
mod member;

pub use cast::Cast;
pub use checks::{Checks, say};
pub use member::Member;

use std::future::Future;
use std::process::ExitCode;

use anyhow::Context;
use crate::fleet::interrupt::Interrupted;

/// Plays a role in this process, until it is over.
///
/// # Errors
///
/// Those of the role, or tokio does not start.
pub fn perform(role: impl Future<Output = anyhow::Result<()>>) -> anyhow::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.context("cannot start the tokio runtime")?;
    let outcome = runtime.block_on(role);
    // The thread that reads standard input cannot be interrupted. Do not wait for it.
    runtime.shutdown_background();
    outcome
}

/// The exit status of a story: 0 if all checks passed, 1 if not or after an error, 130 after a signal.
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
