//! Leases, views and verdicts with real sockets and disks, on loopback. Tests wait for events,
//! never for a fixed time.

#[cfg(feature = "faults")]
mod faults;

use std::future::Future;
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use gossip::error::{NodeError, StartError};
use gossip::lease::LeaseState;
use gossip::member::Refusal;
use gossip::voters::{QuorumStatus, StorageState, View};
use gossip::{Builder, Event, Node, NodeId, Verdict};
use tempfile::TempDir;

const NAMES: [&str; 3] = ["n1", "n2", "n3"];

/// Waits for at most 30 s, far longer than anything here takes, even on a busy machine.
async fn soon<T>(what: &str, future: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(30), future)
        .await
        .unwrap_or_else(|_| panic!("{what} took 30 s"))
}

/// A free port that the system never assigns by itself. So a node that was down finds its port free
/// again, whatever other tests have opened meanwhile.
fn own_port() -> u16 {
    static TAKEN: AtomicU32 = AtomicU32::new(0);
    // This range is below the ports that Linux, macOS and Windows assign. Each process begins at
    // another place in it.
    let candidates = std::iter::repeat_with(|| {
        let taken = TAKEN.fetch_add(1, Ordering::Relaxed);
        20_000 + (std::process::id().wrapping_mul(64).wrapping_add(taken) % 10_000) as u16
    });
    let free = |port: &u16| UdpSocket::bind((Ipv4Addr::LOCALHOST, *port)).is_ok();
    candidates.take(10_000).find(free).expect("a free port between 20000 and 29999")
}

/// Three voters, each with a disk and an address of its own.
struct Trio {
    disks: Vec<TempDir>,
    addrs: Vec<SocketAddr>,
}

impl Trio {
    fn new() -> Self {
        Self {
            disks: NAMES.iter().map(|_| tempfile::tempdir().expect("a directory")).collect(),
            addrs: NAMES
                .iter()
                .map(|_| SocketAddr::from((Ipv4Addr::LOCALHOST, own_port())))
                .collect(),
        }
    }

    fn builder(&self, index: usize) -> Builder {
        Node::builder("lease-test", NAMES[index])
            .configure(|c| c.interval(Duration::from_millis(50)))
            .bind(self.addrs[index])
            .seeds(self.addrs.iter().map(SocketAddr::to_string))
            .voters(NAMES)
            .lease(Duration::from_millis(1000))
            .data_dir(self.disks[index].path())
    }

    async fn start(&self) -> Vec<Node> {
        let mut nodes = Vec::new();
        for index in 0..NAMES.len() {
            nodes.push(self.builder(index).start().await.expect("starts"));
        }
        nodes
    }
}

async fn standing(node: &Node, wanted: QuorumStatus) {
    soon(&format!("{wanted:?} at {}", node.id()), async {
        while node.quorum_status() != wanted {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    })
    .await;
}

/// Waits until the node reports an event that `pick` accepts.
async fn said(node: &Node, what: &str, mut pick: impl FnMut(&Event) -> bool) {
    let mut events = node.events();
    soon(what, async {
        while !pick(&events.next().await.unwrap_or_else(|| panic!("stopped before {what}"))) {}
    })
    .await;
}

#[tokio::test]
async fn three_nodes_bootstrap_and_grant_leases_with_growing_tokens() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    let genesis = soon("a cluster id", nodes[1].cluster_id()).await.expect("runs");
    let first = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
    assert_eq!(first.cluster_id(), genesis);
    let permit = first.check().expect("held");
    let view = nodes[0].view().await.expect("runs").expect("founded");
    assert_eq!(
        (permit.token(), permit.cluster_id(), permit.lease().as_str()),
        (first.token(), view.genesis, "db")
    );
    assert!(permit.good_for() > Duration::ZERO && permit.good_for() < Duration::from_secs(1));
    assert_eq!(view.leases.get(first.name()).map(|grant| grant.token), Some(first.token()));

    // The lease is held, so no other node gets it, and this node has only one handle.
    assert!(matches!(nodes[0].acquire("db").await, Err(NodeError::Held { .. })));
    assert!(matches!(nodes[0].acquire("").await, Err(NodeError::Name(_))));
    let other = tokio::time::timeout(Duration::from_millis(500), nodes[1].acquire("db")).await;
    assert!(other.is_err(), "it is taken: {other:?}");
    assert!(first.check().is_ok(), "and still held");

    let token = first.token();
    first.release().await;
    let second = soon("a grant", nodes[1].acquire("db")).await.expect("granted");
    assert!(second.token() > token);
    // A dropped handle is released in the background, and the lease can be acquired again at once.
    let token = second.token();
    drop(second);
    let third = soon("a grant", nodes[1].acquire("db")).await.expect("granted");
    assert!(third.token() > token);
}

