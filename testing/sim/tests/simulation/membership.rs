//! Joining, leaving, rejoining, address changes, and name conflicts.

mod opinions;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use gossip::core::DATAGRAM_MAX;
use gossip::error::{CommandError, SetError};
use gossip::member::Refusal;
use gossip::wire::{Frame, Head, Item, Minor};
use gossip::{Event, Opinion, Record, Status};

use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::frame::encoded;
use gossip_sim::host::Host;
use gossip_sim::invariants::membership::converged;
use gossip_sim::network::Rule;
use gossip_sim::rng::Rng;
use gossip_sim::run::run;
use gossip_sim::world::{Step, World, config};
use gossip_sim::{Nanos, SECOND};

fn cluster(hosts: usize, seed: u64) -> World {
    let mut world = World::new(config(100).build().expect("valid"), hosts, seed);
    world.start_all();
    world.run_for(Duration::from_secs(10));
    assert_well(&world);
    world
}

fn assert_well(world: &World) {
    if let Err(what) = converged(world) {
        panic!("at {:.3} s: {what}", world.now as f64 / 1e9);
    }
}

/// Runs for `length`, and collects all events with their hosts.
pub(crate) fn events(world: &mut World, length: Nanos) -> Vec<(usize, Event)> {
    let until = world.now + length;
    let mut all = Vec::new();
    while let Some(step) = world.step(until) {
        if let Step::Host(host, events) = step {
            all.extend(events.into_iter().map(|event| (host, event)));
        }
    }
    all
}

fn command<T>(
    world: &mut World,
    host: usize,
    f: impl FnOnce(&mut gossip::core::Node, gossip::core::Now) -> T,
) -> T {
    let now = world.hosts[host].now(world.now);
    let out = f(world.hosts[host].node.as_mut().expect("it runs"), now);
    world.drain(host);
    out
}

#[test]
fn the_first_node_is_ready_alone_and_others_once_they_know_all_members() {
    let mut world = World::new(config(100).build().expect("valid"), 3, 1);
    world.hosts[0].start(0, &world.config.clone(), Vec::new(), 1, &mut Rng::new(1));
    let first = Event::Started { incarnation: gossip::Incarnation::FIRST };
    assert_eq!(world.drain(0), [first, Event::Ready]);
    world.start(1, 1);
    world.start(2, 1);
    world.drain(1);
    world.drain(2);
    let all = events(&mut world, 3 * SECOND);
    for host in [1, 2] {
        assert_eq!(
            all.iter().filter(|(h, e)| *h == host && *e == Event::Ready).count(),
            1,
            "{all:#?}"
        );
    }
    assert_well(&world);
}

#[test]
fn a_seed_that_does_not_answer_is_retried_for_ever_and_reported() {
    let mut world = World::new(config(100).build().expect("valid"), 3, 2);
    world.start(1, 1);
    world.drain(1);
    let all = events(&mut world, 60 * SECOND);
    let rounds = all.iter().filter(|(_, e)| matches!(e, Event::SeedsSilent { .. })).count();
    assert!((25..60).contains(&rounds), "{rounds}");
    // An hour later a seed finally replies.
    world.run_for(Duration::from_hours(1));
    world.start(0, 1);
    world.drain(0);
    world.run_for(Duration::from_secs(5));
    assert_well(&world);
}

