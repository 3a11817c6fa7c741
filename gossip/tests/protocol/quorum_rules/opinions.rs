//! What a voter answers when it is asked about a node, and how long an answer counts (D4, E1).

use std::net::SocketAddr;

use gossip::Opinion;
use gossip::core::Now;
use gossip::core::quorum::{Delta, Envelope, Message, Output, Recipient, Subject};
use gossip::lease::ClusterId;
use gossip::wire::{Key, Tag};

use crate::quorum_rules::bench::Bench;
use crate::quorum_rules::names::{MS, disk, id, incarnation_of, subject, subjects};

/// The answer that a voter gives to a query about a subject, if it gives one at once.
pub fn answer(voter: &mut Bench, about: Subject) -> Option<Opinion> {
    answer_to(voter, 1, about)
}

/// The same with another voter as the asker, or this voter itself.
fn answer_to(voter: &mut Bench, asker: u8, about: Subject) -> Option<Opinion> {
    voter.hear(asker, Message::Query { question: 1, subject: about });
    voter.outputs().into_iter().find_map(|output| match output {
        Output::Send { message: Message::Answer { opinion, .. }, .. } => Some(opinion),
        _ => None,
    })
}

#[test]
fn a_voter_knows_that_its_own_previous_incarnation_is_over() {
    let mut voter = Bench::new("b", 2, 5);
    assert_eq!(
        answer(&mut voter, subject("b", 5)),
        Some(Opinion::Trust),
        "a node that answers is alive"
    );
    assert_eq!(answer(&mut voter, subject("b", 4)), Some(Opinion::Suspect));
}

/// D6: a voter that polls is alive. If this voter does not hear it, it may fail to hear other live
/// nodes, too.
#[test]
fn a_voter_reports_no_suspicion_to_a_voter_that_it_has_not_heard_again() {
    let mut voter = Bench::new("b", 2, 1);
    voter.sees.whom = Some((subject("x", 1), Opinion::Suspect));
    assert_eq!(answer(&mut voter, subject("x", 1)), Some(Opinion::Suspect));
    voter.sees.silent_voters = vec![id("c")];
    assert_eq!(answer(&mut voter, subject("x", 1)), Some(Opinion::Suspect), "another one asks");
    voter.sees.silent_voters = vec![id("a")];
    assert_eq!(answer(&mut voter, subject("x", 1)), Some(Opinion::Unsure));
    // It asks no observers either: they may have been cut off with it.
    voter.sees.observers = vec![Key(1), Key(2)];
    assert_eq!(answer(&mut voter, subject("y", 1)), Some(Opinion::Unsure));
    voter.sees.whom = Some((subject("x", 2), Opinion::Suspect));
    assert_eq!(
        answer(&mut voter, subject("x", 1)),
        Some(Opinion::Suspect),
        "a later incarnation is heard"
    );
    voter.sees.whom = Some((subject("x", 1), Opinion::Trust));
    assert_eq!(answer(&mut voter, subject("x", 1)), Some(Opinion::Trust));
}

/// L3: others may reach the node, or this voter may be cut off. But a node that the voters have not
/// heard for W keeps no lease.
#[test]
fn a_silence_of_w_counts_even_if_others_reach_the_node() {
    let mut voter = Bench::new("b", 2, 1);
    voter.sees.whom = Some((subject("x", 1), Opinion::Unsure));
    voter.sees.heard_at = voter.now;
    voter.wait(1990 * MS);
    assert_eq!(answer(&mut voter, subject("x", 1)), Some(Opinion::Unsure));
    voter.wait(10 * MS);
    assert_eq!(answer(&mut voter, subject("x", 1)), Some(Opinion::Suspect));
}

/// One of three voters. A second one, c, has come back just now.
fn reacquainting(name: &str, number: u8, opinion: Opinion, third_is_heard: bool) -> Bench {
    let mut voter = Bench::new(name, number, 1);
    voter.sees.whom = Some((subject("x", 1), opinion));
    voter.sees.returned.insert(id("c"), voter.now);
    if !third_is_heard {
        voter.sees.silent_voters =
            ["a", "b"].into_iter().filter(|other| *other != name).map(id).collect();
    }
    voter
}

