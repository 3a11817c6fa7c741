//! When a voter issues a certificate (D7), and that other decisions do not delay the eviction (D1).

use gossip::core::Now;
use gossip::core::quorum::{Delta, Envelope, Message, Output, Recipient};
use gossip::wire::Key;
use gossip::{Identity, Incarnation, Opinion};

use crate::quorum_rules::bench::Bench;
use crate::quorum_rules::names::{MS, disk, id, lease, subject, subjects};

/// What a voter proposes while a lease is granted or released every 50 ms. All voters certified a
/// death before that began.
fn proposed_among_leases(name: &str, own: u8) -> Option<Delta> {
    let mut voter = Bench::new(name, own, 1);
    let (dead, owner) = (subject("x", 1), Identity { id: id("y"), ..voter.owner() });
    voter.sees.whom = Some((dead.clone(), Opinion::Suspect));
    voter.wait(2000 * MS);
    voter.learn(Delta::Suspend(subjects("x", 1)));
    voter.write(true);
    // Each voter certifies once.
    for from in 1..=3 {
        voter.hear(from, Message::Certificate { subject: dead.clone(), since: voter.chain.epoch });
    }
    (0..40).find_map(|number| {
        let (owner, token) = (owner.clone(), voter.chain.epoch);
        voter.learn(match number % 2 {
            0 => Delta::Acquire { lease: lease(), owner, request: number },
            _ => Delta::Release { lease: lease(), owner, token },
        });
        voter.write(true);
        voter.wait(50 * MS);
        voter.proposal(own)
    })
}

/// D1: a certificate is bound to the suspension, not to the view in which it was given. Otherwise
/// an eviction would wait until all lease traffic has stopped.
#[test]
fn certificates_outlast_what_is_decided_about_leases() {
    assert_eq!(proposed_among_leases("a", 1), Some(Delta::Evict(subjects("x", 1))));
}

/// A voter waits for those before it in rank, but does not restart that wait in each view. The
/// first one may be healthy and still propose nothing, for example because its disk has failed.
#[test]
fn the_first_voter_is_not_waited_for_again_in_each_view() {
    assert_eq!(proposed_among_leases("b", 2), Some(Delta::Evict(subjects("x", 1))));
}

/// D4: no voter proposes what its own opinion contradicts.
#[test]
fn a_death_is_left_to_others_by_a_voter_that_hears_the_node() {
    let mut voter = Bench::new("a", 1, 1);
    let dead = subject("x", 1);
    voter.sees.whom = Some((dead.clone(), Opinion::Suspect));
    voter.wait(2000 * MS);
    voter.learn(Delta::Suspend(subjects("x", 1)));
    voter.sees.whom = Some((dead.clone(), Opinion::Trust));
    voter.write(true);
    for from in 1..=3 {
        voter.hear(from, Message::Certificate { subject: dead.clone(), since: voter.chain.epoch });
    }
    voter.sees.heard_at = voter.now;
    for heard in [Opinion::Trust, Opinion::Unsure] {
        voter.sees.whom = Some((dead.clone(), heard));
        voter.wait(10 * MS);
        assert_eq!(voter.proposal(1), None, "{heard:?}");
    }
    voter.sees.whom = Some((dead, Opinion::Suspect));
    voter.wait(10 * MS);
    assert_eq!(voter.proposal(1), Some(Delta::Evict(subjects("x", 1))));
}

