//! The signals that concern a guard.

use std::fs;
use std::future::poll_fn;
use std::io;
use std::task::Poll;

use rustix::process::Signal;
use tokio::signal::unix::{self, SignalKind};

/// What the command would get without a guard.
const PASSED_ON: [Signal; 6] =
    [Signal::HUP, Signal::INT, Signal::QUIT, Signal::TERM, Signal::USR1, Signal::USR2];

/// What has arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Received {
    /// A child has ended or was stopped, or the parent is gone.
    Child,
    /// Something for the command.
    Signal(Signal),
}

#[derive(Debug)]
pub(super) struct Signals {
    child: unix::Signal,
    passed_on: Vec<(Signal, unix::Signal)>,
}

impl Signals {
    /// From now on, these signals end this process no more. What was ignored when it started stays so, as `nohup` wants it.
    pub(super) fn listen() -> io::Result<Self> {
        let ignored = ignored(&fs::read_to_string("/proc/self/status")?);
        let listen = |signal: Signal| unix::signal(SignalKind::from_raw(signal.as_raw()));
        let heeded = PASSED_ON.into_iter().filter(|signal| ignored & 1 << (signal.as_raw() - 1) == 0);
        let passed_on = heeded.map(|signal| Ok((signal, listen(signal)?))).collect::<io::Result<_>>()?;
        Ok(Self { child: listen(Signal::CHILD)?, passed_on })
    }

    /// Waits for the next one. Cancel safe.
    pub(super) async fn next(&mut self) -> Received {
        poll_fn(|cx| {
            if self.child.poll_recv(cx).is_ready() {
                return Poll::Ready(Received::Child);
            }
            for (signal, arrivals) in &mut self.passed_on {
                if arrivals.poll_recv(cx).is_ready() {
                    return Poll::Ready(Received::Signal(*signal));
                }
            }
            Poll::Pending
        })
        .await
    }
}

/// The set of ignored signals in `/proc/PID/status`.
fn ignored(status: &str) -> u64 {
    let set = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    set.and_then(|set| u64::from_str_radix(set.trim(), 16).ok()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_nohup_ignores_is_found() {
        let status = "Name:\tgossipd\nSigBlk:\t0000000000000000\nSigIgn:\t0000000000001001\nSigCgt:\t0\n";
        let ignored = ignored(status);
        assert!(ignored & 1 << (Signal::HUP.as_raw() - 1) != 0);
        assert!(ignored & 1 << (Signal::TERM.as_raw() - 1) == 0);
    }
}
