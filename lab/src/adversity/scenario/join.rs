//! Scenarios in which many new nodes join at once, on a good network or a lossy one.

use super::{Claim, Need, Scenario, Stage};
use crate::adversity::fleet::Seeds;
use crate::adversity::network::{Impairment, Links};
use crate::adversity::observe::Pools;

const LOSS: Impairment = Impairment::Loss(0.5);
/// How long to wait until all nodes have joined under that loss. The claim is stricter.
const JOIN_MAX_S: f64 = 60.0;
/// How long the pools are watched afterwards.
const WATCH_S: f64 = 30.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    let claims =
        |seconds| vec![Claim::all_known_within_s(seconds), Claim::mistakes_end_within_s(1.0)];
    vec![
        Scenario::new(
            "join-50",
            "50 nodes join a running cluster of five at once; all have the same three seeds",
            claims(2.0),
            join,
        )
        .nodes(55),
        Scenario::new(
            "bootstrap-100",
            "100 nodes start at once; all have the same three seeds",
            claims(4.0),
            |stage| start_from(stage, 0),
        )
        .nodes(100),
    ]
}

fn join(stage: &mut Stage) -> anyhow::Result<()> {
    for node in 0..5 {
        stage.start(node)?;
    }
    stage.wait(5.0);
    stage.contest();
    start_from(stage, 5)
}

fn start_from(stage: &mut Stage, first: usize) -> anyhow::Result<()> {
    for node in first..stage.nodes() {
        stage.start(node)?;
    }
    stage.settle()?;
    stage.contest();
    // Mistakes of detectors that have heard little would show now.
    stage.wait(10.0);
    Ok(())
}

/// A cluster starts while half of all packets are lost.
pub(super) fn lossy_scenarios() -> Vec<Scenario> {
    Scenario::new(
        "join-loss",
        "10 nodes with one seed start while 50 % of all packets are lost, and run for 30 s after \
         they have joined",
        vec![Claim::pools_complete_within_s(5.0), Claim::pools_stay_complete()],
        lossy_join,
    )
    .nodes(10)
    .long()
    .uncontested()
    .needs(Need::Network(LOSS))
    .and_without_voters("join-loss-no-voters")
    .into()
}

fn lossy_join(stage: &mut Stage) -> anyhow::Result<()> {
    let nodes = stage.nodes();
    stage.fleet().launch_mut().seeds = Seeds::First(1);
    stage.watch_pools();
    stage.fault("loss", Links::fine(nodes).everywhere(LOSS))?;
    (0..nodes).try_for_each(|node| stage.start(node))?;
    stage.poll_log(JOIN_MAX_S, |log| Pools::of(log).all_added(nodes).is_some());
    stage.counting(|stage| {
        stage.wait(WATCH_S);
        Ok(())
    })
}
