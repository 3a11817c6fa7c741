//! Tables, deltas, cursors and compression, against a plain map and against damaged input.

use std::sync::Arc;

use super::super::compression::{BLOCK_LEN, Unpacker, pack};
use super::super::replica::{Header, Replica};
use super::super::*;
use super::{Model, Rng, model_of, random_batch, random_bytes};
use crate::NodeId;
use crate::wire::varint::Reader;

fn delta(of: &Replica, after: u64) -> Vec<u8> {
    let mut delta = Vec::new();
    of.encode(after, &mut delta);
    assert!(delta.len() <= Replica::delta_max(of.table.size()));
    delta
}

fn apply(to: &mut Replica, delta: &[u8]) -> Option<()> {
    let mut from = Reader(delta);
    to.apply(Header::read(&mut from)?, from)
}

fn state(replica: &Replica) -> MemberState {
    MemberState { table: replica.table.clone(), version: replica.version, ..MemberState::default() }
}

#[test]
fn a_table_agrees_with_a_map_and_old_copies_do_not_change() {
    for seed in 0..12 {
        let (mut rng, mut model, mut replica) = (Rng::new(seed), Model::new(), Replica::default());
        let (keys, mut copies) = ([5, 300][seed as usize % 2], Vec::new());
        for _ in 0..40 {
            let (before, version) = (model.clone(), replica.version);
            replica.write(&random_batch(&mut rng, keys, &mut model), usize::MAX).expect("no limit");
            let state = state(&replica);
            assert_eq!(state.version() > version, model != before);
            assert_eq!(state.len(), model.len());
            assert_eq!(
                state.size(),
                model.iter().map(|(key, value)| key.len() + value.len() + 32).sum::<usize>()
            );
            assert!(before.keys().all(|key| state.get(key) == model.get(key).map(Vec::as_slice)));
            for prefix in ["", "é", "shard/1", "shard/12", "t", "ÿ"] {
                let expected = model.iter().filter(|(key, _)| key.starts_with(prefix));
                assert!(
                    state.with_prefix(prefix).eq(expected.map(|(key, value)| (&**key, &**value)))
                );
            }
            copies.push((state, model.clone()));
        }
        assert!(
            copies.iter().all(|(state, model)| model_of(&state.table) == *model),
            "seed {seed}"
        );
    }
}

/// Copies update each other in any order, after absences that are shorter and longer than
/// tombstones last.
#[test]
fn every_copy_is_a_state_that_the_owner_had() {
    for seed in 0..20 {
        let (mut rng, mut model) = (Rng::new(seed), Model::new());
        let mut replicas = vec![Replica::default(); 4];
        let mut history = std::collections::BTreeMap::new();
        for _ in 0..150 {
            let (from, to) = (rng.below(4), 1 + rng.below(3));
            if rng.below(3) == 0 {
                let batch = random_batch(&mut rng, [6, 100][seed as usize % 2], &mut model);
                replicas[0].write(&batch, usize::MAX).expect("no limit");
                if rng.below(30) == 0 {
                    let version = replicas[0].version;
                    replicas[0].renumber(version);
                }
                history.insert(replicas[0].version, model.clone());
            } else if replicas[from].version > replicas[to].version {
                let delta = delta(&replicas[from], replicas[to].version);
                apply(&mut replicas[to], &delta).expect("valid");
                assert_eq!(replicas[to].version, replicas[from].version);
                assert_eq!(
                    model_of(&replicas[to].table),
                    history[&replicas[to].version],
                    "seed {seed}"
                );
            }
        }
    }
}

#[test]
fn a_delta_never_changes_and_names_only_new_keys() {
    let mut replica = Replica::default();
    replica.write(&Batch::new().set("ab", "1").set("ac", "2"), 1000).expect("fits");
    assert_eq!(
        delta(&replica, 0),
        b"\x02\x46\x01\x00\x02\x00\x00\x02ab\x011\x02\x00\x01\x01c\x012"
    );
    replica.write(&Batch::new().set("ab", "3").remove("ac"), 1000).expect("fits");
    assert_eq!(delta(&replica, 2), b"\x03\x23\x00\x01\x02\x03\x00\x013");
    let mut block = Vec::new();
    pack(b"abc", &mut block);
    assert_eq!(block, b"\x03\x03abc");
}

#[test]
fn a_write_beyond_a_limit_changes_nothing() {
    let mut replica = Replica::default();
    let max = VALUE_MAX + KEY_MAX + KEY_OVERHEAD;
    let longest = "k".repeat(KEY_MAX);
    replica.write(&Batch::new().set(&longest, vec![0; VALUE_MAX]), max).expect("just fits");
    for (batch, error) in [
        (Batch::new().remove(&longest).set("", "x"), WriteError::Key { len: 0 }),
        (Batch::new().set("k".repeat(257), "x"), WriteError::Key { len: 257 }),
        (
            Batch::new().set("k", vec![0; VALUE_MAX + 1]),
            WriteError::Value { key: "k".into(), len: VALUE_MAX + 1 },
        ),
        (Batch::new().set("k", ""), WriteError::Full { size: max + 33, max }),
    ] {
        assert_eq!(replica.write(&batch, max), Err(error));
        assert_eq!((replica.version, replica.table.size()), (1, max));
    }
    replica
        .write(&Batch::new().set("a", "fits after the removal").remove(longest), max)
        .expect("fits");
}

