//! Reconfiguration: unreachable nodes do not become voters, and requests expire.

use std::time::Duration;

use gossip::Event;
use gossip::core::quorum::{Delta, Message, Names, RequestKind};
use gossip::lease::Denial;

use crate::quorum_rules::bench::Bench;
use crate::quorum_rules::names::{MS, disk, id, voters};

/// The first voter, in a joint configuration with the next voters d, e and f. All old voters have
/// certified it.
fn sealed() -> Bench {
    let mut voter = Bench::new("a", 1, 1);
    voter.learn(Delta::EnterJoint(voters([(4, "d"), (5, "e"), (6, "f")])));
    voter.write(true);
    voter.pass(1100 * MS);
    say_progress(&mut voter, &[2, 3]);
    voter.outputs();
    voter
}

/// These voters report that they have stored the joint configuration. The old ones certify it.
fn say_progress(voter: &mut Bench, who: &[u8]) {
    let (epoch, seal) = (voter.chain.epoch, voter.chain.voter_config.since);
    for &number in who {
        voter.hear(
            number,
            Message::JointProgress { epoch, certified: (number < 4).then_some(seal) },
        );
    }
}

/// Lets time pass in small steps until the voter proposes something, at most so long.
fn proposed_within(
    voter: &mut Bench,
    length: Duration,
    mut each: impl FnMut(&mut Bench),
) -> Option<Delta> {
    let until = voter.now + length;
    while voter.now < until {
        voter.wait(50 * MS);
        each(voter);
        if let Some(delta) = voter.proposal(1) {
            return Some(delta);
        }
    }
    None
}

#[test]
fn the_vote_goes_to_next_voters_that_have_the_joint_view_and_are_there() {
    let mut voter = sealed();
    say_progress(&mut voter, &[1, 4, 5]);
    assert_eq!(voter.proposal(1), None, "it asks them once more");
    answer(&mut voter, &[4]);
    assert_eq!(voter.proposal(1), None, "one of three");
    answer(&mut voter, &[5]);
    assert_eq!(voter.proposal(1), Some(Delta::LeaveJoint));
}

/// These next voters confirm that they are reachable.
fn answer(voter: &mut Bench, who: &[u8]) {
    for &number in who {
        voter
            .hear(number, Message::Enlisted { name: id(["d", "e", "f"][usize::from(number) - 4]) });
    }
}

/// They crashed a moment ago, and are not suspected yet.
#[test]
fn a_final_poll_finds_failed_voters_that_no_node_has_missed_yet() {
    let mut voter = sealed();
    say_progress(&mut voter, &[1, 4, 5]);
    for _ in 0..4 {
        voter.wait(100 * MS);
        assert_eq!(voter.proposal(1), None);
    }
}

/// They stored the joint configuration, and crashed before the old vouchers had expired.
#[test]
fn next_voters_that_have_fallen_silent_do_not_count_and_the_change_is_aborted() {
    let mut voter = Bench::new("a", 1, 1);
    voter.learn(Delta::EnterJoint(voters([(4, "d"), (5, "e"), (6, "f")])));
    voter.write(true);
    say_progress(&mut voter, &[4, 5, 6]);
    voter.sees.silent_voters = vec![id("e"), id("f")];
    voter.pass(600 * MS);
    assert_eq!(voter.proposal(1), None);
    let delta = proposed_within(&mut voter, 2000 * MS, |voter| say_progress(voter, &[1, 2, 3, 4]));
    assert_eq!(delta, Some(Delta::AbortJoint));
}

/// One of the next voters is slow. As long as it is heard, the change waits for it.
#[test]
fn a_change_is_not_aborted_with_next_voters_that_are_heard() {
    let mut voter = sealed();
    assert_eq!(
        proposed_within(&mut voter, 5000 * MS, |voter| say_progress(voter, &[1, 2, 3, 4])),
        None
    );
    say_progress(&mut voter, &[1, 4, 6]);
    assert_eq!(voter.proposal(1), None, "it asks them once more");
    answer(&mut voter, &[4, 6]);
    assert_eq!(voter.proposal(1), Some(Delta::LeaveJoint));
}

fn names(list: &[&str]) -> Names {
    let mut names = Names::default();
    assert!(list.iter().all(|name| names.insert(id(name), ())));
    names
}

/// A request that cannot be met must not take effect unexpectedly much later.
#[test]
fn a_request_for_absent_voters_lapses() {
    let mut owner = Bench::new("x", 8, 1);
    owner.quorum.change_voters(names(&["a", "misspelt"]));
    let asks = |owner: &mut Bench| {
        owner.wait(500 * MS);
        let said = owner.said();
        said.iter().any(|m| matches!(m, Message::Request { kind: RequestKind::Change { .. }, .. }))
    };
    for _ in 0..100 {
        assert!(asks(&mut owner));
    }
    owner.pass(15_000 * MS);
    assert!(owner.events().contains(&Event::RequestDenied { reason: Denial::Lapsed }));
    assert!(!asks(&mut owner));
}

/// A request for other voters and one for another lease length are independent.
#[test]
fn two_requests_do_not_replace_each_other() {
    let mut owner = Bench::new("x", 8, 1);
    owner.quorum.change_voters(names(&["a", "b"]));
    owner.quorum.set_lease_length(1500 * MS).expect("allowed");
    owner.wait(500 * MS);
    let requests: Vec<RequestKind> = owner.said().into_iter().filter_map(request_kind).collect();
    let has = |wanted: fn(&RequestKind) -> bool| requests.iter().any(wanted);
    assert!(has(|kind| matches!(kind, RequestKind::Change { .. })), "{requests:?}");
    assert!(has(|kind| matches!(kind, RequestKind::Set(_))), "{requests:?}");
    owner.quorum.change_voters(names(&["a", "c"]));
    owner.wait(500 * MS);
    let changes = owner.said().into_iter().filter_map(request_kind).filter_map(|kind| match kind {
        RequestKind::Change { voters, .. } => Some(voters),
        _ => None,
    });
    assert!(changes.into_iter().all(|voters| voters == names(&["a", "c"])), "the newer one counts");
}

fn request_kind(message: Message) -> Option<RequestKind> {
    if let Message::Request { kind, .. } = message { Some(kind) } else { None }
}

#[test]
fn a_node_that_waits_for_the_disks_of_all_names_proposes_nothing() {
    let mut voter = Bench::new("a", 1, 1);
    let (owner, voters) = (voter.owner(), names(&["a", "d"]));
    let kind = RequestKind::Change { voters, since: voter.chain.voter_config.since };
    voter.hear(2, Message::Request { owner, number: 1, kind });
    voter.hear(1, Message::Enlisted { name: id("a") });
    assert_eq!(voter.proposal(1), None);
    voter.hear(4, Message::Enlisted { name: id("d") });
    let Some(Delta::EnterJoint(next)) = voter.proposal(1) else { panic!("both are there") };
    assert!(next.contains(&disk(1)) && next.contains(&disk(4)));
}
