//! A seed gives the same events in another process, and after other seeds.
//!
//! `SEEDS=1000 cargo test --release -p gossip --test driver repeatability` is the long form.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gossip::testing::{FaultKind, Host, MemoryStore, Network, Outcome, search};
use tokio::time::{Instant, sleep};

/// Set in the second process, which runs the seeds backwards and prints their hashes.
const SECOND_PROCESS: &str = "GOSSIP_TEST_SECOND_PROCESS";

/// Hashes what the hosts see, with the time.
#[derive(Clone)]
struct Recorder {
    began: Instant,
    hasher: Arc<Mutex<DefaultHasher>>,
}

impl Recorder {
    fn record(&self, host: &Host, what: impl std::fmt::Debug) {
        let line = (self.began.elapsed(), host.name(), format!("{what:?}"));
        line.hash(&mut *self.hasher.lock().expect("not poisoned"));
    }
}

/// Uses events, pools, state and a lease, from several tasks.
async fn program(host: Host, store: Option<MemoryStore>, recorder: Recorder) -> Outcome {
    let builder = match store {
        Some(store) => host.builder().store(store),
        None => host.builder().voters(["n1", "n2", "n3"]).data_dir("data"),
    };
    let node = builder.start().await?;
    let (mut events, own, recording) = (node.events(), host.clone(), recorder.clone());
    host.spawn(async move {
        while let Some(event) = events.next().await {
            recording.record(&own, event);
        }
        Ok(())
    });
    // tokio wakes the readers of one pool in a random order.
    let pool = node.pool().build().await?;
    for reader in 0..3 {
        let (mut changes, state) = (pool.changes(), node.state());
        let (own, recording) = (host.clone(), recorder.clone());
        host.spawn(async move {
            while let Some(change) = changes.next().await {
                recording.record(&own, (reader, change));
                state.set("reader", own.random().to_string()).await?;
            }
            Ok(())
        });
    }
    loop {
        let lease = node.acquire("leader").await?;
        recorder.record(&host, lease.token());
        sleep(Duration::from_millis(host.random() % 2000)).await;
    }
}

/// Odd seeds play `random_faults` on a plain network, and even ones are those of a search.
async fn hash_of(seed: u64) -> u64 {
    let recorder = Recorder { began: Instant::now(), hasher: Arc::default() };
    let start = |network: &Network| {
        for host in network.hosts(5) {
            let (store, recorder) = ((seed % 3 == 2).then(|| network.store()), recorder.clone());
            host.run(move |host| program(host, store.clone(), recorder.clone()));
        }
    };
    if seed % 2 == 1 {
        let network = Network::new(seed);
        start(&network);
        network.random_faults(FaultKind::ALL, Duration::from_secs(20)).await;
    } else {
        let outcome = search([seed], async |network| {
            start(network);
            network.explore(FaultKind::ALL, Duration::from_secs(20)).await;
            Ok(())
        });
        outcome.await.expect("no task fails");
    }
    recorder.hasher.lock().expect("not poisoned").finish()
}

#[tokio::test(start_paused = true)]
async fn each_seed_gives_the_same_events_in_another_process() {
    let count = std::env::var("SEEDS").map_or(2, |count| count.parse().expect("a number"));
    if std::env::var_os(SECOND_PROCESS).is_some() {
        for seed in (0..count).rev() {
            println!("\nseed {seed}: {:016x}", hash_of(seed).await);
        }
        return;
    }
    let name = std::thread::current().name().expect("the name of the test").to_owned();
    let mut second = Command::new(std::env::current_exe().expect("this program"));
    second.args(["--exact", &name, "--nocapture"]).env(SECOND_PROCESS, "1");
    let second = std::thread::spawn(move || second.output().expect("it starts"));

    let mut hashes = Vec::new();
    for seed in 0..count {
        let hash = hash_of(seed).await;
        assert!(!hashes.contains(&hash), "seed {seed} repeats another");
        hashes.push(hash);
    }
    let printed = String::from_utf8(second.join().expect("no panic").stdout).expect("text");
    for (seed, hash) in hashes.iter().enumerate() {
        assert!(printed.contains(&format!("seed {seed}: {hash:016x}")), "seed {seed} differs");
    }
}
