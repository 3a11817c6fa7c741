//! Clusters whose crashed members get no verdict, because there are no voters or a majority of them
//! is down.

use std::collections::BTreeSet;
use std::time::Duration;

use gossip::error::CommandError;
use gossip::wire::{Extension, Item};
use gossip::{Event, NodeId, Opinion};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::invariants::pools::{pool, pools_are_exact};
use gossip_sim::mutants::forge;
use gossip_sim::mutants::membership::passes_on_old_records;
use gossip_sim::network::Rule;
use gossip_sim::run::run;
use gossip_sim::scenarios::churn::{
    CrashedNames, Voters, add_node, cluster, node, offered_for, running,
};
use gossip_sim::seeds::{seed_count, seed_range};
use gossip_sim::world::{World, config};
use gossip_sim::{MS, Nanos, SECOND};

use crate::membership::events;

fn forget(world: &mut World, host: usize, member: usize) -> Result<(), CommandError> {
    let (now, id) = (world.hosts[host].now(world.now), world.hosts[member].id.clone());
    let result = world.hosts[host].node.as_mut().expect("it runs").forget(now, &id);
    world.drain(host);
    result
}

/// The pool's hold time takes the other 500 ms of the 2 s.
const OFFERED_MAX: Nanos = 1_500 * MS;

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn crashed_members_leave_every_pool_in_time_and_stay_out() {
    let mut longest = 0;
    for seed in seed_range(0, 1) {
        for voters in [Voters::None, Voters::Up, Voters::MajorityDown] {
            for nodes in [3, 5, 16, 20, 100]
                .into_iter()
                .filter(|&nodes| nodes > 3 || voters != Voters::MajorityDown)
            {
                let world = cluster(config(100), nodes, voters, seed);
                let up = running(&world);
                let kills = BTreeSet::from([
                    1,
                    up.len() / 2,
                    up.len() * 3 / 4,
                    up.len() * 9 / 10,
                    up.len() - 1,
                ]);
                for count in kills {
                    let mut world = world.clone();
                    let offered =
                        offered_for(&mut world, &up[up.len() - count..], 15 * SECOND, 100 * MS);
                    println!(
                        "seed {seed}, {voters:?}, {count} of {nodes}: offered for {} ms",
                        offered / MS
                    );
                    longest = longest.max(offered);
                    assert_eq!(
                        pools_are_exact(&world),
                        Ok(()),
                        "seed {seed}, {voters:?}, {count} of {nodes}"
                    );
                }
            }
        }
    }
    assert!(longest <= OFFERED_MAX, "{longest} ns");
}

#[test]
fn rolling_replacements_leave_no_dead_member_on_offer() {
    for (nodes, voters) in
        [(3, Voters::None), (8, Voters::None), (30, Voters::None), (20, Voters::MajorityDown)]
    {
        let mut world = cluster(config(100), nodes, voters, 1);
        for _ in 0..3 {
            // The first host is the seed that stays.
            for host in running(&world).into_iter().skip(1) {
                world.crash(host);
                add_node(&mut world);
                world.run_for(Duration::from_millis(500));
            }
            world.run_for(Duration::from_secs(2));
            assert_eq!(pools_are_exact(&world), Ok(()), "{nodes} nodes, {voters:?}");
        }
        // A newcomer offers none of those that died before it started.
        let newcomer = add_node(&mut world);
        let alive: BTreeSet<NodeId> =
            running(&world).iter().map(|&host| world.hosts[host].id.clone()).collect();
        for _ in 0..200 {
            world.run_for(Duration::from_millis(10));
            assert!(pool(&world.hosts[newcomer]).is_subset(&alive));
        }
        assert!(node(&world, newcomer).is_ready());
    }
}

