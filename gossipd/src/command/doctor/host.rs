//! Checks of the host: CPU, disk, and socket buffers.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::path::Path;
use std::time::{Duration, Instant};

use rustix::fs::statvfs;

use super::finding::Finding;
use super::state::AgentState;

/// The largest acceptable share of its uptime for which the agent was stalled.
const PAUSED_MAX: f64 = 0.01;
/// A voter writes a few kilobytes at a time. Below this, something else will soon fill the disk.
const FREE_BYTES_MIN: u64 = 16 << 20;
const SYNCS: usize = 3;

pub(super) fn check(state: &AgentState) -> Vec<Finding> {
    let mut findings = vec![cpu(state)];
    findings.extend(disk(state));
    findings.extend(datagrams(state));
    findings
}

fn cpu(state: &AgentState) -> Finding {
    const CHECK: &str = "processor";
    let paused = state.counters.paused_us as f64 / 1e6;
    let share = paused / state.own.uptime.max(1.0);
    match throttled(state.own.pid) {
        Some(times) if times > 0 => Finding::wrong(
            CHECK,
            format!(
                "a limit has stopped the agent {times} times: remove the CPU limit of its cgroup"
            ),
        ),
        _ if share > PAUSED_MAX => {
            let message = format!(
                "the agent was stalled for {paused:.1} s in all: the host is too busy, give it \
                 priority (Nice=-10)"
            );
            Finding::wrong(CHECK, message)
        }
        _ => Finding::good(CHECK, format!("the agent was stalled for {paused:.1} s in all")),
    }
}

/// How often the limit of its cgroup has stopped a process.
fn throttled(pid: u32) -> Option<u64> {
    let groups = fs::read_to_string(format!("/proc/{pid}/cgroup")).ok()?;
    let group = groups.lines().find_map(|line| line.strip_prefix("0::"))?;
    let counts = fs::read_to_string(format!("/sys/fs/cgroup{group}/cpu.stat")).ok()?;
    counts.lines().find_map(|line| line.strip_prefix("nr_throttled "))?.parse().ok()
}

fn disk(state: &AgentState) -> Option<Finding> {
    const CHECK: &str = "disk";
    let dir = state.setting("data")?;
    let unknown = |error: io::Error| {
        Finding::note(
            CHECK,
            format!("{dir} cannot be tried: {error}: run this as the agent's user"),
        )
    };
    // Without voters, the directory holds nothing that safety depends on.
    let kind = kind(dir).filter(|_| state.view.is_some() || state.setting("voters").is_some());
    Some(match (kind, free_bytes(Path::new(dir)), sync_time(Path::new(dir))) {
        (Some(kind), ..) if REMOTE.contains(&&*kind) => {
            let message = format!(
                "{dir} is on a network file system ({kind}), where promises may get lost: use a \
                 local disk"
            );
            Finding::wrong(CHECK, message)
        }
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

const REMOTE: [&str; 8] =
    ["nfs", "nfs4", "cifs", "smb3", "9p", "ceph", "fuse.sshfs", "fuse.glusterfs"];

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

fn datagrams(state: &AgentState) -> Option<Finding> {
    const CHECK: &str = "datagrams";
    let table = if state.own.addr.is_ipv4() { "udp" } else { "udp6" };
    let table = fs::read_to_string(format!("/proc/{}/net/{table}", state.own.pid)).ok()?;
    let lost = lost(&table, state.own.addr.port())?;
    let buffer = state.setting("socket-buffer").unwrap_or("4194304");
    Some(if lost > 0 {
        let message = format!(
            "{lost} were lost as the socket's buffer was full: `sysctl \
             net.core.rmem_max={buffer}`, and restart the agent"
        );
        Finding::wrong(CHECK, message)
    } else {
        Finding::good(CHECK, "none was dropped by a full receive buffer")
    })
}

/// How many datagrams the kernel has dropped at the socket with this port.
fn lost(table: &str, port: u16) -> Option<u64> {
    let sockets = table.lines().skip(1).map(|line| line.split_whitespace().collect::<Vec<_>>());
    let mine = |socket: &Vec<&str>| {
        let local = socket.get(1).and_then(|local| local.rsplit(':').next());
        local.is_some_and(|local| u16::from_str_radix(local, 16) == Ok(port))
    };
    sockets.filter(mine).filter_map(|socket| socket.last()?.parse::<u64>().ok()).max()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_kernel_is_read_as_it_writes() {
        let table = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  \
             timeout inode ref pointer drops\n  127: 0100007F:1B59 00000000:0000 07 \
             00000000:00000000 00:00000000 00000000     0        0 81 2 0000000000000000 12\n";
        assert_eq!(lost(table, 7001), Some(12));
        assert_eq!(lost(table, 7002), None);
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().to_str().expect("UTF-8");
        assert!(kind(path).is_some_and(|kind| !kind.is_empty()));
        assert!(free_bytes(dir.path()).is_ok_and(|free| free > 0));
        assert!(sync_time(dir.path()).is_ok());
        assert_eq!(fs::read_dir(dir.path()).expect("readable").count(), 0, "nothing is left");
    }
}
