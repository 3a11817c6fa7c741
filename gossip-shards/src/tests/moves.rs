//! Joins, drains and failures, one at a time. Where a test has a link, another system had that bug.

use gossip::testing::{Network, Outcome};
use tokio::time::{Instant, sleep, timeout};

use super::cluster::{Behaviour, Cluster, follow};
use super::{MS, SECOND};
use crate::Deadlines;

const COUNT: usize = 60;

fn slow(prepare_ms: u32, stop_ms: u32) -> Behaviour {
    Behaviour { prepare_takes: prepare_ms * MS, stop_takes: stop_ms * MS, ..Behaviour::default() }
}

/// <https://github.com/robot-head/crabka/pull/521>
#[tokio::test(start_paused = true)]
async fn a_join_waits_for_the_owners_and_pauses_only_its_share_after_preparing_it() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _old = cluster.join_all(&["a", "b"], slow(0, 300)).await;
    let began = Instant::now();
    let _new = cluster.join("c", slow(2000, 0)).await;
    cluster.served_by(&["a", "b", "c"]).await;
    sleep(SECOND).await;

    let pauses = cluster.checker.pauses(began);
    assert!(pauses.len() == COUNT / 3 && pauses.iter().all(|&pause| pause < 20 * MS), "{pauses:?}");
    for owner in cluster.checker.last_owners().iter().filter(|owner| owner.began > began) {
        assert!(owner.host == "c" && owner.was_prepared && owner.began > began + 2300 * MS);
    }
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn a_drain_moves_only_its_shards_after_they_are_prepared() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let mut all = cluster.join_all(&["a", "b", "c"], slow(500, 0)).await;
    let (began, leaver) = (Instant::now(), all.remove(1));
    leaver.shards.drain().await;
    assert!(leaver.task.finished().await);
    // The process may end now.
    network.host("b").crash();
    cluster.served_by(&["a", "c"]).await;

    let pauses = cluster.checker.pauses(began);
    assert!(pauses.len() == COUNT / 3 && pauses.iter().all(|&pause| pause < 20 * MS), "{pauses:?}");
    assert!(cluster.checker.last_owners().iter().all(|it| it.began < began || it.was_prepared));
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn any_node_knows_the_owners_and_a_sole_survivor_serves_all_shards() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let router = follow(&network.host("v1"), &cluster.voters[0], COUNT, Deadlines::default()).await;
    assert_eq!(router.owner("user/7"), None);
    let _all = cluster.join_all(&["a", "b", "c"], Behaviour::default()).await;
    let owners =
        || Vec::from_iter(router.ids().flat_map(|id| Some(router.owner_of(id)?.id().to_string())));
    assert_eq!(owners(), cluster.checker.servers());
    assert_eq!(router.owner("user/7"), router.owner_of(router.shard_of("user/7")));

    let began = Instant::now();
    network.host("a").crash();
    network.host("c").crash();
    cluster.served_by(&["b"]).await;
    assert!(began.elapsed() < 1500 * MS, "{:?}", began.elapsed());
    sleep(SECOND).await;
    assert_eq!(owners(), ["b"; COUNT]);

    cluster.voters[0].clone().shutdown().await;
    sleep(MS).await;
    assert_eq!(router.owner("user/7"), None, "a stopped node knows of no owner");
    cluster.checker.result()
}

/// <https://github.com/apache/kafka/pull/15212>, <https://github.com/akka/akka-core/pull/32976>
#[tokio::test(start_paused = true)]
async fn a_shard_that_returns_during_its_stop_restarts_after_that_with_a_higher_token() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _owner = cluster.join_all(&["a"], slow(0, 1500)).await;
    let (before, began) = (cluster.checker.tokens(), Instant::now());
    let visitor = cluster.join("b", Behaviour::default()).await;
    sleep(700 * MS).await;
    visitor.shards.drain().await;
    sleep(3 * SECOND).await;

    assert_eq!(cluster.checker.servers(), ["a"; COUNT]);
    let higher = cluster.checker.tokens().into_iter().zip(before).filter(|(now, then)| now > then);
    assert_eq!(higher.count(), COUNT / 2);
    for all in cluster.checker.history().owners.values().filter(|all| all.len() > 1) {
        assert!(
            all[0].ended.is_some_and(|ended| ended > began + 1500 * MS && ended <= all[1].began)
        );
    }
    cluster.checker.result()
}

/// <https://github.com/golemcloud/golem/pull/3766>,
/// <https://github.com/akkadotnet/akka.net/pull/8055>
#[tokio::test(start_paused = true)]
async fn a_stuck_preparation_and_a_stuck_stop_delay_a_move_only_until_their_deadlines() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _owner = cluster.join_all(&["a"], slow(0, 3_600_000)).await;
    let began = Instant::now();
    let _new = cluster.join("b", slow(3_600_000, 0)).await;
    cluster.served_by(&["a", "b"]).await;
    assert!((7 * SECOND..8 * SECOND).contains(&began.elapsed()), "{:?}", began.elapsed());
    assert!(cluster.checker.last_owners().iter().all(|owner| !owner.was_prepared));
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn a_handler_that_panics_is_called_again_and_holds_up_no_move() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, 2).await;
    let began = Instant::now();
    let _all =
        cluster.join_all(&["a", "b"], Behaviour { panics: true, ..Behaviour::default() }).await;
    assert!(began.elapsed() < 4 * SECOND, "{:?}", began.elapsed());
    cluster.checker.result()
}

