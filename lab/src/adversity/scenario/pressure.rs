//! Scenarios in which machines or nodes are overloaded: no CPU time, or floods of datagrams.

use super::{Claim, Scenario, Stage};
use crate::adversity::fleet::Helper;

const BUSY_PROCESSES: usize = 6;
const FLOOD_PER_SECOND: f64 = 100_000.0;
/// The number of senders in a burst: more than a node can keep up with, and they take most of the
/// CPUs too.
const SENDERS: usize = 8;
const BURST_S: f64 = 1.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "starvation",
            "six processes compute for 30 s while all nodes run at the lowest priority (nice 19)",
            // With few CPUs, the nodes share a few per cent of the time. Mistakes are unavoidable
            // then, but must not last.
            vec![Claim::mistakes_end_within_s(2.0), Claim::recovers_within_s(5.0)],
            starvation,
        )
        .launched(|launch| launch.nice = 19),
        Scenario::new(
            "flood",
            "100,000 datagrams a second of random bytes at one node for 10 s",
            vec![
                Claim::mistakes_end_within_s(0.0),
                Claim::flood_arrives(500_000),
                Claim::memory_growth_kb(2_000),
                // The connection of a lease holder to the storage is one more descriptor.
                Claim::descriptor_growth(1),
                Claim::recovers_within_s(5.0),
            ],
            flood,
        ),
        Scenario::new(
            "overflow",
            "eight processes send random bytes to one node without a pause for a second, five \
             times, and once more while the node is stopped, so that the buffer of its socket \
             overflows",
            vec![
                Claim::overflows(10_000),
                // A node that a flood makes late would teach its observers to wait for longer than
                // it is stopped.
                Claim::noticed_within_s(0.75),
                // Answers are lost for a second at a time, and the senders take the CPUs.
                Claim::mistakes_end_within_s(2.0),
                Claim::memory_growth_kb(2_000),
                // The connection of a lease holder to the storage, as above.
                Claim::descriptor_growth(1),
                Claim::recovers_within_s(5.0),
            ],
            overflow,
        ),
    ]
}

fn starvation(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    // No node is marked as sick, as it is the same for all.
    stage.starve("busy machine", &[]);
    let busy = (0..BUSY_PROCESSES)
        .map(|_| stage.fleet().helper(None, &Helper::Busy { seconds: 30.0 }))
        .collect::<anyhow::Result<Vec<_>>>()?;
    stage.wait(30.0);
    drop(busy);
    stage.trouble("busy machine", false);
    stage.settle()?;
    Ok(())
}

fn flood(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let (victim, by) = (stage.any()?, stage.any()?);
    stage.measure("before the flood");
    stage.trouble("flood", true);
    let to = stage.fleet().network().addr(victim);
    let flood = Helper::Flood { to, per_second: FLOOD_PER_SECOND, seconds: 10.0 };
    let flood = stage.fleet().helper(Some(by), &flood)?;
    stage.wait(10.5);
    drop(flood);
    stage.trouble("flood", false);
    stage.settle()?;
    stage.measure("after the flood");
    Ok(())
}

fn overflow(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let (victim, by) = (stage.any()?, stage.any()?);
    stage.measure("before the bursts");
    let before = stage.fleet().dropped(victim);
    stage.starve("overflow", &[]);
    for _ in 0..5 {
        burst(stage, victim, by, |stage| {
            stage.wait(BURST_S);
            Ok(())
        })?;
    }
    let between = stage.dropped_since(victim, before);
    burst(stage, victim, by, |stage| {
        stage.stop(victim)?;
        stage.wait(BURST_S);
        stage.go_on(victim)
    })?;
    stage.dropped_since(victim, between);
    stage.trouble("overflow", false);
    stage.settle()?;
    stage.measure("after the bursts");
    Ok(())
}

/// Sends bursts to one node from the host of another, calls `meanwhile` during them, and then waits
/// for a second.
fn burst(
    stage: &mut Stage,
    to: usize,
    by: usize,
    meanwhile: impl FnOnce(&mut Stage) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let helper = Helper::Burst { to: stage.fleet().network().addr(to), seconds: BURST_S };
    let senders = (0..SENDERS)
        .map(|_| stage.fleet().helper(Some(by), &helper))
        .collect::<anyhow::Result<Vec<_>>>()?;
    meanwhile(stage)?;
    drop(senders);
    stage.wait(1.0);
    Ok(())
}
