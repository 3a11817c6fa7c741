//! Gives single processes their own wall clocks, which can be changed while they run.
//!
//! This uses libfaketime. It is loaded into the process and adds an offset to the wall clock that
//! the C library reports. The offset is in a file that the library reads each time. Monotonic
//! clocks do not change, including the one that continues during a suspend.

use std::collections::BTreeMap;
use std::env::consts::ARCH;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context;

/// This build of it is safe for processes with threads, which nodes are.
const LIBRARY: &str = "faketime/libfaketimeMT.so.1";
/// Where systems keep libraries, either directly or in a subdirectory for each architecture.
const PLACES: [&str; 5] = ["/usr/lib", "/usr/lib64", "/usr/local/lib", "/usr/local/lib64", "/lib"];

/// The path of libfaketime, if it is installed.
pub(crate) fn find_faketime() -> Option<PathBuf> {
    PLACES.iter().find_map(|place| library_below(Path::new(place)))
}

fn library_below(place: &Path) -> Option<PathBuf> {
    let deeper =
        fs::read_dir(place).into_iter().flatten().flatten().map(|entry| entry.path().join(LIBRARY));
    let mut found: Vec<PathBuf> = deeper.filter(|path| path.exists()).collect();
    // Prefer this architecture, as a library for another one cannot be loaded.
    found.sort_by_key(|path| {
        !path.strip_prefix(place).is_ok_and(|rest| rest.to_string_lossy().starts_with(ARCH))
    });
    let direct = Some(place.join(LIBRARY)).filter(|path| path.exists());
    found.into_iter().next().or(direct)
}

/// The wall clocks of some nodes.
#[derive(Debug)]
pub(super) struct WallClocks {
    library: PathBuf,
    dir: PathBuf,
    /// For each node, all offsets that its clock has ever had, in seconds.
    ahead: BTreeMap<usize, Vec<i64>>,
}

impl WallClocks {
    /// Creates clocks that show the true time, with their files in `dir`.
    pub(super) fn new(library: PathBuf, dir: &Path, nodes: &[usize]) -> anyhow::Result<Self> {
        let ahead = nodes.iter().map(|node| (*node, Vec::new())).collect();
        let mut clocks = Self { library, dir: dir.to_owned(), ahead };
        for &node in nodes {
            clocks.step(node, 0)?;
        }
        Ok(clocks)
    }

    fn file(&self, node: usize) -> PathBuf {
        self.dir.join(format!("clock-n{}", node + 1))
    }

    /// The command prefix that makes a node use its own clock.
    pub(super) fn enter(&self, node: usize) -> Vec<String> {
        if !self.ahead.contains_key(&node) {
            return Vec::new();
        }
        vec![
            "env".into(),
            format!("LD_PRELOAD={}", self.library.display()),
            format!("FAKETIME_TIMESTAMP_FILE={}", self.file(node).display()),
            "FAKETIME_NO_CACHE=1".into(),
            "FAKETIME_DONT_FAKE_MONOTONIC=1".into(),
        ]
    }

    /// Sets a node's clock to this many seconds ahead of the true time.
    pub(super) fn step(&mut self, node: usize, ahead_s: i64) -> anyhow::Result<()> {
        let known = self
            .ahead
            .get_mut(&node)
            .with_context(|| format!("n{} has no clock of its own", node + 1))?;
        if !known.contains(&ahead_s) {
            known.push(ahead_s);
        }
        // Replace the file in one step, as it may be read at any moment.
        let (file, new) = (self.file(node), self.dir.join("clock-new"));
        fs::write(&new, format!("{ahead_s:+}\n")).context("cannot write a clock's file")?;
        fs::rename(&new, &file).context("cannot put a clock's file in place")
    }

    /// How far ahead a node's clock was when it showed `shown_s`, a time since the beginning of a
    /// run that has lasted `run_s`.
    pub(super) fn ahead(&self, node: usize, shown_s: f64, run_s: f64) -> Option<i64> {
        let known = self.ahead.get(&node).map_or(&[0][..], Vec::as_slice);
        known.iter().copied().find(|&ahead| (0.0..=run_s).contains(&(shown_s - ahead as f64)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_library_of_this_architecture_is_preferred() {
        let place = tempfile::tempdir().unwrap();
        assert_eq!(library_below(place.path()), None);
        for dir in ["aaa-other-gnu", &format!("{ARCH}-linux-gnu")] {
            let library = place.path().join(dir).join(LIBRARY);
            fs::create_dir_all(library.parent().unwrap()).unwrap();
            fs::write(&library, "").unwrap();
        }
        let found = library_below(place.path()).unwrap();
        assert_eq!(found, place.path().join(format!("{ARCH}-linux-gnu")).join(LIBRARY));
    }

    #[test]
    fn a_step_is_written_and_what_a_clock_showed_tells_by_how_much_it_was_ahead() {
        let dir = tempfile::tempdir().unwrap();
        let mut clocks = WallClocks::new("/x/libfaketime.so.1".into(), dir.path(), &[2]).unwrap();
        let file = dir.path().join("clock-n3");
        assert_eq!(fs::read_to_string(&file).unwrap(), "+0\n");
        clocks.step(2, 3600).unwrap();
        assert_eq!(fs::read_to_string(&file).unwrap(), "+3600\n");
        clocks.step(2, -60).unwrap();
        assert_eq!(fs::read_to_string(&file).unwrap(), "-60\n");
        assert!(clocks.step(1, 60).is_err(), "it has none");
        assert_eq!(clocks.ahead(2, 3612.0, 50.0), Some(3600));
        assert_eq!(clocks.ahead(2, 12.0, 50.0), Some(0));
        assert_eq!(clocks.ahead(2, -48.0, 50.0), Some(-60));
        assert_eq!((clocks.ahead(2, 100.0, 50.0), clocks.ahead(1, 3612.0, 50.0)), (None, None));
        assert!(
            clocks.enter(1).is_empty() && clocks.enter(2)[1] == "LD_PRELOAD=/x/libfaketime.so.1"
        );
    }
}
