//! The cluster version: it is raised only if all voters support it, and a node never interprets a
//! version that it does not support (section 18).

use gossip::core::quorum::{
    Delta, Inapplicable, LeaseLength, Message, Output, RequestKind, Setting,
};
use gossip::lease::{Denial, Epoch};
use gossip::member::BootId;
use gossip::wire::{Bytes, Minor, pack};
use gossip::{Event, Identity};

use crate::quorum_rules::bench::Bench;
use crate::quorum_rules::names::{MS, disk, first_view, id, incarnation_of, lease, voters};

fn version(number: u8) -> Setting {
    let version = Minor::new(number).expect("in range");
    Setting::ClusterVersion { version, length: LeaseLength::clamped(1000 * MS) }
}

fn raise(level: u8) -> Delta {
    Delta::Set(version(level))
}

fn process(name: &str, number: u8, boot: BootId) -> Identity {
    Identity { id: id(name), storage: disk(number), incarnation: incarnation_of(1), boot }
}

const OLD: BootId = BootId([9; 16]);

fn new() -> BootId {
    Minor::announce([7; 11])
}

#[test]
fn a_version_is_raised_and_a_length_changed_and_neither_undoes_the_other() {
    let raised = first_view().after(&raise(1)).expect("it follows");
    assert_eq!((raised.cluster_version().get(), raised.lease_length.get()), (1, 1000 * MS));
    let longer = raised
        .after(&Delta::Set(Setting::LeaseLength(LeaseLength::clamped(2000 * MS))))
        .expect("it follows");
    assert_eq!((longer.cluster_version().get(), longer.lease_length.get()), (1, 2000 * MS));
    // Asked for when leases were shorter.
    let higher = longer.after(&raise(2)).expect("it follows");
    assert_eq!((higher.cluster_version().get(), higher.lease_length.get()), (2, 2000 * MS));
    for over in
        [raise(1), raise(2), Delta::Set(Setting::LeaseLength(LeaseLength::clamped(2000 * MS)))]
    {
        assert_eq!(higher.after(&over), Err(Inapplicable::Moot), "{over:?}");
    }
    let sealed = first_view()
        .after(&Delta::EnterJoint(voters([(1, "a"), (2, "b"), (4, "d")])))
        .expect("it follows");
    assert_eq!(sealed.after(&raise(1)), Err(Inapplicable::Joint), "the next voters may not follow");
    assert_ne!(raised.hash(), first_view().after(&raise(2)).expect("it follows").hash());
}

#[test]
fn a_level_that_a_voter_may_not_follow_is_not_proposed() {
    let (b, c) = (process("b", 2, new()), process("c", 3, new()));
    let elsewhere = Identity { storage: disk(9), ..c.clone() };
    for (heard, level, proposed) in [
        (vec![b.clone()], 1, false),
        (vec![b.clone(), process("c", 3, OLD)], 1, false),
        (vec![b.clone(), elsewhere], 1, false),
        (vec![b.clone(), c.clone()], 3, false),
        (vec![b.clone(), c.clone()], 2, true),
        (vec![b, c], 1, true),
    ] {
        let mut voter = Bench::new("a", 1, 1);
        let (owner, what) = (voter.owner(), format!("{heard:?}, {level}"));
        voter.sees.heard = heard;
        let kind = RequestKind::Set(version(level));
        voter.hear(2, Message::Request { owner, number: 1, kind });
        voter.wait(MS);
        let proposal = voter.proposal(1).map(|delta| pack(&delta));
        assert_eq!(proposal, proposed.then(|| pack(&raise(level))), "{what}");
    }
}

/// A voter that is killed may come back with an earlier release.
#[test]
fn a_level_is_not_raised_while_a_voter_is_silent() {
    let mut voter = Bench::new("a", 1, 1);
    voter.sees.heard = vec![process("b", 2, new()), process("c", 3, new())];
    let ask = |owner, number| {
        let kind = RequestKind::Set(version(1));
        Message::Request { owner, number, kind }
    };
    voter.sees.silent_voters = vec![id("c")];
    let owner = voter.owner();
    voter.hear(2, ask(owner.clone(), 1));
    voter.wait(MS);
    assert_eq!(voter.proposal(1), None);
    voter.sees.silent_voters.clear();
    voter.hear(2, ask(owner, 2));
    voter.wait(MS);
    assert!(voter.proposal(1).is_some());
}

