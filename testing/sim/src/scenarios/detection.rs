//! How soon all survivors know of a crash, what failure detection costs in an idle cluster, and how
//! often it is wrong. The cluster has twenty nodes, five of them voters.

use std::fmt;
use std::time::Duration;

use gossip::{Event, Opinion, Verdict};

use crate::network::Rule;
use crate::world::{Step, World, config};
use crate::{MS, Nanos, SECOND};

use super::require;
use crate::traffic::HEADERS;

const HOSTS: usize = 20;

/// How often heartbeats are sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Setting {
    /// The default profile with this interval, in milliseconds.
    Interval(u64),
    Economy,
}

/// What a node sends in a second while it is idle, and how soon a crash is known.
#[derive(Debug)]
pub struct Detection {
    setting: Setting,
    bytes: f64,
    datagrams: f64,
    /// From the crash until the first survivor knew, and until the last one did, in order.
    first: Vec<f64>,
    all: Vec<f64>,
}

impl Setting {
    fn interval_ms(&self) -> u64 {
        match *self {
            Self::Interval(interval_ms) => interval_ms,
            Self::Economy => 800,
        }
    }

    /// A cluster whose nodes have known each other for a hundred intervals, and for twenty seconds
    /// at least.
    pub fn cluster(&self, seed: u64) -> World {
        let voters = (0..5).map(|n| format!("n{n}"));
        let config = config(self.interval_ms()).full_mesh_max(16).voters(voters);
        let config = if *self == Self::Economy { config.economy() } else { config };
        let mut world = World::new(config.build().expect("valid"), HOSTS, seed);
        world.driver.defers_reads = true;
        world.give_disks();
        world.start_all();
        world.run_for(Duration::from_millis((100 * self.interval_ms()).max(20_000)));
        world
    }

    /// Crashes a node in each of `kills` clusters.
    pub fn measure(&self, kills: u64) -> Detection {
        let mut world = self.cluster(1);
        let before = world.network.stats;
        world.run_for(Duration::from_mins(1));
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
        Detection { setting: *self, bytes, datagrams, first, all }
    }

    /// Kills one node. Returns after how many seconds the first survivor knew, and the last one.
    fn kill(&self, seed: u64) -> (f64, f64) {
        let mut world = self.cluster(seed);
        let skew = world.rng.between(0, self.interval_ms() * MS);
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
    pub fn mistakes(&self, rule: &Rule, minutes: u64) -> (f64, usize) {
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
            dead += world.view(0).map_or(0, |view| view.tombstones.len());
        }
        (mistakes as f64 / minutes.max(1) as f64, dead)
    }
}

/// The kinds of bad links.
pub fn bad_links() -> [(&'static str, Rule); 8] {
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

impl Detection {
    fn worst(&self) -> f64 {
        self.all[self.all.len() - 1]
    }

    /// Checks the bounds of the default and the economy profile. Other intervals have none.
    pub fn check(&self) -> Result<(), String> {
        let (bytes_max, seconds_max) = match self.setting {
            Setting::Interval(100) => (4_000.0, 0.35),
            Setting::Interval(_) => return Ok(()),
            Setting::Economy => (1_000.0, 1.0),
        };
        require(self.bytes <= bytes_max, "an idle node sends too much", self)?;
        require(self.worst() <= seconds_max, "a crash is known too late", self)
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Interval(interval_ms) => interval_ms.fmt(f),
            Self::Economy => f.pad("economy"),
        }
    }
}

impl fmt::Display for Detection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let median = |times: &[f64]| times[times.len() / 2];
        write!(
            f,
            "{:>8}: {:5.2} kB/s, {:5.1} datagrams/s; first knows after {:.3} s, all after {:.3} \
             s, {:.3} s at worst",
            self.setting,
            self.bytes / 1e3,
            self.datagrams,
            median(&self.first),
            median(&self.all),
            self.worst(),
        )
    }
}
