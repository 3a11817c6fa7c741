//! Data directories whose writes hang.

use std::assert_matches;
use std::net::SocketAddr;
use std::time::Duration;

use gossip::Event;
use gossip::error::{StartError, StopReason};
use gossip::member::Refusal;

use super::start;
use crate::common::{builder, joined, soon, until};

/// A disk that hangs: the temporary state file is a FIFO, so a write blocks until the test reads
/// it.
struct Hung(std::path::PathBuf);

impl Hung {
    /// Lets a write that is under way finish, because it has the temporary file until then.
    async fn new(disk: &std::path::Path) -> Self {
        let (fifo, path) = (disk.join("fifo"), disk.join("state.tmp"));
        let made =
            std::process::Command::new("mkfifo").arg(&fifo).status().expect("there is mkfifo");
        assert!(made.success());
        until("a moment without a write", async || match std::fs::hard_link(&fifo, &path) {
            Err(error) if error.kind() == std::io::ErrorKind::AlreadyExists => false,
            linked => linked.map(|()| true).expect("a link"),
        })
        .await;
        Self(path)
    }
}

/// Unblocks the disk, and discards what was written. Otherwise the runtime would wait for the write
/// for ever, even after a failed test.
impl Drop for Hung {
    fn drop(&mut self) {
        // A pipe that is opened for both reading and writing does not block. It stays open, so that
        // the write finds a reader.
        if let Ok(file) = std::fs::File::options().read(true).write(true).open(&self.0) {
            std::mem::forget(file);
        }
    }
}

#[tokio::test]
async fn a_disk_that_hangs_holds_up_the_end_but_not_the_address() {
    let disk = tempfile::tempdir().expect("a directory");
    let node =
        builder("one", &[]).voters(["one"]).data_dir(disk.path()).start().await.expect("starts");
    let addr = node.addr();
    let lease = soon("a grant", node.acquire("db")).await.expect("granted");
    let hung = Hung::new(disk.path()).await;
    // A grant has to be written to the disk first.
    let more = tokio::time::timeout(Duration::from_millis(500), node.acquire("more")).await;
    assert!(more.is_err(), "granted, or refused: {more:?}");
    assert!(lease.check().is_ok(), "nothing else waits for the disk");
    let mut end = tokio::spawn({
        let node = node.clone();
        async move { node.shutdown().await }
    });
    free(addr).await;
    soon("the lease to be given back", lease.release()).await;
    let early = tokio::time::timeout(Duration::from_millis(50), &mut end).await;
    assert!(early.is_err(), "the directory is still locked");
    drop(hung);
    assert_matches!(soon("the end", end).await.expect("no panic"), StopReason::Shutdown);
}

async fn free(addr: SocketAddr) {
    until("the address", async || std::net::UdpSocket::bind(addr).is_ok()).await;
}

/// The node's stored state is older than what other nodes know of it, so it has to start a new
/// incarnation. That has to be written first, and the disk hangs. The node can still be stopped, by
/// `shutdown` or by dropping the last handle.
#[tokio::test]
async fn a_node_whose_next_incarnation_hangs_can_be_stopped() {
    for told in [true, false] {
        let one = start("one", &[]).await;
        let disk = tempfile::tempdir().expect("a directory");
        let two = || builder("two", &[one.addr()]).data_dir(disk.path());
        let lived = two().start().await.expect("starts");
        let (backup, state) = (std::fs::read(disk.path().join("state")), disk.path().join("state"));
        soon("the end", lived.shutdown()).await;
        let lived = two().start().await.expect("starts");
        joined(&mut lived.events(), "one").await;
        soon("the end", lived.shutdown()).await;
        std::fs::write(&state, backup.expect("a state")).expect("put back");

        let back = two().start().await.expect("starts");
        let hung = Hung::new(disk.path()).await;
        let (addr, mut events) = (back.addr(), back.events());
        soon("a refusal", async {
            while !matches!(
                events.next().await,
                Some(Event::Refused { reason: Refusal::RolledBack { .. }, .. })
            ) {}
        })
        .await;
        // The query waits for the next incarnation, and so is never answered.
        let early = tokio::time::timeout(Duration::from_millis(50), back.identity()).await;
        assert!(early.is_err(), "the next incarnation has begun: {early:?}");
        if told {
            let end = tokio::spawn(async move { back.shutdown().await });
            free(addr).await;
            assert!(!end.is_finished(), "the directory is still locked");
            drop(hung);
            assert_matches!(soon("the end", end).await.expect("no panic"), StopReason::Shutdown);
        } else {
            drop(back);
            free(addr).await;
        }
    }
}

/// I2, section 14: other nodes learn of an incarnation only once it is durable. Otherwise a node
/// that loses power in between would restart with an incarnation that they already know.
#[tokio::test]
async fn no_incarnation_is_announced_before_it_is_persisted() {
    let seed = std::net::UdpSocket::bind("127.0.0.1:0").expect("a free port");
    seed.set_nonblocking(true).expect("a socket");
    let heard = || seed.recv(&mut [0; 2048]).is_ok();
    let disk = tempfile::tempdir().expect("a directory");
    let starter = builder("one", &[seed.local_addr().expect("bound")]).data_dir(disk.path());
    let hung = Hung::new(disk.path()).await;
    let (tell, told) = std::sync::mpsc::channel();
    let read = std::thread::spawn({
        let (path, tell) = (hung.0.clone(), tell.clone());
        move || {
            // Blocks until the node opens the FIFO for writing.
            let mut written = std::fs::File::open(path).expect("is there");
            tell.send("is being written").expect("listens");
            std::io::copy(&mut written, &mut std::io::sink())
        }
    });
    let start = std::thread::spawn({
        let starter = starter.clone();
        move || {
            let started =
                tokio::runtime::Runtime::new().expect("a runtime").block_on(starter.start());
            tell.send("has returned").expect("listens");
            started.map(drop)
        }
    });
    for _ in 0..2 {
        let what =
            told.recv_timeout(Duration::from_secs(30)).expect("it is written, and that fails");
        assert!(!heard(), "it {what}");
    }
    // fsync fails on a FIFO, so the state does not count as written.
    let started = start.join().expect("no panic");
    assert_matches!(started, Err(StartError::Storage(_)));
    read.join().expect("no panic").expect("a pipe");
    drop(hung);
    std::fs::remove_file(disk.path().join("state.tmp")).expect("was there");
    let _node = starter.start().await.expect("starts");
    until("a call", async || heard()).await;
}
