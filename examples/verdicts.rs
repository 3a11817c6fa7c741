//! Prints the suspicion levels and verdicts that one of three nodes sees when another dies.
//!
//!     cargo run --example verdicts
//!
//! The nodes run in this process, and talk over UDP on the loopback interface.

use std::time::{Duration, Instant};

use anyhow::Context;
use gossip::faults::{Direction, Fault, LinkFaults};
use gossip::{Node, Verdict};
use tokio::time::{interval, sleep, timeout};

/// A detector that has heard few heartbeats is slow to suspect, so the nodes first run this long.
const WARM_UP: Duration = Duration::from_secs(5);
/// This program's own threshold.
const LEVEL: f64 = 8.0;
/// Long enough for a busy machine.
const LIMIT: Duration = Duration::from_secs(30);

#[tokio::main(flavor = "current_thread")]
async fn main() -> anyhow::Result<()> {
    let data = tempfile::tempdir()?;
    let voter = |name: &str| {
        Node::builder("demo", name)
            .bind(([127, 0, 0, 1], 0).into())
            .voters(["n1", "n2", "n3"])
            .data_dir(data.path().join(name))
    };
    let faults = LinkFaults::new(0);
    let n1 = voter("n1").start().await?;
    let n2 = voter("n2").seed(n1.addr().to_string()).start().await?;
    let n3 = voter("n3").seed(n1.addr().to_string()).faults(faults.clone()).start().await?;

    println!("n1, n2 and n3 exchange heartbeats for {WARM_UP:?}");
    sleep(WARM_UP).await;
    println!("n3 goes silent, like a host without power");
    faults.set(Direction::In, None, Fault::CUT);
    faults.set(Direction::Out, None, Fault::CUT);
    let printed = timeout(LIMIT, print_until_dead(&n1, &n3)).await;

    for node in [n1, n2, n3] {
        node.shutdown().await;
    }
    printed.with_context(|| format!("n3 was not declared dead within {LIMIT:?}"))?
}

/// Prints what `node` thinks of `peer`, until that is dead and its level has reached [`LEVEL`].
async fn print_until_dead(node: &Node, peer: &Node) -> anyhow::Result<()> {
    let (id, start) = (peer.id(), Instant::now());
    let mut ticks = interval(Duration::from_millis(400));
    loop {
        ticks.tick().await;
        let level = node.suspicion_level(id).await?.context("the nodes have not met")?;
        let (seconds, verdict) = (start.elapsed().as_secs_f64(), node.verdict(id).await?);
        println!("{seconds:.1} s  {id}: level {:.1} ({:?}), {verdict}", level.value, level.source);
        if level.value >= LEVEL && matches!(verdict, Verdict::Dead { .. }) {
            return Ok(());
        }
    }
}