/// D6: voters without which there was no majority have reconnected. For ten intervals after that,
/// no silence counts, since the network was partitioned.
#[test]
fn a_voter_counts_no_silence_until_it_can_have_heard_all_again() {
    for (opinion, third_is_heard, meanwhile) in [
        (Opinion::Suspect, false, Opinion::Unsure),
        (Opinion::Trust, false, Opinion::Trust),
        // With the third voter this one had a majority all the time. One flapping voter delays
        // nothing.
        (Opinion::Suspect, true, Opinion::Suspect),
    ] {
        let mut voter = reacquainting("b", 2, opinion, third_is_heard);
        voter.wait(990 * MS);
        assert_eq!(
            answer_to(&mut voter, 2, subject("x", 1)),
            Some(meanwhile),
            "{opinion:?}, {third_is_heard}"
        );
        voter.wait(10 * MS);
        assert_eq!(
            answer_to(&mut voter, 2, subject("x", 1)),
            Some(opinion),
            "{opinion:?}, {third_is_heard}"
        );
    }
}

/// D6: what observers say counts no more than what a voter hears itself, as they may have been cut
/// off with it.
#[test]
fn what_observers_do_not_hear_says_nothing_to_a_voter_that_has_just_come_back() {
    for (returned, expected) in [(true, Opinion::Unsure), (false, Opinion::Suspect)] {
        let mut voter = Bench::new("b", 2, 1);
        voter.sees.observers = vec![Key(1)];
        voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
        let poll = voter.outputs().into_iter().find_map(|output| match output {
            Output::Send { to, message: Message::ObserverPoll { question, .. } } => {
                Some((to, question))
            }
            _ => None,
        });
        let (observer, question) = poll.expect("asks the observer");
        if returned {
            voter.sees.returned.insert(id("c"), voter.now);
            voter.sees.silent_voters = vec![id("a")];
        }
        let message =
            Message::ObserverReply { question, opinion: Opinion::Suspect, silent_ms: 5000 };
        let envelope = Envelope { cluster_id: voter.chain.cluster_id, from: disk(9), message };
        voter.quorum.handle_message(Now::from(voter.now), &voter.sees, observer, &envelope);
        let answers: Vec<Opinion> = voter
            .outputs()
            .into_iter()
            .filter_map(|output| match output {
                Output::Send { message: Message::Answer { opinion, .. }, .. } => Some(opinion),
                _ => None,
            })
            .collect();
        assert_eq!(answers, [expected]);
    }
}

/// D6: nor does such a voter propose a suspension, whatever the others reply.
#[test]
fn a_voter_that_has_just_come_back_suspends_no_node() {
    let mut voter = reacquainting("a", 1, Opinion::Suspect, false);
    voter.wait(MS);
    assert_eq!(voter.answer_all(Opinion::Suspect), 0, "no case");
    voter.wait(1000 * MS);
    assert_eq!(voter.answer_all(Opinion::Suspect), 3);
    assert_eq!(voter.proposal(1), Some(Delta::Suspend(subjects("x", 1))));
}

/// D6: the voter certifies a silence only after the time in which it can have heard the node again.
#[test]
fn a_voter_that_has_just_come_back_certifies_no_silence() {
    let mut voter = Bench::new("a", 1, 1);
    voter.sees.whom = Some((subject("x", 1), Opinion::Suspect));
    voter.learn(Delta::Suspend(subjects("x", 1)));
    voter.wait(900 * MS);
    voter.sees.returned.insert(id("c"), voter.now);
    voter.sees.silent_voters = vec![id("b")];
    voter.write(true);
    voter.outputs();
    let certifies = |voter: &mut Bench| {
        voter.said().iter().any(|message| matches!(message, Message::Certificate { .. }))
    };
    voter.pass(990 * MS);
    assert!(!certifies(&mut voter));
    voter.pass(20 * MS);
    assert!(certifies(&mut voter));
}

