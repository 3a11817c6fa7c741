//! Scenarios in which one member is neither healthy nor gone: only one node can reach it, or its
//! links come and go.
//!
//! The member is the last node, which is neither a seed nor a voter.

use super::{Claim, Need, Scenario, Stage};
use crate::adversity::network::{Impairment, Links};

/// How long to wait until the pools of a new cluster are complete.
const FORM_MAX_S: f64 = 60.0;
/// How long a member stays partially connected.
const PARTIAL_S: f64 = 60.0;
/// A flapping member is cut off so many times, for so long, once in each period.
const FLAPS: u8 = 12;
const CUT_S: f64 = 2.0;
const PERIOD_S: f64 = 5.0;
/// How long to wait for its return. The claim is stricter.
const RETURN_MAX_S: f64 = 70.0;
/// How long to watch afterwards, for removals that come late.
const WATCH_S: f64 = 10.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    let scenario = |name, about, claims: &[Claim], play| {
        Scenario::new(name, about, [claims, &[Claim::healthy_stay_in_pools()]].concat(), play)
            .long()
            .uncontested()
            .needs(Need::Network(Impairment::Cut))
    };
    let agree = [Claim::pools_agree_within_s(5.0)];
    [
        scenario(
            "partial-20",
            "one of 20 nodes has a path to only one other, for 60 s",
            &agree,
            partial as fn(&mut Stage) -> _,
        )
        .nodes(20)
        .and_without_voters("partial-20-no-voters"),
        scenario(
            "partial-6",
            "one of 6 nodes has a path to only one other, for 60 s",
            &agree,
            partial,
        )
        .nodes(6)
        .and_without_voters("partial-6-no-voters"),
        scenario(
            "flapping",
            "one node is cut off for 2 s in every 5, for 60 s",
            &[Claim::few_pool_changes(4), Claim::back_in_pools_within_s(60.0)],
            flapping,
        )
        .and_without_voters("flapping-no-voters"),
    ]
    .concat()
}

/// Starts all nodes and waits until their pools are complete. Returns the member that will be sick.
fn form(stage: &mut Stage) -> anyhow::Result<usize> {
    stage.watch_pools();
    stage.form_cluster()?;
    anyhow::ensure!(
        stage.wait_for_pools(FORM_MAX_S),
        "the pools are not complete after {FORM_MAX_S} s"
    );
    Ok(stage.nodes() - 1)
}

fn partial(stage: &mut Stage) -> anyhow::Result<()> {
    let sick = form(stage)?;
    // The path to the first node stays.
    let links = (1..sick).fold(Links::fine(stage.nodes()), |links, node| {
        links.both_ways(sick, node, Impairment::Cut)
    });
    stage.counting(|stage| {
        stage.fault_of("one path left", links, sick)?;
        stage.wait(PARTIAL_S);
        Ok(())
    })
}

fn flapping(stage: &mut Stage) -> anyhow::Result<()> {
    let sick = form(stage)?;
    let links = Links::fine(stage.nodes()).apart(|node| usize::from(node == sick));
    stage.counting(|stage| {
        // Setting the links takes time, which must not add up.
        let begun = stage.now();
        let wait_until =
            |stage: &mut Stage, at: f64| stage.wait((begun + at - stage.now()).max(0.0));
        for flap in 0..FLAPS {
            let from = f64::from(flap) * PERIOD_S;
            stage.fault_of("flap", links.clone(), sick)?;
            wait_until(stage, from + CUT_S);
            stage.heal("flap")?;
            wait_until(stage, from + PERIOD_S);
        }
        Ok(())
    })?;
    stage.wait_for_pools(RETURN_MAX_S);
    stage.wait(WATCH_S);
    Ok(())
}
