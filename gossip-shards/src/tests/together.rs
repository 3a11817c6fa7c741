//! Participants that arrive or leave together move each shard about once.

use gossip::testing::{Fault, Network, Outcome};
use tokio::time::{Instant, sleep};

use super::cluster::{Behaviour, Cluster};
use super::{MS, SECOND};

const COUNT: usize = 60;
const HOSTS: [&str; 6] = ["a", "b", "c", "d", "e", "f"];

fn with_large_shard() -> Behaviour {
    Behaviour { large: Some((0, 1900 * MS)), ..Behaviour::default() }
}

#[tokio::test(start_paused = true)]
async fn a_common_start_and_a_pause_of_the_voters_each_start_a_shard_about_once() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    network.set_delay(20 * MS..=20 * MS);
    let (mut began, mut all) = (Instant::now(), Vec::new());
    for name in HOSTS {
        all.push(cluster.join(name, Behaviour::default()).await);
    }
    for _ in 0..2 {
        cluster.served_by(&HOSTS).await;
        sleep(SECOND).await;
        let starts = cluster.checker.starts(began).len();
        assert!((COUNT..=COUNT * 3 / 2).contains(&starts), "{starts}");
        began = Instant::now();
        network.play(1500 * MS, ["v1", "v2"].map(|voter| Fault::pause(voter).for_ms(1500))).await;
    }
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn leavers_hand_no_shard_to_each_other() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let mut all = cluster.join_all(&HOSTS[..4], Behaviour::default()).await;
    all.push(cluster.join("e", Behaviour { prepare_takes: SECOND, ..Behaviour::default() }).await);
    cluster.served_by(&HOSTS[..5]).await;
    sleep(SECOND).await;
    let began = Instant::now();
    tokio::join!(all[0].shards.drain(), all[1].shards.drain(), all[2].shards.drain());
    cluster.served_by(&["d", "e"]).await;
    let starts = cluster.checker.starts(began);
    assert!(starts.len() == COUNT * 3 / 5 && starts.iter().all(|it| it.was_prepared));
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn a_slow_stop_pauses_no_shard_of_another_leaver_for_long() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let all = cluster.join_all(&HOSTS[..4], with_large_shard()).await;
    sleep(5 * SECOND).await;
    let (owner, began) = (cluster.checker.servers().remove(0), Instant::now());
    let slow = HOSTS.iter().position(|host| *host == owner).ok_or("no owner")?;
    tokio::join!(all[slow].shards.drain(), all[(slow + 1) % 4].shards.drain());
    cluster.served_by(&[HOSTS[(slow + 2) % 4], HOSTS[(slow + 3) % 4]]).await;
    let long = cluster.checker.pauses(began).into_iter().filter(|&pause| pause > 500 * MS);
    assert!(long.count() < COUNT / 4);
    assert!(cluster.checker.starts(began).len() <= COUNT / 2 * 3 / 2);
    cluster.checker.result()
}
