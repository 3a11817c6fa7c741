//! Scenarios about the quorum: deaths, leases, changes of voters, and a voter whose disk is full.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, ensure};
use rand::RngExt as _;

use super::{Claim, Need, Scenario, Stage, dead_soon, writes_in_touch};
use crate::adversity::claim::FULL_DISK;
use crate::adversity::fleet::{State, interrupt};
use crate::adversity::network::{Impairment, Links};
use crate::adversity::observe::{Line, Log, holder};

const DEAD_WITHIN_S: f64 = 5.0;
const PASSES_WITHIN_S: f64 = 10.0;
/// How long a killed node stays down: a little longer than the claims about verdicts need.
const AWAY_S: f64 = 2.2;
/// Of a lease of one second, 0.8 s are left at least: vouchers count from when they were asked for,
/// two heartbeats ago at most.
const CUT_S: f64 = 0.35;
const VOTERS: usize = 5;
/// The number of voters of which four are a majority.
const MANY_VOTERS: usize = 7;

pub(super) fn scenarios() -> Vec<Scenario> {
    let quorum = |scenario: Scenario| scenario.needs(Need::Verdicts).ours_only();
    vec![
        quorum(Scenario::new(
            "verdict",
            "SIGKILL for a random node, thirty times; each is started again with its disk once \
             all have reported it dead, and the next is killed once all read it as alive",
            vec![dead_soon(), Claim::mistakes_end_within_s(1.0), Claim::recovers_within_s(2.0)],
            verdict,
        ))
        .uncontested(),
        quorum(Scenario::new(
            "lease",
            "all nodes want one lease; its holder is killed, stopped for 10 s and cut off in \
             turn, twice each",
            vec![
                Claim::lease_used(5),
                Claim::lease_passes_within_s(4.0),
                writes_in_touch(),
                Claim::one_view_within_s(2.0),
                Claim::evicted_return_within_s(1.0),
                Claim::mistakes_end_within_s(1.0),
                Claim::recovers_within_s(2.0),
            ],
            lease,
        ))
        .uncontested()
        .needs(Need::Network(Impairment::Cut)),
        quorum(Scenario::new(
            "lease-cut",
            "the holder of a lease is cut off ten times, for a little less than half of what its \
             lease has left",
            vec![Claim::leases_kept(), Claim::lease_used(1), Claim::recovers_within_s(2.0)],
            lease_cut,
        ))
        .uncontested()
        .needs(Need::Network(Impairment::Cut)),
        quorum(Scenario::new(
            "lease-kills",
            "three nodes compete for one lease, write to one store while they hold it and release \
             it now and then, while voters are killed at random and started again, up to three of \
             five at a time, for three minutes (25 s in a quick run)",
            vec![
                Claim::lease_used(5),
                writes_in_touch(),
                Claim::grants_again_within_s(5.0),
                Claim::mistakes_end_within_s(1.0),
            ],
            lease_kills,
        ))
        .uncontested()
        .quick(),
        quorum(Scenario::new(
            "wiped-voter",
            "a voter is killed and its disk wiped; it comes back under its name, two other voters \
             are killed for 6 s and one lease is wanted; all come back, the wiped one is made a \
             voter again, and the same two are killed once more",
            // The nodes that are down for six seconds leave no majority. Only the last two, down
            // for ten seconds, can be declared dead.
            vec![Claim::declared_dead_within_s(8.0), Claim::mistakes_end_within_s(1.0)],
            wiped_voter,
        ))
        .uncontested(),
        quorum(Scenario::new(
            "majority-lost",
            "four of seven voters are killed while a fifth holds a lease and others want it; \
             after 10 s they come back",
            vec![
                writes_in_touch(),
                Claim::grants_again_within_s(4.0),
                Claim::mistakes_end_within_s(1.0),
                Claim::recovers_within_s(2.0),
            ],
            majority_lost,
        ))
        .uncontested()
        .nodes(MANY_VOTERS)
        .launched(|launch| launch.voters = MANY_VOTERS),
        quorum(Scenario::new(
            "disk-full",
            "the disk of one voter is full when another node is killed; later there is room, and \
             the voter is started again",
            vec![
                Claim::tells_of_full_disk(),
                Claim::mistakes_end_within_s(1.0),
                Claim::detected_within_s(1.0, 0.6),
                Claim::declared_dead_within_s(DEAD_WITHIN_S),
                Claim::recovers_within_s(2.0),
            ],
            disk_full,
        ))
        .needs(Need::Root),
    ]
}

