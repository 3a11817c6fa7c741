//! What the library logs about members, the quorum and leases.

use std::sync::Mutex;

use gossip::Node;
use gossip::store::{INITIAL_RECORD, Store as _};
use gossip::testing::{Network, Outcome};
use tokio::time::{sleep, timeout};
use tracing::Level;

use super::{SECOND, output_of_own_process};

fn log_to_stderr() {
    tracing_subscriber::fmt().with_ansi(false).with_writer(std::io::stderr).init();
}

/// The lines of incidents between the marker `stage` and the next one.
fn lines_of<'a>(log: &'a str, stage: &str) -> Vec<&'a str> {
    let stage = log.split("STAGE ").find(|part| part.starts_with(stage)).expect("the stage");
    stage.lines().filter(|line| line.contains("gossip::incidents")).collect()
}

#[track_caller]
fn assert_says(lines: &[&str], phrases: &[&str]) {
    let is_said = lines.iter().any(|line| phrases.iter().all(|phrase| line.contains(phrase)));
    assert!(is_said, "{phrases:?} in {lines:#?}");
}

#[tokio::test(start_paused = true)]
#[ignore = "costly: .ci/costly runs it"]
async fn an_incident_can_be_reconstructed_and_a_healthy_cluster_is_silent() -> Outcome {
    if let Some(log) = output_of_own_process() {
        assert_eq!(lines_of(&log, "healthy"), [""; 0]);
        let start = Vec::from_iter(log.lines());
        assert_says(&start, &["this node starts at", env!("CARGO_PKG_VERSION")]);
        assert_says(&start, &["the voters of cluster", "are n1, n2, n3"]);
        assert!(!log.split("STAGE").next().is_some_and(|start| start.contains("WARN")), "{log}");
        let cut = lines_of(&log, "cut");
        assert_says(&cut, &["node=n1", "lease leader with token", "granted to n5"]);
        assert_says(&cut, &["suspect", "because", "member=\"n4\" incarnation="]);
        assert_says(&cut, &["WARN", "dead", "member=\"n4\""]);
        assert_says(&cut, &["WARN", "lost its quorum"]);
        assert_says(&cut, &["WARN", "no majority", "lease=\"leader\""]);
        assert_says(&cut, &["to this node", "member=\"n5\"", "lease=\"leader\""]);
        let healed = lines_of(&log, "healed");
        for phrase in ["declared this node dead", "rejoins", "regained its quorum", "joined"] {
            assert_says(&healed, &[phrase, "member=\"n4\""]);
        }
        let leave = lines_of(&log, "leave");
        assert_says(&leave, &["by this node", "lease=\"leader\""]);
        assert_says(&leave, &["leaves gracefully", "member=\"n5\""]);
        assert!(!leave.iter().any(|line| line.contains("WARN")), "{leave:#?}");
        return Ok(());
    }
    log_to_stderr();
    let network = Network::new(1);
    network.set_time_limit(300 * SECOND);
    let nodes = network.start_cluster(5).await?;
    let _first = nodes[3].acquire("leader").await?;
    sleep(5 * SECOND).await;
    tracing::info!("STAGE healthy");
    sleep(120 * SECOND).await;
    tracing::info!("STAGE cut");
    network.partition(&["n4"]);
    let second = nodes[4].acquire("leader").await?;
    sleep(5 * SECOND).await;
    tracing::info!("STAGE healed");
    network.heal();
    sleep(70 * SECOND).await;
    tracing::info!("STAGE leave");
    second.release().await;
    nodes[4].leave().await?;
    sleep(5 * SECOND).await;
    tracing::info!("STAGE end");
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_mass_failure_and_a_flapping_member_do_not_flood_the_log() -> Outcome {
    if let Some(log) = output_of_own_process() {
        // Only the first node is left to write these lines.
        let mass = lines_of(&log, "mass");
        assert_says(&mass, &["further lines about"]);
        assert!(mass.len() < 70, "{mass:#?}");
        let flapping = lines_of(&log, "flapping");
        assert!(flapping.len() < 80, "{flapping:#?}");
        return Ok(());
    }
    log_to_stderr();
    let network = Network::new(1);
    network.set_time_limit(600 * SECOND);
    let _nodes = network.start_cluster_without_voters(40).await?;
    sleep(5 * SECOND).await;
    tracing::info!("STAGE mass");
    network.hosts(40)[1..].iter().for_each(gossip::testing::Host::crash);
    sleep(130 * SECOND).await;
    let _flapping = network.host("flapping").builder().start().await?;
    sleep(10 * SECOND).await;
    tracing::info!("STAGE flapping");
    for _ in 0..30 {
        network.partition(&["flapping"]);
        sleep(3 * SECOND / 2).await;
        network.heal();
        sleep(SECOND / 2).await;
    }
    tracing::info!("STAGE end");
    Ok(())
}

#[tokio::test(start_paused = true)]
#[ignore = "costly: .ci/costly runs it"]
async fn a_pause_is_logged_and_so_is_the_end_of_each_trouble() -> Outcome {
    if let Some(log) = output_of_own_process() {
        assert!(!log.split("STAGE").next().is_some_and(|start| start.contains("WARN")), "{log}");
        let stalls = lines_of(&log, "stall");
        let about_n4 = |line: &&&str| line.contains("node=n1}") && line.contains("member=\"n4\"");
        let mut verdicts =
            stalls.iter().filter(about_n4).filter(|line| line.contains("the voters"));
        assert!(verdicts.next().is_some_and(|first| first.contains("suspended")), "{stalls:#?}");
        assert!(verdicts.next_back().is_some_and(|last| last.contains("alive")), "{stalls:#?}");
        let pause = lines_of(&log, "pause");
        assert_says(&pause, &["WARN", "node=n2", "did not run for"]);
        assert_says(&pause, &["node=n1", "all voters are well again"]);
        return Ok(());
    }
    log_to_stderr();
    let network = Network::new(1);
    network.set_time_limit(300 * SECOND);
    let mut nodes = network.start_cluster(4).await?;
    // So many joins are summarised.
    for name in (0..25).map(|number| format!("joiner{number}")) {
        nodes.push(network.host(&name).builder().start().await?);
    }
    sleep(70 * SECOND).await;
    for joiner in nodes.split_off(4) {
        joiner.leave().await?;
    }
    sleep(70 * SECOND).await;
    for (stage, host, length) in [("stall", "n4", SECOND * 7 / 10), ("pause", "n2", 20 * SECOND)] {
        tracing::info!("STAGE {stage}");
        network.host(host).pause();
        sleep(length).await;
        network.host(host).resume();
        sleep(10 * SECOND).await;
    }
    Ok(())
}

/// The subscriber hangs at the first line. Once it goes on, it panics once.
#[tokio::test]
async fn a_log_that_blocks_or_panics_stops_no_node_and_counts_what_it_drops() -> Outcome {
    static STALL: Mutex<()> = Mutex::new(());
    if let Some(log) = output_of_own_process() {
        assert_says(&Vec::from_iter(log.lines()), &["gossip.log_lines_dropped", "count="]);
        return Ok(());
    }
    let writer = || {
        if let Ok(_first) = STALL.lock() {
            panic!("standard error is closed");
        }
        std::io::stderr()
    };
    tracing_subscriber::fmt()
        .with_ansi(false)
        .with_max_level(Level::DEBUG)
        .with_writer(writer)
        .init();
    let (resume, resumed) = std::sync::mpsc::channel::<()>();
    let (stall, stalled) = std::sync::mpsc::channel();
    std::thread::spawn(move || {
        let _stall = STALL.lock();
        _ = (stall.send(()), resumed.recv());
    });
    stalled.recv()?;

    let one = Node::builder("log", "one").start().await?;
    let two = Node::builder("log", "two").seed(one.addr().to_string()).start().await?;
    two.ready().await?;
    (0..5000).for_each(|_| gossip::log::defer(|| {}));
    assert_eq!(two.leave().await?.acknowledged, 1);

    drop(resume);
    let (done, written) = std::sync::mpsc::channel();
    // This too is dropped for as long as the queue is full.
    while written.try_recv().is_err() {
        let done = done.clone();
        gossip::log::defer(move || _ = done.send(()));
        sleep(SECOND / 100).await;
    }
    one.shutdown().await;
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_configured_lease_length_that_is_not_in_force_is_logged_once() -> Outcome {
    if let Some(log) = output_of_own_process() {
        let warnings = Vec::from_iter(log.lines().filter(|it| it.contains("lease_length_ignored")));
        assert_eq!(warnings.len(), 1, "{log}");
        assert_says(&warnings, &["configured=5s", "in_force=2s", "change_lease_length"]);
        assert_says(&Vec::from_iter(log.lines()), &["lease length has changed from 1s to 2s"]);
        return Ok(());
    }
    log_to_stderr();
    let network = Network::new(1);
    network.set_time_limit(200 * SECOND);
    let nodes = network.start_cluster(3).await?;
    nodes[0].change_lease_length(2 * SECOND).await?;
    sleep(5 * SECOND).await;
    let _default = network.host("default").builder().start().await?;
    let own_default = network.host("own-default").builder();
    let _own_default = own_default.configure(|it| it.default_lease(5 * SECOND)).start().await?;
    let _equal = network.host("equal").builder().lease(2 * SECOND).start().await?;
    let _other = network.host("other").builder().lease(5 * SECOND).start().await?;
    sleep(20 * SECOND).await;
    // A rejoin is not a start.
    network.partition(&["other"]);
    sleep(20 * SECOND).await;
    network.heal();
    sleep(30 * SECOND).await;
    Ok(())
}

#[tokio::test(start_paused = true)]
#[ignore = "costly: .ci/costly runs it"]
async fn a_member_that_keeps_stalling_does_not_flood_its_log() -> Outcome {
    if let Some(log) = output_of_own_process() {
        let mut own = lines_of(&log, "stalls");
        own.retain(|line| line.contains("node=n4"));
        assert_says(&own, &["further lines about pauses"]);
        assert!(own.len() < 30, "{own:#?}");
        return Ok(());
    }
    log_to_stderr();
    let network = Network::new(1);
    network.set_time_limit(1_400 * SECOND);
    let _voters = network.start_cluster(3).await?;
    let _member = network.host("n4").builder().start().await?;
    sleep(5 * SECOND).await;
    tracing::info!("STAGE stalls");
    for _ in 0..150 {
        network.host("n4").pause();
        sleep(SECOND * 6 / 10).await;
        network.host("n4").resume();
        sleep(SECOND * 74 / 10).await;
    }
    tracing::info!("STAGE end");
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_longer_list_of_voters_is_logged_until_the_cluster_has_three() -> Outcome {
    if let Some(log) = output_of_own_process() {
        let (before, after) = log.split_once("STAGE grown").expect("the stage");
        let warnings = Vec::from_iter(before.lines().filter(|it| it.contains("voters_ignored")));
        assert_eq!(warnings.len(), 3, "{log}");
        let lists = [r#"configured=["n1", "n2", "n3"]"#, r#"in_force=["n1"]"#];
        assert_says(&warnings, &["WARN", lists[0], lists[1], "change_voters"]);
        assert!(!after.contains("voters_ignored"), "{after}");
        return Ok(());
    }
    log_to_stderr();
    let network = Network::new(1);
    network.set_time_limit(300 * SECOND);
    let hosts = network.hosts(3);
    let one = hosts[0].attach(Node::builder("test", "n1")).voters(["n1"]).data_dir("data");
    let one = one.start().await?;
    sleep(20 * SECOND).await;
    one.leave().await?;
    let mut nodes = Vec::new();
    for host in &hosts {
        nodes.push(host.builder().voters(["n1", "n2", "n3"]).data_dir("data").start().await?);
    }
    sleep(60 * SECOND).await;
    nodes[1].change_voters(["n1", "n2", "n3"]).await?;
    tracing::info!("STAGE grown");
    let late = network.host("n4").builder().voters(["n1", "n2", "n3", "n4", "n5"]);
    let _late = late.data_dir("data").start().await?;
    sleep(20 * SECOND).await;
    hosts[0].crash();
    timeout(5 * SECOND, nodes[1].acquire("leader")).await??.release().await;
    Ok(())
}

/// The first warning of a takeover after two of three voters with a store have crashed.
async fn takeover_warning(restarts: bool) -> Result<Option<String>, Box<dyn std::error::Error>> {
    if let Some(log) = output_of_own_process() {
        let (_, log) = log.split_once("STAGE crashes").expect("the stage");
        assert!(!log.contains("firewall"), "{log}");
        let warning = log.lines().find(|it| it.contains("takeover_pending")).expect("a warning");
        assert_says(&[warning], &[r#"lost=["n1", "n2"]"#, "exit_dir"]);
        return Ok(Some(warning.to_owned()));
    }
    log_to_stderr();
    let network = Network::new(3);
    network.store().swap(None, INITIAL_RECORD.as_bytes()).await?;
    let start = async |name| network.host(name).builder().store(network.store()).start().await;
    let mut nodes = vec![start("n1").await?, start("n2").await?, start("n3").await?];
    sleep(20 * SECOND).await;
    tracing::info!("STAGE crashes");
    for name in ["n1", "n2"] {
        network.host(name).crash();
        sleep(SECOND / 10).await;
        if restarts {
            network.host(name).restart();
            nodes.push(start(name).await?);
        }
    }
    sleep(20 * SECOND).await;
    Ok(None)
}

#[tokio::test(start_paused = true)]
async fn a_takeover_names_the_voters_that_have_restarted_and_does_not_blame_the_network() {
    if let Some(warning) = takeover_warning(true).await.expect("runs") {
        assert!(warning.contains("have restarted") && !warning.contains("UDP"), "{warning}");
        assert!(!warning.contains("set exit_dir"), "it may be set: {warning}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_takeover_names_the_silent_voters_and_both_possible_causes() {
    if let Some(warning) = takeover_warning(false).await.expect("runs") {
        assert!(warning.contains("have crashed") && warning.contains("UDP"), "{warning}");
    }
}
