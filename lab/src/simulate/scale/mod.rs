//! Measures how the cost of a cluster and the speed of updates depend on its size.
//!
//! The simulator (`gossip_sim::scale`) measures each size. Its figures are printed as CSV as soon
//! as they are known, so that an interrupted run keeps what it has measured.

mod csv;
mod progress;

use anyhow::{Error, Result, ensure};
use gossip_sim::Nanos;
use gossip_sim::scale::bootstrap::Bootstrap;
use gossip_sim::scale::partition::Partition;
use gossip_sim::scale::size::Size;
use gossip_sim::scale::watch::Watch;

use super::arguments::Scale;
use super::print;
use csv::Figures;
use progress::Progress;

/// Measures each kind of cluster from small to large, and checks the targets.
pub(super) fn run(options: &Scale) -> Result<()> {
    let [nodes, halves, racks, bootstraps] =
        [&options.nodes, &options.halves, &options.rack, &options.bootstrap].map(|n| ascending(n));
    let progress = Progress::new(
        work(&nodes, Size::takes)
            + work(&halves, Partition::takes)
            + work(&racks, Partition::takes)
            + work(&bootstraps, Bootstrap::takes),
    );
    let mut run = Run { seed: options.seed, progress };
    run.progress.suspend(|| print(csv::HEADER))?;
    let sizes = run.each(&nodes, "{} nodes", Size::takes, Size::measure)?;
    let mut partitions = run.each(&halves, "halves of {}", Partition::takes, Partition::halves)?;
    partitions.extend(run.each(&racks, "a rack of {}", Partition::takes, Partition::rack)?);
    let bootstraps =
        run.each(&bootstraps, "bootstrap of {}", Bootstrap::takes, Bootstrap::measure)?;
    run.progress.finish();
    let missed = missed_targets(&sizes, &bootstraps, &partitions);
    ensure!(missed.is_empty(), "targets were missed:\n{}", missed.join("\n"));
    Ok(())
}

