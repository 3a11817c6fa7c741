//! What a voter promises, accepts and proposes (P1 to P5), and whose votes count (D3).

use std::assert_matches;

use gossip::Opinion;
use gossip::core::Now;
use gossip::core::quorum::{Delta, Message, Output, Recipient, RequestKind, View};
use gossip::wire::{Ballot, RegisterMessage, Round};

use crate::quorum_rules::bench::Bench;
use crate::quorum_rules::names::{
    MS, disk, first_ballot, id, incarnation_of, lease, subject, subjects, voters,
};

#[test]
fn no_ballot_is_used_twice() {
    let mut voter = Bench::new("b", 2, 1);
    let round = Round::try_from(1 << 32).expect("in range");
    let high = Ballot { round, proposer: disk(1), incarnation: incarnation_of(1) };
    voter.hear_register(RegisterMessage::Prepare { ballot: high });
    voter.write(true);
    let mut asked = Vec::new();
    for request in 0..40 {
        let (owner, kind) =
            (voter.owner(), RequestKind::Acquire { lease: id(&format!("lease{request}")) });
        voter.hear(8, Message::Request { owner, number: request, kind });
        voter.wait(5000 * MS);
        voter.write(true);
        for output in voter.outputs() {
            if let Output::Send {
                message: Message::Register { message: RegisterMessage::Prepare { ballot }, .. },
                ..
            } = output
                && ballot.proposer == disk(2)
                && ballot.round == round
            {
                asked.push(ballot);
            }
        }
    }
    assert!(asked.is_empty(), "the last ballot there is was begun {} times", asked.len());
}

#[test]
fn a_delta_that_cannot_follow_is_not_accepted() {
    let mut voter = Bench::new("b", 2, 1);
    let delta = Delta::Restore(subject("x", 1));
    voter.hear_register(RegisterMessage::Accept { ballot: first_ballot(), delta });
    voter.write(true);
    let accepted = |output: &Output| {
        matches!(
            output,
            Output::Send {
                message: Message::Register { message: RegisterMessage::Accepted { .. }, .. },
                ..
            }
        )
    };
    assert!(!voter.outputs().iter().any(accepted));
}

#[test]
fn what_a_voter_has_accepted_it_finishes_after_a_restart() {
    let mut voter = Bench::new("b", 2, 1);
    let delta = Delta::Suspend(subjects("x", 1));
    voter.hear_register(RegisterMessage::Accept { ballot: first_ballot(), delta });
    let found = voter.quorum.poll_write().cloned().expect("something to write");
    voter.restart("b", 2, found);
    let prepares = |output: &Output| {
        matches!(
            output,
            Output::Send {
                message: Message::Register { message: RegisterMessage::Prepare { .. }, .. },
                ..
            }
        )
    };
    let mut prepared = false;
    for _ in 0..20 {
        voter.wait(100 * MS);
        voter.write(true);
        prepared |= voter.outputs().iter().any(prepares);
    }
    assert!(prepared);
}

/// Whether the voter has promised this ballot since its outputs were last read.
fn promises(voter: &mut Bench, wanted: Ballot) -> bool {
    voter.write(true);
    voter.outputs().iter().any(|output| {
        matches!(
            output,
            Output::Send {
                message: Message::Register { message: RegisterMessage::Promise { ballot, .. }, .. },
                ..
            } if *ballot == wanted
        )
    })
}

/// P1: one absurdly high round number must not prevent all further ballots.
#[test]
fn one_absurd_round_does_not_use_up_all_others() {
    let mut voter = Bench::new("b", 2, 1);
    let round = Round::try_from(1 << 32).expect("in range");
    let last = Ballot { round, proposer: disk(1), incarnation: incarnation_of(1) };
    let delta = Delta::Suspend(subjects("x", 1));
    for message in [
        RegisterMessage::Prepare { ballot: last },
        RegisterMessage::Accept { ballot: last, delta },
        RegisterMessage::Nack { ballot: first_ballot(), promised: last },
    ] {
        voter.hear_register(message);
        assert!(!promises(&mut voter, last));
    }
    let (owner, kind) = (voter.owner(), RequestKind::Acquire { lease: lease() });
    voter.hear(8, Message::Request { owner, number: 1, kind });
    assert_matches!(voter.proposal(2), Some(Delta::Acquire { .. }));
}

