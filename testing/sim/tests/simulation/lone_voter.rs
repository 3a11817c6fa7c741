//! I5: a cluster that one node bootstrapped grows to three voters. That node loses its storage and
//! starts with its old options.

use std::time::Duration;

use gossip::Event;
use gossip::core::Node;
use gossip::lease::{ClusterId, LeaseName};
use gossip::voters::QuorumStatus;
use gossip_sim::SECOND;
use gossip_sim::world::{Step, World, config};

fn lease() -> LeaseName {
    LeaseName::new("job").expect("a name")
}

fn node(world: &World, host: usize) -> &Node {
    world.hosts[host].node.as_ref().expect("it runs")
}

fn cluster(world: &World, host: usize) -> Option<ClusterId> {
    node(world, host).quorum().view().map(|view| view.cluster_id)
}

fn acquire(world: &mut World, host: usize) {
    let now = world.hosts[host].now(world.now);
    world.hosts[host].node.as_mut().expect("it runs").acquire(now, &lease()).expect("it runs");
    world.drain(host);
}

/// Starts n0 as the only initial voter, without seeds.
fn start_initial_voter(world: &mut World) {
    world.hosts[0].start(world.now, &world.config, Vec::new(), 1, &mut world.rng);
    world.drain(0);
}

/// Three voters, of which n1 holds the lease, and n0 has just crashed and lost its storage.
fn grown(seed: u64) -> World {
    let mut world = World::new(config(100).voters(["n0"]).build().expect("valid"), 3, seed);
    world.give_disks();
    start_initial_voter(&mut world);
    (1..3).for_each(|host| world.start(host, 1));
    world.run_for(Duration::from_secs(3));
    let (now, names) = (
        world.hosts[0].now(world.now),
        world.hosts.iter().map(|host| host.id.clone()).collect::<Vec<_>>(),
    );
    world.hosts[0].node.as_mut().expect("it runs").change_voters(now, &names).expect("it runs");
    world.drain(0);
    acquire(&mut world, 1);
    world.run_for(Duration::from_secs(4));
    assert_eq!(node(&world, 1).quorum().view().map(|view| view.voter_config.voters.len()), Some(3));
    world.crash(0);
    world.replace_disk(0);
    world
}

#[test]
fn a_lone_voter_without_its_storage_joins_the_existing_cluster() {
    // Before and after its eviction, and when the others have long stopped expecting it.
    for (seed, down_ms) in
        [0, 300, 700, 1_000, 1_300, 2_000, 4_000, 4_250, 30_000].into_iter().enumerate()
    {
        let mut world = grown(seed as u64);
        world.run_for(Duration::from_millis(down_ms));
        start_initial_voter(&mut world);
        world.run_for(Duration::from_secs(8));
        assert_eq!(cluster(&world, 0), cluster(&world, 1), "down for {down_ms} ms");
        assert!(node(&world, 1).quorum().holds(&lease()).is_some(), "down for {down_ms} ms");
    }
}

#[test]
fn a_second_cluster_ends_its_leases_when_it_meets_the_first() {
    for seed in 0..5 {
        let mut world = grown(seed);
        world.run_for(Duration::from_secs(4));
        (1..3).for_each(|host| world.pause(host));
        start_initial_voter(&mut world);
        acquire(&mut world, 0);
        world.run_for(Duration::from_secs(3));
        assert!(
            node(&world, 0).quorum().holds(&lease()).is_some(),
            "seed {seed}: it hears no other cluster"
        );
        (1..3).for_each(|host| drop(world.unpause(host)));
        let (met, mut reports) = (world.now, Vec::new());
        while let Some(step) = world.step(met + 10 * SECOND) {
            let Step::Host(host, events) = step else { continue };
            for event in events {
                if let Event::DuplicateCluster { genesis: cluster_id } = event {
                    assert!(
                        world.now < met + SECOND
                            && node(&world, 0).quorum().holds(&lease()).is_none(),
                        "seed {seed}"
                    );
                    reports.push((host, Some(cluster_id)));
                }
            }
        }
        assert_eq!(reports, [(0, cluster(&world, 1))], "seed {seed}");
        assert_eq!(node(&world, 0).quorum().quorum_status(), QuorumStatus::Isolated, "seed {seed}");
        assert_eq!(node(&world, 1).quorum().quorum_status(), QuorumStatus::InQuorum, "seed {seed}");
    }
}
