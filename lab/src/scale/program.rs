//! The command line, and the order of things in a run.

use std::path::PathBuf;

use anyhow::anyhow;
use clap::Parser;

use super::progress::Progress;
use super::report::{self, Context, Results};
use benches::command_line::command_line;
use gossip_sim::Nanos;
use gossip_sim::scale::bootstrap::Bootstrap;
use gossip_sim::scale::partition::Partition;
use gossip_sim::scale::size::Size;
use gossip_sim::scale::watch::Watch;

/// Measures simulated clusters of different sizes: what a node costs, and how fast updates reach
/// all nodes
///
/// The nodes run the real core of `gossip`, on a calm simulated network and on virtual time, so the
/// figures do not depend on the machine. Writes scale.csv (all figures) and summary.md (tables)
/// into --out. Both files are rewritten after each measurement, so an interrupted run keeps what it
/// has measured.
///
/// On one core, 1,000 nodes take about 15 seconds, 10,000 nodes 2 to 6 minutes and 3 GB of memory,
/// and 100,000 nodes 14 minutes and 8 GB. --bootstrap, --halves and --rack are more expensive,
/// since nodes that have learnt different things share no memory: a bootstrap of 300 and halves of
/// 200 take 10 seconds, halves of 1,000 4 minutes, a rack of 1,000 3 minutes, and a bootstrap of
/// 1,000 1 minute.
///
/// Exit status: 0 if all targets were met, 1 if one was missed or the run failed, 2 for bad
/// arguments.
#[derive(Debug, Parser)]
#[command(name = "scale", version)]
pub struct Arguments {
    /// Measure traffic, the first view, a join and a crash in a cluster of N nodes, 100 to 100,000;
    /// may be repeated
    #[arg(
        long,
        value_name = "N",
        default_values_t = [100, 1000],
        value_parser = clap::value_parser!(u32).range(100..=100_000)
    )]
    nodes: Vec<u32>,

    /// Start N nodes at once that know only three addresses, and measure until all know each other,
    /// 100 to 2,000; may be repeated
    #[arg(
        long,
        value_name = "N",
        default_values_t = [100, 300],
        value_parser = clap::value_parser!(u32).range(100..=2_000)
    )]
    bootstrap: Vec<u32>,

    /// Split a cluster of N nodes into halves for two minutes, and measure until it is whole again,
    /// 100 to 2,000; may be repeated
    #[arg(
        long,
        value_name = "N",
        default_values_t = [100, 200],
        value_parser = clap::value_parser!(u32).range(100..=2_000)
    )]
    halves: Vec<u32>,

    /// Cut 100 nodes off from a cluster of N nodes for two minutes, and measure until it is whole
    /// again, 200 to 1,000; may be repeated
    #[arg(
        long,
        value_name = "N",
        default_values_t = [500],
        value_parser = clap::value_parser!(u32).range(200..=1_000)
    )]
    rack: Vec<u32>,

    /// Seed for all random draws. The same seed gives the same figures on every machine
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,

    /// Directory to write the report to
    #[arg(long, value_name = "DIR", default_value = "scale-report")]
    out: PathBuf,
}

/// Measures what the arguments ask for, from small to large, and writes the report. Returns whether
/// all targets were met.
///
/// # Errors
///
/// The report cannot be written, or an update never reaches every node of a cluster.
pub fn run(arguments: &Arguments) -> anyhow::Result<bool> {
    let sizes = [&arguments.nodes, &arguments.bootstrap, &arguments.halves, &arguments.rack]
        .map(|n| ascending(n));
    let [nodes, bootstraps, halves, racks] = sizes;
    let before = work(&nodes, Size::takes) + work(&bootstraps, Bootstrap::takes);
    let mut run = Run::new(
        arguments,
        before + work(&halves, Partition::takes) + work(&racks, Partition::takes),
    );
    // Write first, so that an unwritable directory is noticed before the long measurements.
    run.write()?;
    run.each(&nodes, "{} nodes", Size::takes, Size::measure, |results| &mut results.sizes)?;
    run.each(&bootstraps, "bootstrap of {}", Bootstrap::takes, Bootstrap::measure, |results| {
        &mut results.bootstraps
    })?;
    run.each(&halves, "halves of {}", Partition::takes, Partition::halves, |results| {
        &mut results.halves
    })?;
    run.each(&racks, "a rack of {}", Partition::takes, Partition::rack, |results| {
        &mut results.racks
    })?;
    run.progress.finish();
    print!("{}", report::tables(&run.results));
    let broken = run.results.broken();
    for what in &broken {
        eprintln!("missed: {what}");
    }
    println!("\nWritten to {}", arguments.out.display());
    Ok(broken.is_empty())
}

