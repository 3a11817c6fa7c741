//! The driver with real sockets, on loopback. Tests wait for events, never for a fixed time.

mod pool;
#[cfg(target_os = "linux")]
mod refusals;
mod state;
mod store;

use std::future::Future;
use std::net::SocketAddr;
use std::time::Duration;

use gossip::error::{NodeError, StartError, StopReason};
use gossip::{Builder, Event, Events, Incarnation, LeaveOutcome, Node, NodeId, Opinion};

/// Waits for at most 30 s, far longer than anything here takes, even on a busy machine.
async fn soon<T>(what: &str, future: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(30), future)
        .await
        .unwrap_or_else(|_| panic!("{what} took 30 s"))
}

fn id(name: &str) -> NodeId {
    NodeId::new(name).expect("a good name")
}

fn builder(name: &str, seeds: &[SocketAddr]) -> Builder {
    Node::builder("driver-test", name)
        .configure(|c| c.interval(Duration::from_millis(50)))
        .seeds(seeds.iter().map(SocketAddr::to_string))
}

async fn start(name: &str, seeds: &[SocketAddr]) -> Node {
    builder(name, seeds).start().await.expect("starts")
}

/// Waits for the first event for which `pick` returns something.
async fn event<T>(events: &mut Events, what: &str, mut pick: impl FnMut(&Event) -> Option<T>) -> T {
    soon(what, async {
        loop {
            let event = events.next().await.unwrap_or_else(|| panic!("stopped before {what}"));
            if let Some(picked) = pick(&event) {
                return picked;
            }
        }
    })
    .await
}

async fn joined(events: &mut Events, name: &str) -> Incarnation {
    event(events, "a join", |e| match e {
        Event::Joined { id, incarnation, .. } if id.as_str() == name => Some(*incarnation),
        _ => None,
    })
    .await
}

async fn started(events: &mut Events) -> Incarnation {
    event(events, "an incarnation", |e| match e {
        Event::Started { incarnation } => Some(*incarnation),
        _ => None,
    })
    .await
}

async fn suspected(events: &mut Events, observer: &str, name: &str) -> f64 {
    event(events, "a suspicion", |e| match e {
        Event::Opinion { observer: by, target, opinion: Opinion::Suspect, phi, .. }
            if target.as_str() == name && by.as_str() == observer =>
        {
            Some(*phi)
        }
        _ => None,
    })
    .await
}

#[tokio::test]
async fn nodes_join_share_metadata_and_leave_without_suspicion() {
    let one = start("one", &[]).await;
    let mut events = one.events();
    let two = builder("two", &[one.addr()]).metadata("role", "db").start().await.expect("starts");
    joined(&mut events, "two").await;
    soon("ready", two.ready()).await.expect("runs");

    assert!(two.set_metadata("zone", "b").await.expect("fits"));
    assert!(!two.set_metadata("zone", "b").await.expect("fits"), "nothing new");
    assert!(matches!(two.set_metadata("", "b").await, Err(NodeError::Metadata(_))));
    let mut watch = one.watch();
    soon("metadata", async {
        loop {
            let members = watch.next().await.expect("runs");
            let two = members.iter().find(|m| m.record.identity.id.as_str() == "two");
            if two.is_some_and(|m| m.record.metadata.iter().eq([("role", "db"), ("zone", "b")])) {
                break;
            }
        }
    })
    .await;

    assert_eq!(
        soon("the leave", two.leave()).await.expect("leaves"),
        LeaveOutcome { acknowledged: 1, told: 1 }
    );
    assert!(matches!(two.members().await.expect_err("gone").0, StopReason::Left { .. }));
    assert_eq!(two.leave().await.expect("left"), LeaveOutcome { acknowledged: 1, told: 1 });
    let gone = event(&mut events, "a leave notice", |e| match e {
        Event::Left { id, .. } => Some(id.clone()),
        Event::Opinion { opinion: Opinion::Suspect, .. } => panic!("suspected: {e:?}"),
        _ => None,
    });
    assert_eq!(gone.await, id("two"));
}

