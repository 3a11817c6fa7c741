//! Which members can be sent work while the voters cannot decide.

use std::time::Duration;

use gossip::{Member, Verdict};
use gossip_sim::world::{World, config};

/// The members that a node reports to its application.
fn members(world: &World, of: usize, wanted: fn(&Member) -> bool) -> Vec<String> {
    let node = world.hosts[of].node.as_ref().expect("it is up");
    let others = node.members().filter(|member| member.record.identity.id != world.hosts[of].id);
    let mut names: Vec<_> =
        others.filter(wanted).map(|m| m.record.identity.id.to_string()).collect();
    names.sort_unstable();
    names
}

#[test]
fn work_goes_on_to_healthy_nodes_while_most_voters_are_away() {
    let config = config(100).voters(["n0", "n1", "n2"]).build().expect("valid");
    let mut world = World::new(config, 5, 7);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(10));
    assert_eq!(members(&world, 4, Member::takes_work), ["n0", "n1", "n2", "n3"]);
    world.pause(1);
    world.pause(2);
    world.run_for(Duration::from_secs(3));
    for (healthy, others) in [(0, ["n3", "n4"]), (3, ["n0", "n4"]), (4, ["n0", "n3"])] {
        assert_eq!(members(&world, healthy, Member::takes_work), others);
        assert!(
            members(&world, healthy, |m| m.verdict == Verdict::Alive).is_empty(),
            "voters say nothing"
        );
    }
    for paused in [1, 2] {
        world.unpause(paused);
    }
    world.run_for(Duration::from_secs(2));
    assert_eq!(members(&world, 4, Member::takes_work), ["n0", "n1", "n2", "n3"]);
}