/// D7: a certificate is permanent, but a silence can end. A voter that has certified and hears the
/// node again does not count towards the majority.
#[test]
fn silences_of_different_times_make_no_death_together() {
    let mut voter = Bench::new("a", 1, 1);
    let dead = subject("x", 1);
    voter.sees.whom = Some((dead.clone(), Opinion::Suspect));
    voter.wait(2000 * MS);
    voter.learn(Delta::Suspend(subjects("x", 1)));
    voter.write(true);
    voter.outputs();
    voter.wait(10 * MS);
    assert_eq!(voter.answer_all(Opinion::Unsure), 3, "all are asked");
    for from in 1..=3 {
        voter.hear(from, Message::Certificate { subject: dead.clone(), since: voter.chain.epoch });
    }
    assert_eq!(voter.proposal(1), None, "others hear it again");
    // The voter keeps those replies until it polls again, although it rarely polls in old suspicion
    // rounds.
    voter.outputs();
    voter.wait(3000 * MS);
    assert_eq!(voter.proposal(1), None);
    voter.wait(200 * MS);
    assert!(voter.answer_all(Opinion::Suspect) >= 3, "they are asked again");
    voter.wait(MS);
    assert_eq!(voter.proposal(1), Some(Delta::Evict(subjects("x", 1))));
}

fn certifies(voter: &mut Bench) -> bool {
    voter.said().iter().any(|message| matches!(message, Message::Certificate { .. }))
}

/// D7: a suspended node gets no vouchers, but may still be heard.
#[test]
fn no_death_is_certified_within_a_lease_length_of_a_heartbeat() {
    let mut voter = Bench::new("a", 1, 1);
    voter.sees.whom = Some((subject("x", 1), Opinion::Suspect));
    voter.wait(2000 * MS);
    voter.sees.heard_at = voter.now;
    voter.learn(Delta::Suspend(subjects("x", 1)));
    voter.write(true);
    voter.pass(990 * MS);
    assert!(!certifies(&mut voter));
    voter.pass(20 * MS);
    assert!(certifies(&mut voter));
}

/// Lets ten milliseconds pass for a voter that does not observe the node. The node's one observer
/// gives this reply, or none. Returns whether the voter has certified, and the id of the probe that
/// it has sent to the node.
fn step(voter: &mut Bench, poll_reply: Option<(Opinion, u32)>) -> (bool, Option<u32>) {
    step_among(voter, &|_| poll_reply)
}

/// The same with several observers, each with its own reply.
fn step_among(
    voter: &mut Bench,
    poll_reply: &dyn Fn(Key) -> Option<(Opinion, u32)>,
) -> (bool, Option<u32>) {
    let (mut certified, mut called) = (false, None);
    voter.wait(10 * MS);
    while let Some(output) = voter.quorum.poll_output() {
        match output {
            Output::Send { to, message: Message::ObserverPoll { question, .. } } => {
                let Recipient::Member(observer) = to else { continue };
                let Some((opinion, silent_ms)) = poll_reply(observer) else { continue };
                let message = Message::ObserverReply { question, opinion, silent_ms };
                let envelope =
                    Envelope { cluster_id: voter.chain.cluster_id, from: disk(9), message };
                voter.quorum.handle_message(Now::from(voter.now), &voter.sees, to, &envelope);
            }
            // The voter also asks itself.
            Output::Send { message: message @ Message::Query { .. }, .. } => voter.hear(1, message),
            Output::Send { message: Message::Certificate { .. }, .. } => certified = true,
            Output::Probe { question, .. } => called = Some(question),
            _ => {}
        }
    }
    (certified, called)
}

/// A voter in whose view x is suspended, and which has to ask the one observer of x.
fn asking() -> Bench {
    let mut voter = Bench::new("a", 1, 1);
    voter.sees.observers = vec![Key(9)];
    voter.sees.doubted = vec![subject("x", 1)];
    voter.wait(2000 * MS);
    voter.learn(Delta::Suspend(subjects("x", 1)));
    voter.write(true);
    voter
}

/// D7: a node to which this voter has given no voucher gets as much time.
#[test]
fn no_death_is_certified_on_reported_silence_shorter_than_a_lease_length() {
    let mut voter = asking();
    // The observer's clock is 5 ms late.
    let after = (1..200).find(|&n| step(&mut voter, Some((Opinion::Suspect, 300 + 10 * n - 5))).0);
    let after = after.expect("it is asked about when that can be over");
    assert!((70..=75).contains(&after), "{after}: it is silent for a second after 700 ms");
}