#[tokio::test]
async fn a_node_that_loses_the_majority_loses_the_lease_by_its_own_clock() {
    let trio = Trio::new();
    let mut nodes = trio.start().await;
    let lease = soon("a grant", nodes[2].acquire("db")).await.expect("granted");
    let (one, two) = (nodes.remove(0), nodes.remove(0));
    let third = nodes.remove(0);
    let mut events = third.events();
    let begun = Instant::now();
    tokio::join!(one.shutdown(), two.shutdown());
    assert!(
        lease.check().is_ok_and(|permit| !permit.good_for().is_zero()),
        "vouchers are good for a while"
    );
    let over = soon("the end", lease.expired()).await;
    assert_eq!(over.token, lease.token());
    // The handle lasts for about a second from the last heartbeat that was vouched for, and there
    // are twenty heartbeats in that time.
    let lasted = begun.elapsed();
    assert!(lasted > Duration::from_millis(500) && lasted < Duration::from_secs(5), "{lasted:?}");
    assert_eq!(lease.check().expect_err("over"), over);
    assert_eq!(third.quorum_status(), QuorumStatus::Isolated);
    // Subscribers get a warning first, unless this process was not scheduled in time, and then the
    // expiry.
    let mut told = Vec::new();
    soon("the events", async {
        while told.last() != Some(&LeaseState::Expired) {
            if let Event::Lease { state, token, .. } = events.next().await.expect("runs") {
                assert_eq!(token, Some(over.token));
                told.push(state);
            }
        }
    })
    .await;
    let expected = |state: &LeaseState| match state {
        LeaseState::Granted => 0,
        LeaseState::Endangered { .. } => 1,
        _ => 2,
    };
    assert!(told.is_sorted_by_key(expected), "{told:?}");

    // The majority is back, but the handle stays expired.
    let token = lease.token();
    let _one = trio.builder(0).start().await.expect("starts again");
    let _two = trio.builder(1).start().await.expect("starts again");
    standing(&third, QuorumStatus::InQuorum).await;
    assert!(lease.check().is_err(), "it never revives");
    drop(lease);
    let again = soon("a grant", third.acquire("db")).await.expect("granted");
    assert!(again.token() > token);
}

/// I1: initial voters that restart with the same names continue the cluster that is on their disks.
#[tokio::test]
async fn a_restart_never_bootstraps_again() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    let lease = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
    let (genesis, token) = (lease.cluster_id(), lease.token());
    drop(lease);
    for node in &nodes {
        node.shutdown().await;
    }
    let nodes = trio.start().await;
    let again = soon("a grant", nodes[1].acquire("db")).await.expect("granted");
    assert_eq!(again.cluster_id(), genesis);
    assert!(again.token() > token, "numbers go on where they were");
    for node in &nodes {
        assert_eq!(node.view().await.expect("runs").expect("it is on the disk").genesis, genesis);
    }
}

#[tokio::test]
async fn giving_up_an_acquisition_leaves_nothing_behind() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    let held = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
    let token = held.token();
    // One node gives up by dropping the future, the other by releasing the lease by name.
    let waiting = tokio::time::timeout(Duration::from_millis(200), nodes[1].acquire("db")).await;
    assert!(waiting.is_err());
    let by_name = tokio::join!(nodes[2].acquire("db"), async {
        while !nodes[2].release("db").await.expect("runs") {
            tokio::task::yield_now().await;
        }
    });
    assert!(matches!(by_name.0, Err(NodeError::Released { .. })));
    drop(held);
    // A voter may still have the request of a node that has given up. If that node is granted the
    // lease, it releases it at once.
    let mut events = nodes[0].events();
    let mut since = None;
    soon("no lease", async {
        while since.is_none() {
            if let Event::View { view } = events.next().await.expect("runs") {
                since = (view.leases.is_empty() && view.epoch > token).then_some(view.epoch);
            }
        }
    })
    .await;
    let next = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
    assert!(Some(next.token()) > since);
}

