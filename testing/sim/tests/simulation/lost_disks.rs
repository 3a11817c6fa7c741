//! Voters that lose their disks: all nodes report it, the new disks become voters, and if a
//! majority is lost, the cluster is bootstrapped again.

use std::collections::BTreeSet;
use std::time::Duration;

use gossip::core::quorum::Message;
use gossip::lease::LeaseName;
use gossip::voters::VoterCondition;
use gossip::wire::Head;
use gossip::{ConfigBuilder, Opinion};
use gossip_sim::mutants::forge;
use gossip_sim::rng::Rng;
use gossip_sim::run::Mutation;
use gossip_sim::world::{World, config};

fn cluster(config: &ConfigBuilder, hosts: usize, seed: u64) -> World {
    let mut world = World::new(config.clone().build().expect("valid"), hosts, seed);
    world.give_disks();
    world.driver.refreshes_seeds = true;
    world.start_all();
    world.run_for(Duration::from_secs(10));
    world
}

/// Replaces the disks of these voters, one after the other or all at once.
fn lose_disks(world: &mut World, lost: &BTreeSet<usize>, rng: &mut Rng) {
    lost.iter().for_each(|&host| world.crash(host));
    for &host in lost {
        world.run_for(Duration::from_millis(rng.between(0, 2_000)));
        world.replace_disk(host);
        world.start(host, 1);
        world.drain(host);
    }
}

/// Whether all nodes say that exactly these voters have lost their disks.
fn all_say(world: &World, lost: &BTreeSet<usize>) -> Result<(), String> {
    for (at, host) in world.hosts.iter().enumerate() {
        let Some(votes) = host.node.as_ref().and_then(|node| node.voter_health()) else {
            return Err(format!("n{at} knows of no voters"));
        };
        let said =
            votes.voters.iter().filter(|(_, condition)| *condition == VoterCondition::DiskLost);
        let said: BTreeSet<_> = said.map(|(id, _)| id.clone()).collect();
        if said != lost.iter().map(|&host| world.hosts[host].id.clone()).collect() {
            return Err(format!("n{at} says {votes:?}"));
        }
    }
    Ok(())
}

fn gets_lease(world: &mut World, host: usize) -> bool {
    let lease = LeaseName::new("lease").expect("a name");
    let now = world.hosts[host].now(world.now);
    let node = world.hosts[host].node.as_mut().expect("it runs");
    node.acquire(now, &lease).expect("it runs");
    world.drain(host);
    world.run_for(Duration::from_secs(5));
    world.hosts[host].node.as_ref().is_some_and(|node| node.quorum().holds(&lease).is_some())
}

/// A minority of the voters loses its disks. They are readmitted automatically.
fn readmitted(seed: u64, mutation: Mutation<'_>) -> Result<(), String> {
    let mut rng = Rng::new(seed);
    let (voters, hosts) = ([3, 5][rng.index(2)], 6 + rng.index(6));
    let config = config(100).full_mesh_max(8).voters((0..voters).map(|n| format!("n{n}")));
    let mut world = cluster(&config.readmit_voters(true), hosts, seed);
    mutation(&mut world);
    let mut lost = BTreeSet::new();
    for _ in 0..1 + rng.index(voters / 2) {
        lost.insert(rng.index(voters));
    }
    lose_disks(&mut world, &lost, &mut rng);
    world.run_for(Duration::from_secs(30));
    all_say(&world, &BTreeSet::new())?;
    let view = world.view(0).expect("a view");
    let votes = |&host: &usize| view.voter_config.votes(&world.hosts[host].disk);
    if (0..voters).all(|host| votes(&host)) {
        Ok(())
    } else {
        Err(format!("{:?}", view.voter_config))
    }
}

#[test]
fn voters_that_lost_their_disks_are_admitted_again() {
    for seed in 0..15 {
        readmitted(seed, &|_| {}).unwrap_or_else(|what| panic!("seed {seed}: {what}"));
    }
}

