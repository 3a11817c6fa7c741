//! The pool on virtual time, and properties of placement over seeded random members.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use super::*;
use crate::core::node::member::Link;
use crate::core::types::identity::{StorageId, Version};
use crate::core::types::record::Pause;
use crate::core::types::view::Epoch;
use crate::wire::Minor;
use crate::{
    Identity, Incarnation, Member, Metadata, NodeId, Opinion, Record, Status, Verdict, hash,
};

const MS: Duration = Duration::from_millis(1);

fn id(name: &str) -> NodeId {
    NodeId::new(name).expect("a name")
}

fn member(name: &str) -> Member {
    let identity = Identity {
        id: id(name),
        storage: StorageId::default(),
        incarnation: Incarnation::FIRST,
        boot: Minor::announce([1; 11]),
    };
    let addr = ([10, 0, 0, 1], 7000).into();
    let record = Record {
        identity,
        version: Version::FIRST,
        addr,
        status: Status::Running,
        metadata: Metadata::default(),
    };
    let link = Some(Link { rtt: None, ack_lag: 0 });
    Member {
        record: Arc::new(record),
        opinion: Some(Opinion::Trust),
        accusers: 0,
        link,
        verdict: Verdict::Undecided,
    }
}

fn with(mut member: Member, key: &str, value: &str) -> Member {
    Arc::make_mut(&mut member.record).metadata.set(key, value).expect("fits");
    member
}

fn suspected(member: Member) -> Member {
    Member { opinion: Some(Opinion::Suspect), ..member }
}

fn peer(name: &str, weight: u64, zone: &str) -> Peer {
    with(with(member(name), Metadata::WEIGHT, &weight.to_string()), Metadata::ZONE, zone)
        .record
        .into()
}

fn names<'a>(peers: impl IntoIterator<Item = &'a Peer>) -> String {
    peers.into_iter().map(|peer| peer.id().as_str()).collect::<Vec<_>>().join(" ")
}

/// A pool of the node "a" that holds "a" and "b".
fn pair(filter: Filter) -> Tracker {
    let mut tracker = Tracker::new(id("a"), filter, HOLD_DEFAULT);
    assert!(tracker.update(Duration::ZERO, [member("b"), member("a")]));
    assert_eq!(names(tracker.snapshot()), "a b");
    tracker
}

/// Returns numbers below a bound.
fn random(seed: u64) -> impl FnMut(u64) -> u64 {
    let mut drawn = 0;
    move |bound| {
        drawn += 1;
        hash::words(&[seed, drawn]) % bound
    }
}

fn random_peers(seed: u64) -> Vec<Peer> {
    let mut below = random(seed);
    let weights = [1, 2, 10, u64::from(u32::MAX)][below(4) as usize];
    let zones = 1 + below(4);
    let zone = ["", "x", "y", "z"];
    (0..1 + below(20))
        .map(|n| peer(&format!("{seed}-{n}"), below(weights + 1), zone[below(zones) as usize]))
        .collect()
}

#[test]
fn a_brief_suspicion_changes_nothing_and_a_lasting_one_removes_the_member() {
    let suspended = Member { verdict: Verdict::Suspended { epoch: Epoch::FIRST }, ..member("b") };
    for doubted in [suspected(member("b")), suspended] {
        let mut tracker = pair(Filter::default());
        let (well, ill) = ([member("a"), member("b")], [member("a"), doubted]);
        let before = tracker.snapshot().clone();
        assert!(tracker.update(100 * MS, ill.clone()), "the snapshot shows the suspicion");
        assert_eq!(before.changes_to(tracker.snapshot()), []);
        assert_eq!(tracker.poll_timeout(), Some(600 * MS));
        tracker.update(599 * MS, well.clone());
        assert_eq!((before.changes_to(tracker.snapshot()), tracker.poll_timeout()), (vec![], None));

        tracker.update(700 * MS, ill.clone());
        assert!(!tracker.update(1199 * MS, ill.clone()));
        assert!(tracker.update(1200 * MS, ill.clone()));
        assert_eq!((names(tracker.snapshot()), tracker.poll_timeout()), ("a".into(), None));
        assert!(!tracker.update(1201 * MS, ill), "a suspected member is not added");
        assert!(tracker.update(1202 * MS, well), "an addition is not delayed");
    }
}

