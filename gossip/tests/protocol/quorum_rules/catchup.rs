//! Snapshots for nodes that missed many views (section 13), and what may have happened in the
//! skipped views (S4).

use gossip::Identity;
use gossip::core::Minor;
use gossip::core::Now;
use gossip::core::quorum::{
    Cause, Delta, Durable, LeaseLength, Message, Output, Recipient, Setting, Subject,
    TOMBSTONES_MAX, Tombstone, View,
};
use gossip::lease::{ClusterId, Epoch};
use gossip::voters::QuorumStatus;
use gossip::wire::Bytes;

use crate::quorum_rules::bench::{Bench, settings};
use crate::quorum_rules::names::{MS, disk, first_view, id, incarnation_of, subject, subjects};

/// A view of the same cluster, `steps` epochs after view 0.
fn later(steps: u64, low_water_mark: Option<u64>) -> View {
    let epoch = (0..steps).fold(Epoch::FIRST, |epoch, _| epoch.next());
    View { epoch, low_water_mark: low_water_mark.map(incarnation_of), ..first_view() }
}

/// The third incarnation of x, which starts with this view on its disk.
fn follower(view: View) -> Bench {
    let mut node = Bench::new("x", 8, 3);
    node.begin_with(Identity { incarnation: incarnation_of(3), ..node.owner() }, view);
    node
}

/// The node receives a part of a snapshot: `len` bytes from `at` on.
fn hear_part(node: &mut Bench, from: u8, view: &View, at: usize, len: usize) {
    let whole = gossip::wire::pack(view);
    let part = Bytes::of(&whole[at..(at + len).min(whole.len())]);
    let (epoch, hash, len) = (view.epoch, view.hash(), whole.len() as u32);
    node.hear(from, Message::Snapshot { epoch, hash, len, at: at as u32, part });
    node.write(true);
}

/// The node receives these bytes as a whole snapshot, with this epoch and hash.
fn hear_whole(node: &mut Bench, from: u8, (epoch, hash): (Epoch, u64), whole: &[u8]) {
    let (len, part) = (whole.len() as u32, Bytes::of(whole));
    node.hear(from, Message::Snapshot { epoch, hash, len, at: 0, part });
    node.write(true);
}

fn epoch(node: &Bench) -> Option<Epoch> {
    node.quorum.view().map(|view| view.epoch)
}

/// Servers need not serve the same snapshot, and their replies may interleave. A reader makes
/// progress only if it reads one snapshot to the end instead of restarting with each reply.
#[test]
fn one_snapshot_is_read_to_the_end_although_another_is_offered() {
    let (one, other) = (later(100, None), later(101, None));
    let mut node = Bench::new("x", 8, 1);
    hear_part(&mut node, 1, &one, 0, 40);
    hear_part(&mut node, 2, &other, 0, 40);
    hear_part(&mut node, 1, &one, 40, 1000);
    assert_eq!(epoch(&node), Some(one.epoch));
}

#[test]
fn a_snapshot_whose_server_is_gone_is_given_up_for_another() {
    let (one, other) = (later(100, None), later(101, None));
    let mut node = Bench::new("x", 8, 1);
    hear_part(&mut node, 1, &one, 0, 40);
    node.wait(1000 * MS);
    hear_part(&mut node, 2, &other, 0, 40);
    hear_part(&mut node, 2, &other, 40, 1000);
    assert_eq!(epoch(&node), Some(other.epoch));
}

