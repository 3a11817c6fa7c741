//! Watches a file descriptor for one thing: that there is something to read.

use std::io;
use std::os::fd::AsRawFd;

use tokio::io::Interest;
use tokio::io::unix::AsyncFd;

/// Has the tokio runtime watch the descriptor. Call this inside a runtime, and only with a value whose descriptor stays
/// open for as long as the value lives. All descriptors that the standard library owns do.
#[allow(
    deprecated,
    reason = "its successor is unsafe for types that may close early, which none given here does"
)]
pub(crate) fn watch<T: AsRawFd>(descriptor: T) -> io::Result<AsyncFd<T>> {
    AsyncFd::with_interest(descriptor, Interest::READABLE)
}
