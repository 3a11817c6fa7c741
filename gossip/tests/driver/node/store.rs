//! Nodes with a store, started through the builder.

use std::assert_matches;
use std::time::Duration;

use gossip::error::{CommandError, NodeError};
use gossip::lease::LeaseWait;
use gossip::store::{INITIAL_RECORD, Store as _};
use gossip::testing::{Network, Outcome};
use gossip::{Builder, Metadata};
use tokio::time::sleep;

use super::builder;
use crate::common::{LEASE, network};

fn pod(network: &Network, name: &str) -> Builder {
    builder(network, name, &[]).lease(LEASE).store(network.store())
}

#[tokio::test(start_paused = true)]
async fn a_lease_and_the_vote_pass_to_the_next_pod_and_survive_a_stop_of_all() {
    let network = network();
    let created = network.store().swap(None, INITIAL_RECORD.as_bytes()).await;
    created.expect("available").expect("it was empty");
    let one = pod(&network, "one").start().await.expect("starts");
    let first = one.acquire("leader").await.expect("granted").token();
    let two = pod(&network, "two").start().await.expect("starts");
    two.ready().await.expect("ready");
    assert_matches!(one.force_takeover().await, Err(NodeError::Command(CommandError::VotersAlive)));

    one.leave().await.expect("leaves");
    let second = two.acquire("leader").await.expect("granted").token();
    let status = two.store_status().await.expect("runs").expect("it has a store");
    assert!(status.voter && status.error.is_none() && second > first, "{status:?}");
    assert!(two.metrics().await.expect("runs").to_string().contains("gossip_store_up 1"));

    // The grace period is a minute, so only a retired voter lets the next pod start in time.
    two.leave().await.expect("leaves");
    let three = pod(&network, "three").start().await.expect("starts");
    assert!(three.acquire("leader").await.expect("granted").token() > second);
}

#[tokio::test(start_paused = true)]
async fn why_waiting_names_the_store_for_as_long_as_it_is_down() -> Outcome {
    for holder_crashes in [true, false] {
        let network = Network::new(1);
        network.store().swap(None, INITIAL_RECORD.as_bytes()).await?;
        let hosts = network.hosts(5);
        let start = |at: usize| hosts[at].builder().store(network.store());
        let (holder, voter) = (start(0).start().await?, start(1).start().await?);
        let _third = start(2).start().await?;
        let worker = start(3).metadata(Metadata::VOTER, "no").start().await?;
        let without_store = hosts[4].builder().start().await?;
        let _lease = holder.acquire("leader").await?;
        sleep(Duration::from_secs(20)).await;
        let others = [&voter, &worker, &without_store];
        for node in others {
            assert_matches!(node.why_waiting("leader").await?, Some(LeaseWait::Held(_)));
        }

        network.set_store_available(false);
        if holder_crashes {
            hosts[0].crash();
        }
        sleep(Duration::from_secs(20)).await;
        assert_eq!(voter.why_waiting("leader").await?, Some(LeaseWait::StoreUnavailable));
        if !holder_crashes {
            assert_eq!(holder.why_waiting("leader").await?, None);
        }
        // Before and after the end of the grace period.
        for seconds in [15, 35] {
            sleep(Duration::from_secs(seconds)).await;
            for node in others {
                let why = node.why_waiting("leader").await?;
                assert_eq!(why, Some(LeaseWait::StoreUnavailable), "{}", node.id());
            }
        }

        network.set_store_available(true);
        sleep(Duration::from_secs(20)).await;
        for node in others {
            assert_ne!(node.why_waiting("leader").await?, Some(LeaseWait::StoreUnavailable));
        }
    }
    Ok(())
}
