//! Tests whose subject is the operating system: real sockets on loopback, files, threads and clocks.
//! They wait for events, never for a fixed time.

mod balanced_seed;
mod clocks;
mod disks;
#[cfg(feature = "faults")]
mod faults;
#[cfg(target_os = "linux")]
mod handover;
#[cfg(unix)]
mod hung_disks;
#[cfg(target_os = "linux")]
mod own_address;
#[cfg(target_os = "linux")]
mod refusals;
mod sockets;
#[cfg(target_os = "linux")]
mod warnings;

use std::assert_matches;
use std::net::SocketAddr;

use gossip::crypto::KeysError;
use gossip::error::{KeyFileError, NodeError, StartError, StopReason};
use gossip::store::{Store, StoreError, Version};
use gossip::testing::{MemoryStore, Network};
use gossip::{Event, Node};

use crate::common::{KEY, LEASE, builder, event, soon, start_loopback_voters, with_short_lease};
use crate::keys::{NEW, entry};

async fn start(name: &str, seeds: &[SocketAddr]) -> Node {
    builder(name, seeds).start().await.expect("starts")
}

#[tokio::test]
async fn a_lease_passes_from_a_stopped_node_to_another_and_expires_without_a_majority() {
    let dir = tempfile::tempdir().expect("a directory");
    let nodes =
        start_loopback_voters(dir.path(), async |voter| with_short_lease(voter).start().await)
            .await;
    let first = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
    assert!(first.check().is_ok());
    nodes[0].shutdown().await;
    let second = soon("a grant", nodes[1].acquire("db")).await.expect("granted");
    assert!(first.check().is_err() && second.token() > first.token());
    nodes[2].shutdown().await;
    soon("the expiry", second.expired()).await;
}

#[test]
fn a_runtime_on_which_no_node_can_run_is_refused() {
    use tokio::runtime::Builder;
    for (without, runtime) in [
        ("I/O", Builder::new_current_thread().enable_time().build()),
        ("timers", Builder::new_current_thread().enable_io().build()),
    ] {
        let started = runtime.expect("a runtime").block_on(builder("one", &[]).start());
        assert_matches!(started, Err(StartError::Runtime), "without {without}");
    }
}

/// The main thread of a Windows program has 1 MiB, part of which the application needs. An overflow
/// aborts all tests.
#[test]
fn a_debug_build_starts_a_node_on_a_stack_of_768_kib() {
    let run = || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        runtime.expect("a runtime").block_on(async { start("one", &[]).await.shutdown().await })
    };
    let thread = std::thread::Builder::new().stack_size(768 << 10).spawn(run).expect("a thread");
    assert_matches!(thread.join(), Ok(StopReason::Shutdown));
}

/// The reloads go through the thread that watches the key file.
#[tokio::test]
async fn a_bad_file_starts_no_node_and_changes_none() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("keys");
    let write = |lines: &[&str]| std::fs::write(&file, lines.join("\n")).expect("writable");
    let node = || builder("n1", &[]).key_file(&file);
    let refused = node().start().await;
    assert_matches!(refused, Err(StartError::Keys(KeyFileError::Io { .. })));
    write(&["# nothing yet"]);
    let refused = node().start().await;
    let empty =
        |error: &KeyFileError| matches!(error, KeyFileError::Keys { source: KeysError::Empty, .. });
    assert_matches!(&refused, Err(StartError::Keys(error)) if empty(error));

    write(&[KEY]);
    let node = node().start().await.expect("starts");
    for lines in [&[][..], &[NEW, "key"]] {
        write(lines);
        assert_matches!(node.reload_keys().await, Err(NodeError::Keys(KeyFileError::Keys { .. })));
        let keys = node.keys().await.expect("runs").expect("has keys");
        assert_eq!(keys.entries, [(entry(KEY), Vec::new())]);
        assert!(keys.problem.is_some());
    }
    write(&[NEW, KEY]);
    node.reload_keys().await.expect("a good list");
    let keys = node.keys().await.expect("runs").expect("has keys");
    assert_eq!((keys.entries.len(), keys.problem.is_none()), (2, true));
}

/// The store's thread catches the panic.
#[tokio::test]
async fn a_store_that_panics_is_reported_and_tried_again() {
    struct PanicsOnce(bool, MemoryStore);

    impl Store for PanicsOnce {
        async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
            assert!(std::mem::replace(&mut self.0, true), "a bug in the client");
            self.1.read().await
        }

        async fn swap(
            &mut self,
            expected: Option<&Version>,
            record: &[u8],
        ) -> Result<Option<Version>, StoreError> {
            self.1.swap(expected, record).await
        }
    }

    let store = PanicsOnce(false, Network::new(1).store());
    let node = builder("one", &[]).lease(LEASE).store(store).start().await.expect("starts");
    let mut events = node.events();
    let failed =
        |event: &Event| matches!(event, Event::StoreFailed { .. }).then(|| event.to_string());
    assert!(event(&mut events, "the failure", failed).await.contains("a bug in the client"));
    event(&mut events, "the recovery", |event| (*event == Event::StoreRecovered).then_some(()))
        .await;
}
