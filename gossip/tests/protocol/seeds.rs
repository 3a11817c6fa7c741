//! What a node reports about its seeds, on a small network in virtual time.

use std::net::{Ipv6Addr, SocketAddr, SocketAddrV6};
use std::time::Duration;

use crate::cluster::{Cluster, Datagram, Network};
use gossip::core::Minor;
use gossip::core::{Node, Now, Setup};
use gossip::member::{Refusal, StorageId};
use gossip::{Config, Event, Identity, Incarnation, Metadata, NodeId};

const INTERVAL: Duration = Duration::from_millis(100);

/// A node with a link-local address, whose only seed is the node with number 0.
fn node(number: u16, name: &str) -> Node {
    let config = Config::builder("seeds").interval(INTERVAL).build().expect("valid");
    let identity = Identity {
        id: NodeId::new(name).expect("a name"),
        storage: StorageId::default(),
        incarnation: Incarnation::FIRST,
        boot: Minor::announce([number as u8; 11]),
    };
    let setup = Setup {
        config,
        identity,
        addr: addr(number, 0),
        seeds: if number == 0 { Vec::new() } else { vec![addr(0, 0)] },
        metadata: Metadata::default(),
        durable: Default::default(),
        rng_seed: u64::from(number),
    };
    Node::new(Now::from(Duration::ZERO), setup)
}

fn addr(number: u16, interface: u32) -> SocketAddr {
    SocketAddrV6::new(Ipv6Addr::new(0xfe80, 0, 0, 0, 0, 0, 0, 1 + number), 7000, 0, interface)
        .into()
}

#[derive(Default)]
struct LinkLocal {
    is_seed_deaf: bool,
}

impl Network for LinkLocal {
    fn carry(&mut self, sender: usize, datagram: Datagram) -> Option<Datagram> {
        let to = SocketAddr::new(datagram.to.ip(), datagram.to.port());
        if self.is_seed_deaf && to == addr(0, 0) {
            return None;
        }
        // The system reports the interface on which a datagram arrived.
        Some(Datagram { from: addr(sender as u16, 2), to, ..datagram })
    }
}

#[test]
fn a_link_local_address_is_the_same_with_and_without_its_interface() {
    let mut cluster =
        Cluster::new(LinkLocal::default(), [node(0, "a"), node(1, "b"), node(2, "c")]);
    cluster.run(100 * INTERVAL);
    for at in 0..cluster.hosts.len() {
        let events = cluster.events(at);
        assert!(events.iter().any(|event| matches!(event, Event::Joined { .. })), "{events:?}");
        let moved = events.iter().find(|event| matches!(event, Event::AddrChanged { .. }));
        assert_eq!(moved, None, "no node has moved");
    }
}

#[test]
fn seeds_that_refuse_are_not_silent() {
    // The second node has the same name as the first.
    let mut cluster = Cluster::new(LinkLocal::default(), [node(0, "a"), node(1, "a")]);
    let silent = |events: &[Event]| {
        events.iter().filter(|event| matches!(event, Event::SeedsSilent { .. })).count()
    };
    let refused =
        |event: &&Event| matches!(event, Event::Refused { reason: Refusal::NameConflict, .. });
    cluster.run(300 * INTERVAL);
    let events = cluster.events(1);
    assert!(events.iter().filter(refused).count() > 3, "{events:?}");
    assert_eq!(silent(&events), 0, "{events:?}");
    cluster.network.is_seed_deaf = true;
    cluster.run(600 * INTERVAL);
    let events = cluster.events(1);
    assert!(silent(&events) > 3, "{events:?}");
}
