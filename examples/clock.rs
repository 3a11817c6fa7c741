//! Why last-write-wins by wall clock loses writes, and two ways to avoid that.
//!
//! ```text
//! cargo run --example clock
//! ```
//!
//! Two writers take turns. Each reads the stored number and writes the next one. Their hosts'
//! clocks differ by 3 ms, which a time daemon considers synchronised. The exit status is 0 only if
//! all checks pass.

use std::process::ExitCode;
use std::time::{Duration, SystemTime};

use anyhow::Context;
use examples::stage::{self, Checks, say};
use gossip::Node;
use gossip::faults::LinkFaults;
use gossip::lease::Epoch;

const NAMES: [&str; 3] = ["ann", "ben", "eve"];
/// How far Ben's clock is behind the others', in microseconds.
const BEHIND: u32 = 3_000;
const TURNS: u32 = 40;
const LIMIT: Duration = Duration::from_secs(20);

fn main() -> ExitCode {
    let (mut checks, mut done) = (Checks::default(), false);
    let outcome = stage::perform(async {
        done = run(&mut checks).await?;
        Ok(())
    });
    stage::exit_status(outcome.map(|()| done))
}

/// A last-write-wins register: it keeps the write with the newest timestamp, as many databases do.
struct Register<S> {
    value: u32,
    stamp: Option<S>,
}

impl<S: Copy> Register<S> {
    /// Writes a value, or silently drops it if the stored value has a newer timestamp.
    fn write(&mut self, value: u32, stamp: S, is_newer: impl Fn(S, S) -> bool) {
        if self.stamp.is_none_or(|kept| is_newer(stamp, kept)) {
            (self.value, self.stamp) = (value, Some(stamp));
        }
    }

    fn empty() -> Self {
        Self { value: 0, stamp: None }
    }
}

async fn run(checks: &mut Checks) -> anyhow::Result<bool> {
    say("Ann and Ben take turns. Each reads the stored number, and writes the next one. Ben's \
         clock is 3 ms");
    say(&format!("behind. After {TURNS} turns the number should be {TURNS}."));
    let disks = tempfile::tempdir()?;
    let nodes = start(disks.path()).await?;
    let [ann, ben, _] = &nodes[..] else { anyhow::bail!("there are three nodes") };

    say("\n1. The last write wins, by the wall clock of the writer.\n");
    let mut register = Register::<SystemTime>::empty();
    for turn in 0..TURNS {
        // All nodes share this host's clock, so the example subtracts Ben's offset here, and
        // injects it into his node as a fault.
        let behind =
            if turn % 2 == 0 { Duration::ZERO } else { Duration::from_micros(BEHIND.into()) };
        register.write(register.value + 1, SystemTime::now() - behind, |new, kept| new > kept);
    }
    let lost = TURNS - register.value;
    checks.check(
        &format!(
            "the number is {}: {lost} writes are lost, and no writer saw an error",
            register.value
        ),
        lost > 0,
    );

    say("\n2. By cluster time. No node knows it exactly, but each knows bounds. A writer stamps \
         its write");
    say("   with the upper bound, and reports success only once that time has certainly passed.\n");
    let off = ben.clock().ahead().context("the node does not hear a majority of the voters")?;
    say(&format!("    Ben's node knows that his clock is {off}"));
    let (mut register, mut widest) = (Register::<Duration>::empty(), Duration::ZERO);
    for turn in 0..TURNS {
        let clock = [ann, ben][turn as usize % 2].clock();
        let now = clock.now().context("the node does not hear a majority of the voters")?;
        register.write(register.value + 1, now.latest, |new, kept| new > kept);
        tokio::time::timeout(LIMIT, clock.wait_past(now))
            .await
            .context("timed out waiting for the cluster time to pass the timestamp")??;
        widest = widest.max(now.width());
    }
    say(&format!("    the widest bounds were {:.1} ms apart", 1e3 * widest.as_secs_f64()));
    checks.check(
        &format!("no write is lost: the number is {}", register.value),
        register.value == TURNS,
    );

    say("\n3. By the fencing token of a lease, which grows with each grant. No clock is needed.\n");
    let mut register = Register::<Epoch>::empty();
    for turn in 0..4 {
        let node = [ann, ben][turn % 2];
        let lease = tokio::time::timeout(LIMIT, node.acquire("number"))
            .await
            .context("timed out waiting for the lease")??;
        let permit = lease.check()?;
        register.write(register.value + 1, permit.token(), |new, kept| new > kept);
        lease.release().await;
    }
    checks.check(
        &format!("no write is lost: after 4 turns the number is {}", register.value),
        register.value == 4,
    );
    Ok(checks.conclude())
}

/// Starts three voters, Ben's with a wrong clock, and waits until each has bounds on the cluster
/// time.
async fn start(disks: &std::path::Path) -> anyhow::Result<Vec<Node>> {
    let mut nodes = Vec::<Node>::new();
    for name in NAMES {
        let faults = LinkFaults::new(0);
        if name == "ben" {
            faults.set_clock(-i64::from(BEHIND));
        }
        let seeds: Vec<String> = nodes.iter().map(|node| node.addr().to_string()).collect();
        let builder =
            Node::builder("clock", name).seeds(seeds).voters(NAMES).data_dir(disks.join(name));
        nodes.push(builder.faults(faults).start_on_thread().await?);
    }
    let known = async {
        for node in &nodes {
            while node.clock().now().is_none() {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        }
    };
    tokio::time::timeout(LIMIT, known).await.context("timed out waiting for the cluster time")?;
    // The first heartbeats of new processes take longer than later ones.
    tokio::time::sleep(Duration::from_secs(1)).await;
    Ok(nodes)
}