/// In the economy profile, a member's accusers are themselves replaced before they have finished
/// their checks.
#[test]
fn a_suspected_member_is_not_offered_again_when_its_accusers_go() {
    let mut world = cluster(config(800).economy(), 8, Voters::None, 1);
    world.run_for(Duration::from_mins(1));
    let mut suspected = BTreeSet::new();
    for victim in 1..22 {
        world.crash(victim);
        add_node(&mut world);
        for _ in 0..25 {
            world.run_for(Duration::from_millis(100));
            for host in running(&world) {
                for member in node(&world, host)
                    .members()
                    .filter(|member| member.record.identity.id != world.hosts[host].id)
                {
                    let seen = (host, member.record.identity.id.clone());
                    let is_dead = world.host_called(&seen.1).is_some_and(|host| !host.is_up());
                    let since =
                        suspected.iter().find(|(known, _)| *known == seen).map(|(_, since)| *since);
                    // The node takes note once an interval.
                    assert!(
                        !member.takes_work()
                            || since.is_none_or(|since| world.now <= since + 900 * MS),
                        "{seen:?}"
                    );
                    if member.takes_work() {
                        suspected.retain(|(known, _)| *known != seen);
                    } else if is_dead
                        && since.is_none()
                        && (member.accusers >= 2 || member.opinion == Some(Opinion::Suspect))
                    {
                        suspected.insert((seen, world.now));
                    }
                }
            }
        }
    }
    assert!(suspected.len() > 50, "{}", suspected.len());
}

/// These are the most nodes that `simulate crashed-names` accepts, with its shortest member list.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_largest_cluster_has_room_for_crashed_names_and_counts_whole_batches() {
    let figures = CrashedNames::measure(32, 219);
    assert_eq!(figures.check(), Ok(()));
    assert!(figures.to_string().ends_with("after 200 crashed names"), "{figures}");
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn many_crashed_names_cost_neither_speed_nor_traffic_nor_memory() {
    for nodes in [6, 24] {
        assert_eq!(CrashedNames::measure(nodes, 600).check(), Ok(()));
    }
}

#[test]
fn a_crashed_member_is_forgotten_when_its_time_is_up_unless_there_are_voters() {
    for voters in [Voters::None, Voters::MajorityDown] {
        let mut world = cluster(config(100).forget_after(Duration::from_secs(10)), 20, voters, 1);
        let id = world.hosts[9].id.clone();
        let listing = |world: &World| {
            running(world).iter().filter(|&&host| node(world, host).member(&id).is_some()).count()
        };
        world.crash(9);
        world.run_for(Duration::from_secs(10));
        let survivors = running(&world).len();
        assert_eq!(listing(&world), survivors);
        let said = events(&mut world, 60 * SECOND);
        let forgotten =
            said.iter().filter(|(_, event)| matches!(event, Event::Forgotten { .. })).count();
        if voters == Voters::None {
            assert_eq!((listing(&world), forgotten), (0, survivors));
        } else {
            assert_eq!((listing(&world), forgotten), (survivors, 0));
            assert_eq!(forget(&mut world, 0, 9), Err(CommandError::HasVoters));
        }
    }
}

/// The voters that come back have never known the members that came and crashed meanwhile. The
/// third one restarts too.
#[test]
fn members_that_crashed_without_a_majority_get_their_verdicts_later() {
    let mut world = cluster(config(100), 20, Voters::MajorityDown, 1);
    let pods: Vec<usize> = (0..30).map(|_| add_node(&mut world)).collect();
    world.run_for(Duration::from_secs(5));
    offered_for(&mut world, &pods, 20 * SECOND, SECOND);
    world.crash(0);
    for host in 0..3 {
        world.start(host, 2);
        world.drain(host);
    }
    world.run_for(Duration::from_secs(30));
    let view = world.view(0).expect("founded");
    assert!(
        pods.iter().all(|&host| view.tombstones.contains(&world.hosts[host].id)),
        "{:?}",
        view.tombstones
    );
    assert!(
        (3..20).all(|host| world.hosts[host].starts == 1),
        "no running member was declared dead"
    );
    assert!((0..20).all(|host| node(&world, host).members().count() == 20));
}

#[test]
fn a_member_is_forgotten_on_request_and_hearsay_does_not_bring_it_back() {
    let mut world = cluster(config(100), 20, Voters::None, 1);
    assert_eq!(forget(&mut world, 0, 0), Err(CommandError::NoSuchMember));
    // This node misses the crash and the request, and later offers the record to the others.
    world.pause(5);
    world.crash(9);
    assert_eq!(forget(&mut world, 0, 9), Ok(()));
    assert_eq!(forget(&mut world, 0, 9), Err(CommandError::NoSuchMember));
    world.run_for(Duration::from_secs(3));
    let id = world.hosts[9].id.clone();
    let listing = |world: &World| {
        Vec::from_iter(
            running(world).into_iter().filter(|&host| node(world, host).member(&id).is_some()),
        )
    };
    assert_eq!(listing(&world), [5]);
    world.run_for(Duration::from_secs(20));
    world.unpause(5);
    let said = events(&mut world, 20 * SECOND);
    assert!(!said.iter().any(|(_, event)| matches!(event, Event::Joined { .. })), "{said:?}");
    assert_eq!((listing(&world), pools_are_exact(&world)), (vec![5], Ok(())));
}

