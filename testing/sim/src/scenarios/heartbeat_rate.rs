//! How much the reduced heartbeat rate delays a verdict.

use std::fmt;
use std::time::Duration;

use crate::world::{World, config};
use crate::{MS, Nanos, SECOND};

use super::require;

const HOSTS: usize = 20;
pub const INTERVAL: Duration = Duration::from_millis(100);

/// Twenty nodes that have settled. The first five vote.
pub fn cluster(watch_interval: Duration) -> World {
    let config = config(100).watch_interval(watch_interval).voters((0..5).map(|n| format!("n{n}")));
    let mut world = World::new(config.build().expect("valid"), HOSTS, 1);
    world.driver.defers_reads = true;
    world.give_disks();
    world.start_all();
    world.run_for(150 * INTERVAL);
    world
}

/// The same cluster at other moments, each with another host that does not vote.
pub fn victims(world: &World, count: u64) -> impl Iterator<Item = (World, usize)> {
    (0..count).map(|trial| {
        let mut world = world.clone();
        world.run_for(Duration::from_millis(trial * 37 % 400));
        (world, 5 + trial as usize % (HOSTS - 5))
    })
}

/// The median and the longest time from a crash to its verdict, at each heartbeat rate.
#[derive(Debug)]
pub struct VerdictTimes {
    full: (Nanos, Nanos),
    reduced: (Nanos, Nanos),
}

impl VerdictTimes {
    pub fn measure(crashes: u64) -> Self {
        let [full, reduced] = [INTERVAL, 4 * INTERVAL].map(|watch_interval| {
            let world = cluster(watch_interval);
            let mut times: Vec<Nanos> = victims(&world, crashes).map(time_to_verdict).collect();
            times.sort_unstable();
            (times[times.len() / 2], times[times.len() - 1])
        });
        Self { full, reduced }
    }

    /// Fewer observers expect each heartbeat, so the first of them notices a little later.
    pub fn check(&self) -> Result<(), String> {
        require(self.reduced.0 <= self.full.0 + 25 * MS, "the median is delayed", self)?;
        require(self.reduced.1 <= self.full.1 + 100 * MS, "the longest time is delayed", self)
    }
}

fn time_to_verdict((mut world, victim): (World, usize)) -> Nanos {
    let crashed = world.now;
    world.crash(victim);
    while world.view(0).is_some_and(|view| view.tombstones.is_empty()) {
        world.step(crashed + 5 * SECOND).expect("a verdict");
    }
    world.now - crashed
}

impl fmt::Display for VerdictTimes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = |apart: Duration, (median, worst): (Nanos, Nanos)| {
            format!(
                "watched every {apart:?}: dead after {} ms, {} at worst",
                median / MS,
                worst / MS
            )
        };
        write!(f, "{}\n{}", line(INTERVAL, self.full), line(4 * INTERVAL, self.reduced))
    }
}