#[test]
fn leaving_is_acknowledged_spread_and_no_failure() {
    let mut world = cluster(9, 3);
    command(&mut world, 4, |node, now| node.leave(now)).expect("it runs");
    world.hosts[4].left = true;
    let all = events(&mut world, 3 * SECOND);
    let done = all.iter().find_map(|(h, e)| match e {
        Event::LeaveDone { acknowledged, told } if *h == 4 => Some((*acknowledged, *told)),
        _ => None,
    });
    let (acknowledged, told) = done.expect("it is over");
    assert!(told == 8 && acknowledged * 2 >= told, "{acknowledged} of {told}");
    let heard =
        |host: usize| all.iter().any(|(h, e)| *h == host && matches!(e, Event::Left { .. }));
    assert!((0..9).filter(|&host| host != 4).all(heard));
    let doubted = |(_, e): &(usize, Event)| {
        matches!(
            e, Event::Opinion { opinion, .. } if *opinion != Opinion::Trust
        )
    };
    assert!(!all.iter().any(doubted), "{all:#?}");
    let stopped = command(&mut world, 4, |node, now| node.set_metadata(now, "a", "b"));
    assert_eq!(stopped, Err(SetError::Command(CommandError::Left)));
    assert_well(&world);

    // The same incarnation cannot come back, but a higher one can.
    let config = world.config.clone();
    let (now, seeds) = (world.now, world.seeds());
    world.hosts[4].left = false;
    world.hosts[4].start(now, &config, seeds, 1, &mut Rng::new(9));
    world.hosts[4].stored = 100; // keeps the world from starting it again by itself
    world.drain(4);
    let all = events(&mut world, SECOND);
    let refused = |e: &Event| {
        matches!(
            e, Event::Refused { reason: Refusal::Incarnation { highest }, .. } if highest.get() == 1
        )
    };
    assert!(all.iter().any(|(h, e)| *h == 4 && refused(e)), "{all:#?}");
    world.start(4, 2);
    world.drain(4);
    world.run_for(Duration::from_secs(5));
    assert_well(&world);
}

/// Five hosts with disks, and these voters.
fn voter_config(voters: [&str; 3], seed: u64) -> World {
    let mut world = World::new(config(100).voters(voters).build().expect("valid"), 5, seed);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(10));
    world
}

/// The voters record the leave in a view, and no node sends to it any more.
#[test]
fn a_node_that_does_not_vote_leaves_at_once_and_is_told_nothing_else() {
    for seed in 0..10 {
        let mut world = voter_config(["n0", "n1", "n2"], seed);
        world.hosts[4].leaving = true;
        command(&mut world, 4, |node, now| node.leave(now)).expect("it runs");
        let said = events(&mut world, SECOND);
        let said: Vec<_> =
            said.into_iter().filter(|(host, _)| *host == 4).map(|(_, event)| event).collect();
        assert!(
            said.iter().any(|event| matches!(event, Event::LeaveDone { .. })),
            "seed {seed}: {said:#?}"
        );
        let alarms = |event: &Event| {
            matches!(event, Event::Refused { .. } | Event::Standing { .. } | Event::Votes { .. })
        };
        assert!(!said.iter().any(alarms), "seed {seed}: {said:#?}");
    }
}

/// All its seeds are gone for good. The other voters remember where it was.
#[test]
fn a_restarted_voter_that_knows_no_member_is_contacted_soon() {
    for seed in 0..10 {
        let mut world = voter_config(["n0", "n3", "n4"], seed);
        (0..3).for_each(|host| world.crash(host));
        world.run_for(Duration::from_secs(100));
        world.start(0, 2);
        world.drain(0);
        world.run_for(Duration::from_secs(5));
        let standing = world.hosts[0].node.as_ref().map(|node| node.quorum().quorum_status());
        assert_eq!(standing, Some(gossip::voters::QuorumStatus::InQuorum), "seed {seed}");
    }
}

/// Nodes that are evicted while they are cut off start a new incarnation and contact their seeds.
/// If the seeds have moved, the other nodes contact them at their last known addresses.
#[test]
fn evicted_nodes_are_contacted_at_their_last_address() {
    let config = config(100).voters(["n0", "n1", "n2"]).build().expect("valid");
    let mut world = World::new(config, 5, 3);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(10));
    world.network.rules.push((0, Rule::Partition(vec![3, 4])));
    world.run_for(Duration::from_secs(20));
    for host in [3, 4] {
        assert!(
            world.view(0).expect("a view").tombstones.contains(&world.hosts[host].id),
            "n{host} is dead"
        );
    }
    for host in 0..3 {
        world.relocate(host, SocketAddr::from(([10, 9, 0, host as u8], 7000)));
    }
    // They restart, since their previous incarnations would know where the others are.
    for host in [3, 4] {
        world.crash(host);
        let incarnation = world.hosts[host].stored + 1;
        let (now, config) = (world.now, world.config.clone());
        let seeds = (0..3).map(|seed| SocketAddr::from(([10, 0, 0, seed], 7000))).collect();
        world.hosts[host].start(now, &config, seeds, incarnation, &mut Rng::new(9 + host as u64));
        world.drain(host);
    }
    world.run_for(Duration::from_secs(5));
    world.network.rules.clear();
    world.run_for(Duration::from_secs(20));
    assert_well(&world);
}

