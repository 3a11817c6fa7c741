//! Key rotation in a running cluster of five real nodes, one of which is down meanwhile.
//!
//! Nodes reload their key files every ten seconds, so this takes a minute. It runs on request:
//!
//!     cargo test -p examples --test checks rotation:: -- --ignored --nocapture
#![cfg(unix)]

use std::fs;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use fleet::{Fleet, Printed};
use gossip::report::{LeaseState, Line, Report};
use tempfile::TempDir;

const KEYS: [&str; 2] = [
    "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=",
    "key ICEiIyQlJicoKSorLC0uLzAxMjM0NTY3ODk6Ozw9Pj8=",
];
const NODES: usize = 5;
/// The node that is down during the rotation, and the node that holds a lease throughout.
const AWAY: usize = 4;
const HOLDER: usize = 3;
/// Longer than two reloads of a key file.
const LONGEST: Duration = Duration::from_secs(40);

struct Cluster {
    dir: TempDir,
    addrs: Vec<SocketAddr>,
    fleet: Fleet,
}

impl Cluster {
    fn list(&self, node: usize, lines: &[&str]) {
        fs::write(self.dir.path().join(format!("{node}.keys")), lines.join("\n"))
            .expect("writable");
    }

    fn start(&mut self, node: usize) {
        // Examples are built next to the tests.
        let test = std::env::current_exe().expect("this program");
        let program: PathBuf =
            test.parent().and_then(|deps| deps.parent()).expect("a folder").join("examples/node");
        let file = |kind: &str| self.dir.path().join(format!("{node}.{kind}"));
        let mut command = Command::new(program);
        command.args(["--cluster", "rotation", "--exit-with-parent", "--voters", "n0,n1,n2"]);
        command.args(["--name", &format!("n{node}"), "--bind", &self.addrs[node].to_string()]);
        command.arg("--data").arg(file("data")).arg("--keys").arg(file("keys"));
        let seeds: Vec<String> = self.addrs.iter().map(SocketAddr::to_string).collect();
        command.args(["--seed", &seeds.join(",")]);
        self.fleet.start(node, command).expect("starts");
    }

    /// Reads all nodes' reports until `wanted` returns a value. Fails if a node suspects another or
    /// loses the lease meanwhile.
    fn hear<T>(&mut self, what: &str, mut wanted: impl FnMut(usize, Report) -> Option<T>) -> T {
        let until = Instant::now() + LONGEST;
        while Instant::now() < until {
            let Some(heard) = self.fleet.hear(Duration::from_secs(1)) else { continue };
            let Printed::Line(line) = heard.what else { continue };
            let Line { report, .. } = serde_json::from_str(&line).expect("a line");
            let by = heard.by;
            // A node that is leaving receives no more heartbeats, so it may suspect the others.
            assert!(by == AWAY || !matches!(report, Report::Suspected { .. }), "n{by}: {line}");
            let lost =
                matches!(&report, Report::Lease { state, .. } if *state != LeaseState::Granted);
            assert!(!lost && !matches!(report, Report::KeyUnknown { .. }), "n{by}: {line}");
            if let Some(found) = wanted(by, report) {
                return found;
            }
        }
        panic!("{what} took more than {LONGEST:?}");
    }

    /// Waits until each of these nodes has this many entries in its key list, and all other nodes
    /// use the first one for it.
    fn speak(&mut self, nodes: &[usize], entries: usize) {
        for &node in nodes {
            self.fleet.tell(node, "keys");
            while !self.hear("a change of keys", |by, report| match report {
                Report::Keys { keys, .. } if by == node => {
                    Some(keys.len() == entries && keys[0].members.len() == nodes.len() - 1)
                }
                _ => None,
            }) {
                std::thread::sleep(Duration::from_millis(200));
                // Keep metadata updates flowing.
                self.fleet.tell(node, &format!("set now {:?}", self.fleet.begun().elapsed()));
                self.fleet.tell(node, "keys");
            }
        }
    }
}

#[test]
#[ignore = "takes a minute; the simulation of sealed links is its short form"]
fn keys_are_replaced_while_nodes_run_and_one_is_away() {
    let addrs = fleet::free_addrs(NODES).expect("free ports");
    let dir = tempfile::tempdir().expect("a directory");
    let mut cluster = Cluster { dir, addrs, fleet: Fleet::new(NODES) };
    for node in 0..NODES {
        cluster.list(node, &["plain"]);
        cluster.start(node);
    }
    cluster.speak(&[0, 1, 2, 3, 4], 1);
    cluster.fleet.tell(HOLDER, "acquire job");
    cluster.hear("a grant", |_, report| matches!(report, Report::Lease { .. }).then_some(()));

    for (old, new, order) in
        [("plain", KEYS[0], [2, 4, 0, 3, 1]), (KEYS[0], KEYS[1], [1, 3, 4, 0, 2])]
    {
        cluster.fleet.tell(AWAY, "leave");
        cluster.hear("a leave notice", |by, report| {
            (by == AWAY && matches!(report, Report::Stopped { .. })).then_some(())
        });
        for node in order {
            cluster.list(node, &[new, old]);
            std::thread::sleep(Duration::from_secs(1));
        }
        cluster.speak(&[0, 1, 2, 3], 2);
        cluster.start(AWAY);
        cluster.speak(&[0, 1, 2, 3, 4], 2);
        for node in order {
            cluster.list(node, &[new]);
        }
        cluster.speak(&[0, 1, 2, 3, 4], 1);
    }
    for node in 0..NODES {
        cluster.fleet.tell(node, "counters");
        let refused = cluster.hear("counters", |by, report| match report {
            Report::Counters(counters) if by == node => Some(counters.rejected),
            _ => None,
        });
        assert_eq!(refused, 0, "n{node} has refused datagrams");
    }
}
