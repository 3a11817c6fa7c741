//! How soon all survivors know of a crash, what failure detection costs in an idle cluster, and how
//! often it is wrong.
//!
//! Twenty nodes, five of them voters, on virtual time: the figures depend on the code and the seed
//! alone.
//!
//! - `NOTICE=100,400,economy`: these settings, by their intervals in milliseconds.
//! - `NOTICE_KILLS=n`: how many kills, each in a cluster of its own.
//! - `NOTICE_MINUTES=n`: how many minutes each kind of link fault lasts.

use std::time::Duration;

use gossip::{Event, Opinion, Verdict};
use gossip_sim::network::Rule;
use gossip_sim::run::env;
use gossip_sim::world::{Step, World, config};
use gossip_sim::{MS, Nanos, SECOND};

const HOSTS: usize = 20;
/// IP and UDP.
const HEADERS: u64 = 28;

/// A setting's name and interval.
#[derive(Debug, Clone)]
struct Setting {
    name: String,
    interval_ms: u64,
}

#[derive(Debug)]
struct Noticed {
    setting: Setting,
    bytes: f64,
    datagrams: f64,
    /// From the crash until the first survivor knew, and until the last one did, in order.
    first: Vec<f64>,
    all: Vec<f64>,
}

impl Setting {
    fn named(name: &str) -> Self {
        let interval_ms = if name == "economy" {
            800
        } else {
            name.parse().expect("an interval in milliseconds")
        };
        Self { name: name.into(), interval_ms }
    }

    /// A cluster whose nodes have known each other for a hundred intervals, and for twenty seconds
    /// at least.
    fn cluster(&self, seed: u64) -> World {
        let voters = (0..5).map(|n| format!("n{n}"));
        let config = config(self.interval_ms).full_mesh_max(16).voters(voters);
        let config = if self.name == "economy" { config.economy() } else { config };
        let mut world = World::new(config.build().expect("valid"), HOSTS, seed);
        world.driver.defers_reads = true;
        world.give_disks();
        world.start_all();
        world.run_for(Duration::from_millis((100 * self.interval_ms).max(20_000)));
        world
    }

    fn measure(&self, kills: u64) -> Noticed {
        let mut world = self.cluster(1);
        let before = world.network.stats;
        world.run_for(Duration::from_secs(60));
        let spent = |before: u64, after: u64| (after - before) as f64 / 60.0 / HOSTS as f64;
        let datagrams = spent(before.datagrams, world.network.stats.datagrams);
        let bytes = spent(before.bytes, world.network.stats.bytes) + datagrams * HEADERS as f64;
        let (mut first, mut all) = (Vec::new(), Vec::new());
        for kill in 0..kills {
            let (one, last) = self.kill(2 + kill);
            first.push(one);
            all.push(last);
        }
        first.sort_by(f64::total_cmp);
        all.sort_by(f64::total_cmp);
        Noticed { setting: self.clone(), bytes, datagrams, first, all }
    }

    /// Kills one node. Returns after how many seconds the first survivor knew, and the last one.
    fn kill(&self, seed: u64) -> (f64, f64) {
        let mut world = self.cluster(seed);
        let skew = world.rng.between(0, self.interval_ms * MS);
        world.run_for(Duration::from_nanos(skew));
        let target = world.rng.index(HOSTS);
        let (killed, name) = (world.now, world.hosts[target].id.clone());
        world.crash(target);
        let mut known = [None; HOSTS];
        known[target] = Some(killed);
        while known.contains(&None) {
            let Some(step) = world.step(killed + 60 * SECOND) else {
                panic!("after a minute, not all know")
            };
            let Step::Host(host, events) = step else { continue };
            // A decision may arrive before the opinions that led to it.
            let tells = |event: &Event| match event {
                Event::Opinion { target, opinion: Opinion::Suspect, .. } => *target == name,
                Event::Verdict {
                    id,
                    verdict: Verdict::Suspended { .. } | Verdict::Dead { .. },
                    ..
                } => *id == name,
                _ => false,
            };
            if events.iter().any(tells) {
                known[host].get_or_insert(world.now);
            }
        }
        let after = |at: Nanos| (at - killed) as f64 / 1e9;
        let times = (0..HOSTS).filter(|&host| host != target).filter_map(|host| known[host]);
        (times.clone().min().map_or(0.0, after), times.max().map_or(0.0, after))
    }

