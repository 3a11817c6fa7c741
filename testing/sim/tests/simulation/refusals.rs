//! ICMP "port unreachable": a killed process is suspected at once, and a firewall or a forger costs
//! nothing that silence would not.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gossip::lease::{LeaseName, LeaseState};
use gossip::{Event, Opinion, Verdict};
use gossip_sim::invariants::membership::suspicions_are_withdrawn;
use gossip_sim::network::Rule;
use gossip_sim::scenarios::refusals::{Kills, cluster, events, refusal_reported_at};
use gossip_sim::world::{World, config};
use gossip_sim::{MS, Nanos, SECOND};

fn suspicions(events: &[(Nanos, usize, Event)]) -> usize {
    events
        .iter()
        .filter(|(.., event)| matches!(event, Event::Opinion { opinion: Opinion::Suspect, .. }))
        .count()
}

fn total(world: &World, count: impl Fn(gossip::metrics::Counters) -> u64) -> u64 {
    world
        .hosts
        .iter()
        .filter_map(|host| host.node.as_ref())
        .map(|node| count(node.counters()))
        .sum()
}

/// Four of these kills fall within ten intervals. If they counted as a mass failure, the later ones
/// would spread more slowly.
#[test]
fn processes_that_are_killed_and_restarted_in_turn_are_each_known_at_once() {
    let mut world = cluster(config(800).economy(), 20, 1);
    for victim in 10..18 {
        world.kill(victim);
        let reported_at = refusal_reported_at(&events(&mut world, 900 * MS), victim);
        let spread = reported_at
            .values()
            .max()
            .zip(reported_at.values().min())
            .map(|(last, first)| last - first);
        assert!(reported_at.len() == 19 && spread <= Some(30 * MS), "n{victim}: {reported_at:?}");
        world.start(victim, 1_000);
        world.drain(victim);
        world.run_for(Duration::from_millis(1_500));
    }
}

#[test]
fn all_know_of_a_killed_process_within_a_fraction_of_the_time_that_silence_takes() {
    for kills in Kills::measure(30) {
        assert_eq!(kills.check(), Ok(()));
    }
}

#[test]
fn a_node_with_no_relay_to_ask_relies_on_its_own_probe() {
    let mut world = cluster(config(100), 2, 1);
    world.kill(1);
    assert!(refusal_reported_at(&events(&mut world, 110 * MS), 1).contains_key(&0));
}

#[test]
fn refusals_can_be_turned_off() {
    let mut world = cluster(config(100).icmp(false), 5, 1);
    world.kill(4);
    let events = events(&mut world, SECOND);
    assert!(refusal_reported_at(&events, 4).is_empty() && suspicions(&events) > 0, "{events:?}");
}

/// How long after `end` has stopped host 5 some node declares it dead.
fn time_to_eviction(healthy: &World, end: fn(&mut World, usize)) -> Nanos {
    let mut world = healthy.clone();
    end(&mut world, 5);
    let dead = |event: &Event| {
        matches!(
            event, Event::Verdict { id, verdict: Verdict::Dead { .. }, .. } if id.as_str() == "n5"
        )
    };
    events(&mut world, 6 * SECOND).iter().find(|(.., event)| dead(event)).expect("it is evicted").0
}

#[test]
fn a_killed_process_is_evicted_neither_sooner_nor_later_than_a_silent_host() {
    for hosts in [6, 20] {
        let healthy = cluster(config(100), hosts, 1);
        let [killed, silent] =
            [World::kill, World::crash].map(|end| time_to_eviction(&healthy, end));
        // The lease length counts from the last heartbeat, which came up to an interval before the
        // end.
        assert!(
            killed >= 900 * MS && killed.abs_diff(silent) <= 150 * MS,
            "{hosts}: {killed} and {silent} ns"
        );
    }
}

