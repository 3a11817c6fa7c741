//! Chooses tower's settings, by trying every combination of a few values in every case.

use std::io;
use std::ops::RangeInclusive;
use std::time::Duration;

use rayon::prelude::*;

use crate::cases::{CASES, Case};
use crate::rival::{self, Repeats, Setting};
use crate::simulation;

/// All settings run with the first seed. One run is too few to rank the best settings of a case, so
/// these run again. The table is made with other seeds, so that it does not show a setting's luck.
const FIRST_SEED: RangeInclusive<u64> = 6..=6;
const FINAL_SEEDS: RangeInclusive<u64> = 7..=9;
const FINALISTS: usize = 8;

const PERCENTILES: [Option<f32>; 4] = [None, Some(0.995), Some(0.95), Some(0.8)];
const DECAYS_S: [u64; 2] = [1, 600];
/// The longest outlasts the queues of an overload, and still leaves time for another attempt.
const TIMEOUTS_MS: [u64; 4] = [8_000, 3_000, 300, 100];
const BUDGETS: [Repeats; 2] =
    [Repeats { per_second: 1, per_call: 0.1 }, Repeats { per_second: 10, per_call: 1.0 }];

/// Tower's best settings.
pub(crate) struct Tuned {
    /// In the order of `CASES`.
    pub(crate) for_each_case: Vec<Setting>,
    pub(crate) for_all_cases: Setting,
}

pub(crate) fn tune() -> io::Result<Tuned> {
    let settings = settings();
    let mut total_costs = vec![0.0; settings.len()];
    let mut for_each_case = Vec::new();
    for case in &CASES {
        let first_costs = costs(case, &settings, &FIRST_SEED)?;
        for (total, cost) in total_costs.iter_mut().zip(&first_costs) {
            *total += cost;
        }
        let finalists = &ranked(&settings, &first_costs)[..FINALISTS];
        let final_costs = costs(case, finalists, &FINAL_SEEDS)?;
        for_each_case.push(ranked(finalists, &final_costs)[0]);
    }
    Ok(Tuned { for_each_case, for_all_cases: ranked(&settings, &total_costs)[0] })
}

fn settings() -> Vec<Setting> {
    let mut settings = Vec::new();
    for percentile in PERCENTILES {
        for decay in DECAYS_S.map(Duration::from_secs) {
            for timeout in TIMEOUTS_MS.map(Duration::from_millis) {
                for budget in BUDGETS {
                    settings.push(Setting { percentile, decay, timeout, budget });
                }
            }
        }
    }
    settings
}

/// The cost of each setting. One failure in a thousand calls costs as much as a tail that is twice
/// as long, so that a setting cannot win by failing early. Extra load costs nothing.
fn costs(
    case: &'static Case,
    settings: &[Setting],
    seeds: &RangeInclusive<u64>,
) -> io::Result<Vec<f64>> {
    let cost = |setting: &Setting| {
        let client = |world, seed| rival::client(world, seed, *setting);
        let outcome = simulation::run(case, seeds.clone(), client)?;
        let failed_per_thousand = 1e3 * outcome.failed as f64 / outcome.calls() as f64;
        Ok(failed_per_thousand + libm::log2(outcome.tail().as_secs_f64()))
    };
    settings.par_iter().map(cost).collect()
}

/// The settings in the order of their costs, the lowest first.
fn ranked(settings: &[Setting], costs: &[f64]) -> Vec<Setting> {
    let mut pairs = Vec::from_iter(settings.iter().zip(costs));
    pairs.sort_by(|(_, a), (_, b)| a.total_cmp(b));
    pairs.into_iter().map(|(setting, _)| *setting).collect()
}