/// <https://github.com/akka/akka-core/issues/29034>
#[tokio::test(start_paused = true)]
async fn the_eviction_of_either_side_ends_a_move() -> Outcome {
    for (victim, survivor) in [("a", "b"), ("b", "a")] {
        let network = Network::new(1);
        let cluster = Cluster::start(&network, COUNT).await;
        let _owner = cluster.join_all(&["a"], slow(0, 1000)).await;
        let _new = cluster.join("b", Behaviour::default()).await;
        sleep(700 * MS).await;
        network.host(victim).crash();
        sleep(1500 * MS).await;
        assert_eq!(cluster.checker.servers(), [survivor; COUNT]);
        cluster.checker.result()?;
    }
    Ok(())
}

/// <https://github.com/akkadotnet/akka.net/pull/4000>,
/// <https://github.com/akka/akka-core/issues/29549>
#[tokio::test(start_paused = true)]
async fn two_drains_at_once_finish_and_so_does_the_last() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let all = cluster.join_all(&["a", "b", "c"], slow(100, 100)).await;
    timeout(SECOND, async { tokio::join!(all[0].shards.drain(), all[1].shards.drain()) }).await?;
    timeout(SECOND, cluster.served_by(&["c"])).await?;
    timeout(SECOND, all[2].shards.drain()).await?;
    assert!(cluster.checker.servers().is_empty());
    assert!(all[2].node.view().await?.is_some_and(|view| view.leases().next().is_none()));
    cluster.checker.result()
}

/// <https://github.com/golemcloud/golem/pull/3834>,
/// <https://github.com/temporalio/temporal/issues/11108>
#[tokio::test(start_paused = true)]
async fn a_stalled_task_loses_its_shards_although_node_and_handlers_run() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _healthy = cluster.join_all(&["a"], Behaviour::default()).await;
    let node = cluster.node("b").await;
    let shards = follow(&network.host("b"), &node, COUNT, Deadlines::default()).await;
    let busy = Behaviour { work_gap: Some(100 * MS), ..Behaviour::default() };
    let mut stalling = Box::pin(shards.participate(cluster.worker("b", busy)));
    tokio::select! {
        biased;
        result = &mut stalling => return Ok(result?),
        () = cluster.served_by(&["a", "b"]) => {}
    }
    // Nobody polls the participant from here on.
    timeout(5100 * MS, cluster.served_by(&["a"])).await?;
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn dropping_the_participant_gives_its_shards_up_at_once() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _healthy = cluster.join_all(&["a"], Behaviour::default()).await;
    let node = cluster.node("b").await;
    let shards = follow(&network.host("b"), &node, COUNT, Deadlines::default()).await;
    tokio::select! {
        biased;
        result = shards.participate(cluster.worker("b", Behaviour::default())) => result?,
        () = cluster.served_by(&["a", "b"]) => {}
    }
    timeout(50 * MS, cluster.served_by(&["a"])).await?;
    cluster.checker.result()
}

/// <https://github.com/apache/kafka/pull/21305>
#[tokio::test(start_paused = true)]
async fn an_evicted_owner_rejoins_and_its_old_handles_stay_invalid() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let _all = cluster.join_all(&["a", "b"], Behaviour::default()).await;
    let (servers, owners) = (cluster.checker.servers(), cluster.checker.last_owners());
    network.host("b").pause();
    cluster.served_by(&["a"]).await;
    network.host("b").resume();
    sleep(3 * SECOND).await;
    assert_eq!(cluster.checker.servers(), servers);
    assert!(owners.iter().all(|old| old.shard.check().is_ok() == (old.host == "a")));
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn participants_that_race_for_a_slot_get_the_lowest_ones() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let (names, mut all) = (["a", "b", "c", "d", "e", "f"], Vec::new());
    for name in names {
        all.push(cluster.join(name, Behaviour::default()).await);
    }
    sleep(3 * SECOND).await;
    let view = cluster.voters[0].view().await?.ok_or("no view")?;
    let slots: Vec<String> = view.leases().map(|(name, ..)| name.to_string()).collect();
    assert_eq!(slots, Vec::from_iter((0..6).map(|slot| format!("shards/orders/60/{slot}"))));
    let servers = cluster.checker.servers();
    assert!(names.iter().all(|name| servers.iter().filter(|it| it == name).count() == COUNT / 6));
    cluster.checker.result()
}

#[tokio::test(start_paused = true)]
async fn neither_check_nor_owner_allocates() -> Outcome {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let all = cluster.join_all(&["a", "b"], Behaviour::default()).await;
    let shard = cluster.checker.last_owners().remove(0).shard;
    let allocations = allocation_counter::measure(|| {
        assert!(shard.check().is_ok() && all[0].shards.owner("user/7").is_some());
    });
    assert_eq!(allocations.count_total, 0);
    Ok(())
}