/// The detectors have learnt to expect long silences. A soak test drew these faults.
#[test]
fn after_outages_and_loss_only_a_silent_host_is_evicted_late() {
    let mut healthy = cluster(config(100), 9, 1);
    for (rule, seconds) in
        [(Rule::LongBursts { share: 0.2, slots: 8.0 }, 16), (Rule::Loss(0.34), 8)]
    {
        healthy.network.rules = vec![(0, rule)];
        healthy.run_for(Duration::from_secs(seconds));
    }
    healthy.network.rules.clear();
    // `silence_max` is five seconds. An eviction is late from two on.
    for (rest, expected) in [(12, 2 * SECOND..5_500 * MS), (108, 900 * MS..2 * SECOND)] {
        healthy.run_for(Duration::from_secs(rest));
        let [killed, silent] =
            [World::kill, World::crash].map(|end| time_to_eviction(&healthy, end));
        println!(
            "after {rest} s more: evicted after {} ms if killed, {} ms if silent",
            killed / MS,
            silent / MS
        );
        assert!(
            expected.contains(&silent) && (900 * MS..1_500 * MS).contains(&killed),
            "{killed} and {silent} ns"
        );
    }
}

#[test]
fn an_overload_does_not_delay_the_eviction_of_a_killed_process() {
    let mut world = cluster(config(100), 20, 1);
    world.run_for(Duration::from_secs(15));
    world.network.rules.push((0, Rule::Loss(0.35)));
    world.run_for(Duration::from_secs(7));
    world.network.rules.clear();
    world.run_for(Duration::from_secs(2));
    assert!(world.hosts[0].node.as_ref().expect("runs").is_overloaded());
    let killed = time_to_eviction(&world, World::kill);
    assert!((900 * MS..1_600 * MS).contains(&killed), "{killed} ns");
}

#[test]
fn a_node_that_others_reach_is_not_suspected_and_its_refusals_are_then_ignored() {
    for seed in 0..4 {
        let mut world = cluster(config(100), 6, seed);
        // Any three relays include one that reaches n5.
        world.network.rules.push((0, Rule::Reject(vec![0, 1, 2], vec![5])));
        let events = events(&mut world, 2 * SECOND);
        assert_eq!(refusal_reported_at(&events, 5), BTreeMap::new(), "seed {seed}");
        assert_eq!(total(&world, |counters| counters.refusals_wrong), 3, "one check on each link");
    }
}

#[test]
fn forged_refusals_cause_no_suspicion_that_outlasts_a_round_trip_and_none_later() {
    let mut world = cluster(config(100), 6, 1);
    world.network.rules.push((0, Rule::ForgedRefusals(1.0)));
    let first = events(&mut world, SECOND);
    let doubts =
        |event: &Event| matches!(event, Event::Verdict { verdict: Verdict::Suspended { .. }, .. });
    assert!(!first.iter().any(|(.., event)| doubts(event)));
    let members = world.hosts.iter().flat_map(|host| host.node.as_ref().expect("runs").members());
    assert!(members.into_iter().all(|member| member.accusers == 0));
    // That is longer than refusals are ignored at first.
    assert_eq!(suspicions(&events(&mut world, 12 * SECOND)), 0);
    assert_eq!(total(&world, |counters| counters.refusals_wrong), 6 * 5);

    // Once the forger has gone, refusals count again.
    world.network.rules.clear();
    world.run_for(Duration::from_secs(11));
    world.kill(5);
    assert_eq!(refusal_reported_at(&events(&mut world, 120 * MS), 5).len(), 5);
}

#[test]
fn a_process_that_has_announced_a_pause_may_close_its_port() {
    let mut world = cluster(config(100), 6, 1);
    let now = world.hosts[5].now(world.now);
    world.hosts[5]
        .node
        .as_mut()
        .expect("runs")
        .announce_pause(now, Duration::from_secs(2))
        .expect("runs");
    world.drain(5);
    world.kill(5);
    assert_eq!(suspicions(&events(&mut world, SECOND)), 0);
    assert!(total(&world, |counters| counters.refusals) > 0);
}

