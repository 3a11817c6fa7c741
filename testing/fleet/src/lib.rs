//! Runs child processes for examples and benchmarks: starts them, sends them commands, reads their
//! output, pauses and kills them, and leaves none running.
//!
//! A [`Fleet`] has one slot (`place`) per process, which a restarted process reuses. A single
//! [`Process`] is enough for a helper that only has to be cleaned up. This crate does not interpret
//! the processes' output.
//!
//! Three mechanisms stop the children when this program exits. Dropping a [`Fleet`] or a
//! [`Process`] kills them. [`interrupt`] turns signals into an orderly exit, which drops them.
//! Children that call [`die_with_parent`] exit even if this program is killed.

mod fleet;
pub mod interrupt;
pub mod netns;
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
/// This process cannot open enough sockets.
pub fn free_addrs(count: usize) -> anyhow::Result<Vec<SocketAddr>> {
    // All sockets are open at the same time, so that the addresses differ.
    let sockets: Result<Vec<_>, _> = (0..count).map(|_| UdpSocket::bind("127.0.0.1:0")).collect();
    let addrs = sockets.and_then(|sockets| sockets.iter().map(UdpSocket::local_addr).collect());
    addrs.context("cannot find free ports on loopback")
}
