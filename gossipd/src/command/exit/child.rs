//! Runs the program of `gossipd wrap`, and stands in for it: signals go to the program, and the
//! wrapper ends as the program has.

use std::io;
use std::path::Path;
use std::process::ExitCode;

use nix::sys::signal::SigSet;
use nix::sys::signalfd::{SfdFlags, SignalFd};
use rustix::process::{
    self, DumpableBehavior, Pid, Signal, WaitOptions, getpid, getsid, kill_process,
    set_dumpable_behavior,
};
use rustix_libc_wrappers::process::SignalExt as _;
use tokio::signal::unix::{self, SignalKind};

use super::start::Start;
use crate::failure::Failure;
use crate::signal_mask::Mask;

/// How the program has ended.
#[derive(Debug, Clone, Copy)]
pub(super) enum End {
    Status(u8),
    Signal(i32),
}

impl End {
    /// Ends this process by the same signal, since supervisors treat that unlike any exit status.
    /// Otherwise returns the status that a shell would report.
    pub(super) fn repeat(self) -> ExitCode {
        match self {
            Self::Status(status) => status.into(),
            Self::Signal(number) => {
                // PID 1 cannot kill itself.
                if !getpid().is_init() {
                    die_by(number);
                }
                (128 + number as u8).into()
            }
        }
    }
}

fn die_by(number: i32) {
    // A core dump of the wrapper could replace that of the program.
    _ = set_dumpable_behavior(DumpableBehavior::NotDumpable);
    // This also undoes the handlers of Rust's runtime, but knows no real-time signals.
    _ = signal_hook::low_level::emulate_default_handler(number);
    if let Some(signal) = Signal::from_raw(number) {
        _ = kill_process(getpid(), signal);
        _ = SigSet::empty().thread_set_mask();
    }
}

/// Runs the program to its end, with one more variable. This process must have no other threads.
pub(super) fn run((variable, dir): (&str, &Path)) -> Result<End, Failure> {
    // If the parent has left SIGCHLD ignored, the kernel would reap the program and send no signal.
    // A handler prevents that.
    let _handler =
        unix::signal(SignalKind::child()).map_err(Failure::system("cannot listen for signals"))?;
    let spawn = || {
        // From here on, no signal ends the wrapper instead of the program.
        let blocked = Mask::current()?;
        SigSet::all().thread_block()?;
        Start::command(blocked)?.env(variable, dir).spawn()
    };
    let child = spawn().map_err(Failure::system("cannot start the program through /proc"))?;
    wait(Pid::from_child(&child)).map_err(Failure::system("cannot wait for the program"))
}

fn wait(child: Pid) -> io::Result<End> {
    let signals = SignalFd::with_flags(&SigSet::all(), SfdFlags::SFD_CLOEXEC)?;
    loop {
        // As PID 1, this process also reaps orphans.
        match process::wait(WaitOptions::NOHANG | WaitOptions::UNTRACED)? {
            Some((pid, status)) if pid == child => {
                if let Some(code) = status.exit_status() {
                    return Ok(End::Status(code as u8));
                }
                if let Some(signal) = status.terminating_signal() {
                    return Ok(End::Signal(signal));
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
