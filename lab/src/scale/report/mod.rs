//! Writes the report: all figures as CSV, and tables.
//!
//! The input is [`Results`], the output is files in one directory. No file contains a path of this
//! machine.

mod csv;
mod figure;
mod markdown;

use std::path::Path;

pub(super) use markdown::tables;

use crate::out;
use gossip_sim::scale::bootstrap::Bootstrap;
use gossip_sim::scale::partition::Partition;
use gossip_sim::scale::size::Size;

/// All measurements, from small to large.
#[derive(Debug, Default)]
pub(super) struct Results {
    pub(super) sizes: Vec<Size>,
    pub(super) bootstraps: Vec<Bootstrap>,
    pub(super) halves: Vec<Partition>,
    pub(super) racks: Vec<Partition>,
}

impl Results {
    /// All clusters that were split, into halves or by a rack.
    fn parted(&self) -> impl Iterator<Item = &Partition> {
        self.halves.iter().chain(&self.racks)
    }

    /// The targets that were missed.
    pub(super) fn broken(&self) -> Vec<String> {
        let sizes = self.sizes.iter().map(|size| size.check(&self.sizes[0]));
        let others =
            self.bootstraps.iter().map(Bootstrap::check).chain(self.parted().map(Partition::check));
        sizes.chain(others).filter_map(Result::err).collect()
    }
}

/// What the reader must know about the run beyond its figures.
#[derive(Debug)]
pub(super) struct Context {
    /// The command line, as typed, without machine paths.
    pub(super) command: String,
    pub(super) seed: u64,
}

/// Writes the report with the results so far.
pub(super) fn write(results: &Results, context: &Context, out: &Path) -> anyhow::Result<()> {
    out::write(out, "scale.csv", &csv::figures(results, context.seed))?;
    out::write(out, "summary.md", markdown::summary(results, context).as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: u64 = 1_000_000_000;

    pub(super) fn results() -> Results {
        let size = |nodes| Size {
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
        };
        let halves = Partition { nodes: 200, cut_off: 100, one_again: 2 * SECOND, dead: 101 };
        let rack = Partition { nodes: 1000, cut_off: 100, one_again: SECOND, dead: 101 };
        let bootstrap =
            Bootstrap { nodes: 300, complete: 4 * SECOND, founded: SECOND, bytes: 200_000.0 };
        Results {
            sizes: vec![size(100), size(1000)],
            bootstraps: vec![bootstrap],
            halves: vec![halves],
            racks: vec![rack],
        }
    }

    #[test]
    fn a_broken_promise_is_named() {
        let mut results = results();
        assert_eq!(results.broken(), Vec::<String>::new());
        results.sizes[1].bytes *= 2.0;
        results.halves[0].one_again = 30 * SECOND;
        results.bootstraps[0].complete = 30 * SECOND;
        let broken = results.broken();
        assert!(broken[0].starts_with("1000 nodes: bytes a node grow"), "{broken:?}");
        assert!(broken[1].starts_with("strangers took more than 20 s"), "{broken:?}");
        assert!(broken[2].starts_with("parts took more than 20 s"), "{broken:?}");
    }

    #[test]
    fn everything_is_written_also_when_there_is_nothing_yet() {
        let directory = tempfile::tempdir().unwrap();
        let context = Context { command: "scale".into(), seed: 1 };
        let files = || {
            let mut names: Vec<_> = std::fs::read_dir(directory.path()).unwrap().collect();
            names.sort_by_key(|entry| entry.as_ref().unwrap().file_name());
            names
                .into_iter()
                .map(|entry| entry.unwrap().file_name().into_string().unwrap())
                .collect::<Vec<_>>()
        };
        write(&Results::default(), &context, directory.path()).unwrap();
        assert_eq!(files(), ["scale.csv", "summary.md"]);
        write(&results(), &context, directory.path()).unwrap();
        assert_eq!(files(), ["scale.csv", "summary.md"]);
    }
}