#[tokio::test]
async fn releasing_by_name_kills_the_handle_first() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    let lease = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
    assert!(nodes[0].release("db").await.expect("runs"));
    assert!(lease.check().is_err());
    assert!(!nodes[0].release("db").await.expect("runs"), "once");
    nodes[0].shutdown().await;
    assert!(matches!(nodes[0].acquire("db").await, Err(NodeError::Stopped(_))));
    let alone = Node::builder("lease-test", "n4").start().await.expect("starts");
    let (waited, _) = tokio::join!(alone.cluster_id(), alone.shutdown());
    assert!(waited.is_err(), "there is no cluster, and never will be");
}

#[tokio::test]
async fn a_stopped_node_holds_nothing() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    let lease = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
    nodes[0].shutdown().await;
    assert!(lease.check().is_err());
    assert_ne!(nodes[0].quorum_status(), QuorumStatus::InQuorum);
    soon("the end", lease.expired()).await;
}

#[tokio::test]
async fn a_killed_holder_is_declared_dead_and_its_lease_goes_to_another() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    let lease = soon("a grant", nodes[2].acquire("db")).await.expect("granted");
    let incarnation = nodes[2].identity().await.expect("runs").incarnation;
    let (token, id) = (lease.token(), nodes[2].id().clone());
    nodes[2].shutdown().await;
    let moved = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
    assert!(moved.token() > token);
    for node in &nodes[..2] {
        let dead = soon("a verdict", async {
            loop {
                match node.verdict(&id).await.expect("runs") {
                    Verdict::Dead { epoch } => break epoch,
                    _ => tokio::time::sleep(Duration::from_millis(5)).await,
                }
            }
        })
        .await;
        assert!(dead < moved.token(), "it was dead before its lease was another's");
    }
    // The holder restarts from its disk, with an incarnation above the evicted one.
    let back = trio.builder(2).start().await.expect("starts again");
    standing(&back, QuorumStatus::InQuorum).await;
    assert!(back.identity().await.expect("runs").incarnation > incarnation);
}

#[tokio::test]
async fn voters_are_replaced() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    let disk = tempfile::tempdir().expect("a directory");
    let fourth = Node::builder("lease-test", "n4")
        .configure(|c| c.interval(Duration::from_millis(50)))
        .seeds(trio.addrs.iter().map(SocketAddr::to_string))
        .lease(Duration::from_millis(1000))
        .data_dir(disk.path())
        .start()
        .await
        .expect("starts");
    standing(&fourth, QuorumStatus::InQuorum).await;
    assert!(matches!(nodes[0].change_voters([""; 0]).await, Err(NodeError::Command(_))));
    nodes[0].change_voters(["n1", "n2", "n4"]).await.expect("runs");
    let n4 = NodeId::new("n4").expect("a name");
    said(&nodes[1], "a change", |e| match e {
        Event::View { view } => {
            view.electorate.next.is_none()
                && view.electorate.voters.iter().any(|(_, name)| *name == n4)
        }
        _ => false,
    })
    .await;
}

