//! Nodes on dedicated threads. The tests count the threads of this process, so they are a program
//! of their own, and run one at a time.
#![cfg(all(feature = "tokio", target_os = "linux"))]
#![allow(clippy::expect_used, reason = "a test that cannot go on has failed")]

#[path = "driver/common.rs"]
#[allow(dead_code, reason = "the tests of the driver use the rest")]
mod common;

use std::assert_matches;
use std::pin::pin;
use std::sync::Arc;
use std::task::{Context, Poll, Wake, Waker};
use std::thread::{self, Thread};
use std::time::Duration;

use gossip::Node;
use tokio::sync::Mutex;

use self::common::{loopback_voter, soon, until};

const LEASE: Duration = Duration::from_millis(500);

/// Held by the test that runs.
static ALONE: Mutex<()> = Mutex::const_new(());

/// The names of this process's threads that belong to nodes, or that tokio has started for them.
fn threads() -> Vec<String> {
    let all = std::fs::read_dir("/proc/self/task").expect("there is one for each thread");
    let names =
        all.filter_map(|entry| std::fs::read_to_string(entry.ok()?.path().join("comm")).ok());
    names
        .map(|name| name.trim().to_owned())
        .filter(|name| name.starts_with("gossip") || name.starts_with("tokio"))
        .collect()
}

async fn gone(what: &str) {
    until(what, async || threads().iter().all(|name| name != what)).await;
}

/// Acquires a lease, blocks the runtime for three times as long as it lasts, and returns whether it
/// is still held.
async fn keeps_its_lease(node: &Node) -> bool {
    let lease = soon("a grant", node.acquire("db")).await.expect("granted");
    thread::sleep(3 * LEASE);
    let kept = lease.check().is_ok();
    lease.release().await;
    kept
}

#[tokio::test]
async fn a_program_that_blocks_its_runtime_keeps_its_lease_if_the_node_has_its_own_thread() {
    let _alone = ALONE.lock().await;
    let dir = tempfile::tempdir().expect("a directory");
    let voter = |name, seeds: &[Node]| {
        loopback_voter(name, dir.path(), seeds).configure(|c| c.interval(LEASE / 10)).lease(LEASE)
    };
    let one = voter("n1", &[]).start_on_thread().await.expect("starts");
    let two = voter("n2", std::slice::from_ref(&one)).start_on_thread().await.expect("starts");
    let three = voter("n3", &[one.clone(), two.clone()]).start().await.expect("starts");
    assert!(!keeps_its_lease(&three).await, "its node stood still for longer than a lease lasts");
    // A busy machine may starve a node for half a second, whatever thread it is on. A node that is
    // blocked never keeps its lease.
    let mut kept = false;
    for _ in 0..10 {
        kept = kept || keeps_its_lease(&one).await;
    }
    assert!(kept, "ten times in a row");
}

#[tokio::test]
async fn nothing_is_left_of_a_node_that_has_stopped() {
    let _alone = ALONE.lock().await;
    let disk = tempfile::tempdir().expect("a directory");
    let builder = || Node::builder("apart-test", "n1").voters(["n1"]).data_dir(disk.path());
    for dropped in [false, true] {
        let node = builder().start_on_thread().await.expect("starts");
        // A grant is written to the disk. That must need no further thread, which the system might
        // refuse.
        drop(soon("a grant", node.acquire("db")).await.expect("granted"));
        // The log has a thread whenever it has lines to write, which may be at any time.
        until("the node's two threads, and no other", async || {
            let mut names = threads();
            names.sort();
            names == ["gossip", "gossip-disk"]
        })
        .await;
        if !dropped {
            soon("the end", node.shutdown()).await;
        }
        drop(node);
        gone("gossip").await;
        gone("gossip-disk").await;
    }
    assert!(builder().socket_buffer(0).start_on_thread().await.is_err());
    gone("gossip").await;
}

/// The disk hangs: the temporary state file is a FIFO, so a write blocks until the test reads it.
#[tokio::test]
async fn a_start_that_is_given_up_ends_its_thread() {
    let _alone = ALONE.lock().await;
    let disk = tempfile::tempdir().expect("a directory");
    let pipe = disk.path().join("state.tmp");
    assert!(
        std::process::Command::new("mkfifo")
            .arg(&pipe)
            .status()
            .expect("there is mkfifo")
            .success()
    );
    let start = Node::builder("apart-test", "n1").data_dir(disk.path()).start_on_thread();
    assert!(
        tokio::time::timeout(Duration::from_millis(50), start).await.is_err(),
        "it waits for the disk"
    );
    gone("gossip").await;
    // A FIFO opened for reading and writing does not block, and the write finds a reader.
    let _read = std::fs::File::options().read(true).write(true).open(&pipe).expect("is there");
    gone("gossip-disk").await;
}

/// Wakes a thread that waits for a future without any runtime.
struct Unpark(Thread);

impl Wake for Unpark {
    fn wake(self: Arc<Self>) {
        self.0.unpark();
    }
}

fn block_on<T>(future: impl Future<Output = T>) -> T {
    let (mut future, waker) = (pin!(future), Waker::from(Arc::new(Unpark(thread::current()))));
    loop {
        match future.as_mut().poll(&mut Context::from_waker(&waker)) {
            Poll::Ready(output) => return output,
            Poll::Pending => thread::park(),
        }
    }
}

#[test]
fn no_runtime_is_needed() {
    let _alone = ALONE.blocking_lock();
    let disk = tempfile::tempdir().expect("a directory");
    let node = Node::builder("apart-test", "n1").voters(["n1"]).data_dir(disk.path());
    // Longer than a busy machine keeps a thread waiting.
    let node = node.lease(Duration::from_secs(4));
    assert_matches!(block_on(node.clone().start()), Err(gossip::error::StartError::Runtime));
    let node = block_on(node.start_on_thread()).expect("starts");
    let lease = block_on(node.acquire("db")).expect("granted");
    let token = lease.token();
    lease.end_unless_checked(Duration::from_millis(50));
    // The lease must expire even though nothing calls `check`.
    assert_eq!(block_on(lease.expired()).token, token);
    let again = block_on(node.acquire("db"))
        .expect("it was given back, although the handle is still there");
    assert!(again.token() > token);
    drop(lease);
    assert!(again.check().is_ok());
}
