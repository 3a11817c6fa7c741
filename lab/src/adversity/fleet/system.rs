//! Which program the nodes run, and with which options.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context;

use super::Peer;

/// A program under test. All programs accept the options of the `node` example that are used here.
#[derive(Debug, Clone)]
pub(crate) struct System {
    /// The name in the report.
    pub(crate) label: String,
    program: PathBuf,
    kind: Kind,
    verdicts: bool,
}

#[derive(Debug, Clone, Copy)]
enum Kind {
    /// Our node with its default profile, which the claims are about.
    Ours,
    /// Our node in its economy profile, to compare with peers that use little bandwidth.
    Economy,
    /// Our node in its profile for the fastest detection.
    Fast,
    /// A peer's agent with one of its profiles.
    Peer(&'static Peer, &'static str),
    /// The same, with all its times so many quarters as long.
    Stretched(&'static Peer, &'static str, u8),
    /// A tuned peer with this threshold.
    Threshold(&'static Peer, u8),
}

/// The settings of a peer that can be tuned, as quarters of its tuned times.
const QUARTERS: [u8; 3] = [2, 4, 16];
const SLOWER_QUARTERS: [u8; 3] = [4, 8, 16];

impl System {
    /// Our own node.
    pub(crate) fn ours(program: PathBuf) -> anyhow::Result<Self> {
        let help = Command::new(&program)
            .arg("--help")
            .output()
            .with_context(|| format!("cannot run {}", program.display()))?;
        let verdicts = String::from_utf8_lossy(&help.stdout).contains("--voters");
        Ok(Self { label: "gossip".into(), program, kind: Kind::Ours, verdicts })
    }

    /// The same program in its economy profile.
    pub(crate) fn in_economy(&self) -> Self {
        Self { label: "gossip, economy".into(), kind: Kind::Economy, ..self.clone() }
    }

    /// The same system with three settings, from fast to cheap. A peer that cannot be tuned, or is
    /// played as it comes, has one.
    pub(crate) fn settings(&self) -> Vec<Self> {
        match self.kind {
            Kind::Ours => {
                let fast = Self { label: "gossip, fast".into(), kind: Kind::Fast, ..self.clone() };
                vec![fast, self.clone(), self.in_economy()]
            }
            // Among the settings above already.
            Kind::Economy => Vec::new(),
            _ => self.stretched(QUARTERS),
        }
    }

    /// The settings for a network with loss or delay. Our node keeps its own.
    pub(crate) fn slower_settings(&self) -> Vec<Self> {
        self.stretched(SLOWER_QUARTERS)
    }

    /// A tuned peer with half its times. Any other system stays as it is.
    pub(crate) fn fastest_setting(&self) -> Vec<Self> {
        self.stretched(QUARTERS).into_iter().take(1).collect()
    }

    /// A tuned peer with its times multiplied, and with lower thresholds. Any other system stays as
    /// it is.
    fn stretched(&self, quarters: [u8; 3]) -> Vec<Self> {
        let peer = match self.kind {
            Kind::Peer(peer, "tuned") if peer.can_be_tuned() => peer,
            _ => return vec![self.clone()],
        };
        let setting = |quarters: u8| match quarters {
            4 => self.clone(),
            _ => Self {
                label: format!("{} × {}", self.label, f64::from(quarters) / 4.0),
                kind: Kind::Stretched(peer, "tuned", quarters),
                ..self.clone()
            },
        };
        let lowered = peer.lower_thresholds().iter().map(|&threshold| Self {
            label: format!("{}, threshold {threshold}", self.label),
            kind: Kind::Threshold(peer, threshold),
            ..self.clone()
        });
        quarters.map(setting).into_iter().chain(lowered).collect()
    }

    /// How long a detector needs before it knows its peer. Until then it is slow on purpose, which
    /// the claims do not cover. For our node, this is fifty heartbeats. Peers get as long as our
    /// node does at its usual interval.
    pub(crate) fn young_s(&self) -> f64 {
        self.config().map_or(0.0, |config| 50.0 * config.interval().as_secs_f64())
    }

    /// The configuration of our node, or of our node as it comes for a peer.
    fn config(&self) -> Option<gossip::Config> {
        let builder = gossip::Config::builder("adversity");
        let config = match self.kind {
            Kind::Economy => builder.economy(),
            Kind::Fast => builder.fast(),
            Kind::Ours | Kind::Peer(..) | Kind::Stretched(..) | Kind::Threshold(..) => builder,
        };
        config.build().ok()
    }