/// The lease length was chosen for another interval. A node that restarts with a longer interval
/// reports the mismatch, and can change the length for the whole cluster.
#[tokio::test]
async fn leases_are_lengthened_for_a_longer_interval() {
    let trio = Trio::new();
    let mut nodes = trio.start().await;
    standing(&nodes[2], QuorumStatus::InQuorum).await;
    soon("the end", nodes.remove(2).shutdown()).await;
    let (interval, length) = (Duration::from_millis(250), Duration::from_millis(1500));
    let slow = trio.builder(2).configure(|c| c.interval(interval)).lease(length);
    let slow = slow.start().await.expect("starts");
    said(&slow, "a complaint", |e| match e {
        Event::LeaseLengthUnfit { length, problem } => {
            assert_eq!(problem.to_string(), "lease = 1s is outside 1.25s..=600s");
            *length == Duration::from_secs(1)
        }
        _ => false,
    })
    .await;
    let short = slow.change_lease_length(Duration::from_secs(1)).await;
    assert!(matches!(short, Err(NodeError::Config(_))), "{short:?}");
    slow.change_lease_length(length).await.expect("it suits this node, and the others");
    for node in [&slow, &nodes[0]] {
        soon("a change", async {
            while node.view().await.expect("runs").expect("founded").vouch_for.get() != length {
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
        })
        .await;
    }
}

/// I3: the backup lacks the promises that the voter has made since. So the node does not vote, and
/// rejoins under a new storage id.
#[tokio::test]
async fn a_voter_that_is_put_back_from_a_backup_has_to_be_made_a_voter_again() {
    let trio = Trio::new();
    let mut nodes = trio.start().await;
    standing(&nodes[2], QuorumStatus::InQuorum).await;
    let state = trio.disks[2].path().join("state");
    soon("the end", nodes.remove(2).shutdown()).await;
    let backup = std::fs::read(&state).expect("a state");
    let again = trio.builder(2).start().await.expect("starts");
    standing(&again, QuorumStatus::InQuorum).await;
    let lived = again.identity().await.expect("runs");
    soon("the end", again.shutdown()).await;

    std::fs::write(&state, backup).expect("put back");
    let back = trio.builder(2).start().await.expect("starts");
    said(&back, "a refusal", |event| {
        matches!(
            event,
            Event::Refused { reason: Refusal::Rewound { highest }, .. }
                if *highest == lived.incarnation
        )
    })
    .await;
    standing(&back, QuorumStatus::InQuorum).await;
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
    soon("a change", async {
        while !votes(&back.view().await.expect("runs").expect("one"), now.storage) {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    })
    .await;
    // At the next start, the node still has its new storage id.
    soon("the end", back.shutdown()).await;
    let later = trio.builder(2).start().await.expect("starts");
    assert_eq!(later.identity().await.expect("runs").storage, now.storage);
}

#[tokio::test]
async fn a_follower_leaves_for_good_and_that_is_decided() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    let fourth = Node::builder("lease-test", "n4")
        .configure(|c| c.interval(Duration::from_millis(50)))
        .seeds(trio.addrs.iter().map(SocketAddr::to_string))
        .start()
        .await
        .expect("starts");
    let lease = soon("a grant", fourth.acquire("db")).await.expect("granted");
    let id = fourth.id().clone();
    soon("a leave notice", fourth.leave())
        .await
        .expect("leaves, and does not begin another incarnation");
    assert!(lease.check().is_err());
    for node in &nodes {
        soon("a verdict", async {
            while !matches!(node.verdict(&id).await.expect("runs"), Verdict::Left { .. }) {
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
        })
        .await;
    }
    soon("a grant", nodes[0].acquire("db")).await.expect("free again").release().await;
}

#[tokio::test]
async fn a_voter_without_a_disk_is_told_what_to_do() {
    let error = Node::builder("c", "n1").voters(["n1", "n2"]).start().await.expect_err("refused");
    assert!(matches!(error, StartError::Voter { .. }));
    assert!(
        error.to_string().contains("give it one with `data_dir`, or leave it out of `voters`"),
        "{error}"
    );
    let twice = Node::builder("c", "n3").voters(["n1", "n1"]).start().await.expect_err("refused");
    assert!(matches!(twice, StartError::Config(_)));
    // A node that only follows needs no disk.
    let follower = Node::builder("c", "n3").voters(["n1"]).start().await.expect("starts");
    assert_eq!(follower.storage(), StorageState::None);
}

/// I1: a disk stays bound to the list of initial voters that it agreed to, whatever its node is
/// configured with later, until the bootstrap is aborted on all disks.
#[tokio::test]
async fn founders_that_were_told_different_leases_start_over_with_other_disks() {
    let (trio, short, long) = (Trio::new(), Duration::from_secs(1), Duration::from_secs(2));
    let start = async |leases: [Duration; 3], abandon| {
        let mut nodes = Vec::new();
        for (index, lease) in leases.into_iter().enumerate() {
            let builder = trio.builder(index).lease(lease).abandon_founding(abandon);
            nodes.push(builder.start().await.expect("starts"));
        }
        nodes
    };
    let differs = async |node: &Node, known: bool| {
        let mut events = node.events();
        let differs = |event: &Event| match event {
            Event::FoundersDiffer { theirs, ours, their_lease, our_lease, .. } => {
                assert_eq!((theirs, *our_lease), (ours, short));
                !known || *their_lease == Some(long)
            }
            _ => false,
        };
        soon("a complaint", async { while !differs(&events.next().await.expect("runs")) {} }).await;
    };
    // First they are configured with different lengths, then with the same. By then an initial
    // voter's list may be void, and it need not report what was on it.
    for (third, known) in [(long, true), (short, false)] {
        let nodes = start([short, short, third], false).await;
        differs(&nodes[0], known).await;
        differs(&nodes[1], known).await;
        for node in &nodes {
            assert_eq!(node.view().await.expect("runs"), None);
            node.shutdown().await;
        }
    }
    let nodes = start([short; 3], true).await;
    drop(soon("a grant", nodes[2].acquire("db")).await.expect("granted"));
    let view = nodes[2].view().await.expect("runs").expect("founded");
    assert_eq!(view.vouch_for.get(), short);
}

/// The test puts a directory in the way of the temporary file, so that writes fail. Missing
/// permissions would not do, since root may write everywhere.
#[tokio::test]
async fn a_voter_whose_disk_fails_says_so_and_goes_on_watching() {
    let trio = Trio::new();
    let nodes = trio.start().await;
    drop(soon("a grant", nodes[0].acquire("db")).await.expect("granted"));
    let mut events = nodes[1].events();
    // While a write is under way, the temporary file exists, until it is renamed.
    let in_the_way = trio.disks[1].path().join("state.tmp");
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

#[cfg(target_os = "linux")]
#[tokio::test]
async fn a_handover_keeps_the_lease_with_keys_and_other_settings_and_is_ignored_by_another_node() {
    let trio = Trio::new();
    let keys = trio.disks[0].path().join("keys");
    std::fs::write(&keys, "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=").expect("writable");
    let builder = |index| trio.builder(index).key_file(&keys).lease(Duration::from_secs(10));
    let mut nodes = Vec::new();
    for index in 0..NAMES.len() {
        nodes.push(builder(index).start_on_thread().await.expect("starts"));
    }
    let pause = Duration::from_secs(3);
    assert!(nodes[0].hand_over(pause).await.expect("runs").is_none(), "it holds no lease");
    let old = soon("the grant", nodes[0].acquire("db")).await.expect("granted");
    let identity = nodes[0].identity().await.expect("still runs");
    let bytes =
        nodes[0].hand_over(pause).await.expect("runs").expect("it holds a lease").into_bytes();
    assert!(old.check().is_err(), "the handle ends with its node");
    for damaged in [&bytes[..bytes.len() - 1], &bytes[1..], &[]] {
        assert!(gossip::exit::Handover::from_bytes(damaged).is_err());
    }
    let handover = || gossip::exit::Handover::from_bytes(&bytes).expect("readable");

    let (other_disk, loopback) =
        (tempfile::tempdir().expect("a directory"), (Ipv4Addr::LOCALHOST, 0).into());
    let alone = |name| Node::builder("lease-test", name).bind(loopback);
    for stranger in [alone("n9"), alone("n1"), alone("n1").data_dir(other_disk.path())] {
        let stranger = stranger.start_from(handover()).await.expect("starts");
        assert_ne!(stranger.identity().await.expect("runs").boot, identity.boot);
        assert!(stranger.inherited_leases().await.expect("runs").is_empty());
    }

    let next =
        builder(0).configure(|c| c.interval(Duration::from_millis(40))).metadata("release", "next");
    let next = next.start_from(handover()).await.expect("starts");
    assert_eq!(next.identity().await.expect("runs"), identity);
    let lease = next.inherited_leases().await.expect("runs").pop().expect("a lease");
    assert_eq!(lease.token(), old.token());
    let until = || Instant::now() + lease.check().expect("held").good_for();
    let inherited = until();
    let renewed_and_seen = async {
        loop {
            let seen = nodes[1].member(next.id()).await.expect("runs").expect("a member");
            if until() > inherited + Duration::from_millis(200)
                && seen.record.metadata.value("release").is_some()
            {
                return;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    soon("new vouchers and metadata", renewed_and_seen).await;
    let rejected = nodes[1].counters().await.expect("runs").rejected(gossip::wire::Reject::Replay);
    assert_eq!(rejected, 0, "no nonce is used twice");
}