/// D4: when a view suspends or restores a node, all answers to earlier queries are void, however
/// fresh. Otherwise a voter that still has the old ones would suspend a node again that another
/// voter has just had restored.
#[test]
fn an_answer_from_before_a_restoration_suspends_no_node() {
    let mut voter = Bench::new("a", 1, 1);
    voter.sees.whom = Some((subject("x", 1), Opinion::Suspect));
    voter.wait(MS);
    assert_eq!(voter.answer_all(Opinion::Suspect), 3);
    assert_eq!(voter.proposal(1), Some(Delta::Suspend(subjects("x", 1))));
    voter.learn(Delta::Suspend(subjects("x", 1)));
    voter.write(true);
    voter.learn(Delta::Restore(subject("x", 1)));
    voter.write(true);
    voter.wait(MS);
    assert_eq!(voter.proposal(1), None);
    // The voter polls again about a node that it still suspects.
    voter.wait(1000 * MS);
    assert_eq!(voter.answer_all(Opinion::Suspect), 3);
    assert_eq!(voter.proposal(1), Some(Delta::Suspend(subjects("x", 1))));
}

/// What a voter replies about a node that it does not observe. The first of the node's four
/// observers reply with these opinions, and the others do not reply. `answers` says whether the
/// node replies to the voter's probe.
///
/// Returns the reply after one ballot timeout, whether the voter probed the node, and the reply
/// after another timeout.
fn answer_on_poll_replies(
    replies: &[Opinion],
    answers: bool,
) -> (Option<Opinion>, bool, Option<Opinion>) {
    answer_of_observers(4, replies, answers)
}

/// The same with this many observers.
fn answer_of_observers(
    observers: u64,
    replies: &[Opinion],
    answers: bool,
) -> (Option<Opinion>, bool, Option<Opinion>) {
    let mut voter = Bench::new("b", 2, 1);
    voter.sees.observers = (1..=observers).map(Key).collect();
    voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
    let mut replies = replies.iter();
    for output in voter.outputs() {
        if let Output::Send { to: observer, message: Message::ObserverPoll { question, .. } } =
            output
            && let Some(&opinion) = replies.next()
        {
            let message = Message::ObserverReply { question, opinion, silent_ms: 5000 };
            let envelope = Envelope { cluster_id: voter.chain.cluster_id, from: disk(9), message };
            voter.quorum.handle_message(Now::from(voter.now), &voter.sees, observer, &envelope);
        }
    }
    let mut called = false;
    let mut answer = |voter: &mut Bench| {
        let mut opinion = None;
        voter.pass(210 * MS);
        for output in voter.outputs() {
            match output {
                Output::Send {
                    message: Message::Answer { question: 2, opinion: said, .. },
                    ..
                } => {
                    opinion = Some(said);
                }
                Output::Probe { member, question } if member == id("y").key() => {
                    called = true;
                    if answers {
                        let incarnation = incarnation_of(1);
                        voter.quorum.handle_probe_reply(
                            Now::from(voter.now),
                            question,
                            &id("y"),
                            incarnation,
                        );
                    }
                }
                _ => {}
            }
        }
        opinion
    };
    let (first, second) = (answer(&mut voter), answer(&mut voter));
    (first, called, second)
}

/// D1, S3: an observer's reply from before a suspension does not count towards a certificate after
/// it.
#[test]
fn a_poll_from_before_a_suspension_is_not_waited_for_after_it() {
    let mut voter = Bench::new("b", 2, 1);
    voter.sees.observers = (1..=4).map(Key).collect();
    voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
    assert!(
        voter
            .outputs()
            .iter()
            .any(|o| matches!(o, Output::Send { message: Message::ObserverPoll { .. }, .. }))
    );
    voter.learn(Delta::Suspend(subjects("y", 1)));
    voter.write(true);
    voter.outputs();
    voter.pass(420 * MS);
    let answers =
        |o: &Output| matches!(o, Output::Send { message: Message::Answer { question: 2, .. }, .. });
    assert!(!voter.outputs().iter().any(answers), "the question was put before the suspension");
}

/// E1: observers that do not reply are not counted. The others decide if they are at least half of
/// all and agree. Otherwise the voter probes the node itself.
#[test]
fn observers_that_do_not_answer_leave_the_count() {
    use Opinion::{Suspect, Trust};
    assert_eq!(answer_on_poll_replies(&[Suspect, Suspect], false), (Some(Suspect), false, None));
    assert_eq!(answer_on_poll_replies(&[Suspect], false), (None, true, Some(Suspect)));
    assert_eq!(answer_on_poll_replies(&[], false), (None, true, Some(Suspect)));
    assert_eq!(answer_on_poll_replies(&[Suspect], true), (None, true, Some(Trust)));
    assert_eq!(answer_on_poll_replies(&[], true), (None, true, Some(Trust)));
}