    /// A peer's agent with each of its profiles. The agent may not be built yet.
    pub(crate) fn of_peer(peer: &'static Peer) -> impl Iterator<Item = Self> {
        peer.profiles.iter().map(move |(label, profile)| Self {
            label: format!("{}, {label}", peer.name),
            program: peer.agent(),
            kind: Kind::Peer(peer, profile),
            verdicts: false,
        })
    }

    /// The peer whose agent this is. `None` for our node.
    pub(crate) fn peer(&self) -> Option<&'static Peer> {
        match self.kind {
            Kind::Peer(peer, _) | Kind::Stretched(peer, ..) | Kind::Threshold(peer, _) => {
                Some(peer)
            }
            Kind::Ours | Kind::Economy | Kind::Fast => None,
        }
    }

    /// Whether the claims are about this system.
    pub(crate) fn is_claimed(&self) -> bool {
        matches!(self.kind, Kind::Ours)
    }

    /// Whether this system accepts our node's options and commands.
    pub(crate) fn is_ours(&self) -> bool {
        self.peer().is_none()
    }

    /// Whether a quorum decides who is dead, and grants leases.
    pub(crate) fn has_verdicts(&self) -> bool {
        self.verdicts
    }

    /// The largest cluster in which every node has an opinion of every other. A peer's agent always
    /// has one: the opinion of its cluster.
    pub(crate) fn full_mesh_max(&self) -> usize {
        let config = self.config().filter(|_| self.is_ours());
        config.map_or(usize::MAX, |config| config.full_mesh_max())
    }

    pub(super) fn command(
        &self,
        node: usize,
        addr: SocketAddr,
        seeds: &[String],
        data: Option<&Path>,
        voters: usize,
    ) -> Vec<String> {
        let mut command: Vec<String> = vec![self.program.to_string_lossy().into_owned()];
        let mut push = |words: &[&str]| command.extend(words.iter().map(|word| (*word).to_owned()));
        push(&[
            "--cluster",
            "adversity",
            "--name",
            &format!("n{}", node + 1),
            "--exit-with-parent",
        ]);
        push(&["--bind", &addr.to_string()]);
        if !seeds.is_empty() {
            push(&["--seed", &seeds.join(",")]);
        }
        match self.kind {
            Kind::Peer(_, profile) => push(&["--profile", profile]),
            Kind::Stretched(_, profile, quarters) => {
                push(&["--profile", profile, "--quarters", &quarters.to_string()]);
            }
            Kind::Threshold(_, threshold) => {
                push(&["--profile", "tuned", "--threshold", &threshold.to_string()]);
            }
            kind => {
                if let Some(data) = data {
                    push(&["--data", &data.to_string_lossy()]);
                }
                match kind {
                    Kind::Economy => push(&["--economy"]),
                    Kind::Fast => push(&["--fast"]),
                    _ => push(&["--interval", "100ms"]),
                }
                // Only these nodes are on the network.
                if !addr.ip().is_loopback() {
                    push(&["--insecure"]);
                }
                if self.verdicts && voters > 0 {
                    let names: Vec<String> =
                        (1..=voters).map(|voter| format!("n{voter}")).collect();
                    push(&["--voters", &names.join(",")]);
                }
            }
        }
        command
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::fleet::PEERS;

    #[test]
    fn each_system_that_can_be_tuned_has_three_settings() {
        let ours = System {
            label: "gossip".into(),
            program: "node".into(),
            kind: Kind::Ours,
            verdicts: true,
        };
        let economy = ours.in_economy();
        let peers: Vec<System> = PEERS.iter().flat_map(System::of_peer).collect();
        let all: Vec<String> = [ours, economy]
            .iter()
            .chain(&peers)
            .flat_map(|system| system.settings().into_iter().map(|setting| setting.label))
            .collect();
        let of = |name: &str| all.iter().filter(|label| label.starts_with(name)).count();
        assert_eq!(
            (of("gossip"), of("foca, tuned"), of("foca, default"), of("serf, local")),
            (3, 3, 1, 1),
            "{all:?}"
        );
    }
}
