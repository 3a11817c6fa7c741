//! Scenarios in which nodes crash. The host of a killed process refuses datagrams for it. A silent
//! host answers nothing.

use anyhow::Context as _;
use rand::RngExt as _;

use super::{Claim, Need, Scenario, Stage, dead_soon};
use crate::adversity::fleet::System;
use crate::adversity::network::{Impairment, Links};

/// How long a killed node stays down after all have noticed it.
const AWAY_S: f64 = 2.0;
/// How long to wait until all have noticed it.
const NOTICED_MAX_S: f64 = 10.0;
/// The same where the time is compared between systems, of which some need much longer.
const TIMED_NOTICED_MAX_S: f64 = 60.0;
/// The default for `ADVERSITY_KILLS`.
const TIMED_KILLS: usize = 30;
/// How long after a restart, beyond what `settle` waits, the node's links still run at the full
/// heartbeat rate, which shortens detection.
pub(super) const FULL_RATE_S: f64 = 1.5;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "crash",
            "SIGKILL for a random node, ten times, each started again once all have noticed; its \
             host stays up, and answers with ICMP \"port unreachable\"",
            vec![
                Claim::detected_within_s(1.0, 0.6),
                dead_soon(),
                Claim::mistakes_end_within_s(1.0),
                Claim::recovers_within_s(2.0),
            ],
            crash,
        )
        .quick(),
        Scenario::new(
            "dark",
            "a host goes dark, three times: all its links are cut, then its node is killed; \
             nothing answers any more (cutting takes a moment, so times from the kill are too \
             short, and those from the first cut too long)",
            vec![
                Claim::detected_within_s(1.0, 0.6),
                Claim::noticed_within_s(1.5),
                Claim::mistakes_end_within_s(1.0),
                Claim::recovers_within_s(2.0),
            ],
            dark,
        )
        .needs(Need::Network(Impairment::Cut)),
        timed(
            "kill",
            "SIGKILL for each node in turn, thirty times, in an idle cluster; its host stays up",
            // Up to an interval passes until a neighbour sends the process a datagram, and up to
            // another while it waits for the reports of its relays.
            Claim::all_know_within_ms(50.0, 200.0),
            |stage| timed_kills(stage, FULL_RATE_S, kill_until_dead),
        )
        .with_lists()
        // The slowest of 30 measured kills took 79 ms.
        .regression_bound(Claim::all_usually_know_within_ms(120.0)),
        timed(
            "kill-halved",
            "as kill, but tuned peers play with half their times",
            Claim::all_know_within_ms(50.0, 200.0),
            |stage| timed_kills(stage, FULL_RATE_S, kill_until_dead),
        )
        .with_lists()
        .with_settings(System::fastest_setting),
        timed(
            "kill-economy",
            "as kill, with nodes in the economy profile",
            // Two intervals at worst, as in `kill`.
            Claim::all_know_within_ms(200.0, 1600.0),
            |stage| timed_kills(stage, 0.0, Stage::kill),
        )
        // The slowest of 30 measured kills took 439 ms.
        .regression_bound(Claim::all_usually_know_within_ms(450.0))
        .in_economy()
        .ours_only(),
        timed(
            "silent",
            "as kill, but the network drops ICMP and TCP resets, so that the host is silent from \
             the moment of the kill",
            Claim::all_know_within_ms(300.0, 500.0),
            |stage| {
                stage.fleet().network().silence_dead_hosts()?;
                // Silence is judged by detectors, which must first learn about the node that was
                // restarted.
                timed_kills(stage, FULL_RATE_S.max(stage.young_s() - 2.0), Stage::kill)
            },
        ),
        // `adversity::failover` measures how soon leases pass on after an exit notice.
        timed(
            "kill-notice",
            "as kill, but the host then starts `gossipd notify-exit`, as a supervisor would",
            Claim::all_know_within_ms(15.0, 40.0),
            |stage| {
                timed_kills(stage, 0.0, |stage, victim| {
                    stage.kill(victim).and_then(|()| stage.fleet().notify_exit(victim))
                })
            },
        )
        .ours_only()
        .launched(|launch| launch.exit_notices = true),
    ]
}

/// A scenario that measures how soon all nodes know of a crash. On loopback, the kernel would not
/// limit the rate of ICMP.
fn timed(
    name: &'static str,
    about: &'static str,
    claim: Claim,
    play: fn(&mut Stage) -> anyhow::Result<()>,
) -> Scenario {
    Scenario::new(name, about, vec![claim], play).needs(Need::Namespaces).uncontested().long()
}

/// How many kills a scenario has that measures the time of detection.
pub(super) fn kill_count() -> anyhow::Result<usize> {
    match std::env::var("ADVERSITY_KILLS") {
        Ok(text) => text
            .parse()
            .with_context(|| format!("ADVERSITY_KILLS is {text:?}: give a whole number")),
        Err(_) => Ok(TIMED_KILLS),
    }
}

/// Ends one node after the other with `kill`. Each is started again once all have noticed, and the
/// cluster then rests for `rest_s`.
fn timed_kills(
    stage: &mut Stage,
    rest_s: f64,
    kill: fn(&mut Stage, usize) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let kills = kill_count()?;
    stage.form_cluster()?;
    let first = stage.any()?;
    for count in 0..kills {
        let victim = (first + count) % stage.nodes();
        // Without a random part, every kill could come at the same phase of the heartbeats.
        let pause = rest_s + stage.rng.random_range(0.0..0.8);
        stage.wait(pause);
        kill(stage, victim)?;
        stage.wait_until(TIMED_NOTICED_MAX_S, |stage| stage.all_suspect(victim));
        // Nodes that do not observe the victim are told.
        stage.wait(0.2);
        stage.start(victim)?;
        stage.settle()?;
    }
    Ok(())
}

/// Kills a node, and waits until all have noticed, and have the verdict if the system has one.
pub(super) fn kill_until_dead(stage: &mut Stage, victim: usize) -> anyhow::Result<()> {
    let since = stage.now();
    stage.kill(victim)?;
    stage.wait_until(TIMED_NOTICED_MAX_S, |stage| match stage.has_verdicts() {
        true => stage.all_report_dead(victim, since),
        false => stage.all_suspect(victim),
    });
    Ok(())
}

fn crash(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    kills(stage, if stage.setting.quick { 3 } else { 10 })
}

/// Kills a random node, waits until all have noticed, and starts it again, `count` times.
pub(super) fn kills(stage: &mut Stage, count: usize) -> anyhow::Result<()> {
    for _ in 0..count {
        let victim = stage.any()?;
        stage.kill(victim)?;
        stage.wait_until(NOTICED_MAX_S, |stage| stage.all_suspect(victim));
        stage.wait(AWAY_S);
        stage.start(victim)?;
        stage.settle()?;
        stage.wait(stage.young_s());
    }
    Ok(())
}

fn dark(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    for _ in 0..3 {
        let victim = stage.any()?;
        let nodes = stage.nodes();
        let links = Links::fine(nodes).apart(|node| usize::from(node == victim));
        stage.fault("host dark", links)?;
        stage.kill(victim)?;
        stage.wait_until(NOTICED_MAX_S, |stage| stage.all_suspect(victim));
        stage.wait(AWAY_S);
        stage.heal("host dark")?;
        stage.start(victim)?;
        stage.settle()?;
        stage.wait(stage.young_s());
    }
    Ok(())
}
