//! Scenarios in which processes are stopped and continue, as with garbage collectors, hypervisors
//! and laptops.

use super::{Claim, Scenario, Stage};

pub(super) fn scenarios() -> Vec<Scenario> {
    let claims = || {
        vec![
            Claim::noticed_within_s(1.5),
            Claim::wakes_without_accusing(),
            Claim::knows_of_its_pause(),
            Claim::mistakes_end_within_s(1.0),
            Claim::recovers_within_s(2.0),
        ]
    };
    vec![
        Scenario::new(
            "pause-2",
            "SIGSTOP for a random node, 2 s, SIGCONT; three times",
            claims(),
            |stage| pauses(stage, 3, 2.0),
        )
        .with_lists(),
        Scenario::new(
            "pause-5",
            "SIGSTOP for a random node, 5 s, SIGCONT; three times (once in a quick run)",
            claims(),
            |stage| {
                let times = if stage.setting.quick { 1 } else { 3 };
                pauses(stage, times, 5.0)
            },
        )
        .quick(),
        Scenario::new("pause-15", "SIGSTOP for a random node, 15 s, SIGCONT", claims(), |stage| {
            pauses(stage, 1, 15.0)
        }),
    ]
}

fn pauses(stage: &mut Stage, times: usize, seconds: f64) -> anyhow::Result<()> {
    stage.form_cluster()?;
    for _ in 0..times {
        let sleeper = stage.any()?;
        stage.stop(sleeper)?;
        stage.wait(seconds);
        stage.go_on(sleeper)?;
        stage.settle()?;
        // Wait as long as a suspicion would count against the node.
        stage.wait(stage.length(9.0, 5.0));
    }
    Ok(())
}
