//! Writes that fail, or hang.

use gossip::core::Now;
use gossip::core::quorum::{Delta, LeaseLength, Message, Output, RequestKind, Setting};
use gossip::voters::{QuorumStatus, StorageState};
use gossip::wire::{Key, RegisterMessage};
use gossip::{Event, Opinion};

use crate::quorum_rules::bench::Bench;
use crate::quorum_rules::names::{MS, disk, first_ballot, id, lease, subject, subjects, voters};
use crate::quorum_rules::opinions::answer;

#[test]
fn a_failed_write_is_reported() {
    let mut voter = Bench::new("b", 2, 1);
    voter.hear_register(RegisterMessage::Prepare { ballot: first_ballot() });
    voter.write(false);
    let outputs = voter.outputs();
    assert!(outputs.contains(&Output::Event(Event::StorageFailed)), "{outputs:?}");
    let promised =
        |output: &Output| matches!(output, Output::Send { message: Message::Register { .. }, .. });
    assert!(!outputs.iter().any(promised), "what was not written was promised: {outputs:?}");
}

/// The second voter, long after its start, once one of its writes has succeeded or failed.
fn after_a_write(good: bool) -> Bench {
    let mut voter = Bench::new("b", 2, 1);
    voter.wait(2000 * MS);
    voter.hear_register(RegisterMessage::Prepare { ballot: first_ballot() });
    voter.write(good);
    voter.outputs();
    voter
}

/// What the voter had to remember of its vouchers, promises and certificates is not on the disk.
#[test]
fn after_a_failed_write_no_voucher_is_given() {
    for good in [true, false] {
        let mut voter = after_a_write(good);
        let (whom, now) = (voter.owner(), Now::from(voter.now).into());
        assert_eq!(voter.quorum.vouch(&whom, now).is_some(), good);
        // The voter's own voucher and another one make a majority.
        voter.quorum.handle_voucher(
            disk(1),
            voter.chain.voter_config.since,
            voter.chain.lease_length,
            now,
        );
        assert_eq!(voter.quorum.quorum_status(), QuorumStatus::Unvoted);
        voter.quorum.vouch_for_self(now);
        assert_eq!(voter.quorum.quorum_status() == QuorumStatus::InQuorum, good);
    }
}

#[test]
fn after_a_failed_write_no_query_of_a_voter_is_answered() {
    for good in [true, false] {
        let mut voter = after_a_write(good);
        assert_eq!(answer(&mut voter, subject("b", 1)), good.then_some(Opinion::Trust));
        // Nor does it poll observers to find a reply, or other voters for its own suspicion rounds.
        voter.sees.observers = vec![Key(1)];
        assert_eq!(answer(&mut voter, subject("y", 1)), None);
        voter.sees.doubted = vec![subject("z", 1)];
        voter.pass(1000 * MS);
        let asks = |m: &Message| matches!(m, Message::Answer { .. } | Message::Query { .. });
        assert_eq!(voter.said().iter().any(asks), good);
    }
}

#[test]
fn after_a_failed_write_no_end_is_certified() {
    for good in [true, false] {
        let mut voter = after_a_write(good);
        voter.sees.whom = Some((subject("x", 1), Opinion::Suspect));
        voter.learn(Delta::Suspend(subjects("x", 1)));
        voter.write(true);
        voter.wait(MS);
        voter.hear(1, Message::Query { question: 1, subject: subject("x", 1) });
        voter.write(true);
        let certifies = |m: &Message| matches!(m, Message::Certificate { .. });
        assert_eq!(voter.said().iter().any(certifies), good);
    }
}

#[test]
fn after_a_failed_write_nothing_is_promised_accepted_or_proposed() {
    for good in [true, false] {
        let mut voter = after_a_write(good);
        let ballot = first_ballot();
        voter.hear_register(RegisterMessage::Prepare { ballot });
        voter.hear_register(RegisterMessage::Accept {
            ballot,
            delta: Delta::Suspend(subjects("x", 1)),
        });
        let (owner, kind) = (voter.owner(), RequestKind::Acquire { lease: lease() });
        voter.hear(8, Message::Request { owner, number: 1, kind });
        voter.pass(1000 * MS);
        voter.write(true);
        let register = |m: Message| {
            if let Message::Register { message, .. } = m { Some(message) } else { None }
        };
        let said: Vec<RegisterMessage> = voter.said().into_iter().filter_map(register).collect();
        let promises = said.iter().any(|m| matches!(m, RegisterMessage::Promise { .. }));
        let accepts = said.iter().any(|m| matches!(m, RegisterMessage::Accepted { .. }));
        let begins = said.iter().any(|m| matches!(m, RegisterMessage::Prepare { .. }));
        assert_eq!([promises, accepts, begins], [good; 3], "{said:?}");
    }
}

/// A reconfiguration relies on both messages: that a voter has stored the joint configuration, and
/// which storage id a new voter has.
#[test]
fn after_a_failed_write_no_joint_configuration_is_certified_and_no_node_enlists() {
    for good in [true, false] {
        let mut voter = after_a_write(good);
        voter.hear(1, Message::Enlist);
        assert_eq!(voter.said() == [Message::Enlisted { name: id("b") }], good);
        voter.learn(Delta::EnterJoint(voters([(4, "d"), (5, "e"), (6, "f")])));
        voter.write(true);
        voter.pass(1200 * MS);
        let seals = |m: &Message| matches!(m, Message::JointProgress { .. });
        assert_eq!(voter.said().iter().any(seals), good);
    }
}

