//! When a node's view counts as current, and when the node counts as cut off (E5, E6).

use std::time::Duration;

use gossip::core::Minor;
use gossip::core::mutant::Mutant;
use gossip::core::quorum::{Delta, Message, Setting};
use gossip::lease::LeaseName;
use gossip::member::StorageId;
use gossip::wire::Head;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::mutants::forge;
use gossip_sim::network::Rule;
use gossip_sim::run::run;
use gossip_sim::world::World;
use gossip_sim::{MS, SECOND};

use crate::support::{assert_caught, default_cluster, newest_view};

const WORKER: usize = 4;

/// Whether a host is cut off, and whether its view is current.
fn contact(world: &World, host: usize) -> (bool, bool) {
    let node = world.hosts[host].node.as_ref().expect("it runs");
    let now = world.hosts[host].now(world.now).boot;
    (node.is_cut_off(now), node.has_current_view(now))
}

fn grant_a_lease(world: &mut World) {
    let (now, lease) = (world.hosts[0].now(world.now), LeaseName::new("job").expect("a name"));
    world.hosts[0].node.as_mut().expect("it runs").acquire(now, &lease).expect("it runs");
    world.drain(0);
}

/// The worker is down while the voters decide several views, and then takes long to store them.
fn missed_views(hosts: usize) -> Scenario {
    let crash = Fault::Crash { host: WORKER, disk: true };
    let scenario = Scenario::calm(1, hosts, 100).voters(3).with(40, 120, crash);
    let scenario = scenario.with(119, 140, Fault::SlowDisk(WORKER, SECOND));
    (0..4).fold(scenario, |it, n| it.with(60 + 5 * n, 63 + 5 * n, Fault::Lease(0, 0)))
}

#[test]
fn news_of_the_voters_counts_only_with_their_views() {
    assert_caught(Mutant::CountsNewsWithoutViews, &missed_views(5), "S11");
}

#[test]
fn news_that_neighbours_pass_on_counts_only_with_their_views() {
    let mut scenario = missed_views(12);
    scenario.full_mesh_max = 8;
    assert_caught(Mutant::CountsNewsWithoutViews, &scenario, "S11");
}

#[test]
fn a_node_without_a_disk_keeps_its_view_when_it_rejoins() {
    let scenario = Scenario::calm(1, 5, 100).voters(3).with(50, 90, Fault::Pause(WORKER));
    let run = || {
        let outcome =
            run(&scenario, false, &|world| world.hosts[WORKER].disk = StorageId::default());
        outcome.map(|world| world.hosts[WORKER].rejoins).map_err(|failure| failure.what)
    };
    assert_eq!(run(), Ok(1));
    let caught = Mutant::DropsViewAtRejoin.during(run);
    assert!(caught.as_ref().is_err_and(|what| what.starts_with("S12")), "{caught:?}");
}

/// The voters give no verdict on the worker, so it has to go on with its jobs.
fn assert_in_contact_but_behind(world: &mut World) {
    let start = world.now;
    while world.step(start + 20 * SECOND).is_some() {
        let (is_cut_off, is_current) = contact(world, WORKER);
        assert!(!is_cut_off, "after {} ms", (world.now - start) / MS);
        assert!(!is_current || world.now < start + 2_200 * MS);
    }
    let view = newest_view(world);
    assert!(view.leases().count() == 1 && view.departed().count() == 0, "{view:?}");
    assert_eq!(world.view(WORKER).map(|view| view.leases().count()), Some(0));
}

#[test]
fn a_worker_whose_disk_hangs_is_not_cut_off_but_has_no_current_view() {
    for hosts in [5, 40] {
        let mut world = default_cluster(hosts, 3, 1);
        world.disks.slow = [(WORKER, 60 * SECOND)].into();
        grant_a_lease(&mut world);
        assert_in_contact_but_behind(&mut world);
        world.run_for(Duration::from_secs(45));
        assert_eq!(contact(&world, WORKER), (false, true));
    }
}

#[test]
fn a_worker_whose_disk_hangs_regains_contact_after_an_outage_of_the_voters() {
    let mut world = default_cluster(5, 3, 1);
    world.disks.slow = [(WORKER, 60 * SECOND)].into();
    grant_a_lease(&mut world);
    world.run_for(Duration::from_secs(1));
    world.network.rules.push((0, Rule::Partition(vec![0])));
    world.network.rules.push((1, Rule::Partition(vec![1])));
    world.network.rules.push((2, Rule::Partition(vec![2])));
    world.run_for(Duration::from_secs(3));
    assert_eq!(contact(&world, WORKER), (true, false));
    world.network.rules.clear();
    world.run_for(Duration::from_secs(3));
    assert_eq!(contact(&world, WORKER), (false, false));
}

#[test]
fn an_outdated_worker_is_not_cut_off_but_has_no_current_view() {
    let mut world = default_cluster(5, 3, 1);
    let (version, length) = (Minor::new(9).expect("in range"), newest_view(&world).lease_length);
    // To the worker, every decision looks like one for a later release.
    let worker = world.hosts[WORKER].node.as_ref().expect("it runs").identity().instance_id().tag();
    world.mutants.tamper = Some(forge(&world.config, move |_, frame, _| {
        if let Head::Quorum(envelope) = &mut frame.head
            && let Message::Decided { delta, .. } = &mut envelope.message
            && frame.to == worker
        {
            *delta = Delta::Set(Setting::ClusterVersion { version, length });
        }
    }));
    grant_a_lease(&mut world);
    assert_in_contact_but_behind(&mut world);
}

/// Views follow each other quickly then, and the voters send them on in bursts.
#[test]
fn the_survivors_of_a_mass_failure_keep_a_current_view() {
    let (hosts, survivors) = (90, 60);
    let mut world = default_cluster(hosts, 3, 1);
    (survivors..hosts).for_each(|host| world.crash(host));
    for _ in 0..100 {
        world.run_for(Duration::from_millis(50));
        assert!((0..survivors).all(|host| contact(&world, host) == (false, true)));
    }
    assert_eq!(newest_view(&world).departed().count(), hosts - survivors);
}
