//! Random faults of pods, network and store.

use std::time::Duration;

use gossip_sim::network::Rule;
use gossip_sim::pods::Pods;
use gossip_sim::pods::store::{Access, Store};
use gossip_sim::rng::Rng;
use gossip_sim::seeds::{first_seed, seed_count};
use gossip_sim::{MS, SECOND};

use super::{GRACE, defaults, with_grace};

const HOSTS: usize = 7;

/// Only this host is ever misconfigured.
const ODD_ONE: usize = HOSTS - 1;

/// A pod's container restarts, with or without its exit file.
fn restart(pods: &mut Pods, host: usize, rng: &mut Rng) {
    let notice = pods.kill_agent(host).filter(|_| rng.chance(0.5));
    pods.world.hosts[host].leaving = false;
    pods.world.own_configs.insert(host, with_grace(GRACE + rng.between(0, 2) * 5 * SECOND));
    pods.world.hosts[host].has_store = true;
    pods.misconfigured.remove(&host);
    match notice {
        Some(notice) => pods.start_after(host, &notice),
        None => pods.start(host),
    }
}

/// A member starts with another engine, another store or key, or another grace period and lease
/// length. It has seeds.
fn misconfigure(pods: &mut Pods, rng: &mut Rng) {
    pods.world.crash(ODD_ONE);
    let (mistake, mut config) = (rng.index(3), defaults().store_grace(Duration::from_nanos(GRACE)));
    pods.world.hosts[ODD_ONE].leaving = false;
    pods.world.hosts[ODD_ONE].has_store = mistake != 0;
    pods.misconfigured.clear();
    match mistake {
        0 => config = config.voters(["n6"]),
        1 => _ = pods.misconfigured.insert(ODD_ONE),
        _ => config = config.lease(Duration::from_secs(2)).store_grace(Duration::from_secs(25)),
    }
    pods.world.own_configs.insert(ODD_ONE, config.build().expect("valid"));
    pods.start(ODD_ONE);
    pods.give_seeds(ODD_ONE);
}

fn inject(pods: &mut Pods, rng: &mut Rng) {
    let host = rng.index(HOSTS);
    let access = [Access::Full, Access::ReadOnly, Access::Refused, Access::Silent][rng.index(4)];
    let runs = pods.world.hosts[host].is_up() && !pods.world.hosts[host].paused;
    match rng.index(17) {
        0 => pods.world.crash(host),
        1 => rng.side(HOSTS).into_iter().for_each(|host| pods.world.crash(host)),
        2..=4 => restart(pods, host, rng),
        5 if runs => pods.leave(host),
        6 => pods.world.pause(host),
        7 => pods.world.network.rules.push((0, Rule::Partition(rng.side(HOSTS)))),
        8 => pods.world.network.rules.push((0, Rule::OneWay(rng.side(HOSTS), rng.side(HOSTS)))),
        9 => pods.access.extend(rng.side(HOSTS).into_iter().map(|host| (host, access))),
        10 => pods.store.access = access,
        11 => (pods.store.loses_replies, pods.store.serves_late) = (0.2, 0.1),
        12 => pods.store.delay = (MS, rng.between(2, 2_000) * MS),
        13 | 14 => misconfigure(pods, rng),
        _ => repair(pods),
    }
}

fn repair(pods: &mut Pods) {
    pods.world.network.rules.clear();
    pods.access.clear();
    pods.store = Store { content: std::mem::take(&mut pods.store.content), ..Store::default() };
    (0..HOSTS).for_each(|host| pods.unpause(host));
}

#[test]
fn random_faults_break_no_invariant_and_the_cluster_recovers() {
    let (first, mut takeovers) = (first_seed(0), 0);
    for seed in first..first + seed_count(10) {
        let (mut pods, mut rng) = (Pods::new(with_grace(GRACE), HOSTS, seed), Rng::new(seed));
        for host in &mut pods.world.hosts {
            // Both clocks are at one end of the drift that the model allows.
            let ppm = if rng.chance(0.5) { 990.0 } else { -990.0 };
            host.clock.set_rate(0, ppm);
            host.raw.set_rate(0, ppm);
        }
        (0..=rng.index(HOSTS)).for_each(|host| pods.start(host));
        for _ in 0..20 {
            let longest = if rng.chance(0.25) { 2 * GRACE } else { 2 * SECOND };
            pods.run_for(rng.between(0, longest));
            inject(&mut pods, &mut rng);
        }
        repair(&mut pods);
        // It may have founded a cluster of its own, which it never leaves.
        restart(&mut pods, ODD_ONE, &mut rng);
        for host in 0..3 {
            if !pods.world.hosts[host].is_up() || pods.world.hosts[host].leaving {
                restart(&mut pods, host, &mut rng);
            }
        }
        let has_recovered = |pods: &Pods| {
            let view = pods.store.content.record().and_then(|record| record.view);
            let follows = |node: &gossip::core::Node| {
                node.is_stopped() || node.quorum().view() == view.as_ref()
            };
            let all_follow = pods.world.hosts.iter().flat_map(|host| &host.node).all(follows);
            pods.holder().is_some() && pods.voters().len() >= 3 && all_follow
        };
        let recovered = pods.run_until(60 * SECOND, has_recovered);
        assert_eq!((pods.violation.clone(), recovered.is_some()), (None, true), "seed {seed}");
        takeovers += pods.takeovers - 1;
    }
    assert!(takeovers > 0, "the schedules must lead to takeovers");
    println!("{takeovers} takeovers");
}
