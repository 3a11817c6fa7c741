//! Leases and verdicts while the links of a node fail.

use super::*;
use gossip::error::StopReason;
use gossip::faults::{Direction, Fault, LinkFaults};
use gossip::voters::OnEviction;

/// Starts three nodes. Returns them, and the faults on the links of the third.
async fn start(trio: &Trio, what: OnEviction) -> (Vec<Node>, LinkFaults) {
    let faults = LinkFaults::new(1);
    let mut nodes = Vec::new();
    for index in 0..2 {
        nodes.push(trio.builder(index).start().await.expect("starts"));
    }
    nodes.push(
        trio.builder(2).faults(faults.clone()).on_eviction(what).start().await.expect("starts"),
    );
    (nodes, faults)
}

fn cut(faults: &LinkFaults) {
    for direction in [Direction::In, Direction::Out] {
        faults.set(direction, None, Fault::CUT);
    }
}

#[tokio::test]
async fn a_minority_steps_down_before_the_majority_takes_over_and_returns_by_itself() {
    let trio = Trio::new();
    let (nodes, faults) = start(&trio, OnEviction::Return).await;
    let lease = soon("a grant", nodes[2].acquire("db")).await.expect("granted");
    let before = nodes[2].identity().await.expect("runs").incarnation;
    let mut events = nodes[2].events();
    cut(&faults);
    let counted = nodes[2].counters().await.expect("runs");
    let over = async {
        soon("the end", lease.expired()).await;
        Instant::now()
    };
    let taken = async {
        let moved = soon("a grant", nodes[0].acquire("db")).await.expect("granted");
        (Instant::now(), moved)
    };
    let (over, (taken, moved)) = tokio::join!(over, taken);
    assert!(over < taken, "never two at once");
    assert!(moved.token() > lease.token());
    // The call to `acquire` waits through the eviction.
    let (waiter, _) = tokio::join!(soon("a grant", nodes[2].acquire("mine")), async {
        faults.heal();
        soon("another incarnation", nodes[2].rejoined(before)).await.expect("runs");
        let now = nodes[2].counters().await.expect("runs");
        assert!(
            now.heartbeats >= counted.heartbeats && now.sent > counted.sent,
            "{counted:?}, then {now:?}"
        );
    });
    assert!(waiter.expect("granted in the new incarnation").token() > moved.token());
    assert!(lease.check().is_err());
    no_view_is_forgotten(&mut events, before).await;
}

/// Reads events up to the first view of the incarnation after `before`, which starts with the
/// stored view.
async fn no_view_is_forgotten(events: &mut gossip::Events, before: gossip::Incarnation) {
    let (mut started, mut newest) = (None, gossip::lease::Epoch::GENESIS);
    while started <= Some(before) {
        match soon("an event", events.next()).await.expect("runs") {
            Event::Started { incarnation } => {
                assert!(Some(incarnation) > started);
                started = Some(incarnation);
            }
            Event::View { view } => {
                assert!(view.epoch >= newest, "{:?} after {newest:?}", view.epoch);
                newest = view.epoch;
            }
            _ => {}
        }
    }
    let Some(Event::View { view }) = soon("an event", events.next()).await else {
        panic!("an incarnation begins with the view on the disk");
    };
    assert!(view.epoch >= newest, "{:?} after {newest:?}", view.epoch);
}

#[tokio::test]
async fn one_that_is_told_to_stop_stops() {
    let trio = Trio::new();
    let (nodes, faults) = start(&trio, OnEviction::Stop).await;
    standing(&nodes[2], QuorumStatus::InQuorum).await;
    cut(&faults);
    let id = nodes[2].id().clone();
    soon("a verdict", async {
        while !matches!(nodes[0].verdict(&id).await.expect("runs"), Verdict::Dead { .. }) {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    })
    .await;
    faults.heal();
    assert!(matches!(soon("the stop", nodes[2].stopped()).await, StopReason::Evicted { .. }));
    let identity = nodes[2].identity().await;
    assert!(identity.is_err());
}
