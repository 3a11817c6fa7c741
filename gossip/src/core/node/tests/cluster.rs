//! A few whole nodes on virtual time, for tests. Each test supplies its own [`Network`].
//!
//! `tests/protocol` includes this file too, so it uses only the public API.
#![allow(dead_code, reason = "each of the two test programs uses a part")]

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::ops::{Index, IndexMut};
use std::time::Duration;

use super::{DATAGRAM_MAX, Durable, Event, Node, Now};

/// What happens to datagrams. The defaults deliver each at once, to the host at its address.
pub(crate) trait Network {
    /// Delays, readdresses or records a datagram that the host with the index `sender` has just
    /// sent. `None` loses it.
    fn carry(&mut self, _sender: usize, datagram: Datagram) -> Option<Datagram> {
        Some(datagram)
    }

    /// What the hosts' clocks show at this time.
    fn clocks(now: Duration) -> Now {
        now.into()
    }
}

/// A network without delay or loss.
pub(crate) struct Perfect;

impl Network for Perfect {}

#[derive(Clone)]
pub(crate) struct Datagram {
    pub(crate) from: SocketAddr,
    pub(crate) to: SocketAddr,
    pub(crate) bytes: Vec<u8>,
    /// When it reaches the host. It is the time of sending until the network adds a delay.
    pub(crate) arrives: Duration,
    /// How long it then lies unread, unless a timer wakes the node earlier.
    pub(crate) unread_for: Duration,
    /// Whether the node is told when it arrived.
    pub(crate) has_timestamp: bool,
}

#[derive(Clone)]
pub(crate) struct Host {
    pub(crate) addr: SocketAddr,
    pub(crate) node: Node,
    /// The last state that the node has written.
    pub(crate) disk: Durable,
    /// If false, the node gets neither datagrams nor timeouts, and sends nothing.
    pub(crate) is_running: bool,
}

/// Indexing gives the node of a host.
#[derive(Clone)]
pub(crate) struct Cluster<N = Perfect> {
    pub(crate) now: Duration,
    pub(crate) hosts: Vec<Host>,
    pub(crate) network: N,
    /// By the time of reading, the time of arrival and the order of sending.
    pub(crate) in_flight: BTreeMap<(Duration, Duration, u64), Datagram>,
    /// How often a timer has woken a node.
    pub(crate) timeouts: u32,
    sent: u64,
}

impl<N: Network> Cluster<N> {
    /// Each node runs at the address in its record.
    pub(crate) fn new(network: N, nodes: impl IntoIterator<Item = Node>) -> Self {
        let mut cluster = Self {
            now: Duration::ZERO,
            hosts: Vec::new(),
            network,
            in_flight: BTreeMap::new(),
            timeouts: 0,
            sent: 0,
        };
        for node in nodes {
            cluster.add(node.record().addr, node);
        }
        cluster
    }

    /// Adds a host, and returns its index.
    pub(crate) fn add(&mut self, addr: SocketAddr, node: Node) -> usize {
        self.hosts.push(Host { addr, node, disk: Durable::default(), is_running: true });
        self.hosts.len() - 1
    }

    /// The nodes that run.
    pub(crate) fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.hosts.iter().filter(|host| host.is_running).map(|host| &host.node)
    }

    /// The index of the running host at this address.
    pub(crate) fn position(&self, addr: SocketAddr) -> Option<usize> {
        self.hosts.iter().position(|host| host.is_running && host.addr == addr)
    }

    /// The events that a node has reported since the last call.
    pub(crate) fn events(&mut self, at: usize) -> Vec<Event> {
        std::iter::from_fn(|| self[at].poll_event()).collect()
    }

    /// Lets time pass. A datagram goes before a timer that is due at the same moment.
    pub(crate) fn run(&mut self, length: Duration) {
        let until = self.now + length;
        // The test may have given commands.
        for at in 0..self.hosts.len() {
            self.drain(at);
        }
        loop {
            let timer = self.next_timer().filter(|(due, _)| *due <= until);
            let horizon = timer.map_or(until, |(due, _)| due);
            if let Some(next) = self.in_flight.first_entry()
                && next.key().0 <= horizon
            {
                self.now = self.now.max(next.key().0);
                let datagram = next.remove();
                if let Some(at) = self.deliver(&datagram) {
                    self.drain(at);
                }
            } else if let Some((due, at)) = timer {
                self.now = self.now.max(due);
                self.wake(at);
            } else {
                self.now = until;
                return;
            }
        }
    }

    /// Hands a datagram to its receiver now. Returns the receiver's index, if it runs.
    pub(crate) fn deliver(&mut self, datagram: &Datagram) -> Option<usize> {
        let at = self.position(datagram.to)?;
        let arrived = if datagram.has_timestamp { datagram.arrives } else { self.now };
        let now = N::clocks(self.now);
        self[at].handle_arrived(now, arrived, datagram.from, &datagram.bytes);
        Some(at)
    }

    /// Completes a node's writes, and gives its datagrams to the network.
    pub(crate) fn drain(&mut self, at: usize) {
        let host = &mut self.hosts[at];
        if !host.is_running {
            return;
        }
        while let Some(durable) = host.node.poll_write() {
            host.disk = durable.clone();
            host.node.handle_written(N::clocks(self.now), true);
        }
        let mut buf = [0; DATAGRAM_MAX];
        while let Some(transmit) = host.node.poll_transmit(&mut buf) {
            let datagram = Datagram {
                from: host.addr,
                to: transmit.to,
                bytes: buf[..transmit.len].to_vec(),
                arrives: self.now,
                unread_for: Duration::ZERO,
                has_timestamp: true,
            };
            if let Some(datagram) = self.network.carry(at, datagram) {
                self.sent += 1;
                let read = datagram.arrives + datagram.unread_for;
                self.in_flight.insert((read, datagram.arrives, self.sent), datagram);
            }
        }
    }

    fn next_timer(&self) -> Option<(Duration, usize)> {
        let running = self.hosts.iter().enumerate().filter(|(_, host)| host.is_running);
        running.filter_map(|(at, host)| Some((host.node.poll_timeout()?, at))).min()
    }

    /// Runs a node's timers. Like any driver, it first reads all that has arrived.
    fn wake(&mut self, at: usize) {
        let (addr, now) = (self.hosts[at].addr, self.now);
        let unread: Vec<_> = self
            .in_flight
            .extract_if(.., |_, datagram| datagram.to == addr && datagram.arrives <= now)
            .collect();
        for (_, datagram) in unread {
            self.deliver(&datagram);
        }
        self[at].handle_timeout(N::clocks(now));
        self.timeouts += 1;
        self.drain(at);
    }
}

impl<N> Index<usize> for Cluster<N> {
    type Output = Node;

    fn index(&self, at: usize) -> &Node {
        &self.hosts[at].node
    }
}

impl<N> IndexMut<usize> for Cluster<N> {
    fn index_mut(&mut self, at: usize) -> &mut Node {
        &mut self.hosts[at].node
    }
}
