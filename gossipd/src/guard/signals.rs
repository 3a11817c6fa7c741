//! The signals of the relay and the guards. They are blocked and read from a `signalfd`, which
//! names their sender and leaves their dispositions as they are: the command inherits what `nohup`
//! has ignored.

use std::io;

use nix::sys::signal::{SigSet, Signal as Named, raise};
use nix::sys::signalfd::{SfdFlags, SignalFd};
use rustix::process::Signal;
use tokio::io::Interest;
use tokio::io::unix::AsyncFd;
use tokio::signal::unix::{self, SignalKind};

use crate::signal_mask::Mask;

/// The sender of signals from the terminal, and from outside the PID namespace.
pub(super) const KERNEL: u32 = 0;

/// A signal that is meant for the command.
#[derive(Debug, Clone, Copy)]
pub(super) struct Received {
    pub(super) signal: Signal,
    /// The process id of the sender.
    pub(super) sender: u32,
    /// Whether it is known to have gone to the whole process group.
    pub(super) to_group: bool,
}

#[derive(Debug)]
pub(super) struct Signals {
    child: unix::Signal,
    forwarded: AsyncFd<SignalFd>,
}

impl Signals {
    /// From now on, these signals neither end nor stop this process. Call it before any thread is
    /// started.
    pub(super) fn listen() -> io::Result<Self> {
        use Named::*;
        // These concern the process itself. SIGKILL and SIGSTOP cannot be blocked.
        let own =
            [SIGCHLD, SIGPIPE, SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGSYS, SIGXCPU, SIGXFSZ];
        let forwarded: SigSet = Named::iterator().filter(|signal| !own.contains(signal)).collect();
        forwarded.thread_set_mask()?;
        let forwarded =
            SignalFd::with_flags(&forwarded, SfdFlags::SFD_NONBLOCK | SfdFlags::SFD_CLOEXEC)?;
        #[allow(
            deprecated,
            reason = "its successor is unsafe, for types that may change their descriptor: this \
                      one does not"
        )]
        let forwarded = AsyncFd::with_interest(forwarded, Interest::READABLE)?;
        Ok(Self { child: unix::signal(SignalKind::child())?, forwarded })
    }

    /// Waits for the next signal. `None` if a child has ended, stopped or continued. Cancel safe.
    pub(super) async fn next(&mut self) -> io::Result<Option<Received>> {
        loop {
            let mut ready = tokio::select! {
                _ = self.child.recv() => return Ok(None),
                ready = self.forwarded.readable() => ready?,
            };
            match read(ready.get_inner())? {
                Some(received) => return Ok(Some(received)),
                None => ready.clear_ready(),
            }
        }
    }

    /// A signal that is pending now.
    pub(super) fn try_next(&self) -> io::Result<Option<Received>> {
        read(self.forwarded.get_ref())
    }
}

fn read(signals: &SignalFd) -> io::Result<Option<Received>> {
    Ok(signals.read_signal()?.and_then(|info| {
        let signal = Signal::from_named_raw(info.ssi_signo.try_into().ok()?)?;
        Some(Received { signal, sender: info.ssi_pid, to_group: false })
    }))
}

/// What a signal does to a process that has no handler for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    None,
    Stop,
    Continue,
    Terminate,
}

impl Action {
    pub(super) fn of(signal: Signal, ignored: Mask) -> Self {
        match signal {
            Signal::CONT => Self::Continue,
            _ if ignored.contains(signal.as_raw()) => Self::None,
            Signal::WINCH | Signal::URG => Self::None,
            Signal::TSTP | Signal::TTIN | Signal::TTOU => Self::Stop,
            _ => Self::Terminate,
        }
    }
}

/// The exit status that shells report for a process that this signal has ended.
pub(super) fn exit_status(signal: Signal) -> u8 {
    128 + signal.as_raw() as u8
}

/// Ends this process by SIGINT, unless that is ignored.
pub(super) fn raise_interrupt() {
    _ = SigSet::from(Named::SIGINT).thread_unblock().and_then(|()| raise(Named::SIGINT));
}
