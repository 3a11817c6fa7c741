//! Which node may start alone, and when. All on virtual time.

use std::time::Duration;

use gossip::lease::LeaseWait;
use gossip::testing::{Network, Outcome, PORT};
use gossip::{Builder, Node};
use tokio::time::{Instant, sleep, timeout};

use crate::common::{KEY, NAMES};

const SECOND: Duration = Duration::from_secs(1);

fn network() -> Network {
    let network = Network::new(1);
    network.set_time_limit(1_000 * SECOND);
    network.hosts(5);
    network
}

fn builder(network: &Network, name: &str, seeds: &[&str]) -> Builder {
    let seeds = seeds.iter().map(|seed| format!("{seed}:{PORT}"));
    network.host(name).attach(Node::builder("test", name).seeds(seeds))
}

/// The whole seconds until the node is ready, or `None` if that takes more than two minutes.
async fn seconds_until_ready(node: &Node) -> Option<u64> {
    let start = Instant::now();
    timeout(120 * SECOND, node.ready()).await.ok()?.ok()?;
    Some(start.elapsed().as_secs())
}

#[tokio::test(start_paused = true)]
async fn a_single_replica_serves_after_three_seconds_and_others_join_it_later() -> Outcome {
    let network = network();
    let first = builder(&network, "n1", &NAMES).start().await?;
    let pool = first.pool().build().await?;
    assert_eq!(seconds_until_ready(&first).await, Some(3));
    assert!(pool.snapshot().owns("key"));
    timeout(SECOND, first.state().caught_up()).await??;

    first.state().set("key", "value").await?;
    assert!(timeout(SECOND, first.state().flush()).await.is_err(), "it has no copy");
    assert!(!first.has_joined());

    // The first of these is not a seed.
    let mut others = Vec::new();
    for name in ["n4", "n2"] {
        let node = builder(&network, name, &NAMES).start().await?;
        assert!(seconds_until_ready(&node).await.is_some_and(|seconds| seconds < 2), "{name}");
        others.push(node);
    }
    pool.wait_for(|members| members.len() == 3).await?;
    first.state().flush().await?;
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_that_starts_behind_a_partition_waits_unless_it_is_the_first_seed() -> Outcome {
    let network = network();
    network.partition(&["n2", "n4"]);
    network.cut("n2", "n4");
    let _others = [
        builder(&network, "n1", &NAMES).start().await?,
        builder(&network, "n3", &NAMES).start().await?,
    ];
    for name in ["n2", "n4"] {
        let node = builder(&network, name, &NAMES).start().await?;
        assert_eq!(seconds_until_ready(&node).await, None, "{name}");
    }
    Ok(())
}

#[cfg(feature = "crypto")]
#[tokio::test(start_paused = true)]
async fn even_the_first_seed_waits_while_members_with_another_key_contact_it() -> Outcome {
    let (network, dir) = (network(), tempfile::tempdir()?);
    let mut nodes = Vec::new();
    for (name, key) in NAMES.into_iter().zip([KEY.replace("AAEC", "BBEC"), KEY.into(), KEY.into()])
    {
        let file = dir.path().join(name);
        std::fs::write(&file, key)?;
        nodes.push(builder(&network, name, &NAMES).key_file(file).start().await?);
    }
    assert_eq!(seconds_until_ready(&nodes[0]).await, None);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_that_was_in_a_cluster_waits_for_thirty_seconds() -> Outcome {
    for (seeds, wait_if_new) in [(&NAMES[..], 3), (&["n1"], 3), (&[], 0)] {
        for (was_in_cluster, wait) in [(false, wait_if_new), (true, 30)] {
            let network = network();
            let node =
                builder(&network, "n1", seeds).was_in_cluster(was_in_cluster).start().await?;
            assert_eq!(seconds_until_ready(&node).await, Some(wait), "{seeds:?}");
        }
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_with_a_stored_view_starts_alone_only_if_it_has_no_other_seed() -> Outcome {
    for (seeds, wait) in [(&NAMES[..], None), (&["n1"], Some(30))] {
        let network = network();
        let voter = |name| builder(&network, name, seeds).voters(NAMES).data_dir("data").start();
        let nodes = [voter("n1").await?, voter("n2").await?, voter("n3").await?];
        nodes[0].cluster_id().await?;
        for node in nodes {
            node.shutdown().await;
        }
        assert_eq!(seconds_until_ready(&voter("n1").await?).await, wait, "{seeds:?}");
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_sole_voter_that_has_started_alone_does_not_bootstrap() -> Outcome {
    let network = network();
    let node = builder(&network, "n1", &NAMES).voters(["n1"]).data_dir("data").start().await?;
    node.ready().await?;
    assert!(timeout(5 * SECOND, node.cluster_id()).await.is_err());
    assert_eq!(node.why_waiting("job").await?, Some(LeaseWait::Alone));

    // That is the advice for a cluster that has never had another member.
    node.shutdown().await;
    let node = builder(&network, "n1", &[]).voters(["n1"]).data_dir("data").start().await?;
    timeout(5 * SECOND, node.acquire("job")).await??.release().await;
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_restarted_node_whose_only_seed_is_itself_waits_for_its_cluster() -> Outcome {
    for leaves in [true, false] {
        let (network, mut nodes) = (network(), Vec::new());
        for host in network.hosts(5) {
            let node = builder(&network, host.name(), &["n1"]).start().await?;
            node.state().set("task", "x").await?;
            nodes.push(node);
        }
        sleep(5 * SECOND).await;
        if leaves {
            nodes[0].leave().await?;
        }
        nodes[0].shutdown().await;
        sleep(SECOND).await;

        let node = builder(&network, "n1", &["n1"]).start().await?;
        node.ready().await?;
        assert_eq!(node.pool().build().await?.snapshot().len(), 5, "leaves: {leaves}");
        node.state().caught_up().await?;
        assert_eq!(node.state().snapshot().with_prefix("task").count(), 4, "leaves: {leaves}");
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn the_first_seed_does_not_serve_alone_however_long_it_was_away() -> Outcome {
    // n4 is down throughout.
    for seeds in [&["n1"][..], &["n1", "n4"]] {
        for (leaves, members_restart) in [(true, false), (false, false), (true, true)] {
            let network = network();
            // The longest interval with which the first seed waits for only 3 s.
            let interval = Duration::from_millis(300);
            let start =
                |name| builder(&network, name, seeds).configure(|c| c.interval(interval)).start();
            let (first, mut members) =
                (start("n1").await?, [start("n2").await?, start("n3").await?]);
            sleep(10 * SECOND).await;
            if leaves {
                first.leave().await?;
            }
            first.shutdown().await;
            if members_restart {
                for (member, name) in members.iter_mut().zip(["n2", "n3"]) {
                    member.shutdown().await;
                    *member = start(name).await?;
                }
            }
            sleep(313 * SECOND).await;

            let first = start("n1").await?;
            first.ready().await?;
            let pool = first.pool().build().await?.snapshot();
            assert!(pool.len() > 1, "{seeds:?}, {leaves}, {members_restart}");
        }
    }
    Ok(())
}
