//! Checks the data directory: its file system, its free space and how long a write takes.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::path::Path;
use std::time::{Duration, Instant};

use gossip::exit::remote_file_system;
use rustix::fs::statvfs;

use super::finding::Finding;
use super::input::AgentState;

/// A voter writes a few kilobytes at a time. Below this, something else will soon fill the disk.
const FREE_BYTES_MIN: u64 = 16 << 20;
const SYNCS: usize = 3;

pub(super) fn check(state: &AgentState) -> Option<Finding> {
    const CHECK: &str = "disk";
    let dir = state.setting("data")?;
    let unknown = |error: io::Error| {
        Finding::note(
            CHECK,
            format!("{dir} cannot be tried: {error}: run this as the agent's user"),
        )
    };
    // Without voters, the directory holds nothing that safety depends on.
    let has_voters = state.view.is_some() || state.setting("voters").is_some();
    if has_voters && let Some(kind) = remote_file_system(Path::new(dir)) {
        let message = format!(
            "{dir} is on a network or FUSE file system ({kind}), where promises may get lost: use \
             a local disk"
        );
        return Some(Finding::wrong(CHECK, message));
    }
    let kind = kind(dir).filter(|_| has_voters);
    Some(match (kind, free_bytes(Path::new(dir)), sync_time(Path::new(dir))) {
        (Some(kind), ..) if kind == "tmpfs" => Finding::wrong(
            CHECK,
            format!(
                "{dir} is in memory, and a voter must not lose its state: use persistent storage"
            ),
        ),
        (_, Ok(free_bytes), _) if free_bytes < FREE_BYTES_MIN => Finding::wrong(
            CHECK,
            format!("{dir} has {} MB left: free some space", free_bytes >> 20),
        ),
        (_, Err(error), _) | (_, _, Err(error)) => unknown(error),
        (_, _, Ok(time)) if time > Duration::from_millis(200) => Finding::note(
            CHECK,
            format!(
                "a write to {dir} takes {time:.1?}: decisions wait for it, so use a faster disk \
                 for voters"
            ),
        ),
        (_, Ok(free_bytes), Ok(time)) => Finding::good(
            CHECK,
            format!("{dir} has {} MB left, and a write takes {time:.1?}", free_bytes >> 20),
        ),
    })
}

/// The kind of the file system that a directory is on.
fn kind(dir: &str) -> Option<String> {
    let path = fs::canonicalize(dir).ok()?;
    let mounts = fs::read_to_string("/proc/self/mounts").ok()?;
    let mounts = mounts.lines().filter_map(|line| {
        let mut words = line.split(' ').skip(1);
        Some((words.next()?, words.next()?))
    });
    // Of two at the same place, the later one covers the other.
    let holding = mounts.filter(|(place, _)| path.starts_with(place));
    holding.max_by_key(|(place, _)| place.len()).map(|(_, kind)| kind.to_owned())
}

fn free_bytes(dir: &Path) -> io::Result<u64> {
    let disk = statvfs(dir)?;
    Ok(disk.f_bavail.saturating_mul(disk.f_frsize))
}

/// How long a small write takes until it would survive a power failure: the middle one of a few.
fn sync_time(dir: &Path) -> io::Result<Duration> {
    let path = dir.join(format!(".doctor-{}", std::process::id()));
    let file = OpenOptions::new().write(true).create_new(true).open(&path)?;
    let times = (0..SYNCS).map(|_| write(&file)).collect::<io::Result<Vec<_>>>();
    fs::remove_file(path)?;
    let mut times = times?;
    times.sort_unstable();
    Ok(times[SYNCS / 2])
}

fn write(mut file: &File) -> io::Result<Duration> {
    let began = Instant::now();
    file.write_all(&[0; 4096])?;
    file.sync_data()?;
    Ok(began.elapsed())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directory_is_measured_and_left_empty() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().to_str().expect("UTF-8");
        let lists_mounts = Path::new("/proc/self/mounts").exists();
        assert_eq!(kind(path).is_some_and(|kind| !kind.is_empty()), lists_mounts);
        assert!(free_bytes(dir.path()).is_ok_and(|free| free > 0));
        assert!(sync_time(dir.path()).is_ok());
        assert_eq!(fs::read_dir(dir.path()).expect("readable").count(), 0, "nothing is left");
    }
}
