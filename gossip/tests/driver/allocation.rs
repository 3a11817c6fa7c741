//! The heartbeat path of running nodes allocates nothing in the steady state, from the socket to
//! the core and back.
#![cfg(target_os = "linux")]

use std::time::Duration;

use allocation_counter::measure;
use gossip::{Builder, Node};

use crate::common::{KEY, start_loopback_voters};

const INTERVAL: Duration = Duration::from_millis(20);
/// Longer than a busy machine keeps a thread waiting.
const LEASE: Duration = Duration::from_secs(20);
/// The length of a window, in intervals.
const WINDOW: u32 = 25;
/// At least one of this many windows must contain only heartbeats. On a busy machine, nodes probe
/// each other in many windows, and in some they contact seeds.
const WINDOWS: usize = 60;

async fn heartbeats(nodes: &[Node]) -> u64 {
    let mut all = 0;
    for node in nodes {
        all += node.counters().await.expect("runs").heartbeats;
    }
    all
}

#[test]
#[ignore = "waits for a quiet window on the real clock: .ci/slow runs it"]
fn heartbeats_allocate_nothing() {
    check(None);
}

#[test]
#[ignore = "waits for a quiet window on the real clock: .ci/slow runs it"]
fn sealed_heartbeats_allocate_nothing() {
    check(Some(KEY));
}

fn check(keys: Option<&str>) {
    // Without timestamps, the headers for receiving cannot be reused.
    if !skip::kernel::has_timestamps() {
        return;
    }
    // Everything runs in this thread, since only its allocations are counted.
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let wait =
        |intervals| runtime.block_on(async { tokio::time::sleep(intervals * INTERVAL).await });
    let dir = tempfile::tempdir().expect("a directory");
    let start = async |voter: Builder| {
        let mut voter = voter.configure(|c| c.interval(INTERVAL).lease(LEASE).deaf_after(LEASE));
        if let Some(keys) = keys {
            let file = dir.path().join("keys");
            std::fs::write(&file, keys).expect("writable");
            voter = voter.key_file(file);
        }
        voter.start().await
    };
    let nodes = runtime.block_on(start_loopback_voters(dir.path(), start));
    let lease = runtime.block_on(nodes[0].acquire("db")).expect("granted");
    wait(100);
    let window = || {
        let before = runtime.block_on(heartbeats(&nodes));
        let allocated = measure(|| wait(WINDOW)).count_total;
        let after = runtime.block_on(heartbeats(&nodes));
        (allocated, after - before)
    };
    let mut windows = vec![window()];
    while let Some((1.., _)) = windows.last() {
        assert!(windows.len() < WINDOWS, "allocations and heartbeats: {windows:?}");
        windows.push(window());
    }
    assert!(lease.check().is_ok());
    let beats = windows.last().map(|(_, beats)| *beats);
    assert!(beats > Some(u64::from(WINDOW)), "{beats:?} heartbeats");
}
