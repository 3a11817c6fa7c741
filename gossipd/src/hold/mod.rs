//! `gossipd lease hold`: a command that is dead, with all that it started, before its lease can be granted to anybody else.
//!
//! # Who watches whom
//!
//! ```text
//! outer ── inner ── command ── whatever it starts
//!            └── agent (a connection, for as long as the lease is held)
//! ```
//!
//! - The **inner** guard asks the agent for the lease and starts the command. Four times per length of a lease the agent says *until
//!   when* it is good, on the two clocks of the host. When only the time of grace is left, all get SIGTERM, and before the end SIGKILL
//!   ([`plan`]). Silence of the agent, for whatever reason, counts like silence of the voters.
//! - The **outer** guard is the process that the user has started. It has one task: to end all that is left if the inner one dies.
//! - Both are *child subreapers* ([`process_tree`]), so a daemon that has left its parent, group and session behind is found as well.
//! - The kernel tells the inner guard when the outer one dies, and kills the command when the inner one does (`PR_SET_PDEATHSIG`).
//!   A process has to ask for that itself, so the command begins as `gossipd`, which then becomes it ([`start`]).
//! - The **agent** gives a lease back at once only if the guard says that nobody is left. If the connection just ends, it keeps the
//!   lease for as long as it has promised, and at least for two seconds (`holds`).
//!
//! # Whatever dies or stops, in whatever order
//!
//! | | the command and all that it started | the next holder |
//! | --- | --- | --- |
//! | the node is cut off | SIGTERM, then SIGKILL, before the promise ends | after that |
//! | the agent is killed, or stopped | the same: nothing renews the promise | the same |
//! | the agent is asked to end | SIGTERM. The agent waits for them before it leaves | once they have ended |
//! | the outer guard is killed | the inner one kills them | once they are dead |
//! | the inner guard is killed | the kernel kills the command, and the outer guard the others | once they are dead |
//! | both guards are killed, one after the other | the same | the same, or when the promise has ended |
//! | the outer guard is stopped | they go on: the inner one needs no help | as ever |
//! | the inner guard is stopped | the outer one wakes it at once | as ever |
//! | agent and one guard, killed or stopped | as if only one of them were | as ever |
//! | they ignore SIGTERM, write to a pipe that nobody reads, or are stopped themselves | SIGKILL ends all of them. The guards write nothing before that, or they might wait for the same pipe | as ever |
//!
//! # Where only the token protects
//!
//! The command can write after the next grant, and the resource has to refuse it, if
//!
//! - both guards are stopped at the same time, or the whole host is, or its processor is taken away;
//! - both guards are killed *within the same moment*, and the command has started others. (systemd and containers then kill those too.)
//! - the agent gives all leases back since the clock of its host is wrong (`--on-wrong-clock step-down`): SIGKILL follows at once, but the
//!   next holder may be as fast;
//! - a process hangs in the kernel, so that SIGKILL does not end it, or has become another user, whom the guards may not kill;
//! - a write is already under way to a resource elsewhere.

mod inner;
mod log;
mod outer;
mod plan;
mod process_tree;
mod session;
mod signals;
pub(crate) mod start;

use std::env;
use std::ffi::OsString;
use std::fmt;
use std::hash::{BuildHasher as _, RandomState};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use gossip::LeaseName;
use rustix::process::{Pid, Signal, WaitStatus, getpid, getppid};

use crate::failure::Failure;

/// Tells the inner guard who the outer one is. The command does not get it.
const OUTER: &str = "GOSSIPD_OUTER_GUARD";

/// The status if the guard has ended the command, as that of `timeout`.
const EXIT_LOST: u8 = 124;

/// How often to look whether those who were killed are dead.
const KILL_INTERVAL: Duration = Duration::from_millis(5);

/// What to run under which lease.
#[derive(Debug)]
pub(crate) struct Task {
    /// The agent's socket.
    pub(crate) socket: PathBuf,
    pub(crate) lease: LeaseName,
    /// How long to wait for the lease, or for ever.
    pub(crate) wait: Option<Duration>,
    /// How long the command has between SIGTERM and SIGKILL.
    pub(crate) grace: Option<Duration>,
    pub(crate) command: Vec<OsString>,
}

/// Runs a command while a lease is held, and returns its exit status.
pub(crate) async fn hold(task: &Task) -> Result<ExitCode, Failure> {
    match env::var(OUTER) {
        Ok(outer) => inner::guard(task, &Outer::parse(&outer)?).await,
        Err(_) => outer::guard(task).await,
    }
}

/// The outer guard, as the inner one knows it.
#[derive(Debug)]
struct Outer {
    pid: i32,
    /// What the agent knows this hold by: whoever says it can give the lease back.
    id: String,
}

impl Outer {
    /// This process.
    fn new() -> Self {
        // Keys of hash maps are as random as this has to be.
        Self { pid: getpid().as_raw_nonzero().get(), id: format!("{:016x}", RandomState::new().hash_one(())) }
    }

    fn parse(text: &str) -> Result<Self, Failure> {
        let outer = text
            .split_once(' ')
            .and_then(|(pid, id)| Some(Self { pid: pid.parse().ok()?, id: id.to_owned() }));
        outer.ok_or_else(|| Failure::Arguments(format!("{OUTER} is set by gossipd only: remove it")))
    }

    /// Whether it has died. Then this process has another parent.
    fn is_gone(&self) -> bool {
        getppid().map(Pid::as_raw_nonzero).is_none_or(|parent| parent.get() != self.pid)
    }
}

impl fmt::Display for Outer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.pid, self.id)
    }
}

/// The exit status of whoever was ended by a signal, as in shells.
fn status_of(signal: i32) -> ExitCode {
    ExitCode::from(u8::try_from(signal).unwrap_or_default().saturating_add(128))
}

/// The exit status that passes on how a process has ended.
fn passed_on(end: Option<WaitStatus>) -> ExitCode {
    if let Some(signal) = end.and_then(WaitStatus::terminating_signal) {
        return status_of(signal);
    }
    let status = end.and_then(WaitStatus::exit_status).and_then(|status| u8::try_from(status).ok());
    status.map_or(ExitCode::FAILURE, ExitCode::from)
}

/// Whether a terminal sends this to all processes in front of it. So nobody has to pass it on.
fn comes_to_all(signal: Signal) -> bool {
    signal == Signal::INT || signal == Signal::QUIT
}
