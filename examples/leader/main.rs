//! Leader election with a lease: the process that holds the lease is the leader.
//!
//! ```text
//! cargo run --example leader            a demonstration with three processes that checks itself
//! cargo run --example leader -- run …   one candidate, to be started by hand
//! ```

mod candidate;
mod tour;

use std::process::ExitCode;

use clap::{Parser, Subcommand};
use examples::stage::{self, Member};
use fleet::interrupt;
use tracing_subscriber::filter::LevelFilter;

/// Elects a leader among several processes by means of a lease
///
/// Without a command, starts three candidates, kills one leader, pauses the next, and checks that
/// there is never more than one leader at work.
///
/// Exit status: 0 if all checks passed, 1 if not, 130 if interrupted.
#[derive(Debug, Parser)]
#[command(name = "leader", version)]
struct Args {
    #[command(subcommand)]
    role: Option<Role>,
}

#[derive(Debug, Subcommand)]
enum Role {
    /// Run one candidate until interrupted: it waits for its turn, then leads as long as it holds
    /// the lease
    Run {
        #[command(flatten)]
        member: Member,
        /// Exit when the parent process exits, even if that crashes (Linux only). For scripts that
        /// start candidates
        #[arg(long)]
        exit_with_parent: bool,
        /// Do not print the node's warnings
        #[arg(long)]
        quiet: bool,
    },
}

fn main() -> ExitCode {
    stage::exit_status(match Args::parse().role {
        None => interrupt::listen().and_then(|()| tour::play()),
        Some(Role::Run { member, exit_with_parent, quiet }) => {
            run(&member, exit_with_parent, quiet).map(|()| true)
        }
    })
}

fn run(member: &Member, exit_with_parent: bool, quiet: bool) -> anyhow::Result<()> {
    interrupt::exit()?;
    if exit_with_parent {
        fleet::die_with_parent()?;
    }
    if !quiet {
        let warnings = tracing_subscriber::fmt().with_max_level(LevelFilter::WARN);
        warnings.with_writer(std::io::stderr).init();
    }
    stage::perform(candidate::run(member))
}
