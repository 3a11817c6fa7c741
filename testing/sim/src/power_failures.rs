//! Power failures at writes: for each chosen write of a run, a copy of the run continues with a
//! crash there.

use crate::Nanos;
use crate::fault::Scenario;
use crate::rng::Rng;
use crate::run::{Failure, Run};

/// A crash at a write that led to a violation.
#[derive(Debug)]
pub struct Crashed {
    pub write: u64,
    /// Whether the write was durable when the host crashed.
    pub after: bool,
    /// By when the cluster should have recovered.
    pub end: Nanos,
    pub failure: Failure,
}

/// How many intervals the cluster must stay healthy. In fewer, no node can be suspended often
/// enough to count as flapping.
const STABLE_INTERVALS: Nanos = 50;

/// The number of a write, and the step in which it begins.
pub type Chosen = (u64, u64);

/// Chooses up to `count` writes of a run, given the step of each: all of them, or a random sample,
/// which is smaller if a write is drawn twice.
pub fn choose(steps: &[u64], count: u64, seed: u64) -> Vec<Chosen> {
    let all = steps.len() as u64;
    let mut rng = Rng::new(!seed);
    let mut writes: Vec<u64> = if count >= all {
        (0..all).collect()
    } else {
        (0..count).map(|_| rng.between(0, all)).collect()
    };
    writes.sort_unstable();
    writes.dedup();
    writes.into_iter().map(|write| (write, steps[write as usize])).collect()
}

/// Repeats a scenario, and at each of the given writes, which are in order, lets two copies
/// continue until the cluster has recovered: in one the host crashes before the write is durable,
/// in the other right after.
pub fn crash_at_writes(scenario: &Scenario, writes: &[Chosen]) -> Result<(), Crashed> {
    let mut run = Run::new(scenario, false, &|_| {});
    for &(write, step) in writes {
        while run.steps < step {
            run.step().expect("it has been made before");
        }
        for after in [false, true] {
            let mut copy = run.clone();
            copy.world.disks.crash_at = Some((write, after));
            let recovered = recover(&mut copy, scenario);
            recovered.map_err(|failure| Crashed { write, after, end: copy.end, failure })?;
        }
    }
    Ok(())
}

/// Runs until the cluster has recovered and stays healthy, with all faults over and the crashed
/// host restarted.
fn recover(run: &mut Run<'_>, scenario: &Scenario) -> Result<(), Failure> {
    let interval = run.world.interval();
    // A late crash gets as much time to recover as there is after the last fault.
    run.end = run.end.max(run.world.now + (scenario.end - scenario.calm) + 20 * interval);
    let (mut next_check, mut recovered_since) = (scenario.calm, None);
    while run.step()? {
        let now = run.world.now;
        if now < next_check {
            continue;
        }
        next_check = now + 10 * interval;
        let back = run.world.faults.hosts_without_power == 0
            && run.world.hosts.iter().all(|host| !host.crash_after_write);
        recovered_since =
            (back && run.check_recovered().is_ok()).then(|| recovered_since.unwrap_or(now));
        if recovered_since.is_some_and(|since: Nanos| now >= since + STABLE_INTERVALS * interval) {
            return run.check_counters().map_err(|what| run.failed(what));
        }
    }
    run.finish()
}