/// A function that measures one cluster of the given number of nodes.
type Measure<T> = fn(usize, u64, Watch<'_>) -> Result<T, String>;

/// A run, and what it has measured so far.
struct Run<'a> {
    arguments: &'a Arguments,
    context: Context,
    results: Results,
    progress: Progress,
}

impl<'a> Run<'a> {
    fn new(arguments: &'a Arguments, work: u64) -> Self {
        let command =
            command_line("--manifest-path lab/Cargo.toml --bin scale", std::env::args().skip(1));
        let context = Context { command, seed: arguments.seed };
        Self { arguments, context, results: Results::default(), progress: Progress::new(work) }
    }

    /// Writes the report with the results so far.
    fn write(&self) -> anyhow::Result<()> {
        report::write(&self.results, &self.context, &self.arguments.out)
    }

    /// Measures clusters of each of these sizes, the smallest first.
    fn each<T>(
        &mut self,
        sizes: &[usize],
        what: &str,
        takes: fn(usize) -> Nanos,
        measure: Measure<T>,
        among: fn(&mut Results) -> &mut Vec<T>,
    ) -> anyhow::Result<()> {
        for &nodes in sizes {
            self.progress.begin(what.replace("{}", &nodes.to_string()), nodes, takes(nodes));
            let measured = measure(nodes, self.arguments.seed, &mut |doing, done| {
                self.progress.at(doing, done);
            });
            among(&mut self.results).push(measured.map_err(|what| failed(&what, self.arguments))?);
            self.progress.end();
            self.write()?;
        }
        Ok(())
    }
}

/// The total work of all sizes: the number of nodes times the virtual time that each size takes.
fn work(sizes: &[usize], takes: fn(usize) -> u64) -> u64 {
    sizes.iter().map(|&nodes| nodes as u64 * takes(nodes)).sum()
}

fn ascending(sizes: &[u32]) -> Vec<usize> {
    let mut sizes: Vec<usize> = sizes.iter().map(|&n| n as usize).collect();
    sizes.sort_unstable();
    sizes.dedup();
    sizes
}

/// The error for a failed measurement, which a user can neither cause nor fix.
fn failed(what: &str, arguments: &Arguments) -> anyhow::Error {
    anyhow!(
        "{what}. The same command fails again: please report it. What was measured before stands \
         in {}",
        arguments.out.display()
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory as _;

    #[test]
    fn arguments_are_well_formed() {
        Arguments::command().debug_assert();
        let parsed = |more: &[&str]| Arguments::try_parse_from(["scale"].iter().chain(more));
        assert_eq!(parsed(&[]).unwrap().nodes, [100, 1000]);
        assert_eq!(parsed(&["--nodes", "300", "--nodes", "100"]).unwrap().nodes, [300, 100]);
        for wrong in [
            ["--nodes", "99"],
            ["--nodes", "x"],
            ["--halves", "2001"],
            ["--rack", "199"],
            ["--rack", "1001"],
        ] {
            let error = parsed(&wrong).unwrap_err().to_string();
            assert!(error.contains("is not in") || error.contains("invalid digit"), "{error}");
        }
    }

    #[test]
    fn sizes_are_measured_once_each_the_smallest_first() {
        assert_eq!(ascending(&[1000, 100, 1000]), [100, 1000]);
    }
}
