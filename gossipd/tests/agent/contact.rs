//! An agent's statuses in each state of contact, compared with the table in the reference.

use std::io::Write as _;
use std::process::Command;

use crate::agents::{Agent, eventually};

const REFERENCE: &str = include_str!("../../../docs/reference/levels.md");

fn status(agent: &Agent, args: &[&str]) -> i32 {
    agent.run(args).status.code().expect("the command exits")
}

/// Compares an agent with the last two columns of the row for a state, such as `alone | not yet`.
fn check(agent: &Agent, state: &str) {
    let row = REFERENCE.lines().find(|line| line.starts_with(&format!("| {state} |")));
    let (pool, holder) = (status(agent, &["pool"]), status(agent, &["holder", "job"]));
    assert!(row.expect("a row").ends_with(&format!("| {pool} | {holder} |")), "{state}: {holder}");
    assert_eq!(status(agent, &["place", "key"]), pool, "{state}");
    assert_eq!(status(agent, &["wait", "ready", "--timeout", "0"]) == 0, pool == 0, "{state}");
    assert_eq!(agent.status("GET", "/readyz").0 == 200, pool == 0, "{state}");
    if holder == 69 {
        let error = if state.starts_with("joined") { "isolated" } else { "joining" };
        assert_eq!(agent.status("GET", "/v1/holders/job"), (503, error.to_owned()));
    }
}

#[test]
fn each_state_is_as_the_reference_says() {
    let with_voters = ["--voters", "n1,n2,n3", "--lease-length", "3s"];
    for (voters, contact) in [(&[][..], "none known"), (&with_voters, "not yet")] {
        let addrs = fleet::free_addrs(3).expect("free ports");
        let addrs = Vec::from_iter(addrs.iter().map(ToString::to_string));
        let launch = |number: usize| {
            let options = [&["--bind", &addrs[number - 1], "--seeds", &addrs.join(",")], voters];
            Agent::launch(&format!("n{number}"), None, &options.concat())
        };

        let n2 = launch(2);
        eventually("n2 runs", || status(&n2, &["members"]) == 0);
        check(&n2, &format!("joining | {contact}"));
        drop(n2);

        let n1 = launch(1);
        n1.ask(&["wait", "ready", "--timeout", "60s"]);
        check(&n1, &format!("alone | {contact}"));

        let n2 = launch(2);
        eventually("n1 joins", || n1.status("GET", "/v1/holders/job").1 != "joining");
        check(&n1, &format!("joined | {contact}"));
        if voters.is_empty() {
            continue;
        }

        let n3 = launch(3);
        n2.ask(&["wait", "quorum", "--timeout", "60s"]);
        let mut held = n2.connect();
        held.write_all(b"POST /v1/leases/job?id=x HTTP/1.1\r\nHost: localhost\r\n\r\n")
            .expect("the agent reads");
        eventually("the grant", || status(&n1, &["holder", "job"]) == 0);
        check(&n1, "joined | in contact");

        drop((n2, n3));
        eventually("n1 misses the voters", || status(&n1, &["holder", "job"]) != 0);
        check(&n1, "joined | lost");
        assert_eq!(n1.get("/v1/self")["cut_off"], true);
        assert!(n1.ask(&["lease", "list"]).to_lowercase().contains("last known holder"));
    }
}

/// Makes the next write of the agent's state hang: it goes to a FIFO that nobody reads.
fn hang_the_disk(agent: &Agent) {
    let (fifo, temporary) = (agent.dir().join("fifo"), agent.dir().join("data/state.tmp"));
    assert!(Command::new("mkfifo").arg(&fifo).status().expect("there is mkfifo").success());
    eventually("a moment without a write", || std::fs::hard_link(&fifo, &temporary).is_ok());
}

/// The voters give no verdict on a member whose disk hangs, so it is not cut off.
fn assert_does_not_know_the_holder(holder: &Agent, hung: &Agent) {
    let mut held = holder.connect();
    held.write_all(b"POST /v1/leases/job?id=x HTTP/1.1\r\nHost: localhost\r\n\r\n")
        .expect("the agent reads");
    eventually("the agent is behind, but in contact", || {
        status(hung, &["holder", "job"]) == 69 && hung.get("/v1/self")["cut_off"] == false
    });
    assert_eq!(hung.status("GET", "/v1/leases/job"), (503, "isolated".to_owned()));
    assert_eq!(hung.get("/v1/leases")["last_known"], true);
    assert_eq!(status(hung, &["lease", "list"]), 69);
    assert_eq!(status(hung, &["lease", "check", "job"]), 1);
}

#[test]
fn an_agent_whose_disk_hangs_does_not_call_a_lease_free() {
    let n1 = Agent::start("n1", None, &["--voters", "n1"]);
    let n2 = Agent::start("n2", Some(&n1), &[]);
    eventually("n2 has a current view", || {
        n2.get("/v1/self")["quorum"] == true && status(&n2, &["holder", "job"]) == 1
    });
    hang_the_disk(&n2);
    assert_does_not_know_the_holder(&n1, &n2);
}

#[test]
fn an_agent_whose_disk_hangs_before_the_bootstrap_does_not_call_a_lease_free() {
    let voters = ["--voters", "n1,n3"];
    let n1 = Agent::start("n1", None, &voters);
    let n2 = Agent::start("n2", Some(&n1), &[]);
    eventually("n2 has joined", || status(&n2, &["holder", "job"]) == 1);
    hang_the_disk(&n2);
    let _n3 = Agent::start("n3", Some(&n1), &voters);
    assert_does_not_know_the_holder(&n1, &n2);
}

/// The core of such an agent takes itself for the first node.
#[test]
fn an_agent_whose_only_seed_is_itself_does_not_call_a_lease_free() {
    let addr = fleet::free_addrs(1).expect("a free port")[0].to_string();
    let n1 = Agent::launch("n1", None, &["--bind", &addr, "--seeds", &addr]);
    eventually("n1 runs", || status(&n1, &["members"]) == 0);
    assert_eq!(status(&n1, &["holder", "job"]), 69);
    n1.ask(&["wait", "ready", "--timeout", "60s"]);
    check(&n1, "alone | none known");
    assert_eq!(status(&n1, &["lease", "list"]), 69);
    assert_eq!(status(&n1, &["wait", "gone", "n2", "--timeout", "0"]), 75);
    let doctor = String::from_utf8(n1.run(&["doctor"]).stdout).expect("UTF-8");
    assert!(doctor.contains("has started alone"), "{doctor}");
}
