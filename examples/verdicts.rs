//! Prints the suspicion levels and verdicts that one of three nodes sees when another dies.
//!
//!     cargo run --example verdicts
//!
//! The nodes run in this process, and talk over UDP on the loopback interface.

use std::time::{Duration, Instant};

use anyhow::Context;
use gossip::faults::{Direction, Fault, LinkFaults};
use gossip::{Event, Node, Verdict};
use tokio::time::{sleep, timeout};

/// A detector that has heard few heartbeats is slow to suspect, so the nodes first run this long.
const WARM_UP: Duration = Duration::from_secs(5);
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

    let start = Instant::now();
    let silence_n3 = async {
        sleep(WARM_UP).await;
        println!("{:5.2} s  n3 goes silent, like a host without power", WARM_UP.as_secs_f64());
        faults.set(Direction::In, None, Fault::CUT);
        faults.set(Direction::Out, None, Fault::CUT);
    };
    let (printed, ()) = tokio::join!(timeout(LIMIT, print_until_dead(&n1, &n3, start)), silence_n3);

    for node in [n1, n2, n3] {
        node.shutdown().await;
    }
    printed.with_context(|| format!("n3 was not declared dead within {LIMIT:?}"))?
}

/// Prints each opinion and verdict that `node` learns, until `peer` is declared dead.
async fn print_until_dead(node: &Node, peer: &Node, start: Instant) -> anyhow::Result<()> {
    let mut events = node.events();
    loop {
        let event = events.next().await.context("the node has stopped")?;
        let seconds = start.elapsed().as_secs_f64();
        match event {
            Event::Opinion { observer, target, opinion, phi, .. } => {
                println!("{seconds:5.2} s  {observer} on {target}: {opinion}, φ = {phi:.1}");
            }
            Event::Verdict { id, verdict, .. } => {
                println!("{seconds:5.2} s  {id} is {verdict}");
                if id == *peer.id() && matches!(verdict, Verdict::Dead { .. }) {
                    return Ok(());
                }
            }
            _ => {}
        }
    }
}