/// L1, L4: one voter alone retries for days, in a higher round each time. When another voter
/// returns, it must not reject that round as an error for ever.
#[test]
fn rounds_that_have_grown_apart_meet_again() {
    let high = |round: u64| {
        let round = Round::try_from(round).expect("in range");
        Ballot { round, proposer: disk(1), incarnation: incarnation_of(1) }
    };
    let mut asked = Bench::new("b", 2, 1);
    let mut promised = Vec::new();
    for round in 200_000..200_006 {
        asked.hear_register(RegisterMessage::Prepare { ballot: high(round) });
        promised.push(promises(&mut asked, high(round)));
    }
    assert_eq!(
        promised,
        [false, false, false, true, true, true],
        "three leaps of 65,536, and it believes"
    );

    let mut beaten = Bench::new("b", 2, 1);
    let mut rounds = Vec::new();
    for number in 0..600 {
        // A node that wants something repeats its request.
        let (owner, kind) = (beaten.owner(), RequestKind::Acquire { lease: lease() });
        beaten.hear(8, Message::Request { owner, number, kind });
        beaten.wait(100 * MS);
        beaten.write(true);
        for output in beaten.outputs() {
            if let Output::Send {
                to: Recipient::Voter(to),
                message: Message::Register { message: RegisterMessage::Prepare { ballot }, .. },
            } = output
                && to == disk(1)
                && rounds.last() != Some(&ballot.round)
            {
                rounds.push(ballot.round);
                beaten.hear_register(RegisterMessage::Nack { ballot, promised: high(200_000) });
            }
        }
        if rounds.last().is_some_and(|last| u64::from(*last) > 200_000) {
            assert_eq!(rounds.len(), 5, "{rounds:?}");
            return;
        }
    }
    panic!("it never comes near: {rounds:?}");
}

impl Bench {
    /// Whether this voter promises a ballot on the newest view that the voter with the disk `from`
    /// begins.
    fn votes_for(&mut self, from: u8) -> bool {
        let ballot = Ballot { proposer: disk(from), ..first_ballot() };
        let (base, hash, message) =
            (self.chain.epoch, self.chain.hash(), RegisterMessage::Prepare { ballot });
        self.hear(from, Message::Register { base, hash, message });
        promises(self, ballot)
    }
}

/// P2: while a voter writes the next view, it answers no ballot on either view. On the earlier view
/// it never answers one again.
#[test]
fn while_the_next_view_is_being_written_no_ballot_is_answered() {
    let mut voter = Bench::new("b", 2, 1);
    let prepare = |view: &View, hash: u64| {
        let message = RegisterMessage::Prepare { ballot: first_ballot() };
        Message::Register { base: view.epoch, hash, message }
    };
    let (before, delta) = (voter.chain.clone(), Delta::Suspend(subjects("x", 1)));
    voter.learn(delta.clone());
    let after = voter.chain.clone();
    assert!(voter.quorum.poll_write().is_some(), "and that takes its time");
    for view in [&before, &after] {
        voter.hear(1, prepare(view, view.hash()));
    }
    assert!(!promises(&mut voter, first_ballot()));
    voter.quorum.handle_written(Now::from(voter.now), &voter.sees, true);
    assert!(promises(&mut voter, first_ballot()), "what came too early is answered now");
    // A voter that begins a ballot on an earlier view lacks the next delta, and is sent it. A voter
    // that begins one on a later view is asked for the deltas up to that.
    voter.hear(1, prepare(&before, before.hash()));
    let step = Message::Decided { epoch: after.epoch, before: before.hash(), delta };
    assert_eq!(voter.said(), [step]);
    let next = View { epoch: after.epoch.next(), ..after.clone() };
    voter.wait(1000 * MS);
    voter.outputs();
    voter.hear(1, prepare(&next, next.hash()));
    assert_eq!(voter.said(), [Message::Fetch { after: Some(after.epoch), snapshot: None }]);
    voter.hear(1, prepare(&after, before.hash()));
    assert!(!promises(&mut voter, first_ballot()), "of another cluster");
    voter.hear(1, prepare(&after, after.hash()));
    assert!(promises(&mut voter, first_ballot()));
}

/// P2: dropped earlier, a promise would be forgotten while it still binds; dropped later, it would
/// be taken for one about the next view.
#[test]
fn ballots_are_dropped_in_the_write_that_stores_the_next_view() {
    let mut voter = Bench::new("b", 2, 1);
    let delta = Delta::Suspend(subjects("x", 1));
    let mut written = Vec::new();
    let mut write = |voter: &mut Bench| {
        while let Some(durable) = voter.quorum.poll_write().cloned() {
            let epoch = durable.view.map(|view| view.epoch.get());
            written.push((
                epoch,
                durable.acceptor.promised.is_some(),
                durable.acceptor.accepted.is_some(),
            ));
            voter.quorum.handle_written(Now::from(voter.now), &voter.sees, true);
        }
    };
    voter.hear_register(RegisterMessage::Accept { ballot: first_ballot(), delta: delta.clone() });
    write(&mut voter);
    voter.learn(delta);
    write(&mut voter);
    voter.hear_register(RegisterMessage::Prepare { ballot: first_ballot() });
    write(&mut voter);
    assert_eq!(written, [(Some(0), true, true), (Some(1), false, false), (Some(1), true, false)]);
}

