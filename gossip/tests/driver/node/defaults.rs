//! What the obvious calls answer before a node has joined, while it is cut off, and after a
//! restart.

use std::assert_matches;
use std::time::Duration;

use gossip::error::{ConfigError, StartError};
use gossip::testing::{Network, Outcome};
use gossip::{Config, Event, Incarnation, Node, Verdict};
use tokio::time::{sleep, timeout};

use crate::common::{id, in_quorum};

const SECOND: Duration = Duration::from_secs(1);

#[tokio::test(start_paused = true)]
async fn a_pool_is_empty_until_the_node_has_joined_but_not_when_it_rejoins() -> Outcome {
    let network = Network::new(1);
    let _nodes = network.start_cluster(3).await?;
    let host = network.host("late");
    network.partition(&["late"]);
    let late = host.builder().start().await?;
    let pool = late.pool().build().await?;
    assert!(late.workers().await?.is_empty());
    sleep(10 * SECOND).await;
    assert!(pool.snapshot().is_empty());
    network.heal();
    late.ready().await?;
    assert_eq!(pool.snapshot().len(), 4);

    sleep(5 * SECOND).await;
    let before = late.identity().await?.incarnation;
    let emptied = pool.wait_for(|members| members.is_empty());
    host.pause();
    sleep(5 * SECOND).await;
    host.resume();
    assert!(timeout(10 * SECOND, emptied).await.is_err());
    assert!(late.identity().await?.incarnation > before);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn workers_are_the_other_members_of_a_default_pool() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster_without_voters(5).await?;
    nodes[1].set_draining(true).await?;
    nodes[2].set_ready(false).await?;
    let flapping = network.host("n5");
    for _ in 0..2 {
        sleep(5 * SECOND).await;
        flapping.pause();
        sleep(2 * SECOND).await;
        flapping.resume();
    }
    sleep(5 * SECOND).await;
    assert!(nodes[0].member(nodes[4].id()).await?.is_some_and(|it| it.takes_work()));
    let workers = nodes[0].workers().await?;
    assert_eq!(Vec::from_iter(workers.iter().map(|it| &it.record.identity.id)), [nodes[3].id()]);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_newcomer_hears_only_of_the_old_deaths_that_still_hold() -> Outcome {
    let network = Network::new(1);
    let _nodes = network.start_cluster(5).await?;
    ["n4", "n5"].iter().for_each(|name| network.host(name).crash());
    sleep(5 * SECOND).await;
    network.host("n4").restart();
    let _n4 = network.host("n4").builder().start().await?;
    sleep(5 * SECOND).await;
    let mut newcomers = Vec::new();
    for number in 0..8 {
        let newcomer = network.host(&format!("newcomer{number}")).builder().start().await?;
        let (mut events, mut dead) = (newcomer.events(), Vec::new());
        while let Ok(Some(event)) = timeout(2 * SECOND, events.next()).await {
            if let Event::Verdict { id, verdict: Verdict::Dead { .. }, .. } = event {
                dead.push(id);
            }
        }
        assert_eq!(dead, [id("n5")]);
        newcomers.push(newcomer);
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_that_is_cut_off_names_neither_itself_as_holder_nor_a_newcomer_as_absent() -> Outcome
{
    let network = Network::new(1);
    let nodes = network.start_cluster(4).await?;
    let _lease = nodes[3].acquire("job").await?;
    let mut holders = nodes[3].watch_holder("job").await?;
    assert!(holders.next().await?.is_some());
    let host = network.host("newcomer");
    network.partition(&["n4"]);
    assert_eq!(timeout(2 * SECOND, holders.next()).await??, None);
    assert_eq!(nodes[3].holder("job").await?, None);

    let incarnation = host.builder().start().await?.identity().await?.incarnation;
    assert!(
        timeout(20 * SECOND, nodes[3].wait_for_end(&id("newcomer"), incarnation)).await.is_err()
    );
    let ending = nodes[0].wait_for_end(&id("nobody"), Incarnation::FIRST).await?;
    assert_matches!(ending, gossip::member::Ending::Dead { .. });
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn settings_from_a_file_keep_what_was_set_before() -> Outcome {
    let network = Network::new(1);
    let builder = || {
        let builder = Node::builder("demo", "n1").voters(["n1"]).data_dir("data").lease(7 * SECOND);
        network.host("n1").attach(builder)
    };
    let refused = builder().configure(|_| Config::builder("other")).start().await;
    assert_matches!(refused, Err(StartError::Config(ConfigError::TwoClusters { .. })));
    let node = builder().configure(|_| Config::builder("demo").fast()).start().await?;
    in_quorum(&node).await;
    assert_eq!(node.view().await?.map(|view| view.lease_length()), Some(7 * SECOND));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_that_starts_with_full_metadata_can_be_drained() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster_without_voters(1).await?;
    let builder = (0..13).fold(network.host("full").builder(), |builder, number| {
        builder.metadata(format!("k{number}"), "")
    });
    let full = builder.ready(false).start().await?;
    let published = async || {
        sleep(SECOND).await;
        let member = nodes[0].member(full.id()).await.expect("runs").expect("listed");
        member.record.metadata.clone()
    };
    assert!(!published().await.is_ready());
    full.set_draining(true).await?;
    assert!(published().await.is_draining());
    full.set_draining(false).await?;
    full.set_ready(true).await?;
    assert_eq!(published().await.iter().filter(|(key, _)| key.starts_with('k')).count(), 13);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_restarted_holder_is_marked_as_ended_until_its_lease_is_free() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster(3).await?;
    let token = {
        let lease = nodes[0].acquire("job").await?;
        sleep(SECOND).await;
        // Without a majority, the voters cannot free the lease.
        network.host("n3").crash();
        network.host("n1").crash();
        lease.token()
    };
    let mut holders = nodes[1].watch_holder("job").await?;
    assert!(holders.next().await?.is_some_and(|holder| !holder.has_ended), "it is only silent");

    let host = network.host("n1");
    host.restart();
    let restarted = host.builder().data_dir("data").start().await?;
    let holder = timeout(5 * SECOND, holders.next()).await??.ok_or("the lease is not free yet")?;
    assert_eq!((holder.token, holder.has_ended, &holder.peer), (token, true, &None));
    assert_eq!(holder.to_string(), format!("an ended incarnation of n1 with token {token}"));
    for node in [&nodes[1], &restarted] {
        assert_eq!(node.holder("job").await?.as_ref(), Some(&holder));
    }

    let _lease = timeout(60 * SECOND, restarted.acquire("job")).await??;
    sleep(SECOND).await;
    assert!(holders.current().is_some_and(|holder| holder.token > token && !holder.has_ended));
    Ok(())
}
