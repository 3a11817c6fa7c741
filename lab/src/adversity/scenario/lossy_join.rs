//! A cluster that starts while half of all packets are lost.

use super::{Claim, Need, Scenario, Stage};
use crate::adversity::fleet::Seeds;
use crate::adversity::network::{Impairment, Links};
use crate::adversity::observe::Pools;

const LOSS: Impairment = Impairment::Loss(0.5);
/// How long to wait until all nodes have joined. The claim is stricter.
const JOIN_MAX_S: f64 = 60.0;
/// How long the pools are watched afterwards.
const WATCH_S: f64 = 30.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    Scenario::new(
        "join-loss",
        "10 nodes with one seed start while 50 % of all packets are lost, and run for 30 s after \
         they have joined",
        vec![Claim::pools_complete_within_s(5.0), Claim::pools_stay_complete()],
        join,
    )
    .nodes(10)
    .long()
    .uncontested()
    .needs(Need::Network(LOSS))
    .and_without_voters("join-loss-no-voters")
    .into()
}

fn join(stage: &mut Stage) -> anyhow::Result<()> {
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
