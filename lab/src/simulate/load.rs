//! The two sides of the traffic budget: ordinary networks, and storms behind a bottleneck.

use anyhow::{Result, ensure};
use gossip_sim::ordinary::OrdinaryNetwork;
use gossip_sim::scenarios::lossy_pools::{
    changes_by_flapping, changes_in_partial_partition, drain_time,
};
use gossip_sim::scenarios::ordinary::{Case, Figures};
use gossip_sim::scenarios::overload::{Bottleneck, IdleCluster, Recovery, Shape, Trigger};
use rayon::prelude::*;

use super::arguments::{Networks, Overload, RateLimit};
use super::print;

const VOTERS: [usize; 2] = [0, 3];

pub(super) fn networks(options: &Networks) -> Result<()> {
    print(Figures::HEADER)?;
    let mut failures = Vec::new();
    for &network in options.only.as_deref().unwrap_or(&OrdinaryNetwork::ALL) {
        let cases = Vec::from_iter(options.nodes.iter().flat_map(|&nodes| {
            VOTERS.map(|voters| Case { network, nodes: nodes as usize, voters })
        }));
        let measure = |case: Case| case.measure(options.seeds, options.crashes as usize);
        for figures in cases.into_par_iter().map(measure).collect::<Vec<_>>() {
            print(&figures)?;
            failures.extend(figures.check().err());
        }
    }
    if options.only.is_none() {
        print("")?;
        lossy_pools(&[10, 20, 30], options.seeds)?;
        print("\nStorms, with three times the capacity that the idle cluster needs:")?;
        let storms = Overload {
            nodes: options.nodes.clone(),
            capacity: 300,
            economy: false,
            start: false,
            shallow: true,
            seeds: options.seeds,
        };
        failures.extend(overload(&storms).err().map(|error| error.to_string()));
    }
    ensure!(failures.is_empty(), "{}", failures.join("\n"));
    Ok(())
}

/// Prints the result of each seed.
pub(super) fn lossy_pools(percentages: &[u8], seeds: u64) -> Result<()> {
    for &percent in percentages {
        let (loss, seeds) = (f64::from(percent) / 100.0, || (1..=seeds).into_par_iter());
        print(format_args!("Pools at {percent} % loss:"))?;
        let times: Vec<_> = seeds().map(|seed| drain_time(loss, seed).as_secs_f64()).collect();
        print(format_args!("  seconds for a drain among other updates: {times:?}"))?;
        let changes: Vec<_> = seeds().map(|seed| changes_by_flapping(loss, seed)).collect();
        print(format_args!("  changes by a flapping member: {changes:?}"))?;
        let changes: Vec<_> =
            seeds().map(|seed| changes_in_partial_partition(loss, seed)).collect();
        print(format_args!("  late changes in a partial partition: {changes:?}"))?;
    }
    Ok(())
}

/// Prints each start, each fault after which something went wrong, and a summary for each size.
pub(super) fn overload(options: &Overload) -> Result<()> {
    let mut failures = 0;
    for &nodes in &options.nodes {
        let shapes = Vec::from_iter((1..=options.seeds).flat_map(|seed| {
            VOTERS.map(|voters| Shape {
                nodes: nodes as usize,
                voters,
                economy: options.economy,
                seed,
            })
        }));
        let runs: Vec<_> = shapes.into_par_iter().flat_map(|it| recoveries(it, options)).collect();
        for run in
            runs.iter().filter(|run| options.start || run.check().is_err() || run.wrongly_dead > 0)
        {
            print(format_args!("  {run}"))?;
        }
        failures += runs.iter().filter(|run| run.check().is_err()).count();
        print(format_args!(
            "{nodes} nodes: {} of {} runs recover in time, {} lose the lease, {} have wrong verdicts",
            runs.iter().filter(|run| run.is_in_time()).count(),
            runs.len(),
            runs.iter().filter(|run| run.has_lost_lease).count(),
            runs.iter().filter(|run| run.wrongly_dead > 0).count(),
        ))?;
    }
    ensure!(failures == 0, "{failures} runs recover too late or lose the lease; see above");
    Ok(())
}

fn recoveries(shape: Shape, options: &Overload) -> Vec<Recovery> {
    let (cluster, capacity) = (IdleCluster::new(shape), f64::from(options.capacity) / 100.0);
    let triggers: &[Trigger] = if options.start { &[Trigger::Start] } else { &Trigger::FAULTS };
    let shallow = options.shallow.then_some(Bottleneck::ShallowLink);
    let mut runs = Vec::new();
    for bottleneck in Bottleneck::USUAL.into_iter().chain(shallow) {
        runs.extend(triggers.iter().map(|&it| cluster.recovery(bottleneck, capacity, it)));
    }
    runs
}

/// Prints each run in which something went wrong, and a summary for each rate.
pub(super) fn rate_limit(options: &RateLimit) -> Result<()> {
    let RateLimit { nodes, economy, first, seeds, .. } = *options;
    let trigger = if options.partition { Trigger::LongPartition } else { Trigger::Crash };
    let mut runs_by_rate = Vec::from_iter(options.capacities.iter().map(|&it| (it, Vec::new())));
    let mut failures = 0;
    for seed in first..first + seeds {
        let cluster = IdleCluster::new(Shape { nodes: nodes as usize, voters: 3, economy, seed });
        for (percent, runs) in &mut runs_by_rate {
            let run = cluster.recovery(Bottleneck::Packets, f64::from(*percent) / 100.0, trigger);
            if run.check().is_err() || run.wrongly_dead > 0 {
                print(format_args!("  at {percent} %: {run}"))?;
                failures += 1;
            }
            runs.push(run);
        }
    }
    for (percent, runs) in runs_by_rate {
        print(format_args!(
            "{nodes} nodes at {percent} %: {} of {seeds} runs recover in time, {} lose the lease, \
             {} have wrong verdicts",
            runs.iter().filter(|run| run.is_in_time()).count(),
            runs.iter().filter(|run| run.has_lost_lease).count(),
            runs.iter().filter(|run| run.wrongly_dead > 0).count(),
        ))?;
    }
    ensure!(failures == 0, "{failures} runs went wrong; see above");
    Ok(())
}