/// A node rejects a snapshot that is incomplete, does not match its epoch and hash, or belongs to
/// another cluster. It can still accept a valid one afterwards.
#[test]
fn a_snapshot_that_is_not_sound_is_refused_and_an_honest_one_taken() {
    let view = later(100, None);
    let (whole, said) = (gossip::wire::pack(&view), (view.epoch, view.hash()));
    let foreign = View { cluster_id: ClusterId(8), ..view.clone() };
    let altered =
        gossip::wire::pack(&View { lease_length: LeaseLength::clamped(1001 * MS), ..view.clone() });
    for (what, said, bytes) in [
        ("another fingerprint", (view.epoch, view.hash() ^ 1), whole.clone()),
        ("another content", said, altered),
        ("another number", (later(101, None).epoch, view.hash()), whole.clone()),
        ("truncated", said, whole[..whole.len() - 1].to_vec()),
        ("truncated in the middle", said, whole[..whole.len() / 2].to_vec()),
        ("of another genesis", (foreign.epoch, foreign.hash()), gossip::wire::pack(&foreign)),
    ] {
        let mut node = Bench::new("x", 8, 1);
        hear_whole(&mut node, 1, said, &bytes);
        assert_eq!((epoch(&node), node.quorum.refused()), (Some(Epoch::FIRST), 1), "{what}");
        node.said();
        // The next heartbeat of an honest node shows a later view, and this node asks for that from
        // the beginning.
        node.wait(100 * MS);
        node.quorum.handle_epoch(Recipient::Voter(disk(2)), Some(view.epoch));
        let fetch = Message::Fetch { after: Some(Epoch::FIRST), snapshot: None };
        assert_eq!(node.said(), [fetch], "{what}");
        hear_whole(&mut node, 2, (view.epoch, view.hash()), &whole);
        assert_eq!(node.quorum.view().map(|stored| &**stored), Some(&view), "{what}");
    }
}

/// S4: while the node was away, it may have been evicted, and its tombstone dropped to make room
/// for later ones.
#[test]
fn a_node_that_slept_while_the_tombstones_filled_up_counts_itself_as_dead() {
    let standing_after = |low_water_mark| {
        let mut node = Bench::new("x", 8, 3);
        node.vouched();
        hear_part(&mut node, 1, &later(100, low_water_mark), 0, 1000);
        assert_eq!(epoch(&node), Some(later(100, low_water_mark).epoch));
        node.quorum.quorum_status()
    };
    assert_eq!(standing_after(Some(3)), QuorumStatus::Evicted);
    assert_eq!(standing_after(Some(2)), QuorumStatus::InQuorum, "it is above all that was dropped");
    assert_eq!(standing_after(None), QuorumStatus::InQuorum);
}

/// L2: the node that serves the snapshot may merely have no deltas to send. Other nodes have them.
#[test]
fn an_incarnation_a_few_views_behind_is_not_ended_by_a_snapshot_at_once() {
    let view = later(5, Some(3));
    let offered = || {
        let mut node = Bench::new("x", 8, 3);
        node.vouched();
        hear_part(&mut node, 1, &view, 0, 1000);
        assert_eq!(epoch(&node), Some(Epoch::FIRST));
        node
    };
    let mut steps = offered();
    steps.learn(Delta::Leave(subject("y", 9)));
    steps.write(true);
    assert_eq!(
        (epoch(&steps), steps.quorum.quorum_status()),
        (Some(Epoch::FIRST.next()), QuorumStatus::InQuorum)
    );
    let mut nobody = offered();
    nobody.wait(10 * settings().ballot_timeout);
    hear_part(&mut nobody, 1, &view, 0, 1000);
    assert_eq!(
        (epoch(&nobody), nobody.quorum.quorum_status()),
        (Some(view.epoch), QuorumStatus::Evicted)
    );
}

/// S2: the same for an incarnation that was evicted before it got any voucher. The members that
/// would refuse it may have forgotten its name.
#[test]
fn a_node_that_was_never_in_quorum_and_slept_through_that_begins_above_the_low_water_mark() {
    let mut node = Bench::new("x", 8, 3);
    node.write(true);
    let view = later(100, Some(4));
    hear_part(&mut node, 1, &view, 0, 1000);
    let told = Output::BelowLowWaterMark { low_water_mark: incarnation_of(4) };
    assert!(node.outputs().contains(&told), "{:?}", node.outputs());
    for number in 1..=3 {
        let now = Now::from(node.now).into();
        node.quorum.handle_voucher(disk(number), view.voter_config.since, view.lease_length, now);
    }
    assert_eq!(node.quorum.quorum_status(), QuorumStatus::Unvoted);
    let mut above = Bench::new("x", 8, 5);
    hear_part(&mut above, 1, &view, 0, 1000);
    assert!(!above.outputs().contains(&told));
    above.vouched();
}

