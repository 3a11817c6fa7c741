//! The feature `faults`, between a node and its socket or clock.

use gossip::faults::{Direction, Fault, LinkFaults};
use gossip::{Event, Opinion};

use super::start;
use crate::common::{builder, event, joined, suspected, until};

#[tokio::test]
async fn a_cut_link_is_seen_from_both_ends_and_heals() {
    let faults = LinkFaults::new(1);
    let one = builder("one", &[]).faults(faults.clone()).start().await.expect("starts");
    let two = start("two", &[one.addr()]).await;
    let (mut at_one, mut at_two) = (one.events(), two.events());
    joined(&mut at_one, "two").await;
    joined(&mut at_two, "one").await;
    until("heartbeats", async || two.counters().await.expect("runs").heartbeats >= 40).await;
    for direction in [Direction::In, Direction::Out] {
        faults.set(direction, Some(two.addr()), Fault::CUT);
    }
    suspected(&mut at_one, "one", "two").await;
    suspected(&mut at_two, "two", "one").await;
    faults.heal();
    for (events, who) in [(&mut at_one, "two"), (&mut at_two, "one")] {
        event(events, "trust", |e| match e {
            Event::Opinion { target, opinion: Opinion::Trust, .. } if target.as_str() == who => {
                Some(())
            }
            _ => None,
        })
        .await;
    }
}

#[tokio::test]
async fn a_stepped_clock_is_seen_by_another_node() {
    let faults = LinkFaults::new(1);
    let one = builder("one", &[]).faults(faults.clone()).start().await.expect("starts");
    let two = start("two", &[one.addr()]).await;
    for step in [1_000_000, 0] {
        faults.set_clock(step);
        until("the offset", async || {
            let clocks = two.clock().members().await.expect("runs");
            let is_near = |bound: i64| bound.abs_diff(step) < 100_000;
            clocks.iter().any(|clock| is_near(clock.ahead.at_least) && is_near(clock.ahead.at_most))
        })
        .await;
    }
}
