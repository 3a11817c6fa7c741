//! What holds in every view, whatever decisions lead to it (S2, V2).

use std::sync::Arc;

use gossip::Identity;
use gossip::core::Minor;
use gossip::core::quorum::{
    Cause, Delta, Inapplicable, Moment, Subjects, TOMBSTONES_MAX, Tombstone, View, Vouching,
};
use gossip::lease::Epoch;

use crate::quorum_rules::names::{disk, first_view, id, incarnation_of, lease, subject, subjects};

/// How many incarnations one view can end, at most.
const TOGETHER: usize = 8;

/// The incarnations of x that are tried.
const INCARNATIONS: [u64; 3] = [1, 2, 3];

fn owner(incarnation: u64) -> Identity {
    Identity {
        id: id("x"),
        storage: disk(8),
        incarnation: incarnation_of(incarnation),
        boot: Minor::announce([9; 11]),
    }
}

/// All deltas about any of these incarnations.
fn deltas() -> Vec<Delta> {
    let of = |number: u64| {
        let (subject, all, request) = (subject("x", number), subjects("x", number), 1);
        let acquire = Delta::Acquire { lease: lease(), owner: owner(number), request };
        [Delta::Suspend(all.clone()), Delta::Restore(subject.clone()), Delta::Evict(all)]
            .into_iter()
            .chain([Delta::Leave(subject), acquire])
    };
    INCARNATIONS.into_iter().flat_map(of).collect()
}

/// Calls `seen` with each step that can be reached from a view in at most `depth` decisions.
fn explore(view: &View, deltas: &[Delta], depth: u32, seen: &mut impl FnMut(&View, &Delta, &View)) {
    for delta in deltas.iter().filter(|_| depth > 0) {
        if let Ok(next) = view.after(delta) {
            seen(view, delta, &next);
            explore(&next, deltas, depth - 1, seen);
        }
    }
}

/// Whether a voter that has stored this view vouches for that incarnation.
fn vouches(view: &View, incarnation: u64) -> bool {
    let now = Moment::default();
    Vouching::new(now, None).vouch(view, &disk(1), &owner(incarnation), now)
}

/// If a death or a suspension were about one incarnation only, an old machine of that name could go
/// on as before, with a lease that is granted to others meanwhile.
#[test]
fn a_tombstone_or_suspension_covers_all_previous_incarnations() {
    let (mut gone, mut suspended) = (0, 0);
    explore(&first_view(), &deltas(), 5, &mut |before, delta, view| {
        let is_gone = |view: &View, i: u64| view.has_tombstone(&id("x"), incarnation_of(i));
        let is_good = |i: u64| view.is_good(&id("x"), incarnation_of(i));
        for higher in INCARNATIONS {
            let what =
                format!("x@{higher} after {delta:?}: {:?}, {:?}", view.tombstones, view.suspended);
            assert!(!is_gone(before, higher) || is_gone(view, higher), "it is alive again: {what}");
            assert_eq!(vouches(view, higher), is_good(higher), "{what}");
            for lower in 1..=higher {
                assert!(!is_gone(view, higher) || is_gone(view, lower), "x@{lower}: {what}");
                assert!(is_good(higher) || !is_good(lower), "x@{lower}: {what}");
                assert!(is_good(higher) || !vouches(view, lower), "x@{lower}: {what}");
                let acquire =
                    Delta::Acquire { lease: id("other"), owner: owner(lower), request: 1 };
                let barred = view.after(&acquire).err() == Some(Inapplicable::Barred);
                assert!(is_good(higher) || barred, "x@{lower}: {what}");
            }
            gone += u32::from(is_gone(view, higher));
            suspended += u32::from(!is_good(higher) && !is_gone(view, higher));
        }
        let of_the_dead = |i: u64| {
            is_gone(view, i) && view.leases.iter().any(|(_, grant)| grant.owner == owner(i))
        };
        assert!(!INCARNATIONS.into_iter().any(of_the_dead), "{view:?}");
    });
    assert!(gone > 1000 && suspended > 1000, "{gone} gone, {suspended} suspended");
}

/// S2, S4: once the table of tombstones is full, each new one drops an old one. If it could drop
/// one of the same view, no later view would say that this incarnation has ended, and it would get
/// vouchers again.
#[test]
fn nodes_that_end_together_all_have_tombstones_in_that_view() {
    let mut view = View { epoch: Epoch::FIRST.next(), ..first_view() };
    for number in 0..TOMBSTONES_MAX {
        let gone = Tombstone {
            incarnation: incarnation_of(1000 + number as u64),
            cause: Cause::Left,
            epoch: Epoch::FIRST,
        };
        assert!(view.tombstones.insert(id(&format!("n{number}")), gone));
    }
    // These incarnations are below all tombstones. By name, the lowest comes first or last.
    for rising in [true, false] {
        let mut all = Subjects::default();
        for number in 0..TOGETHER {
            let incarnation = if rising { 10 + number } else { 10 - number } as u64;
            assert!(all.insert(id(&format!("x{number}")), incarnation_of(incarnation)));
        }
        let suspended = view.after(&Delta::Suspend(all.clone())).expect("all are well");
        let ended = suspended.after(&Delta::Evict(all.clone())).expect("all are suspended");
        for (id, incarnation) in all.iter() {
            assert!(ended.has_tombstone(id, *incarnation), "{id} in {:?}", ended.tombstones);
        }
        assert_eq!(
            (ended.tombstones.len(), ended.low_water_mark),
            (TOMBSTONES_MAX, Some(incarnation_of(1000 + TOGETHER as u64 - 1)))
        );
    }
}

/// S2, S6: how long a tombstone is kept does not depend on how low its incarnation is. Otherwise a
/// member that has been away for a while would reintroduce an incarnation whose tombstone has just
/// been dropped.
#[test]
fn the_newer_half_of_the_record_of_the_dead_is_kept() {
    let mut view = Arc::new(View { epoch: Epoch::FIRST.next(), ..first_view() });
    let scattered = |number: u64| 1 + number.wrapping_mul(0x9e37_79b9_7f4a_7c15) % 2000;
    let name = |number: u64| id(&format!("n{number}"));
    let mut forgotten = 0;
    for number in 0..4 * TOMBSTONES_MAX as u64 {
        let low_water_mark = view.low_water_mark;
        view = view
            .after(&Delta::Leave(subject(&format!("n{number}"), scattered(number))))
            .expect("it is well");
        let newest = number.saturating_sub(TOMBSTONES_MAX as u64 / 2 - 1)..=number;
        assert!(newest.clone().all(|number| view.tombstones.contains(&name(number))), "{newest:?}");
        let dropped = number + 1 - view.tombstones.len() as u64;
        assert_eq!(dropped - forgotten, u64::from(number >= TOMBSTONES_MAX as u64), "one for one");
        assert!(
            dropped == forgotten || view.low_water_mark > low_water_mark,
            "{low_water_mark:?}, {:?}",
            view.low_water_mark
        );
        forgotten = dropped;
    }
    let lost =
        (0..4 * TOMBSTONES_MAX as u64).filter(|&number| !view.tombstones.contains(&name(number)));
    assert!(
        lost.map(|number| Some(incarnation_of(scattered(number))))
            .all(|dropped| dropped <= view.low_water_mark),
        "{:?}",
        view.low_water_mark
    );
}