fn verdict(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    for _ in 0..30 {
        let victim = stage.any()?;
        let killed = stage.now();
        stage.kill(victim)?;
        stage.wait(AWAY_S);
        stage.wait_until(10.0, |stage| stage.all_report_dead(victim, killed));
        let started = stage.now();
        stage.start(victim)?;
        stage.wait_until(10.0, |stage| stage.all_report_alive(victim, started));
        stage.settle()?;
        stage.wait(2.0);
        if interrupt::happened() {
            break;
        }
    }
    Ok(())
}

fn lease(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    for round in 0..6 {
        all_want(stage);
        stage.wait_until(PASSES_WITHIN_S, |stage| holder(stage.log()).is_some());
        let Some(held_by) = holder(stage.log()) else { continue };
        match round % 3 {
            0 => {
                stage.kill(held_by)?;
                stage.wait(PASSES_WITHIN_S);
                stage.start(held_by)?;
            }
            1 => {
                stage.stop(held_by)?;
                stage.wait(PASSES_WITHIN_S);
                stage.go_on(held_by)?;
            }
            _ => {
                let alone = Links::fine(stage.nodes()).apart(|node| usize::from(node == held_by));
                stage.fault("holder cut off", alone)?;
                stage.wait(PASSES_WITHIN_S);
                stage.heal("holder cut off")?;
            }
        }
        stage.settle()?;
    }
    Ok(())
}

fn lease_cut(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let client = stage.nodes() - 1;
    stage.want_lease(client);
    let granted = stage.wait_until(PASSES_WITHIN_S, |stage| holder(stage.log()) == Some(client));
    ensure!(granted, "n{} was not granted the lease within {PASSES_WITHIN_S} s", client + 1);
    for _ in 0..10 {
        stage.wait(1.5);
        stage.fault(
            "holder cut off",
            Links::fine(stage.nodes()).apart(|node| usize::from(node == client)),
        )?;
        stage.wait(CUT_S);
        stage.heal("holder cut off")?;
    }
    stage.settle()
}

fn all_want(stage: &mut Stage) {
    for node in stage.fleet().in_state(State::Running) {
        stage.want_lease(node);
    }
}

fn lease_kills(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let length = stage.length(180.0, 25.0);
    let begun = stage.now();
    let clients = stage.nodes() - 3..stage.nodes();
    let mut down: Vec<(usize, f64)> = Vec::new();
    let (mut next_kill, mut next_release) = (begun + 3.0, begun + 2.0);
    while stage.now() - begun < length && !interrupt::happened() {
        let now = stage.now();
        for (node, _) in down.extract_if(.., |(_, back)| *back <= now) {
            stage.start(node)?;
        }
        if now >= next_kill {
            let up: Vec<usize> =
                (0..VOTERS).filter(|v| !down.iter().any(|(node, _)| node == v)).collect();
            if up.len() > 2 {
                let victim = up[stage.rng.random_range(0..up.len())];
                stage.kill(victim)?;
                down.push((victim, now + stage.rng.random_range(0.5..4.0)));
            }
            next_kill = now + stage.rng.random_range(0.5..4.0);
        }
        if now >= next_release {
            if let Some(held_by) = holder(stage.log()) {
                stage.release_lease(held_by);
            }
            next_release = now + stage.rng.random_range(0.5..3.0);
        }
        for client in clients.clone() {
            stage.want_lease(client);
        }
        stage.wait(0.1);
    }
    for (node, _) in down {
        stage.start(node)?;
    }
    // Nodes that have only just started do not ask for the lease yet. Once all are back, a waiting
    // node gets it.
    stage.settle()?;
    for client in clients {
        stage.want_lease(client);
    }
    // The current holder may have held the lease since before the last start.
    if let Some(held_by) = holder(stage.log()) {
        stage.release_lease(held_by);
    }
    stage.wait(5.0);
    Ok(())
}

