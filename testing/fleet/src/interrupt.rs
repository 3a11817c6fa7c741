//! Handles Ctrl-C, SIGTERM and SIGHUP, so that everything that was started or created is cleaned
//! up.
//!
//! A signal only sets a flag. Every wait of a [`Fleet`](crate::Fleet) then returns at once, so that
//! the program can return from `main` and run its destructors.

use std::error::Error;
use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::Context as _;

static HAPPENED: AtomicBool = AtomicBool::new(false);

/// Makes signals set the flag instead of ending this process.
///
/// # Errors
///
/// A handler is already installed, or the system rejects it.
pub fn listen() -> anyhow::Result<()> {
    ctrlc::set_handler(|| HAPPENED.store(true, Ordering::Relaxed))
        .context("cannot listen for signals")
}

/// Makes signals end this process at once, with status 130: for a program that has nothing to clean
/// up.
///
/// # Errors
///
/// A handler is already installed, or the system rejects it.
pub fn exit() -> anyhow::Result<()> {
    ctrlc::set_handler(|| std::process::exit(130)).context("cannot listen for signals")
}

/// Whether a signal has arrived.
pub fn happened() -> bool {
    HAPPENED.load(Ordering::Relaxed)
}

/// Returns an error if a signal has arrived, so that callers can stop with `?`.
///
/// # Errors
///
/// [`Interrupted`], by which the caller at the top can tell a signal from a failure.
pub fn check() -> Result<(), Interrupted> {
    if happened() { Err(Interrupted) } else { Ok(()) }
}

/// A signal has asked this program to end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Interrupted;

impl fmt::Display for Interrupted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("interrupted by a signal")
    }
}

impl Error for Interrupted {}
