//! The fixed cluster that the fuzzer uses: the node under test, its peers, and its stored state.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use gossip::core::quorum::{
    Cause, Delta, Durable, Epoch, Grant, InitialVoters, LeaseLength, Subjects, Suspension,
    Tombstone, View, Voters,
};
use gossip::core::register::Acceptor;
use gossip::core::{Node, Now, Setup};
use gossip::member::{BootId, StorageId, Version};
use gossip::wire::{Ballot, InstanceId, Round};
use gossip::{Config, Identity, Incarnation, Metadata, NodeId, Record, Status};

/// The node under test is number 0. It starts with all nodes below this number as members.
pub const KNOWN: u8 = 8;
/// A small limit, so that inputs can reach it.
pub const MEMBERS_MAX: usize = 12;
/// See [`MEMBERS_MAX`].
pub const EVENTS_MAX: usize = 16;

/// A configuration with small limits, under which even this small cluster uses hash rings instead
/// of a full mesh.
pub fn config() -> Config {
    let config = Config::builder("fuzz").members_max(MEMBERS_MAX).events_max(EVENTS_MAX);
    config
        .full_mesh_max(4)
        .rings(2)
        .voters((0..VOTERS).map(name))
        .lease(initial_voters().lease_length.get())
        .build()
        .expect("valid")
}

pub fn addr(number: u8) -> SocketAddr {
    SocketAddr::from(([10, 0, 0, number], 7000))
}

fn name(number: u8) -> String {
    format!("n{number}")
}

pub fn storage(number: u8) -> StorageId {
    StorageId([number + 1; 16])
}

pub fn record(number: u8) -> Arc<Record> {
    let mut metadata = Metadata::default();
    metadata.set("role", "db").expect("fits");
    Arc::new(Record {
        identity: Identity {
            id: NodeId::new(name(number)).expect("a name"),
            storage: storage(number),
            incarnation: Incarnation::FIRST,
            boot: BootId([number; 16]),
        },
        version: Version::FIRST,
        addr: addr(number),
        status: Status::Running,
        metadata,
    })
}

pub fn instance(number: u8) -> InstanceId {
    record(number).identity.instance_id()
}

/// The nodes below this number are the initial voters.
pub const VOTERS: u8 = 3;

/// The initial voters.
pub fn initial_voters() -> InitialVoters {
    let voters = voters(0..VOTERS);
    InitialVoters { voters, lease_length: LeaseLength::clamped(Duration::from_secs(1)) }
}

/// The first view of the cluster.
pub fn view() -> View {
    initial_voters().view()
}

/// The stored state with which the node under test starts.
#[derive(Debug, Clone, Copy)]
pub enum Disk {
    /// No storage, so the node neither votes nor vouches.
    None,
    /// Empty storage: the node may still take part in the bootstrap.
    New,
    /// The first view: the node is a voter.
    Founded,
    /// A later view with a lease, a suspension, tombstones and a joint configuration, and an
    /// accepted Paxos value.
    Later,
}

impl Disk {
    fn storage(self) -> StorageId {
        if matches!(self, Self::None) { StorageId::default() } else { storage(0) }
    }

    fn durable(self) -> Durable {
        let founded = |view| Durable {
            initial_voters: Some(initial_voters()),
            view: Some(Arc::new(view)),
            acceptor: Acceptor::default(),
            lease_length_max: Some(initial_voters().lease_length),
        };
        match self {
            Self::None | Self::New => Durable::default(),
            Self::Founded => founded(view()),
            Self::Later => Durable { acceptor: ballots(), ..founded(later_view()) },
        }
    }
}

/// The node under test, with its initial members.
pub fn node(disk: Disk) -> Node {
    node_with(config(), disk)
}

/// The node under test, with another configuration.
pub fn node_with(config: Config, disk: Disk) -> Node {
    let own = record(0);
    let now = Now::from(Duration::ZERO);
    let setup = Setup {
        config,
        identity: Identity { storage: disk.storage(), ..own.identity.clone() },
        addr: own.addr,
        seeds: vec![addr(1), addr(100)],
        metadata: own.metadata.clone(),
        durable: disk.durable(),
        rng_seed: 1,
    };
    let mut node = Node::new(now, setup);
    node.introduce(now, (1..KNOWN).map(record));
    node
}

/// A view in which every field is in use.
pub fn later_view() -> View {
    let mut view = view();
    let incarnation = Incarnation::FIRST.next();
    view.epoch = Epoch::try_from(300).expect("in range");
    view.voter_config.since = Epoch::try_from(290).expect("in range");
    view.voter_config.next = Some(voters(1..5));
    for (number, cause) in [(5, Cause::Dead), (6, Cause::Left)] {
        assert!(
            view.tombstones
                .insert(id(number), Tombstone { incarnation, cause, epoch: Epoch::FIRST.next() })
        );
    }
    view.low_water_mark = Some(Incarnation::FIRST);
    assert!(
        view.suspended.insert(id(7), Suspension { incarnation, since: view.voter_config.since })
    );
    let grant = Grant { owner: owner(), request: 3, token: Epoch::FIRST.next() };
    assert!(view.leases.insert(id(1), grant));
    view
}

/// Acceptor state with a promise and an accepted value for the view after that one.
pub fn ballots() -> Acceptor {
    Acceptor { promised: Some(ballot(2)), accepted: Some((ballot(2), Delta::Suspend(subjects()))) }
}

pub fn voters(numbers: impl Iterator<Item = u8>) -> Voters {
    let mut voters = Voters::default();
    numbers.for_each(|number| assert!(voters.insert(storage(number), id(number))));
    voters
}

pub fn ballot(proposer: u8) -> Ballot {
    let round = Round::default().next().expect("far from the end");
    Ballot { round, proposer: storage(proposer), incarnation: Incarnation::FIRST }
}

pub fn id(number: u8) -> NodeId {
    owner_of(number).id
}

pub fn owner() -> Identity {
    owner_of(1)
}

fn owner_of(number: u8) -> Identity {
    record(number).identity.clone()
}

pub fn subjects() -> Subjects {
    let mut subjects = Subjects::default();
    (5..7).for_each(|number| assert!(subjects.insert(id(number), Incarnation::FIRST)));
    subjects
}
