//! A rolling upgrade of a running cluster from the latest release, including rollbacks. A
//! node that is not yet upgraded holds a lease throughout.
//!
//! `.ci/upgrade` builds the release's programs and runs this.
#![cfg(unix)]

use std::path::PathBuf;
use std::time::{Duration, Instant};

use gossip::Incarnation;
use gossip::report::{LeaseState, QuorumStatus, Report, Verdict};

use crate::nodes::{Nodes, current_program};

const VOTERS: [usize; 3] = [0, 1, 2];
/// The lease holder. It does not vote, and is upgraded last.
const HOLDER: usize = 3;
const NODES: usize = 4;
const LONGEST: Duration = Duration::from_mins(1);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Release {
    Latest,
    Today,
}
use Release::{Latest, Today};

struct Cluster {
    nodes: Nodes,
    /// The incarnation of each running node.
    incarnations: [Option<Incarnation>; NODES],
    /// Whether the holder has to keep its lease.
    held: bool,
}

fn program(release: Release) -> PathBuf {
    match release {
        Latest => {
            let programs = std::env::var_os("RELEASED_PROGRAMS")
                .expect("run .ci/upgrade, which sets this variable");
            PathBuf::from(programs).join("examples/node")
        }
        Today => current_program(),
    }
}

impl Cluster {
    fn start(&mut self, node: usize, release: Release) {
        println!(
            "{:>5.1} s  n{node} starts with {release:?}",
            self.nodes.fleet.begun().elapsed().as_secs_f64()
        );
        self.nodes.start(node, &program(release), &["--lease-length", "3s"]);
    }

    /// Reads all nodes' reports until `wanted` returns a value for one of the node `of`. Fails if a
    /// running node is declared dead or the lease is lost meanwhile.
    fn await_report<T>(
        &mut self,
        what: &str,
        of: usize,
        wanted: impl Fn(&Report) -> Option<T>,
    ) -> T {
        let until = Instant::now() + LONGEST;
        loop {
            let (by, report) = self.nodes.next(what, until);
            self.check(by, &report);
            if let Some(found) = wanted(&report).filter(|_| by == of) {
                return found;
            }
        }
    }

    fn check(&mut self, by: usize, report: &Report) {
        match report {
            Report::Started { incarnation, .. } => {
                let former = self.incarnations[by].replace(*incarnation);
                assert_eq!(former, None, "n{by} has started a new incarnation: {report:?}");
            }
            Report::Stopped { .. } => self.incarnations[by] = None,
            Report::Verdict { node, incarnation, verdict: Verdict::Dead, .. } => {
                let of = (0..NODES).find(|of| format!("n{of}") == node.as_str()).expect("a node");
                assert!(
                    self.incarnations[of].is_none_or(|runs| runs > *incarnation),
                    "n{by}: {report:?}"
                );
            }
            Report::Outdated { node, .. } => panic!("n{by} reports {node} as outdated"),
            Report::Lease { state, .. } if self.held && by == HOLDER => {
                assert!(
                    [LeaseState::Endangered, LeaseState::Safe].contains(state),
                    "n{by}: {report:?}"
                );
            }
            _ => {}
        }
    }

    fn stop(&mut self, node: usize) {
        self.nodes.fleet.tell(node, "leave");
        self.await_report("a leave notice", node, |report| {
            matches!(report, Report::Stopped { .. }).then_some(())
        });
        self.nodes.fleet.await_end(node, Duration::from_secs(10)).expect("it ends");
    }

    /// Follows the manual: replaces one node, and waits until it is in quorum before the next.
    fn replace(&mut self, node: usize, release: Release) {
        self.stop(node);
        self.start(node, release);
        self.await_quorum(node);
    }

    fn await_quorum(&mut self, node: usize) {
        self.await_report("a majority", node, |report| {
            matches!(report, Report::Standing { standing: QuorumStatus::InQuorum, .. })
                .then_some(())
        });
    }

    /// The cluster version that this node sees, and the nodes that prevent a higher one.
    fn level(&mut self, node: usize) -> (u8, Vec<String>) {
        self.nodes.fleet.tell(node, "level");
        self.await_report("a level", node, |report| match report {
            Report::Level { level, behind, .. } => {
                Some((*level, behind.iter().map(ToString::to_string).collect()))
            }
            _ => None,
        })
    }

    fn granted(&mut self, node: usize, lease: &str) {
        self.nodes.fleet.tell(node, &format!("acquire {lease}"));
        self.await_report("a grant", node, |report| {
            matches!(report, Report::Lease { state: LeaseState::Granted, .. }).then_some(())
        });
    }
}

/// Starts a cluster of the release, and upgrades its voters, with a rollback and a second upgrade.
/// The holder still runs the release.
fn upgrade_voters() -> Cluster {
    let mut cluster =
        Cluster { nodes: Nodes::new(NODES), incarnations: [None; NODES], held: false };
    for node in 0..NODES {
        cluster.start(node, Latest);
    }
    cluster.await_quorum(HOLDER);
    cluster.granted(HOLDER, "job");
    cluster.held = true;
    for (node, release) in
        [(0, Today), (1, Today), (1, Latest), (2, Today), (0, Latest), (0, Today), (1, Today)]
    {
        cluster.replace(node, release);
    }
    cluster
}

/// The old node has held its lease throughout. It releases the lease, and is upgraded too.
fn upgrade_holder(cluster: &mut Cluster) {
    cluster.nodes.fleet.tell(HOLDER, "standing");
    cluster.await_quorum(HOLDER);
    cluster.held = false;
    cluster.nodes.fleet.tell(HOLDER, "release job");
    cluster.granted(1, "job");
    cluster.replace(HOLDER, Today);
    cluster.granted(HOLDER, "other");
    assert_eq!(cluster.level(0), (2, Vec::new()));
}

#[test]
#[ignore = "needs the program of the release: run .ci/upgrade"]
fn a_cluster_of_the_latest_release_is_upgraded_while_it_runs() {
    let mut cluster = upgrade_voters();
    // The release has raised the cluster version at its bootstrap.
    for node in VOTERS {
        assert_eq!(cluster.level(node), (2, Vec::new()));
    }
    cluster.replace(2, Latest);
    cluster.replace(2, Today);
    upgrade_holder(&mut cluster);
}
