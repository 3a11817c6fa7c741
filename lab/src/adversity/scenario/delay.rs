//! Scenarios in which datagrams arrive late, twice or in the wrong order.

use std::time::Duration;

use super::{Claim, Need, Scenario, Stage};
use crate::adversity::network::{Impairment, Links};

const JUMP: Impairment = Impairment::Delay(Duration::from_millis(400));
const TWICE: Impairment = Impairment::Duplicate(0.5);
/// Longer than the time between two heartbeats, so that there is something to overtake.
const ORDER: Impairment = Impairment::Reorder { every: 3, delay: Duration::from_millis(250) };

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "delay-jump",
            "all datagrams suddenly take 400 ms instead of none, for 30 s",
            // On every link, four heartbeats are missing at once. At first, no node can tell that
            // from a crash.
            vec![Claim::mistakes_end_within_s(1.0), Claim::recovers_within_s(2.0)],
            |stage| one(stage, "delay", JUMP, 30.0),
        )
        .needs(Need::Network(JUMP)),
        Scenario::new(
            "duplicates",
            "half of all datagrams arrive twice for 30 s",
            vec![Claim::mistakes_end_within_s(0.0), Claim::recovers_within_s(2.0)],
            |stage| one(stage, "duplicates", TWICE, 30.0),
        )
        .needs(Need::Network(TWICE)),
        Scenario::new(
            "reordering",
            "all datagrams take 250 ms, and every third overtakes the one before, for 30 s",
            vec![Claim::mistakes_end_within_s(1.0), Claim::recovers_within_s(2.0)],
            |stage| one(stage, "reordering", ORDER, 30.0),
        )
        .needs(Need::Network(ORDER)),
    ]
}

fn one(stage: &mut Stage, text: &str, impairment: Impairment, seconds: f64) -> anyhow::Result<()> {
    stage.form_cluster()?;
    stage.fault(text, Links::fine(stage.nodes()).everywhere(impairment))?;
    stage.wait(seconds);
    stage.heal(text)?;
    stage.settle()?;
    Ok(())
}