#[tokio::test]
async fn a_crash_is_suspected_by_all_and_a_restart_from_the_same_disk_is_trusted() {
    let disk = tempfile::tempdir().expect("a directory");
    let one = start("one", &[]).await;
    let two = start("two", &[one.addr()]).await;
    let three = || builder("three", &[one.addr()]).data_dir(disk.path());
    let first = three().start().await.expect("starts");
    let (mut at_one, mut at_two) = (one.events(), two.events());
    assert_eq!(joined(&mut at_one, "three").await.get(), 1);
    assert_eq!(joined(&mut at_two, "three").await.get(), 1);
    assert!(matches!(three().start().await, Err(StartError::Storage(_))), "locked while it runs");

    // A silence counts only once the node has been heard for a while.
    soon("heartbeats", async {
        while first.counters().await.expect("runs").heartbeats < 40 {
            tokio::task::yield_now().await;
        }
    })
    .await;
    assert!(matches!(soon("shutdown", first.shutdown()).await, StopReason::Shutdown));
    assert!(suspected(&mut at_one, "one", "three").await >= 5.0);
    assert!(suspected(&mut at_two, "two", "three").await >= 5.0);

    let second = three().start().await.expect("starts again");
    assert_eq!(second.identity().await.expect("runs").incarnation.get(), 2);
    assert_eq!(joined(&mut at_one, "three").await.get(), 2);
    assert_eq!(joined(&mut at_two, "three").await.get(), 2);
}

#[tokio::test]
async fn a_node_that_lost_its_disk_rises_above_what_others_remember() {
    let one = start("one", &[]).await;
    let mut events = one.events();
    // Without a disk, the incarnation comes from the wall clock, and is far above the first start
    // of a new disk.
    let two = start("two", &[one.addr()]).await;
    let high = joined(&mut events, "two").await;
    soon("the leave", two.leave()).await.expect("leaves");

    let disk = tempfile::tempdir().expect("a directory");
    let back = builder("two", &[one.addr()]).data_dir(disk.path()).start().await.expect("starts");
    let mut own = back.events();
    assert_eq!(started(&mut own).await.get(), 1, "a new disk");
    event(&mut own, "a refusal", |e| matches!(e, Event::Refused { .. }).then_some(())).await;
    assert!(
        started(&mut own).await > high,
        "the next incarnation begins after all that the former one had to say"
    );
    assert!(joined(&mut events, "two").await > high);
    assert!(back.identity().await.expect("runs").incarnation > high);
    back.shutdown().await;
    let again = builder("two", &[one.addr()]).data_dir(disk.path()).start().await.expect("starts");
    assert!(
        again.identity().await.expect("runs").incarnation.get() > high.get() + 1,
        "it was written down"
    );
}

#[tokio::test]
async fn a_slow_subscriber_learns_what_it_lost_and_blocks_nothing() {
    let node = builder("one", &[]).event_buffer(2).start().await.expect("starts");
    let mut events = node.events();
    let mut others = Vec::new();
    for i in 0..6 {
        others.push(start(&format!("other-{i}"), &[node.addr()]).await);
    }
    let mut watch = node.watch();
    soon("seven members", async { while watch.next().await.expect("runs").len() < 7 {} }).await;
    let Some(Event::Lagged { lost }) = events.next().await else { panic!("nothing was lost") };
    assert!(lost >= 5, "{lost}");
    assert_eq!(node.members().await.expect("runs").len(), 7);
}

#[tokio::test]
async fn the_last_handle_stops_the_node_and_frees_its_address() {
    let node = start("one", &[]).await;
    let addr = node.addr();
    let mut events = node.events();
    let clone = node.clone();
    drop(node);
    assert!(clone.members().await.is_ok());
    drop(clone);
    soon("the end of events", async { while events.next().await.is_some() {} }).await;
    // The socket is closed before events end.
    builder("two", &[]).bind(addr).start().await.expect("the address is free");
}

/// A child process that is being spawned briefly holds all open files of its parent: the socket,
/// and the lock on the directory.
#[cfg(unix)]
#[tokio::test]
async fn a_node_can_be_started_again_at_once_although_other_programs_are_started() {
    let disk = tempfile::tempdir().expect("a directory");
    let (stop, stopped) = std::sync::mpsc::channel::<()>();
    let starting = std::thread::spawn(move || {
        while stopped.try_recv() == Err(std::sync::mpsc::TryRecvError::Empty) {
            std::process::Command::new("true").status().expect("there is `true`");
        }
    });
    let mut addr = "127.0.0.1:0".parse().expect("an address");
    for round in 0..60 {
        let node = builder("one", &[]).data_dir(disk.path()).bind(addr).start().await;
        let node = node.unwrap_or_else(|error| panic!("start {round}: {error}"));
        addr = node.addr();
        node.shutdown().await;
    }
    drop(stop);
    starting.join().expect("no panic");
}