fn wiped_voter(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let wiped = VOTERS - 1;
    let killed = stage.now();
    stage.kill(wiped)?;
    stage.wait_until(10.0, |stage| stage.all_report_dead(wiped, killed));
    stage.wipe(wiped)?;
    stage.start(wiped)?;
    stage.settle()?;
    // Two of the five voters are left, and the wiped node, which would be the third.
    let others = [2, 3];
    for node in others {
        stage.kill(node)?;
    }
    stage.want_lease(0);
    stage.wait(6.0);
    for node in others {
        stage.start(node)?;
    }
    stage.settle()?;
    let names: Vec<String> = (1..=VOTERS).map(|voter| format!("n{voter}")).collect();
    stage.tell(0, &format!("voters {}", names.join(",")));
    ensure!(
        stage.wait_until(20.0, |stage| voters_changed(stage.log())),
        "the voters have not been changed"
    );
    stage.wait(5.0);
    for node in others {
        stage.kill(node)?;
    }
    stage.wait(10.0);
    for node in others {
        stage.start(node)?;
    }
    stage.settle()?;
    Ok(())
}

/// Whether a change of voters has begun and been completed.
fn voters_changed(log: &Log) -> bool {
    let mut sealed = None;
    log.said().any(|(_, _, line)| match line {
        Line::View(view) if !view.next.is_empty() => {
            sealed = Some(view.epoch);
            false
        }
        Line::View(view) => sealed.is_some_and(|epoch| view.epoch > epoch),
        _ => false,
    })
}

fn majority_lost(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let (lost, last) = (0..MANY_VOTERS / 2 + 1, MANY_VOTERS - 1);
    stage.want_lease(last);
    stage.wait_until(PASSES_WITHIN_S, |stage| holder(stage.log()).is_some());
    stage.want_lease(last - 1);
    stage.wait(1.0);
    for node in lost.clone() {
        stage.kill(node)?;
    }
    stage.wait(5.0);
    // The lease has expired, and all nodes ask the remaining voters for it.
    all_want(stage);
    stage.wait(5.0);
    for node in lost {
        stage.start(node)?;
    }
    stage.settle()?;
    stage.wait(5.0);
    Ok(())
}

fn disk_full(stage: &mut Stage) -> anyhow::Result<()> {
    let disk = tempfile::Builder::new().prefix("adversity-disk-").tempdir()?;
    let mount = Mount::small(disk.path())?;
    let small = 0;
    stage.fleet().launch_mut().data = Some((small, disk.path().join("n1")));
    stage.form_cluster()?;
    stage.trouble_of(FULL_DISK, small);
    mount.fill()?;
    let victim = stage.nodes() - 1;
    stage.kill(victim)?;
    stage.wait(DEAD_WITHIN_S + 2.0);
    stage.start(victim)?;
    stage.settle()?;
    // Detectors that have heard little are slow to suspect.
    stage.wait(5.0);
    mount.empty()?;
    stage.kill(small)?;
    stage.wait(AWAY_S);
    stage.start(small)?;
    stage.trouble(FULL_DISK, false);
    stage.settle()?;
    // The file system is in use until this node has ended.
    stage.dismiss(small)?;
    Ok(())
}

/// A file system of 64 kB in memory, unmounted when dropped.
struct Mount<'a>(&'a Path);

impl<'a> Mount<'a> {
    fn small(at: &'a Path) -> anyhow::Result<Self> {
        let status = Command::new("mount")
            .args(["-t", "tmpfs", "-o", "size=64k", "adversity"])
            .arg(at)
            .status()
            .context("cannot run mount")?;
        ensure!(status.success(), "cannot mount a small file system in memory ({status})");
        Ok(Self(at))
    }

    fn fill(&self) -> anyhow::Result<()> {
        use std::io::Write as _;
        let mut file = std::fs::File::create(self.0.join("filler"))?;
        // Write more than it holds, until there is the wanted error.
        let full = (0..1_000).any(|_| file.write_all(&[0; 4096]).is_err());
        ensure!(full, "the small file system did not fill up");
        Ok(())
    }

    fn empty(&self) -> anyhow::Result<()> {
        std::fs::remove_file(self.0.join("filler")).context("cannot free the small file system")
    }
}

impl Drop for Mount<'_> {
    fn drop(&mut self) {
        // Unmount lazily, in case a process still has a file open.
        if !Command::new("umount")
            .arg("-l")
            .arg(self.0)
            .status()
            .is_ok_and(|status| status.success())
        {
            eprintln!("cannot unmount {}", self.0.display());
        }
    }
}
