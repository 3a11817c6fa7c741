//! A storage error ends with its cause, and is reported for as long as it lasts.

use gossip::Event;
use gossip::core::Node;
use gossip::lease::LeaseName;
use gossip::voters::VoterCondition::{self, DiskFailed, Healthy, Silent};
use gossip_sim::invariants::{Check as _, Checks};
use gossip_sim::network::Rule;
use gossip_sim::world::{Step, World, config};
use gossip_sim::{MS, Nanos, SECOND};

const FULL_MESH_MAX: usize = 8;

/// A cluster under the checkers, whose first hosts vote.
struct Cluster {
    world: World,
    checks: Checks,
    failures_reported: usize,
}

impl Cluster {
    fn starting(voters: usize, hosts: usize, seed: u64) -> Self {
        let names = (0..voters).map(|host| format!("n{host}"));
        let config = config(100).full_mesh_max(FULL_MESH_MAX).voters(names);
        let mut world = World::new(config.build().expect("valid"), hosts, seed);
        world.full_mesh_max = FULL_MESH_MAX;
        world.give_disks();
        world.start_all();
        Self { checks: Checks::new(world.interval()), world, failures_reported: 0 }
    }

    fn running(voters: usize, hosts: usize, seed: u64) -> Self {
        let mut cluster = Self::starting(voters, hosts, seed);
        cluster.run(5 * SECOND);
        cluster
    }

    fn run(&mut self, length: Nanos) {
        let until = self.world.now + length;
        while let Some(step) = self.world.step(until) {
            let Step::Host(host, events) = step else { continue };
            self.checks.after(&self.world, host, &events).expect("the invariants hold");
            self.failures_reported += events.iter().filter(|e| **e == Event::StorageFailed).count();
        }
    }

    /// Fills the disks of the first `count` hosts, and frees the others.
    fn set_full_disks(&mut self, count: usize) {
        for (index, host) in self.world.hosts.iter_mut().enumerate() {
            host.disk_full = index < count;
        }
    }

    fn node(&self, host: usize) -> &Node {
        self.world.hosts[host].node.as_ref().expect("it runs")
    }

    fn request(&mut self, host: usize) {
        assert!(self.world.command(host, |node, now| node.acquire(now, &lease()).is_ok()));
    }

    fn holds(&self, host: usize) -> bool {
        self.node(host).quorum().holds(&lease()).is_some()
    }

    fn conditions(&self, host: usize) -> Vec<VoterCondition> {
        let health = self.node(host).voter_health().expect("a view");
        health.voters.iter().map(|(_, condition)| *condition).collect()
    }
}

fn lease() -> LeaseName {
    LeaseName::new("lease").expect("a name")
}

#[test]
fn voters_decide_within_two_seconds_of_the_end_of_a_storage_error() {
    for (voters, full) in [(1, 1), (3, 2), (3, 3), (5, 3)] {
        for (seed, length) in (0..12).zip([100 * MS, 2 * SECOND, 30 * SECOND].into_iter().cycle()) {
            let case = format!("{full} of {voters}, seed {seed}");
            let mut cluster = Cluster::running(voters, voters + 1, seed);
            cluster.set_full_disks(full);
            cluster.request(voters);
            cluster.run(length);
            assert!(!cluster.holds(voters), "{case}");
            cluster.set_full_disks(0);
            cluster.run(2 * SECOND);
            assert!(cluster.holds(voters), "{case}");
            assert_eq!(cluster.conditions(voters), vec![Healthy; voters], "{case}");
            assert!((1..=full).contains(&cluster.failures_reported), "{case}");
        }
    }
}

#[test]
fn a_bootstrap_outlasts_a_storage_error() {
    for full in 1..=3 {
        let mut cluster = Cluster::starting(3, 4, 1);
        cluster.set_full_disks(full);
        cluster.run(5 * SECOND);
        assert!((0..4).all(|host| cluster.world.view(host).is_none()));
        cluster.set_full_disks(0);
        cluster.run(2 * SECOND);
        assert!((0..4).all(|host| cluster.world.in_quorum(host)), "{full}");
    }
}

/// Otherwise a lease that is granted to it would be of no use to any node.
#[test]
fn a_node_with_a_full_disk_follows_views_and_stores_them_later() {
    let mut cluster = Cluster::running(3, 4, 1);
    cluster.set_full_disks(1);
    cluster.request(0);
    cluster.run(3 * SECOND);
    assert!(cluster.holds(0));
    assert_ne!(cluster.world.hosts[0].durable.view.as_ref(), cluster.world.view(0));
    cluster.set_full_disks(0);
    cluster.run(SECOND);
    assert_eq!(cluster.world.hosts[0].durable.view.as_ref(), cluster.world.view(0));
}

