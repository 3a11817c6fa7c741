//! Runs the program of `gossipd wrap`, and stands in for it: signals go to the program, and its exit status comes back.

use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::path::Path;
use std::process::Command;

use nix::sys::signal::{SigSet, Signal, kill, raise};
use nix::sys::signalfd::{SfdFlags, SignalFd};
use nix::sys::wait::{WaitPidFlag, WaitStatus, waitpid};
use nix::unistd::Pid;

use crate::failure::Failure;

/// Returns the status that a shell would report, as an error if the program cannot be started. This process must have no other threads.
pub(super) fn run(command: &[OsString], (variable, dir): (&str, &Path)) -> Result<Result<u8, u8>, Failure> {
    let Some((program, args)) = command.split_first() else { return Ok(Err(1)) };
    match Command::new(program).args(args).env(variable, dir).spawn() {
        Ok(child) => wait(Pid::from_raw(child.id().cast_signed()))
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
        match waitpid(None, Some(WaitPidFlag::WNOHANG | WaitPidFlag::WUNTRACED))? {
            WaitStatus::Exited(pid, status) if pid == child => return Ok(status as u8),
            WaitStatus::Signaled(pid, signal, _) if pid == child => return Ok(128 + signal as u8),
            // The shell must see that its job has stopped. A SIGSTOP to the program alone is not job control.
            WaitStatus::Stopped(pid, signal) if pid == child && signal != Signal::SIGSTOP => {
                raise(Signal::SIGSTOP)?
            }
            WaitStatus::StillAlive => {
                // What the terminal sends has reached the whole process group.
                let received = signals.read_signal()?.filter(|info| info.ssi_code != nix::libc::SI_KERNEL);
                let signal = received.and_then(|info| Signal::try_from(info.ssi_signo.cast_signed()).ok());
                if let Some(signal) = signal.filter(|signal| *signal != Signal::SIGCHLD) {
                    _ = kill(child, signal);
                }
            }
            _ => {}
        }
    }
}
