//! Nodes' opinions of each other: when silence counts, when it does not, and when trust returns.

use std::collections::BTreeSet;

use super::*;

const INTERVAL: Duration = Duration::from_millis(100);

#[test]
fn an_announced_pause_is_no_silence() {
    let mut world = cluster(8, 9);
    command(&mut world, 2, |node, now| node.announce_pause(now, Duration::from_secs(6)))
        .expect("it runs");
    world.pause(2);
    let all = events(&mut world, 5 * SECOND);
    let doubted = |(_, e): &(usize, Event)| {
        matches!(
            e, Event::Opinion { opinion, .. } if *opinion != Opinion::Trust
        )
    };
    assert!(!all.iter().any(doubted), "{all:#?}");
    world.unpause(2);
    world.run_for(Duration::from_secs(2));
    assert!(world.hosts.iter().all(|host| {
        let member =
            host.node.as_ref().and_then(|node| node.member(&world.hosts[2].id)).expect("a member");
        member.record.status == Status::Running
    }));
    assert_well(&world);
    // A node that does not return from its pause is suspected soon after the announced time.
    command(&mut world, 2, |node, now| node.announce_pause(now, Duration::from_secs(3)))
        .expect("it runs");
    world.run_for(Duration::from_millis(50));
    world.crash(2);
    let all = events(&mut world, 10 * SECOND);
    let suspects = |host: usize| {
        let own = &world.hosts[host].id;
        all.iter().any(|(h, e)| {
            *h == host
                && matches!(
                    e, Event::Opinion { observer, opinion: Opinion::Suspect, .. } if observer == own
                )
        })
    };
    assert!([0, 1, 3, 4, 5, 6, 7].into_iter().all(suspects));
}

#[test]
fn one_bad_link_is_not_a_dead_node() {
    let mut world = cluster(10, 10);
    world.network.rules.push((0, Rule::OneWay(vec![3], vec![7])));
    let all = events(&mut world, 60 * SECOND);
    let suspected =
        |(_, e): &(usize, Event)| matches!(e, Event::Opinion { opinion: Opinion::Suspect, .. });
    assert!(!all.iter().any(suspected), "{all:#?}");
    let unsure = |(h, e): &(usize, Event)| {
        *h == 7
            && matches!(
                e,
                Event::Opinion { opinion: Opinion::Unsure, target, .. } if target.as_str() == "n3"
            )
    };
    assert!(all.iter().any(unsure), "the link is reported all the same");
    world.network.rules.clear();
    world.run_for(Duration::from_secs(5));
    assert_well(&world);
}

/// S8: a process was paused soon after it had met a node. However long the pause was, it does not
/// count as time in which the process could have heard the node.
#[test]
fn a_pause_is_no_time_in_which_a_new_acquaintance_could_have_been_heard() {
    let mut world = World::new(config(100).build().expect("valid"), 4, 12);
    world.network.rules.push((0, Rule::OneWay(vec![1], vec![3])));
    (0..3).for_each(|host| {
        world.start(host, 1);
        world.drain(host);
    });
    world.run_for(Duration::from_secs(5));
    world.start(3, 1);
    world.drain(3);
    world.run_for(Duration::from_millis(500));
    let own = world.hosts[3].id.clone();
    let knows = |world: &World| {
        let member = world.hosts[3].node.as_ref().and_then(|node| node.member(&world.hosts[1].id));
        member.is_some_and(|member| member.link.is_none())
    };
    assert!(knows(&world), "it has met the one that it cannot hear");
    world.pause(3);
    world.run_for(Duration::from_secs(9));
    world.unpause(3);
    let doubted = |all: &[(usize, Event)]| {
        all.iter().any(|(_, event)| {
            matches!(
                event,
                Event::Opinion { observer, target, .. }
                    if *observer == own && target.as_str() == "n1"
            )
        })
    };
    assert!(!doubted(&events(&mut world, SECOND / 4)), "it has been awake for less than a second");
    assert!(doubted(&events(&mut world, SECOND)), "by now it has not heard it for a second");
}

/// Cuts a host off for longer than any tolerated silence. Returns how long another host still
/// suspects it afterwards.
fn suspected_after_a_cut(world: &mut World) -> Duration {
    world.network.rules.push((0, Rule::Partition(vec![3])));
    world.run_for(Duration::from_secs(6));
    world.network.rules.clear();
    let healed = world.now;
    let trusts = |world: &World| {
        let member = world.hosts[0].node.as_ref().and_then(|node| node.member(&world.hosts[3].id));
        member.is_some_and(|member| member.opinion == Some(Opinion::Trust))
    };
    assert!(!trusts(world));
    while !trusts(world) {
        world.run_for(Duration::from_millis(10));
    }
    Duration::from_nanos(world.now - healed)
}

