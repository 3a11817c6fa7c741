//! `gossipd lease …`

mod length;

use std::env;
use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use axum::http::Method;
use clap::Subcommand;
use gossip::LeaseName;

use super::Shell;
use crate::answer::{self, Leases, Released};
use crate::args::value::duration;
use crate::client::{Deadline, in_path};
use crate::clock::Moment;
use crate::failure::Failure;
use crate::hold::{self, Task};
use crate::print::Table;

#[derive(Debug, Subcommand)]
pub(crate) enum Lease {
    /// Run a command while this host holds a lease
    Hold(Hold),
    /// List the leases, and who holds them
    List,
    /// Ask, at the moment of use, whether this host holds a lease: status 0 if it does, and 1 if not
    ///
    /// In a command that runs under the lease, only its own grant counts, and not that of a later command.
    Check {
        /// Name of the lease
        #[arg(value_parser = lease)]
        name: LeaseName,
    },
    /// Have a lease given back that is held on this host. Its command gets SIGTERM, and the lease is free once it has ended
    Release {
        /// Name of the lease
        #[arg(value_parser = lease)]
        name: LeaseName,
        /// How long to wait for the command [default: as long as it takes]
        #[arg(long, value_name = "DURATION", value_parser = duration)]
        wait: Option<Duration>,
    },
    /// Show how long a lease lasts without a word from the voters, or change that
    Length(length::Length),
}

/// The command and all that it starts are dead before the lease can be granted to anybody else: if the voters can no longer be
/// reached, they get SIGTERM, and before the lease ends SIGKILL. What the command leaves behind when it ends is ended too.
///
/// GOSSIP_TOKEN and GOSSIP_GENESIS have to reach whatever the lease protects, with every read and write, and be checked there. Only that
/// protects if the whole host sleeps or stands still, or if a process hangs in the kernel.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Exit status: that of the command, or 128 and the signal that ended it; 124 if it was ended because the lease was \
                        lost or wanted back; 126 or 127 if it cannot be started; 69 no agent at the socket, 75 out of time."
)]
pub(crate) struct Hold {
    /// Name of the lease
    #[arg(value_parser = lease)]
    name: LeaseName,
    /// How long to wait while others hold the lease. 0 does not wait for them [default: as long as it takes]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    wait: Option<Duration>,
    /// How long the command has between SIGTERM and SIGKILL, at most a third of a lease [default: a fifth of a lease]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    grace: Option<Duration>,
    /// Begins the command of this guard, as which it has been started
    #[arg(long, hide = true, value_name = "GUARD")]
    begin: Option<i32>,
    /// The command and its arguments. It gets GOSSIP_LEASE, GOSSIP_TOKEN, GOSSIP_GENESIS and GOSSIP_SOCKET
    #[arg(last = true, required = true, value_name = "COMMAND")]
    command: Vec<OsString>,
}

fn lease(name: &str) -> Result<LeaseName, String> {
    LeaseName::new(name).map_err(|error| error.to_string())
}

impl Lease {
    pub(crate) async fn run(self, shell: &Shell) -> Result<ExitCode, Failure> {
        match self {
            Self::Hold(Hold { begin: Some(guard), command, .. }) => {
                return hold::start::become_command(guard, &command);
            }
            Self::Hold(Hold { name, wait, grace, command, .. }) => {
                let socket = shell.socket.clone();
                return hold::hold(&Task { socket, lease: name, wait, grace, command }).await;
            }
            Self::List => {
                let answer = shell.agent().await?.get("/v1/leases").await?;
                shell.print(&answer, |leases| table(&leases).to_string())?;
            }
            Self::Check { name } => return check(shell, &name).await,
            Self::Release { name, wait } => release(shell, &name, wait).await?,
            Self::Length(length) => length.run(shell).await?,
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn table(Leases { leases, .. }: &Leases) -> Table {
    let mut table = Table::new(&["lease", "holder", "token"]);
    for lease in leases {
        table.row([&lease.lease as &dyn std::fmt::Display, &lease.owner, &lease.token]);
    }
    table
}

async fn check(shell: &Shell, name: &LeaseName) -> Result<ExitCode, Failure> {
    let mut agent = shell.agent().await?;
    let asked = Moment::now();
    let Leases { leases, .. } = agent.get("/v1/leases").await?.parse()?;
    let lease = leases.into_iter().find(|lease| lease.lease == *name);
    // Whoever runs under the lease has the token of its own grant.
    let own = env::var("GOSSIP_LEASE").is_ok_and(|lease| lease == name.as_str());
    let token = env::var("GOSSIP_TOKEN").ok().filter(|_| own);
    let held = |lease: &answer::Lease| {
        let good_for = Duration::try_from_secs_f64(lease.good_for.unwrap_or_default()).unwrap_or_default();
        let until = asked.plus(good_for);
        token.is_none_or(|token| token == lease.token.to_string())
            && !until.until_first(Moment::now()).is_zero()
    };
    let is_held = lease.as_ref().is_some_and(held);
    if shell.json {
        let json = serde_json::to_vec(&lease).map_err(Failure::system("the answer cannot be written"))?;
        crate::print::line(json)?;
    }
    Ok(if is_held { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

async fn release(shell: &Shell, name: &LeaseName, wait: Option<Duration>) -> Result<(), Failure> {
    let mut agent = shell.agent().await?.until(Deadline::after(wait));
    let wait = wait.map(|wait| format!("?wait={}ms", wait.as_millis())).unwrap_or_default();
    let path = format!("/v1/leases/{}{wait}", in_path(name.as_str()));
    let answer = agent.call(Method::DELETE, &path, None::<&()>).await?;
    let Released { released } = answer.parse()?;
    if shell.json {
        crate::print::line(&answer.0)?;
    }
    if released {
        return Ok(());
    }
    Err(Failure::Late(format!(
        "the command that holds lease \"{name}\" was asked to end, and has not ended yet"
    )))
}
