//! Short forms: names, disks, subjects, and the view 0 of all these tests.

use std::time::Duration;

use gossip::core::quorum::{LeaseLength, Subject, Subjects, View, Voters};
use gossip::lease::{ClusterId, LeaseName};
use gossip::member::StorageId;
use gossip::wire::{Ballot, Round};
use gossip::{Incarnation, NodeId};

pub const MS: Duration = Duration::from_millis(1);

pub fn id(name: &str) -> NodeId {
    NodeId::new(name).expect("a name")
}

pub fn disk(number: u8) -> StorageId {
    StorageId([number; 16])
}

pub fn incarnation_of(number: u64) -> Incarnation {
    Incarnation::new(number).expect("in range")
}

pub fn voters(list: [(u8, &str); 3]) -> Voters {
    let mut voters = Voters::default();
    for (number, name) in list {
        assert!(voters.insert(disk(number), id(name)));
    }
    voters
}

pub fn first_view() -> View {
    View::first(
        ClusterId(7),
        voters([(1, "a"), (2, "b"), (3, "c")]),
        LeaseLength::clamped(1000 * MS),
    )
}

pub fn lease() -> LeaseName {
    id("lease")
}

/// The lowest ballot that the first voter can begin.
pub fn first_ballot() -> Ballot {
    Ballot {
        round: Round::default().next().expect("not the last"),
        proposer: disk(1),
        incarnation: incarnation_of(1),
    }
}

pub fn subject(name: &str, incarnation: u64) -> Subject {
    Subject { id: id(name), incarnation: incarnation_of(incarnation) }
}

pub fn subjects(name: &str, incarnation: u64) -> Subjects {
    let mut subjects = Subjects::default();
    assert!(subjects.insert(id(name), incarnation_of(incarnation)));
    subjects
}
