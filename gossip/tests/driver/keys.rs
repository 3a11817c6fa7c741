//! Running nodes with a key file, on loopback: they reject nodes without the key, and lose no
//! datagram during a key rotation.

use std::fs;
use std::future::Future;
use std::path::PathBuf;
use std::time::Duration;

use gossip::crypto::{Entry, Keys, KeysError};
use gossip::error::{KeyFileError, NodeError, StartError};
use gossip::wire::Reject;
use gossip::{Builder, Event, Node};
use tempfile::TempDir;

const OLD: &str = "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
const NEW: &str = "key ICEiIyQlJicoKSorLC0uLzAxMjM0NTY3ODk6Ozw9Pj8=";
const PLAIN: &str = "plain";
const NAMES: [&str; 3] = ["n1", "n2", "n3"];

/// Waits for at most 30 s, far longer than anything here takes, even on a busy machine.
async fn soon<T>(what: &str, future: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(30), future)
        .await
        .unwrap_or_else(|_| panic!("{what} took 30 s"))
}

fn entry(line: &str) -> Entry {
    Keys::parse(line.as_bytes(), "keys").expect("an entry").entries().next().expect("one")
}

/// Nodes, each with its own file.
struct Cluster {
    dir: TempDir,
    nodes: Vec<Node>,
}

impl Cluster {
    fn new() -> Self {
        Self { dir: tempfile::tempdir().expect("a directory"), nodes: Vec::new() }
    }

    fn file(&self, name: &str) -> PathBuf {
        self.dir.path().join(format!("{name}.keys"))
    }

    fn write(&self, name: &str, lines: &[&str]) {
        fs::write(self.file(name), lines.join("\n")).expect("writable");
    }

    fn builder(&self, name: &str) -> Builder {
        Node::builder("keys", name).seeds(self.nodes.iter().map(|node| node.addr().to_string()))
    }

    /// Starts the initial voters, all with the same key list.
    async fn found(&mut self, lines: &[&str]) {
        for name in NAMES {
            self.write(name, lines);
            let node = self.builder(name).key_file(self.file(name)).voters(NAMES);
            let node = node.data_dir(self.dir.path().join(name)).lease(Duration::from_secs(20));
            self.nodes.push(node.start_on_thread().await.expect("starts"));
        }
    }

    /// Changes the key list of one node.
    async fn list(&self, index: usize, lines: &[&str]) {
        self.write(NAMES[index], lines);
        soon("a list", self.nodes[index].reload_keys()).await.expect("a good list");
    }

    /// Waits until every node receives datagrams from all others under this entry.
    async fn speaks(&self, line: &str) {
        let everybody = |entries: Vec<(Entry, Vec<_>)>| {
            entries
                .iter()
                .all(|(used, members)| members.len() == if *used == entry(line) { 2 } else { 0 })
        };
        for node in &self.nodes {
            soon("a change", async {
                while !everybody(node.keys().await.expect("runs").expect("has keys").entries) {
                    tokio::time::sleep(Duration::from_millis(10)).await;
                }
            })
            .await;
        }
    }
}

/// Covers a key rotation, the switch from plain text to encryption, and the switch back.
#[tokio::test]
async fn keys_are_replaced_without_a_datagram_refused() {
    let mut cluster = Cluster::new();
    cluster.found(&[PLAIN]).await;
    let lease = soon("a grant", cluster.nodes[0].acquire("db")).await.expect("granted");
    for (old, new, order) in
        [(PLAIN, OLD, [0, 1, 2]), (OLD, NEW, [2, 0, 1]), (NEW, PLAIN, [1, 2, 0])]
    {
        for index in order {
            cluster.speaks(old).await;
            cluster.list(index, &[new, old]).await;
        }
        cluster.speaks(new).await;
        for index in order {
            cluster.list(index, &[new]).await;
        }
        cluster.speaks(new).await;
    }
    for node in &cluster.nodes {
        let counters = node.counters().await.expect("runs");
        assert_eq!(counters.rejected_all(), 0, "{counters:?}");
    }
    assert!(lease.check().is_ok());
}

#[tokio::test]
async fn a_stranger_is_refused_and_reported() {
    let mut cluster = Cluster::new();
    cluster.found(&[OLD]).await;
    let mut events = cluster.nodes[0].events();
    cluster.speaks(OLD).await;
    let stranger = cluster.builder("stranger").start_on_thread().await.expect("starts");
    let (from, spoken) = soon("a report", async {
        loop {
            if let Some(Event::KeyUnknown { from, entry }) = events.next().await {
                return (from, entry);
            }
        }
    })
    .await;
    assert_eq!((from, spoken), (stranger.addr(), Entry::Plain));
    soon("more calls", async {
        while cluster.nodes[0].counters().await.expect("runs").rejected(Reject::Key) < 3 {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    })
    .await;
    assert_eq!(stranger.members().await.expect("runs").len(), 1);
    assert_eq!(stranger.counters().await.expect("runs").received, 0, "no node answers it");
    assert_eq!(cluster.nodes[0].members().await.expect("runs").len(), 3);
    assert!(stranger.keys().await.expect("runs").is_none());
    let refused = stranger.reload_keys().await;
    assert!(matches!(refused, Err(NodeError::Keys(KeyFileError::None))), "{refused:?}");
}

#[tokio::test]
async fn a_bad_file_starts_no_node_and_changes_none() {
    let cluster = Cluster::new();
    let node = || cluster.builder("n1").key_file(cluster.file("n1"));
    let refused = node().start().await;
    assert!(matches!(refused, Err(StartError::Keys(KeyFileError::Io { .. }))), "{refused:?}");
    cluster.write("n1", &["# nothing yet"]);
    let refused = node().start().await;
    let empty =
        |error: &KeyFileError| matches!(error, KeyFileError::Keys { source: KeysError::Empty, .. });
    assert!(matches!(&refused, Err(StartError::Keys(error)) if empty(error)), "{refused:?}");

    cluster.write("n1", &[OLD]);
    let node = node().start().await.expect("starts");
    for lines in [&[][..], &[NEW, "key"]] {
        cluster.write("n1", lines);
        assert!(matches!(
            node.reload_keys().await,
            Err(NodeError::Keys(KeyFileError::Keys { .. }))
        ));
        let keys = node.keys().await.expect("runs").expect("has keys");
        assert_eq!(keys.entries, [(entry(OLD), Vec::new())]);
        assert!(keys.problem.is_some());
    }
    cluster.write("n1", &[NEW, OLD]);
    node.reload_keys().await.expect("a good list");
    let keys = node.keys().await.expect("runs").expect("has keys");
    assert_eq!((keys.entries.len(), keys.problem.is_none()), (2, true));
}
