//! The records that releases have written into a store.

use std::time::Duration;

use gossip::Node;
use gossip::store::{Record, Store as _};
use gossip::testing::Network;
use tokio::time::timeout;

use super::with_values;

#[test]
fn records_are_read_and_written_alike() {
    for (path, stored, values) in with_values("records.txt") {
        let record = Record::decode(&stored).unwrap_or_else(|error| panic!("{path:?}: {error}"));
        assert_eq!(serde_json::to_value(&record).expect("it has a JSON form"), values, "{path:?}");
        assert_eq!(record.encode(), stored, "{path:?}");
    }
}

/// None of the record's voters runs any more, so a new node takes over.
#[tokio::test(start_paused = true)]
async fn a_cluster_goes_on_from_each_record_with_higher_tokens() {
    for (path, stored, _) in with_values("records.txt") {
        let network = Network::new(1);
        network.store().swap(None, &stored).await.expect("it answers").expect("it was empty");
        let builder = Node::builder("released", "new")
            .store(network.store())
            .configure(|config| config.store_grace(Duration::from_secs(10)));
        let node = network.host("new").attach(builder).start().await.expect("it starts");
        let lease = timeout(Duration::from_secs(20), node.acquire("job"))
            .await
            .unwrap_or_else(|_| panic!("{path:?}: no takeover"))
            .expect("it is granted");
        if let Some(old) = Record::decode(&stored).expect("it is read").view {
            assert!(lease.token() > old.epoch, "{path:?}");
            assert_eq!(lease.cluster_id(), old.cluster_id, "{path:?}");
        }
        node.shutdown().await;
    }
}
