//! Initial voters with conflicting configurations, and how to recover (I1).

use std::assert_matches;
use std::time::Duration;

use gossip::core::Minor;
use gossip::core::Now;
use gossip::core::quorum::{Durable, LeaseLength, Output, Quorum, Recipient, Settings, Start};
use gossip::core::register::Paxos;
use gossip::lease::Epoch;
use gossip::member::StorageId;
use gossip::{Event, Identity, NodeId};

use crate::quorum_rules::bench::{Bench, settings};
use crate::quorum_rules::names::{MS, disk, id, incarnation_of, lease};
use crate::quorum_rules::observations::Sees;

/// Three initial voters that hear each other, with working disks.
struct Three {
    initial_voters: Vec<Quorum>,
    /// Only the first so many can send.
    running: usize,
    sees: Sees,
    now: Duration,
    /// What each has last written.
    disks: [Durable; 3],
    differ: Vec<(StorageId, Event)>,
    /// The names of each report of missing voters.
    missing: Vec<Vec<NodeId>>,
}

impl Three {
    /// Each initial voter is configured with these names and this lease length, and starts with
    /// this disk.
    fn new(told: [(&[&str], Duration); 3], disks: [(u8, Durable); 3]) -> Self {
        let identity = |number: u8, name: &str| Identity {
            id: id(name),
            storage: disk(number),
            incarnation: incarnation_of(1),
            boot: Minor::announce([number; 11]),
        };
        let heard = disks.each_ref().map(|(number, _)| *number).into_iter().zip(["a", "b", "c"]);
        let heard: Vec<Identity> = heard.map(|(number, name)| identity(number, name)).collect();
        let start = |(identity, ((names, lease), (_, found))): (&Identity, ((&[&str], _), _))| {
            let initial_voters = names.iter().map(|name| id(name)).collect();
            let settings = Settings {
                initial_voters,
                lease_length: LeaseLength::clamped(lease),
                ..settings()
            };
            let register = Paxos::new(200 * MS);
            let start =
                Start { identity: identity.clone(), settings, found, register, rng_seed: 1 };
            Quorum::new(Now::from(1000 * MS), start)
        };
        let written = disks.clone().map(|(_, found)| found);
        let initial_voters = heard.iter().zip(told.into_iter().zip(disks)).map(start).collect();
        let sees = Sees { heard, ..Sees::default() };
        Self {
            initial_voters,
            running: 3,
            sees,
            now: 1000 * MS,
            disks: written,
            differ: Vec::new(),
            missing: Vec::new(),
        }
    }

    /// Lets ten seconds pass. Every message arrives; those of the first voter arrive before the
    /// others have sent anything.
    fn run(&mut self) {
        for _ in 0..100 {
            self.now += 100 * MS;
            for founder in 0..3 {
                self.initial_voters[founder].handle_timeout(Now::from(self.now), &self.sees);
                while self.deliver() {}
            }
        }
    }

    /// Lets all initial voters write and send. Returns whether any had something to send.
    fn deliver(&mut self) -> bool {
        let (now, mut said) = (Now::from(self.now), false);
        for from in 0..self.running {
            let own = self.sees.heard[from].storage;
            while let Some(durable) = self.initial_voters[from].poll_write().cloned() {
                self.disks[from] = durable;
                self.initial_voters[from].handle_written(now, &self.sees, true);
            }
            while let Some(output) = self.initial_voters[from].poll_output() {
                said = true;
                match output {
                    Output::Send { to, message } => {
                        let envelope = self.initial_voters[from].envelope(message);
                        let to = self.place(to).expect("a founder");
                        self.initial_voters[to].handle_message(
                            now,
                            &self.sees,
                            Recipient::Voter(own),
                            &envelope,
                        );
                    }
                    Output::Event(event @ Event::FoundersDiffer { .. }) => {
                        self.differ.push((own, event));
                    }
                    Output::Event(Event::FoundersMissing { names }) => self.missing.push(names),
                    _ => {}
                }
            }
        }
        said
    }

    fn place(&self, of: Recipient) -> Option<usize> {
        self.sees.heard.iter().position(|identity| match of {
            Recipient::Voter(storage) => identity.storage == storage,
            Recipient::Member(key) => identity.id.key() == key,
            Recipient::Sender(..) => false,
        })
    }

    fn founded(&self) -> Vec<Option<LeaseLength>> {
        self.initial_voters
            .iter()
            .map(|founder| founder.view().map(|view| view.lease_length))
            .collect()
    }