/// Failure detection continues: an observer's opinions do not depend on its disk.
#[test]
fn after_a_failed_write_an_observer_still_says_what_it_hears() {
    let mut voter = after_a_write(false);
    voter.sees.whom = Some((subject("x", 1), Opinion::Trust));
    voter.hear(1, Message::ObserverPoll { question: 4, subject: subject("x", 1) });
    assert_eq!(
        voter.said(),
        [Message::ObserverReply { question: 4, opinion: Opinion::Trust, silent_ms: 0 }]
    );
}

/// The event comes only once, so the state can be asked for later.
#[test]
fn a_failed_disk_can_be_asked_for_as_long_as_it_is_failed() {
    let mut voter = Bench::new("b", 2, 1);
    assert_eq!(voter.quorum.storage(), StorageState::Good);
    voter.learn(Delta::Suspend(subjects("x", 1)));
    assert_eq!(
        voter.quorum.storage(),
        StorageState::Good,
        "a write that is under way has not failed"
    );
    voter.write(false);
    voter.events();
    voter.learn(Delta::Evict(subjects("x", 1)));
    voter.write(true);
    voter.wait(5000 * MS);
    assert!(!voter.events().contains(&Event::StorageFailed));
    assert_eq!(voter.quorum.storage(), StorageState::Failed);
    let mut rewound = Bench::new("b", 2, 1);
    rewound.quorum.disable_storage();
    assert_eq!(rewound.quorum.storage(), StorageState::Failed);
    assert_eq!(Bench::new("x", 0, 1).quorum.storage(), StorageState::None);
}

#[test]
fn a_promise_leaves_only_after_a_retry_has_stored_it() {
    let mut voter = after_a_write(false);
    let promises = |voter: &mut Bench| {
        voter.hear_register(RegisterMessage::Prepare { ballot: first_ballot() });
        let outputs = voter.outputs();
        outputs
            .iter()
            .any(|it| matches!(it, Output::Send { message: Message::Register { .. }, .. }))
    };
    for good in [false, true] {
        assert!(voter.quorum.poll_write().is_none(), "only the driver starts a retry");
        assert!(voter.quorum.retry_write());
        assert_ne!(voter.quorum.poll_write().expect("a retry").acceptor, Default::default());
        assert!(!promises(&mut voter));
        voter.quorum.handle_written(Now::from(voter.now), &voter.sees, good);
        assert_eq!(promises(&mut voter), good);
    }
    assert_eq!(voter.quorum.storage(), StorageState::Good);
}

/// I3: no write brings back the promises that it has lost.
#[test]
fn storage_that_was_rolled_back_gets_no_retry() {
    let mut voter = after_a_write(false);
    assert!(voter.quorum.retry_write() && voter.quorum.poll_write().is_some());
    voter.quorum.disable_storage();
    voter.quorum.handle_written(Now::from(voter.now), &voter.sees, true);
    assert_eq!(voter.quorum.storage(), StorageState::Failed);

    let mut voter = after_a_write(false);
    voter.quorum.disable_storage();
    assert!(!voter.quorum.retry_write());
}

#[test]
fn after_a_failed_write_views_are_still_followed() {
    let mut voter = Bench::new("b", 2, 1);
    voter.learn(Delta::Suspend(subjects("x", 1)));
    voter.write(false);
    voter.learn(Delta::Evict(subjects("x", 1)));
    assert_eq!(voter.quorum.view().map(|view| view.epoch), Some(voter.chain.epoch));
}

#[test]
fn stepping_down_does_not_wait_for_the_disk() {
    let mut voter = Bench::new("b", 2, 1);
    voter.vouched();
    let _ = voter.outputs();
    voter.hear_register(RegisterMessage::Prepare { ballot: first_ballot() });
    assert!(voter.quorum.poll_write().is_some(), "and it hangs");
    voter.wait(5000 * MS);
    assert_eq!(voter.quorum.quorum_status(), QuorumStatus::Isolated);
    let isolated =
        |event: &Event| matches!(event, Event::Standing { standing: QuorumStatus::Isolated, .. });
    assert!(voter.events().iter().any(isolated));
}

#[test]
fn decisions_do_not_pile_up_while_the_disk_hangs() {
    let mut voter = Bench::new("b", 2, 1);
    let mut seen = voter.chain.epoch;
    voter.learn(Delta::Set(Setting::LeaseLength(LeaseLength::clamped(499 * MS))));
    assert!(voter.quorum.poll_write().is_some(), "and it hangs");
    for number in 0..1000 {
        voter.learn(Delta::Set(Setting::LeaseLength(LeaseLength::clamped((500 + number) * MS))));
    }
    assert!(voter.quorum.load().adopted <= 64, "{:?}", voter.quorum.load());
    // The views that are reported follow one from the other, up to the newest.
    voter.quorum.handle_written(Now::from(voter.now), &voter.sees, true);
    voter.write(true);
    for output in voter.outputs() {
        if let Output::Adopted { view, before, .. } = output {
            assert_eq!(before.map(|before| before.epoch), Some(seen));
            seen = view.epoch;
        }
    }
    assert_eq!(seen, voter.chain.epoch);
}
