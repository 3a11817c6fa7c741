//! One process. It prints a line when it first and last works on a shard or under the single lease.

use std::hint::black_box;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Instant, SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, Result, bail};
use gossip::Node;
use gossip::lease::Lease;
use gossip_shards::{Handler, Shard, ShardId, Shards};
use tokio::io::{AsyncBufReadExt as _, BufReader};

use crate::{SHARDS, VOTERS};

/// Seconds on the wall clock, which all processes share.
pub(crate) fn now() -> f64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs_f64()
}

/// It keeps the shards that it has started, so that a check can be timed.
#[derive(Clone, Default)]
struct Reporter(Arc<Mutex<Vec<Shard>>>);

impl Handler for Reporter {
    type Prepared = ();

    async fn prepare(&self, _: ShardId) {}

    async fn serve(&self, shard: Shard, _: Option<()>) {
        if shard.check().is_ok() {
            println!("first {} {}", shard.id(), now());
            self.0.lock().unwrap_or_else(PoisonError::into_inner).push(shard.clone());
            shard.stopped().await;
            println!("last {} {}", shard.id(), now());
        }
    }
}

#[tokio::main(flavor = "current_thread")]
pub(crate) async fn run(arguments: &[String]) -> Result<()> {
    let [name, disk, bind, seed] = arguments else { bail!("this program takes no arguments") };
    fleet::die_with_parent()?;
    let builder = Node::builder("shards", name).bind(bind.parse()?).seed(seed).voters(VOTERS);
    let node = builder.data_dir(disk).release_on_exit(true).start_on_thread().await?;
    let (shards, reporter) = (Shards::new(&node, "lab", SHARDS).await?, Reporter::default());
    let participant = tokio::spawn(shards.participate(reporter.clone()));

    let (mut commands, mut held) = (BufReader::new(tokio::io::stdin()).lines(), None);
    while let Some(command) = commands.next_line().await? {
        match &*command {
            "acquire" => {
                held = Some(node.acquire("single").await?);
                println!("single 0 {}", now());
            }
            "release" => held = None,
            "time" => time_calls(held.as_ref().context("no lease")?, &shards, &reporter)?,
            _ => break,
        }
    }
    shards.drain().await;
    participant.await??;
    node.leave().await?;
    // The thread that reads the commands would keep the runtime from ending.
    std::process::exit(0)
}

/// It gets a key, and returns whether it has succeeded.
type Call<'a> = &'a dyn Fn(&str) -> bool;

/// Prints the median time of each call in nanoseconds, over alternating rounds.
fn time_calls(lease: &Lease, shards: &Shards, reporter: &Reporter) -> Result<()> {
    let started = reporter.0.lock().unwrap_or_else(PoisonError::into_inner).clone();
    let shard = started.iter().find(|shard| shard.check().is_ok()).context("no shard")?;
    let keys: Vec<String> = (0..100_000).map(|number| format!("user/{number}")).collect();
    let calls: [(&str, Call); 3] = [
        ("Lease::check", &|_| lease.check().is_ok()),
        ("Shard::check", &|_| shard.check().is_ok()),
        ("Shards::owner", &|key| shards.owner(key).is_some()),
    ];
    let mut times = [const { Vec::new() }; 3];
    for _ in 0..11 {
        for ((_, call), times) in calls.iter().zip(&mut times) {
            let began = Instant::now();
            anyhow::ensure!(keys.iter().all(|key| call(black_box(key))), "a call has failed");
            times.push(began.elapsed().as_nanos() as f64 / keys.len() as f64);
        }
    }
    for ((name, _), mut times) in calls.into_iter().zip(times) {
        times.sort_by(f64::total_cmp);
        println!("time {name} {:.0}", times[times.len() / 2]);
    }
    Ok(())
}
