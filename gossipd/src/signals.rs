//! The signals that ask a process to end, and those that say that another has ended.

use rustix::process::{WaitOptions, getpid, wait};
use tokio::signal::unix::{Signal, SignalKind, signal};

use crate::failure::Failure;

/// SIGTERM and SIGINT. SIGHUP means nothing.
#[derive(Debug)]
pub(crate) struct Signals {
    terminate: Signal,
    interrupt: Signal,
}

impl Signals {
    /// From now on, these signals no longer end the process by themselves.
    pub(crate) fn new() -> Result<Self, Failure> {
        let listen = |kind| signal(kind).map_err(Failure::system("cannot listen for signals"));
        // Keys are read again by themselves, and nothing else can be reloaded. Whoever asks for it must not end the member.
        drop(listen(SignalKind::hangup())?);
        Ok(Self { terminate: listen(SignalKind::terminate())?, interrupt: listen(SignalKind::interrupt())? })
    }

    /// Waits for the next one. Cancel safe.
    pub(crate) async fn next(&mut self) {
        tokio::select! {
            _ = self.terminate.recv() => {}
            _ = self.interrupt.recv() => {}
        }
    }
}

/// Takes note of processes that have ended and that nobody else waits for. In a container, the first process has to.
pub(crate) fn reap_orphans() -> Result<(), Failure> {
    if !getpid().is_init() {
        return Ok(());
    }
    let mut ended = signal(SignalKind::child()).map_err(Failure::system("cannot listen for signals"))?;
    tokio::spawn(async move {
        while ended.recv().await.is_some() {
            // One signal may stand for several.
            while let Ok(Some(_)) = wait(WaitOptions::NOHANG) {}
        }
    });
    Ok(())
}