/// P3: of the values that two of three voters have accepted, only the one with the highest ballot
/// can have been chosen.
#[test]
fn what_was_accepted_in_the_highest_ballot_is_proposed_unchanged() {
    let of = |number: u8| Ballot { proposer: disk(number), ..first_ballot() };
    let [ours, theirs] = ["y", "z"].map(|name| Delta::Leave(subject(name, 1)));
    // This voter has accepted its value in the second voter's ballot. The third voter has accepted
    // its own in the first voter's, which is lower, or in the third voter's, which is higher.
    for (accepted, proposed) in [(None, &ours), (Some(of(1)), &ours), (Some(of(3)), &theirs)] {
        let mut voter = Bench::new("a", 1, 1);
        let accept = RegisterMessage::Accept { ballot: of(2), delta: ours.clone() };
        let (base, hash) = (voter.chain.epoch, voter.chain.hash());
        voter.hear(2, Message::Register { base, hash, message: accept });
        let (owner, kind) = (voter.owner(), RequestKind::Acquire { lease: lease() });
        voter.hear(8, Message::Request { owner, number: 1, kind });
        voter.wait(400 * MS);
        let accepted = accepted.map(|ballot| (ballot, theirs.clone()));
        assert_eq!(voter.proposal_after(1, accepted.as_ref()).as_ref(), Some(proposed));
    }
}

/// P5: the value may already have been chosen, so it is proposed again without asking whether it is
/// still justified.
#[test]
fn an_eviction_that_was_accepted_is_finished_although_its_subject_is_heard_again() {
    let evict = Delta::Evict(subjects("x", 1));
    let back = |name: &str, number: u8| {
        let mut voter = Bench::new(name, number, 1);
        voter.learn(Delta::Suspend(subjects("x", 1)));
        voter.write(true);
        voter.sees.whom = Some((subject("x", 1), Opinion::Trust));
        voter.outputs();
        voter
    };
    let mut asked = back("b", 2);
    asked.hear_register(RegisterMessage::Accept { ballot: first_ballot(), delta: evict.clone() });
    asked.write(true);
    let accepted = |message: &Message| {
        matches!(message, Message::Register { message: RegisterMessage::Accepted { .. }, .. })
    };
    assert!(asked.said().iter().any(accepted));
    // All voters want the node restored, but one of them has accepted its eviction.
    let mut asking = back("a", 1);
    let ballot = Ballot { proposer: disk(3), ..first_ballot() };
    let (base, hash) = (asking.chain.epoch, asking.chain.hash());
    asking.hear(3, Message::Register { base, hash, message: RegisterMessage::Prepare { ballot } });
    asking.write(true);
    asking.wait(400 * MS);
    assert_eq!(asking.answer_all(Opinion::Trust), 3);
    let accepted = (ballot, evict.clone());
    assert_eq!(asking.proposal_after(1, Some(&accepted)), Some(evict));
}

/// D3: a vote belongs to a storage id, whatever the verdict about the node that has it.
#[test]
fn a_node_that_is_suspended_or_dead_votes_and_is_counted_like_any_other() {
    let (suspend, evict) = (Delta::Suspend(subjects("c", 1)), Delta::Evict(subjects("c", 1)));
    for decided in [vec![suspend.clone()], vec![suspend, evict]] {
        let after = |name: &str, number: u8| {
            let mut voter = Bench::new(name, number, 1);
            for delta in decided.clone() {
                voter.learn(delta);
                voter.write(true);
            }
            voter.outputs();
            voter
        };
        assert!(after("c", 3).votes_for(1), "{decided:?}");
        assert!(after("a", 1).votes_for(3), "{decided:?}");
        let mut asking = after("a", 1);
        let (owner, kind) = (asking.owner(), RequestKind::Acquire { lease: lease() });
        asking.hear(8, Message::Request { owner, number: 1, kind });
        assert_matches!(
            asking.proposal(1),
            Some(Delta::Acquire { .. }),
            "with its promise: {decided:?}"
        );
    }
}

