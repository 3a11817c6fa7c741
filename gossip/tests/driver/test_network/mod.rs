//! The test network itself: each fault has its effect, and each failure is reported.

mod contact;
mod incidents;
mod join_warnings;
mod mistakes;
mod planted_bugs;
mod repeatability;
mod schedules;
mod server;
mod service;
mod sockets;
mod stream_quirks;
#[cfg(feature = "turmoil")]
mod under_turmoil;

use std::assert_matches;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use gossip::error::{StartError, StorageError};
use gossip::testing::{Failure, FaultKind, Host, Network, Outcome, check_seeds};
use gossip::voters::QuorumStatus;
use gossip::{Node, NodeId};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep};

const SECOND: Duration = Duration::from_secs(1);

/// Runs the calling test in a process of its own, and returns what that prints to its standard
/// error. `None` in that process.
pub(crate) fn output_of_own_process() -> Option<String> {
    const SECOND_PROCESS: &str = "GOSSIP_TEST_SECOND_PROCESS";
    if std::env::var_os(SECOND_PROCESS).is_some() {
        return None;
    }
    let name = std::thread::current().name().expect("the name of the test").to_owned();
    let mut second = Command::new(std::env::current_exe().expect("this program"));
    second.args(["--include-ignored", "--exact", &name]).env(SECOND_PROCESS, "1");
    let output = second.output().expect("starts");
    assert!(output.status.success(), "{output:?}");
    Some(String::from_utf8_lossy(&output.stderr).into_owned())
}

/// The datagrams that a node receives in ten seconds.
async fn received(node: &Node) -> u64 {
    let before = node.counters().await.expect("runs").received;
    sleep(10 * SECOND).await;
    node.counters().await.expect("runs").received - before
}

/// Starts a task that counts the seconds in which it runs.
fn count_seconds(host: &Host) -> impl Fn() -> u32 + use<> {
    let seconds = Arc::new(AtomicU32::new(0));
    let counted = seconds.clone();
    host.spawn(async move {
        loop {
            sleep(SECOND).await;
            counted.fetch_add(1, Ordering::Relaxed);
        }
    });
    move || seconds.load(Ordering::Relaxed)
}

#[tokio::test(start_paused = true)]
async fn a_pause_freezes_node_and_tasks_and_a_crash_ends_them() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster(3).await?;
    let lease = nodes[0].acquire("leader").await?;
    let host = network.host("n1");
    let seconds = count_seconds(&host);

    host.pause();
    assert!(nodes[1].acquire("leader").await?.check().is_ok());
    sleep(5 * SECOND).await;
    assert!(lease.check().is_err() && seconds() == 0);

    host.resume();
    sleep(2 * SECOND + SECOND / 2).await;
    assert_eq!((seconds(), nodes[0].quorum_status()), (2, QuorumStatus::InQuorum));

    host.crash();
    assert!(nodes[0].members().await.is_err());
    assert!(host.builder().start().await.is_err());
    host.restart();
    sleep(5 * SECOND).await;
    assert_eq!(seconds(), 2);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_restart_runs_the_program_again_with_or_without_the_disk() {
    let network = Network::new(1);
    let (host, (started, mut identities)) = (network.host("n1"), mpsc::unbounded_channel());
    host.run(move |host| {
        let started = started.clone();
        async move {
            let node = host.builder().data_dir("data").start_on_thread().await?;
            let own = node.member(node.id()).await?.ok_or("it lists itself")?;
            started.send(own.record.identity.clone())?;
            Err(node.stopped().await.into())
        }
    });
    let first = identities.recv().await.expect("it starts");
    let rival = host.builder().bind(([0, 0, 0, 0], 7001).into()).data_dir("data").start().await;
    assert_matches!(rival, Err(StartError::Storage(StorageError::Locked { .. })));

    host.restart();
    let second = identities.recv().await.expect("it starts");
    assert_eq!((second.storage, second.incarnation), (first.storage, first.incarnation.next()));

    sleep(SECOND).await;
    host.restart_with_empty_disk();
    let third = identities.recv().await.expect("it starts");
    assert!(third.storage != first.storage && third.incarnation > second.incarnation);
}

