//! How soon a crash is detected, at what cost, and how often a healthy node is suspected.

use std::time::Duration;

use gossip::Opinion;
use gossip_sim::MS;
use gossip_sim::network::Rule;
use gossip_sim::scenarios::detection::{Setting, bad_links};
use gossip_sim::world::{World, config};

use crate::support::run_under;

#[test]
fn a_crash_is_known_in_time_and_idle_traffic_is_low_in_both_profiles() {
    for setting in [Setting::Interval(100), Setting::Economy] {
        assert_eq!(setting.measure(3).check(), Ok(()));
    }
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn no_kind_of_bad_link_gets_a_healthy_node_evicted() {
    for setting in [Setting::Interval(100), Setting::Economy] {
        for (what, rule) in bad_links() {
            let (_, dead) = setting.mistakes(&rule, 1);
            assert_eq!(dead, 0, "{setting}, {what}");
        }
    }
}

/// Some heartbeats stay punctual, so no observer considers itself cut off. Judged one by one, the
/// others cause forty suspicions.
#[test]
fn neighbours_that_are_late_together_are_seldom_suspected() {
    let (mistakes, dead) = Setting::Interval(100).mistakes(&Rule::Overtaken(250 * MS), 3);
    assert!(mistakes <= 15.0 && dead == 0, "{mistakes} false suspicions a minute, {dead} dead");
}

/// The first late neighbour excuses the next ones. Without that, there are dozens of suspicions.
#[test]
fn a_jump_of_all_delays_causes_no_suspicion() {
    assert_eq!(Setting::Interval(100).mistakes(&Rule::Late(400 * MS), 2), (0.0, 0));
}

/// With probes that are a sixteenth of its interval apart, there are over two in a minute.
#[test]
fn the_economy_profile_probes_quickly_when_loss_begins() {
    let (mistakes, _) = Setting::Economy.mistakes(&Rule::Loss(0.3), 10);
    assert!(mistakes <= 0.5, "{mistakes} false suspicions a minute");
}

#[test]
fn a_suspicion_ends_after_a_short_outage_without_waiting_for_a_rare_heartbeat() {
    const MEMBER: usize = 7;
    let is_suspected = |world: &World| {
        let nodes = world.hosts.iter().flat_map(|host| &host.node);
        let mut opinions = nodes.filter_map(|node| node.member(&world.hosts[MEMBER].id)?.opinion);
        opinions.any(|opinion| opinion == Opinion::Suspect)
    };
    let mut cluster = Setting::Economy.cluster(1);
    let mut noticed = 0;
    for phase in 0..16 {
        cluster.run_for(Duration::from_millis(50));
        let mut world = cluster.clone();
        run_under(&mut world, Rule::Partition(vec![MEMBER]), Duration::from_millis(500));
        noticed += u32::from(is_suspected(&world));
        world.run_for(Duration::from_millis(300));
        assert!(!is_suspected(&world), "phase {phase}");
    }
    assert!(noticed > 0);
}

/// n0 never hears n1, and for a while no node does. Afterwards only replies to indirect probes can
/// end n0's suspicion.
#[test]
fn a_suspicion_ends_soon_after_others_reach_the_node_again() {
    for seed in 1..=8 {
        let mut world = World::new(config(100).build().expect("valid"), 6, seed);
        world.start_all();
        world.run_for(Duration::from_secs(20));
        let opinion = |world: &World| {
            let mut members = world.hosts[0].node.as_ref()?.members();
            members.find(|member| member.record.identity.id == world.hosts[1].id)?.opinion
        };
        world
            .network
            .rules
            .extend([(0, Rule::OneWay(vec![1], vec![0])), (1, Rule::Partition(vec![1]))]);
        world.run_for(Duration::from_millis(1_000 + 50 * seed));
        assert_eq!(opinion(&world), Some(Opinion::Suspect), "seed {seed}");
        world.network.rules.pop();
        world.run_for(Duration::from_millis(500));
        assert_eq!(opinion(&world), Some(Opinion::Unsure), "seed {seed}");
    }
}
