//! A cluster without voters or disks whose nodes are replaced under new names, as pods are.

use super::{Claim, Scenario, Stage};
use crate::adversity::fleet::{Launch, Seeds, State};
use crate::adversity::observe::Offers;

/// How many nodes run at a time.
const RUNNING: usize = 8;
/// How often each of them is replaced.
const ROUNDS: usize = 3;
/// The time between the starts of the first nodes.
const START_GAP_S: f64 = 1.0;
/// The time between two replacements.
const STEP_S: f64 = 2.5;
/// How long to wait for the first nodes to offer each other, and for the last ones to stop offering
/// the dead.
const SETTLE_MAX_S: f64 = 120.0;
/// How long to watch afterwards, for dead members that return.
const WATCH_S: f64 = 10.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "churn",
            "eight nodes without voters or disks; every 2.5 s the oldest gets SIGKILL and a node \
             with a new name and address starts, until each has been replaced three times",
            vec![Claim::dead_off_offer_within_s(2.0), Claim::running_on_offer_within_s(2.0)],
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
    stage.watch_offers();
    for node in 0..RUNNING {
        stage.start(node)?;
        // Some systems try their seeds only once, so a seed has to listen before the next node
        // starts.
        stage.wait(START_GAP_S);
    }
    anyhow::ensure!(
        settle(stage),
        "the first nodes do not all offer each other after {SETTLE_MAX_S} s"
    );
    stage.wait(stage.young_s());
    for new in RUNNING..stage.nodes() {
        stage.kill(new - RUNNING)?;
        stage.start(new)?;
        stage.wait(STEP_S);
    }
    settle(stage);
    stage.wait(WATCH_S);
    Ok(())
}

/// Waits until each running node offers exactly the other running ones. Returns whether they do.
fn settle(stage: &mut Stage) -> bool {
    let running = stage.fleet().in_state(State::Running);
    stage.wait_until(SETTLE_MAX_S, |stage| Offers::of(stage.log()).are_exactly(&running))
}
