//! The other projects in the comparison: their agents, profiles, and what must be installed for
//! them.

use std::env;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

/// A project that is compared with our node. Its agent is a package of its own under
/// `lab/peers`, outside the workspace.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Peer {
    pub(super) name: &'static str,
    /// Its profiles: the name in the report, and the name that the agent expects.
    pub(super) profiles: [(&'static str, &'static str); 2],
    /// The installed program that the agent runs, if the project is a program and not a library.
    program: Option<Installed>,
}

/// A program that must be installed.
#[derive(Debug, PartialEq, Eq)]
struct Installed {
    name: &'static str,
    advice: &'static str,
    /// Why a preloaded library cannot give this program its own wall clock.
    only_true_clock: &'static str,
}

const DEFAULT_AND_TUNED: [(&str, &str); 2] = [("default", "default"), ("tuned", "tuned")];

/// All compared projects.
pub(crate) static PEERS: [Peer; 4] = [
    Peer { name: "foca", profiles: DEFAULT_AND_TUNED, program: None },
    Peer { name: "chitchat", profiles: DEFAULT_AND_TUNED, program: None },
    Peer { name: "memberlist", profiles: DEFAULT_AND_TUNED, program: None },
    Peer {
        name: "serf",
        // Serf cannot be tuned. This is the fastest of its three profiles.
        profiles: [("default", "default"), ("local", "tuned")],
        program: Some(Installed {
            name: "serf",
            advice: "install the package serf (Debian, Ubuntu), or put the program of its authors \
                     into PATH",
            only_true_clock: "is a program in Go, which asks the kernel for the time and not the \
                              C library",
        }),
    },
];

impl Peer {
    /// Whether its times can be set one by one.
    pub(super) fn can_be_tuned(&self) -> bool {
        self.program.is_none()
    }

    /// The thresholds to try below its default, if its detector has one. They cost no traffic.
    /// With 3, chitchat suspects healthy nodes all the time.
    pub(super) fn lower_thresholds(&self) -> &'static [u8] {
        if self.name == "chitchat" { &[4, 5, 6] } else { &[] }
    }

    /// Why the project cannot run here, if it cannot.
    pub(crate) fn obstacle(&self) -> Option<String> {
        let Installed { name, advice, .. } = self.program.as_ref()?;
        let path = env::var_os("PATH").unwrap_or_default();
        (!is_in_path(name, &path)).then(|| format!("{name} is not installed: {advice}"))
    }

    /// Why its processes cannot have their own wall clocks, if they cannot.
    pub(crate) fn only_true_clock(&self) -> Option<String> {
        self.program.as_ref().map(|program| program.only_true_clock.to_owned())
    }

    /// The directory of its agent's package.
    pub(super) fn package(&self) -> PathBuf {
        home().join(self.name)
    }

    /// The path of its agent, once it is built.
    pub(super) fn agent(&self) -> PathBuf {
        home().join("target/release").join(format!("{}-agent", self.name))
    }
}

fn home() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("peers")
}

fn is_in_path(program: &str, path: &OsStr) -> bool {
    env::split_paths(path).any(|dir| dir.join(program).is_file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_looked_for_where_a_shell_would() {
        let (empty, full) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        std::fs::write(full.path().join("serf"), "").unwrap();
        let path = env::join_paths([empty.path(), full.path()]).unwrap();
        assert!(is_in_path("serf", &path));
        assert!(
            !is_in_path("serf", empty.path().as_os_str()) && !is_in_path("serf", OsStr::new(""))
        );
    }

    #[test]
    fn only_a_program_that_is_installed_can_be_missing() {
        for peer in &PEERS {
            assert!(peer.program.is_some() || peer.obstacle().is_none(), "{}", peer.name);
            assert!(peer.package().join("Cargo.toml").is_file(), "{}", peer.name);
        }
    }
}
