//! Checks the overviews of running nodes, on the test network.

use std::time::Duration;

use gossip::testing::{Network, Outcome};
use gossip::{Events, Node};
use tokio::time::{Instant, sleep, timeout_at};

use crate::{Collector, MemberRow, Overview, State};

const SECOND: Duration = Duration::from_secs(1);
/// The time between two overviews.
const STEP: Duration = Duration::from_millis(50);
const VOTERS: [&str; 3] = ["n1", "n2", "n3"];

/// A node with its collector, as in an agent.
struct Viewer {
    node: Node,
    events: Events,
    collector: Collector,
    started: Instant,
}

impl Viewer {
    async fn restart(network: &Network, name: &str) -> Self {
        let node = restart(network, name).await;
        let collector = Collector::new("test", node.id().clone());
        Self { events: node.events(), node, collector, started: Instant::now() }
    }

    /// Follows the events for a while, and returns the overview.
    async fn after(&mut self, time: Duration) -> Overview {
        let until = Instant::now() + time;
        while let Ok(Some(event)) = timeout_at(until, self.events.next()).await {
            if let Some(report) = self.node.report(&event).await.unwrap() {
                self.collector.hear(self.started.elapsed(), &report);
            }
        }
        self.collector.poll(self.started.elapsed(), &self.node).await.unwrap();
        self.collector.picture(self.started.elapsed())
    }
}

async fn start(network: &Network, size: usize) -> Vec<Node> {
    network.start_cluster_with(size, |_, builder| builder.voters(VOTERS)).await.unwrap()
}

async fn restart(network: &Network, name: &str) -> Node {
    let host = network.host(name);
    host.restart();
    host.builder().voters(VOTERS).data_dir("data").start().await.unwrap()
}

#[tokio::test(start_paused = true)]
async fn a_killed_holder_is_never_shown_as_healthy_while_the_voters_recover() -> Outcome {
    let network = Network::new(1);
    let nodes = start(&network, 3).await;
    let _lease = nodes[0].acquire("leader").await?;
    let mut witness = Viewer::restart(&network, "n3").await;
    let view = witness.after(10 * SECOND).await.view.unwrap();
    assert!(view.is_current && view.leases[0].trouble.is_none(), "{view:?}");

    network.host("n1").crash();
    network.host("n2").crash();
    assert!(!witness.after(8 * SECOND).await.view.unwrap().is_current);
    let mut viewers = [witness, Viewer::restart(&network, "n2").await];
    let mut shown = Vec::new();
    for _ in 0..100 {
        for viewer in &mut viewers {
            let view = viewer.after(STEP).await.view.unwrap();
            assert_eq!(view.is_current, viewer.node.has_current_view());
            shown.extend(view.leases.iter().filter(|_| view.is_current).map(|it| it.trouble));
        }
    }
    assert!(!shown.contains(&None) && shown.contains(&Some(State::Suspended)), "{shown:?}");
    Ok(())
}

/// A new detector has a longer timeout than the lease, so the viewer first loses its quorum.
#[tokio::test(start_paused = true)]
async fn a_killed_holder_is_shown_as_healthy_only_until_the_viewer_suspects_it() -> Outcome {
    let network = Network::new(1);
    let nodes = start(&network, 3).await;
    let _lease = nodes[0].acquire("leader").await?;
    let mut witness = Viewer::restart(&network, "n3").await;
    while !witness.after(STEP).await.view.is_some_and(|view| view.is_current) {}

    network.host("n1").crash();
    network.host("n2").crash();
    while witness.after(STEP).await.view.unwrap().is_current {}
    let _second = restart(&network, "n2").await;
    let mut shown = Vec::new();
    for _ in 0..100 {
        let view = witness.after(STEP).await.view.unwrap();
        shown.extend(view.leases.iter().filter(|_| view.is_current).map(|it| it.trouble));
    }
    shown.dedup();
    assert_eq!(shown, [None, Some(State::Suspected), Some(State::Suspended)]);
    Ok(())
}

fn row<'a>(overview: &'a Overview, name: &str) -> &'a MemberRow {
    overview.members.iter().find(|row| row.node.as_str() == name).unwrap()
}

#[tokio::test(start_paused = true)]
async fn a_death_that_the_node_has_not_seen_has_no_time() -> Outcome {
    let network = Network::new(1);
    let nodes = start(&network, 5).await;
    nodes[3].leave().await?;
    network.host("n5").crash();
    sleep(75 * SECOND).await;
    let overview = Viewer::restart(&network, "n4").await.after(4 * SECOND).await;
    let (row, headline) = (row(&overview, "n5"), &overview.summary.sentences[0]);
    assert_eq!((row.state, row.ended, row.spans.len()), (State::Dead, None, 0));
    assert_eq!((&*headline.text.to_string(), headline.at), ("n5 died", None));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_voter_that_has_left_is_not_dead_by_the_verdict_on_an_earlier_incarnation() -> Outcome {
    let network = Network::new(1);
    let _nodes = start(&network, 3).await;
    let mut witness = Viewer::restart(&network, "n1").await;
    witness.after(10 * SECOND).await;
    network.host("n2").crash();
    let overview = witness.after(10 * SECOND).await;
    assert!(row(&overview, "n2").state == State::Dead && row(&overview, "n2").ended.is_some());

    let second = restart(&network, "n2").await;
    sleep(5 * SECOND).await;
    second.leave().await?;
    let overview = Viewer::restart(&network, "n1").await.after(5 * SECOND).await;
    assert!(overview.view.as_ref().is_some_and(|view| view.is_current));
    assert_eq!(row(&overview, "n2").state, State::Undecided);
    assert!(overview.summary.sentences.iter().all(|it| !it.text.to_string().contains("died")));
    Ok(())
}
