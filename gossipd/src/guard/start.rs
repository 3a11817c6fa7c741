//! How the guards and the command are started: each as this program again, with its role in a
//! variable.

use std::env;
use std::error::Error;
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, ErrorKind, Write as _};
use std::os::fd::RawFd;
use std::os::unix::process::CommandExt as _;
use std::path;
use std::process::{Command, ExitCode};

use rustix::process::{
    Pid, Signal, getpid, getppid, set_child_subreaper, set_parent_process_death_signal,
};
use serde::{Deserialize, Serialize};

use super::args::Task;
use super::checks::{self, Checks};
use crate::answer::Held;
use crate::failure::Failure;
use crate::print;
use crate::signal_mask::Mask;

/// Holds the [`Context`]. The command does not get it.
const VARIABLE: &str = "GOSSIPD_GUARD";

/// What a process of `lease hold` learns from its parent.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Context {
    pub(super) role: Role,
    /// The process id of the relay.
    pub(super) relay: i32,
    /// The secret by which the agent knows this holder.
    pub(super) id: String,
    /// With `--again`: the pipe for reporting a lost lease.
    pub(super) losses: Option<RawFd>,
    /// Whether an earlier run of the command has lost the lease, so that the socket is known to be
    /// right.
    pub(super) is_repeat: bool,
    /// The signals that were blocked when the relay was started.
    blocked: Mask,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) enum Role {
    Outer { pipe: RawFd },
    Inner { pipe: RawFd },
    Command { guard: i32 },
}

impl Context {
    /// The context for a child of the relay.
    pub(super) fn new(role: Role, blocked: Mask, losses: Option<RawFd>, is_repeat: bool) -> Self {
        // The keys of hash maps are random enough for this.
        let id = format!("{:016x}", RandomState::new().hash_one(()));
        Self { role, relay: getpid().as_raw_nonzero().get(), id, losses, is_repeat, blocked }
    }

    /// `None` in the relay.
    pub(super) fn from_env() -> Result<Option<Self>, Failure> {
        let context = env::var(VARIABLE).ok().map(|text| serde_json::from_str(&text)).transpose();
        context.map_err(|_| {
            Failure::Arguments(format!("{VARIABLE} is set by gossipd only: remove it"))
        })
    }

    pub(super) fn with(&self, role: Role) -> Self {
        Self { role, ..self.clone() }
    }

    /// This program with the same arguments, even if its file has been replaced.
    pub(super) fn command(&self) -> Command {
        let mut command = Command::new("/proc/self/exe");
        command.arg0("gossipd").args(env::args_os().skip(1));
        command.env(VARIABLE, serde_json::to_string(self).unwrap_or_default());
        command
    }
}

pub(super) fn cannot_guard<E: Into<Box<dyn Error + Send + Sync>>>() -> impl FnOnce(E) -> Failure {
    Failure::system("cannot guard a command")
}

/// Makes this process the parent of all orphans among its descendants.
pub(super) fn become_guard() -> io::Result<()> {
    // `pkill gossipd` must not find the guards.
    rustix::thread::set_name(c"lease-guard")?;
    // A stopped guard has to notice that its parent has died.
    set_parent_process_death_signal(Some(Signal::CONT))?;
    Ok(set_child_subreaper(Some(getpid()))?)
}

/// The process that becomes the command.
pub(super) fn command(task: &Task, context: &Context, granted: &Held, checks: &Checks) -> Command {
    let mut command =
        context.with(Role::Command { guard: getpid().as_raw_nonzero().get() }).command();
    command
        .env("GOSSIP_LEASE", task.lease.as_str())
        .env("GOSSIP_TOKEN", granted.token.to_string())
        .env("GOSSIP_GENESIS", &granted.genesis)
        .env(Held::LENGTH_VARIABLE, format!("{}ms", granted.length.as_millis()))
        .env(checks::VARIABLE, checks.variable())
        // The command may change its directory.
        .env("GOSSIP_SOCKET", path::absolute(&task.socket).unwrap_or_else(|_| task.socket.clone()));
    command
}

/// Becomes the command, which dies with its guard. Returns only if that fails, with the status that
/// shells use.
pub(super) fn exec(task: &Task, context: &Context, guard: i32) -> Result<ExitCode, Failure> {
    set_parent_process_death_signal(Some(Signal::KILL)).map_err(cannot_guard())?;
    if getppid() != Pid::from_raw(guard) {
        // It has died already.
        return Ok(ExitCode::FAILURE);
    }
    context.blocked.restore().map_err(cannot_guard())?;
    let Some((program, args)) = task.command.split_first() else { return Ok(ExitCode::FAILURE) };
    let error = crate::exec::exec(Command::new(program).args(args).env_remove(VARIABLE));
    let program = print::plain(&program.to_string_lossy());
    _ = writeln!(io::stderr(), "gossipd: cannot start {program}: {error}");
    Ok(ExitCode::from(if error.kind() == ErrorKind::NotFound { 127 } else { 126 }))
}
