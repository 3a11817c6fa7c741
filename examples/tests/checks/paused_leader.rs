//! A leader appends numbered entries to a shared ledger, under all kinds of faults.

use std::sync::Arc;
use std::time::Duration;

use fencing_gate::FencingGate;
use gossip::testing::{Failure, FaultKind, Host, Outcome, search};
use tokio::sync::Mutex;

struct Ledger {
    entries: usize,
    gate: Option<FencingGate>,
}

async fn lead(host: Host, ledger: Arc<Mutex<Ledger>>, is_fenced: bool) -> Outcome {
    let node = host.builder().voters(["n1", "n2", "n3"]).data_dir("data").start().await?;
    let cluster_id = node.cluster_id().await?.0;
    if is_fenced {
        ledger.lock().await.gate.get_or_insert(FencingGate::new(cluster_id, "leader")?);
    }
    loop {
        let lease = node.acquire("leader").await?;
        let admit = |ledger: &mut Ledger| match &mut ledger.gate {
            Some(gate) => gate.admit(cluster_id, "leader", lease.token().into()).is_ok(),
            None => true,
        };
        while lease.check().is_ok() {
            // Read the ledger, and prepare the next entry.
            let mut open = ledger.lock().await;
            if !admit(&mut open) {
                break;
            }
            let number = open.entries + 1;
            drop(open);
            tokio::time::sleep(Duration::from_millis(100)).await;

            // The host may have been paused since the check.
            let mut open = ledger.lock().await;
            if !admit(&mut open) {
                break;
            }
            open.entries += 1;
            if number != open.entries {
                return Err(format!("entry {} has the number {number}", open.entries).into());
            }
        }
    }
}

async fn with_faults(seeds: u64, is_fenced: bool) -> Result<(), Failure> {
    search(0..seeds, async |network| {
        let ledger = Arc::new(Mutex::new(Ledger { entries: 0, gate: None }));
        for host in network.hosts(3) {
            let ledger = ledger.clone();
            host.run(move |host| lead(host, ledger.clone(), is_fenced));
        }
        while ledger.lock().await.entries == 0 {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        network.explore(FaultKind::ALL, Duration::from_secs(20)).await;
        Ok(())
    })
    .await
}

#[tokio::test(start_paused = true)]
async fn a_lease_alone_does_not_protect_the_ledger() {
    let failure = with_faults(100, false).await.expect_err("a pause corrupts it");
    println!("{failure}");
    assert!(failure.reason.contains("has the number"));
}

#[tokio::test(start_paused = true)]
async fn fencing_tokens_do() -> Result<(), Failure> {
    let seeds = std::env::var("SEEDS").map_or(10, |seeds| seeds.parse().expect("a number"));
    with_faults(seeds, true).await
}
