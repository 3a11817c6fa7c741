//! Measures key/value state in real processes of gossip and of chitchat. `benches/README.md` describes the workloads.

mod cluster;
mod measure;
mod network;
mod node;
mod report;
mod with_chitchat;
mod with_gossip;
mod workload;

use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use clap::{Parser, Subcommand, ValueEnum};

use crate::cluster::{BUFFER_DEFAULT, BUFFER_LARGE, System};
use crate::report::Report;

const SYSTEMS: [System; 4] = [
    System { name: "gossip", chitchat: None, socket_buffer: BUFFER_LARGE },
    System { name: "gossip, default buffers", chitchat: None, socket_buffer: BUFFER_DEFAULT },
    System { name: "chitchat, 1 s", chitchat: Some(1000), socket_buffer: BUFFER_LARGE },
    System { name: "chitchat, 100 ms", chitchat: Some(100), socket_buffer: BUFFER_LARGE },
];

/// Measures key/value state in real processes of gossip and of chitchat. Status 1 if gossip suspected a node or lost a lease
#[derive(Debug, Parser)]
struct Args {
    /// The workloads to run
    #[arg(long, value_enum, value_delimiter = ',', default_value = "join,large,spread,indexers")]
    only: Vec<Workload>,
    /// Run only the systems whose names contain this
    #[arg(long, default_value = "")]
    system: String,
    /// How many newcomers join one after the other. The figure is their median
    #[arg(long, default_value = "3")]
    rounds: NonZeroUsize,
    /// After how many seconds a newcomer is given up
    #[arg(long, default_value_t = 30)]
    limit: u16,
    /// The directory for summary.md and state.svg
    #[arg(long, default_value = "state-report")]
    out: PathBuf,
    #[command(subcommand)]
    role: Option<Role>,
}

#[derive(Debug, Clone, Copy, PartialEq, ValueEnum)]
enum Workload {
    /// A newcomer fetches 10 MB
    Join,
    /// A newcomer of gossip fetches 100 MB. It needs 5 GB of memory
    Large,
    /// Single writes in 100 nodes
    Spread,
    /// Bursts of writes in 20 nodes
    Indexers,
}

#[derive(Debug, Subcommand)]
enum Role {
    #[command(hide = true)]
    Node(node::Args),
}

fn main() -> Result<ExitCode> {
    let args = Args::parse();
    let Some(Role::Node(node)) = &args.role else { return compare(&args) };
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
        match node.chitchat {
            Some(interval) => node::run(node, with_chitchat::start(node, interval)).await,
            None => node::run(node, with_gossip::start(node)).await,
        }
    })?;
    Ok(ExitCode::SUCCESS)
}

fn compare(args: &Args) -> Result<ExitCode> {
    // Linux reports twice the size that it has granted.
    let socket = socket2::Socket::new(socket2::Domain::IPV4, socket2::Type::DGRAM, None)?;
    socket.set_recv_buffer_size(BUFFER_LARGE)?;
    ensure!(
        socket.recv_buffer_size()? >= 2 * BUFFER_LARGE,
        "run `sysctl net.core.rmem_max={BUFFER_LARGE}` first"
    );
    let systems: Vec<System> =
        SYSTEMS.into_iter().filter(|system| system.name.contains(&args.system)).collect();
    ensure!(!systems.is_empty(), "--system {}: write gossip or chitchat", args.system);
    std::fs::create_dir_all(&args.out).with_context(|| format!("--out {}", args.out.display()))?;
    network::enter()?;
    let far = args.only.contains(&Workload::Join).then(network::Far::new).transpose()?;
    let (mut report, joins) =
        (Report::default(), (args.rounds.get(), Duration::from_secs(args.limit.into())));
    for workload in &args.only {
        for &system in &systems {
            match workload {
                Workload::Join => measure::join(&mut report, system, measure::KEYS, joins, far.as_ref())?,
                // Small buffers matter only for large transfers, which the first workload shows.
                _ if system.socket_buffer == BUFFER_DEFAULT => {}
                Workload::Large if system.chitchat.is_some() => {}
                Workload::Large => measure::join(&mut report, system, 10 * measure::KEYS, joins, None)?,
                Workload::Spread => measure::spread(&mut report, system)?,
                Workload::Indexers => measure::indexers(&mut report, system)?,
            }
        }
    }
    let table = report.table(&systems);
    print!("{table}");
    std::fs::write(args.out.join("summary.md"), table)?;
    std::fs::write(args.out.join("state.svg"), report.chart())?;
    Ok(if report.is_healthy() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