#[test]
fn a_node_that_was_suspected_often_is_trusted_again_as_soon_as_at_first() {
    // A single time depends on the phases of the heartbeats, so it may be longer than the means.
    let (mut first, mut often) = (Duration::ZERO, Duration::ZERO);
    for seed in 10..16 {
        let mut world = cluster(8, seed);
        let times = [(); 7].map(|()| suspected_after_a_cut(&mut world));
        assert!(times.iter().all(|&time| time < 4 * INTERVAL), "seed {seed}: {times:?}");
        first += times[0] / 6;
        often += times[6] / 6;
    }
    assert!(often < 3 * INTERVAL && first < 3 * INTERVAL, "{first:?}, then {often:?}");
}

#[test]
fn a_node_cut_off_from_all_others_suspects_none_of_them() {
    let mut world = cluster(8, 11);
    world.network.rules.push((0, Rule::Partition(vec![3])));
    let all = events(&mut world, 20 * SECOND);
    for (host, event) in &all {
        if let Event::Opinion { observer, opinion: Opinion::Suspect, .. } = event {
            assert!(*host != 3 || observer != &world.hosts[3].id, "{event:?}");
        }
    }
    world.network.rules.clear();
    world.run_for(Duration::from_secs(10));
    assert_well(&world);
}

/// While a cluster grows beyond a full mesh, nodes stop observing each other, and report that. So a
/// subscriber knows which opinions count.
#[test]
fn opinions_that_no_longer_count_are_withdrawn() {
    let mut world =
        World::new(config(100).full_mesh_max(8).rings(2).build().expect("valid"), 20, 4);
    let mut counts = BTreeSet::new();
    for host in 0..20 {
        world.start(host, 1);
        world.drain(host);
        for (by, event) in events(&mut world, SECOND) {
            let own = &world.hosts[by].id;
            match event {
                Event::Opinion { observer, target, .. } if observer == *own => {
                    counts.insert((by, target))
                }
                Event::Unobserved { id, .. } => counts.remove(&(by, id)),
                _ => false,
            };
        }
    }
    for (index, host) in world.hosts.iter().enumerate() {
        let members = host.node.as_ref().expect("it runs").members();
        let observed =
            members.filter(|member| member.opinion.is_some()).map(|m| m.record.identity.id.clone());
        let observed: BTreeSet<_> = observed.filter(|id| *id != host.id).collect();
        let said = counts.iter().filter(|(by, _)| *by == index).map(|(_, id)| id.clone()).collect();
        assert_eq!(observed, said, "n{index}");
        assert!(observed.len() <= 4, "{observed:?}");
    }
}

/// Nodes take the place of unreachable ones on the rings, and then become unreachable themselves.
/// They return last, and are then no longer neighbours of the nodes that suspected them.
#[test]
fn a_suspicion_is_withdrawn_if_the_member_is_no_neighbour_when_it_returns() {
    let mut world =
        World::new(config(100).full_mesh_max(8).rings(2).build().expect("valid"), 20, 4);
    world.start_all();
    world.run_for(Duration::from_secs(5));
    for hosts in [12..16, 16..20] {
        hosts.for_each(|host| world.pause(host));
        world.run_for(Duration::from_secs(3));
    }
    for hosts in [12..16, 16..20] {
        hosts.for_each(|host| _ = world.unpause(host));
        world.run_for(Duration::from_secs(3));
    }
    assert_well(&world);
    assert_eq!(gossip_sim::invariants::membership::suspicions_are_withdrawn(&world), Ok(()));
}

/// This also holds beyond a full mesh while a crashed node is suspected: one observer's opinions
/// are a row of the matrix, and a member has as many `accusers` as its column shows.
#[test]
fn rows_and_columns_of_the_matrix_agree() {
    for full_mesh_max in [8, 24] {
        let config = config(100).full_mesh_max(full_mesh_max).build().expect("valid");
        let mut world = World::new(config, 24, 5);
        world.start_all();
        world.run_for(Duration::from_secs(10));
        world.crash(7);
        world.run_for(Duration::from_secs(1));
        let (node, now) =
            (world.hosts[0].node.as_ref().expect("it runs"), world.hosts[0].now(world.now).boot);
        let ids: Vec<_> = node.members().map(|member| member.record.identity.id.clone()).collect();
        let column = |target: &gossip::NodeId| node.suspicion(target, now);
        for observer in &ids {
            let row: Vec<_> = ids
                .iter()
                .flat_map(|target| column(target).into_iter().map(|said| (target.clone(), said)))
                .filter(|(_, said)| said.observer == *observer)
                .collect();
            assert_eq!(node.opinions(observer, now), row, "{observer}");
        }
        let dead = node.member(&world.hosts[7].id).expect("it is known");
        let accusing = column(&world.hosts[7].id)
            .iter()
            .filter(|said| said.opinion == Opinion::Suspect)
            .count();
        assert!(accusing > 2, "{accusing}");
        // No other node publishes this node's own opinion.
        assert!(
            (accusing - 1..=accusing).contains(&dead.accusers),
            "{accusing}, {}",
            dead.accusers
        );
    }
}