/// An incarnation that started from a disk. The table of tombstones is full of diskless nodes,
/// whose incarnations derive from the time and so are far higher.
fn among_many_dead() -> Bench {
    let mut view = View { low_water_mark: Some(incarnation_of(1)), ..first_view() };
    for number in 0..TOMBSTONES_MAX {
        let incarnation = incarnation_of(1_700_000_000_000 + number as u64);
        let gone = Tombstone { incarnation, cause: Cause::Left, epoch: Epoch::FIRST };
        assert!(view.tombstones.insert(id(&format!("n{number}")), gone));
    }
    follower(view)
}

/// S2: a view that evicts this incarnation counts even if the node goes straight to storing a later
/// one, from which that tombstone has already been dropped.
#[test]
fn a_node_that_has_seen_its_own_end_decided_counts_itself_out_for_ever() {
    for at_once in [false, true] {
        let mut node = among_many_dead();
        node.vouched();
        node.wait(3_000 * MS);
        let end = [Delta::Suspend(subjects("x", 3)), Delta::Evict(subjects("x", 3))];
        let later = |number: usize| Delta::Leave(subject(&format!("y{number}"), 1_800_000_000_000));
        for delta in end.into_iter().chain((0..=TOMBSTONES_MAX / 2).map(later)) {
            node.learn(delta);
            if !at_once {
                node.write(true);
            }
        }
        node.write(true);
        assert!(!node.chain.has_tombstone(&id("x"), incarnation_of(3)), "it has made room");
        assert_eq!(node.quorum.quorum_status(), QuorumStatus::Evicted, "at once: {at_once}");
        let low_water_mark = node.chain.low_water_mark.expect("it has risen");
        assert!(!node.quorum.ignores_low_water_refusal(low_water_mark));
        node.hear_vouchers();
        assert_eq!(node.quorum.quorum_status(), QuorumStatus::Evicted, "at once: {at_once}");
    }
}

/// L2: the member that refuses this incarnation knows the newest low-water mark but few names. A
/// node that is in quorum gets some time to learn of that mark too.
#[test]
fn a_stranger_a_step_ahead_does_not_end_an_incarnation_in_quorum() {
    let mut node = among_many_dead();
    node.vouched();
    let next =
        node.chain.after(&Delta::Leave(subject("y", 1_800_000_000_000))).expect("applicable");
    let low_water_mark = next.low_water_mark.expect("it has risen");
    assert!(node.quorum.ignores_low_water_refusal(low_water_mark));
    node.wait(9 * settings().ballot_timeout);
    node.hear_vouchers();
    assert!(node.quorum.ignores_low_water_refusal(low_water_mark));
    node.wait(settings().ballot_timeout);
    assert!(!node.quorum.ignores_low_water_refusal(low_water_mark), "it can not be learnt");
    let mut isolated = among_many_dead();
    isolated.vouched();
    isolated.wait(3_000 * MS);
    assert!(!isolated.quorum.ignores_low_water_refusal(low_water_mark));
}

/// S2: nodes with a disk count their incarnations from one, and diskless nodes derive theirs from
/// the time. So a dropped tombstone may be far below the low-water mark. The mark must still rise:
/// otherwise neither a node that missed its own eviction nor a member that refuses it could tell
/// that its tombstone has been dropped.
#[test]
fn the_low_water_mark_rises_with_each_dropped_tombstone() {
    let mut view =
        View { low_water_mark: Some(incarnation_of(1_700_000_000_000)), ..later(5, None) };
    let gone = |incarnation| Tombstone {
        incarnation: incarnation_of(incarnation),
        cause: Cause::Dead,
        epoch: Epoch::FIRST,
    };
    for number in 0..TOMBSTONES_MAX {
        assert!(view.tombstones.insert(id(&format!("n{number}")), gone(2 + number as u64)));
    }
    let next = view.after(&Delta::Leave(subject("x", 9))).expect("applicable");
    assert!(!next.tombstones.contains(&id("n0")) && next.tombstones.contains(&id("x")));
    assert_eq!(next.low_water_mark, Some(incarnation_of(1_700_000_000_001)));
}