/// D7: of all observers that suspect the node, the one that heard it last counts.
#[test]
fn a_silence_that_was_interrupted_starts_over() {
    let mut voter = asking();
    let broken = |n: u32| if n <= 60 { 300 + 10 * n } else { 10 * (n - 60) };
    let after = (1..300).find(|&n| step(&mut voter, Some((Opinion::Suspect, broken(n)))).0);
    let after = after.expect("it is certified");
    assert!(
        (160..=165).contains(&after),
        "{after}: it was heard after 600 ms, and would have been silent for a second after 700"
    );
}

/// D7: the observers that reported a silence hear the node again, but do not trust it yet. From
/// then on only unanswered probes count as its silence.
#[test]
fn what_observers_said_is_no_silence_any_more_when_they_hear_it_again() {
    let mut voter = asking();
    assert!((1..=60).all(|n| !step(&mut voter, Some((Opinion::Suspect, 300 + 10 * n))).0));
    let after =
        (1..300).find(|_| step(&mut voter, Some((Opinion::Unsure, 0))).0).expect("it is certified");
    // An observer poll takes 400 ms, and the last one ends a second after the first.
    assert!((120..=200).contains(&after), "{after}");
}

/// D7: one observer has not heard the node for a long time. The others hear it, but do not trust it
/// yet. So it still has L_v in which to reply to a probe.
#[test]
fn one_observer_that_hears_nothing_does_not_hurry_a_death() {
    let mut voter = asking();
    voter.sees.observers = vec![Key(7), Key(8), Key(9)];
    let deaf = |observer| {
        Some(if observer == Key(9) { (Opinion::Suspect, 5000) } else { (Opinion::Unsure, 0) })
    };
    let after = (1..300).find(|_| step_among(&mut voter, &deaf).0).expect("it is certified");
    assert!((120..=200).contains(&after), "{after}");
}

/// D7, S8: while this voter was paused, it could not receive a reply.
#[test]
fn a_voter_s_own_stop_is_no_time_in_which_a_node_could_have_answered() {
    let mut voter = asking();
    assert!(
        (1..=60).all(|_| !step(&mut voter, Some((Opinion::Unsure, 0))).0),
        "it has not answered three calls"
    );
    voter.now += 5000 * MS;
    voter.quorum.handle_local_pause(5000 * MS);
    let after =
        (1..300).find(|_| step(&mut voter, Some((Opinion::Unsure, 0))).0).expect("it is certified");
    assert!((60..=140).contains(&after), "{after}");
}

/// D7: if a later incarnation is heard, the reason is not silence, so the voter need not wait for
/// L_v.
#[test]
fn an_ended_incarnation_is_certified_at_once() {
    let mut voter = asking();
    assert!((1..=3).any(|_| step(&mut voter, Some((Opinion::Suspect, u32::MAX))).0));
}

/// D7: if no observer is left, the voter probes the node. The silence begins with the first
/// unanswered probe.
#[test]
fn an_unobserved_node_is_certified_after_as_long_a_time_without_an_answer() {
    let mut voter = asking();
    let question = (0..100).find_map(|_| step(&mut voter, None).1).expect("it is called");
    let until_certified = |voter: &mut Bench| (1..300).find(|_| step(voter, None).0);
    // The probe has two retries, 70 ms apart, and the second observer poll takes 400 ms.
    let after = until_certified(&mut voter).expect("it is certified");
    assert!((120..=170).contains(&after), "{after}");
    let mut answers = asking();
    let called = (0..100).find_map(|_| step(&mut answers, None).1);
    assert_eq!(called, Some(question), "the same so far");
    (0..40).for_each(|_| _ = step(&mut answers, None));
    let question = (0..100).find_map(|_| step(&mut answers, None).1).expect("it is called again");
    answers.quorum.handle_probe_reply(
        Now::from(answers.now),
        question,
        &id("x"),
        Incarnation::FIRST,
    );
    let after = until_certified(&mut answers).expect("it is certified");
    assert!((120..=200).contains(&after), "{after}: what was before its answer is void");
}