/// It would never learn of its lease, which would be blocked for as long as it runs.
#[test]
fn a_node_that_cannot_follow_is_granted_nothing() {
    for (boot, asks_before, granted) in
        [(OLD, false, false), (OLD, true, false), (new(), false, true)]
    {
        let mut voter = Bench::new("a", 1, 1);
        let owner = process("x", 8, boot);
        let kind = RequestKind::Acquire { lease: lease() };
        let ask = Message::Request { owner: owner.clone(), number: 1, kind };
        if asks_before {
            voter.hear(2, ask.clone());
        }
        voter.learn(raise(1));
        voter.write(true);
        _ = voter.outputs();
        if !asks_before {
            voter.hear(2, ask);
        }
        voter.wait(MS);
        let wanted = Delta::Acquire { lease: lease(), owner, request: 1 };
        assert_eq!(voter.proposal(1), granted.then_some(wanted), "{boot:?}, {asks_before}");
    }
}

fn is_outdated(event: &Event) -> bool {
    matches!(event, Event::Outdated { id: own, reads } if *own == id("a") && *reads == Minor::OURS)
}

/// A later release raises the cluster version beyond what this one supports.
#[test]
fn a_node_that_cannot_follow_stays_where_it_is_and_says_so_once() {
    let mut voter = Bench::new("a", 1, 1);
    voter.learn(raise(3));
    voter.write(true);
    assert_eq!(voter.events().iter().filter(|event| is_outdated(event)).count(), 1);
    voter.learn(Delta::Set(Setting::LeaseLength(LeaseLength::clamped(2000 * MS))));
    let owner = voter.owner();
    voter.hear(
        2,
        Message::Request { owner, number: 1, kind: RequestKind::Acquire { lease: lease() } },
    );
    voter.wait(1000 * MS);
    assert_eq!(voter.quorum.view().map(|view| view.epoch), Some(Epoch::FIRST));
    let outputs = voter.outputs();
    assert!(outputs.is_empty(), "it neither asks for views nor decides any: {outputs:?}");
}

/// Later releases may encode views differently. A snapshot that is undamaged but cannot be decoded
/// comes from one of them.
#[test]
fn a_whole_view_of_a_later_release_is_no_damage() {
    let whole = [0xff, 2, 3, 4];
    let fingerprint = 0xb6c1_f807_22e5_51d1;
    for (hash, outdated) in [(fingerprint, true), (fingerprint ^ 1, false)] {
        let mut node = Bench::new("a", 1, 1);
        let (epoch, part) = (Epoch::FIRST.next(), Bytes::of(&whole));
        node.hear(2, Message::Snapshot { epoch, hash, len: 4, at: 0, part });
        assert_eq!(node.events().iter().any(is_outdated), outdated);
        assert_eq!(node.quorum.refused(), u64::from(!outdated));
    }
}

#[test]
fn a_request_for_a_higher_level_lapses() {
    let mut node = Bench::new("x", 8, 1);
    node.quorum.raise_cluster_version(Minor::CLUSTER_VERSION);
    let asks =
        |output: &Output| matches!(output, Output::Send { message: Message::Request { .. }, .. });
    node.wait(MS);
    assert!(node.outputs().iter().any(asks));
    node.pass(60_000 * MS);
    node.outputs();
    // It is denied only once the voters have dropped it.
    node.pass(1_000 * MS);
    assert!(!node.outputs().iter().any(asks) && !node.quorum.is_idle());
    node.pass(3_000 * MS);
    let lapsed = |event: &Event| matches!(event, Event::RequestDenied { reason: Denial::Lapsed });
    assert!(node.events().iter().any(lapsed));
    assert!(node.quorum.is_idle());
}