/// E1: if observers disagree, and no more than half of all have the same opinion, they do not
/// decide. *Unsure* is a reply too. Otherwise one more or fewer unsure observer would get a node
/// suspended and restored repeatedly, although it replies to every probe.
#[test]
fn a_node_is_probed_if_its_observers_disagree() {
    use Opinion::{Suspect, Trust, Unsure};
    for divided in [
        [Suspect, Suspect, Trust, Unsure],
        [Suspect, Suspect, Unsure, Unsure],
        [Trust, Suspect, Trust, Suspect],
    ] {
        assert_eq!(
            answer_on_poll_replies(&divided, true),
            (None, true, Some(Trust)),
            "{divided:?}"
        );
    }
    // One more *unsure* makes no difference as long as too few observers have a definite opinion.
    assert_eq!(answer_of_observers(6, &[Suspect, Suspect], true), (None, true, Some(Trust)));
    assert_eq!(
        answer_of_observers(6, &[Suspect, Suspect, Unsure], true),
        (None, true, Some(Trust))
    );
    assert_eq!(
        answer_on_poll_replies(&[Suspect, Suspect, Trust, Unsure], false),
        (None, true, Some(Suspect))
    );
    assert_eq!(
        answer_on_poll_replies(&[Suspect, Suspect, Unsure, Unsure], false),
        (None, true, Some(Suspect))
    );
}

/// E1: where observers disagree, a single reply could decide, and one may be lost. So the voter
/// probes the node.
#[test]
fn a_lost_poll_reply_does_not_decide_where_observers_disagree() {
    use Opinion::{Suspect, Trust, Unsure};
    let halves = [Suspect, Suspect, Suspect, Trust, Trust];
    assert_eq!(answer_of_observers(6, &halves, true), (None, true, Some(Trust)));
    assert_eq!(answer_of_observers(6, &halves, false), (None, true, Some(Suspect)));
    let heard = [Trust, Trust, Trust, Suspect, Suspect];
    assert_eq!(answer_of_observers(6, &heard, false), (None, true, Some(Trust)));
    assert_eq!(
        answer_of_observers(6, &[Suspect, Suspect, Suspect, Unsure, Unsure], true),
        (None, true, Some(Trust))
    );
    // If none contradicts, half of all observers are enough.
    assert_eq!(answer_of_observers(6, &halves[..3], true), (Some(Suspect), false, None));
    // More than half of all are enough, whatever the others say.
    let most = [Suspect, Suspect, Suspect, Trust, Suspect];
    assert_eq!(answer_of_observers(6, &most, true), (Some(Suspect), false, None));
}

/// E1: observers that have not replied are polled again, so that one lost datagram does not lose
/// their opinion.
#[test]
fn observers_that_do_not_answer_are_asked_again() {
    let mut voter = Bench::new("b", 2, 1);
    voter.sees.observers = (1..=4).map(Key).collect();
    voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
    let mut asked = Vec::new();
    for _ in 0..25 {
        let mut now = Vec::new();
        for output in voter.outputs() {
            if let Output::Send { to, message: Message::ObserverPoll { question, .. } } = output {
                now.push((to, question));
            }
        }
        // Two of the four answer the first time, and one the second.
        let answering =
            if asked.is_empty() { &now[..2.min(now.len())] } else { &now[..1.min(now.len())] };
        for (observer, question) in answering {
            let message = Message::ObserverReply {
                question: *question,
                opinion: Opinion::Trust,
                silent_ms: 5000,
            };
            let envelope = Envelope { cluster_id: voter.chain.cluster_id, from: disk(9), message };
            voter.quorum.handle_message(Now::from(voter.now), &voter.sees, *observer, &envelope);
        }
        asked.extend((!now.is_empty()).then_some(now.len()));
        voter.wait(10 * MS);
    }
    assert_eq!(asked, [4, 2], "with three of four that agree it is over");
}