#[test]
fn the_hold_time_lets_in_no_member_that_was_kept_out() {
    let mut tracker = pair(Filter::default());
    let partial = with(member("b"), Metadata::CONNECTED, "partially");
    for (b, expected) in [(partial, "a"), (suspected(member("b")), "a"), (member("b"), "a b")] {
        tracker.update(100 * MS, [member("a"), b]);
        assert_eq!(names(tracker.snapshot()), expected);
    }
}

#[test]
fn the_limit_of_half_lets_in_no_suspected_member() {
    let mut tracker = pair(Filter::default());
    let partial = |name| with(member(name), Metadata::CONNECTED, "partially");
    tracker.update(100 * MS, [member("a"), member("b"), partial("c")]);
    tracker.update(200 * MS, [member("a"), member("b"), suspected(partial("c"))]);
    assert_eq!(names(tracker.snapshot()), "a b");
    tracker.update(300 * MS, [member("a"), partial("b"), suspected(partial("c"))]);
    assert_eq!((names(tracker.snapshot()), tracker.poll_timeout()), ("a".into(), None));
}

#[test]
fn a_member_that_is_gone_or_wants_no_work_is_removed_at_once() {
    let epoch = Epoch::FIRST;
    let status = |status| {
        let mut member = member("b");
        Arc::make_mut(&mut member.record).status = status;
        Some(member)
    };
    for b in [
        None,
        Some(Member { verdict: Verdict::Dead { epoch }, ..member("b") }),
        Some(Member { verdict: Verdict::Left { epoch }, ..member("b") }),
        status(Status::Left),
        status(Status::Pausing { max: Pause::clamped(MS) }),
        Some(with(member("b"), Metadata::READY, "false")),
        Some(with(member("b"), Metadata::DRAINING, "true")),
        Some(suspected(with(member("b"), Metadata::DRAINING, "true"))),
    ] {
        let mut tracker = pair(Filter::default());
        assert!(tracker.update(MS, b.iter().cloned().chain([member("a")])), "{b:?}");
        assert_eq!(names(tracker.snapshot()), "a", "{b:?}");
    }
}

#[test]
fn the_hold_time_may_be_zero_or_endless() {
    for (hold, left) in [(Duration::ZERO, ""), (Duration::MAX, "b")] {
        let mut tracker = Tracker::new(id("a"), Filter::default(), hold);
        tracker.update(MS, [member("b")]);
        tracker.update(MS, [suspected(member("b"))]);
        assert_eq!(names(tracker.snapshot()), left);
    }
}

#[test]
fn rejoining_keeps_the_members_but_extends_no_hold_time() {
    let mut tracker = pair(Filter::default());
    tracker.update(MS, [member("a"), member("b"), member("c"), member("d")]);
    tracker.update(100 * MS, [member("a"), member("b"), member("c"), suspected(member("d"))]);
    tracker.handle_rejoin(200 * MS, 1000 * MS);
    assert!(!tracker.update(200 * MS, [member("a")]));
    assert!(tracker.update(600 * MS, [member("a"), member("b")]));
    assert_eq!(names(tracker.snapshot()), "a b c");
    assert!(tracker.update(700 * MS, [member("a")]), "b was listed again, and has left since");
    assert_eq!(
        (names(tracker.snapshot()), tracker.poll_timeout()),
        ("a c".into(), Some(1200 * MS))
    );
    tracker.update(1200 * MS, [member("a")]);
    assert_eq!(names(tracker.snapshot()), "a");
}

#[test]
fn filters_require_all_their_conditions() {
    let cache = with(with(member("a"), "role", "cache"), Metadata::ZONE, "x");
    let any = Filter::default;
    assert!(any().with("role", "cache").with_key("role").in_zone("x").admits(&cache));
    for filter in
        [any().with("role", "db"), any().with_key("url"), any().with("role", "cache").in_zone("y")]
    {
        assert!(!filter.admits(&cache), "{filter:?}");
    }
    let draining = with(cache.clone(), Metadata::DRAINING, "true");
    assert!(any().include_unready().admits(&draining) && !any().admits(&draining));
    assert!(!any().include_unready().admits(&suspected(cache)));
    assert!(
        any().with_key("").check().is_err() && any().with("a", "x".repeat(257)).check().is_err()
    );
}

