//! Key rotation in a running cluster of five real nodes, one of which is down meanwhile.
//!
//! Nodes reload their key files every ten seconds, so this takes a minute. It runs on request:
//!
//!     cargo test -p examples --test checks rotation:: -- --ignored --nocapture
#![cfg(unix)]

use std::fs;
use std::time::{Duration, Instant};

use gossip::report::{LeaseState, Report};

use crate::nodes::{Nodes, current_program};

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

fn write_keys(nodes: &Nodes, node: usize, lines: &[&str]) {
    fs::write(nodes.dir.path().join(format!("{node}.keys")), lines.join("\n")).expect("writable");
}

fn start(nodes: &mut Nodes, node: usize) {
    let keys = nodes.dir.path().join(format!("{node}.keys"));
    nodes.start(node, &current_program(), &["--keys".into(), keys]);
}

/// Reads all nodes' reports until `wanted` returns a value. Fails if a node suspects another or
/// loses the lease meanwhile.
fn hear<T>(nodes: &mut Nodes, what: &str, mut wanted: impl FnMut(usize, Report) -> Option<T>) -> T {
    let until = Instant::now() + LONGEST;
    loop {
        let (by, report) = nodes.next(what, until);
        // A node that is leaving receives no more heartbeats, so it may suspect the others.
        assert!(by == AWAY || !matches!(report, Report::Suspected { .. }), "n{by}: {report:?}");
        let lost = matches!(&report, Report::Lease { state, .. } if *state != LeaseState::Granted);
        assert!(!lost && !matches!(report, Report::KeyUnknown { .. }), "n{by}: {report:?}");
        if let Some(found) = wanted(by, report) {
            return found;
        }
    }
}

/// Waits until each of these nodes has this many entries in its key list, and all other nodes
/// use the first one for it.
fn speak(nodes: &mut Nodes, running: &[usize], entries: usize) {
    for &node in running {
        nodes.fleet.tell(node, "keys");
        while !hear(nodes, "a change of keys", |by, report| match report {
            Report::Keys { keys, .. } if by == node => {
                Some(keys.len() == entries && keys[0].members.len() == running.len() - 1)
            }
            _ => None,
        }) {
            std::thread::sleep(Duration::from_millis(200));
            // Keep metadata updates flowing.
            nodes.fleet.tell(node, &format!("set now {:?}", nodes.fleet.begun().elapsed()));
            nodes.fleet.tell(node, "keys");
        }
    }
}

#[test]
#[ignore = "takes a minute: .ci/long runs it"]
fn keys_are_replaced_while_nodes_run_and_one_is_away() {
    let nodes = &mut Nodes::new(NODES);
    for node in 0..NODES {
        write_keys(nodes, node, &["plain"]);
        start(nodes, node);
    }
    speak(nodes, &[0, 1, 2, 3, 4], 1);
    nodes.fleet.tell(HOLDER, "acquire job");
    hear(nodes, "a grant", |_, report| matches!(report, Report::Lease { .. }).then_some(()));

    for (old, new, order) in
        [("plain", KEYS[0], [2, 4, 0, 3, 1]), (KEYS[0], KEYS[1], [1, 3, 4, 0, 2])]
    {
        nodes.fleet.tell(AWAY, "leave");
        hear(nodes, "a leave notice", |by, report| {
            (by == AWAY && matches!(report, Report::Stopped { .. })).then_some(())
        });
        for node in order {
            write_keys(nodes, node, &[new, old]);
            std::thread::sleep(Duration::from_secs(1));
        }
        speak(nodes, &[0, 1, 2, 3], 2);
        start(nodes, AWAY);
        speak(nodes, &[0, 1, 2, 3, 4], 2);
        for node in order {
            write_keys(nodes, node, &[new]);
        }
        speak(nodes, &[0, 1, 2, 3, 4], 1);
    }
    for node in 0..NODES {
        nodes.fleet.tell(node, "counters");
        let refused = hear(nodes, "counters", |by, report| match report {
            Report::Counters(counters) if by == node => Some(counters.rejected),
            _ => None,
        });
        assert_eq!(refused, 0, "n{node} has refused datagrams");
    }
}