    /// What the voter with one disk reports about another disk that has a different list.
    fn differ(&self, by: u8, of: u8) -> Vec<&Event> {
        let about =
            |event: &Event| matches!(event, Event::FoundersDiffer { by, .. } if *by == disk(of));
        self.differ
            .iter()
            .filter(|(own, event)| *own == disk(by) && about(event))
            .map(|(_, e)| e)
            .collect()
    }
}

const ALL: &[&str] = &["a", "b", "c"];

fn blank() -> [(u8, Durable); 3] {
    [1, 2, 3].map(|number| (number, Durable::default()))
}

#[test]
fn initial_voters_with_the_same_settings_bootstrap() {
    let mut three = Three::new([(ALL, 1000 * MS); 3], blank());
    three.run();
    assert_eq!(three.founded(), [Some(LeaseLength::clamped(1000 * MS)); 3]);
    assert_eq!(three.differ, []);
}

/// The others wait for ever for an initial voter that was never started, so they report it: once,
/// and again when the set of missing voters changes.
#[test]
fn initial_voters_that_are_missing_are_named() {
    let mut voter = Bench::new("a", 1, 1);
    let start = |voter: &mut Bench, initial_voters: &[&str]| {
        let settings = Settings {
            initial_voters: initial_voters.iter().map(|name| id(name)).collect(),
            ..settings()
        };
        let identity = Identity {
            id: id("a"),
            storage: disk(1),
            incarnation: incarnation_of(1),
            boot: Minor::announce([1; 11]),
        };
        let (found, register) = (Durable::default(), Paxos::new(200 * MS));
        voter.quorum = Quorum::new(
            Now::from(voter.now),
            Start { identity, settings, found, register, rng_seed: 1 },
        );
    };
    let told = |voter: &mut Bench, seconds: u32| {
        let mut told = Vec::new();
        for _ in 0..10 * seconds {
            voter.wait(100 * MS);
            voter.write(true);
            told.extend(voter.events().into_iter().map(|event| match event {
                Event::FoundersMissing { names } => names,
                other => panic!("{other:?}"),
            }));
        }
        told
    };
    let heard = |number: u8, name: &str| Identity {
        id: id(name),
        storage: disk(number),
        incarnation: incarnation_of(1),
        boot: Minor::announce([number; 11]),
    };
    start(&mut voter, ALL);
    voter.sees.heard = vec![heard(1, "a")];
    assert!(told(&mut voter, 9).is_empty(), "they may be on their way");
    assert_eq!(told(&mut voter, 60), [vec![id("b"), id("c")]]);
    voter.sees.heard.push(heard(2, "b"));
    assert_eq!(told(&mut voter, 60), [vec![id("c")]]);
    // Now c is heard too, but neither b nor c ever says that the list is on its disk.
    voter.sees.heard.push(heard(3, "c"));
    assert_eq!(told(&mut voter, 60), [vec![id("b"), id("c")]]);

    // A node that is configured without initial voters reports nothing until it makes a request.
    start(&mut voter, &[]);
    assert!(told(&mut voter, 60).is_empty());
    assert!(voter.quorum.acquire(&lease()));
    assert_eq!(told(&mut voter, 60), [vec![]]);
}

/// I1: an initial voter that is configured with other names reports that to its user and to the
/// others, which are waiting for it.
#[test]
fn initial_voters_with_different_lists_never_bootstrap() {
    let mut three =
        Three::new([(ALL, 1000 * MS), (ALL, 1000 * MS), (&["b", "c"], 1000 * MS)], blank());
    three.run();
    assert_eq!(three.founded(), [None; 3]);
    let names = |event: &Event| match event {
        Event::FoundersDiffer { theirs, ours, .. } => (theirs.len(), ours.len()),
        _ => (0, 0),
    };
    assert!(three.differ(1, 3).into_iter().map(names).eq([(2, 3)]), "{:?}", three.differ);
    assert!(three.differ(3, 1).into_iter().map(names).eq([(3, 2)]), "{:?}", three.differ);
}

/// I1: the lease length is part of the list. The report shows that the names agree, and gives both
/// lengths.
#[test]
fn initial_voters_with_different_lease_lengths_never_bootstrap() {
    let mut three = Three::new([(ALL, 1000 * MS), (ALL, 1000 * MS), (ALL, 2000 * MS)], blank());
    three.run();
    assert_eq!(three.founded(), [None; 3]);
    let said = |by, of, lengths: (Duration, Duration)| {
        three.differ(by, of).into_iter().any(|event| match event {
            Event::FoundersDiffer { theirs, ours, their_lease, our_lease, .. } => {
                theirs == ours && (*their_lease, *our_lease) == (Some(lengths.0), lengths.1)
            }
            _ => false,
        })
    };
    assert!(
        said(1, 3, (2000 * MS, 1000 * MS)) && said(3, 1, (1000 * MS, 2000 * MS)),
        "{:?}",
        three.differ
    );
    assert!(three.differ.len() <= 8, "once or twice for each pair that differs, and not for ever");
}

