//! Scenarios in which the wall clock of a host is changed.

use anyhow::ensure;

use super::{Claim, Need, Scenario, Stage};
use crate::adversity::observe::holder;

/// By how much a clock is set forward, and later back.
const STEP_S: i64 = 3600;
/// How long a clock stays wrong, and how long it is watched once it is right again.
const STANDS_S: f64 = 5.0;
const GRANTED_WITHIN_S: f64 = 10.0;
/// The voter whose clock is changed.
const VOTER: usize = 0;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "clock-step",
            "the wall clock of one host is set forward by an hour while its node holds a lease, \
             and back after 5 s; then that of a voter, which vouches for the holder, is granted \
             the lease while its clock is wrong, and holds it when that is set back (peers have \
             no leases: only their clocks are set)",
            vec![
                Claim::steps_show(),
                Claim::steps_reported(),
                Claim::mistakes_end_within_s(0.0),
                Claim::no_node_suspended(),
                Claim::leases_kept(),
                Claim::lease_used(2),
            ],
            clock_step,
        )
        .needs(Need::Faketime)
        .uncontested()
        .launched(|launch| launch.own_clocks = vec![VOTER, launch.nodes - 1]),
        Scenario::new(
            "clock-second",
            "the wall clock of one host after the other is set forward by a second, and back \
             after 5 s",
            vec![
                Claim::steps_reported(),
                Claim::mistakes_end_within_s(0.0),
                Claim::no_node_suspended(),
            ],
            clock_second,
        )
        .needs(Need::Faketime)
        .needs(Need::Verdicts)
        .ours_only()
        .uncontested()
        .launched(|launch| launch.own_clocks = vec![VOTER, launch.nodes - 1]),
    ]
}

fn clock_second(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    for node in [VOTER, stage.nodes() - 1] {
        stage.wait(1.0);
        stage.step_clock(node, 1)?;
        stage.wait(STANDS_S);
        stage.step_clock(node, 0)?;
        stage.wait(STANDS_S);
    }
    stage.settle()?;
    Ok(())
}

fn clock_step(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let client = stage.nodes() - 1;
    hand_to(stage, client)?;
    stage.wait(1.0);
    stage.step_clock(client, STEP_S)?;
    stage.wait(STANDS_S);
    stage.step_clock(client, 0)?;
    stage.wait(STANDS_S);
    stage.step_clock(VOTER, STEP_S)?;
    stage.wait(STANDS_S);
    hand_to(stage, VOTER)?;
    stage.wait(STANDS_S);
    stage.step_clock(VOTER, 0)?;
    stage.wait(STANDS_S);
    stage.settle()?;
    Ok(())
}

/// Passes the lease from its holder to this node. Does nothing if the nodes have no leases.
fn hand_to(stage: &mut Stage, node: usize) -> anyhow::Result<()> {
    if !stage.has_verdicts() {
        return Ok(());
    }
    if let Some(before) = holder(stage.log()) {
        stage.release_lease(before);
    }
    stage.want_lease(node);
    let granted = stage.wait_until(GRANTED_WITHIN_S, |stage| holder(stage.log()) == Some(node));
    ensure!(granted, "n{} was not granted the lease within {GRANTED_WITHIN_S} s", node + 1);
    Ok(())
}