#[tokio::test(start_paused = true)]
async fn cuts_loss_and_delay_act_on_the_datagrams_until_they_are_healed() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster(2).await?;
    let usual = received(&nodes[0]).await;

    network.cut("n1", "n2");
    sleep(SECOND).await;
    assert!(received(&nodes[1]).await == 0 && received(&nodes[0]).await > 0);
    network.repair("n1", "n2");
    assert!(received(&nodes[1]).await > 0);

    network.partition(&["n1"]);
    sleep(SECOND).await;
    assert_eq!((received(&nodes[0]).await, received(&nodes[1]).await), (0, 0));
    network.heal();

    network.set_loss(1.0);
    sleep(SECOND).await;
    assert_eq!(received(&nodes[0]).await, 0);
    network.heal();
    assert!(received(&nodes[0]).await >= usual / 2);

    let delay = Duration::from_millis(30);
    network.set_delay(delay..=delay);
    sleep(10 * SECOND).await;
    let other = nodes[0].member(&NodeId::new("n2")?).await?.ok_or("it is a member")?;
    let rtt = other.link.and_then(|link| link.rtt).ok_or("it is heard")?;
    assert!(rtt.abs_diff(2 * delay) < delay / 10, "{rtt:?}");
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn clocks_step_and_drift() -> Outcome {
    let network = Network::new(1);
    let (steady, fast) = (network.host("n1"), network.host("n2"));
    let nodes = network.start_cluster(2).await?;
    let lease = nodes[1].acquire("leader").await?;
    fast.set_wall_clock(fast.wall_clock() + 60 * SECOND);
    fast.set_clock_drift(500);
    sleep(100 * SECOND).await;
    let ahead = fast.wall_clock().duration_since(steady.wall_clock())?;
    assert_eq!(ahead, 60 * SECOND + Duration::from_millis(50));
    assert!(lease.check().is_ok());
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn nothing_is_granted_while_the_store_is_down() -> Outcome {
    let network = Network::new(1);
    let node = network.host("n1").builder().store(network.store()).start().await?;
    node.acquire("first").await?.release().await;
    network.set_store_available(false);
    assert!(tokio::time::timeout(20 * SECOND, node.acquire("second")).await.is_err());
    network.set_store_available(true);
    assert!(node.acquire("second").await?.check().is_ok());
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn an_error_a_panic_and_a_hang_are_failures_with_seed_and_timeline() {
    let fails = async |program: fn(Host) -> Outcome| -> Failure {
        let outcome = check_seeds(7..9, async |network| {
            network.set_time_limit(5 * SECOND);
            let _nodes = network.start_cluster(1).await?;
            network.host("n1").note("is about to begin");
            network.host("n1").run(move |host| async move { program(host) });
            std::future::pending().await
        });
        outcome.await.expect_err("it fails")
    };
    assert_eq!(fails(|_| Err("no".into())).await.reason, "n1: no");
    assert_eq!(fails(|_| panic!("not {}", 1 + 1)).await.reason, "n1: not 2");
    let began = Instant::now();
    let report = fails(|_| Ok(())).await.to_string();
    assert!(began.elapsed() < 6 * SECOND);
    for part in ["seed 7 failed: the test still runs", "n1: is about to begin", "GOSSIP_SEED=7"] {
        assert!(report.contains(part), "{report}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_test_that_hangs_without_any_timer_fails_too() {
    let outcome = check_seeds([1], async |_| std::future::pending().await).await;
    assert!(outcome.expect_err("it fails").reason.contains("still runs after 600s"));
}

#[tokio::test(start_paused = true)]
#[should_panic(expected = "seed 3 failed: n1: no")]
async fn a_failed_task_fails_a_test_that_does_not_look_at_it() {
    let network = Network::new(3);
    network.host("n1").spawn(async { Err("no".into()) });
    sleep(SECOND).await;
}

#[tokio::test(start_paused = true)]
#[should_panic(expected = "no host is called \"n4\"")]
async fn a_mistyped_name_is_no_silent_partition() {
    let network = Network::new(3);
    network.hosts(3);
    network.partition(&["n4"]);
}

/// The runtime has no I/O driver, so any socket or timerfd would panic.
#[test]
fn nodes_need_no_io() -> Outcome {
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build()?;
    runtime.block_on(async {
        let network = Network::new(1);
        assert!(network.start_cluster(3).await?[2].acquire("leader").await?.check().is_ok());
        Ok(())
    })
}

#[tokio::test(start_paused = true)]
async fn a_task_that_never_waits_fails_the_test() {
    let outcome = check_seeds([1], async |network| {
        let busy = std::future::poll_fn(|cx| {
            cx.waker().wake_by_ref();
            std::task::Poll::Pending
        });
        network.host("n1").spawn(busy).finished().await;
        Ok(())
    });
    assert!(outcome.await.expect_err("it fails").reason.starts_with("n1: tasks run on and on"));
}

#[tokio::test(start_paused = true)]
async fn random_faults_end_when_their_future_is_dropped() {
    let network = Network::new(1);
    let host = network.host("n1");
    let mut faults = Box::pin(network.random_faults(&[FaultKind::Crash], Duration::MAX));
    let crash = host.spawn(std::future::pending()).finished();
    assert!(
        !tokio::select! { biased; is_finished = crash => is_finished, () = &mut faults => true }
    );
    drop(faults);
    assert!(host.spawn(async { Ok(()) }).finished().await);
}
