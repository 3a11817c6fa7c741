//! The heartbeat path of running nodes allocates nothing in the steady state, from the socket to
//! the core and back.
#![cfg(target_os = "linux")]

use std::time::Duration;

use allocation_counter::measure;
use gossip::Node;
use gossip::lease::Lease;
use tempfile::TempDir;

const NAMES: [&str; 3] = ["n1", "n2", "n3"];
const INTERVAL: Duration = Duration::from_millis(20);
/// Longer than a busy machine keeps a thread waiting.
const LEASE: Duration = Duration::from_secs(20);
/// The length of a window, in intervals.
const WINDOW: u32 = 25;
/// At least one of this many windows must contain only heartbeats. On a busy machine, nodes probe
/// each other in many windows, and in some they contact seeds.
const WINDOWS: usize = 60;

const KEYS: &str = "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

/// Starts voters that have a view, with these keys if any. One of them holds a lease.
async fn start(keys: Option<&str>) -> (Vec<TempDir>, Vec<Node>, Lease) {
    let (mut disks, mut nodes) = (Vec::new(), Vec::<Node>::new());
    for name in NAMES {
        let disk = tempfile::tempdir().expect("a directory");
        let builder = Node::builder("allocation", name)
            .configure(|c| c.interval(INTERVAL).lease(LEASE).deaf_after(LEASE));
        let builder = builder.seeds(nodes.iter().map(|node| node.addr().to_string()));
        let mut builder = builder.voters(NAMES).data_dir(disk.path());
        if let Some(keys) = keys {
            let file = disk.path().join("keys");
            std::fs::write(&file, keys).expect("writable");
            builder = builder.key_file(file);
        }
        nodes.push(builder.start().await.expect("starts"));
        disks.push(disk);
    }
    let lease = nodes[0].acquire("db").await.expect("granted");
    (disks, nodes, lease)
}

async fn heartbeats(nodes: &[Node]) -> u64 {
    let mut all = 0;
    for node in nodes {
        all += node.counters().await.expect("runs").heartbeats;
    }
    all
}

#[test]
fn heartbeats_allocate_nothing() {
    check(None);
}

#[test]
fn sealed_heartbeats_allocate_nothing() {
    check(Some(KEYS));
}

fn check(keys: Option<&str>) {
    // Everything runs in this thread, since only its allocations are counted.
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let wait =
        |intervals| runtime.block_on(async { tokio::time::sleep(intervals * INTERVAL).await });
    let (_disks, nodes, lease) = runtime.block_on(start(keys));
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
