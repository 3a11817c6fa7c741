//! The search finds no second owner and no falling token.

use std::ops::Range;

use gossip::Node;
use gossip::testing::{Failure, FaultKind, Host, MemoryStore, Network, Outcome, search};
use tokio::time::sleep;

use super::cluster::{Behaviour, Checker, Worker, follow};
use super::{MS, SECOND};
use crate::{Deadlines, Error};

const COUNT: usize = 8;
/// The first three vote, unless there is a store.
const HOSTS: [&str; 5] = ["n1", "n2", "n3", "n4", "n5"];
/// This host has another shard count half of the time.
const MISCONFIGURED: &str = "n5";

#[derive(Clone)]
struct Program {
    store: Option<MemoryStore>,
    checker: Checker,
    /// Becomes true when the faults are over. All then participate with the same count, and stay.
    is_calm: tokio::sync::watch::Receiver<bool>,
}

impl Program {
    async fn run(self, host: Host) -> Outcome {
        let builder = match self.store.clone() {
            Some(store) => host.builder().store(store),
            None => host.builder().voters(HOSTS[..3].to_vec()).data_dir("data"),
        };
        let node = builder.start().await?;
        loop {
            self.participate(&host, &node).await?;
            sleep((host.random() % 2000) as u32 * MS).await;
        }
    }

    /// Participates for a random time, with handlers that are slow, stuck or failing at times.
    async fn participate(&self, host: &Host, node: &Node) -> Outcome {
        let is_calm = *self.is_calm.borrow();
        let delay = || [0, 0, 20, 300, 60_000][host.random() as usize % 5] * MS;
        let behaviour = Behaviour {
            prepare_takes: delay(),
            stop_takes: delay(),
            work_gap: Some(100 * MS),
            fails_after: (!is_calm && host.random().is_multiple_of(3)).then(delay),
            ..Behaviour::default()
        };
        let is_wrong = !is_calm && host.name() == MISCONFIGURED && host.random().is_multiple_of(2);
        let deadlines = Deadlines { prepare: SECOND, stop: SECOND / 2, stall: 2 * SECOND };
        let shards = follow(host, node, COUNT + usize::from(is_wrong), deadlines).await;
        let worker = Worker { host: host.clone(), checker: self.checker.clone(), behaviour };
        let drain = async {
            if !is_calm {
                sleep((host.random() % 10_000) as u32 * MS).await;
                shards.drain().await;
            }
            std::future::pending().await
        };
        tokio::select! {
            biased;
            result = shards.participate(worker) => match result {
                Ok(()) | Err(Error::OtherCount { .. }) => Ok(()),
                Err(error) => Err(error.into()),
            },
            never = drain => never,
        }
    }
}

async fn play(network: &Network, has_store: bool) -> Outcome {
    let (calm, is_calm) = tokio::sync::watch::channel(false);
    let checker = Checker::default();
    let program =
        Program { store: has_store.then(|| network.store()), checker: checker.clone(), is_calm };
    for host in HOSTS.map(|name| network.host(name)) {
        let program = program.clone();
        host.run(move |host| program.clone().run(host));
    }
    network.explore(FaultKind::ALL, 30 * SECOND).await;
    checker.result()?;
    calm.send_replace(true);
    // A search fails if this takes for ever.
    checker.served_by(COUNT, &HOSTS).await;
    checker.result()
}

/// Searches half of the seeds with named voters, and half with a store.
async fn search_both(seeds: Range<u64>) -> Result<(), Failure> {
    for seed in seeds {
        search([seed], async |network| play(network, seed % 2 == 1).await).await?;
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn the_promise_holds_under_random_faults() -> Result<(), Failure> {
    search_both(0..2).await
}

#[tokio::test(start_paused = true)]
#[ignore = "needs an optimised build: .ci/long runs it"]
async fn the_promise_holds_for_1000_seeds() -> Result<(), Failure> {
    search_both(0..1000).await
}

/// All voters are lost together, and new processes take over through the store.
#[tokio::test(start_paused = true)]
async fn tokens_rise_through_a_takeover() -> Outcome {
    let (network, checker) = (Network::new(1), Checker::default());
    let (_calm, is_calm) = tokio::sync::watch::channel(true);
    let program = Program { store: Some(network.store()), checker: checker.clone(), is_calm };
    let hosts = network.hosts(3);
    for host in &hosts {
        let program = program.clone();
        host.run(move |host| program.clone().run(host));
    }
    checker.served_by(COUNT, &HOSTS[..3]).await;
    let before = checker.tokens();
    hosts.iter().for_each(Host::restart);
    checker.served_by(COUNT, &HOSTS[..3]).await;
    assert!(checker.tokens().iter().min() > before.iter().max());
    checker.result()
}
