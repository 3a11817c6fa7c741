//! Nodes that listen on all addresses, several on each host.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;

use crate::config::Config;
use crate::core::context::tests::identity;
use crate::core::types::time::Now;
use crate::core::{DATAGRAM_MAX, Node, Setup};

const LOOPBACK: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);
/// Every host has this address too, like that of `docker0`.
const BRIDGE: IpAddr = IpAddr::V4(Ipv4Addr::new(172, 17, 0, 1));
const ANY: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);
/// The port of the first node on each host.
const FIRST_PORT: u16 = 7001;

fn ip(last: u8) -> IpAddr {
    [10, 7, 0, last].into()
}

struct Host {
    /// The address of its network interface.
    private: IpAddr,
    /// The address that other hosts see. If it differs, a NAT forwards all ports.
    public: IpAddr,
}

struct Process {
    host: usize,
    port: u16,
    node: Node,
}

/// Hosts that choose source addresses as Linux does, on a network without delay.
struct Net {
    hosts: Vec<Host>,
    processes: Vec<Process>,
    now: Duration,
    is_partitioned: bool,
}

impl Net {
    fn new(hosts: u8) -> Self {
        let hosts = (1..=hosts).map(|last| Host { private: ip(last), public: ip(last) }).collect();
        Self { hosts, processes: Vec::new(), now: Duration::ZERO, is_partitioned: false }
    }

    /// Starts a node on the next port of a host. Its seed is the first node at `seed`.
    fn start(&mut self, host: usize, advertised: IpAddr, seed: IpAddr) {
        let number = self.processes.len() as u8 + 1;
        let port = FIRST_PORT + self.processes.iter().filter(|it| it.host == host).count() as u16;
        let is_own_seed = port == FIRST_PORT && self.is_local(host, seed);
        let setup = Setup {
            addr: (advertised, port).into(),
            seeds: if is_own_seed { Vec::new() } else { vec![(seed, FIRST_PORT).into()] },
            rng_seed: number.into(),
            ..super::setup(Config::builder("addresses"), identity(number), number, None)
        };
        self.processes.push(Process { host, port, node: Node::new(Now::from(self.now), setup) });
    }

    /// Starts an agent that joins the first host's, and workers that join it at `local_seed`.
    fn start_host(&mut self, host: usize, workers: usize, local_seed: IpAddr) {
        self.start(host, ANY, self.hosts[0].public);
        for _ in 0..workers {
            self.start(host, ANY, local_seed);
        }
        self.pass(2);
    }

    fn is_local(&self, host: usize, ip: IpAddr) -> bool {
        [LOOPBACK, BRIDGE, self.hosts[host].private].contains(&ip)
    }

    /// The process that receives a datagram, and the source address that it sees.
    fn route(&self, sender: usize, to: SocketAddr) -> Option<(usize, SocketAddr)> {
        assert!(!to.ip().is_unspecified(), "process {sender} sends to {to}");
        let Process { host, port, .. } = self.processes[sender];
        let (host, source) = if self.is_local(host, to.ip()) {
            (host, to.ip())
        } else if self.is_partitioned {
            return None;
        } else {
            (self.hosts.iter().position(|it| it.public == to.ip())?, self.hosts[host].public)
        };
        let receiver = self.processes.iter().position(|it| (it.host, it.port) == (host, to.port()));
        Some((receiver?, (source, port).into()))
    }

    fn pass(&mut self, seconds: u64) {
        let until = self.now + Duration::from_secs(seconds);
        let mut buf = [0; DATAGRAM_MAX];
        while self.now < until {
            self.now += Duration::from_millis(20);
            let now = Now::from(self.now);
            for sender in 0..self.processes.len() {
                self.processes[sender].node.handle_timeout(now);
                while let Some(sent) = self.processes[sender].node.poll_transmit(&mut buf) {
                    if let Some((receiver, source)) = self.route(sender, sent.to) {
                        self.processes[receiver].node.handle_datagram(
                            now,
                            source,
                            &buf[..sent.len],
                        );
                    }
                }
            }
        }
    }

    /// Asserts that every node lists every other at its host's public address, and doubts none.
    #[track_caller]
    fn assert_whole(&self) {
        for Process { node, .. } in &self.processes {
            let name = &node.identity().id;
            for other in &self.processes {
                let id = &other.node.identity().id;
                let listed = node.membership.members.of(id.key()).map(|slot| slot.record.addr);
                let public = (self.hosts[other.host].public, other.port).into();
                assert_eq!(listed, Some(public), "{id} in the list of {name}");
            }
            assert!(node.detection.peers().neighbours().all(|peer| peer.is_trusted()), "{name}");
        }
    }
}

fn two_hosts(local_seed: IpAddr) -> Net {
    let mut net = Net::new(2);
    net.start_host(0, 3, local_seed);
    net.start_host(1, 3, local_seed);
    net.pass(5);
    net
}

#[test]
fn members_that_meet_on_their_own_host_hand_out_what_other_hosts_see() {
    for local_seed in [LOOPBACK, BRIDGE, ip(1)] {
        two_hosts(local_seed).assert_whole();
    }
}

#[test]
fn members_without_a_neighbour_on_another_host_ask_one() {
    for local_seed in [LOOPBACK, BRIDGE] {
        let mut net = Net::new(2);
        net.start_host(0, 23, local_seed);
        net.start_host(1, 0, local_seed);
        net.pass(40);
        net.assert_whole();
    }
}

#[test]
fn members_follow_a_new_address_although_most_neighbours_share_their_host() {
    for local_seed in [LOOPBACK, BRIDGE] {
        let mut net = Net::new(2);
        net.start_host(0, 0, local_seed);
        net.start_host(1, 5, local_seed);
        net.pass(5);
        net.assert_whole();
        net.hosts[1] = Host { private: ip(9), public: ip(9) };
        net.pass(15);
        net.assert_whole();
    }
}

#[test]
fn a_partition_changes_no_address() {
    let mut net = two_hosts(BRIDGE);
    net.is_partitioned = true;
    net.pass(20);
    for Process { host, node, .. } in &net.processes {
        assert_eq!(node.record().addr.ip(), net.hosts[*host].public);
    }
    net.is_partitioned = false;
    net.pass(15);
    net.assert_whole();
}

#[test]
fn members_behind_a_nat_hand_out_its_address() {
    let mut net = Net::new(2);
    let private = [192, 168, 1, 5].into();
    net.hosts[1].private = private;
    net.start_host(0, 0, LOOPBACK);
    net.start_host(1, 3, private);
    net.pass(5);
    net.assert_whole();
}

#[test]
fn an_advertised_address_outranks_all_observations() {
    let mut net = two_hosts(LOOPBACK);
    net.start(1, BRIDGE, ip(1));
    net.pass(15);
    assert_eq!(net.processes[8].node.record().addr.ip(), BRIDGE);
}
