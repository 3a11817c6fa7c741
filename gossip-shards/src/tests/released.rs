//! Names, records, hints and placement are those of each release in `testing/released`.

use std::fs;
use std::path::Path;

use gossip::core::quorum::{LeaseLength, Voters};
use gossip::lease::{ClusterId, Epoch};
use gossip::voters::View;
use serde::Deserialize;

use super::SECOND;
use crate::ShardId;
use crate::group::Group;
use crate::participant::hint;
use crate::placement::Slot;
use crate::record::Record;
use crate::shard_set::ShardSet;

/// A line of `shards.jsonl`.
#[derive(Deserialize)]
struct FrozenGroup {
    name: String,
    count: usize,
    label: String,
    record_key: String,
    leases: Vec<(Slot, String)>,
    keys: Vec<(String, usize)>,
    first_ranking: Vec<Slot>,
    /// FNV-1a of the slots of all shards.
    rankings_hash: u64,
    records: Vec<FrozenRecord>,
    /// These two are new in 0.6.0.
    restart_lease: Option<String>,
    hint: Option<FrozenHint>,
}

#[derive(Deserialize)]
struct FrozenHint {
    joining_key: String,
    count_key: String,
    cluster_id: u64,
    epoch: Epoch,
    bytes: Vec<u8>,
}

#[derive(Deserialize)]
struct FrozenRecord {
    lease: u64,
    seen: u64,
    is_draining: bool,
    #[serde(default)]
    is_failing: bool,
    running: Vec<usize>,
    prepared: Vec<usize>,
    bytes: Vec<u8>,
}

/// The groups of all releases, each with today's group of the same name and shard count.
fn groups() -> Vec<(FrozenGroup, Group)> {
    let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../testing/released");
    let mut groups = Vec::new();
    for entry in fs::read_dir(releases).expect("a folder") {
        let file = entry.expect("an entry").path().join("shards.jsonl");
        if !file.exists() {
            continue;
        }
        for line in fs::read_to_string(file).expect("a file").lines() {
            let frozen: FrozenGroup = serde_json::from_str(line).expect("a group");
            let today = Group::new(&frozen.name, frozen.count).expect("valid");
            groups.push((frozen, today));
        }
    }
    assert!(!groups.is_empty(), "no release has shards.jsonl");
    groups
}

#[test]
fn groups_leases_and_records_keep_their_names() {
    for (frozen, today) in groups() {
        assert_eq!(today.label(), frozen.label);
        assert_eq!(today.record_key(), frozen.record_key);
        if let Some(name) = frozen.restart_lease {
            assert_eq!(today.restart_lease_name(), name);
        }
        for (slot, name) in frozen.leases {
            assert_eq!(today.lease_name(slot), name);
            assert_eq!(today.parse_lease(&name), Some((frozen.count, slot)), "{name}");
        }
    }
}

#[test]
fn keys_keep_their_shards_and_shards_their_rankings() {
    for (frozen, today) in groups() {
        let FrozenGroup { label, count, .. } = frozen;
        for (key, shard) in frozen.keys {
            assert_eq!(ShardId::of_key(key.as_bytes(), count).index(), shard, "{key} in {label}");
        }
        assert_eq!(today.ranking().of(ShardId::new(0)), frozen.first_ranking, "{label}");
        let slots = (0..count).flat_map(|shard| today.ranking().of(ShardId::new(shard)));
        let hash = slots.fold(0xcbf2_9ce4_8422_2325, |hash: u64, slot| {
            (hash ^ u64::from(*slot)).wrapping_mul(0x0100_0000_01b3)
        });
        assert_eq!(hash, frozen.rankings_hash, "{label}");
    }
}

#[test]
fn records_are_read_and_written_alike() {
    for (FrozenGroup { label, count, records, .. }, _) in groups() {
        let set = |shards: Vec<usize>| ShardSet::of(count, shards.into_iter().map(ShardId::new));
        for FrozenRecord { lease, seen, is_draining, is_failing, running, prepared, bytes } in
            records
        {
            let (running, prepared) = (set(running), set(prepared));
            let record = Record { lease, seen, is_draining, is_failing, running, prepared };
            // A release ignores fields that are appended.
            assert!(record.encode().starts_with(&bytes), "{label}: {record:?}");
            assert_eq!(Record::decode(&bytes, count), Some(record), "{label}");
        }
    }
}

#[test]
fn hints_keep_their_keys_and_are_read_and_written_alike() {
    let hints = groups().into_iter().filter_map(|(frozen, today)| Some((frozen.hint?, today)));
    let hints: Vec<_> = hints.collect();
    assert!(!hints.is_empty(), "no release has hints");
    for (FrozenHint { joining_key, count_key, cluster_id, epoch, bytes }, today) in hints {
        assert_eq!((today.joining_key(), today.count_key()), (joining_key, count_key));
        let length = LeaseLength::clamped(SECOND);
        let view = View { epoch, ..View::first(ClusterId(cluster_id), Voters::default(), length) };
        assert!(hint::encode(&view, today.count()).starts_with(&bytes));
        assert_eq!(hint::decode(&bytes), Some([cluster_id, epoch.get(), today.count() as u64]));
    }
}
