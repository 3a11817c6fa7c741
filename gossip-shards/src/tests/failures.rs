//! Handlers fail: for one shard, on one host, or everywhere.

use gossip::testing::{Network, Outcome};
use tokio::time::{Instant, sleep, timeout};

use super::cluster::{Behaviour, Cluster};
use super::{MS, SECOND};

const COUNT: usize = 12;
const SOUND: [&str; 2] = ["a", "b"];

async fn epoch(cluster: &Cluster<'_>) -> u64 {
    cluster.voters[0].view().await.expect("it runs").expect("a view").epoch.get()
}

#[tokio::test(start_paused = true)]
async fn a_shard_that_fails_everywhere_gets_higher_tokens_and_stops_no_other() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let mut all = Vec::new();
    for name in ["a", "b", "c"] {
        all.push(cluster.join(name, Behaviour { broken_below: 1, ..Behaviour::default() }).await);
    }
    sleep(5 * SECOND).await;
    let (began, before) = (Instant::now(), epoch(&cluster).await);
    sleep(15 * SECOND).await;
    let starts =
        Vec::from_iter(cluster.checker.starts(began).iter().map(|it| it.shard.id().index()));
    assert_eq!((starts, cluster.checker.servers().len()), (vec![0; 5], COUNT - 1));
    assert!(epoch(&cluster).await - before <= 10);
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn a_participant_that_cannot_prepare_most_shards_pauses_none() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _sound = cluster.join_all(&SOUND, Behaviour::default()).await;
    let began = Instant::now();
    let broken = cluster.join("c", Behaviour { broken_below: COUNT, ..Behaviour::default() }).await;
    assert!(!broken.shards.has_joined());
    for (seconds, has_joined) in [(3, true), (5, false), (5, true)] {
        sleep(seconds * SECOND).await;
        assert_eq!(broken.shards.has_joined(), has_joined, "after {:?}", began.elapsed());
    }
    assert!(cluster.checker.starts(began).is_empty() && cluster.checker.servers().len() == COUNT);
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn a_few_shards_that_cannot_be_prepared_move_all_the_same() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, 60).await;
    let _sound = cluster.join_all(&["a"], Behaviour::default()).await;
    let began = Instant::now();
    let _new = cluster.join("b", Behaviour { broken_below: 10, ..Behaviour::default() }).await;
    sleep(8 * SECOND).await;
    let owners = cluster.checker.last_owners();
    assert_eq!(owners.iter().filter(|owner| owner.host == "b").count(), 30);
    let starts = cluster.checker.starts(began);
    assert!(starts.iter().any(|it| !it.was_prepared));
    assert!(starts.iter().all(|it| it.was_prepared == (it.shard.id().index() >= 10)));
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn a_participant_that_cannot_serve_steps_aside_for_longer_each_time() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _sound = cluster.join_all(&SOUND, Behaviour::default()).await;
    let broken =
        cluster.join("c", Behaviour { fails_after: Some(MS), ..Behaviour::default() }).await;
    sleep(SECOND).await;
    for away in [5, 10] {
        timeout(5500 * MS, cluster.served_by(&SOUND)).await?;
        let began = Instant::now();
        while cluster.checker.starts(began).is_empty() {
            sleep(10 * MS).await;
        }
        assert!(began.elapsed().abs_diff(away * SECOND) < SECOND && broken.shards.has_joined());
    }
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn a_participant_that_fails_by_long_timeouts_steps_aside_too() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _sound = cluster.join_all(&SOUND, Behaviour::default()).await;
    let slow = Behaviour { fails_after: Some(8 * SECOND), ..Behaviour::default() };
    let _broken = cluster.join("c", slow).await;
    cluster.served_by(&["a", "b", "c"]).await;
    timeout(28 * SECOND, cluster.served_by(&SOUND)).await?;
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn an_outage_of_the_database_moves_no_shard_and_all_restarts_share_decisions() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let busy = Behaviour { work_gap: Some(200 * MS), ..Behaviour::default() };
    let _all = cluster.join_all(&["a", "b", "c"], busy).await;
    let (servers, before, began) =
        (cluster.checker.servers(), epoch(&cluster).await, Instant::now());
    cluster.checker.history().is_database_down = true;
    sleep(20 * SECOND).await;
    assert!(cluster.checker.servers().is_empty() && epoch(&cluster).await - before <= 14);
    cluster.checker.history().is_database_down = false;
    timeout(4 * SECOND, cluster.served_by(&["a", "b", "c"])).await?;
    sleep(8 * SECOND).await;
    assert!(
        cluster.checker.starts(began).iter().all(|it| it.host == servers[it.shard.id().index()])
    );
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn all_shards_are_served_soon_after_an_outage_beside_a_broken_participant() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let busy = Behaviour { work_gap: Some(200 * MS), ..Behaviour::default() };
    let _sound = cluster.join_all(&SOUND, busy).await;
    let _broken = cluster.join("c", Behaviour { broken_below: COUNT, ..busy }).await;
    cluster.checker.history().is_database_down = true;
    sleep(16 * SECOND).await;
    cluster.checker.history().is_database_down = false;
    timeout(10 * SECOND, cluster.served_by(&SOUND)).await?;
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
#[ignore = "slow: .ci/slow runs it"]
async fn a_restart_waits_while_the_cluster_has_all_its_leases() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let mut held = Vec::new();
    for number in 0..127 {
        held.push(cluster.voters[0].acquire(format!("other/{number}")).await?);
    }
    let began = Instant::now();
    let _only = cluster.join("a", Behaviour { broken_below: 1, ..Behaviour::default() }).await;
    sleep(10 * SECOND).await;
    assert_eq!(
        (cluster.checker.starts(began).len(), cluster.checker.servers().len()),
        (COUNT, COUNT - 1)
    );
    held.pop();
    sleep(SECOND).await;
    assert_eq!(cluster.checker.starts(began).len(), COUNT + 1);
    cluster.checker.result()
}