/// The node that joins has no tombstone, and the paused one still takes the member for reachable.
#[test]
fn a_paused_node_brings_no_forgotten_member_back_for_nodes_that_joined_later() {
    for seed in seed_range(0, 6) {
        let nodes = [6, 20, 6, 20, 6, 100][seed as usize % 6];
        let settings = config(100).forget_after(Duration::from_secs(3));
        let mut world = World::new(settings.build().expect("valid"), nodes, seed);
        world.start_all();
        world.run_for(Duration::from_secs(3));
        // The paused node is a seed in some runs, so that join requests wait in its socket.
        let (paused, victim) = (2 + seed as usize / 2 % 2, nodes - 1);
        world.pause(paused);
        // So does a new record of the member.
        let now = world.hosts[victim].now(world.now);
        let member = world.hosts[victim].node.as_mut().expect("it runs");
        member.set_metadata(now, "last", "words").expect("it fits");
        world.run_for(Duration::from_millis(300));
        world.crash(victim);
        world.run_for(Duration::from_secs(5));
        let id = world.hosts[victim].id.clone();
        assert!(node(&world, 0).member(&id).is_none(), "seed {seed}: it is forgotten");
        for _ in 0..nodes / 3 {
            add_node(&mut world);
        }
        world.run_for(Duration::from_secs(2));
        world.unpause(paused);
        // This one joins while the paused node catches up.
        add_node(&mut world);
        let said = events(&mut world, 5 * SECOND);
        let back = said
            .iter()
            .find(|(_, event)| matches!(event, Event::Joined { id: joined, .. } if *joined == id));
        assert_eq!((back, pools_are_exact(&world)), (None, Ok(())), "seed {seed}");
    }
}

#[test]
fn a_node_that_passes_on_forgotten_members_is_caught() {
    let scenario = Scenario::calm(1, 8, 100).with_forgetting_in_a_pause();
    run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
    crate::support::all_caught(&[(
        &scenario,
        &passes_on_old_records,
        &["forgotten"],
        "old records",
    )]);
}

#[test]
fn a_running_member_that_is_forgotten_rejoins() {
    for nodes in [2, 5, 30] {
        let mut world = cluster(config(100), nodes, Voters::None, 1);
        assert_eq!(forget(&mut world, 0, nodes - 1), Ok(()));
        world.run_for(Duration::from_secs(3));
        assert_eq!(pools_are_exact(&world), Ok(()), "{nodes} nodes");
    }
}

/// Neither side has a seed that could help: all seeds have crashed, and their names lead nowhere.
#[test]
fn a_partition_heals_after_both_sides_have_forgotten_each_other() {
    let mut world = cluster(config(100).forget_after(Duration::from_secs(5)), 11, Voters::None, 1);
    world.driver.refreshes_seeds = false;
    let gone = world.seeds();
    for host in &mut world.hosts {
        let now = host.now(world.now);
        host.node.as_mut().expect("it runs").set_seeds(now, gone.clone());
    }
    (0..3).for_each(|host| world.crash(host));
    world.network.rules.push((0, Rule::Partition(vec![3, 4, 5])));
    world.run_for(Duration::from_mins(30));
    assert_eq!([3, 10].map(|host| node(&world, host).members().count()), [3, 5]);
    world.network.rules.clear();
    world.run_for(Duration::from_secs(10));
    assert_eq!(pools_are_exact(&world), Ok(()));
}

/// The end of the run checks that no node lists the member any more.
#[test]
fn a_leave_during_a_partition_reaches_the_other_side_afterwards() {
    let scenario = Scenario::calm(1, 24, 100)
        .with(50, 150, Fault::Net(Rule::Partition((0..12).collect())))
        .with(80, 81, Fault::Leave(1));
    let world = run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
    assert!(world.hosts[1].left);
}

