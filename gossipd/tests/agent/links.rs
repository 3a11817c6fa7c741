//! An agent that only some members can reach.

use gossip::Node;
use gossip::faults::{Direction, Fault, LinkFaults};

use crate::agents::{Agent, eventually};

#[tokio::test]
async fn an_agent_that_one_member_reaches_is_not_ready_and_says_why() {
    let relay = Agent::start("relay", None, &[]);
    let sick = Agent::start("sick", Some(&relay), &[]);
    let faults = LinkFaults::new(1);
    let mut others = Vec::new();
    for name in ["n1", "n2"] {
        let builder = Node::builder("test", name).seed(relay.addr()).faults(faults.clone());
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