/// A voter that rejects the list is running, so advice to start it would mislead.
#[test]
fn an_initial_voter_that_rejects_the_list_is_not_missing() {
    let other_length = (ALL, 2000 * MS);
    let other_names = (&["b", "c"][..], 1000 * MS);
    let no_list = (&[][..], 1000 * MS);
    for third in [other_length, other_names, no_list] {
        let mut three = Three::new([(ALL, 1000 * MS), (ALL, 1000 * MS), third], blank());
        for _ in 0..4 {
            three.run();
        }
        assert!(!three.differ(1, 3).is_empty(), "{third:?}");
        assert!(three.missing.is_empty(), "{third:?}: {:?}", three.missing);
    }
}

/// An operator who has corrected one difference learns of the next, and of a voter that has stopped.
#[test]
fn the_reports_follow_an_initial_voter_that_restarts_with_other_settings() {
    let with_third = |third| Three::new([(ALL, 1000 * MS), (ALL, 1000 * MS), third], blank());
    let mut three = with_third((&["b", "c"], 2000 * MS));
    three.run();
    three.initial_voters[2] = with_third((ALL, 2000 * MS)).initial_voters.remove(2);
    three.run();
    assert_matches!(
        three.differ(1, 3).last(),
        Some(Event::FoundersDiffer { theirs, ours, their_lease: Some(_), .. }) if theirs == ours
    );

    three.running = 2;
    for _ in 0..4 {
        three.run();
    }
    assert_eq!(three.missing, [[id("c")], [id("c")]]);
}

/// I1: a disk is bound to the list that it has agreed to. Correcting the configuration of all
/// initial voters does not help, nor does one new disk. Aborting the bootstrap on all disks does.
#[test]
fn only_new_disks_everywhere_free_initial_voters_that_are_bound_to_different_lists() {
    // A setting has changed between the offer and the write.
    let [a, b, c] = [1000 * MS, 1000 * MS, 2000 * MS].map(|length| {
        let mut three = Three::new([(ALL, length); 3], blank());
        three.run();
        Durable { initial_voters: three.disks[0].initial_voters.clone(), ..Durable::default() }
    });
    assert!(a.initial_voters.is_some() && a.initial_voters != c.initial_voters);

    let same = [(ALL, 1000 * MS); 3];
    let mut told = Three::new(same, [(1, a.clone()), (2, b.clone()), (3, c)]);
    told.run();
    assert_eq!(told.founded(), [None; 3]);
    assert!(!told.differ.is_empty(), "it is said again");

    let mut one_new = Three::new(same, [(1, a), (2, b), (6, Durable::default())]);
    one_new.run();
    assert_eq!(one_new.founded(), [None; 3]);

    let mut all_new = Three::new(same, [4, 5, 6].map(|number| (number, Durable::default())));
    all_new.run();
    assert_eq!(all_new.founded(), [Some(LeaseLength::clamped(1000 * MS)); 3]);
}

#[test]
fn initial_voters_whose_settings_differ_store_nothing() {
    let same = (ALL, 1000 * MS);
    for third in [(ALL, 2000 * MS), (&ALL[1..], 1000 * MS)] {
        let mut three = Three::new([same, same, third], blank());
        three.run();
        assert!(!three.differ.is_empty());
        assert_eq!(three.disks, <[Durable; 3]>::default());
    }
}

/// An initial voter with an empty disk has heard that the cluster exists. No node sends it the
/// view, so it reports what it is waiting for.
#[test]
fn a_view_that_no_node_sends_is_fetched() {
    let mut voter = Bench::new("a", 1, 1);
    let settings =
        Settings { initial_voters: ALL.iter().map(|name| id(name)).collect(), ..settings() };
    let identity = Identity {
        id: id("a"),
        storage: disk(1),
        incarnation: incarnation_of(1),
        boot: Minor::announce([1; 11]),
    };
    let (found, register) = (Durable::default(), Paxos::new(200 * MS));
    voter.quorum = Quorum::new(
        Now::from(voter.now),
        Start { identity, settings, found, register, rng_seed: 1 },
    );
    voter.quorum.note_cluster_epoch(Some(Epoch::FIRST));
    let mut told = |seconds: u32| {
        (0..10 * seconds).for_each(|_| voter.wait(100 * MS));
        voter.events()
    };
    assert_eq!(told(9), []);
    assert_eq!(told(60), [Event::HistoryAwaited]);
}