#[test]
fn an_application_s_own_keys_and_malformed_values_mean_nothing() {
    let own = [("ready", "false"), ("draining", "true"), ("zone", "x"), ("weight", "0")];
    let malformed = [
        (Metadata::READY, "0"),
        (Metadata::DRAINING, ""),
        (Metadata::ZONE, ""),
        (Metadata::WEIGHT, "-1"),
    ];
    let member = own
        .iter()
        .chain(&malformed)
        .fold(member("a"), |member, (key, value)| with(member, key, value));
    let metadata = &member.record.metadata;
    assert_eq!(
        (metadata.is_ready(), metadata.is_draining(), metadata.zone(), metadata.weight()),
        (true, false, None, 1)
    );
}

#[test]
fn rank_is_the_position_by_name() {
    let mut tracker = Tracker::new(id("b"), Filter::default(), HOLD_DEFAULT);
    tracker.update(MS, [member("c"), member("b"), member("a")]);
    let snapshot = tracker.snapshot().clone();
    assert_eq!(
        (snapshot.rank(), snapshot.rank_of(&id("c")), snapshot.rank_of(&id("d"))),
        (Some(1), Some(2), None)
    );
    for key in 0..50 {
        assert_eq!(snapshot.owns([key]), names(snapshot.owner([key])) == "b");
    }
    tracker.update(MS, []);
    assert_eq!((tracker.snapshot().rank(), tracker.snapshot().owns("key")), (None, false));
}

/// The model: a member is in the pool if it is eligible, and has been since it last took work, and
/// its hold time has not ended.
#[test]
fn random_sequences_match_the_model_and_a_slow_reader_of_changes_ends_with_the_pool() {
    for seed in 0..40 {
        let mut below = random(seed);
        let mut tracker = Tracker::new(id("0"), Filter::default(), HOLD_DEFAULT);
        let (mut now, mut table) = (Duration::ZERO, BTreeMap::<u64, Member>::new());
        let mut model = BTreeMap::<u64, Option<Duration>>::new();
        let (mut reported, mut mirror) = (Snapshot::default(), BTreeMap::new());
        for _ in 0..200 {
            now += below(200) as u32 * MS;
            let n = below(6);
            let fresh = with(member(&n.to_string()), "v", &below(2).to_string());
            match below(6) {
                0 => table.remove(&n),
                1 => table.insert(n, with(fresh, Metadata::READY, "false")),
                2 | 3 => table.insert(n, suspected(fresh)),
                _ => table.insert(n, fresh),
            };
            match table.get(&n).filter(|member| member.record.metadata.is_ready()) {
                None => _ = model.remove(&n),
                Some(member) if member.takes_work() => _ = model.insert(n, None),
                Some(_) => _ = model.get_mut(&n).map(|since| since.get_or_insert(now)),
            }
            model.retain(|_, since| since.is_none_or(|since| now < since + HOLD_DEFAULT));

            let before = tracker.snapshot().clone();
            let changed = tracker.update(now, table.values().cloned());
            let snapshot = tracker.snapshot();
            let expected: Vec<Peer> =
                model.keys().map(|n| table[n].record.clone().into()).collect();
            assert_eq!(snapshot.as_slice(), expected, "seed {seed}");
            let suspects = |of: &Snapshot| Vec::from_iter(of.iter().map(Peer::is_suspected));
            assert_eq!(suspects(snapshot), Vec::from_iter(model.values().map(Option::is_some)));
            let has_changes = !before.changes_to(snapshot).is_empty();
            assert_eq!(changed, has_changes || suspects(&before) != suspects(snapshot), "{seed}");
            if below(4) > 0 {
                continue;
            }
            for change in reported.changes_to(snapshot) {
                let id = change.peer().id().clone();
                match change {
                    Change::Added(peer) => assert_eq!(mirror.insert(id, peer), None),
                    Change::Updated { before, after } => {
                        assert_eq!(mirror.insert(id, after), Some(before));
                    }
                    Change::Removed(peer) => assert_eq!(mirror.remove(&id), Some(peer)),
                }
            }
            assert!(mirror.values().eq(snapshot), "seed {seed}");
            reported = snapshot.clone();
        }
    }
}

