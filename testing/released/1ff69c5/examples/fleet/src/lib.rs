//! Runs child processes for examples and measurements: starts them, tells them what to do, reads what they print, pauses and kills
//! them, and leaves none behind.
//!
//! A [`Fleet`] has a place for each process, in which one can follow another. A [`Process`] alone does for a helper that is only to
//! end in time. Nothing here knows what the processes are, or what their lines mean.
//!
//! Processes end with this one in three ways. Dropping a [`Fleet`] or a [`Process`] kills them. [`interrupt`] makes signals end this
//! program in order, so that it drops them. And processes that call [`die_with_parent`] end even if this one is killed.

mod fleet;
pub mod interrupt;
mod parent;
mod process;
#[cfg(all(test, unix))]
mod tests;

pub use fleet::{Fleet, Heard, State};
pub use parent::die_with_parent;
pub use process::{Printed, Process};

use std::net::{SocketAddr, UdpSocket};

use anyhow::Context as _;

/// Finds `count` free UDP addresses on loopback.
///
/// # Errors
///
/// The system has no more sockets for this process.
pub fn free_addrs(count: usize) -> anyhow::Result<Vec<SocketAddr>> {
    // All sockets are open at the same time, so that the addresses differ.
    let sockets: Result<Vec<_>, _> = (0..count).map(|_| UdpSocket::bind("127.0.0.1:0")).collect();
    let addrs = sockets.and_then(|sockets| sockets.iter().map(UdpSocket::local_addr).collect());
    addrs.context("cannot find free ports on loopback")
}
