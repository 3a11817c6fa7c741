//! What each system costs and how soon it notices a silent host, for several settings of each: the
//! choice that its user has.

use std::time::Duration;

use rand::RngExt as _;

use super::crash::{FULL_RATE_S, kill_count, kill_until_dead};
use super::{Claim, Need, Scenario, Stage};
use crate::adversity::fleet::System;
use crate::adversity::network::{Impairment, Links};

/// How many nodes are killed in a round. Those that have just started are not among them, and
/// neither are most of their neighbours.
const ROUND: usize = 10;
const DISTANT: Impairment =
    Impairment::LossAndDelay { loss: 0.01, delay: Duration::from_millis(40) };

pub(super) fn scenarios() -> Vec<Scenario> {
    let scenario = |name, about, play| {
        let claims = vec![Claim::mistakes_end_within_s(1.0)];
        Scenario::new(name, about, claims, play).with_lists().long().uncontested()
    };
    vec![
        scenario(
            "frontier",
            "with three settings of each system: nothing is done for 20 s, over which costs are \
             measured; then thirty nodes are killed one after the other, each started again once \
             all have noticed; their hosts stay silent",
            |stage| frontier(stage, None),
        )
        .with_settings(System::settings)
        .needs(Need::Namespaces),
        scenario(
            "silent-lossy",
            "as frontier, at 10 % loss; tuned peers also play with two and four times their times",
            |stage| frontier(stage, Some(Impairment::Loss(0.1))),
        )
        .with_settings(System::slower_settings)
        .needs(Need::Namespaces),
        scenario(
            "silent-distant",
            "as silent-lossy, with round trips of 80 ms and 1 % loss",
            |stage| frontier(stage, Some(DISTANT)),
        )
        .with_settings(System::slower_settings)
        .needs(Need::Relay),
    ]
}

fn frontier(stage: &mut Stage, impairment: Option<Impairment>) -> anyhow::Result<()> {
    let kills = kill_count()?;
    stage.fleet().network().silence_dead_hosts()?;
    if let Some(impairment) = impairment {
        stage.fault("bad network", Links::fine(stage.nodes()).everywhere(impairment))?;
    }
    stage.form_cluster()?;
    stage.wait(stage.young_s());
    stage.measure("idle from");
    stage.wait(20.0);
    stage.measure("idle to");
    let first = stage.any()?;
    for kill in 0..kills {
        if kill > 0 && kill % ROUND == 0 {
            stage.wait(stage.young_s());
        }
        let victim = (first + kill) % stage.nodes();
        // Without a random part, every kill could come at the same phase of the heartbeats.
        let pause = FULL_RATE_S + stage.rng.random_range(0.0..0.8);
        stage.wait(pause);
        kill_until_dead(stage, victim)?;
        stage.wait(0.5);
        stage.start(victim)?;
        stage.settle()?;
    }
    Ok(())
}