/// The values are those of `placement.py`. If they changed, nodes of two releases would disagree
/// about the owners of keys.
#[test]
fn placement_never_changes() {
    let four = |weights: [u64; 4]| -> Snapshot {
        ["a", "b", "c", "d"]
            .into_iter()
            .zip(weights)
            .map(|(name, weight)| peer(name, weight, ""))
            .collect()
    };
    for (key, weighted, equal) in [
        ("", "b a d c", "b a c d"),
        ("user/7", "d c a b", "c d a b"),
        ("user/8", "d b c a", "b d c a"),
        ("a", "c d a b", "a c d b"),
        ("größe", "d c b a", "d b c a"),
    ] {
        assert_eq!(names(four([1, 1, 2, 5]).replicas(key)), weighted, "{key}");
        assert_eq!(names(four([1; 4]).replicas(key)), equal, "{key}");
    }
    let hundred: Snapshot = (0..100).map(|n| peer(&format!("n{n}"), 1 + n % 7, "")).collect();
    let orders: Vec<String> =
        (0..200).map(|key| names(hundred.replicas(format!("key/{key}")))).collect();
    assert_eq!(hash::bytes(orders.join(" ").as_bytes()), 0x6ccf_823c_3196_b42c);
}

#[test]
fn replicas_list_each_weighted_member_once_and_a_removal_leaves_the_order_of_the_others() {
    for seed in 0..200 {
        let peers = random_peers(seed);
        let all: Snapshot = peers.iter().rev().chain(&peers).cloned().collect();
        let fewer: Snapshot = peers[1..].iter().cloned().collect();
        for key in 0..10 {
            let order: Vec<&Peer> = all.replicas([key]).collect();
            assert_eq!(all.owner([key]), order.first().copied(), "seed {seed}");
            let mut sorted = order.clone();
            sorted.sort_by_key(|peer| peer.id());
            assert!(
                all.iter().filter(|peer| peer.metadata().weight() > 0).eq(sorted),
                "seed {seed}"
            );
            assert!(
                fewer.replicas([key]).eq(order.into_iter().filter(|peer| **peer != peers[0])),
                "seed {seed}"
            );
        }
    }
}

#[test]
fn replicas_across_zones_take_turns_in_the_order_of_the_replicas() {
    for seed in 0..200 {
        let all: Snapshot = random_peers(seed).into_iter().collect();
        for key in 0..10 {
            let mut taken = BTreeMap::new();
            let mut expected: Vec<(u32, &Peer)> = (all.replicas([key]))
                .map(|peer| {
                    (
                        *taken.entry(peer.metadata().zone()).and_modify(|n| *n += 1).or_insert(0),
                        peer,
                    )
                })
                .collect();
            expected.sort_by_key(|(round, _)| *round);
            assert!(
                all.replicas_across_zones([key]).eq(expected.into_iter().map(|(_, peer)| peer)),
                "seed {seed}"
            );
            let first = all.replicas_across_zones([key]).take(all.zone_count());
            assert_eq!(
                first.map(|peer| peer.metadata().zone()).collect::<BTreeSet<_>>().len(),
                taken.len()
            );
        }
    }
}

#[test]
fn keys_are_shared_in_proportion_to_the_weights() {
    const KEYS: u32 = 55_000;
    let snapshot: Snapshot = (0..=10).map(|n| peer(&format!("cache-{n}"), n, "")).collect();
    let mut owned = BTreeMap::<u32, f64>::new();
    for key in 0..KEYS {
        let owner = snapshot.owner(format!("user/{key}")).expect("an owner");
        *owned.entry(owner.metadata().weight()).or_default() += 1.0;
    }
    assert!(owned.keys().copied().eq(1..=10));
    for (weight, count) in owned {
        let expected = f64::from(KEYS * weight / 55);
        assert!((count - expected).abs() < 4.0 * expected.sqrt(), "weight {weight}: {count} keys");
    }
}
