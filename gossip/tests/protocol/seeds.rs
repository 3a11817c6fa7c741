//! What a node reports about its seeds, on a small network in virtual time.

use std::net::{Ipv6Addr, SocketAddr, SocketAddrV6};
use std::time::Duration;

use gossip::core::{DATAGRAM_MAX, Node, Now, Setup, Transmit};
use gossip::member::{BootId, Refusal, StorageId};
use gossip::{Config, Event, Identity, Incarnation, Metadata, NodeId};

const INTERVAL: Duration = Duration::from_millis(100);

/// A node with a link-local address, whose only seed is the node with number 0.
fn node(number: u16, name: &str) -> Node {
    let config = Config::builder("seeds").interval(INTERVAL).build().expect("valid");
    let identity = Identity {
        id: NodeId::new(name).expect("a name"),
        storage: StorageId::default(),
        incarnation: Incarnation::FIRST,
        boot: BootId([number as u8; 16]),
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

/// Runs the nodes, and returns the events of each. `hears` says which links deliver.
fn run(
    nodes: &mut [Node],
    until: Duration,
    hears: impl Fn(usize, usize) -> bool,
) -> Vec<Vec<Event>> {
    let (mut events, mut buf) = (vec![Vec::new(); nodes.len()], [0; DATAGRAM_MAX]);
    loop {
        let due = nodes.iter().filter_map(Node::poll_timeout).min().expect("no node stops");
        if due > until {
            return events;
        }
        let now = Now::from(due);
        for node in &mut *nodes {
            if node.poll_timeout() == Some(due) {
                node.handle_timeout(now);
            }
        }
        // Replies to replies arrive in the same instant.
        let mut quiet = false;
        while !quiet {
            quiet = true;
            for from in 0..nodes.len() {
                while let Some(Transmit { to, len }) = nodes[from].poll_transmit(&mut buf) {
                    quiet = false;
                    let to = (0..nodes.len())
                        .find(|&at| addr(at as u16, 0).ip() == to.ip())
                        .expect("one of us");
                    if hears(to, from) {
                        // The system reports the interface on which a datagram arrived.
                        nodes[to].handle_datagram(now, addr(from as u16, 2), &buf[..len]);
                    }
                }
                events[from].extend(std::iter::from_fn(|| nodes[from].poll_event()));
            }
        }
    }
}

#[test]
fn a_link_local_address_is_the_same_with_and_without_its_interface() {
    let mut nodes = [node(0, "a"), node(1, "b"), node(2, "c")];
    for events in run(&mut nodes, 100 * INTERVAL, |_, _| true) {
        assert!(events.iter().any(|event| matches!(event, Event::Joined { .. })), "{events:?}");
        let moved = events.iter().find(|event| matches!(event, Event::AddrChanged { .. }));
        assert_eq!(moved, None, "no node has moved");
    }
}

#[test]
fn seeds_that_refuse_are_not_silent() {
    // The second node has the same name as the first.
    let mut nodes = [node(0, "a"), node(1, "a")];
    let silent = |events: &[Event]| {
        events.iter().filter(|event| matches!(event, Event::SeedsSilent { .. })).count()
    };
    let refused =
        |event: &&Event| matches!(event, Event::Refused { reason: Refusal::NameConflict, .. });
    let events = run(&mut nodes, 300 * INTERVAL, |_, _| true);
    assert!(events[1].iter().filter(refused).count() > 3, "{:?}", events[1]);
    assert_eq!(silent(&events[1]), 0, "{:?}", events[1]);
    // From now on, the seed hears nothing.
    let events = run(&mut nodes, 900 * INTERVAL, |to, _| to != 0);
    assert!(silent(&events[1]) > 3, "{:?}", events[1]);
}