#[test]
fn voters_whose_writes_fail_are_named_with_and_without_a_majority() {
    for hosts in [4, 14] {
        let mut cluster = Cluster::running(3, hosts, 1);
        cluster.set_full_disks(2);
        cluster.request(3);
        cluster.run(4 * SECOND);
        for host in 0..4 {
            assert_eq!(cluster.conditions(host), [DiskFailed, DiskFailed, Healthy], "n{host}");
        }
        cluster.set_full_disks(1);
        cluster.run(SECOND);
        for host in 0..4 {
            assert_eq!(cluster.conditions(host), [DiskFailed, Healthy, Healthy], "n{host}");
        }
    }
}

#[test]
fn a_node_that_starts_among_failed_voters_never_calls_them_well() {
    let mut cluster = Cluster::running(3, 4, 1);
    cluster.set_full_disks(2);
    cluster.request(3);
    cluster.run(3 * SECOND);
    cluster.world.crash(2);
    cluster.world.start(2, 2);
    cluster.world.drain(2);
    for _ in 0..60 {
        cluster.run(50 * MS);
        assert!(!cluster.conditions(2)[..2].contains(&Healthy));
    }
    assert_eq!(cluster.conditions(2), [DiskFailed, DiskFailed, Healthy]);
}

#[test]
fn a_node_that_the_voters_do_not_hear_does_not_blame_their_disks() {
    let mut cluster = Cluster::running(3, 5, 1);
    cluster.world.faults.active += 1;
    cluster.world.network.rules.push((0, Rule::OneWay(vec![3], vec![0, 1, 2])));
    for _ in 0..60 {
        cluster.run(50 * MS);
        assert!(!cluster.conditions(3).contains(&DiskFailed));
    }
    assert_eq!(cluster.conditions(3), [Silent; 3]);
}

#[test]
fn a_slow_network_is_not_blamed_on_disks() {
    for rule in [Rule::Late(550 * MS), Rule::Slow(vec![4], vec![0, 1, 2, 3], 1_100 * MS)] {
        let mut cluster = Cluster::running(3, 5, 1);
        cluster.world.faults.active += 1;
        cluster.world.network.rules.push((0, rule));
        for step in 0..300 {
            if step == 240 {
                cluster.world.network.rules.clear();
            }
            cluster.run(50 * MS);
            assert!((0..5).all(|host| !cluster.conditions(host).contains(&DiskFailed)), "{step}");
        }
    }
}

#[test]
fn retries_that_fail_slowly_hold_back_no_view() {
    let mut cluster = Cluster::running(3, 5, 1);
    cluster.set_full_disks(1);
    cluster.world.disks.slow.insert(0, 8 * SECOND);
    cluster.world.crash(4);
    cluster.run(11 * SECOND);
    assert_eq!(cluster.failures_reported, 1);
    cluster.request(0);
    cluster.run(SECOND);
    assert!(cluster.holds(0));

    // The retry under way succeeds, but lacks that grant.
    cluster.set_full_disks(0);
    cluster.run(8 * SECOND);
    assert_eq!(cluster.conditions(0)[0], DiskFailed);
    cluster.run(8 * SECOND);
    assert_eq!(cluster.conditions(0), [Healthy; 3]);
    assert_eq!(cluster.world.hosts[0].durable.view.as_ref(), cluster.world.view(0));
}

#[test]
fn slow_voters_are_well_while_they_decide() {
    for hosts in [4, 14] {
        let mut cluster = Cluster::running(3, hosts, 1);
        cluster.world.disks.slow = (0..3).map(|host| (host, 5 * SECOND)).collect();
        cluster.request(3);
        // Beyond a full mesh it has no vouchers yet, which counts against no voter. But a voter
        // that has just become its neighbour is silent until its first heartbeats.
        assert!(cluster.conditions(3).contains(&Healthy));
        cluster.run(2 * cluster.world.interval());
        for step in 0..500 {
            for host in 0..4 {
                assert_eq!(
                    cluster.conditions(host),
                    [Healthy; 3],
                    "n{host} of {hosts}, step {step}"
                );
            }
            cluster.run(50 * MS);
        }
        assert!(cluster.holds(3));
    }
}