/// The same outage twice from the same state: once the firewall drops datagrams, and once it
/// rejects them.
#[test]
fn a_rejecting_firewall_costs_a_holder_nothing_that_a_dropping_one_would_not() {
    let (lease, holder, others) =
        (LeaseName::new("lock").expect("a name"), vec![5], Vec::from_iter(0..5));
    let mut healthy = cluster(config(100), 6, 1);
    let now = healthy.hosts[5].now(healthy.now);
    healthy.hosts[5].node.as_mut().expect("runs").acquire(now, &lease).expect("runs");
    healthy.drain(5);
    healthy.run_for(Duration::from_secs(1));
    let (inbound, outbound) = ((others.clone(), holder.clone()), (holder, others));
    let (mut outcomes, mut suspected) = (BTreeSet::new(), false);
    for ways in [vec![inbound.clone()], vec![outbound.clone()], vec![inbound, outbound]] {
        for length_ms in [30, 120, 300, 500, 1_500] {
            let [dropped, rejected] = [Rule::OneWay, Rule::Reject].map(|rule| {
                let mut world = healthy.clone();
                world
                    .network
                    .rules
                    .extend(ways.iter().map(|(from, to)| (0, rule(from.clone(), to.clone()))));
                let mut seen = events(&mut world, length_ms * MS);
                world.network.rules.clear();
                seen.extend(events(&mut world, 1_500 * MS));
                suspected |= !refusal_reported_at(&seen, 5).is_empty();
                let any = |wanted: fn(&Event) -> bool| seen.iter().any(|(.., event)| wanted(event));
                [
                    any(|event| {
                        matches!(event, Event::Verdict { verdict: Verdict::Suspended { .. }, .. })
                    }),
                    any(|event| {
                        matches!(
                            event,
                            Event::Lease { state: LeaseState::Expired | LeaseState::Lost, .. }
                        )
                    }),
                ]
            });
            assert!(
                rejected[0] <= dropped[0] && rejected[1] <= dropped[1],
                "{ways:?} for {length_ms} ms"
            );
            outcomes.insert(rejected);
        }
    }
    assert!(
        suspected && outcomes.contains(&[false, false]) && outcomes.contains(&[true, true]),
        "{outcomes:?}"
    );
}

/// Puts a lease holder behind a firewall that rejects all its traffic, and removes the firewall
/// after each of these lengths. Returns the world two seconds later, and the holder's events since
/// the removal.
fn rejected_holder(lengths_ms: impl Iterator<Item = Nanos>) -> Vec<(Nanos, World, Vec<Event>)> {
    let (holder, others) = (vec![19], Vec::from_iter(0..19));
    let mut world = cluster(config(100).full_mesh_max(16), 20, 1);
    let (lease, now) = (LeaseName::new("lock").expect("a name"), world.hosts[19].now(world.now));
    world.hosts[19].node.as_mut().expect("runs").acquire(now, &lease).expect("runs");
    world.drain(19);
    world.run_for(Duration::from_secs(1));
    let rules = [Rule::Reject(holder.clone(), others.clone()), Rule::Reject(others, holder)];
    world.network.rules.extend(rules.map(|rule| (0, rule)));
    let began = world.now;
    let healed = |length_ms| {
        world.run_for(Duration::from_nanos(began + length_ms * MS - world.now));
        let mut world = world.clone();
        world.network.rules.clear();
        let seen = events(&mut world, 2 * SECOND).into_iter().filter(|(_, host, _)| *host == 19);
        (length_ms, world, seen.map(|(.., event)| event).collect())
    };
    lengths_ms.map(healed).collect()
}

/// The holder's reachability checks end at about the time when the firewall is removed.
#[test]
fn probes_that_were_lost_while_a_node_was_cut_off_do_not_count_once_it_is_back() {
    let mut marked = false;
    for (length_ms, world, seen) in rejected_holder((700..1_300).step_by(20)) {
        let is_contact = |event: &Event| match event {
            Event::Opinion { observer, opinion: Opinion::Trust, .. } => observer.as_str() == "n19",
            event => matches!(event, Event::Reachable { .. }),
        };
        let mut later = seen.iter().skip_while(|event| !is_contact(event));
        let wrong = later.find(|event| matches!(event, Event::Unreachable { .. }));
        assert!(wrong.is_none(), "after {length_ms} ms: {wrong:?}");
        assert_eq!(suspicions_are_withdrawn(&world), Ok(()), "after {length_ms} ms");
        marked |= seen.iter().any(|event| matches!(event, Event::Reachable { .. }));
    }
    assert!(marked, "no outage was long enough for a check to fail");
}

#[test]
fn refusals_add_little_traffic_when_a_third_of_the_nodes_are_killed_at_once() {
    let healthy = cluster(config(100), 36, 1);
    let [killed, silent] = [World::kill, World::crash].map(|end| {
        let mut world = healthy.clone();
        (24..36).for_each(|victim| end(&mut world, victim));
        world.run_for(Duration::from_secs(2));
        world.network.stats.datagrams - healthy.network.stats.datagrams
    });
    println!("datagrams in two seconds: {killed} if killed, {silent} if silent");
    assert!(killed <= silent * 5 / 4, "{killed} and {silent}");
}
