//! A complete service of five nodes: an elected leader writes a journal, and every node routes work
//! to the members that have the right role.
//!
//! ```text
//! cargo run --example service
//! ```
//!
//! Here all nodes share a process, and two of the three voters crash during the run. In a real
//! deployment each process starts one node, and the journal is a separate program that checks its
//! fencing gate in the same way.

use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::ensure;
use fencing_gate::{GateError, PersistentGate};
use gossip::Node;
use gossip::lease::Permit;

/// The name and role of each node. The first three are the voters.
const NODES: [(&str, &str); 5] =
    [("n1", "store"), ("n2", "store"), ("n3", "store"), ("n4", "resize"), ("n5", "resize")];

/// Starts a node, with the running nodes as its seeds.
async fn start((name, role): (&str, &str), others: &[Node], dir: &Path) -> anyhow::Result<Node> {
    let node = Node::builder("pictures", name)
        .seeds(others.iter().map(|other| other.addr().to_string()))
        .voters(["n1", "n2", "n3"])
        .data_dir(dir.join(name))
        .metadata("role", role)
        .start_on_thread();
    Ok(node.await?)
}

/// The names of the members that take work for this role. This needs no majority of the voters.
async fn route(node: &Node, role: &str) -> anyhow::Result<Vec<String>> {
    let mut workers = node.workers().await?;
    workers.retain(|worker| worker.record.metadata.value("role") == Some(role));
    let mut names: Vec<_> =
        workers.iter().map(|worker| worker.record.identity.id.to_string()).collect();
    names.sort();
    Ok(names)
}

/// A resource that only the leader may write to. Its fencing gate rejects former leaders.
struct Journal {
    gate: PersistentGate,
    entries: Vec<String>,
}

impl Journal {
    fn write(&mut self, permit: &Permit<'_>, entry: String) -> Result<(), GateError> {
        self.gate.admit(permit.cluster_id().0, permit.lease().as_str(), permit.token().into())?;
        self.entries.push(entry);
        Ok(())
    }
}

type Shared = Arc<Mutex<Journal>>;

fn entries(journal: &Shared) -> usize {
    journal.lock().unwrap_or_else(PoisonError::into_inner).entries.len()
}

/// Acquires the lease, writes to the journal while the lease is valid, and repeats.
async fn lead(node: Node, journal: Shared) -> anyhow::Result<()> {
    loop {
        let lease = node.acquire("leader").await?;
        println!("{} leads", node.id());
        while let Ok(permit) = lease.check() {
            let entry = format!("written by {} with token {}", node.id(), permit.token());
            if let Err(error) =
                journal.lock().unwrap_or_else(PoisonError::into_inner).write(&permit, entry)
            {
                println!("{}: {error}", node.id());
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        println!("{} no longer leads", node.id());
    }
}

/// Waits until a condition holds.
async fn until(
    what: &str,
    mut is: impl AsyncFnMut() -> anyhow::Result<bool>,
) -> anyhow::Result<()> {
    let began = Instant::now();
    while !is().await? {
        ensure!(
            began.elapsed() < Duration::from_secs(30),
            "timed out after 30 s waiting for: {what}"
        );
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    println!("{what}");
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> anyhow::Result<()> {
    let dir = tempfile::tempdir()?;
    let mut nodes: Vec<Node> = Vec::new();
    for node in NODES {
        nodes.push(start(node, &nodes, dir.path()).await?);
    }
    let gate =
        PersistentGate::create(dir.path().join("gate"), nodes[0].cluster_id().await?.0, "leader")?;
    let journal = Arc::new(Mutex::new(Journal { gate, entries: Vec::new() }));
    for node in &nodes {
        tokio::spawn(lead(node.clone(), journal.clone()));
    }
    until("the journal is written", async || Ok(entries(&journal) > 0)).await?;
    until("n4 and n5 resize pictures", async || {
        Ok(route(&nodes[0], "resize").await? == ["n4", "n5"])
    })
    .await?;

    nodes[1].shutdown().await; // like a crash: no graceful leave
    nodes[2].shutdown().await;
    until("n1 alone stores pictures", async || Ok(route(&nodes[3], "store").await? == ["n1"]))
        .await?;
    until("no majority, no leader", async || {
        Ok(nodes[0].quorum_status() == gossip::voters::QuorumStatus::Isolated)
    })
    .await?;
    let written = entries(&journal);
    ensure!(
        route(&nodes[0], "resize").await? == ["n4", "n5"],
        "routing must continue without a majority"
    );

    nodes[1] = start(NODES[1], &nodes[..1], dir.path()).await?;
    tokio::spawn(lead(nodes[1].clone(), journal.clone()));
    until("the journal is written again", async || Ok(entries(&journal) > written)).await
}

#[test]
fn it_goes_on_routing_while_the_majority_is_lost() -> anyhow::Result<()> {
    main()
}
