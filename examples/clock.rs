//! Why "the last write wins" loses writes, and two ways out.
//!
//! ```text
//! cargo run --release --example clock
//! ```
//!
//! Two writers take turns. Each reads what is there, and writes the next number. The clocks of their hosts differ by 3 ms, which time
//! daemons call synchronised. The exit status is 0 only if the story ends as it is told.

use std::process::ExitCode;
use std::time::{Duration, SystemTime};

use anyhow::Context;
use examples::stage::{self, Checks, say};
use gossip::faults::LinkFaults;
use gossip::{Epoch, Node};

const NAMES: [&str; 3] = ["ann", "ben", "eve"];
/// How far Ben's clock is behind the others', in microseconds.
const BEHIND: u32 = 3_000;
const TURNS: u32 = 40;
const LIMIT: Duration = Duration::from_secs(20);

fn main() -> ExitCode {
    let (mut checks, mut done) = (Checks::default(), false);
    let told = stage::perform(async {
        done = tell(&mut checks).await?;
        Ok(())
    });
    stage::exit_status(told.map(|()| done))
}

/// Keeps the write with the newest stamp, as many databases do.
struct Register<S> {
    value: u32,
    stamp: Option<S>,
}

impl<S: Copy> Register<S> {
    /// Writes a value, unless the one that is there has a newer stamp. Nobody is told of that.
    fn write(&mut self, value: u32, stamp: S, is_newer: impl Fn(S, S) -> bool) {
        if self.stamp.is_none_or(|kept| is_newer(stamp, kept)) {
            (self.value, self.stamp) = (value, Some(stamp));
        }
    }

    fn empty() -> Self {
        Self { value: 0, stamp: None }
    }
}

async fn tell(checks: &mut Checks) -> anyhow::Result<bool> {
    say(
        "Ann and Ben take turns. Each reads the number that is there, and writes the next one. Ben's clock is 3 ms",
    );
    say(&format!("behind. After {TURNS} turns the number should be {TURNS}."));
    let disks = tempfile::tempdir()?;
    let nodes = start(disks.path()).await?;
    let [ann, ben, _] = &nodes[..] else { anyhow::bail!("there are three nodes") };

    say("\n1. The last write wins, by the wall clock of the writer.\n");
    let mut register = Register::<SystemTime>::empty();
    for turn in 0..TURNS {
        // There is only one host here, and one clock. So Ben's is set back by hand, and his node's by a fault.
        let behind = if turn % 2 == 0 { Duration::ZERO } else { Duration::from_micros(BEHIND.into()) };
        register.write(register.value + 1, SystemTime::now() - behind, |new, kept| new > kept);
    }
    let lost = TURNS - register.value;
    checks.check(
        &format!("the number is {}: {lost} writes are lost, and no error was seen", register.value),
        lost > 0,
    );

    say(
        "\n2. By the cluster's time. No node knows it exactly, but each knows bounds. A writer stamps its write",
    );
    say("   with the latest time that it may be, and says that it is done once that has certainly passed.\n");
    let off = ben.clock().ahead().context("most of the voters are not heard")?;
    say(&format!("    Ben's node knows that his clock is {off}"));
    let (mut register, mut widest) = (Register::<Duration>::empty(), Duration::ZERO);
    for turn in 0..TURNS {
        let clock = [ann, ben][turn as usize % 2].clock();
        let now = clock.now().context("most of the voters are not heard")?;
        register.write(register.value + 1, now.latest, |new, kept| new > kept);
        tokio::time::timeout(LIMIT, clock.wait_past(now)).await.context("the time does not pass")??;
        widest = widest.max(now.width());
    }
    say(&format!("    the widest bounds left {:.1} ms open", 1e3 * widest.as_secs_f64()));
    checks.check(&format!("no write is lost: the number is {}", register.value), register.value == TURNS);

    say("\n3. By the token of a lease, which grows with each grant. No clock is needed.\n");
    let mut register = Register::<Epoch>::empty();
    for turn in 0..4 {
        let node = [ann, ben][turn % 2];
        let lease =
            tokio::time::timeout(LIMIT, node.acquire("number")).await.context("no lease is granted")??;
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

/// Starts three voters, Ben's with a wrong clock, and waits until they know what time it is.
async fn start(disks: &std::path::Path) -> anyhow::Result<Vec<Node>> {
    let mut nodes = Vec::<Node>::new();
    for name in NAMES {
        let faults = LinkFaults::new(0);
        if name == "ben" {
            faults.set_clock(-i64::from(BEHIND));
        }
        let seeds: Vec<String> = nodes.iter().map(|node| node.addr().to_string()).collect();
        let builder = Node::builder("clock", name).seeds(seeds).founders(NAMES).data_dir(disks.join(name));
        nodes.push(builder.faults(faults).start_on_thread().await?);
    }
    let known = async {
        for node in &nodes {
            while node.clock().now().is_none() {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        }
    };
    tokio::time::timeout(LIMIT, known).await.context("the nodes do not agree on the time")?;
    // The first heartbeats of new processes take longer than later ones.
    tokio::time::sleep(Duration::from_secs(1)).await;
    Ok(nodes)
}
