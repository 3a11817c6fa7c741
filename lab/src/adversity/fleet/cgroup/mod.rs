//! Control groups that limit processes to a share of a CPU, as for a container with a quota.
//!
//! A group also tells how often the kernel held its processes back. Both versions of control groups
//! work, if this program may create one. Dropping a group releases its processes and removes it.

mod place;

use std::fs;
use std::io;
use std::path::PathBuf;
use std::thread;
use std::time::Duration;

use anyhow::{Context, anyhow};
use procfs::process::Process;

use place::{Place, Version, places};

/// How often, and at what distance, to retry removing a group whose last process has just gone.
const REMOVALS: usize = 50;
const REMOVAL_PAUSE: Duration = Duration::from_millis(20);

/// A control group.
#[derive(Debug)]
pub(crate) struct Cgroup {
    place: Place,
    dir: PathBuf,
}

/// How often the processes of a group were held back.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub(crate) struct Throttling {
    /// Periods in which the processes had something to do.
    pub(crate) periods: u64,
    /// Those of these periods in which the quota was used up.
    pub(crate) throttled: u64,
}

impl Cgroup {
    /// Creates an empty group that gets `quota` of one CPU in every `period`.
    ///
    /// # Errors
    ///
    /// Says why no group can be created here.
    pub(crate) fn new(name: &str, quota: Duration, period: Duration) -> anyhow::Result<Self> {
        let own = Process::myself().context("cannot find out about this process")?;
        let mut why = anyhow!("no controller for CPU time is mounted");
        for place in places(&own.mountinfo()?.0, &own.cgroups()?.0) {
            match Self::make(place, name, quota, period) {
                Ok(group) => return Ok(group),
                Err(error) => why = error.context("cannot make a control group"),
            }
        }
        Err(why)
    }

    fn make(place: Place, name: &str, quota: Duration, period: Duration) -> anyhow::Result<Self> {
        let dir = place.parent.join(name);
        fs::create_dir(&dir)?;
        // Create the value first, so that the directory is removed if the rest fails.
        let group = Self { place, dir };
        for (file, text) in group.place.version.limits(quota, period) {
            fs::write(group.dir.join(file), text).with_context(|| format!("cannot set {file}"))?;
        }
        Ok(group)
    }

    /// The kind of control group, for reports.
    pub(crate) fn kind(&self) -> &'static str {
        match self.place.version {
            Version::One => "cgroup v1",
            Version::Two => "cgroup v2",
        }
    }

    /// Moves a process with all its threads into the group.
    pub(crate) fn take(&self, pid: u32) -> anyhow::Result<()> {
        fs::write(self.dir.join("cgroup.procs"), pid.to_string())
            .context("cannot move a process to its control group")
    }

    pub(crate) fn throttling(&self) -> anyhow::Result<Throttling> {
        let text = fs::read_to_string(self.dir.join("cpu.stat")).context("cannot read cpu.stat")?;
        throttling(&text).context("cpu.stat says nothing of periods")
    }

    fn remove(&self) -> io::Result<()> {
        let mut last = Ok(());
        for _ in 0..REMOVALS {
            let inside = fs::read_to_string(self.dir.join("cgroup.procs")).unwrap_or_default();
            for pid in inside.lines() {
                // This fails if the process has ended meanwhile, which does not matter.
                _ = fs::write(self.place.home.join("cgroup.procs"), pid);
            }
            last = fs::remove_dir(&self.dir);
            if last.is_ok() {
                break;
            }
            thread::sleep(REMOVAL_PAUSE);
        }
        last
    }
}

impl Drop for Cgroup {
    fn drop(&mut self) {
        if let Err(error) = self.remove() {
            eprintln!("cannot remove {}: {error}", self.dir.display());
        }
    }
}

fn throttling(stat: &str) -> Option<Throttling> {
    let count = |name: &str| {
        let value = stat.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
        value?.trim().parse().ok()
    };
    Some(Throttling { periods: count("nr_periods")?, throttled: count("nr_throttled")? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_versions_of_cpu_stat_are_understood() {
        let one = "nr_periods 300\nnr_throttled 298\nthrottled_time 28000000000\nnr_bursts \
                   0\nburst_time 0\n";
        let two = "usage_usec 9\nuser_usec 5\nsystem_usec 4\nnr_periods 300\nnr_throttled \
                   298\nthrottled_usec 28000000\n";
        for text in [one, two] {
            assert_eq!(throttling(text), Some(Throttling { periods: 300, throttled: 298 }));
        }
        // Without a quota, version 2 does not count periods.
        assert_eq!(throttling("usage_usec 9\nuser_usec 5\nsystem_usec 4\n"), None);
    }
}
