//! What a start takes from the data directory, the wall clock and the settings.

use std::time::Duration;

use gossip::lease::Denial;
use gossip::store::{INITIAL_RECORD, Store as _};
use gossip::testing::{Host, Network, Outcome};
use gossip::{Event, Node};
use tokio::time::{sleep, timeout};

use crate::common::{NAMES, builder, event, in_quorum};

const SECOND: Duration = Duration::from_secs(1);

#[tokio::test(start_paused = true)]
async fn an_incarnation_rises_when_the_data_directory_is_added_emptied_or_removed() -> Outcome {
    let network = Network::new(1);
    let host = network.host("worker");
    let run = async |data_dir: Option<&str>| -> u64 {
        sleep(SECOND).await;
        let builder = host.attach(builder("worker", &[]));
        let builder = data_dir.into_iter().fold(builder, gossip::Builder::data_dir);
        let node = builder.start().await.expect("starts");
        let incarnation = node.identity().await.expect("runs").incarnation;
        node.leave().await.expect("leaves");
        incarnation.get()
    };
    let without = run(None).await;
    let (added, kept) = (run(Some("first")).await, run(Some("first")).await);
    let (emptied, removed) = (run(Some("second")).await, run(None).await);
    assert!(without < added && kept < emptied && emptied < removed);
    assert_eq!(kept, added + 1);
    Ok(())
}

async fn length_in_force(node: &Node) -> Duration {
    sleep(10 * SECOND).await;
    node.view().await.expect("runs").expect("a view").lease_length()
}

/// Restarts the first of three voters with each setting, and checks that the length stays.
async fn check_lease_lengths(
    builder: impl Fn(&Host) -> gossip::Builder,
    network: &Network,
) -> Outcome {
    let mut nodes = Vec::new();
    for name in NAMES {
        nodes.push(builder(&network.host(name)).lease(SECOND / 2).start().await?);
    }
    in_quorum(&nodes[2]).await;
    nodes[1].change_lease_length(2 * SECOND).await?;
    for setting in [None, Some(SECOND), Some(120 * SECOND)] {
        sleep(10 * SECOND).await;
        nodes.remove(0).leave().await?;
        let builder =
            setting.into_iter().fold(builder(&network.host(NAMES[0])), gossip::Builder::lease);
        nodes.insert(0, builder.start().await?);
        assert_eq!(length_in_force(&nodes[1]).await, 2 * SECOND, "with {setting:?}");
    }
    assert!(nodes[2].acquire("leader").await?.check().is_ok());
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn no_setting_changes_the_lease_length_after_the_bootstrap() -> Outcome {
    let network = Network::new(1);
    check_lease_lengths(|host| host.builder().voters(NAMES).data_dir("data"), &network).await
}

#[tokio::test(start_paused = true)]
async fn no_setting_changes_the_lease_length_with_a_store_either() -> Outcome {
    let network = Network::new(1);
    network.store().swap(None, INITIAL_RECORD.as_bytes()).await?;
    check_lease_lengths(|host| host.builder().store(network.store()), &network).await
}

#[tokio::test(start_paused = true)]
async fn initial_voters_with_different_lengths_bootstrap_once_the_setting_is_corrected() -> Outcome
{
    let network = Network::new(1);
    let start = async |name, length| {
        network.host(name).builder().voters(NAMES).data_dir("data").lease(length).start().await
    };
    let (one, _two) = (start(NAMES[0], SECOND).await?, start(NAMES[1], SECOND).await?);
    let three = start(NAMES[2], 5 * SECOND).await?;
    let differ = event(&mut one.events(), "the difference", |event| match event {
        Event::FoundersDiffer { their_lease: Some(_), .. } => Some(event.to_string()),
        _ => None,
    })
    .await;
    assert!(differ.contains("lease length (1s here, and 5s on another)"), "{differ}");
    sleep(10 * SECOND).await;
    assert!(one.view().await?.is_none());

    three.shutdown().await;
    let three = start(NAMES[2], SECOND).await?;
    assert_eq!(length_in_force(&three).await, SECOND);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_length_that_was_undone_does_not_delay_the_failovers_after_later_restarts() -> Outcome {
    let network = Network::new(1);
    let start =
        async |name| network.host(name).builder().voters(NAMES).data_dir("data").start().await;
    let mut voters = Vec::new();
    for name in NAMES {
        voters.push(start(name).await?);
    }
    for length in [30 * SECOND, SECOND] {
        voters[0].change_lease_length(length).await?;
        assert_eq!(length_in_force(&voters[0]).await, length);
    }
    sleep(30 * SECOND).await;
    // All stop at once, so each must have lowered its length while the cluster was quiet.
    for name in NAMES {
        network.host(name).restart();
    }
    for (voter, name) in voters.iter_mut().zip(NAMES) {
        *voter = start(name).await?;
    }
    let holder = network.host("holder").builder().start().await?;
    let _lease = holder.acquire("leader").await?;
    holder.shutdown().await;
    let _next = timeout(2 * SECOND, voters[0].acquire("leader")).await??;
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_length_that_the_grace_period_of_another_voter_cannot_support_is_denied() -> Outcome {
    let network = Network::new(1);
    network.store().swap(None, INITIAL_RECORD.as_bytes()).await?;
    let mut nodes = Vec::new();
    for (name, grace) in NAMES.into_iter().zip([600, 600, 20]) {
        let builder = network.host(name).builder().store(network.store());
        nodes.push(builder.configure(|config| config.store_grace(grace * SECOND)).start().await?);
    }
    sleep(20 * SECOND).await;
    let mut events = nodes[0].events();
    nodes[0].change_lease_length(3 * SECOND).await?;
    let reason = event(&mut events, "the denial", |event| match event {
        Event::RequestDenied { reason } => Some(*reason),
        _ => None,
    });
    assert_eq!(reason.await, Denial::ShortGrace);
    assert_eq!(length_in_force(&nodes[0]).await, SECOND);
    nodes[0].change_lease_length(2 * SECOND).await?;
    assert_eq!(length_in_force(&nodes[0]).await, 2 * SECOND);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn an_operator_can_recover_from_a_length_that_no_running_member_supports() -> Outcome {
    let network = Network::new(1);
    network.set_time_limit(600 * SECOND);
    network.store().swap(None, INITIAL_RECORD.as_bytes()).await?;
    let start = async |name, length| {
        network.host(name).builder().store(network.store()).lease(length).start().await
    };
    let only_voter = start(NAMES[0], 120 * SECOND).await?;
    only_voter.cluster_id().await?;
    let others = [start(NAMES[1], 5 * SECOND).await?, start(NAMES[2], 5 * SECOND).await?];
    sleep(20 * SECOND).await;
    only_voter.shutdown().await;
    sleep(20 * SECOND).await;
    // This is what `gossipd doctor` bases its advice on.
    assert!(others[0].store_status().await?.is_some_and(|store| store.voters_unheard));

    let mut events = others[0].events();
    others[0].force_takeover().await?;
    while !matches!(events.next().await, Some(Event::TakenOver { .. })) {}
    others[0].change_lease_length(5 * SECOND).await?;
    let _lease = timeout(10 * SECOND, others[1].acquire("leader")).await??;
    Ok(())
}
