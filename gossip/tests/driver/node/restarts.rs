//! What a start takes from the data directory, the wall clock and the settings.

use std::time::Duration;

use gossip::Node;
use gossip::store::{INITIAL_RECORD, Store as _};
use gossip::testing::{Host, Network, Outcome};
use tokio::time::sleep;

use crate::common::{NAMES, builder, in_quorum};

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

/// Restarts the first of three voters with each setting, and checks the length that is in force.
async fn check_lease_lengths(
    builder: impl Fn(&Host) -> gossip::Builder,
    network: &Network,
) -> Outcome {
    let mut nodes = Vec::new();
    for name in NAMES {
        nodes.push(builder(&network.host(name)).lease(SECOND / 2).start().await?);
    }
    in_quorum(&nodes[2]).await;
    for (setting, expected) in
        [(None, SECOND / 2), (Some(3 * SECOND), 3 * SECOND), (Some(2 * SECOND), 3 * SECOND)]
    {
        sleep(10 * SECOND).await;
        nodes.remove(0).leave().await?;
        let builder =
            setting.into_iter().fold(builder(&network.host(NAMES[0])), gossip::Builder::lease);
        nodes.insert(0, builder.start().await?);
        assert_eq!(length_in_force(&nodes[1]).await, expected, "with {setting:?}");
    }
    // The setting has been used, so it does not undo the command.
    nodes[1].change_lease_length(SECOND).await?;
    assert_eq!(length_in_force(&nodes[1]).await, SECOND);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn only_an_explicit_longer_setting_changes_the_lease_length() -> Outcome {
    let network = Network::new(1);
    check_lease_lengths(|host| host.builder().voters(NAMES).data_dir("data"), &network).await
}

#[tokio::test(start_paused = true)]
async fn a_longer_setting_raises_the_lease_length_with_a_store_too() -> Outcome {
    let network = Network::new(1);
    network.store().swap(None, INITIAL_RECORD.as_bytes()).await?;
    check_lease_lengths(|host| host.builder().store(network.store()), &network).await
}
