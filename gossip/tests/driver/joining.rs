//! What a node that has just started tells its program, on virtual time.

use std::time::Duration;

use gossip::testing::{Network, Outcome};
use gossip::{Event, Incarnation, Verdict};
use tokio::time::{Instant, sleep};

use crate::common::{event, id};

const MS: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);

#[tokio::test(start_paused = true)]
async fn a_new_node_can_tell_an_old_death_from_a_current_one() -> Outcome {
    let network = Network::new(1);
    network.set_time_limit(200 * SECOND);
    // A join reply has room for only some of these members.
    let _cluster = network.start_cluster(3).await?;
    let mut others = Vec::new();
    for number in 0..30 {
        others.push(network.host(&format!("m{number}")).builder().start().await?);
    }
    let _gone = network.host("gone").builder().start().await?;
    let _first = network.host("back").builder().start().await?;
    sleep(5 * SECOND).await;
    network.host("gone").crash();
    network.host("back").crash();
    sleep(5 * SECOND).await;
    network.host("back").restart();
    let _second = network.host("back").builder().start().await?;
    sleep(5 * SECOND).await;

    for number in 0..5 {
        let node = network.host(&format!("new{number}")).builder().start().await?;
        let (mut events, mut replaced) = (node.events(), Vec::new());
        while let Ok(Some(event)) = tokio::time::timeout(2 * SECOND, events.next()).await {
            if let Event::Verdict { id, incarnation, verdict: Verdict::Dead { .. } } = event {
                replaced.push((node.is_replaced(&id, incarnation).await?, id));
            }
        }
        // The old death is reported only if the view has arrived before that member's record.
        replaced.retain(|death| *death != (true, id("back")));
        assert_eq!(replaced, [(false, id("gone"))]);
        others.push(node);
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_that_cannot_join_stops_waiting_for_the_member_list() -> Outcome {
    let network = Network::new(1);
    let seed = format!("{}:7000", network.host("unused").ip());
    let node = network.host("lost").builder().seed(seed).start().await?;
    let start = Instant::now();
    assert!(!node.is_replaced(&id("lost"), node.identity().await?.incarnation).await?);
    assert!(start.elapsed() < SECOND, "a listed member needs no wait");
    for _ in 0..3 {
        assert!(!node.is_replaced(&id("other"), Incarnation::FIRST).await?);
    }
    assert!((10 * SECOND..11 * SECOND).contains(&start.elapsed()), "{:?}", start.elapsed());
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn the_first_pool_after_ready_is_complete() -> Outcome {
    for servers in [5, 24] {
        let network = Network::new(1);
        network.set_time_limit(200 * SECOND);
        network.set_delay(MS..=20 * MS);
        let _servers = network.start_cluster_without_voters(servers).await?;
        sleep(3 * SECOND).await;
        for number in 0..20 {
            let node = network.host(&format!("client{number}")).builder().start().await?;
            let built_before = node.pool().build().await?;
            node.ready().await?;
            assert_eq!(built_before.snapshot().len(), servers + 1, "client{number}");
            assert_eq!(node.pool().build().await?.snapshot().len(), servers + 1, "client{number}");
            node.leave().await?;
            sleep(537 * MS).await;
        }
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_neighbour_that_is_never_heard_delays_ready_by_at_most_ten_intervals() -> Outcome {
    let network = Network::new(1);
    let _servers = network.start_cluster_without_voters(5).await?;
    sleep(3 * SECOND).await;
    let host = network.host("client");
    network.cut("n5", "client");
    let node = host.builder().configure(|config| config.indirect_probes(0)).start().await?;
    event(&mut node.events(), "the event", |event| (*event == Event::Ready).then_some(())).await;
    let start = Instant::now();
    node.ready().await?;
    assert!((100 * MS..=SECOND).contains(&start.elapsed()), "{:?}", start.elapsed());
    Ok(())
}

#[tokio::test(start_paused = true)]
#[ignore = "costly: .ci/costly runs it"]
async fn an_old_death_is_not_taken_for_a_current_one_when_the_seeds_reply_late() -> Outcome {
    let network = Network::new(1);
    network.set_time_limit(200 * SECOND);
    let _cluster = network.start_cluster(3).await?;
    let mut others = Vec::new();
    for number in 0..30 {
        others.push(network.host(&format!("m{number}")).builder().start().await?);
    }
    let first = network.host("back").builder().start().await?.identity().await?.incarnation;
    sleep(5 * SECOND).await;
    network.host("back").crash();
    sleep(5 * SECOND).await;
    network.host("back").restart();
    let _second = network.host("back").builder().start().await?;

    for number in 0..5 {
        let (name, host) = (format!("new{number}"), network.host(&format!("new{number}")));
        network.partition(&[&name]);
        let node = host.builder().start().await?;
        let mut events = node.events();
        sleep(15 * SECOND).await;
        network.heal();
        let is_death = |event: &Event| {
            matches!(event, Event::Verdict { id, .. } if id.as_str() == "back").then_some(())
        };
        event(&mut events, "the old verdict", is_death).await;
        assert!(node.is_replaced(&id("back"), first).await?, "{name}");
        others.push(node);
    }
    Ok(())
}
