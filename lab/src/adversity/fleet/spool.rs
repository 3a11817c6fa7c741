//! Lets a node write its lines to a file, which the harness reads after the scenario.
//!
//! Reading the lines of hundreds of nodes as they come would take much of the CPU time whose
//! shortage a mass failure is about.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use anyhow::Context as _;
use serde_json::Value;

/// The file with the output of one process.
#[derive(Debug)]
pub(super) struct Spool {
    pub(super) node: usize,
    path: PathBuf,
    started: SystemTime,
}

impl Spool {
    /// Returns a spool in `dir` for a process that starts now. `number` must differ between the
    /// spools of one directory.
    pub(super) fn new(dir: &Path, number: usize, node: usize) -> Self {
        Self { node, path: dir.join(format!("lines-{number}")), started: SystemTime::now() }
    }

    /// The command prefix that redirects standard output. The pipe stays open, so that its end
    /// still reports the process's exit.
    pub(super) fn redirect(&self) -> [String; 4] {
        ["sh", "-c", r#"exec "$@" 3>&1 >"$0""#, &self.path.to_string_lossy()].map(String::from)
    }

    /// The lines so far, each with its time in seconds after `begun`.
    ///
    /// A line has the time since its node started, and the last one was written when the file was
    /// last modified. That time is exact to a tick of the kernel's clock, which is a few
    /// milliseconds.
    pub(super) fn lines(&self, begun: SystemTime) -> anyhow::Result<Vec<(f64, String)>> {
        let file = File::open(&self.path)
            .with_context(|| format!("cannot open {}", self.path.display()))?;
        let (metadata, mut text) = (file.metadata()?, String::new());
        file.take(metadata.len()).read_to_string(&mut text)?;
        let seconds =
            |time: SystemTime| time.duration_since(begun).unwrap_or_default().as_secs_f64();
        let timed = |line: &str| {
            let t = serde_json::from_str::<Value>(line).ok().and_then(|line| line["t"].as_f64());
            t.map(|t| (t, line.to_owned())).with_context(|| format!("`{line}` has no time"))
        };
        let whole = text.split_inclusive('\n').filter_map(|line| line.strip_suffix('\n'));
        let lines = whole.map(timed).collect::<anyhow::Result<Vec<_>>>()?;
        let last = lines.last().map_or(0.0, |(t, _)| *t);
        let start = (seconds(metadata.modified()?) - last).max(seconds(self.started));
        Ok(lines.into_iter().map(|(t, line)| (start + t, line)).collect())
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn lines_are_timed_back_from_the_last_write() {
        let dir = tempfile::tempdir().unwrap();
        let spool = Spool::new(dir.path(), 0, 7);
        std::fs::write(&spool.path, "{\"t\":0.5}\n{\"t\":4}\n").unwrap();
        File::open(&spool.path)
            .unwrap()
            .set_modified(spool.started + Duration::from_secs(5))
            .unwrap();
        let lines = spool.lines(spool.started - Duration::from_secs(10)).unwrap();
        assert_eq!(lines, [(11.5, "{\"t\":0.5}".into()), (15.0, "{\"t\":4}".into())]);
    }
}
