//! A scenario for the economy profile, with claims of its own.

use super::{Claim, Need, Scenario, Stage, crash, idle, loss};
use crate::adversity::network::Impairment;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "economy",
            "nodes in the economy profile: nothing is done to them for 30 s, over which costs are \
             measured; then ten processes are killed and started again, once those concerned have \
             heard fifty heartbeats of each other; then 30 % of all datagrams are lost for 60 s",
            vec![
                Claim::wire_bytes_s(1_000.0),
                Claim::cpu_percent_within(0.1),
                // In this profile, only neighbours observe a node. The others are told.
                Claim::detected_within_s(3.0, 2.5),
                // This is the time of fifteen heartbeats.
                Claim::mistakes_end_within_s(12.0),
                Claim::recovers_within_s(15.0),
            ],
            economy,
        )
        .in_economy()
        .long()
        .uncontested()
        .needs(Need::Network(Impairment::Loss(0.3))),
    ]
}

fn economy(stage: &mut Stage) -> anyhow::Result<()> {
    idle::idle(stage)?;
    crash::kills(stage, 10)?;
    loss::everywhere(stage, Impairment::Loss(0.3))
}
