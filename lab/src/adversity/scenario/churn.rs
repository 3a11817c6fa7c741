//! A cluster without voters or disks whose nodes are replaced under new names, as pods are.

use super::{Claim, Scenario, Stage};
use crate::adversity::fleet::{Launch, Seeds};

/// How many nodes run at a time.
const RUNNING: usize = 8;
/// How often each of them is replaced.
const ROUNDS: usize = 3;
/// The time between the starts of the first nodes.
const START_GAP_S: f64 = 1.0;
/// The time between two replacements.
const STEP_S: f64 = 2.5;
/// How long to wait for the first nodes to add each other to their pools, and for the last ones to
/// remove the dead.
const SETTLE_MAX_S: f64 = 120.0;
/// How long to watch afterwards, for dead members that return.
const WATCH_S: f64 = 10.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "churn",
            "eight nodes without voters or disks; every 2.5 s the oldest gets SIGKILL and a node \
             with a new name and address starts, until each has been replaced three times",
            vec![Claim::dead_out_of_pools_within_s(2.0), Claim::running_in_pools_within_s(2.0)],
            churn,
        )
        .nodes(RUNNING * (ROUNDS + 1))
        .uncontested()
        .launched(|launch| {
            *launch = Launch {
                seeds: Seeds::Newest(3),
                disks: false,
                ..Launch::plain(launch.nodes, 0, 0)
            }
        }),
    ]
}

fn churn(stage: &mut Stage) -> anyhow::Result<()> {
    stage.watch_pools();
    for node in 0..RUNNING {
        stage.start(node)?;
        // Some systems try their seeds only once, so a seed has to listen before the next node
        // starts.
        stage.wait(START_GAP_S);
    }
    anyhow::ensure!(
        stage.wait_for_pools(SETTLE_MAX_S),
        "the first nodes do not all have each other in their pools after {SETTLE_MAX_S} s"
    );
    stage.wait(stage.young_s());
    for new in RUNNING..stage.nodes() {
        stage.kill(new - RUNNING)?;
        stage.start(new)?;
        stage.wait(STEP_S);
    }
    stage.wait_for_pools(SETTLE_MAX_S);
    stage.wait(WATCH_S);
    Ok(())
}
