//! Measures key/value state in real processes of gossip and of chitchat. `lab/README.md`
//! describes the workloads.

mod cluster;
mod figures;
mod measure;
mod network;
mod node;
mod requirements;
mod with_chitchat;
mod with_gossip;
mod workload;

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context as _, Result, ensure};
use clap::{Parser, Subcommand, ValueEnum};

use crate::cluster::{BUFFER_LARGE, GOSSIP, SYSTEMS, System};
use crate::figures::Figures;

/// Measures key/value state in real processes of gossip and of chitchat. Status 1 if gossip misses
/// a requirement
#[derive(Debug, Parser)]
struct Args {
    /// The workloads to run
    #[arg(long, value_enum, value_delimiter = ',', default_value = "join,spread,indexers,large")]
    only: Vec<Workload>,
    /// Run only the systems whose names contain this
    #[arg(long, default_value = "")]
    system: String,
    /// How many shards of a member each burst writes to while newcomers join. A member has 569, or
    /// 5,699 in `large`
    #[arg(long, default_value_t = measure::BUSY_SHARDS)]
    busy_shards: usize,
    /// The directory for summary.md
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
    let (mut figures, mut far) = (Figures::default(), None);
    for workload in &args.only {
        for &system in &systems {
            match workload {
                _ if system.newcomer.is_some() && *workload != Workload::Join => {}
                Workload::Spread => measure::spread(&mut figures, system)?,
                // This interval is there to match gossip's traffic in 100 nodes.
                _ if system.chitchat == Some(500) => {}
                Workload::Join => {
                    let far = match &far {
                        Some(far) => far,
                        None => far.insert(network::Far::new()?),
                    };
                    measure::join(&mut figures, system, args.busy_shards, far)?;
                }
                Workload::Large if system != GOSSIP => {}
                Workload::Large => measure::large(&mut figures, system, args.busy_shards)?,
                Workload::Indexers => measure::indexers(&mut figures, system)?,
            }
        }
    }
    let (requirements, is_missed) = requirements::table(&figures);
    let summary = format!("{requirements}\n{}", figures.table(&systems));
    print!("{summary}");
    std::fs::write(args.out.join("summary.md"), summary)?;
    Ok(if is_missed { ExitCode::FAILURE } else { ExitCode::SUCCESS })
}