/// S2: all nodes have to drop the same tombstones, whatever release they run: the lowest
/// incarnation in the older half; among equals the older, then the first name.
#[test]
fn which_incarnation_is_forgotten_is_the_same_in_every_release() {
    let forgotten_first = |view: &View| {
        let mut all: Vec<_> =
            view.tombstones.iter().map(|(id, gone)| (gone.epoch, gone.incarnation, id)).collect();
        all.sort();
        all.truncate(all.len().div_ceil(2));
        all.into_iter()
            .map(|(epoch, incarnation, id)| (incarnation, epoch, id.clone()))
            .min()
            .expect("it is full")
            .2
    };
    let mut view = first_view();
    // Few distinct incarnations, in an order that is neither that of the names nor that of the
    // epochs.
    for number in 0..3 * TOMBSTONES_MAX {
        let name = format!("n{}", number * 7919 % 4001);
        let next = view
            .after(&Delta::Leave(subject(&name, 1 + number as u64 * 31 % 5)))
            .expect("a new name");
        if view.tombstones.is_full() {
            let expected = forgotten_first(&view);
            assert!(!next.tombstones.contains(&expected), "{expected} at {number}");
        }
        assert!(next.tombstones.contains(&id(&name)));
        view = next.as_ref().clone();
    }
}

/// L2: a member that has just started knows few names, and treats all unknown incarnations up to
/// the low-water mark as dead. A node that has stored a view with that mark, and is not dead in it,
/// ignores the refusal.
#[test]
fn a_stranger_does_not_end_an_incarnation_that_has_outlived_the_low_water_mark() {
    let node = |low_water_mark: Option<u64>| follower(later(7, low_water_mark));
    let mut knows = node(Some(5));
    assert!(
        !knows.quorum.outlives_low_water_mark(incarnation_of(5)),
        "it was never in quorum: it has merely begun too low"
    );
    knows.vouched();
    assert!(knows.quorum.outlives_low_water_mark(incarnation_of(5)));
    assert!(
        !knows.quorum.outlives_low_water_mark(incarnation_of(6)),
        "what has been dropped since, it does not know"
    );
    let mut behind = node(None);
    behind.vouched();
    assert!(!behind.quorum.outlives_low_water_mark(incarnation_of(5)));
}

/// L2: most nodes of a large cluster never get vouchers. One that joined above the low-water mark,
/// and has seen each decision since, is as healthy as any other when the mark passes it.
#[test]
fn a_stranger_does_not_end_an_incarnation_without_vouchers_that_the_low_water_mark_has_passed() {
    let full = |low_water_mark: Option<u64>| {
        let mut view = later(7, low_water_mark);
        for number in 0..TOMBSTONES_MAX {
            let gone = Tombstone {
                incarnation: incarnation_of(4 + number as u64),
                cause: Cause::Dead,
                epoch: Epoch::FIRST,
            };
            assert!(view.tombstones.insert(id(&format!("n{number}")), gone));
        }
        view
    };
    let passed = |low_water_mark: Option<u64>| {
        let mut node = follower(full(low_water_mark));
        let unseen = node.quorum.ignores_low_water_refusal(incarnation_of(6));
        node.learn(Delta::Leave(subject("y", 600)));
        node.write(true);
        assert_eq!(node.quorum.quorum_status(), QuorumStatus::Unvoted);
        (
            unseen,
            node.quorum.outlives_low_water_mark(node.chain.low_water_mark.expect("it has risen")),
        )
    };
    assert_eq!(passed(None), (true, true));
    assert_eq!(passed(Some(2)), (true, true));
    assert_eq!(passed(Some(3)), (false, false), "it has begun too low");
    let mut slept = follower(full(None));
    hear_part(&mut slept, 1, &later(100, Some(4)), 0, 1000);
    assert!(
        !slept.quorum.outlives_low_water_mark(incarnation_of(4))
            && !slept.quorum.ignores_low_water_refusal(incarnation_of(4))
    );
}

