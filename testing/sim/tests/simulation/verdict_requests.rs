//! Requests for a verdict on an incarnation that the voters do not list (D8).

use std::time::Duration;

use gossip::core::mutant::Mutant;
use gossip::core::quorum::Subject;
use gossip::wire::Item;
use gossip::{Incarnation, NodeId};
use gossip_sim::mutants::forge;
use gossip_sim::network::Rule;
use gossip_sim::world::World;

use crate::support::{default_cluster, newest_view};

const WORKER: usize = 4;

/// Repeats a request as the driver does, but whatever the host knows of the member.
fn request(world: &mut World, host: usize, subject: &Subject, seconds: u32) {
    for _ in 0..seconds {
        let now = world.hosts[host].now(world.now);
        world.hosts[host].node.as_mut().expect("it runs").request_verdict(now, subject);
        world.drain(host);
        world.run_for(Duration::from_secs(1));
    }
}

fn above_the_worker(world: &World) -> Subject {
    let identity = world.hosts[WORKER].node.as_ref().expect("it runs").identity();
    Subject { id: identity.id.clone(), incarnation: Incarnation::new(1_000).expect("valid") }
}

#[test]
fn an_unknown_name_gets_a_verdict_in_a_cluster_of_any_size() {
    for (hosts, voters, asker) in [(3, 1, 0), (5, 3, 2), (5, 3, WORKER), (40, 3, 20)] {
        let mut world = default_cluster(hosts, voters, 1);
        let id = NodeId::new("unknown").expect("a name");
        let subject = Subject { id, incarnation: Incarnation::FIRST };
        request(&mut world, asker, &subject, 4);
        assert!(newest_view(&world).departed().eq([&subject.id]), "{hosts} hosts, n{asker} asks");
    }
}

#[test]
fn voters_ignore_a_request_about_a_name_that_they_list() {
    let mut world = default_cluster(5, 3, 1);
    let (subject, before) = (above_the_worker(&world), newest_view(&world).epoch);
    request(&mut world, 3, &subject, 10);
    assert_eq!(newest_view(&world).epoch, before);
}

/// Asks a restarted voter that cannot meet the worker, so that only the other two can protect it.
/// Returns whether the worker has survived.
fn survives_a_wrong_number(hosts: usize) -> bool {
    let mut world = default_cluster(hosts, 3, 1);
    let subject = above_the_worker(&world);
    let worker = subject.id.clone();
    world.mutants.tamper = Some(forge(&world.config, move |_, _, items| {
        items.retain(|it| !matches!(it, Item::Record(record) if record.identity.id == worker));
    }));
    world.network.rules.push((0, Rule::OneWay(vec![WORKER], vec![0])));
    world.crash(0);
    world.start(0, 2);
    world.drain(0);
    request(&mut world, 0, &subject, 10);
    assert!(world.hosts[0].node.as_ref().expect("it runs").member(&subject.id).is_none());
    newest_view(&world).is_good(&subject.id, Incarnation::FIRST)
}

#[test]
fn a_voter_that_hears_an_earlier_incarnation_does_not_suspect_a_later_one() {
    for hosts in [5, 40] {
        assert!(survives_a_wrong_number(hosts), "{hosts} hosts");
        assert!(!Mutant::IgnoresEarlierIncarnations.during(|| survives_a_wrong_number(hosts)));
    }
}
