//! Compares an `UpstreamSet` with tower's layers for hedging, retries and load balancing.
//!
//!     cargo run --release -p benches --example hedging
//!
//! The upstreams are simulated, on tokio's paused time, so every machine gives the same table.

mod cases;
mod rival;
mod simulation;

use std::io::{self, Write as _};
use std::sync::Arc;

use phi_detector::UpstreamSet;
use rayon::prelude::*;

use crate::cases::{CASES, Case, Reply};
use crate::simulation::{Client, Outcome, World};

/// The percentiles from which tower may hedge. Without one, it only retries and balances.
const PERCENTILES: [Option<f32>; 7] =
    [Some(0.999), Some(0.995), Some(0.99), Some(0.985), Some(0.97), Some(0.95), None];
/// How much more load than ours tower may cause, as a share of the calls.
const EXTRA_LOAD_ALLOWED: f64 = 0.01;

fn upstream_set(world: Arc<World>, seed: u64) -> Client {
    let upstreams = (0..world.case.upstreams).map(|number| (number, number));
    let set = UpstreamSet::new(upstreams).with_seed(seed);
    Box::new(move || {
        let (set, world) = (set.clone(), world.clone());
        Box::pin(async move {
            let call = set.call_hedged(|to| world.send(to), |reply| *reply == Reply::Refused);
            call.await.unwrap_or(Reply::Refused)
        })
    })
}

/// Tower's best result in hindsight, among those with little more load than `ours`: the one with
/// the fewest failures in a thousand calls, and then with the shortest tail.
fn best_of_tower(case: &'static Case, ours: &Outcome) -> io::Result<Outcome> {
    let run =
        |percentile| simulation::run(case, |world, seed| rival::client(world, seed, percentile));
    let outcomes = PERCENTILES.into_par_iter().map(run).collect::<io::Result<Vec<_>>>()?;
    let least_load = outcomes.iter().map(Outcome::extra_load).fold(f64::MAX, f64::min);
    let load_max = least_load.max(ours.extra_load() + EXTRA_LOAD_ALLOWED);
    let allowed = outcomes.into_iter().filter(|outcome| outcome.extra_load() <= load_max);
    let best = allowed.min_by_key(|it| (it.failed * 1_000 / it.calls(), it.tail(), it.failed));
    best.ok_or_else(|| io::Error::other("no setting was tried"))
}

fn cells(outcome: &Outcome) -> String {
    let (tail, load) = (outcome.tail().as_millis(), outcome.extra_load() * 100.0);
    format!("{tail} ms | {} | {load:.1} %", outcome.failed)
}

fn main() -> io::Result<()> {
    let mut out = io::stdout().lock();
    writeln!(
        out,
        "| case | calls | `UpstreamSet`: p99.9 | failed | extra load | tower: p99.9 | failed | \
         extra load |\n|{}",
        " --- |".repeat(8)
    )?;
    for case in &CASES {
        let ours = simulation::run(case, upstream_set)?;
        let tower = best_of_tower(case, &ours)?;
        writeln!(
            out,
            "| {} | {} | {} | {} |",
            case.name,
            ours.calls(),
            cells(&ours),
            cells(&tower)
        )?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn run(name: &str) -> Outcome {
        let case = CASES.iter().find(|case| case.name == name).unwrap();
        simulation::run(case, upstream_set).unwrap()
    }

    #[test]
    fn hardly_any_call_fails_or_is_slow_while_some_upstreams_are_healthy() {
        for name in [
            "one upstream at a time pauses",
            "one of three refuses",
            "three of six hang",
            "one hangs, with a call every 15 s",
        ] {
            let outcome = run(name);
            assert!(outcome.failed * 10_000 <= outcome.calls(), "{name}: {}", outcome.failed);
            assert!(outcome.tail() < Duration::from_millis(200), "{name}: {:?}", outcome.tail());
        }
    }

    #[test]
    fn a_slowdown_of_all_upstreams_is_no_collapse() {
        for name in ["all are at 90 % load, and half as fast for 2 s", "the same, with 200 clients"]
        {
            let outcome = run(name);
            assert!(outcome.failed == 0 && outcome.extra_load() < 0.1, "{}", cells(&outcome));
        }
    }
}
