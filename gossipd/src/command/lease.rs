//! `gossipd lease …`

mod check;
mod length;

use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use axum::http::Method;
use clap::Subcommand;
use gossip::lease::LeaseName;

use super::{Shell, period};
use crate::answer::{Leases, Own, Problem, Released};
use crate::args::value::duration;
use crate::client::{Deadline, in_path};
use crate::failure::Failure;
use crate::print::Table;

#[derive(Debug, Subcommand)]
pub(crate) enum Lease {
    /// Run a command while this host holds a lease
    Hold(Hold),
    /// List the leases, and who holds them
    List,
    /// Check whether this host holds a lease right now: status 0 if it does, 1 if not, 69 if the
    /// agent is unavailable
    ///
    /// When a command under `lease hold` runs this check, it passes only for that command's own
    /// grant of the lease. It then also waits for an agent that is restarting, and resets the
    /// --watchdog. If the command exits after its last check has failed, `lease hold` treats the
    /// lease as lost.
    Check {
        /// Name of the lease
        #[arg(value_parser = lease)]
        name: LeaseName,
    },
    /// Release a lease that is held on this host. Its command gets SIGTERM, and the lease is free
    /// once it has ended
    Release {
        /// Name of the lease
        #[arg(value_parser = lease)]
        name: LeaseName,
        /// How long to wait for the command [default: as long as it takes]
        #[arg(long, value_name = "DURATION", value_parser = duration)]
        wait: Option<Duration>,
    },
    /// Show how long a lease lasts without renewal by the voters, or change that
    Length(length::Length),
}

/// The command and all that it starts are dead before the lease can be granted to another holder:
/// if the voters can no longer be reached, they get SIGTERM, and before the lease ends SIGKILL.
/// What the command leaves behind when it ends is ended too.
///
/// GOSSIP_TOKEN and GOSSIP_GENESIS have to reach whatever the lease protects, with every read and
/// write, and be checked there. Only that protects if the whole host sleeps or stands still, or if
/// a process hangs in the kernel.
#[derive(Debug, clap::Args)]
#[command(after_help = "Exit status: that of the command, or 128 plus the number of the signal \
                        that ended it; 124 if the lease was lost or recalled (by `lease release` \
                        or `leave`), the watchdog expired, or the command's last `lease check` \
                        failed; 126 or 127 if the command cannot be started; 69 if the agent is \
                        unavailable; 75 if --wait timed out.")]
pub(crate) struct Hold {
    /// Name of the lease
    #[arg(value_parser = lease)]
    name: LeaseName,
    /// How long to wait for the agent, the voters and other holders. With 0, only a free lease is
    /// taken [default: as long as it takes]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    wait: Option<Duration>,
    /// How long the command has between SIGTERM and SIGKILL, at most a third of the lease length
    /// [default: a fifth of it]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    grace: Option<Duration>,
    /// End the command and release the lease unless the command runs `gossipd lease check` at least
    /// this often, counted from its start
    #[arg(long, value_name = "DURATION", value_parser = period)]
    watchdog: Option<Duration>,
    /// Wait for the lease and run the command again, instead of exiting, if the lease was lost or
    /// recalled, the watchdog expired, or the command's last `lease check` failed
    #[arg(long)]
    again: bool,
    /// The command and its arguments. It gets GOSSIP_LEASE, GOSSIP_TOKEN, GOSSIP_GENESIS and
    /// GOSSIP_SOCKET
    #[arg(last = true, required = true, value_name = "COMMAND")]
    command: Vec<OsString>,
}

fn lease(name: &str) -> Result<LeaseName, String> {
    LeaseName::new(name).map_err(|error| error.to_string())
}

impl Lease {
    pub(crate) async fn run(self, shell: &Shell) -> Result<ExitCode, Failure> {
        match self {
            #[cfg(target_os = "linux")]
            Self::Hold(Hold { name, wait, grace, watchdog, again, command }) => {
                let socket = shell.socket.clone();
                return crate::guard::run(&crate::guard::Task {
                    socket,
                    lease: name,
                    wait,
                    grace,
                    watchdog,
                    again,
                    command,
                })
                .await;
            }
            #[cfg(not(target_os = "linux"))]
            Self::Hold(Hold { name, .. }) => {
                return Err(Failure::Failed(format!(
                    "`lease hold` needs Linux, whose kernel lets it find and end all processes of \
                     a command in time: hold the lease in your program, with POST \
                     /v1/leases/{name}"
                )));
            }
            Self::List => {
                let own: Own = shell.agent().await?.get("/v1/self").await?.parse()?;
                // An empty list would say that all leases are free.
                if !own.ready {
                    return Err(Failure::Refused(Problem::joining()));
                } else if own.alone {
                    return Err(Failure::Refused(Problem::alone()));
                }
                let answer = shell.agent().await?.get("/v1/leases").await?;
                let Leases { leases, last_known, .. } = answer.parse()?;
                if last_known && leases.is_empty() {
                    return Err(Failure::Refused(Problem::isolated()));
                }
                shell.print(&answer, |leases| table(&leases).to_string())?;
            }
            Self::Check { name } => return check::run(shell, &name).await,
            Self::Release { name, wait } => release(shell, &name, wait).await?,
            Self::Length(length) => length.run(shell).await?,
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn table(Leases { leases, last_known, .. }: &Leases) -> Table {
    let holder = if *last_known { "last known holder" } else { "holder" };
    let mut table = Table::new(&["lease", holder, "token"]);
    for lease in leases {
        let holder = format!("{}{}", lease.owner, if lease.ended { " (ended)" } else { "" });
        table.row([&lease.lease as &dyn std::fmt::Display, &holder, &lease.token]);
    }
    table
}

async fn release(shell: &Shell, name: &LeaseName, wait: Option<Duration>) -> Result<(), Failure> {
    let deadline = Deadline::after(wait);
    // Only this is repeated: a second release could recall the next holder.
    length::ask_leases(shell, deadline).await?;
    let mut agent = shell.agent().await?.until(deadline);
    let wait =
        deadline.left().map(|wait| format!("?wait={}ms", wait.as_millis())).unwrap_or_default();
    let path = format!("/v1/leases/{}{wait}", in_path(name.as_str()));
    let answer = agent.call(Method::DELETE, &path, None::<&()>).await?;
    let Released { released } = answer.parse()?;
    if shell.json {
        crate::print::line(&answer.0)?;
    }
    if released {
        shell.explain(&format!("The lease \"{name}\" has no holder until a program acquires it."));
        return Ok(());
    }
    Err(Failure::Late(format!(
        "the command that holds lease \"{name}\" was asked to end, and has not ended yet"
    )))
}
