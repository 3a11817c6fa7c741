use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

use fencing_gate::{GateError, PersistentGate};
use gossip::{Node, lease::Permit};
use tokio::time::sleep;
use tracing_subscriber::filter::LevelFilter;

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;

async fn start(number: u16) -> Result<Node> {
    let builder = Node::builder("demo", format!("n{number}")) // cluster name, node name
        .bind(([127, 0, 0, 1], 7000 + number).into())
        .seeds(["127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"])
        .voters(["n1", "n2", "n3"])
        .data_dir(format!("data/n{number}"));
    Ok(builder.start_on_thread().await?)
}

fn append(journal: &Path, permit: &Permit<'_>) -> Result {
    let mut file = File::options().create(true).append(true).open(journal)?;
    Ok(file.write_all(format!("{}\n", permit.token()).as_bytes())?)
}

async fn lead(node: Node, journal: PathBuf, write: fn(&Path, &Permit<'_>) -> Result) -> Result {
    loop {
        let lease = node.acquire("leader").await?; // waits for the grant
        lease.end_unless_checked(Duration::from_secs(10)); // frees the lease if this loop hangs
        while let Ok(permit) = lease.check() {
            sleep(Duration::from_secs(1)).await; // stands for real work
            match write(&journal, &permit) {
                Ok(()) => println!("wrote with token {}", permit.token()),
                Err(error) => println!("write failed: {error}"),
            }
        }
        println!("lost the lease");
    }
}

fn append_fenced(journal: &Path, permit: &Permit<'_>) -> Result {
    let (path, cluster_id) = (journal.with_extension("gate"), permit.cluster_id().0);
    let mut gate = match PersistentGate::open(&path, cluster_id, "leader") {
        Err(GateError::Missing { .. }) if !journal.exists() => {
            PersistentGate::create(&path, cluster_id, "leader")?
        }
        opened => opened?,
    };
    gate.admit(cluster_id, "leader", permit.token().into())?;
    append(journal, permit) // the gate stays locked until this returns
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result {
    tracing_subscriber::fmt().with_max_level(LevelFilter::WARN).init(); // the node's warnings
    let number = std::env::args().nth(1).ok_or("pass 1, 2 or 3")?.parse()?;
    let node = start(number).await?;
    lead(node, "data/journal".into(), append_fenced).await
}

#[tokio::test(start_paused = true)]
async fn a_former_leader_cannot_write() -> Result {
    let write = if std::env::var("NO_GATE").is_ok() { append } else { append_fenced };
    let dir = tempfile::tempdir()?;
    let journal = dir.path().join("journal");
    let network = gossip::testing::Network::new(1); // 1 fixes its random choices
    let nodes = network.start_cluster(3).await?; // voters on the hosts n1, n2 and n3

    network.host("n1").spawn(lead(nodes[0].clone(), journal.clone(), write));
    sleep(Duration::from_secs(3)).await;
    network.host("n2").spawn(lead(nodes[1].clone(), journal.clone(), write));
    network.host("n1").pause();
    sleep(Duration::from_secs(4)).await;
    network.host("n1").resume();
    sleep(Duration::from_secs(1)).await;

    let text = std::fs::read_to_string(journal)?;
    let tokens: Vec<u64> = text.lines().flat_map(str::parse).collect();
    assert!(tokens.is_sorted(), "a former leader wrote: {tokens:?}");
    assert!(tokens.first() < tokens.last(), "the lease did not move");
    Ok(())
}
