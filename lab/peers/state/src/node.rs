//! One process under test. It reads commands on standard input, and writes lines of words on
//! standard output.
//!
//! | command | effect |
//! | --- | --- |
//! | `stamp KEY` | sets the key to the time. Each other node then writes `seen KEY MICROSECONDS` |
//! | `burst SHARDS` | rewrites the values that change of so many shards, and sets the key `stamp` |
//! | `keys` | writes `keys COUNT`: how many keys of all nodes it holds |
//! | `health` | writes `health SUSPICIONS LEASES_LOST LEAST_MILLISECONDS_LEFT TRANSFERS_FAILED`, since the last such command |
//! | `leave` | leaves, if the library can, and ends |
//!
//! Once it holds `--expect` keys, it writes `full MICROSECONDS KILOBYTES`: the time and the growth
//! of its peak memory since its start.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result};
use tokio::sync::mpsc;

use crate::workload::{self, STAMP};

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Run chitchat with this gossip interval in milliseconds, and not gossip
    #[arg(long)]
    pub chitchat: Option<u64>,
    #[arg(long)]
    pub cluster: String,
    #[arg(long)]
    pub index: usize,
    #[arg(long)]
    pub bind: SocketAddr,
    /// How many keys it writes at its start
    #[arg(long)]
    pub keys: usize,
    #[arg(long)]
    pub expect: usize,
    /// For chitchat: start with the keys of this many nodes, each with as many as this one
    #[arg(long, default_value_t = 0)]
    pub preload: usize,
    #[arg(long)]
    pub socket_buffer: usize,
    #[arg(long)]
    pub data: PathBuf,
}

/// The address of a node that is no newcomer behind the slow link.
pub fn addr(index: usize) -> SocketAddr {
    SocketAddr::from(([10, 55, 0, 1], 7000 + index as u16))
}

/// What the benchmark needs of a library.
pub trait Library {
    async fn write(&self, entries: Vec<(String, String)>) -> Result<()>;
    async fn keys(&self) -> usize;
    /// Whether it holds `count` keys. This is asked often, so it must be cheap.
    async fn has_keys(&self, count: usize) -> bool {
        self.keys().await >= count
    }
    async fn health(&self) -> Result<String>;
    async fn leave(self) -> Result<()>;
}

/// Reports a key of another node if it is a stamp.
pub fn on_stamp(key: &str, value: &str) {
    if let Ok(written) = value.parse::<u64>() {
        println!("seen {key}@{written} {}", workload::now().saturating_sub(written));
    }
}

fn memory(field: &str) -> Result<u64> {
    let status = std::fs::read_to_string("/proc/self/status")?;
    let value = status
        .lines()
        .find_map(|line| line.strip_prefix(field)?.split_whitespace().next()?.parse().ok());
    value.with_context(|| format!("/proc/self/status has no {field}"))
}

pub async fn run<L: Library>(args: &Args, start: impl Future<Output = Result<L>>) -> Result<()> {
    rustix::process::set_parent_process_death_signal(Some(rustix::process::Signal::KILL))?;
    let (sender, mut commands) = mpsc::unbounded_channel();
    std::thread::spawn(move || {
        std::io::stdin().lines().map_while(Result::ok).try_for_each(|line| sender.send(line))
    });
    let (began, memory_before) = (Instant::now(), memory("VmRSS:")?);
    let library = start.await?;
    library.write(workload::entries(args.index, args.keys)).await?;
    let (mut round, mut is_full) = (0, false);
    loop {
        if !is_full && library.has_keys(args.expect).await {
            is_full = true;
            println!("full {} {}", began.elapsed().as_micros(), memory("VmHWM:")? - memory_before);
        }
        let command = tokio::select! {
            command = commands.recv() => command.unwrap_or_default(),
            () = tokio::time::sleep(Duration::from_millis(5)), if !is_full => continue,
        };
        let stamp = |key: &str| (key.to_owned(), workload::now().to_string());
        match command.split_once(' ').unwrap_or((&command, "")) {
            ("stamp", key) => library.write(vec![stamp(key)]).await?,
            ("burst", shards) => {
                round += 1;
                let mut changed = workload::burst(args.index, args.keys, shards.parse()?, round);
                changed.push(stamp(STAMP));
                library.write(changed).await?;
            }
            ("keys", _) => println!("keys {}", library.keys().await),
            ("health", _) => println!("health {}", library.health().await?),
            _ => break,
        }
    }
    library.leave().await
}
