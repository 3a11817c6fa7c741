//! Bounds on clock offsets under clock and network faults.

use std::fmt;
use std::ops::Range;

use crate::fault::{Fault, Scenario};
use crate::invariants::Check as _;
use crate::invariants::clocks::ClockBounds;
use crate::network::Rule;
use crate::rng::Rng;
use crate::run::{Mutation, Run};
use crate::{MS, Nanos, SECOND};

use super::require;

/// A cluster of 3 to 12 hosts whose clocks drift, are slewed and set, on a network that is slower
/// in one direction.
pub fn scenario(seed: u64) -> Scenario {
    let mut rng = Rng::new(seed);
    let hosts = 3 + rng.index(10);
    let mut scenario = Scenario::calm(seed, hosts, [50, 100, 200][rng.index(3)]);
    scenario.voters = 1 + rng.index(hosts.min(7));
    scenario.full_mesh_max = [4, 32][rng.index(2)];
    scenario.defers_reads = rng.chance(0.5);
    for _ in 0..rng.between(3, 12) {
        let from = rng.between(20, 250);
        let until = from + rng.between(5, 120);
        let host = rng.index(hosts);
        let fault = match rng.index(11) {
            0 | 1 => Fault::Drift(host, rng.between(0, 1_000) as i32 - 500),
            2 | 3 => Fault::Slew(host, rng.between(0, 166_000) as i32 - 83_000),
            4 => Fault::WallJump(host, rng.between(0, 20) as i32 - 10),
            5 => Fault::WallSet(host, rng.between(0, 40_000) as i32 - 20_000),
            6 => Fault::Net(Rule::Slow(rng.side(hosts), rng.side(hosts), rng.between(MS, SECOND))),
            7 => Fault::Net(Rule::Jitter(rng.between(MS, 50 * MS))),
            8 => Fault::Net(Rule::Loss(0.4 * rng.unit())),
            9 => Fault::Pause(host),
            _ => Fault::Crash { host, disk: true },
        };
        scenario = scenario.with(from, until, fault);
    }
    scenario
}

/// Runs a schedule, and checks every host after each of its steps.
pub fn check(scenario: &Scenario, mutation: Mutation<'_>) -> Result<ClockBounds, String> {
    let mut checker = ClockBounds::default();
    let mut run = Run::new(scenario, false, mutation);
    while let Some(touched) = run.advance() {
        for (host, events) in touched {
            checker.after(&run.world, host, &events)?;
        }
    }
    Ok(checker)
}

/// How many bounds were checked in a range of schedules. All of them contained the true value.
#[derive(Debug, Default)]
pub struct CheckedBounds {
    schedules: u64,
    neighbours: u64,
    times: u64,
    /// The sum of the widths of the bounds on the time.
    width: Nanos,
}

impl CheckedBounds {
    pub fn measure(seeds: Range<u64>) -> Result<Self, String> {
        let mut all = Self::default();
        for seed in seeds {
            let scenario = scenario(seed);
            let checker = check(&scenario, &|_| {})
                .map_err(|what| format!("seed {seed}: {what}\n{scenario:#?}"))?;
            all.schedules += 1;
            all.neighbours += checker.neighbours;
            all.times += checker.times;
            all.width += checker.width;
        }
        Ok(all)
    }

    pub fn check(&self) -> Result<(), String> {
        require(self.neighbours > 20_000 * self.schedules, "too few bounds on clocks", self)?;
        require(self.times > 5_000 * self.schedules, "too few bounds on the time", self)
    }
}

impl fmt::Display for CheckedBounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { schedules, neighbours, times, width } = *self;
        write!(
            f,
            "{neighbours} bounds on clocks and {times} on the time held in {schedules} schedules; \
             these left {} µs open",
            width / times.max(1) / 1_000
        )
    }
}
