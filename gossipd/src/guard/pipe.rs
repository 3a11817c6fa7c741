//! The pipe from the relay to the outer guard, and from that to the inner one. It carries signals,
//! and its end says that the writer has died. Unlike signals themselves, its messages are never
//! merged.

use std::io::{self, PipeReader, PipeWriter, Write as _};
use std::os::fd::RawFd;

use rustix::io::{FdFlags, fcntl_setfd, ioctl_fionbio};
use rustix::process::Signal;
use tokio::io::AsyncReadExt as _;
use tokio::net::unix::pipe;

use super::signals::Received;

/// Makes a pipe whose reading end the next child inherits.
pub(super) fn open() -> io::Result<(Sender, PipeReader)> {
    let (reader, writer) = io::pipe()?;
    fcntl_setfd(&reader, FdFlags::empty())?;
    ioctl_fionbio(&writer, true)?;
    Ok((Sender(writer), reader))
}

#[derive(Debug)]
pub(super) struct Sender(PipeWriter);

impl Sender {
    pub(super) fn send(&self, Received { signal, sender, to_group }: Received) {
        let [a, b, c, d] = sender.to_le_bytes();
        // This fails if the reader has died, or has thousands of signals to read already.
        _ = (&self.0).write(&[signal.as_raw() as u8, to_group.into(), a, b, c, d]);
    }
}

#[derive(Debug)]
pub(super) struct Receiver(pipe::Receiver);

impl Receiver {
    /// Takes over the inherited descriptor. The command does not inherit it in turn.
    pub(super) fn inherit(fd: RawFd) -> io::Result<Self> {
        let pipe = pipe::OpenOptions::new().open_receiver(format!("/proc/self/fd/{fd}"))?;
        nix::unistd::close(fd)?;
        Ok(Self(pipe))
    }

    /// Waits for the next signal. `None` once the writer has died. Cancel safe, since a pipe never
    /// splits so short a write.
    pub(super) async fn next(&mut self) -> Option<Received> {
        let mut message = [0; 6];
        self.0.read_exact(&mut message).await.ok()?;
        let [signal, to_group, sender @ ..] = message;
        let signal = Signal::from_named_raw(signal.into())?;
        Some(Received { signal, sender: u32::from_le_bytes(sender), to_group: to_group != 0 })
    }
}