/// A function that measures one cluster, given its number of nodes and a seed.
type Measure<T> = fn(usize, u64, Watch<'_>) -> Result<T, String>;

/// What all measurements of a run share.
struct Run {
    seed: u64,
    progress: Progress,
}

impl Run {
    /// Measures a cluster of each of these sizes, and prints its figures.
    fn each<T: Figures>(
        &mut self,
        sizes: &[usize],
        what: &str,
        takes: fn(usize) -> Nanos,
        measure: Measure<T>,
    ) -> Result<Vec<T>> {
        let mut all = Vec::new();
        for &nodes in sizes {
            self.progress.begin(what.replace("{}", &nodes.to_string()), nodes, takes(nodes));
            let measured =
                measure(nodes, self.seed, &mut |doing, done| self.progress.at(doing, done))
                    .map_err(Error::msg)?;
            self.progress.end();
            let rows = csv::rows(nodes, self.seed, &measured);
            self.progress.suspend(|| print(rows.join("\n")))?;
            all.push(measured);
        }
        Ok(all)
    }
}

/// Describes each missed target. Every size is compared with the first, which is the smallest.
fn missed_targets(
    sizes: &[Size],
    bootstraps: &[Bootstrap],
    partitions: &[Partition],
) -> Vec<String> {
    sizes
        .iter()
        .map(|size| size.check(&sizes[0]))
        .chain(bootstraps.iter().map(Bootstrap::check))
        .chain(partitions.iter().map(Partition::check))
        .filter_map(Result::err)
        .collect()
}

/// The total work of all sizes: the number of nodes times the virtual time that each size takes.
fn work(sizes: &[usize], takes: fn(usize) -> Nanos) -> u64 {
    sizes.iter().map(|&nodes| nodes as u64 * takes(nodes)).sum()
}

fn ascending(sizes: &[u32]) -> Vec<usize> {
    let mut sizes: Vec<usize> = sizes.iter().map(|&n| n as usize).collect();
    sizes.sort_unstable();
    sizes.dedup();
    sizes
}

#[cfg(test)]
mod tests {
    use clap::{CommandFactory as _, Parser as _};
    use gossip_sim::SECOND;

    use super::*;
    use crate::simulate::arguments::{Arguments, Command};

    const HALVES: Partition =
        Partition { nodes: 200, cut_off: 100, one_again: 2 * SECOND, dead: 101 };
    const BOOTSTRAP: Bootstrap =
        Bootstrap { nodes: 300, complete: 4 * SECOND, founded: SECOND, bytes: 200_000.0 };

    fn size(nodes: usize) -> Size {
        Size {
            nodes,
            bytes: 6000.0,
            datagrams: 100.0,
            longest: 1200,
            founded: SECOND / 2,
            joined: SECOND / 10,
            newcomer: (nodes < 1000).then_some(SECOND),
            suspected: SECOND / 4,
            spread: SECOND / 10,
            dead: SECOND / 3,
        }
    }

    fn parse(options: &[&str]) -> Result<Scale, clap::Error> {
        match Arguments::try_parse_from(["simulate", "scale"].iter().chain(options))?.command {
            Command::Scale(scale) => Ok(scale),
            other => panic!("parsed as {other:?}"),
        }
    }

    #[test]
    fn arguments_are_well_formed() {
        Arguments::command().debug_assert();
        assert_eq!(parse(&[]).unwrap().nodes, [100, 1000]);
        assert_eq!(parse(&["--nodes", "300,100"]).unwrap().nodes, [300, 100]);
        assert_eq!(parse(&["--nodes", "300", "--nodes", "100"]).unwrap().nodes, [300, 100]);
        for wrong in [
            ["--nodes", "99"],
            ["--nodes", "x"],
            ["--halves", "2001"],
            ["--rack", "199"],
            ["--rack", "1001"],
        ] {
            let error = parse(&wrong).unwrap_err().to_string();
            assert!(error.contains("is not in") || error.contains("invalid digit"), "{error}");
        }
    }

    #[test]
    fn sizes_are_measured_once_each_the_smallest_first() {
        assert_eq!(ascending(&[1000, 100, 1000]), [100, 1000]);
    }

    #[test]
    fn every_measured_figure_has_a_row_with_its_unit() {
        let (small, large) = (csv::rows(100, 7, &size(100)), csv::rows(1000, 7, &size(1000)));
        let (halves, bootstrap) = (csv::rows(200, 7, &HALVES), csv::rows(300, 7, &BOOTSTRAP));
        assert_eq!([&small, &large, &halves, &bootstrap].map(Vec::len), [9, 8, 3, 3]);
        assert_eq!(large[0], "1000,7,bytes,6000,B/s");
        assert_eq!(small[5], "100,7,newcomer_knows_all,1,s");
        assert_eq!(halves[1], "200,7,one_again_after_healing,2,s");
        assert_eq!(bootstrap[0], "300,7,strangers_know_all,4,s");
        assert!(!large.concat().contains("newcomer_knows_all"), "{large:?}");
    }

    #[test]
    fn each_missed_target_is_named() {
        assert_eq!(missed_targets(&[size(100), size(1000)], &[BOOTSTRAP], &[HALVES]), [""; 0]);
        let missed = missed_targets(
            &[
                size(100),
                Size { bytes: 12_000.0, ..size(1000) },
                Size { datagrams: 500.0, ..size(2000) },
            ],
            &[Bootstrap { complete: 30 * SECOND, ..BOOTSTRAP }],
            &[Partition { one_again: 30 * SECOND, ..HALVES }],
        );
        assert!(missed[0].starts_with("1000 nodes: bytes a node grow"), "{missed:?}");
        assert!(missed[1].starts_with("2000 nodes: datagrams a node grow"), "{missed:?}");
        assert!(missed[2].starts_with("strangers took more than 20 s"), "{missed:?}");
        assert!(missed[3].starts_with("parts took more than 20 s"), "{missed:?}");
    }
}