/// Members detect a disk that was restored from a backup if they have seen it with a later
/// incarnation, even after that incarnation has been evicted.
#[test]
fn a_disk_that_goes_back_in_time_is_another_disk() {
    for (buried, forgotten) in [(false, false), (true, false), (true, true)] {
        let config = config(100).voters(["n0", "n1", "n2", "n3", "n4"]).build().expect("valid");
        let mut world = World::new(config, 5, 7);
        world.give_disks();
        world.start_all();
        world.run_for(Duration::from_secs(10));
        let backup = (world.hosts[4].stored, world.hosts[4].durable.clone(), world.hosts[4].disk);
        for _ in 0..2 {
            world.crash(4);
            world.run_for(Duration::from_millis(200));
            let incarnation = world.hosts[4].stored + 1;
            world.start(4, incarnation);
            world.drain(4);
            world.run_for(Duration::from_secs(5));
        }
        world.crash(4);
        world.run_for(if buried { Duration::from_secs(30) } else { Duration::from_millis(100) });
        let gone = |host: usize, world: &World| {
            let view = world.view(host).expect("a view").clone();
            view.tombstones.get(&world.hosts[4].id).map(|gone| gone.incarnation.get())
        };
        assert_eq!(gone(0, &world), Some(if buried { 3 } else { 2 }));

        if forgotten {
            // n0 has restarted. It knows from its view that the incarnation has ended, but not its
            // storage id, and it replies before the others.
            world.crash(0);
            world.start(0, 2);
            world.drain(0);
            world.run_for(Duration::from_secs(5));
            world.network.rules.push((1, Rule::OneWay(vec![1, 2, 3], vec![4])));
        }
        (world.hosts[4].stored, world.hosts[4].durable) = (backup.0, backup.1.clone());
        world.start(4, backup.0 + 1);
        world.drain(4);
        let mut all = events(&mut world, SECOND / 2);
        world.network.rules.clear();
        all.extend(events(&mut world, 5 * SECOND));
        let reasons: Vec<Refusal> = all
            .iter()
            .filter_map(|(host, event)| match event {
                Event::Refused { reason, .. } if *host == 4 => Some(*reason),
                _ => None,
            })
            .collect();
        assert!(
            reasons.iter().any(|reason| matches!(reason, Refusal::RolledBack { .. })),
            "{reasons:?}"
        );
        assert_eq!(matches!(reasons[0], Refusal::Incarnation { .. }), forgotten, "{reasons:?}");
        world.run_for(Duration::from_secs(10));
        let identity = world.hosts[4].node.as_ref().expect("it runs").identity().clone();
        assert!(identity.incarnation.get() > 3 && identity.storage != backup.2, "{identity:?}");
        assert!(!world.view(0).expect("a view").voter_config.votes(&identity.storage));
        assert_well(&world);
    }
}

/// How many datagrams a host sends in reply when another host sends it this record.
fn answers(world: &mut World, host: usize, by: usize, record: &Record) -> usize {
    let to = world.hosts[host].node.as_ref().expect("it runs").identity().instance_id().tag();
    let from = world.hosts[by].node.as_ref().expect("it runs").identity().instance_id();
    let frame = Frame { from, to, reads: Minor::OURS, head: Head::Delta };
    let bytes = encoded(&world.config, &frame, &[Item::Record(Arc::new(record.clone()))]);
    let addr = world.hosts[by].addr;
    command(world, host, |node, now| {
        let mut out = [0; DATAGRAM_MAX];
        while node.poll_transmit(&mut out).is_some() {}
        node.handle_datagram(now, addr, &bytes);
        std::iter::from_fn(|| node.poll_transmit(&mut out)).count()
    })
}

