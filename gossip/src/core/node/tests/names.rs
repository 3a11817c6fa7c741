//! Name conflicts (I2) and cluster ids.

use std::time::Duration;

use super::cluster::{Cluster, Perfect};
use crate::config::Config;
use crate::core::context::tests::{addr, identity, record};
use crate::core::events::event::{Event, Refusal};
use crate::core::node::{Node, Setup};
use crate::core::types::identity::{Identity, Incarnation, StorageId};
use crate::core::types::time::Now;
use crate::core::types::view::{ClusterId, InitialVoters, LeaseLength, Voters};
use crate::wire::{DATAGRAM_MAX, Encoder, Head, Item, Minor, Reject, Tag, reseal};

impl Cluster<Perfect> {
    /// Starts a node with the seeds 1 to 3. If `founded` gives a storage id, the node has
    /// bootstrapped its own cluster with it.
    fn start(&mut self, at: u8, identity: Identity, founded: Option<u8>) {
        let view = founded.map(|disk| {
            let mut voters = Voters::default();
            assert!(voters.insert(StorageId([disk; 16]), identity.id.clone()));
            InitialVoters { voters, lease_length: LeaseLength::clamped(Duration::from_secs(1)) }
                .view()
        });
        let seeds = (1..=3).filter(|&seed| seed != at).map(addr).collect();
        let setup = super::setup(Config::builder("names").full_mesh_max(8), identity, at, view);
        let setup = Setup { seeds, rng_seed: at.into(), ..setup };
        self.add(addr(at), Node::new(Now::from(self.now), setup));
    }

    fn of(count: u8) -> Self {
        let mut net = Self::new(Perfect, []);
        (1..=count).for_each(|number| net.start(number, identity(number), None));
        net
    }

    fn events_at(&mut self, at: u8) -> Vec<Event> {
        self.events(self.position(addr(at)).expect("it runs"))
    }

    fn knows(&self, at: u8, wanted: &Identity) -> bool {
        let node = self.position(addr(at)).map(|index| &self[index]);
        node.is_some_and(|node| node.members().any(|member| member.record.identity == *wanted))
    }
}

/// The same name, on another machine with an empty disk.
fn copy_of(number: u8, incarnation: Incarnation) -> Identity {
    Identity {
        storage: StorageId([99; 16]),
        boot: Minor::announce([99; 11]),
        incarnation,
        ..identity(number)
    }
}

/// The copy may start with any incarnation, from a refusal or from its clock. A cluster of twelve
/// is no full mesh.
#[test]
fn a_copied_configuration_ends_no_running_node() {
    for (count, incarnation) in
        [(3, Incarnation::FIRST), (3, Incarnation::MAX), (12, Incarnation::MAX)]
    {
        let mut net = Cluster::of(count);
        net.run(Duration::from_secs(20));
        (1..=count).for_each(|at| drop(net.events_at(at)));
        let copy = copy_of(1, incarnation);
        net.start(99, copy.clone(), None);
        net.run(Duration::from_mins(1));
        for at in 1..=count {
            assert!(net.knows(at, &identity(1)) && !net.knows(at, &copy), "node {at} of {count}");
        }
        // The copy's seeds, which include the running node.
        for at in 1..=3 {
            let events = net.events_at(at);
            let conflict = |event: &&Event| {
                matches!(
                    event, Event::NameConflict { other, .. } if *other == copy.boot
                )
            };
            assert_eq!(
                events.iter().filter(conflict).count(),
                1,
                "node {at} reports it once: {events:?}"
            );
        }
        let refused = net.events_at(99);
        let conflict =
            |event: &Event| matches!(event, Event::Refused { reason: Refusal::NameConflict, .. });
        assert!(refused.iter().any(conflict));
        assert!(net.nodes().all(|node| node.must_rejoin().is_none() && !node.is_stopped()));
    }
}

