//! A service to copy, with one node in each process.
//!
//! ```text
//! cargo run --example service
//! ```
//!
//! Without arguments, it starts five nodes and takes them through a rolling restart, crashes and
//! pauses. `--help` shows how to run the processes yourself: start the nodes, ask one for the
//! `cluster-id`, give that to `create-ledger` once, and then start the `ledger`.
//!
//! | file | what it shows |
//! | --- | --- |
//! | `node.rs` | starting a node, and draining and leaving on SIGTERM |
//! | `requests.rs` | routing requests by key through a pool, and the check between restarts |
//! | `scheduler.rs` | a job under a lease, which reassigns the work of members that have ended |
//! | `worker.rs` | running the assigned jobs, and dropping them after a rejoin |
//! | `ledger.rs` | a resource behind a fencing gate, in place of your database |
//! | `rpc.rs` | JSON over TCP, in place of your HTTP or gRPC |
//!
//! Only `demo.rs` and `--exit-with-parent` use this repository's helpers. Leave them out of a copy.

mod demo;
mod ledger;
mod node;
mod requests;
mod rpc;
mod scheduler;
mod worker;

use std::net::SocketAddr;
use std::process::ExitCode;

use anyhow::Context as _;
use clap::{Parser, Subcommand};
use examples::stage;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;

/// A service that routes requests by key, and keeps a set of jobs running on its nodes
///
/// Without a command, it runs a demonstration that checks itself.
#[derive(Debug, Parser)]
#[command(name = "service", version)]
struct Args {
    #[command(subcommand)]
    command: Option<Command>,
    #[arg(long, hide = true)]
    exit_with_parent: bool,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run one node of the service
    Node(node::Options),
    /// Print the id of the cluster, which the ledger needs
    ClusterId {
        /// The --api address of any node
        #[arg(value_name = "IP:PORT")]
        api: SocketAddr,
    },
    /// Create an empty ledger for a cluster. Do this only once
    CreateLedger(ledger::Options),
    /// Run the ledger, which records where each job runs
    Ledger {
        /// IP address and TCP port to listen on
        #[arg(long, value_name = "IP:PORT")]
        listen: SocketAddr,
        #[command(flatten)]
        options: ledger::Options,
    },
    /// Ask a node for a key
    Get {
        /// The --api address of any node
        #[arg(value_name = "IP:PORT")]
        api: SocketAddr,
        /// Any text
        key: String,
    },
    /// Succeed only if all voters are well, so that the next one may be restarted
    Check {
        /// The --api address of the node that was restarted last
        #[arg(value_name = "IP:PORT")]
        api: SocketAddr,
    },
}

fn main() -> ExitCode {
    let args = Args::parse();
    stage::exit_status(init_log().and_then(|()| match args.command {
        Some(command) => run(command, args.exit_with_parent).map(|()| true),
        None => demo::play(),
    }))
}

/// The library logs members that join, leave and die, and leases that change hands.
fn init_log() -> anyhow::Result<()> {
    let filter = std::env::var("RUST_LOG").unwrap_or_else(|_| "info".into());
    let filter: Targets = filter.parse().context("RUST_LOG: write for instance gossip=debug")?;
    let lines = tracing_subscriber::fmt::layer().with_writer(std::io::stderr).with_ansi(false);
    tracing_subscriber::registry().with(lines).with(filter).init();
    Ok(())
}

#[tokio::main]
async fn run(command: Command, exit_with_parent: bool) -> anyhow::Result<()> {
    if exit_with_parent {
        fleet::die_with_parent()?;
    }
    match command {
        Command::Node(options) => node::run(options).await?,
        Command::ClusterId { api } => println!("{}", requests::cluster_id(api).await?),
        Command::CreateLedger(options) => ledger::create(&options)?,
        Command::Ledger { listen, options } => ledger::run(listen, options).await?,
        Command::Get { api, key } => println!("{}", requests::get(api, key).await?),
        Command::Check { api } => println!("{}", requests::check(api).await?),
    }
    Ok(())
}