/// A node replies to an old record with a leave message, but does not reply to a leave message.
/// Otherwise two nodes that both know that an incarnation has ended would reply to each other for
/// ever.
#[test]
fn only_nodes_that_still_list_a_member_are_told_of_its_leave() {
    let mut world = cluster(3, 5);
    let mut record = Record::clone(world.hosts[1].node.as_ref().expect("it runs").record());
    command(&mut world, 1, |node, now| node.leave(now)).expect("it runs");
    world.run_for(Duration::from_secs(1));
    assert_eq!(answers(&mut world, 0, 2, &record), 1, "an old record");
    record.status = Status::Left;
    assert_eq!(answers(&mut world, 0, 2, &record), 0, "an old leave message");
}

#[test]
fn a_restarted_node_is_a_new_incarnation() {
    let mut world = cluster(6, 4);
    world.crash(2);
    world.run_for(Duration::from_secs(3));
    world.start(2, 2);
    world.drain(2);
    let all = events(&mut world, 5 * SECOND);
    let rejoined = |host: usize| {
        all.iter().any(|(h, e)| {
            *h == host && matches!(e, Event::Joined { incarnation, .. } if incarnation.get() == 2)
        })
    };
    assert!([0, 1, 3, 4, 5].into_iter().all(rejoined));
    assert_well(&world);
}

#[test]
fn a_second_process_of_the_same_name_and_incarnation_is_refused() {
    let mut world = cluster(5, 5);
    // A sixth host has the name of the second, and also starts with the first incarnation.
    let mut twin = Host::new(77, &mut Rng::new(5));
    twin.id = world.hosts[1].id.clone();
    world.addrs.insert(twin.addr, world.hosts.len());
    world.hosts.push(twin);
    world.observers.pauses.push(Vec::new());
    world.start(5, 1);
    world.hosts[5].stored = 100;
    world.drain(5);
    let all = events(&mut world, 3 * SECOND);
    let is_conflict = |e: &Event| matches!(e, Event::Refused { reason: Refusal::NameConflict, .. });
    assert!(all.iter().any(|(h, e)| *h == 5 && is_conflict(e)), "{all:#?}");
    let conflicts = all.iter().filter(|(_, e)| matches!(e, Event::NameConflict { .. }));
    assert!((1..10).contains(&conflicts.count()), "reported, but not for ever");
    world.crash(5);
    world.hosts.pop();
    assert_well(&world);
}

#[test]
fn an_older_process_gives_way_to_its_successor() {
    let mut world = cluster(5, 6);
    let mut twin = Host::new(77, &mut Rng::new(5));
    twin.id = world.hosts[1].id.clone();
    world.addrs.insert(twin.addr, world.hosts.len());
    world.hosts.push(twin);
    world.observers.pauses.push(Vec::new());
    // While the known process answers, the newcomer is refused, whatever incarnation it claims.
    world.start(5, 2);
    world.drain(5);
    let all = events(&mut world, 10 * SECOND);
    let conflict = |e: &Event| matches!(e, Event::Refused { reason: Refusal::NameConflict, .. });
    assert!(all.iter().any(|(h, e)| *h == 5 && conflict(e)));
    assert!(!all.iter().any(|(_, e)| matches!(e, Event::Superseded { .. })));
    // Once that one is silent, the newcomer takes its place for good.
    world.pause(1);
    world.run_for(Duration::from_secs(20));
    let mut all: Vec<(usize, Event)> =
        world.unpause(1).into_iter().map(|event| (1, event)).collect();
    all.extend(events(&mut world, 30 * SECOND));
    assert!(all.iter().any(|(h, e)| *h == 1
        && matches!(e, Event::Superseded { incarnation } if incarnation.get() == 2)));
    let stopped = command(&mut world, 1, |node, now| node.leave(now));
    assert_eq!(stopped, Err(CommandError::Superseded));
    world.hosts.swap_remove(1);
    world.addrs.insert(world.hosts[1].addr, 1);
    assert_well(&world);
}

#[test]
fn a_node_that_moves_is_followed_whether_it_says_so_or_not() {
    let mut world = cluster(6, 7);
    world.relocate(3, SocketAddr::from(([10, 9, 9, 9], 7000)));
    world.run_for(Duration::from_secs(5));
    assert_well(&world);
    // Its address changes without its knowledge, as behind a NAT.
    let addr = SocketAddr::from(([10, 9, 9, 10], 7000));
    world.addrs.insert(addr, 3);
    world.hosts[3].addr = addr;
    let all = events(&mut world, 5 * SECOND);
    assert!(
        all.iter().any(|(_, e)| matches!(e, Event::AddrChanged { addr: to, .. } if *to == addr))
    );
    assert_well(&world);
}

