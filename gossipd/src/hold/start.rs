//! How the command begins: as `gossipd`, which sees to it that it dies with its guard, and then becomes the command.

use std::ffi::OsString;
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::process::CommandExt as _;
use std::path;
use std::process::{Command, ExitCode};

use rustix::process::{Pid, Signal, getpid, getppid, set_parent_process_death_signal};

use super::session::Hold;
use super::{OUTER, Task};
use crate::failure::Failure;
use crate::print;

/// This program, whatever has become of its file.
const OWN: &str = "/proc/self/exe";
const NAME: &str = "gossipd";

/// This program with other arguments.
pub(super) fn own(args: impl IntoIterator<Item = OsString>) -> Command {
    let mut command = Command::new(OWN);
    command.arg0(NAME).args(args);
    command
}

/// The command of a task, to be started by its guard.
pub(super) fn command(task: &Task, hold: &Hold) -> Command {
    let guard = getpid().as_raw_nonzero().to_string();
    let args = ["lease", "hold", task.lease.as_str(), "--begin", &guard, "--"].map(OsString::from);
    let mut command = own(args.into_iter().chain(task.command.iter().cloned()));
    command
        .env_remove(OUTER)
        .env("GOSSIP_LEASE", task.lease.as_str())
        .env("GOSSIP_TOKEN", hold.granted.token.to_string())
        .env("GOSSIP_GENESIS", &hold.granted.genesis)
        // The command may go to another directory.
        .env("GOSSIP_SOCKET", path::absolute(&task.socket).unwrap_or_else(|_| task.socket.clone()));
    command
}

/// Becomes the command, which dies with its guard. Returns only if that cannot be done, with the status that shells use for it.
pub(crate) fn become_command(guard: i32, command: &[OsString]) -> Result<ExitCode, Failure> {
    let doing = "the command cannot be made to die with its guard";
    set_parent_process_death_signal(Some(Signal::KILL)).map_err(Failure::system(doing))?;
    if getppid() != Pid::from_raw(guard) {
        // It has died already.
        return Ok(ExitCode::FAILURE);
    }
    let Some((program, args)) = command.split_first() else { return Ok(ExitCode::FAILURE) };
    let error = Command::new(program).args(args).exec();
    let program = print::plain(&program.to_string_lossy());
    _ = writeln!(io::stderr(), "gossipd: cannot start {program}: {error}");
    Ok(ExitCode::from(if error.kind() == ErrorKind::NotFound { 127 } else { 126 }))
}
