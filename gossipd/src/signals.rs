//! The signals that ask a process to end, and those that say that another has ended.

use rustix::process::{WaitOptions, getpid, wait};
use tokio::signal::unix::{Signal, SignalKind, signal};

use crate::failure::Failure;
use crate::task::spawn;

/// How the agent is asked to end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Request {
    /// SIGTERM or SIGINT.
    Leave,
    /// SIGUSR2.
    HandOver,
}

/// The signals that end the agent. SIGHUP is ignored.
#[derive(Debug)]
pub(crate) struct Signals {
    terminate: Signal,
    interrupt: Signal,
    handover: Signal,
}

impl Signals {
    /// From now on, these signals no longer end the process by themselves.
    pub(crate) fn new() -> Result<Self, Failure> {
        let listen = |kind| signal(kind).map_err(Failure::system("cannot listen for signals"));
        // Keys are read again by themselves, and nothing else can be reloaded. A request to reload
        // must not end the member.
        drop(listen(SignalKind::hangup())?);
        Ok(Self {
            terminate: listen(SignalKind::terminate())?,
            interrupt: listen(SignalKind::interrupt())?,
            handover: listen(SignalKind::user_defined2())?,
        })
    }

    /// Waits for the next one. Cancel safe.
    pub(crate) async fn next(&mut self) -> Request {
        tokio::select! {
            _ = self.terminate.recv() => Request::Leave,
            _ = self.interrupt.recv() => Request::Leave,
            _ = self.handover.recv() => Request::HandOver,
        }
    }
}

/// Reaps orphans if this process is PID 1, as in a container.
pub(crate) fn reap_orphans() -> Result<(), Failure> {
    if !getpid().is_init() {
        return Ok(());
    }
    let mut ended =
        signal(SignalKind::child()).map_err(Failure::system("cannot listen for signals"))?;
    spawn(async move {
        while ended.recv().await.is_some() {
            // One signal may stand for several.
            while let Ok(Some(_)) = wait(WaitOptions::NOHANG) {}
        }
    });
    Ok(())
}