/// E1: an unanswered probe does not outweigh the observers that hear the node if they are as many
/// as those that do not. Otherwise one lost datagram would suspend a healthy node.
#[test]
fn a_call_that_is_not_answered_does_not_outweigh_an_observer_that_hears_the_node() {
    use Opinion::{Suspect, Trust, Unsure};
    assert_eq!(answer_on_poll_replies(&[Trust], false), (None, true, Some(Unsure)));
    assert_eq!(
        answer_on_poll_replies(&[Unsure, Unsure, Unsure, Trust], false),
        (None, true, Some(Unsure))
    );
    assert_eq!(
        answer_on_poll_replies(&[Trust, Suspect, Trust, Suspect], false),
        (None, true, Some(Unsure))
    );
    assert_eq!(answer_on_poll_replies(&[Unsure; 4], false), (None, true, Some(Suspect)));
}

/// An observer's reply to a poll about a subject.
fn poll_reply(observer: &mut Bench, about: Subject) -> Option<Opinion> {
    observer.hear(1, Message::ObserverPoll { question: 4, subject: about });
    observer.outputs().into_iter().find_map(|output| match output {
        Output::Send { message: Message::ObserverReply { question: 4, opinion, .. }, .. } => {
            Some(opinion)
        }
        _ => None,
    })
}

/// T4: an observer hears a node that has been isolated for a long time. It cannot tell whether the
/// voters reach that node, so they probe it themselves, suspended or not. Otherwise the lease of an
/// owner that only its neighbours hear would never become free.
#[test]
fn the_voters_probe_a_node_that_is_heard_but_long_isolated() {
    let mut observer = Bench::new("c", 7, 1);
    observer.sees.whom = Some((subject("y", 1), Opinion::Trust));
    assert_eq!(poll_reply(&mut observer, subject("y", 1)), Some(Opinion::Trust));
    observer.sees.isolated = true;
    assert_eq!(poll_reply(&mut observer, subject("y", 1)), Some(Opinion::Unsure));
    observer.learn(Delta::Suspend(subjects("y", 1)));
    observer.write(true);
    observer.outputs();
    assert_eq!(poll_reply(&mut observer, subject("y", 1)), Some(Opinion::Unsure));
    observer.sees.whom = Some((subject("y", 1), Opinion::Suspect));
    assert_eq!(poll_reply(&mut observer, subject("y", 1)), Some(Opinion::Suspect));
    assert_eq!(
        answer_on_poll_replies(&[Opinion::Unsure; 4], true),
        (None, true, Some(Opinion::Trust))
    );
    assert_eq!(
        answer_on_poll_replies(&[Opinion::Unsure; 4], false),
        (None, true, Some(Opinion::Suspect))
    );
}

/// E1: a voter probes a node several times, within one ballot timeout, before its silence counts.
/// Otherwise one lost probe or reply would make voters suspect a node that all its observers hear,
/// and issue certificates for it.
#[test]
fn a_node_is_not_lost_with_one_call() {
    for lost in 0..4 {
        let mut voter = Bench::new("b", 2, 1);
        voter.sees.observers = (1..=4).map(Key).collect();
        voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
        let (mut calls, mut answers) = (0, Vec::new());
        for _ in 0..45 {
            for output in voter.outputs() {
                match output {
                    Output::Probe { question, .. } => {
                        calls += 1;
                        if calls > lost {
                            voter.quorum.handle_probe_reply(
                                Now::from(voter.now),
                                question,
                                &id("y"),
                                incarnation_of(1),
                            );
                        }
                    }
                    Output::Send {
                        message: Message::Answer { question: 2, opinion, .. }, ..
                    } => {
                        answers.push(opinion);
                    }
                    _ => {}
                }
            }
            voter.wait(10 * MS);
        }
        let expected = if lost < 3 { Opinion::Trust } else { Opinion::Suspect };
        assert_eq!((calls, answers), (3.min(lost + 1), vec![expected]), "{lost} lost");
    }
}

