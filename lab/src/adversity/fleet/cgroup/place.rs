//! Finds places where control groups for CPU time can be created.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use procfs::ProcessCGroup;
use procfs::process::MountInfo;

/// The version of the kernel's interface.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Version {
    One,
    Two,
}

impl Version {
    /// The files of a group that set the limit, and what to write to each, in this order.
    pub(super) fn limits(self, quota: Duration, period: Duration) -> Vec<(&'static str, String)> {
        let (quota, period) = (quota.as_micros(), period.as_micros());
        match self {
            Self::One => {
                vec![
                    ("cpu.cfs_period_us", period.to_string()),
                    ("cpu.cfs_quota_us", quota.to_string()),
                ]
            }
            Self::Two => vec![("cpu.max", format!("{quota} {period}"))],
        }
    }
}

/// A group in which another group can be created.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Place {
    pub(super) version: Version,
    pub(super) parent: PathBuf,
    /// The group of this program, and so of the processes that it starts.
    pub(super) home: PathBuf,
}

/// All possible places, those nearest to this program's own group first, from its mounts and its
/// groups.
pub(super) fn places(mounts: &[MountInfo], groups: &[ProcessCGroup]) -> Vec<Place> {
    mounts
        .iter()
        .filter_map(|mount| group_in(mount, groups))
        .flat_map(|(version, root, home)| from(version, &root, &home))
        .collect()
}

/// The version, the root and this program's group of a mount, if the mount is about CPU time.
fn group_in(mount: &MountInfo, groups: &[ProcessCGroup]) -> Option<(Version, PathBuf, PathBuf)> {
    let version = match mount.fs_type.as_str() {
        "cgroup" if mount.super_options.contains_key("cpu") => Version::One,
        "cgroup2" => Version::Two,
        _ => return None,
    };
    let own = groups.iter().find(|group| match version {
        Version::One => group.controllers.iter().any(|controller| controller == "cpu"),
        Version::Two => group.controllers.is_empty(),
    })?;
    let root = mount.mount_point.clone();
    // In a container, the mount may begin at a group whose own path is not visible.
    let home = Path::new(&own.pathname)
        .strip_prefix(&mount.root)
        .map_or(root.clone(), |below| root.join(below));
    Some((version, root, home))
}

fn from(version: Version, root: &Path, home: &Path) -> Vec<Place> {
    let home = if home.exists() { home } else { root };
    let mut places = Vec::new();
    for parent in home.ancestors().take_while(|dir| dir.starts_with(root)) {
        // In version 2, a group only has the controllers that its parent passes on, and a group
        // with processes of its own passes on none.
        let hands_down = || {
            let text =
                fs::read_to_string(parent.join("cgroup.subtree_control")).unwrap_or_default();
            text.split_whitespace().any(|controller| controller == "cpu")
        };
        if version == Version::One || hands_down() {
            places.push(Place { version, parent: parent.to_owned(), home: home.to_owned() });
        }
    }
    places
}

#[cfg(test)]
mod tests {
    use procfs::{FromRead as _, ProcessCGroups};

    use super::*;

    #[test]
    fn mounts_are_found_and_the_own_group_in_them() {
        let one = "32 31 0:29 / /c/cpu,cpuacct rw,relatime - cgroup cgroup rw,cpu,cpuacct";
        let groups = "3:cpuset:/\n1:cpuacct,cpu:/a/b\n0::/user.slice";
        let ProcessCGroups(groups) = ProcessCGroups::from_read(groups.as_bytes()).unwrap();
        let mount = |line: &str| group_in(&MountInfo::from_line(line).unwrap(), &groups);
        let found = mount(one).unwrap();
        assert_eq!(found, (Version::One, "/c/cpu,cpuacct".into(), "/c/cpu,cpuacct/a/b".into()));
        let two = "41 31 0:38 / /c rw,relatime shared:4 - cgroup2 cgroup2 rw,nsdelegate";
        assert_eq!(mount(two).unwrap(), (Version::Two, "/c".into(), "/c/user.slice".into()));
        for other in [
            "34 31 0:31 / /c/cpuset rw - cgroup cgroup rw,cpuset",
            "23 1 0:20 / / rw - ext4 /dev/sda rw,cpu",
        ] {
            assert_eq!(mount(other), None, "{other}");
        }
        let inner = "32 31 0:29 /docker/x /c/cpu rw - cgroup cgroup rw,cpu";
        assert_eq!(mount(inner).unwrap().2, Path::new("/c/cpu"), "the own group is outside");
    }

    #[test]
    fn a_group_of_version_2_is_made_where_cpu_time_is_handed_down() {
        let root = tempfile::tempdir().unwrap();
        let home = root.path().join("a/b");
        fs::create_dir_all(&home).unwrap();
        fs::write(root.path().join("cgroup.subtree_control"), "cpuset cpu io\n").unwrap();
        fs::write(root.path().join("a/cgroup.subtree_control"), "cpuset io\n").unwrap();
        let found = from(Version::Two, root.path(), &home);
        let wanted =
            Place { version: Version::Two, parent: root.path().to_owned(), home: home.clone() };
        assert_eq!(found, [wanted]);
        let parents: Vec<PathBuf> =
            from(Version::One, root.path(), &home).into_iter().map(|p| p.parent).collect();
        assert_eq!(parents, [home, root.path().join("a"), root.path().to_owned()]);
        assert_eq!(from(Version::One, root.path(), &root.path().join("gone")).len(), 1);
    }

    #[test]
    fn limits_are_in_microseconds() {
        let (quota, period) = (Duration::from_millis(5), Duration::from_millis(100));
        assert_eq!(Version::Two.limits(quota, period), [("cpu.max", "5000 100000".to_owned())]);
        assert_eq!(Version::One.limits(quota, period)[1], ("cpu.cfs_quota_us", "5000".to_owned()));
    }
}
