//! More suspected nodes than a voter can have suspicion rounds for (L1, D4).

use std::collections::{BTreeMap, BTreeSet};

use gossip::Opinion;
use gossip::core::quorum::{Delta, Message, Output, Recipient, Subject};

use crate::quorum_rules::bench::Bench;
use crate::quorum_rules::names::{MS, disk, subject, subjects};

/// How many nodes other observers suspect: twice the limit of a voter's suspicion rounds.
const DOUBTED: usize = 512;
/// How many suspicion rounds a voter runs at the same time.
const CASES: usize = 256;

/// A voter in a cluster where some links between other nodes have been broken for long.
fn in_large_cluster(name: &str, number: u8) -> Bench {
    let mut voter = Bench::new(name, number, 1);
    voter.sees.doubted = (0..DOUBTED).map(|n| subject(&format!("m{n}"), 1)).collect();
    voter
}

/// Lets a voter poll for this many intervals, while all voters trust the suspected nodes. Returns
/// the number of polls about each subject, and how many certificates the voter sent.
fn ask(voter: &mut Bench, intervals: u32) -> (BTreeMap<Subject, usize>, usize) {
    let (mut asked, mut certified) = (BTreeMap::new(), 0);
    for _ in 0..intervals {
        voter.wait(100 * MS);
        voter.write(true);
        for output in voter.outputs() {
            match output {
                Output::Send { message: Message::Query { question, subject }, .. } => {
                    *asked.entry(subject.clone()).or_default() += 1;
                    let doubted = voter.sees.doubted.contains(&subject);
                    for from in (1..=3).filter(|_| doubted) {
                        let (subject, opinion) = (subject.clone(), Opinion::Trust);
                        voter.hear(from, Message::Answer { question, subject, opinion });
                    }
                }
                Output::Send { message: Message::Certificate { .. }, .. } => certified += 1,
                _ => {}
            }
        }
    }
    (asked, certified)
}

#[test]
fn where_many_are_doubted_all_have_their_turn() {
    // Voters of higher rank wait for the first one, before they ask and between queries.
    for (name, number, turn) in [("a", 1, 10), ("c", 3, 34)] {
        let mut voter = in_large_cluster(name, number);
        voter.sees.whom = Some((subject("x", 1), Opinion::Suspect));
        let (asked, _) = ask(&mut voter, 5);
        assert_eq!(asked.len(), CASES, "at once");
        let (asked, _) = ask(&mut voter, 4 * turn);
        assert_eq!(asked.len(), DOUBTED + 1, "by {name}");
        assert!(asked.contains_key(&subject("x", 1)));
    }
}

#[test]
fn a_suspended_node_keeps_its_round_among_many() {
    let mut voter = in_large_cluster("a", 1);
    ask(&mut voter, 10);
    voter.sees.whom = Some((subject("c", 1), Opinion::Suspect));
    voter.learn(Delta::Suspend(subjects("c", 1)));
    voter.write(true);
    let (asked, certified) = ask(&mut voter, 100);
    let times = asked[&subject("c", 1)];
    assert!(
        times >= 120,
        "three voters were asked {times} times in all: it had to wait for its turn"
    );
    assert_eq!(certified, 3, "once to each voter: certificates are remembered with the case");
}

/// L1: a voter that is asked about too many subjects at once answers only about the first ones. If
/// the asker kept the same order, it would never get an answer about the last ones.
#[test]
fn many_are_not_always_asked_about_in_the_same_order() {
    let mut voter = in_large_cluster("a", 1);
    let mut among_the_first = BTreeSet::new();
    for _ in 0..40 {
        let mut burst = Vec::new();
        for _ in 0..10 {
            voter.wait(100 * MS);
            for output in voter.outputs() {
                if let Output::Send {
                    to: Recipient::Voter(to),
                    message: Message::Query { subject, .. },
                } = output
                    && to == disk(2)
                {
                    burst.push(subject);
                }
            }
        }
        among_the_first.extend(burst.into_iter().take(CASES / 2));
    }
    assert_eq!(among_the_first.len(), DOUBTED);
}
