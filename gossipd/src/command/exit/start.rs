//! How `gossipd wrap` starts its program. Only a process itself can ask to die with its parent, so
//! it starts as `gossipd`, and then calls `exec`.

use std::env;
use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::os::unix::process::CommandExt as _;
use std::process::{self, Command, ExitCode};

use rustix::fs::fstat;
use rustix::process::{
    Pid, PidfdFlags, Signal, getpid, getppid, pidfd_open, set_parent_process_death_signal,
};
use serde::{Deserialize, Serialize};

use crate::failure::Failure;
use crate::signal_mask::Mask;

/// Holds the [`Start`]. The program does not get it.
const VARIABLE: &str = "GOSSIPD_WRAP";

/// With these, a supervisor says which process is to feed its watchdog, and to take its sockets.
const PID_VARIABLES: [&str; 2] = ["WATCHDOG_PID", "LISTEN_PID"];
/// Since version 259, systemd also names the owner of the sockets by its [`pidfd_id`].
const PIDFD_VARIABLE: &str = "LISTEN_PIDFDID";

/// What the wrapper tells the process that becomes the program.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Start {
    wrapper: u32,
    /// The signals that were blocked before the wrapper blocked all.
    blocked: Mask,
}

impl Start {
    /// This program with the same arguments, even if its file has been replaced.
    pub(super) fn command(blocked: Mask) -> io::Result<Command> {
        let mut command = Command::new("/proc/self/exe");
        command.arg0("gossipd").args(env::args_os().skip(1));
        command.env(VARIABLE, serde_json::to_string(&Self { wrapper: process::id(), blocked })?);
        Ok(command)
    }

    /// `None` in the wrapper.
    pub(super) fn from_env() -> Result<Option<Self>, Failure> {
        let start = env::var(VARIABLE).ok().map(|text| serde_json::from_str(&text)).transpose();
        start.map_err(|_| {
            Failure::Arguments(format!("{VARIABLE} is set by gossipd only: remove it"))
        })
    }

    /// Becomes the program. Returns only if that fails, with the status that shells use.
    pub(super) fn exec(&self, command: &[OsString]) -> Result<ExitCode, Failure> {
        let Some((program, args)) = command.split_first() else { return Ok(ExitCode::FAILURE) };
        set_parent_process_death_signal(Some(Signal::KILL))
            .map_err(Failure::system("cannot tie the program to its wrapper"))?;
        if getppid() != Pid::from_raw(self.wrapper.cast_signed()) {
            // It has died already.
            return Ok(ExitCode::FAILURE);
        }
        let mut command = Command::new(program);
        command.args(args).env_remove(VARIABLE);
        for name in PID_VARIABLES {
            if env::var(name).is_ok_and(|pid| pid == self.wrapper.to_string()) {
                command.env(name, process::id().to_string());
            }
        }
        if let Some((wrapper, own)) = getppid().and_then(pidfd_id).zip(pidfd_id(getpid()))
            && env::var(PIDFD_VARIABLE).is_ok_and(|id| id == wrapper)
        {
            command.env(PIDFD_VARIABLE, own);
        }
        self.blocked.restore().map_err(Failure::system("cannot unblock signals"))?;
        let error = crate::exec::exec(&mut command);
        let status = if error.kind() == ErrorKind::NotFound { 127 } else { 126 };
        Failure::system(format!("cannot start {}", program.display()))(error).tell();
        Ok(status.into())
    }
}

/// The inode number of a pidfd, which identifies a process since Linux 6.9.
fn pidfd_id(process: Pid) -> Option<String> {
    let pidfd = pidfd_open(process, PidfdFlags::empty()).ok()?;
    Some(fstat(pidfd).ok()?.st_ino.to_string())
}