/// This happens behind port forwarding, where all nodes are given one list of the addresses that
/// others see.
#[tokio::test]
async fn the_first_node_is_ready_although_its_advertised_address_is_a_seed() {
    let forwarded = "192.0.2.1:7001".parse().expect("an address");
    let node = builder("one", &[forwarded]).advertise(forwarded).start().await.expect("starts");
    soon("ready", node.ready()).await.expect("runs");
}

#[tokio::test]
async fn nodes_speak_ipv6() {
    let v6 = |name, seeds: &[SocketAddr]| {
        builder(name, seeds).bind("[::1]:0".parse().expect("an address"))
    };
    let one = match v6("one", &[]).start().await {
        Ok(node) => node,
        // A host without IPv6 has nothing to test.
        Err(error) => return println!("skipped: {error}"),
    };
    let mut events = one.events();
    let two = v6("two", &[one.addr()]).start().await.expect("starts");
    joined(&mut events, "two").await;
    assert!(one.members().await.expect("runs").iter().any(|m| m.record.addr == two.addr()));
}

#[tokio::test]
async fn bad_descriptions_are_refused_with_a_reason() {
    let refused = async |b: Builder| b.start().await.expect_err("refused").to_string();
    let node = || Node::builder("c", "n");
    let any: SocketAddr = "0.0.0.0:0".parse().expect("an address");
    assert!(
        refused(node().bind(any)).await.starts_with("refusing to listen on 0.0.0.0:0: any host")
    );
    assert!(refused(node().seed("nowhere")).await.starts_with("seed \"nowhere\" is not HOST:PORT"));
    assert!(
        refused(node().seed("[fd00::7]:7001"))
            .await
            .starts_with("seed [fd00::7]:7001 cannot be called from")
    );
    assert!(
        refused(node().socket_buffer(0)).await.starts_with("socket buffers of 0 bytes are outside")
    );
    assert_eq!(
        refused(node().configure(|c| c.threshold(0.1))).await,
        "threshold = 0.1 is outside 1..=100"
    );
    assert!(
        refused(node().metadata("k", "v".repeat(300))).await.starts_with("a metadata value must")
    );
    assert!(refused(Node::builder("c", "")).await.starts_with("a name must have"));
    assert!(refused(node().advertise(any)).await.starts_with("cannot advertise 0.0.0.0:"));
}

#[test]
fn a_runtime_on_which_no_node_can_run_is_refused() {
    use tokio::runtime::Builder;
    for (without, runtime) in [
        ("I/O", Builder::new_current_thread().enable_time().build()),
        ("timers", Builder::new_current_thread().enable_io().build()),
    ] {
        let started = runtime.expect("a runtime").block_on(builder("one", &[]).start());
        assert!(matches!(started, Err(StartError::Runtime)), "without {without}: {started:?}");
    }
}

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
    soon("the address", async {
        while std::net::UdpSocket::bind(addr).is_err() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    })
    .await;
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
                Some(Event::Refused { reason: gossip::member::Refusal::Rewound { .. }, .. })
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
    soon("a call", async {
        while !heard() {
            tokio::task::yield_now().await;
        }
    })
    .await;
}

#[cfg(feature = "faults")]
mod faults {
    use super::*;
    use gossip::faults::{Direction, Fault, LinkFaults};

    #[tokio::test]
    async fn a_cut_link_is_seen_from_both_ends_and_heals() {
        let faults = LinkFaults::new(1);
        let one = builder("one", &[]).faults(faults.clone()).start().await.expect("starts");
        let two = start("two", &[one.addr()]).await;
        let (mut at_one, mut at_two) = (one.events(), two.events());
        joined(&mut at_one, "two").await;
        joined(&mut at_two, "one").await;
        soon("heartbeats", async {
            while two.counters().await.expect("runs").heartbeats < 40 {
                tokio::task::yield_now().await;
            }
        })
        .await;
        for direction in [Direction::In, Direction::Out] {
            faults.set(direction, Some(two.addr()), Fault::CUT);
        }
        suspected(&mut at_one, "one", "two").await;
        suspected(&mut at_two, "two", "one").await;
        faults.heal();
        for (events, who) in [(&mut at_one, "two"), (&mut at_two, "one")] {
            event(events, "trust", |e| match e {
                Event::Opinion { target, opinion: Opinion::Trust, .. }
                    if target.as_str() == who =>
                {
                    Some(())
                }
                _ => None,
            })
            .await;
        }
    }
}
