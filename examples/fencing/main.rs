//! Why a lease alone is not enough: the paused client from Kleppmann's *How to do distributed
//! locking* (2016), with real processes and a real pause.
//!
//! ```text
//! cargo run --example fencing
//! ```
//!
//! The scenario runs twice. Without a fencing gate in front of the storage, an update is lost; with
//! a gate, it is not. The exit status is 0 only if both runs have that outcome.

mod client;
mod storage;
mod story;

use std::process::ExitCode;

use clap::{Parser, Subcommand};
use examples::stage::{self, Member};
use fleet::interrupt;

/// Shows with real processes why a storage must check fencing tokens: without them, a paused client
/// overwrites newer data
///
/// Starts a storage and two clients, and runs the scenario twice: without a fencing gate in front
/// of the storage, and with one. Takes no options.
///
/// Exit status: 0 if both runs end as expected, 1 if not, 130 if interrupted.
#[derive(Debug, Parser)]
#[command(name = "fencing", version)]
struct Args {
    #[command(subcommand)]
    role: Option<Role>,
}

/// The subcommands with which the program starts its child processes.
#[derive(Debug, Subcommand)]
enum Role {
    /// Run the storage
    #[command(hide = true)]
    Storage {
        #[command(flatten)]
        member: Member,
        /// Accept every write, without checking tokens
        #[arg(long)]
        without_gate: bool,
    },
    /// Run one of the clients
    #[command(hide = true)]
    Client {
        #[command(flatten)]
        member: Member,
        /// Amount to add to the balance
        #[arg(long)]
        deposit: i64,
    },
}

fn main() -> ExitCode {
    stage::exit_status(match Args::parse().role {
        None => interrupt::listen().and_then(|()| story::tell()),
        Some(role) => run_role(role).map(|()| true),
    })
}

fn run_role(role: Role) -> anyhow::Result<()> {
    fleet::die_with_parent()?;
    match role {
        Role::Storage { member, without_gate } => {
            stage::perform(storage::run(&member, !without_gate))
        }
        Role::Client { member, deposit } => stage::perform(client::run(&member, deposit)),
    }
}