/// Voters whose new disks never answer.
#[test]
fn voters_that_stay_without_a_vote_are_caught() {
    let silent = |world: &mut World| {
        let config = world.config.clone();
        world.mutants.tamper = Some(forge(&config, |_, frame, _| {
            if let Head::Quorum(envelope) = &mut frame.head
                && matches!(envelope.message, Message::Enlisted { .. })
            {
                // A reply to a poll that was never sent.
                envelope.message =
                    Message::ObserverReply { question: 0, opinion: Opinion::Unsure, silent_ms: 0 };
            }
        }));
    };
    assert!((0..3).all(|seed| readmitted(seed, &silent).is_err()));
}

/// A voter that crashes or leaves is silent. No node reports its disk as lost.
#[test]
fn a_stopped_voter_is_reported_as_silent_and_its_disk_as_intact() {
    for (hosts, leaves) in [(5, false), (5, true), (14, false), (14, true)] {
        let config = config(100).full_mesh_max(8).voters(["n0", "n1", "n2", "n3"]);
        let mut world = cluster(&config, hosts, 1);
        if leaves {
            let now = world.hosts[1].now(world.now);
            world.hosts[1].node.as_mut().expect("it runs").leave(now).expect("it runs");
            world.drain(1);
        } else {
            world.crash(1);
        }
        for step in 0..100 {
            world.run_for(Duration::from_millis(50));
            for host in (0..hosts).filter(|host| *host != 1) {
                let votes = world.hosts[host]
                    .node
                    .as_ref()
                    .and_then(|node| node.voter_health())
                    .expect("a view");
                let said = |wanted| {
                    votes.voters.iter().filter(|(_, condition)| *condition == wanted).count()
                };
                assert_eq!(
                    said(VoterCondition::DiskFailed),
                    0,
                    "{hosts} nodes, n{host}, step {step}: {votes}"
                );
                assert!(
                    step < 50 || said(VoterCondition::Silent) == 1,
                    "{hosts} nodes, n{host}, step {step}: {votes}"
                );
            }
        }
    }
}

/// Most voters lose their disks, and other nodes remember their decisions. All nodes report that
/// nothing can be decided any more. All except those `left_out` are restarted without the old
/// cluster state, and can hold leases again.
fn given_up(seed: u64, left_out: &[usize]) -> Result<(), String> {
    let mut rng = Rng::new(seed);
    let hosts = 4 + rng.index(5);
    let configured = config(100).voters(["n0", "n1", "n2"]);
    let mut world = cluster(&configured, hosts, seed);
    let mut lost: BTreeSet<usize> = [0, 1, 2].into();
    if rng.chance(0.5) {
        lost.remove(&rng.index(3));
    }
    lose_disks(&mut world, &lost, &mut rng);
    world.run_for(Duration::from_secs(20));
    all_say(&world, &lost)?;
    let votes =
        world.hosts[3].node.as_ref().and_then(|node| node.voter_health()).ok_or("no view")?;
    if !votes.is_lost() || votes.may_fail().is_some() || gets_lease(&mut world, 3) {
        return Err(format!("nothing can be decided, and {votes}"));
    }
    let former = std::mem::replace(
        &mut world.config,
        configured.abandon_history(votes.cluster_id).build().expect("valid"),
    );
    (0..hosts).for_each(|host| world.crash(host));
    for host in 0..hosts {
        let next = world.hosts[host].stored + 1;
        let present = world.config.clone();
        if left_out.contains(&host) {
            world.config = former.clone();
        }
        world.start(host, next);
        world.drain(host);
        world.config = present;
    }
    world.run_for(Duration::from_secs(15));
    let view = world.view(3).ok_or("no cluster is bootstrapped")?;
    if view.cluster_id == votes.cluster_id || !gets_lease(&mut world, 3) {
        return Err("it is the old cluster".to_owned());
    }
    all_say(&world, &BTreeSet::new())
}

#[test]
fn a_cluster_whose_disks_are_lost_is_abandoned_and_another_is_bootstrapped() {
    for seed in 0..20 {
        given_up(seed, &[]).unwrap_or_else(|what| panic!("seed {seed}: {what}"));
    }
}

/// Initial voters that still have the old cluster state.
#[test]
fn initial_voters_that_follow_the_old_cluster_are_caught() {
    assert!((0..4).all(|seed| given_up(seed, &[0, 1, 2]).is_err()));
}
