//! Data directories that hang, fail, or are restored from a backup.

use std::net::SocketAddr;
use std::time::Duration;

use gossip::error::{StartError, StopReason};
use gossip::member::Refusal;
use gossip::voters::{StorageState, View};
use gossip::{Event, Node};

use super::start;
use crate::common::{
    NAMES, builder, in_quorum, joined, loopback_voter, reported, soon, start_loopback_voters,
    until, with_short_lease,
};

/// A disk that hangs: the temporary state file is a FIFO, so a write blocks until the test reads
/// it.
#[cfg(unix)]
struct Hung(std::path::PathBuf);

#[cfg(unix)]
impl Hung {
    fn new(disk: &std::path::Path) -> Self {
        let path = disk.join("state.tmp");
        let made =
            std::process::Command::new("mkfifo").arg(&path).status().expect("there is mkfifo");
        assert!(made.success());
        Self(path)
    }
}

/// Unblocks the disk, and discards what was written. Otherwise the runtime would wait for the write
/// for ever, even after a failed test.
#[cfg(unix)]
impl Drop for Hung {
    fn drop(&mut self) {
        // A pipe that is opened for both reading and writing does not block. It stays open, so that
        // the write finds a reader.
        if let Ok(file) = std::fs::File::options().read(true).write(true).open(&self.0) {
            std::mem::forget(file);
        }
    }
}

#[cfg(unix)]
#[tokio::test]
async fn a_disk_that_hangs_holds_up_the_end_but_not_the_address() {
    let disk = tempfile::tempdir().expect("a directory");
    let node =
        builder("one", &[]).voters(["one"]).data_dir(disk.path()).start().await.expect("starts");
    let addr = node.addr();
    let lease = soon("a grant", node.acquire("db")).await.expect("granted");
    let hung = Hung::new(disk.path());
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
    assert!(matches!(soon("the end", end).await.expect("no panic"), StopReason::Shutdown));
}

#[cfg(unix)]
async fn free(addr: SocketAddr) {
    until("the address", async || std::net::UdpSocket::bind(addr).is_ok()).await;
}

/// The node's stored state is older than what other nodes know of it, so it has to start a new
/// incarnation. That has to be written first, and the disk hangs. The node can still be stopped, by
/// `shutdown` or by dropping the last handle.
#[cfg(unix)]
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
        let hung = Hung::new(disk.path());
        let (addr, mut events) = (back.addr(), back.events());
        soon("a refusal", async {
            while !matches!(
                events.next().await,
                Some(Event::Refused { reason: Refusal::Rewound { .. }, .. })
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
            assert!(matches!(soon("the end", end).await.expect("no panic"), StopReason::Shutdown));
        } else {
            drop(back);
            free(addr).await;
        }
    }
}

/// I2, section 14: other nodes learn of an incarnation only once it is durable. Otherwise a node
/// that loses power in between would restart with an incarnation that they already know.
#[cfg(unix)]
#[tokio::test]
async fn no_incarnation_is_announced_before_it_is_persisted() {
    let seed = std::net::UdpSocket::bind("127.0.0.1:0").expect("a free port");
    seed.set_nonblocking(true).expect("a socket");
    let heard = || seed.recv(&mut [0; 2048]).is_ok();
    let disk = tempfile::tempdir().expect("a directory");
    let starter = builder("one", &[seed.local_addr().expect("bound")]).data_dir(disk.path());
    let hung = Hung::new(disk.path());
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
    assert!(matches!(started, Err(StartError::Storage(_))), "{started:?}");
    read.join().expect("no panic").expect("a pipe");
    drop(hung);
    std::fs::remove_file(disk.path().join("state.tmp")).expect("was there");
    let _node = starter.start().await.expect("starts");
    until("a call", async || heard()).await;
}

/// I3: the backup lacks the promises that the voter has made since. So the node does not vote, and
/// rejoins under a new storage id.
#[tokio::test]
async fn a_voter_that_is_put_back_from_a_backup_has_to_be_made_a_voter_again() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut nodes =
        start_loopback_voters(dir.path(), async |voter| with_short_lease(voter).start().await)
            .await;
    in_quorum(&nodes[2]).await;
    let state = dir.path().join("n3/state");
    soon("the end", nodes.remove(2).shutdown()).await;
    let third = || with_short_lease(loopback_voter("n3", dir.path(), &nodes));
    let backup = std::fs::read(&state).expect("a state");
    let again = third().start().await.expect("starts");
    in_quorum(&again).await;
    let lived = again.identity().await.expect("runs");
    soon("the end", again.shutdown()).await;

    std::fs::write(&state, backup).expect("put back");
    let back = third().start().await.expect("starts");
    reported(&back, "a refusal", |event| {
        matches!(
            event,
            Event::Refused { reason: Refusal::Rewound { highest }, .. }
                if *highest == lived.incarnation
        )
    })
    .await;
    in_quorum(&back).await;
    let now = back.identity().await.expect("runs");
    assert!(
        now.incarnation > lived.incarnation && now.storage != lived.storage,
        "{now:?} after {lived:?}"
    );
    let votes =
        |view: &View, disk| view.electorate.voters.iter().any(|(storage, _)| *storage == disk);
    let view = back.view().await.expect("runs").expect("it kept the views it knew");
    assert!(votes(&view, lived.storage) && !votes(&view, now.storage));

    nodes[0].change_voters(NAMES).await.expect("runs");
    until("a change", async || votes(&back.view().await.expect("runs").expect("one"), now.storage))
        .await;
    // At the next start, the node still has its new storage id.
    soon("the end", back.shutdown()).await;
    let later = third().start().await.expect("starts");
    assert_eq!(later.identity().await.expect("runs").storage, now.storage);
}

/// The test puts a directory in the way of the temporary file, so that writes fail. Missing
/// permissions would not do, since root may write everywhere.
#[tokio::test]
async fn a_voter_whose_disk_fails_says_so_and_goes_on_watching() {
    let dir = tempfile::tempdir().expect("a directory");
    let nodes =
        start_loopback_voters(dir.path(), async |voter| with_short_lease(voter).start().await)
            .await;
    drop(soon("a grant", nodes[0].acquire("db")).await.expect("granted"));
    let mut events = nodes[1].events();
    // While a write is under way, the temporary file exists, until it is renamed.
    let in_the_way = dir.path().join("n2/state.tmp");
    soon("a moment without a write", async {
        while let Err(error) = std::fs::create_dir(&in_the_way) {
            assert_eq!(error.kind(), std::io::ErrorKind::AlreadyExists);
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    })
    .await;
    // The others decide without this voter.
    drop(soon("a grant", nodes[0].acquire("db")).await.expect("granted"));
    soon("a complaint", async {
        while !matches!(events.next().await.expect("runs"), Event::StorageFailed) {}
    })
    .await;
    let storage: Vec<StorageState> = nodes.iter().map(Node::storage).collect();
    assert_eq!(storage, [StorageState::Good, StorageState::Failed, StorageState::Good]);
    drop(
        soon("a grant", nodes[2].acquire("other"))
            .await
            .expect("granted: two are a majority of three"),
    );
    assert_eq!(nodes[1].members().await.expect("runs").len(), 3);
    assert!(nodes[0].members().await.expect("runs").len() == 3, "no node has left");
}