    /// How often nodes suspect a healthy one in a minute of bad links, on average, and how many
    /// healthy nodes were declared dead.
    fn mistakes(&self, rule: &Rule, minutes: u64) -> (f64, usize) {
        let (mut mistakes, mut dead) = (0, 0);
        for minute in 0..minutes {
            let mut world = self.cluster(1_000 + minute);
            world.network.rules.push((0, rule.clone()));
            let until = world.now + 60 * SECOND;
            while let Some(step) = world.step(until) {
                let Step::Host(host, events) = step else { continue };
                let own = |event: &&Event| {
                    matches!(event, Event::Opinion { observer, opinion: Opinion::Suspect, .. }
                        if *observer == world.hosts[host].id)
                };
                mistakes += events.iter().filter(own).count();
            }
            dead += world.view(0).map_or(0, |view| view.gone.len());
        }
        (mistakes as f64 / minutes.max(1) as f64, dead)
    }
}

/// The kinds of bad links.
fn bad() -> [(&'static str, Rule); 8] {
    [
        ("10 % lost", Rule::Loss(0.1)),
        ("30 % lost", Rule::Loss(0.3)),
        ("20 % lost in bursts of 0.8 s", Rule::LongBursts { share: 0.2, slots: 8.0 }),
        ("20 % lost in bursts of eight datagrams", Rule::Runs { share: 0.2, length: 8.0 }),
        ("delay jumps by 200 ms", Rule::Late(200 * MS)),
        ("delay jumps by 400 ms", Rule::Late(400 * MS)),
        ("overtaking", Rule::Jitter(50 * MS)),
        ("two datagrams in three take 250 ms", Rule::Overtaken(250 * MS)),
    ]
}

#[test]
fn detection_times() {
    let settings = std::env::var("NOTICE").unwrap_or_else(|_| "economy".into());
    let (kills, minutes) = (env("NOTICE_KILLS", 3), env("NOTICE_MINUTES", 0));
    for name in settings.split(',') {
        let setting = Setting::named(name);
        let noticed = setting.measure(kills);
        let middle = |times: &[f64]| times[times.len() / 2];
        let worst = noticed.all[noticed.all.len() - 1];
        println!(
            "{:>8}: {:5.2} kB/s, {:5.1} datagrams/s; first knows after {:.3} s, all after {:.3} \
             s, {worst:.3} s at worst",
            noticed.setting.name,
            noticed.bytes / 1e3,
            noticed.datagrams,
            middle(&noticed.first),
            middle(&noticed.all),
        );
        if name == "economy" {
            assert!(noticed.bytes <= 1_000.0 && worst <= 1.0, "{noticed:?}");
        }
        for (what, rule) in bad().iter().filter(|_| minutes > 0) {
            let (mistakes, dead) = setting.mistakes(rule, minutes);
            println!("{:>8}  {what}: {mistakes:.1} false suspicions a minute, {dead} dead", "");
            assert_eq!(dead, 0, "no healthy node is removed");
        }
    }
}

/// Some heartbeats stay punctual, so no observer considers itself cut off. Judged one by one, the
/// others cause forty suspicions.
#[test]
fn neighbours_that_are_late_together_are_seldom_suspected() {
    let (mistakes, dead) = Setting::named("100").mistakes(&Rule::Overtaken(250 * MS), 3);
    assert!(mistakes <= 15.0 && dead == 0, "{mistakes} false suspicions a minute, {dead} dead");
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
