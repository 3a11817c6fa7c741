//! Waiting for a lease across restarts and timeouts, and noticing that the voters are out of reach.

use std::time::Duration;

use gossip::testing::{Network, Outcome};
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};

use crate::common::{NAMES, with_three_voters};

const SECOND: Duration = Duration::from_secs(1);
const MS: Duration = Duration::from_millis(1);

/// Each holder crashes after half a second, and is restarted at once.
#[tokio::test(start_paused = true)]
async fn a_voter_in_a_crash_loop_does_not_succeed_itself() -> Outcome {
    for seed in 1..4 {
        let network = Network::new(seed);
        let (granted, mut grants) = mpsc::unbounded_channel();
        for name in NAMES {
            network.host(name);
        }
        for name in NAMES {
            let granted = granted.clone();
            network.host(name).run(move |host| {
                let granted = granted.clone();
                async move {
                    let node = host.builder().voters(NAMES).data_dir("data").start().await?;
                    let _lease = node.acquire("job").await?;
                    granted.send(name)?;
                    std::future::pending().await
                }
            });
        }
        let mut holders = Vec::new();
        while holders.len() < 12 {
            let holder = grants.recv().await.ok_or("no grant")?;
            holders.push(holder);
            sleep(if holders.len() == 1 { 3 * SECOND } else { SECOND / 2 }).await;
            network.host(holder).crash();
            sleep(100 * MS).await;
            network.host(holder).restart();
        }
        assert!(holders.array_windows().all(|[a, b]| a != b), "seed {seed}: {holders:?}");
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn standbys_that_poll_with_a_short_timeout_lead_in_their_order() -> Outcome {
    let network = Network::new(1);
    network.set_delay(20 * MS..=20 * MS);
    let nodes = with_three_voters(&network, 6).await;
    let lease = nodes[3].acquire("leader").await?;
    let mut standbys = Vec::new();
    for node in [nodes[5].clone(), nodes[4].clone()] {
        standbys.push(tokio::spawn(async move {
            loop {
                if let Ok(lease) = timeout(30 * MS, node.acquire("leader")).await {
                    return lease;
                }
            }
        }));
        sleep(SECOND).await;
    }
    let token = lease.token();
    lease.release().await;
    let next = timeout(SECOND / 2, &mut standbys[0]).await???;
    assert_eq!(next.token().get(), token.get() + 2, "one release and one grant");
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_grant_that_no_call_continues_is_released_and_never_adopted() -> Outcome {
    // The second call comes before, during and after the release.
    for gap in (150..400).step_by(25) {
        let network = Network::new(1);
        network.set_delay(20 * MS..=20 * MS);
        let nodes = with_three_voters(&network, 4).await;
        sleep(SECOND).await;
        assert!(timeout(10 * MS, nodes[3].acquire("leader")).await.is_err());
        sleep(gap * MS).await;
        let lease = nodes[3].acquire("leader").await?;
        sleep(SECOND).await;
        assert!(lease.check().is_ok(), "after {gap} ms");

        drop(lease);
        sleep(SECOND).await;
        assert!(timeout(10 * MS, nodes[3].acquire("leader")).await.is_err());
        sleep(SECOND).await;
        assert_eq!(nodes[0].holder("leader").await?, None);
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
#[ignore = "costly: .ci/costly runs it"]
async fn a_worker_that_is_cut_off_finds_out_in_a_cluster_of_any_size() -> Outcome {
    for (size, cut) in [(5, 1), (24, 1), (24, 3)] {
        let network = Network::new(1);
        let nodes = with_three_voters(&network, size).await;
        let worker = &nodes[size - 1];
        for _ in 0..50 {
            assert!(nodes.iter().all(|node| !node.is_cut_off()));
            sleep(100 * MS).await;
        }
        network.partition(&Vec::from_iter(nodes[size - cut..].iter().map(|it| it.id().as_str())));
        sleep(2 * SECOND).await;
        assert!(worker.is_cut_off() && !nodes[3].is_cut_off(), "{cut} of {size}");
        sleep(10 * SECOND).await;
        assert!(worker.is_cut_off());

        let evicted = worker.identity().await?.incarnation;
        network.heal();
        while worker.is_cut_off() {
            sleep(10 * MS).await;
        }
        assert!(worker.identity().await?.incarnation > evicted);

        sleep(5 * SECOND).await;
        network.host(worker.id().as_str()).pause();
        sleep(2 * SECOND).await;
        assert!(worker.is_cut_off(), "the task has not run");
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_without_voters_is_never_cut_off() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster_without_voters(3).await?;
    network.partition(&[nodes[0].id().as_str()]);
    sleep(5 * SECOND).await;
    assert!(!nodes[0].is_cut_off());
    Ok(())
}
