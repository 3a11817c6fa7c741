//! Runs the program of `gossipd wrap`, and stands in for it: signals go to the program, and its
//! exit status comes back.

use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::path::Path;
use std::process::Command;

use nix::sys::signal::SigSet;
use nix::sys::signalfd::{SfdFlags, SignalFd};
use rustix::process::{self, Pid, Signal, WaitOptions, getpid, getsid, kill_process};
use rustix_libc_wrappers::process::SignalExt as _;
use tokio::signal::unix::{self, SignalKind};

use crate::failure::Failure;

/// Returns the status that a shell would report, as an error if the program cannot be started. This
/// process must have no other threads.
pub(super) fn run(
    command: &[OsString],
    (variable, dir): (&str, &Path),
) -> Result<Result<u8, u8>, Failure> {
    let Some((program, args)) = command.split_first() else { return Ok(Err(1)) };
    // If the parent has left SIGCHLD ignored, the kernel would reap the program and send no signal.
    // A handler prevents that.
    let _handler =
        unix::signal(SignalKind::child()).map_err(Failure::system("cannot listen for signals"))?;
    match Command::new(program).args(args).env(variable, dir).spawn() {
        Ok(child) => wait(Pid::from_child(&child))
            .map(Ok)
            .map_err(Failure::system("cannot wait for the program")),
        Err(error) => {
            let status = if error.kind() == ErrorKind::NotFound { 127 } else { 126 };
            Failure::system(format!("cannot start {}", program.display()))(error).tell();
            Ok(Err(status))
        }
    }
}

fn wait(child: Pid) -> io::Result<u8> {
    // Only now, because the program would inherit the mask.
    SigSet::all().thread_block()?;
    let signals = SignalFd::with_flags(&SigSet::all(), SfdFlags::SFD_CLOEXEC)?;
    loop {
        // As PID 1, this process also reaps orphans.
        match process::wait(WaitOptions::NOHANG | WaitOptions::UNTRACED)? {
            Some((pid, status)) if pid == child => {
                if let Some(code) =
                    status.exit_status().or(status.terminating_signal().map(|signal| 128 + signal))
                {
                    return Ok(code as u8);
                }
                // The shell must see that its job has stopped. A SIGSTOP to the program alone is
                // not job control.
                if status.stopping_signal() != Some(Signal::STOP.as_raw()) {
                    kill_process(getpid(), Signal::STOP)?;
                }
            }
            Some(_) => {}
            None => {
                let Some(info) = signals.read_signal()? else { continue };
                let from_kernel = info.ssi_code == nix::libc::SI_KERNEL;
                let signal = Signal::from_raw(info.ssi_signo.cast_signed());
                if let Some(signal) = signal.filter(|signal| is_forwarded(*signal, from_kernel)) {
                    _ = kill_process(child, signal);
                }
            }
        }
    }
}

/// What a terminal sends has reached the whole process group, except for a hang-up, which goes to
/// the leader of the session.
fn is_forwarded(signal: Signal, from_kernel: bool) -> bool {
    match signal {
        Signal::CHILD => false,
        Signal::HUP | Signal::CONT => !from_kernel || getsid(None) == Ok(getpid()),
        Signal::INT | Signal::QUIT | Signal::TSTP | Signal::TTIN | Signal::TTOU | Signal::WINCH => {
            !from_kernel
        }
        _ => true,
    }
}
