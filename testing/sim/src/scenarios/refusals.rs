//! How soon all nodes know of a killed process, whose host refuses their datagrams.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use gossip::member::SuspicionReason;
use gossip::{ConfigBuilder, Event};

use crate::world::{Step, World, config};
use crate::{MS, Nanos};

use super::require;

/// A cluster with three voters that has run for fifty intervals.
pub fn cluster(config: ConfigBuilder, hosts: usize, seed: u64) -> World {
    let config = config.voters((0..3.min(hosts)).map(|n| format!("n{n}"))).build().expect("valid");
    let mut world = World::new(config, hosts, seed);
    world.driver.defers_reads = true;
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_nanos(50 * world.interval()));
    world
}

/// The events of the next `length`, each with the time since now and its host.
pub fn events(world: &mut World, length: Nanos) -> Vec<(Nanos, usize, Event)> {
    let (began, mut all) = (world.now, Vec::new());
    while let Some(step) = world.step(began + length) {
        if let Step::Host(host, events) = step {
            all.extend(events.into_iter().map(|event| (world.now - began, host, event)));
        }
    }
    all
}

/// When each host first learnt that some observer suspects `victim` because of refusals.
pub fn refusal_reported_at(
    events: &[(Nanos, usize, Event)],
    victim: usize,
) -> BTreeMap<usize, Nanos> {
    let name = format!("n{victim}");
    let tells = |event: &Event| {
        matches!(
            event,
            Event::SuspicionReason { target, reason: SuspicionReason::Refused, .. }
                if target.as_str() == name
        )
    };
    events
        .iter()
        .rev()
        .filter(|(.., event)| tells(event))
        .map(|&(at, host, _)| (host, at))
        .collect()
}

/// The time from each kill until all of twenty nodes knew, in one profile.
#[derive(Debug)]
pub struct Kills {
    profile: &'static str,
    /// Sorted.
    times_ms: Vec<u64>,
    median_max_ms: u64,
    p95_max_ms: u64,
}

impl Kills {
    /// Measures the default and the economy profile. Each cluster serves for 15 kills.
    pub fn measure(kills: u64) -> [Self; 2] {
        [("default", config(100), 50, 120), ("economy", config(800).economy(), 200, 450)].map(
            |(profile, config, median_max_ms, p95_max_ms)| {
                let clusters =
                    (0..kills.div_ceil(15)).map(|seed| cluster(config.clone(), 20, seed));
                let mut times_ms: Vec<u64> = clusters.flat_map(kill_in_copies).collect();
                times_ms.sort_unstable();
                Self { profile, times_ms, median_max_ms, p95_max_ms }
            },
        )
    }

    fn percentile(&self, percent: usize) -> u64 {
        self.times_ms[(self.times_ms.len() - 1) * percent / 100]
    }

    /// Now and then no neighbour is due to send for a while, so the worst time is not checked here.
    /// Even then, a missed heartbeat leads to a probe within two intervals.
    pub fn check(&self) -> Result<(), String> {
        require(self.percentile(50) <= self.median_max_ms, "the median is too long", self)?;
        require(self.percentile(95) <= self.p95_max_ms, "the 95th percentile is too long", self)
    }
}

/// Kills a process in each of 15 copies of a cluster. Returns the milliseconds until all knew.
fn kill_in_copies(mut healthy: World) -> Vec<u64> {
    let mut times_ms = Vec::new();
    for _ in 0..15 {
        let skew = healthy.rng.between(0, healthy.interval());
        healthy.run_for(Duration::from_nanos(skew));
        let (victim, mut world) = (healthy.rng.index(20), healthy.clone());
        world.kill(victim);
        let events = events(&mut world, 2 * healthy.interval() + 20 * MS);
        let reported_at = refusal_reported_at(&events, victim);
        assert_eq!(reported_at.len(), 19, "not all know of n{victim}: {reported_at:?}");
        times_ms.extend(reported_at.values().max().map(|at| at / MS));
    }
    times_ms
}

impl fmt::Display for Kills {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [median, p95, p99, worst] = [50, 95, 99, 100].map(|percent| self.percentile(percent));
        let late = self.times_ms.iter().filter(|&&ms| ms > self.p95_max_ms).count();
        write!(
            f,
            "{}: {} kills; median {median}, 95 % {p95}, 99 % {p99}, worst {worst} ms; {late} late",
            self.profile,
            self.times_ms.len()
        )
    }
}