#[test]
fn a_damaged_delta_is_refused_whole_or_gives_a_valid_table() {
    let (mut rng, mut model, mut owner) = (Rng::new(1), Model::new(), Replica::default());
    let mut refused = 0;
    for _ in 0..60 {
        let old = owner.clone();
        owner.write(&random_batch(&mut rng, 12, &mut model), usize::MAX).expect("no limit");
        for _ in 0..if owner.version > old.version { 60 } else { 0 } {
            let (mut damaged, mut copy) = (delta(&owner, old.version), old.clone());
            let within = damaged.len().min([8, 40, usize::MAX][rng.below(3)]);
            let at = rng.below(within);
            match rng.below(3) {
                0 => damaged.truncate(at),
                1 => damaged[at] = rng.word() as u8,
                _ => damaged.insert(at, rng.word() as u8),
            }
            if apply(&mut copy, &damaged).is_none() {
                refused += 1;
                assert_eq!(
                    (copy.version, model_of(&copy.table)),
                    (old.version, model_of(&old.table))
                );
            } else {
                assert!(copy.table.rows_from("").is_sorted_by(|a, b| a.key < b.key));
                // It can be passed on.
                apply(&mut Replica::default(), &delta(&copy, 0)).expect("valid");
            }
        }
    }
    assert!(refused > 1000, "{refused}");
}

#[test]
fn blocks_expand_only_to_the_limit() {
    let (mut rng, mut packed) = (Rng::new(1), Vec::new());
    let plain = [vec![7; BLOCK_LEN], random_bytes(&mut rng, 2000)];
    plain.iter().for_each(|block| pack(block, &mut packed));
    let unpack = |packed: &[u8], max| {
        let mut unpacker = Unpacker::default();
        packed.chunks(100).try_for_each(|bytes| unpacker.push(bytes, max))?;
        unpacker.finish()
    };
    assert!(packed.len() < 3000);
    assert_eq!(unpack(&packed, BLOCK_LEN + 2000), Some(plain.concat()));
    assert_eq!(unpack(&packed, BLOCK_LEN + 1999), None);
    assert_eq!(unpack(&packed[..packed.len() - 1], usize::MAX), None);
    assert_eq!(unpack(&[0xff; 2 * BLOCK_LEN], usize::MAX), None);
    // The first block claims half of its real length.
    packed[2] = 2;
    assert_eq!(unpack(&packed, usize::MAX), None);
}

/// The reader takes a few changes at a time, while members write, go, return and are dropped.
#[test]
fn the_changes_of_a_cursor_add_up_to_the_snapshot() {
    for (seed, prefix) in (0..12).zip(["", "shard/", "é/1"].into_iter().cycle()) {
        let (mut rng, mut cursor, mut latest) =
            (Rng::new(seed), Cursor::new(prefix), Snapshot::default());
        let mut replicas = vec![Replica::default(); 3];
        let (mut keys, mut statuses) =
            (std::collections::BTreeMap::new(), std::collections::BTreeMap::new());
        for round in (0..60).rev() {
            let at = rng.below(3);
            let id = NodeId::new(format!("n{at}")).expect("a name");
            replicas[at]
                .write(&random_batch(&mut rng, 120, &mut Model::new()), usize::MAX)
                .expect("no limit");
            let status = [Status::Live, Status::Live, Status::Stale, Status::Gone][rng.below(4)];
            match rng.below(8) {
                0 => Arc::make_mut(&mut latest.0).remove(&id),
                _ => Arc::make_mut(&mut latest.0)
                    .insert(id, MemberState { status, ..state(&replicas[at]) }),
            };
            let count = if round == 0 { usize::MAX } else { rng.below(40) };
            for change in std::iter::from_fn(|| cursor.next(&latest)).take(count) {
                match change {
                    Change::Set { member, key, value } => {
                        assert!(statuses.contains_key(&member));
                        assert_ne!(
                            keys.insert((member, key), value.clone()),
                            Some(value),
                            "nothing has changed"
                        );
                    }
                    Change::Removed { member, key } => {
                        assert!(keys.remove(&(member, key)).is_some());
                    }
                    Change::Status { member, status } => _ = statuses.insert(member, status),
                }
            }
        }
        let all = latest
            .iter()
            .flat_map(|(id, of)| of.with_prefix(prefix).map(move |(key, value)| (id, key, value)));
        assert!(
            keys.iter().map(|((id, key), value)| (id, &**key, &**value)).eq(all),
            "seed {seed}"
        );
        assert!(
            statuses
                .iter()
                .all(|(id, status)| *status == latest.of(id).map_or(Status::Gone, |of| of.status))
        );
    }
}

#[test]
fn a_cursor_copies_no_large_value_and_holds_no_changes() {
    let mut replica = Replica::default();
    let batch = (0..1000).fold(Batch::new().set("blob", vec![7; 5000]), |all, key| {
        all.set(format!("k{key}"), "value")
    });
    replica.write(&batch, usize::MAX).expect("no limit");
    let latest = Snapshot(Arc::new([(NodeId::new("n0").expect("a name"), state(&replica))].into()));
    let mut cursor = Cursor::new("");
    let Some(Change::Set { value, .. }) = std::iter::from_fn(|| cursor.next(&latest)).nth(1) else {
        panic!()
    };
    assert!(std::ptr::eq(&*value, replica.table.get("blob").expect("written").value));
    assert!(!format!("{cursor:?}").contains("k999"), "it has read ahead");
}
