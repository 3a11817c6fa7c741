//! Control groups (cgroup v2): a client names its own, and the agent sees when no process is left
//! in it.
//!
//! A group is named by its inode number, which is the same in all namespaces, and is not used again
//! before a reboot.

use std::collections::VecDeque;
use std::fs::{self, File};
use std::os::unix::fs::{DirEntryExt as _, FileExt as _};
use std::path::Path;
use std::time::Duration;

use tokio::time::sleep;

/// The request header in which a client names a group that contains all its work under a lease.
pub(crate) const HEADER: &str = "gossip-cgroup";
/// The most groups that a search visits.
const GROUPS_MAX: usize = 16_384;
/// The shortest and the longest time between two checks. Most groups are empty a moment after their
/// connection ends.
const POLL_MIN: Duration = Duration::from_millis(1);
const POLL_MAX: Duration = Duration::from_millis(50);

/// Where the hierarchy is mounted: alone, or beside those of version 1.
fn root() -> Option<&'static Path> {
    let mounts = ["/sys/fs/cgroup", "/sys/fs/cgroup/unified"].map(Path::new);
    mounts.into_iter().find(|mount| mount.join("cgroup.controllers").exists())
}

/// The group of this process.
#[cfg(target_os = "linux")]
pub(crate) fn own() -> Option<u64> {
    use std::os::unix::fs::MetadataExt as _;
    let (root, groups) = (root()?, fs::read_to_string("/proc/self/cgroup").ok()?);
    let path = groups.lines().find_map(|line| line.strip_prefix("0::/"))?;
    let pid = std::process::id().to_string();
    let lists = |dir: &Path| {
        fs::read_to_string(dir.join("cgroup.procs"))
            .is_ok_and(|all| all.lines().any(|it| it == pid))
    };
    // In a container, the mount may begin at this very group.
    let dir = [root.join(path), root.to_owned()].into_iter().find(|dir| lists(dir))?;
    Some(fs::metadata(dir).ok()?.ino())
}

/// A group that had processes when it was found. This is its file `cgroup.events`.
#[derive(Debug)]
pub(crate) struct Cgroup(File);

impl Cgroup {
    /// Searches the groups below the root that this process sees. The root itself contains this
    /// process. Blocks.
    pub(crate) fn find(inode: u64) -> Option<Self> {
        let mut dirs = VecDeque::from([root()?.to_owned()]);
        for _ in 0..GROUPS_MAX {
            let entries = fs::read_dir(dirs.pop_front()?).into_iter().flatten().flatten();
            for group in entries.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir())) {
                if group.ino() == inode {
                    return File::open(group.path().join("cgroup.events"))
                        .ok()
                        .map(Self)
                        .filter(|it| !it.is_empty());
                }
                dirs.push_back(group.path());
            }
        }
        None
    }

    /// Waits until no process is left in the group, or in any below it. Cancel safe.
    pub(crate) async fn emptied(&self) {
        let mut pause = POLL_MIN;
        while !self.is_empty() {
            sleep(pause).await;
            pause = POLL_MAX.min(pause + pause / 8);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        let mut events = [0; 256];
        match self.0.read_at(&mut events, 0) {
            Ok(len) => {
                events[..len].split(|&byte| byte == b'\n').any(|line| line == b"populated 0")
            }
            // The group was removed, which is possible only while it is empty.
            Err(error) => error.raw_os_error() == Some(rustix::io::Errno::NODEV.raw_os_error()),
        }
    }
}