/// D1: an observer poll does not answer a second query that arrives during it. A voter that asks
/// again meanwhile gets a reply to its first query, and may ask a third time.
#[test]
fn a_later_query_is_not_answered_with_earlier_poll_replies() {
    let mut voter = Bench::new("b", 2, 1);
    voter.sees.observers = (1..=4).map(Key).collect();
    voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
    voter.pass(200 * MS);
    voter.hear(1, Message::Query { question: 3, subject: subject("y", 1) });
    voter.pass(220 * MS);
    let questions = |output: Output| match output {
        Output::Send { message: Message::Answer { question, .. }, .. } => Some(question),
        _ => None,
    };
    let answered: Vec<u32> = voter.outputs().into_iter().filter_map(questions).collect();
    assert_eq!(answered, [2]);
}

/// E1: a voter that has just started may not know a node's address. Until it has had time to learn
/// all members, it does not suspect a node merely because it cannot probe it.
#[test]
fn a_node_that_could_not_be_probed_is_not_suspected_by_a_voter_that_has_just_started() {
    let answer_at = |age| {
        let mut voter = Bench::new("b", 2, 1);
        voter.wait(age);
        voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
        voter.wait(MS);
        for output in voter.outputs() {
            if let Output::Probe { question, .. } = output {
                voter.quorum.handle_address_unknown(question);
            }
        }
        voter.pass(210 * MS);
        voter.outputs().into_iter().find_map(|output| match output {
            Output::Send { message: Message::Answer { opinion, .. }, .. } => Some(opinion),
            _ => None,
        })
    };
    assert_eq!(answer_at(500 * MS), Some(Opinion::Unsure));
    // Otherwise the lease of an owner that no node remembers would never become free.
    assert_eq!(answer_at(2000 * MS), Some(Opinion::Suspect));
}

/// E1, D1: a reply counts only if it comes from an observer that was polled, not from another node
/// that knows the poll's id.
#[test]
fn a_reply_from_a_node_that_was_not_polled_is_not_counted() {
    let mut voter = Bench::new("b", 2, 1);
    voter.sees.observers = (1..=3).map(Key).collect();
    voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
    let polled = |output| match output {
        Output::Send { message: Message::ObserverPoll { question, .. }, .. } => Some(question),
        _ => None,
    };
    let question = voter.outputs().into_iter().find_map(polled).expect("it asks");
    let answered = |voter: &mut Bench, from: Recipient| {
        let message =
            Message::ObserverReply { question, opinion: Opinion::Suspect, silent_ms: 5000 };
        let envelope = Envelope { cluster_id: voter.chain.cluster_id, from: disk(9), message };
        voter.quorum.handle_message(Now::from(voter.now), &voter.sees, from, &envelope);
        let answers =
            |o: &Output| matches!(o, Output::Send { message: Message::Answer { .. }, .. });
        voter.outputs().iter().any(answers)
    };
    let stranger = Recipient::Sender(SocketAddr::from(([10, 0, 0, 9], 7000)), Tag::default());
    for by in
        [stranger, Recipient::Member(Key(4)), Recipient::Member(Key(5)), Recipient::Voter(disk(3))]
    {
        assert!(!answered(&mut voter, by), "{by:?} is none of the observers");
    }
    assert!(!answered(&mut voter, Recipient::Member(Key(1))), "one of three");
    assert!(!answered(&mut voter, Recipient::Member(Key(1))), "once more the same");
    assert!(answered(&mut voter, Recipient::Member(Key(2))));
}

/// An observer that has just joined may have no view yet. Its reply still counts.
#[test]
fn a_poll_reply_counts_from_an_observer_that_has_no_view_yet() {
    let mut voter = Bench::new("b", 2, 1);
    voter.sees.observers = vec![Key(1)];
    voter.hear(1, Message::Query { question: 2, subject: subject("y", 1) });
    let polled = |output| match output {
        Output::Send { message: Message::ObserverPoll { question, .. }, .. } => Some(question),
        _ => None,
    };
    let question = voter.outputs().into_iter().find_map(polled).expect("it asks");
    let message = Message::ObserverReply { question, opinion: Opinion::Suspect, silent_ms: 5000 };
    let envelope = Envelope { cluster_id: ClusterId(0), from: disk(9), message };
    voter.quorum.handle_message(
        Now::from(voter.now),
        &voter.sees,
        Recipient::Member(Key(1)),
        &envelope,
    );
    let answers = |o: &Output| matches!(o, Output::Send { message: Message::Answer { .. }, .. });
    assert!(voter.outputs().iter().any(answers));
}