/// The driver starts an incarnation above the one in the refusal.
#[test]
fn a_rebuilt_node_rejoins_once_its_previous_incarnation_is_silent() {
    // At its old address, which no other process can have, or at another once the others suspect
    // its previous incarnation.
    for (at, count) in [(2, 2), (99, 2), (2, 3), (99, 3), (99, 12)] {
        let mut net = Cluster::of(count);
        net.run(Duration::from_mins(1));
        net.hosts.remove(1);
        net.run(Duration::from_secs(1));
        net.start(at, copy_of(2, Incarnation::FIRST), None);
        net.run(Duration::from_secs(10));
        let refusals = net.events_at(at);
        let over = net.nodes().last().and_then(Node::must_rejoin);
        let over = over
            .unwrap_or_else(|| panic!("{at} of {count} got {refusals:?}; {:?}", net.events_at(1)));
        net.hosts.pop();
        let again = copy_of(2, over.highest.next());
        net.start(at, again.clone(), None);
        net.run(Duration::from_secs(10));
        assert!(net.knows(1, &again), "{at} of {count}");
    }
}

#[test]
fn two_clusters_stay_apart_even_if_a_node_knows_both() {
    let mut net = Cluster::new(Perfect, []);
    net.start(1, identity(1), Some(1));
    net.start(2, identity(2), Some(2));
    net.start(3, identity(3), None);
    net.run(Duration::from_mins(1));
    assert!(!net.knows(1, &identity(2)) && !net.knows(2, &identity(1)));
    let known = [1, 2].map(|at| net.knows(at, &identity(3)));
    assert!(
        known[0] != known[1],
        "the third belongs to one of them: {known:?}, {:?}",
        net.events_at(3)
    );
    let genesis: Vec<ClusterId> =
        net.nodes().filter_map(|node| node.quorum().view().map(|view| view.cluster_id)).collect();
    assert_eq!(genesis.len(), 3);
    for (at, other) in [(1, 1), (2, 0)] {
        let named = |event: &Event| {
            matches!(
                event,
                Event::Refused { reason: Refusal::OtherCluster { cluster_id: of }, .. }
                    if *of == genesis[other]
            )
        };
        let events = net.events_at(at);
        assert!(events.iter().any(named), "node {at}: {events:?}");
    }
}

#[test]
fn a_release_before_0_3_0_is_refused() {
    let mut net = Cluster::of(2);
    let (mut buf, now) = ([0; DATAGRAM_MAX], Now::from(net.now));
    let config = net[0].cx.config.clone();
    let head = Head::JoinRequest { reply: true };
    let mut request =
        Encoder::new(&config, &mut buf, identity(9).instance_id(), Tag::default(), &head);
    request.push(&Item::Record(record(9)));
    let len = request.finish();
    // Those of 0.1.0 and 0.2.0.
    for version in [0x10, 0x11] {
        buf[2] = version;
        reseal(&config, &mut buf[..len]);
        net[0].handle_datagram(now, addr(9), &buf[..len]);
    }
    assert_eq!(net[0].counters().rejected(Reject::Version), 2);
    assert!(net[0].poll_transmit(&mut buf).is_none(), "it gets no reply");
}

/// The seed runs, but the joining node cannot decode its datagrams. Silence alone would not show
/// the cause.
#[test]
fn a_seed_of_a_cluster_with_another_name_is_reported_once() {
    let mut net = Cluster::of(2);
    let setup = super::setup(Config::builder("names-2"), identity(9), 9, None);
    let setup = Setup { seeds: vec![addr(1)], rng_seed: 3, ..setup };
    net.add(addr(9), Node::new(Now::from(net.now), setup));
    net.run(Duration::from_secs(20));
    let foreign = |event: &&Event| {
        matches!(
            event, Event::SeedOfOtherCluster { addr: seed } if *seed == addr(1)
        )
    };
    assert_eq!(net.events_at(9).iter().filter(foreign).count(), 1);
    assert!(
        !net.events_at(1).iter().any(|event| matches!(event, Event::SeedOfOtherCluster { .. }))
    );
    // The two do not go on answering each other.
    let foreign = net[0].counters().rejected(Reject::Cluster);
    assert!(foreign < 30, "{foreign} in 20 s");
}
