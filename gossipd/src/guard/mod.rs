//! `gossipd lease hold`: a command that is dead, with all that it started, before its lease can be
//! granted to another holder.
//!
//! # The processes
//!
//! ```text
//! relay ── outer guard ── inner guard ── command ── its descendants
//!                            └── agent (a connection, for as long as the lease is held)
//! ```
//!
//! - The **relay** is the process that the user started. It stands in for the command: it forwards
//!   signals, is stopped while the command is, and exits with its status. It kills nothing, since
//!   it may have inherited other children through `exec`, or be PID 1. With `--again`, it starts
//!   new guards after the lease was lost ([`again`]).
//! - The **inner guard** acquires the lease and starts the command. The agent tells it when the
//!   lease expires, on two clocks of the host, and renews that four times per lease length. When
//!   only the grace period is left, all processes get SIGTERM, and before the expiry SIGKILL
//!   ([`kill_schedule`]). An agent that is silent, for whatever reason, renews nothing. A command that ends
//!   by itself has lost the lease too if its last `lease check` has failed ([`checks`]).
//! - The **outer guard** kills what is left if the inner one dies.
//! - Both guards are child subreapers ([`process_tree`]), so they also find a daemon that has left
//!   its parent, group and session.
//! - The kernel kills the command when the inner guard dies (`PR_SET_PDEATHSIG`). A process has to
//!   request that itself, so the command starts as `gossipd` and then calls `exec` ([`start`]).
//! - The **agent** releases a lease at once only if a guard says that no process is left, or if the
//!   guards' cgroup is empty. If the connection just ends, it keeps the lease for as long as it has
//!   promised, and for at least two seconds (`client_leases`).
//!
//! # Signals and job control
//!
//! The command stays in the relay's process group, so the terminal and the shell treat it as they
//! would without `lease hold`. The inner guard moves to a session of its own, and keeps running
//! when the group is stopped or killed.
//!
//! A signal to the group has reached the command already, and one to the relay alone has not. The
//! kernel does not say which kind it is. So the outer guard stays in the group, and marks the
//! signals that it has received too ([`pipe`]); the inner guard forwards the others.
//!
//! # Failures
//!
//! | | the command and its descendants | the next holder starts |
//! | --- | --- | --- |
//! | the node is cut off | SIGTERM, then SIGKILL, before the lease expires | after that |
//! | the agent is killed or stopped | the same: nothing renews the lease | after that |
//! | the agent hands over to a new process | keep running if the new agent renews the lease in time | not at all, or after the expiry |
//! | the command hangs, and has a `--watchdog` | the agent stops renewing, and says so: SIGTERM, then SIGKILL | once they are dead, or the last renewal has run out |
//! | the agent is asked to leave | SIGTERM. The agent waits for them | once they have ended |
//! | the relay, the outer guard or the whole group is killed | the inner guard kills them | once they are dead |
//! | the inner guard is killed | the kernel kills the command, and the outer guard the rest | once they are dead |
//! | all processes are killed, as by a service manager | dead | once their cgroup is empty; if others share it, after the expiry |
//! | the relay, the outer guard or the whole group is stopped | the inner guard needs neither | as usual |
//! | the inner guard is stopped | the outer guard continues it at once | as usual |
//! | they ignore SIGTERM, write to a full pipe, or are stopped | SIGKILL ends them. The guards never wait for standard error | as usual |
//!
//! # Where only the token protects
//!
//! The command can write after the next grant, and the resource has to refuse it, if
//!
//! - the relay and both guards are stopped together, or the whole host is, or they get no CPU time;
//! - both guards are killed in the same moment, and the command has started other processes
//!   (systemd and containers kill those too);
//! - the agent releases all leases because the host's clock is wrong
//!   (`--on-wrong-clock step-down`): SIGKILL follows at once, but the next holder may be as fast;
//! - a process hangs in the kernel, or has become another user whom the guards may not kill;
//! - a write to a remote resource is already under way.

mod again;
mod alarm;
mod args;
mod checks;
mod inner;
mod kill_schedule;
mod log;
mod outer;
mod pipe;
mod process_tree;
mod relay;
mod session;
mod signals;
mod start;

use std::process::ExitCode;

pub(crate) use self::args::Task;
pub(crate) use self::checks::report_check;
use self::start::{Context, Role};
use crate::failure::Failure;

/// Runs a command while a lease is held, and returns its exit status. All four processes start
/// here, with the same arguments.
pub(crate) async fn run(task: &Task) -> Result<ExitCode, Failure> {
    let Some(context) = Context::from_env()? else { return relay::run(task).await };
    match context.role {
        Role::Outer { pipe } => outer::run(task, &context, pipe).await,
        Role::Inner { pipe } => inner::run(task, &context, pipe).await,
        Role::Command { guard } => start::exec(task, &context, guard),
    }
}
