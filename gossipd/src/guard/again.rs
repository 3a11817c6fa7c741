//! `--again`: how the inner guard tells the relay that the lease was lost. The exit status
//! cannot say that, because a command may exit with the same.

use std::fs::File;
use std::io::{self, PipeReader, PipeWriter, Read as _, Write as _};
use std::os::fd::{AsRawFd as _, RawFd};

use rustix::io::{FdFlags, fcntl_setfd, ioctl_fionbio};

/// The relay's pipe. The guards inherit its writing end.
#[derive(Debug)]
pub(super) struct Losses {
    reader: PipeReader,
    writer: PipeWriter,
}

impl Losses {
    pub(super) fn open() -> io::Result<Self> {
        let (reader, writer) = io::pipe()?;
        fcntl_setfd(&writer, FdFlags::empty())?;
        ioctl_fionbio(&reader, true)?;
        Ok(Self { reader, writer })
    }

    pub(super) fn fd(&self) -> RawFd {
        self.writer.as_raw_fd()
    }

    /// Whether a loss was reported since the last call.
    pub(super) fn take(&mut self) -> bool {
        matches!(self.reader.read(&mut [0]), Ok(1))
    }
}

/// The inner guard's end of the pipe.
#[derive(Debug)]
pub(super) struct LossReporter(File);

impl LossReporter {
    /// Takes over the inherited descriptor. The command does not inherit it in turn.
    pub(super) fn inherit(fd: RawFd) -> io::Result<Self> {
        // Opening a pipe only for writing would block if the relay had died.
        let pipe = File::options().read(true).write(true).open(format!("/proc/self/fd/{fd}"))?;
        nix::unistd::close(fd)?;
        Ok(Self(pipe))
    }

    pub(super) fn report(mut self) {
        // If this fails, the relay exits as without the option.
        _ = self.0.write(&[1]);
    }
}
