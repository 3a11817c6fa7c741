//! Voters that are chosen and replaced automatically (K7), with a store and with the embedded
//! engine.

use std::time::Duration;

use gossip::{Event, Metadata};
use gossip_sim::SECOND;
use gossip_sim::pods::Pods;
use gossip_sim::pods::store::Access;
use gossip_sim::world::{Step, World};

use super::{GRACE, cluster, defaults, has_holder_within, settle, with_grace, within};

fn label(world: &mut World, key: &str, values: &[&str]) {
    for (host, value) in world.hosts.iter_mut().zip(values) {
        host.metadata.set(key, value).expect("there is room");
    }
}

#[test]
fn the_loss_of_any_zone_needs_no_takeover() {
    let zones = ["a", "a", "a", "a", "b", "b", "c"];
    let mut settled = Pods::new(defaults().build().expect("valid"), zones.len(), 1);
    label(&mut settled.world, Metadata::ZONE, &zones);
    settle(&mut settled, zones.len());
    settled.run_for(12 * SECOND);
    for zone in ["a", "b", "c"] {
        let mut pods = settled.clone();
        (0..zones.len())
            .filter(|&host| zones[host] == zone)
            .for_each(|host| pods.world.crash(host));
        has_holder_within(&mut pods, 2 * SECOND);
        let survivors = if zone == "a" { 3 } else { 5 };
        let replaced = |pods: &Pods| {
            let view = pods.store.content.record().and_then(|record| record.view).expect("a view");
            pods.voters().len() == survivors && view.voter_config.voters.len() == survivors
        };
        within(&mut pods, 15 * SECOND, "all voters run", replaced);
        assert_eq!(pods.takeovers, 1);
    }
}

#[test]
fn a_voter_moves_to_a_new_host_and_not_to_a_pod_that_declines() {
    let mut pods = Pods::new(with_grace(GRACE), 5, 1);
    label(&mut pods.world, Metadata::HOST, &["x", "x", "y", "z", "z"]);
    pods.world.hosts[3].metadata.set(Metadata::VOTER, "no").expect("there is room");
    settle(&mut pods, 3);
    pods.start(3);
    pods.run_for(15 * SECOND);
    assert_eq!(pods.voters(), [0, 1, 2]);
    pods.start(4);
    assert!(
        within(&mut pods, 15 * SECOND, "a voter moves", |pods| pods.voters() == [0, 2, 4])
            > 10 * SECOND
    );
    assert_eq!(pods.losses, 0);
}

#[test]
fn a_crashed_voter_is_replaced_by_a_candidate_that_reaches_the_store() {
    let mut pods = cluster(with_grace(GRACE), 4, 5, 1);
    pods.start(4);
    pods.run_for(SECOND);
    pods.access.insert(3, Access::ReadOnly);
    pods.world.crash(1);
    within(&mut pods, 8 * SECOND, "the next candidate votes", |pods| pods.voters() == [0, 2, 4]);
    assert_eq!(pods.losses, 0);
}

#[test]
fn a_voter_that_cannot_reach_the_store_is_replaced() {
    let mut pods = cluster(with_grace(3 * GRACE), 4, 4, 1);
    pods.access.insert(1, Access::Silent);
    within(&mut pods, 3 * GRACE, "it is replaced", |pods| pods.voters() == [0, 2, 3]);
    assert_eq!(pods.losses, 0);
}

#[test]
fn a_restarted_voter_gets_a_new_vote() {
    let mut pods = cluster(with_grace(GRACE), 3, 3, 1);
    for host in [1, 0, 2] {
        pods.world.crash(host);
        pods.start(host);
        within(&mut pods, 4 * SECOND, "the new process votes", |pods| pods.voters() == [0, 1, 2]);
    }
    has_holder_within(&mut pods, SECOND);
    assert_eq!(pods.takeovers, 1);
}

/// The names of the voters in the view of the first host.
fn voters(world: &World) -> Vec<String> {
    let view = world.hosts[0].node.as_ref().and_then(|node| node.quorum().view()).expect("a view");
    let mut names: Vec<_> =
        view.voter_config.voters.iter().map(|(_, name)| name.to_string()).collect();
    names.sort_unstable();
    names
}

#[test]
fn the_embedded_engine_grows_its_voters_and_replaces_only_those_that_stay_away() {
    let config =
        defaults().voters(["n0"]).auto_voters(true).replace_voter_after(Duration::from_secs(30));
    let mut world = World::new(config.build().expect("valid"), 5, 1);
    label(&mut world, Metadata::ZONE, &["a", "a", "b", "c", "c"]);
    world.give_disks();
    world.hosts[3].disk = gossip::member::StorageId::default();
    world.start_all();
    world.run_for(Duration::from_secs(10));
    assert_eq!(voters(&world), ["n0", "n2", "n4"], "a node without a disk is no candidate");

    world.crash(2);
    world.run_for(Duration::from_secs(25));
    assert_eq!(voters(&world), ["n0", "n2", "n4"]);
    world.run_for(Duration::from_secs(10));
    assert_eq!(voters(&world), ["n0", "n1", "n4"]);

    world.crash(1);
    world.run_for(Duration::from_mins(1));
    assert_eq!(voters(&world), ["n0", "n1", "n4"], "their number never shrinks");
}

/// Has a node of the embedded engine leave, and returns whether it reports that it has kept its
/// vote.
fn leave(world: &mut World, host: usize) -> bool {
    let now = world.hosts[host].now(world.now);
    world.hosts[host].leaving =
        world.hosts[host].node.as_mut().expect("it runs").leave(now).is_ok();
    let (mut events, until) = (world.drain(host), world.now + 10 * SECOND);
    while let Some(step) = world.step(until) {
        if let Step::Host(by, more) = step
            && by == host
        {
            events.extend(more);
        }
    }
    assert!(!world.hosts[host].is_up(), "n{host} has not left");
    events.contains(&Event::VoteNotHandedOver { has_store: false })
}

#[test]
fn voters_with_disks_hand_their_votes_over_until_three_are_left() {
    for zones in [["a", "a", "a", "b", "c"], ["a"; 5]] {
        let config = defaults().voters(["n0", "n1", "n2"]).auto_voters(true);
        let mut world = World::new(config.build().expect("valid"), 5, 1);
        label(&mut world, Metadata::ZONE, &zones);
        world.give_disks();
        world.start_all();
        world.run_for(Duration::from_secs(20));
        assert!(voters(&world).ends_with(&["n3".to_owned(), "n4".to_owned()]));
        assert_eq!([leave(&mut world, 3), leave(&mut world, 4)], [false, false]);
        assert_eq!(voters(&world), ["n0", "n1", "n2"]);
        assert!(leave(&mut world, 2), "no member is left to take the vote");
        assert_eq!(voters(&world), ["n0", "n1", "n2"]);
    }
}

#[test]
fn a_leaving_voter_waits_for_a_successor_that_is_briefly_silent() {
    let config = defaults().voters(["n0", "n1", "n2"]).auto_voters(true);
    let mut world = World::new(config.build().expect("valid"), 4, 1);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(20));
    world.pause(3);
    world.run_for(Duration::from_millis(200));
    let now = world.hosts[2].now(world.now);
    world.hosts[2].leaving = world.hosts[2].node.as_mut().expect("it runs").leave(now).is_ok();
    world.run_for(Duration::from_millis(400));
    world.unpause(3);
    world.run_for(Duration::from_secs(10));
    assert_eq!(voters(&world), ["n0", "n1", "n3"]);
}
