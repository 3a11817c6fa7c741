//! A node of gossip with its default settings. Nodes 0 to 2 vote, and node 3 holds a lease.

use std::cell::Cell;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::Result;
use gossip::Node;
use gossip::metrics::Counters;
use gossip::state::{Batch, Change};

use crate::node::{Args, Library, addr, on_stamp};
use crate::workload::STAMP;

pub struct Gossip {
    node: Node,
    /// The counters, and the failed transfers, at the last report.
    counted: Cell<(Counters, u64)>,
    /// The least time, in milliseconds, that the lease had left.
    least_left: Arc<AtomicU64>,
}

pub async fn start(args: &Args) -> Result<Gossip> {
    let mut builder = Node::builder(args.cluster.as_str(), format!("n{}", args.index))
        .bind(args.bind)
        .insecure(true)
        .seeds((0..3).map(|seed| addr(seed).to_string()))
        .socket_buffer(args.socket_buffer)
        // The largest workload has a little more than the default.
        .configure(|config| config.state_member_max(8 << 20));
    if args.index < 3 {
        builder = builder.voters(["n0", "n1", "n2"]).data_dir(&args.data);
    }
    let node = builder.start().await?;
    let least_left = Arc::new(AtomicU64::new(u64::MAX));
    if args.index == 3 {
        tokio::spawn(hold(node.clone(), node.acquire("leader").await?, least_left.clone()));
    }
    let (mut stamps, own) = (node.state().subscribe(STAMP), node.id().clone());
    tokio::spawn(async move {
        while let Some(change) = stamps.next().await {
            if let Change::Set { member, key, value, .. } = change
                && member != own
            {
                on_stamp(&key, &String::from_utf8_lossy(&value));
            }
        }
    });
    Ok(Gossip { node, counted: Cell::default(), least_left })
}

async fn hold(
    node: Node,
    mut lease: gossip::lease::Lease,
    least_left: Arc<AtomicU64>,
) -> Result<()> {
    loop {
        let left = lease.check().ok().and(node.quorum_left());
        least_left.fetch_min(left.unwrap_or_default().as_millis() as u64, Ordering::Relaxed);
        if left.is_none() {
            drop(lease);
            lease = node.acquire("leader").await?;
        }
        tokio::time::sleep(Duration::from_millis(30)).await;
    }
}

impl Library for Gossip {
    async fn write(&self, entries: Vec<(String, String)>) -> Result<()> {
        self.node
            .state()
            .write(
                entries.into_iter().fold(Batch::new(), |batch, (key, value)| batch.set(key, value)),
            )
            .await?;
        Ok(())
    }

    async fn keys(&self) -> usize {
        self.node.state().snapshot().iter().map(|(_, state)| state.len()).sum()
    }

    async fn health(&self) -> Result<String> {
        let (now, failed) =
            (self.node.counters().await?, self.node.state().stats().await?.transfers_failed);
        let (before, failed_before) = self.counted.replace((now, failed));
        let (suspicions, lost) =
            (now.suspicions - before.suspicions, now.leases_lost - before.leases_lost);
        let left = self.least_left.swap(u64::MAX, Ordering::Relaxed);
        Ok(format!("{suspicions} {lost} {left} {}", failed - failed_before))
    }

    async fn leave(self) -> Result<()> {
        self.node.leave().await?;
        Ok(())
    }
}
