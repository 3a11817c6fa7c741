//! Agents that pools keep out: one that only some members can reach, and one that flaps.

use std::thread;
use std::time::Duration;

use gossip::Node;
use gossip::faults::{Direction, Fault, LinkFaults};

use rustix::process::{Signal, kill_process};

use crate::agents::{Agent, cluster_name, eventually};

#[tokio::test]
async fn an_agent_that_one_member_reaches_is_not_ready_and_says_why() {
    let relay = Agent::start("relay", None, &[]);
    let sick = Agent::start("sick", Some(&relay), &[]);
    let faults = LinkFaults::new(1);
    let mut others = Vec::new();
    for name in ["n1", "n2"] {
        let builder = Node::builder(cluster_name(), name).seed(relay.addr()).faults(faults.clone());
        others.push(builder.start_on_thread().await.expect("starts"));
    }
    let pool_size = |agent: &Agent| agent.json(&["pool"])["members"].as_array().map(Vec::len);
    eventually("all have met", || pool_size(&sick) == Some(4));

    for direction in [Direction::In, Direction::Out] {
        faults.set(direction, Some(sick.addr().parse().expect("an address")), Fault::CUT);
    }
    eventually("it is not ready", || sick.status("GET", "/readyz").1 == "partially_connected");
    let doctor = sick.run(&["doctor"]);
    assert!(String::from_utf8_lossy(&doctor.stdout).contains("reaches them only through others"));
    relay.until(&["why", "sick"], "it reaches most of its neighbours only through others");
    eventually("it is in no pool", || pool_size(&relay) == Some(3));

    faults.heal();
    eventually("it is ready again", || sick.status("GET", "/readyz").0 == 200);
}

#[test]
fn an_agent_that_was_frozen_twice_is_in_no_pool_and_every_command_says_why() {
    if !skip::kernel::has_job_control() {
        return;
    }
    let first = Agent::start("first", None, &[]);
    let second = Agent::start("second", Some(&first), &[]);
    let frozen = Agent::start("frozen", Some(&first), &["--meta", "role=db"]);
    let pool_size = |agent: &Agent| agent.json(&["pool"])["members"].as_array().map(Vec::len);
    let signal = |signal| kill_process(frozen.process.pid(), signal).expect("it runs");
    let heartbeats = || {
        let text = frozen.send(b"GET /metrics HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n");
        let count = text.lines().find_map(|line| line.strip_prefix("gossip_heartbeats_total "));
        count.expect("a counter").parse::<u64>().expect("a number")
    };
    for _ in 0..2 {
        eventually("all have met", || [&first, &frozen].map(pool_size) == [Some(3); 2]);
        for other in ["first", "second"] {
            frozen.until(&["why", other], "A round trip to it takes");
        }
        // Two freezes are one outage unless heartbeats are acknowledged in between.
        let before = heartbeats();
        eventually("heartbeats flow", || heartbeats() >= before + 10);
        signal(Signal::STOP);
        // The length from which the manual says that an outage always counts.
        thread::sleep(Duration::from_millis(1_500));
        first.until(&["why", "frozen"], "it is unreachable");
        signal(Signal::CONT);
    }
    // Nobody has asked this agent for its pool before.
    second.until(&["why", "frozen"], "it is flapping");
    assert_eq!([&second, &frozen].map(pool_size), [Some(2); 2]);
    let databases = second.get("/v1/pool?meta.role=db");
    assert_eq!(databases["members"][0]["node"], "frozen", "that pool cannot spare it");
    assert_eq!(frozen.status("GET", "/readyz").1, "flapping");
    assert!(second.ask(&["members"]).contains("\nfrozen is in no pool: flapping until 2"));
    let doctor = String::from_utf8_lossy(&second.run(&["doctor"]).stdout).into_owned();
    assert!(doctor.contains("frozen is in no pool: it is flapping"), "{doctor}");
    let metrics = second.send(b"GET /metrics HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n");
    assert!(metrics.contains("gossip_members_excluded{reason=\"flapping\"} 1"), "{metrics}");
    assert!(metrics.contains("gossip_excluded_until_seconds{member=\"frozen\""), "{metrics}");
}
