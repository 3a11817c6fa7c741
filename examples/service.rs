//! A whole service: five nodes, of which one leads and writes the journal, and each sends work to whoever does it.
//!
//! ```text
//! cargo run --release --example service
//! ```
//!
//! Here all nodes share a process, and two of the three voters crash on the way. On real hosts each process starts one node, and the
//! journal is a program that asks its gate in the same way.

use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::ensure;
use fencing_gate::{GateError, PersistentGate};
use gossip::{Node, Permit};

/// Each node, and what it does. The first three vote.
const NODES: [(&str, &str); 5] =
    [("n1", "store"), ("n2", "store"), ("n3", "store"), ("n4", "resize"), ("n5", "resize")];

/// Starts a node that calls those which are there already.
async fn start((name, role): (&str, &str), others: &[Node], dir: &Path) -> anyhow::Result<Node> {
    let node = Node::builder("pictures", name)
        .seeds(others.iter().map(|other| other.addr().to_string()))
        .founders(["n1", "n2", "n3"])
        .data_dir(dir.join(name))
        .metadata("role", role)
        .start_on_thread();
    Ok(node.await?)
}

/// Whom to send work of this kind. It does not take a majority to know that.
async fn route(node: &Node, role: &str) -> anyhow::Result<Vec<String>> {
    let mut workers = node.workers().await?;
    workers.retain(|worker| worker.record.metadata.value("role") == Some(role));
    let mut names: Vec<_> = workers.iter().map(|worker| worker.record.identity.id.to_string()).collect();
    names.sort();
    Ok(names)
}

/// What only the leader may write. Its gate refuses whoever led before.
struct Journal {
    gate: PersistentGate,
    entries: Vec<String>,
}

impl Journal {
    fn write(&mut self, permit: &Permit<'_>, entry: String) -> Result<(), GateError> {
        self.gate.admit(permit.genesis().0, permit.lease().as_str(), permit.token().into())?;
        self.entries.push(entry);
        Ok(())
    }
}

type Shared = Arc<Mutex<Journal>>;

fn entries(journal: &Shared) -> usize {
    journal.lock().unwrap_or_else(PoisonError::into_inner).entries.len()
}

/// Leads whenever a majority of the voters says so.
async fn lead(node: Node, journal: Shared) -> anyhow::Result<()> {
    loop {
        let lease = node.acquire("leader").await?;
        println!("{} leads", node.id());
        while let Ok(permit) = lease.check() {
            let entry = format!("{} was here with token {}", node.id(), permit.token());
            if let Err(error) = journal.lock().unwrap_or_else(PoisonError::into_inner).write(&permit, entry) {
                println!("{}: {error}", node.id());
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        println!("{} no longer leads", node.id());
    }
}

/// Waits until something is so.
async fn until(what: &str, mut is: impl AsyncFnMut() -> anyhow::Result<bool>) -> anyhow::Result<()> {
    let began = Instant::now();
    while !is().await? {
        ensure!(began.elapsed() < Duration::from_secs(30), "after half a minute still not so: {what}");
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
    let gate = PersistentGate::create(dir.path().join("gate"), nodes[0].genesis().await?.0, "leader")?;
    let journal = Arc::new(Mutex::new(Journal { gate, entries: Vec::new() }));
    for node in &nodes {
        tokio::spawn(lead(node.clone(), journal.clone()));
    }
    until("the journal is written", async || Ok(entries(&journal) > 0)).await?;
    until("n4 and n5 resize pictures", async || Ok(route(&nodes[0], "resize").await? == ["n4", "n5"]))
        .await?;

    nodes[1].shutdown().await; // a crash: it says no farewell
    nodes[2].shutdown().await;
    until("n1 alone stores pictures", async || Ok(route(&nodes[3], "store").await? == ["n1"])).await?;
    until("no majority, no leader", async || Ok(nodes[0].standing() == gossip::Standing::Isolated)).await?;
    let written = entries(&journal);
    ensure!(route(&nodes[0], "resize").await? == ["n4", "n5"], "work goes on without a majority");

    nodes[1] = start(NODES[1], &nodes[..1], dir.path()).await?;
    tokio::spawn(lead(nodes[1].clone(), journal.clone()));
    until("the journal goes on", async || Ok(entries(&journal) > written)).await
}

#[test]
fn it_goes_on_routing_while_the_majority_is_lost() -> anyhow::Result<()> {
    main()
}
