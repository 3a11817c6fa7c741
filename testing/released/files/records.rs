//! The records that releases have written into a store.

use std::fs;
use std::time::Duration;

use gossip::store::Record;
use gossip_sim::SECOND;
use gossip_sim::gossip::Config;
use gossip_sim::pods::Pods;

use super::with_values;

#[test]
fn records_are_read_and_written_alike() {
    for (path, values) in with_values("records") {
        let stored = fs::read(&path).expect("a record");
        let record = Record::decode(&stored).unwrap_or_else(|error| panic!("{path:?}: {error}"));
        assert_eq!(serde_json::to_value(&record).expect("it has a JSON form"), values, "{path:?}");
        assert_eq!(record.encode(), stored, "{path:?}");
    }
}

/// None of the record's voters runs any more, so a new node takes over.
#[test]
fn a_cluster_goes_on_from_each_record_with_higher_tokens() {
    for (path, _) in with_values("records") {
        let stored = fs::read(&path).expect("a record");
        let before = gossip_sim::gossip::store::Record::decode(&stored).expect("it is read");
        let config = Config::builder("released")
            .store_grace(Duration::from_secs(10))
            .build()
            .expect("valid");
        let mut pods = Pods::new(config, 1, 1);
        pods.store.content.put(stored);
        pods.start(0);
        assert!(pods.run_until(20 * SECOND, |pods| pods.holder().is_some()).is_some(), "{path:?}");
        let (Some(old), Some(new)) = (&before.view, pods.world.view(0)) else { continue };
        assert!(new.epoch > old.epoch, "{path:?}");
        assert_eq!(new.genesis, old.genesis, "{path:?}");
    }
}