/// A node that hears nothing finds all others unreachable. Neither while that lasts nor afterwards
/// do the others lose each other.
#[test]
fn what_a_cut_off_node_concludes_takes_no_other_member_out_of_service() {
    let cuts = [
        Rule::OneWay((0..29).collect(), vec![29]),
        Rule::Partition(vec![29]),
        Rule::Partition((20..30).collect()),
    ];
    for (seed, cut) in (0..3 * seed_count(1)).zip(cuts.iter().cycle()) {
        let mut world = cluster(config(100), 30, Voters::None, seed);
        let well: BTreeSet<NodeId> = world.hosts[..20].iter().map(|host| host.id.clone()).collect();
        world.network.rules.push((0, cut.clone()));
        for step in 0..300 {
            if step == 200 {
                world.network.rules.clear();
            }
            world.run_for(Duration::from_millis(100));
            for host in 0..20 {
                let missing = well
                    .difference(&pool(&world.hosts[host]))
                    .next()
                    .map(|id| node(&world, host).member(id));
                assert!(missing.is_none(), "seed {seed}, step {step}: n{host} has {missing:?}");
            }
        }
        assert_eq!(pools_are_exact(&world), Ok(()));
    }
}

/// One node hears the member, and the others reach it only through that node.
#[test]
fn a_member_that_few_nodes_hear_does_not_come_and_go() {
    for nodes in [8, 30] {
        let mut world = cluster(config(100), nodes, Voters::None, 1);
        let lonely = nodes - 1;
        let hears = |host: &usize| {
            node(&world, *host)
                .member(&world.hosts[lonely].id)
                .is_some_and(|member| member.link.is_some())
        };
        let listener = (0..lonely).find(hears).expect("it has an observer");
        world.network.rules.push((
            0,
            Rule::OneWay(vec![lonely], (0..lonely).filter(|&host| host != listener).collect()),
        ));
        world.run_for(Duration::from_secs(20));
        let said = events(&mut world, 30 * SECOND);
        let changes =
            said.iter().filter(|(_, event)| matches!(event, Event::Unreachable { .. })).count();
        assert_eq!(changes, 0, "{nodes} nodes");
    }
}

#[test]
fn nodes_whose_pools_stay_wrong_are_caught() {
    let mut scenario = Scenario::calm(1, 30, 100).with(50, 51, Fault::Kill(10));
    scenario.full_mesh_max = 8;
    let keeps_findings_to_itself = |world: &mut World| {
        let drop_reports = |_, _: &mut _, items: &mut Vec<Item>| {
            items.retain(|item| {
                !matches!(item, Item::Opinions(_) | Item::Extension(Extension::Reachability(_)))
            });
        };
        world.mutants.tamper = Some(forge(&world.config.clone(), drop_reports));
    };
    // Probes to a crashed process are answered in its name, so no check ever fails.
    let answers_for_the_dead = |world: &mut World| world.mutants.answers_for_dead = true;
    crate::support::all_caught(&[
        (&scenario, &keeps_findings_to_itself, &["L5"], "keeps its findings to itself"),
        (&scenario, &answers_for_the_dead, &["L5"], "answers for the dead"),
    ]);
}

/// Every 2.5 s, which is three intervals, the oldest of eight nodes is killed and a new one joins
/// through the three newest, which are the last to hear of a kill.
#[test]
fn killed_members_leave_every_pool_in_time_in_the_economy_profile() {
    for seed in seed_range(0, 3) {
        let mut world = cluster(config(800).economy(), 8, Voters::None, seed);
        world.run_for(Duration::from_secs(45));
        world.driver.refreshes_seeds = false;
        let (mut killed_at, mut longest) = (Vec::new(), 0);
        for victim in 0..24 {
            world.kill(victim);
            killed_at.push(world.now);
            let newest = world.hosts.iter().rev().take(3).map(|host| host.addr).collect();
            let new = add_node(&mut world);
            world.command(new, |node, now| {
                node.set_seeds(now, newest);
                true
            });
            for _ in 0..50 {
                world.run_for(Duration::from_millis(50));
                for host in running(&world) {
                    let pool = pool(&world.hosts[host]);
                    for (dead, at) in world.hosts.iter().zip(&killed_at) {
                        if pool.contains(&dead.id) {
                            longest = longest.max(world.now - at);
                        }
                    }
                }
            }
        }
        println!("seed {seed}: offered for {} ms", longest / MS);
        // The pool's hold time takes the other 500 ms of the 3 s.
        assert!(longest <= 2_500 * MS, "seed {seed}: {} ms", longest / MS);
    }
}
