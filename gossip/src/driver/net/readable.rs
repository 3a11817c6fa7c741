//! Registers a file descriptor with tokio for one kind of readiness only.

use std::io;
use std::os::fd::AsRawFd;

use tokio::io::Interest;
use tokio::io::unix::AsyncFd;

/// Registers a descriptor for reading.
///
/// Call this inside a runtime. The descriptor must stay open as long as the value lives, as those
/// of the standard library do.
#[allow(
    deprecated,
    reason = "its successor is unsafe for types that may close early, which none given here does"
)]
pub(crate) fn watch<T: AsRawFd>(descriptor: T) -> io::Result<AsyncFd<T>> {
    AsyncFd::with_interest(descriptor, Interest::READABLE)
}
