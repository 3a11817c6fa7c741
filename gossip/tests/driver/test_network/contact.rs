//! A node's contact with its cluster, compared with the table in the reference. The agent's tests
//! check the last two columns.

use std::io::Write;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gossip::lease::LeaseWait;
use gossip::testing::{Network, Outcome};
use gossip::{Builder, Node};
use tokio::time::{sleep, timeout};

use super::{SECOND, output_of_own_process};
use crate::common::{NAMES, until};

const REFERENCE: &str = include_str!("../../../../docs/reference/levels.md");
const MOMENT: Duration = Duration::from_millis(1);

#[derive(Clone, Default)]
struct Log(Arc<Mutex<Vec<u8>>>);

impl Write for Log {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().expect("no writer panics").write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

impl Log {
    /// The lines of a node since the last call.
    fn take(&self, node: &Node) -> String {
        let bytes = std::mem::take(&mut *self.0.lock().expect("no writer panics"));
        let name = format!("node={}", node.id());
        String::from_utf8_lossy(&bytes).lines().filter(|line| line.contains(&name)).collect()
    }
}

/// Compares a node with the row for a state, such as `alone | not yet`.
async fn check(node: &Node, log: &Log, state: &str) -> Outcome {
    let is_ready = timeout(MOMENT, node.ready()).await.is_ok();
    assert_eq!(timeout(MOMENT, node.state().caught_up()).await.is_ok(), is_ready, "{state}");
    let waits = if is_ready { "return" } else { "wait" };
    let pools = match node.pool().build().await?.snapshot().len() {
        0 => "empty",
        1 => "this node",
        _ => "the members",
    };
    let (has_joined, is_cut_off) = (node.has_joined(), node.is_cut_off());
    let holder = if node.holder("job").await?.is_some() { "the holder" } else { "none" };
    let row = format!("| {state} | {waits} | {pools} | {has_joined} | {is_cut_off} | {holder} |");
    let rest = REFERENCE.lines().find_map(|line| line.strip_prefix(&row));
    let rest = rest.unwrap_or_else(|| panic!("the reference has no row {row}"));

    let message = rest.split('|').next().unwrap_or_default().trim_matches([' ', '`']);
    let lines = log.take(node);
    assert!(lines.contains(message), "{state}: {lines}");
    if state.starts_with("joining") {
        assert!(!lines.contains("alone"), "{state}: {lines}");
    }
    Ok(())
}

fn network() -> Network {
    let network = Network::new(1);
    network.set_time_limit(1_000 * SECOND);
    network
}

#[tokio::test(start_paused = true)]
async fn each_state_is_as_the_reference_says() -> Outcome {
    if output_of_own_process().is_some() {
        return Ok(());
    }
    let log = Log::default();
    let writer = log.clone();
    tracing_subscriber::fmt().with_ansi(false).with_writer(move || writer.clone()).init();
    for (voters, contact) in [(&[][..], "none known"), (&NAMES[..], "not yet")] {
        let network = network();
        let hosts = network.hosts(3);
        let start =
            |at: usize| hosts[at].builder().voters(voters.iter().copied()).data_dir("data").start();

        let n2 = start(1).await?;
        assert_eq!(n2.is_cut_off(), !voters.is_empty(), "before its task has run");
        sleep(60 * SECOND).await;
        check(&n2, &log, &format!("joining | {contact}")).await?;
        n2.shutdown().await;

        let n1 = start(0).await?;
        sleep(5 * SECOND).await;
        check(&n1, &log, &format!("alone | {contact}")).await?;

        let n2 = start(1).await?;
        sleep(30 * SECOND).await;
        check(&n1, &log, &format!("joined | {contact}")).await?;
        if voters.is_empty() {
            continue;
        }

        let _n3 = start(2).await?;
        let _lease = n2.acquire("job").await?;
        assert!(!n2.is_cut_off(), "a holder is in contact");
        sleep(SECOND).await;
        check(&n1, &log, "joined | in contact").await?;

        network.partition(&["n1"]);
        sleep(30 * SECOND).await;
        check(&n1, &log, "joined | lost").await?;
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_healthy_bootstrap_cuts_off_no_member_that_knew_of_no_voters() -> Outcome {
    let network = network();
    let hosts = network.hosts(30);
    let mut workers = Vec::new();
    for host in &hosts[2..] {
        workers.push(host.builder().start().await?);
    }
    let voter = |at: usize| hosts[at].builder().voters(["n1", "n2"]).data_dir("data").start();
    let _first = voter(0).await?;
    sleep(3 * SECOND).await;
    let _second = voter(1).await?;
    for _ in 0..400 {
        sleep(10 * MOMENT).await;
        assert!(!workers.iter().any(Node::is_cut_off));
    }
    for worker in &workers {
        assert!(worker.view().await?.is_some());
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_worker_that_restarts_behind_a_partition_is_cut_off_from_its_start() -> Outcome {
    let knows_voters_by: [fn(Builder) -> Builder; 2] =
        [|builder| builder.voters(NAMES), |builder| builder.data_dir("data")];
    for configure in knows_voters_by {
        let network = network();
        let hosts = network.hosts(5);
        let mut others = vec![hosts[3].builder().start().await?];
        for host in &hosts[..3] {
            others.push(host.builder().voters(NAMES).data_dir("data").start().await?);
        }
        let start = || configure(hosts[4].builder().seed("n4:7000")).start();
        let worker = start().await?;
        sleep(5 * SECOND).await;
        assert!(!worker.is_cut_off());

        // n4 stays on its side, and gives it a view.
        network.partition(&["n4", "n5"]);
        sleep(10 * SECOND).await;
        hosts[4].restart();
        let worker = start().await?;
        for _ in 0..100 {
            assert!(worker.is_cut_off());
            sleep(SECOND / 10).await;
        }
        network.heal();
        until("the contact", async || !worker.is_cut_off()).await;
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_whose_only_seed_is_itself_has_joined_once_it_is_in_quorum() -> Outcome {
    for (voter, has_joined) in [("n1", true), ("n2", false)] {
        let network = network();
        let builder = Node::builder("test", "n1").seed("n1:7000").voters([voter]).data_dir("data");
        let node = network.host("n1").attach(builder).start().await?;
        sleep(SECOND).await;
        assert!(!node.has_joined(), "it is still waiting");
        if !has_joined {
            assert_eq!(node.why_waiting("job").await?, Some(LeaseWait::Joining));
        }
        sleep(5 * SECOND).await;
        assert_eq!((node.has_joined(), node.is_cut_off()), (has_joined, !has_joined));
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_request_for_a_lease_says_that_the_voters_have_lost_their_disks() -> Outcome {
    let network = network();
    let nodes = network.start_cluster(3).await?;
    let mut restarted = Vec::new();
    for host in &network.hosts(2) {
        host.restart_with_empty_disk();
        restarted.push(host.builder().data_dir("data").start().await?);
    }
    sleep(10 * SECOND).await;
    let why = nodes[2].why_waiting("job").await?.ok_or("a reason")?.to_string();
    assert!(why.contains("lost too many data directories"), "{why}");
    Ok(())
}
