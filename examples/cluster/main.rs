//! A cluster of real processes on this machine, with a live display and fault injection.
//!
//! ```text
//! cargo run --example cluster              a live table; single keys kill, pause, cut …
//! cargo run --example cluster -- --page    the same in a browser
//! cargo run --example cluster -- --tour    a scripted demonstration that checks itself
//! ```
//!
//! Each node is a separate process that runs the code of the `node` example. The nodes' own driver
//! emulates link faults, so no privileges are needed. The nodes compete for a lease, and its holder
//! writes to a storage behind a fencing gate.

mod broken;
mod event_log;
mod levels;
mod live;
mod model;
mod nodes;
mod page;
mod screen;
mod storage;
mod table;
mod tour;

use std::io::IsTerminal;
use std::process::ExitCode;
use std::time::Duration;

use clap::{Parser, Subcommand};
use examples::{node, stage};
use fleet::interrupt;

use model::Model;
use nodes::{Nodes, Plan, TimeIsOver};

/// Starts a cluster of node processes on this machine, shows which node suspects which, and lets
/// you kill, silence, pause and disconnect nodes
///
/// Without a terminal, prints events line by line until interrupted. All node processes exit with
/// this one, however it exits.
///
/// Exit status: 0 normally, including after the key q; 1 after an error, such as a node that does
/// not start or a failed check of the tour; 130 if interrupted, for example by Ctrl-C.
#[derive(Debug, Parser)]
#[command(name = "cluster", version, args_conflicts_with_subcommands = true)]
struct Args {
    /// Number of nodes to start, 2 to 40. Up to 5 nodes, all of them vote; in a larger cluster, the
    /// first 3 do
    #[arg(short, long, default_value_t = 5, value_parser = clap::value_parser!(u16).range(2..=40))]
    nodes: u16,
    /// Time between two heartbeats of a node, in milliseconds. Shorter intervals detect crashes
    /// sooner and cost more traffic
    #[arg(
        long,
        value_name = "MS",
        default_value_t = 100,
        value_parser = clap::value_parser!(u64).range(10..=60_000)
    )]
    interval_ms: u64,
    /// Suspicion level φ at which a node suspects another. A higher threshold detects failures
    /// later. Raising it by 1 does not make false suspicions ten times rarer, because pauses and
    /// outages cause them too
    #[arg(long, value_name = "PHI", default_value_t = 5.0)]
    threshold: f64,
    /// Run a scripted demonstration that checks itself: crash, restart, pause, partition, leases,
    /// packet loss, and a node that leaves. Needs at least 5 nodes
    #[arg(long)]
    tour: bool,
    /// Show the cluster in a browser, with buttons that inject faults, on this port of 127.0.0.1 or
    /// on a free one
    #[arg(
        long,
        value_name = "PORT",
        num_args = 0..=1,
        require_equals = true,
        default_missing_value = "0"
    )]
    #[arg(conflicts_with_all = ["tour", "plain"])]
    page: Option<u16>,
    /// Print events line by line instead of the table, even on a terminal
    #[arg(long)]
    plain: bool,
    /// Stop after this many seconds. By default the cluster runs until you quit; the tour ends by
    /// itself, and fails if it is stopped early
    #[arg(long, value_name = "SECONDS")]
    seconds: Option<u64>,
    #[command(subcommand)]
    role: Option<Role>,
}

/// The subcommand with which this program starts its nodes, so that it needs no second executable.
#[derive(Debug, Subcommand)]
enum Role {
    /// Run one of the nodes
    #[command(name = NODE, hide = true)]
    Node(Box<node::Args>),
}

const NODE: &str = "node";

fn main() -> ExitCode {
    let args = Args::parse();
    if let Some(Role::Node(args)) = &args.role {
        return node::run(args);
    }
    stage::exit_status(match show(&args) {
        Err(error) if error.is::<TimeIsOver>() => Ok(!args.tour),
        outcome => outcome,
    })
}

/// Returns whether all checks passed, if there are any.
fn show(args: &Args) -> anyhow::Result<bool> {
    if args.tour && args.nodes < 5 {
        anyhow::bail!(
            "the tour needs at least 5 nodes, to split them into a majority and a minority: leave \
             out --nodes, or raise it"
        );
    }
    interrupt::listen()?;
    let is_terminal = std::io::stdout().is_terminal() && std::io::stdin().is_terminal();
    let shows_table = is_terminal && !args.plain && !args.tour;
    let plan = Plan {
        count: usize::from(args.nodes),
        interval: Duration::from_millis(args.interval_ms),
        threshold: args.threshold,
        opinions: shows_table || args.page.is_some(),
    };
    let mut nodes = Nodes::new(plan, args.seconds.map(Duration::from_secs))?;
    if let Some(port) = args.page {
        page::show(&mut nodes, port)?;
        return Ok(true);
    }
    let mut model = Model::new(nodes.len());
    if args.tour {
        return tour::play(&mut nodes, &mut model);
    }
    if shows_table {
        live::show(&mut nodes, &mut model)?;
    } else {
        live::print(&mut nodes, &mut model)?;
    }
    Ok(true)
}
