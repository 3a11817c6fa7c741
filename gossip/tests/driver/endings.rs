//! `Node::wait_for_end`, on virtual time.

use std::assert_matches;
use std::time::Duration;

use gossip::error::StartError;
use gossip::member::Ending;
use gossip::testing::{Host, Network, Outcome};
use gossip::{Incarnation, Node, Verdict};
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::{Instant, sleep, timeout};

use crate::common::{NAMES, id};

const SECOND: Duration = Duration::from_secs(1);

/// Starts to wait for the end of the current incarnation of `member`.
async fn watch(node: &Node, member: &Node) -> JoinHandle<Ending> {
    let (node, member) = (node.clone(), member.identity().await.expect("runs"));
    tokio::spawn(
        async move { node.wait_for_end(&member.id, member.incarnation).await.expect("runs") },
    )
}

#[tokio::test(start_paused = true)]
async fn every_crash_is_reported_however_soon_the_member_restarts() -> Outcome {
    let network = Network::new(1);
    network.set_time_limit(200 * SECOND);
    let voters = network.start_cluster(3).await?;
    let host = network.host("worker");
    let mut worker = host.builder().start().await?;
    for down_ms in [0, 100, 500, 3_000] {
        sleep(10 * SECOND).await;
        let (before, waiting) =
            (worker.identity().await?.incarnation, watch(&voters[0], &worker).await);
        sleep(5 * SECOND).await;
        assert!(!waiting.is_finished());
        host.crash();
        sleep(Duration::from_millis(down_ms)).await;
        host.restart();
        worker = host.builder().start().await?;
        let ending = timeout(2 * SECOND, waiting).await??;
        match ending {
            Ending::Restarted(now) => assert!(now > before && down_ms < 3_000),
            _ => assert!(matches!(ending, Ending::Dead { .. }) && down_ms > 100, "{ending:?}"),
        }
        // A caller that comes late gets an answer at once.
        sleep(3 * SECOND).await;
        let start = Instant::now();
        assert_ne!(voters[1].wait_for_end(&id("worker"), before).await?, Ending::Absent);
        assert_eq!(start.elapsed(), Duration::ZERO);
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_leave_is_reported_for_a_member_and_for_a_voter() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster(5).await?;
    sleep(3 * SECOND).await;
    for leaver in [&nodes[4], &nodes[2]] {
        let (identity, waiting) = (leaver.identity().await?, watch(&nodes[0], leaver).await);
        leaver.leave().await?;
        assert_eq!(timeout(SECOND, waiting).await??, Ending::Left);
        sleep(5 * SECOND).await;
        assert_eq!(nodes[1].wait_for_end(&identity.id, identity.incarnation).await?, Ending::Left);
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn no_end_is_reported_until_the_node_has_the_member_list() -> Outcome {
    let network = Network::new(1);
    network.set_time_limit(200 * SECOND);
    let nodes = network.start_cluster(5).await?;
    let host = network.host("late");
    network.partition(&["late"]);
    let late = host.builder().start().await?;
    let running = watch(&late, &nodes[4]).await;
    let asker = late.clone();
    let unknown =
        tokio::spawn(async move { asker.wait_for_end(&id("x"), Incarnation::FIRST).await });
    sleep(60 * SECOND).await;
    assert!(!unknown.is_finished());
    network.heal();
    assert_matches!(timeout(20 * SECOND, unknown).await???, Ending::Dead { .. });

    // A node that rejoins starts with an empty member list too.
    let before = late.identity().await?.incarnation;
    network.partition(&["late"]);
    sleep(30 * SECOND).await;
    network.heal();
    sleep(30 * SECOND).await;
    assert!(late.identity().await?.incarnation > before);
    assert!(!running.is_finished());
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn without_voters_a_crashed_member_is_absent_once_it_is_forgotten() -> Outcome {
    let network = Network::new(1);
    network.set_time_limit(1_200 * SECOND);
    let nodes = network.start_cluster_without_voters(3).await?;
    sleep(3 * SECOND).await;
    let (crashed, left) = (watch(&nodes[0], &nodes[1]).await, watch(&nodes[0], &nodes[2]).await);
    nodes[2].leave().await?;
    assert_eq!(left.await?, Ending::Left);
    network.host("n2").crash();
    let start = Instant::now();
    assert_eq!(crashed.await?, Ending::Absent);
    assert!((900 * SECOND..960 * SECOND).contains(&start.elapsed()), "{:?}", start.elapsed());
    Ok(())
}

/// Three voters and five workers. The voters lose power for `outage`, and start again.
async fn restart_the_voters(network: &Network, outage: Duration) -> Result<Vec<Node>, StartError> {
    network.set_time_limit(1_000 * SECOND);
    let (hosts, mut nodes) = (network.hosts(8), Vec::new());
    for host in &hosts {
        nodes.push(start_with_three_voters(host).await?);
    }
    sleep(5 * SECOND).await;
    hosts[..3].iter().for_each(Host::crash);
    sleep(outage).await;
    for (host, node) in hosts.iter().zip(&mut nodes).take(3) {
        host.restart();
        *node = start_with_three_voters(host).await?;
    }
    Ok(nodes)
}

async fn start_with_three_voters(host: &Host) -> Result<Node, StartError> {
    host.builder().voters(NAMES).data_dir("data").start().await
}

#[tokio::test(start_paused = true)]
async fn a_worker_that_restarted_voters_do_not_know_is_dead_before_its_end_is_reported() -> Outcome
{
    // A voter waits, or another worker that has restarted too.
    for waiter in [0, 3] {
        let network = Network::new(1);
        let mut nodes = restart_the_voters(&network, 5 * SECOND).await?;
        network.partition(&["n8"]);
        for (host, node) in network.hosts(7).iter().zip(&mut nodes) {
            host.restart();
            *node = start_with_three_voters(host).await?;
        }
        let before = nodes[7].identity().await?.incarnation;
        let ending = timeout(15 * SECOND, watch(&nodes[waiter], &nodes[7]).await).await??;
        assert_matches!(ending, Ending::Dead { .. });

        network.heal();
        for _ in 0..1_000 {
            let has_rejoined = nodes[7].identity().await?.incarnation > before;
            assert!(has_rejoined || nodes[7].is_cut_off(), "it must not go on with its jobs");
            sleep(SECOND / 100).await;
        }
        assert!(!nodes[7].is_cut_off());
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn healthy_workers_keep_their_jobs_through_a_restart_of_all_voters() -> Outcome {
    for (seed, loss, outage) in [(1, 0.0, 3), (2, 0.2, 3), (3, 0.2, 20)] {
        let network = Network::new(seed);
        let nodes = restart_the_voters(&network, outage * SECOND).await?;
        network.set_loss(loss);
        let mut waits = Vec::new();
        for worker in &nodes[3..] {
            waits.push(watch(&nodes[0], worker).await);
        }
        sleep(12 * SECOND).await;
        assert!(!waits.iter().any(JoinHandle::is_finished), "{loss}, {outage} s");
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_number_above_that_of_a_running_member_does_not_end_it() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster(3).await?;
    let worker = network.host("worker").builder().start().await?;
    let running = worker.identity().await?.incarnation;
    sleep(10 * SECOND).await;
    let (name, wrong) = (id("worker"), running.next());
    assert!(timeout(20 * SECOND, nodes[0].wait_for_end(&name, wrong)).await.is_err());
    assert_eq!(worker.identity().await?.incarnation, running);
    assert_eq!(nodes[0].verdict(&name).await?, Verdict::Alive);
    Ok(())
}

#[tokio::test(start_paused = true)]
#[ignore = "costly: .ci/costly runs it"]
async fn more_unknown_names_than_there_are_tombstones_all_get_a_verdict() -> Outcome {
    let network = Network::new(1);
    network.set_time_limit(200 * SECOND);
    let nodes = network.start_cluster(3).await?;
    let waiter = network.host("waiter").builder().start().await?;
    let (lease, running) = (nodes[0].acquire("job").await?, waiter.identity().await?.incarnation);
    let mut waits = JoinSet::new();
    for number in 0..600 {
        let (waiter, name) = (waiter.clone(), id(&format!("unknown{number}")));
        waits.spawn(async move { waiter.wait_for_end(&name, running).await });
    }
    for ending in timeout(60 * SECOND, waits.join_all()).await? {
        assert_matches!(ending?, Ending::Dead { .. });
    }
    sleep(5 * SECOND).await;
    assert!(lease.check().is_ok());
    assert_eq!(waiter.identity().await?.incarnation, running);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn an_implausible_incarnation_is_absent_and_gets_no_tombstone() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster(3).await?;
    sleep(10 * SECOND).await;
    assert_eq!(nodes[0].wait_for_end(&id("x"), Incarnation::MAX).await?, Ending::Absent);
    sleep(10 * SECOND).await;
    assert_eq!(nodes[0].verdict(&id("x")).await?, Verdict::Undecided);
    Ok(())
}
