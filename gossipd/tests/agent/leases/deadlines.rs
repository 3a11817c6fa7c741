//! `--wait` is a deadline whatever is broken, and "could not ask" (69) differs from "no" (1).

use std::time::{Duration, Instant};

use rustix::process::Signal;

use crate::agents::{Agent, gossipd_at};
use crate::leases::cluster::Cluster;
use crate::leases::commands::{status, text};
use crate::process::{Process, run, signal, soon};

/// Much more than the commands take, and much less than the leases here or the timeout of a request
/// without `--wait`.
const SOON: Duration = Duration::from_secs(8);
const WAITING: [&[&str]; 3] = [
    &["hold", "a", "--wait", "100ms", "--", "true"],
    &["release", "a", "--wait", "100ms"],
    &["length", "40s", "--wait", "100ms"],
];

#[tokio::test]
async fn a_stopped_or_missing_agent_is_status_69_at_the_deadline() {
    if !skip::kernel::has_job_control() || !skip::kernel::has_subreapers() {
        return;
    }
    let mut agent = Agent::only_voter("30s").await;
    for fault in [Signal::STOP, Signal::KILL] {
        signal(agent.process.pid(), fault);
        let begun = Instant::now();
        for mut command in WAITING.map(|args| Process::start(&mut agent.lease(args))) {
            assert_eq!(command.end().await, Some(69), "{fault:?}");
        }
        assert!(
            (Duration::from_millis(100)..SOON).contains(&begun.elapsed()),
            "{:?}",
            begun.elapsed()
        );
    }
    agent.process.end().await;
    assert_eq!(status(&run(&mut agent.lease(&["check", "a"]))), 69);
}

#[tokio::test]
async fn without_a_majority_the_wait_ends_at_the_deadline_and_not_after_a_lease() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let cluster = Cluster::start(30).await;
    cluster.cut();
    for args in [WAITING[0], WAITING[2]] {
        let begun = Instant::now();
        let output = run(gossipd_at(&cluster.socket).arg("lease").args(args));
        assert_eq!(status(&output), 75, "{}", text(&output.stderr));
        assert!(begun.elapsed() < SOON, "{:?}", begun.elapsed());
    }
}

#[tokio::test]
async fn a_time_limit_covers_an_agent_that_starts_later() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let mut agent = Agent::only_voter("30s").await;
    signal(agent.process.pid(), Signal::TERM);
    agent.process.end().await;
    let log = agent.dir().join("log");
    let mut hold = agent.lease(&["hold", "a", "--wait", "50s", "--", "true"]);
    let mut hold = hold
        .stderr(std::fs::File::create(&log).expect("writable"))
        .spawn()
        .expect("it can be started");
    assert!(crate::leases::commands::said(&log).await.contains("waiting for it"));
    agent.start_again().await;
    assert!(soon("its end", async || hold.try_wait().expect("a child")).await.success());
}