#[test]
fn metadata_reaches_all_nodes_and_its_limits_are_clear() {
    let mut world = cluster(12, 8);
    assert_eq!(command(&mut world, 5, |node, now| node.set_metadata(now, "role", "db")), Ok(true));
    assert_eq!(command(&mut world, 5, |node, now| node.set_metadata(now, "role", "db")), Ok(false));
    let long = "x".repeat(257);
    let refused = command(&mut world, 5, |node, now| node.set_metadata(now, "role", &long));
    let text = refused.expect_err("too long").to_string();
    assert_eq!(text, "a metadata value must have at most 256 bytes, this one has 257");
    world.run_for(Duration::from_secs(1));
    for host in &world.hosts {
        let member =
            host.node.as_ref().and_then(|node| node.member(&world.hosts[5].id)).expect("a member");
        assert_eq!(member.record.metadata.value("role"), Some("db"));
    }
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn halves_find_each_other_after_a_long_partition() {
    for (seed, full_mesh_max) in [(1, 32), (2, 8)] {
        let scenario = Scenario { full_mesh_max, ..Scenario::calm(seed, 16, 100) };
        let long = scenario.with(50, 12_000, Fault::Net(Rule::Partition((0..7).collect())));
        if let Err(failure) = run(&long, false, &|_| {}) {
            panic!("{}", failure.what);
        }
    }
}

/// Neither cluster has an unreachable member, so only the few nodes whose turn it is contact their
/// seeds.
#[test]
fn two_clusters_that_never_met_become_one() {
    for seed in 1..=5 {
        let mut world = World::new(config(100).build().expect("valid"), 60, seed);
        world.network.rules.push((0, Rule::Partition(Vec::from_iter(2..30))));
        world.start_all();
        world.run_for(Duration::from_secs(30));
        let known = |world: &World, host: usize| {
            world.hosts[host].node.as_ref().map_or(0, |node| node.members().count())
        };
        assert_eq!([known(&world, 0), known(&world, 2)], [32, 28], "each knows itself only");
        world.network.rules.clear();
        world.run_for(Duration::from_secs(10));
        assert!(converged(&world).is_ok(), "{:?}", converged(&world));
    }
}

#[test]
fn a_node_that_does_not_know_its_address_is_told() {
    let mut world = World::new(config(100).build().expect("valid"), 2, 13);
    world.start(0, 1);
    world.drain(0);
    let real = world.hosts[1].addr;
    world.hosts[1].addr = SocketAddr::from(([0, 0, 0, 0], 7000));
    world.start(1, 1);
    world.hosts[1].addr = real;
    world.drain(1);
    world.run_for(Duration::from_secs(3));
    let own = world.hosts[1].node.as_ref().map(|node| node.record().addr);
    assert_eq!(own, Some(real));
    assert_well(&world);
}

/// The first node gets no reply until other nodes have contacted it, and they know its address only
/// from its datagrams.
#[test]
fn the_first_node_learns_its_address_too() {
    let mut world = World::new(config(100).build().expect("valid"), 3, 13);
    let real = std::mem::replace(&mut world.hosts[0].addr, SocketAddr::from(([0, 0, 0, 0], 7000)));
    world.hosts[0].start(0, &world.config.clone(), Vec::new(), 1, &mut Rng::new(1));
    world.hosts[0].addr = real;
    world.drain(0);
    for host in [1, 2] {
        world.start(host, 1);
        world.drain(host);
    }
    world.run_for(Duration::from_secs(5));
    let own = world.hosts[0].node.as_ref().map(|node| node.record().addr);
    assert_eq!(own, Some(real));
    assert_well(&world);
}

#[test]
fn all_nodes_may_restart_at_once() {
    let mut world = cluster(12, 14);
    for host in 0..12 {
        world.crash(host);
    }
    world.run_for(Duration::from_secs(1));
    for host in 0..12 {
        world.start(host, 2);
        world.drain(host);
    }
    world.run_for(Duration::from_secs(5));
    assert_well(&world);
}