/// S4: when an incarnation's tombstone has been dropped, other nodes no longer know that it has
/// ended. The node itself knows once it has stored the view that raised the low-water mark. A voter
/// that has all deltas since an earlier view can also use these: the mark may rise faster than a
/// healthy node can show that it knows of it.
#[test]
fn an_incarnation_that_the_low_water_mark_has_passed_has_to_have_seen_it() {
    let who = |name: &str, incarnation| Identity {
        id: id(name),
        storage: disk(7),
        incarnation: incarnation_of(incarnation),
        boot: Minor::announce([7; 11]),
    };
    let ends = |voter: &mut Bench, subject: Subject| {
        voter.learn(Delta::Leave(subject));
        voter.write(true);
        voter.chain.epoch
    };
    let mut voter = among_many_dead();
    let start = voter.chain.epoch;
    assert!(voter.quorum.has_seen_low_water_mark(&who("y", 2), None), "it is above the floor");
    assert!(voter.quorum.has_seen_low_water_mark(&who("y", 1), Some(start)));
    assert!(!voter.quorum.has_seen_low_water_mark(&who("y", 1), None));
    let first = ends(&mut voter, subject("w", 3));
    let second = ends(&mut voter, subject("z", 1_800_000_000_000));
    assert!(voter.quorum.has_seen_low_water_mark(&who("y", 2_000_000_000_000), None));
    for (whom, shown, seen) in [
        (who("y", 3), None, false),
        (who("y", 3), Some(start), true),
        (who("w", 3), Some(start), false),
        (who("w", 4), Some(start), true),
        (who("w", 3), Some(first), true),
        (who("w", 3), Some(second), true),
    ] {
        assert_eq!(
            voter.quorum.has_seen_low_water_mark(&whom, shown),
            seen,
            "{whom:?} at {shown:?}"
        );
    }
    // A restarted voter has no deltas in memory.
    let restarted = follower(voter.chain.clone());
    for (shown, seen) in [(None, false), (Some(first), false), (Some(second), true)] {
        assert_eq!(
            restarted.quorum.has_seen_low_water_mark(&who("y", 3), shown),
            seen,
            "{shown:?}"
        );
    }
    voter.learn(Delta::Set(Setting::LeaseLength(LeaseLength::clamped(900 * MS))));
    voter.write(true);
    assert!(
        voter.quorum.has_seen_low_water_mark(&who("y", 3), Some(second)),
        "the floor is where it was"
    );
    // Only the last 64 deltas are kept.
    for number in 0..64 {
        ends(&mut voter, subject(&format!("later{number}"), 1_800_000_000_000 + number));
    }
    assert!(!voter.quorum.has_seen_low_water_mark(&who("y", 3), Some(second)));
    assert!(voter.quorum.has_seen_low_water_mark(&who("y", 3), Some(second.next())));
}

/// What this node serves to a reader without a view: the first part of a snapshot, or the next one.
fn served(node: &mut Bench, snapshot: Option<(Epoch, u32)>) -> Option<(Epoch, u32, usize)> {
    node.hear(2, Message::Fetch { after: None, snapshot });
    node.said().into_iter().find_map(|message| match message {
        Message::Snapshot { epoch, at, part, .. } => Some((epoch, at, part.get().len())),
        _ => None,
    })
}

/// L1: views may come faster than a distant reader can read one. The snapshot that it reads stays
/// the same to the end.
#[test]
fn a_snapshot_that_is_being_read_is_not_swapped_for_another() {
    let mut server = among_many_dead();
    let (first, _, len) = served(&mut server, None).expect("it serves");
    for number in 0..40 {
        server.learn(Delta::Set(Setting::LeaseLength(LeaseLength::clamped((900 + number) * MS))));
        server.write(true);
    }
    assert_eq!(
        served(&mut server, Some((first, len as u32))).map(|(epoch, at, _)| (epoch, at)),
        Some((first, len as u32))
    );
    let (newer, ..) = served(&mut server, None).expect("it serves");
    assert!(newer > first, "a node that starts is given a newer one");
}