/// D3: in a joint configuration the old voters decide. After the change the new ones do, each once
/// it has stored that view.
#[test]
fn until_the_change_is_stored_the_old_voters_decide() {
    let (mut old, mut new) = (Bench::new("b", 2, 1), Bench::new("d", 4, 1));
    let learn = |voter: &mut Bench, delta: &Delta| {
        voter.learn(delta.clone());
        voter.write(true);
    };
    let seal = Delta::EnterJoint(voters([(4, "d"), (5, "e"), (6, "f")]));
    learn(&mut old, &seal);
    learn(&mut new, &seal);
    assert_eq!([old.votes_for(1), old.votes_for(5)], [true, false]);
    assert_eq!([new.votes_for(1), new.votes_for(5)], [false, false]);
    new.learn(Delta::LeaveJoint);
    assert!(!new.votes_for(5), "it has not stored that yet");
    learn(&mut old, &Delta::LeaveJoint);
    assert_eq!([old.votes_for(1), old.votes_for(5)], [false, false]);
    assert_eq!([new.votes_for(1), new.votes_for(5)], [false, true]);
}

/// The first message of the ballot that this voter starts for a request.
fn first_message(voter: &mut Bench, kind: RequestKind) -> Option<RegisterMessage> {
    voter.outputs();
    voter.hear(8, Message::Request { owner: voter.owner(), number: 1, kind });
    voter.write(true);
    voter.said().into_iter().find_map(|message| match message {
        Message::Register { message, .. } => Some(message),
        _ => None,
    })
}

fn skips_phase_1(voter: &mut Bench) -> bool {
    match first_message(voter, RequestKind::Acquire { lease: lease() }).expect("a ballot") {
        RegisterMessage::Accept { ballot, .. } => u64::from(ballot.round) == 0,
        _ => false,
    }
}

/// P6: round 0 is safe only while every view gives it to one voter.
#[test]
fn only_the_first_voter_that_is_not_down_skips_phase_1() {
    let down = [Delta::Suspend(subjects("a", 1)), Delta::Evict(subjects("a", 1))];
    for (decided, owner) in [(&down[..0], "a"), (&down[..1], "b"), (&down[..], "b")] {
        for (name, number) in [("a", 1), ("b", 2), ("c", 3)] {
            let mut voter = Bench::new(name, number, 2);
            for delta in decided {
                voter.learn(delta.clone());
                voter.write(true);
            }
            assert_eq!(skips_phase_1(&mut voter), name == owner, "{name} after {decided:?}");
        }
    }
}

/// P6: the earlier incarnation's value may have been chosen.
#[test]
fn a_restarted_voter_does_not_use_round_0_again() {
    let mut voter = Bench::new("a", 1, 1);
    let (owner, kind) = (voter.owner(), RequestKind::Acquire { lease: id("other") });
    voter.hear(8, Message::Request { owner, number: 1, kind });
    assert_eq!(voter.said(), [], "nothing leaves before the write");
    let found = voter.quorum.poll_write().cloned().expect("its own acceptance");
    voter.restart("a", 1, found);
    assert!(!skips_phase_1(&mut voter));
}

/// P4: between distant voters, a ballot takes longer than the next voter waits for its turn.
#[test]
fn a_voter_waits_for_a_ballot_in_progress_but_not_for_its_retransmissions() {
    let mut voter = Bench::new("b", 2, 1);
    for _ in 0..4 {
        voter.hear_register(RegisterMessage::Prepare { ballot: first_ballot() });
        voter.write(true);
        assert_eq!(first_message(&mut voter, RequestKind::Acquire { lease: lease() }), None);
        voter.now += 100 * MS;
    }
    let first = first_message(&mut voter, RequestKind::Acquire { lease: lease() });
    assert_matches!(first, Some(RegisterMessage::Prepare { .. }));
}

/// P4: a proposal expires even if no timer has fired meanwhile, as during a pause.
#[test]
fn late_promises_carry_neither_an_expired_proposal_nor_the_next() {
    let mut voter = Bench::new("b", 2, 1);
    let request = || RequestKind::Acquire { lease: lease() };
    let Some(RegisterMessage::Prepare { ballot }) = first_message(&mut voter, request()) else {
        panic!("only the first voter skips phase 1")
    };
    voter.now += 60_000 * MS;
    for from in [1, 3] {
        let (base, hash) = (voter.chain.epoch, voter.chain.hash());
        let message = RegisterMessage::Promise { ballot, accepted: None };
        voter.hear(from, Message::Register { base, hash, message });
    }
    assert!(!voter.said().iter().any(|message| matches!(message, Message::Register { .. })));
    let next = first_message(&mut voter, request());
    assert_eq!(next, Some(RegisterMessage::Prepare { ballot }));
}
