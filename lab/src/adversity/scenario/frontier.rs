//! What each system costs and how soon it notices a silent host, for several settings of each: the
//! choice that its user has.

use rand::RngExt as _;

use super::crash::{FULL_RATE_S, TIMED_NOTICED_MAX_S, kill_count};
use super::{Claim, Need, Scenario, Stage};

/// How many nodes are killed in a round. Those that have just started are not among them, and
/// neither are most of their neighbours.
const ROUND: usize = 10;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "frontier",
            "with three settings of each system: nothing is done for 20 s, over which costs are \
             measured; then thirty nodes are killed one after the other, each started again once \
             all have noticed; their hosts stay silent",
            vec![Claim::mistakes_end_within_s(1.0)],
            frontier,
        )
        .with_settings()
        .needs(Need::Namespaces)
        .long()
        .uncontested(),
    ]
}

fn frontier(stage: &mut Stage) -> anyhow::Result<()> {
    let kills = kill_count()?;
    stage.fleet().network().silence_dead_hosts()?;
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
        stage.kill(victim)?;
        stage.wait_until(TIMED_NOTICED_MAX_S, |stage| stage.all_suspect(victim));
        // Long enough for a verdict in the default profile.
        stage.wait(1.5);
        stage.start(victim)?;
        stage.settle()?;
    }
    Ok(())
}