/// L4: a node that has applied a snapshot has no deltas to send. The snapshot that it served before
/// is of no use to readers that already have that view.
#[test]
fn no_node_is_served_the_view_that_it_has() {
    let (old, new) = (later(100, None), later(101, None));
    let mut server = Bench::new("b", 2, 1);
    hear_part(&mut server, 1, &old, 0, 1000);
    assert_eq!(served(&mut server, None).map(|(epoch, ..)| epoch), Some(old.epoch));
    hear_part(&mut server, 1, &new, 0, 1000);
    assert_eq!(epoch(&server), Some(new.epoch));
    server.said();
    for _ in 0..3 {
        server.hear(3, Message::Fetch { after: Some(old.epoch), snapshot: None });
        let offered: Vec<Epoch> = server
            .said()
            .into_iter()
            .filter_map(|message| match message {
                Message::Snapshot { epoch, .. } => Some(epoch),
                _ => None,
            })
            .collect();
        assert_eq!(offered, [new.epoch]);
        server.wait(1000 * MS);
    }
}

/// Section 13: a node keeps the last deltas even while it defers a snapshot that would end its
/// incarnation.
#[test]
fn a_whole_view_that_is_not_taken_costs_no_steps() {
    let mut node = Bench::new("x", 8, 3);
    node.vouched();
    node.learn(Delta::Leave(subject("y", 9)));
    node.write(true);
    hear_part(&mut node, 1, &later(5, Some(3)), 0, 1000);
    assert_eq!(epoch(&node), Some(Epoch::FIRST.next()));
    node.outputs();
    node.hear(2, Message::Fetch { after: Some(Epoch::FIRST), snapshot: None });
    assert!(node.said().iter().any(|message| matches!(message, Message::Decided { .. })));
}

/// L2: a node looks for deltas before it applies a snapshot that would end its incarnation. A
/// refusal long ago has not used up the time for that.
#[test]
fn a_refusal_does_not_use_up_the_time_in_which_steps_are_looked_for() {
    let mut node = Bench::new("x", 8, 3);
    node.vouched();
    assert!(node.quorum.ignores_low_water_refusal(incarnation_of(3)), "it may be a step ahead");
    for _ in 0..30 {
        node.wait(100 * MS);
        node.hear_vouchers();
    }
    assert!(!node.quorum.ignores_low_water_refusal(incarnation_of(3)));
    hear_part(&mut node, 1, &later(5, Some(3)), 0, 1000);
    assert_eq!(
        (epoch(&node), node.quorum.quorum_status()),
        (Some(Epoch::FIRST), QuorumStatus::InQuorum)
    );
}

/// L2: in a large cluster, a node that has released its last lease gets no more vouchers. It still
/// counts that the node was in quorum.
#[test]
fn an_incarnation_that_was_in_quorum_once_outlives_the_low_water_mark() {
    let guest = || {
        let mut guest = follower(later(7, Some(5)));
        guest.quorum.set_renewing(false);
        guest.hear_vouchers();
        assert_eq!(guest.quorum.quorum_status(), QuorumStatus::InQuorum);
        guest.wait(3_000 * MS);
        assert_eq!(guest.quorum.quorum_status(), QuorumStatus::Unvoted);
        guest
    };
    assert!(guest().quorum.outlives_low_water_mark(incarnation_of(5)));
    let mut refused = guest();
    refused.quorum.handle_own_refusal();
    assert_eq!(refused.quorum.quorum_status(), QuorumStatus::Evicted);
}

/// A member that has just started knows few names, and refuses all unknown incarnations up to the
/// low-water mark. So a new incarnation starts above it.
#[test]
fn an_incarnation_begins_above_the_low_water_mark_that_its_disk_knows() {
    let disk = |low_water_mark| Durable {
        view: Some(later(7, low_water_mark).into()),
        ..Durable::default()
    };
    assert_eq!(Durable::default().begins_at(incarnation_of(3)), incarnation_of(3));
    assert_eq!(disk(None).begins_at(incarnation_of(3)), incarnation_of(3));
    assert_eq!(disk(Some(2)).begins_at(incarnation_of(3)), incarnation_of(3));
    assert_eq!(disk(Some(3)).begins_at(incarnation_of(3)), incarnation_of(4));
    assert_eq!(disk(Some(1_000)).begins_at(incarnation_of(3)), incarnation_of(1_001));
}
