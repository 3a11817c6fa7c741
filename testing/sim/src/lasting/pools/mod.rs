//! The lasting faults under which the rules for pools are checked.
//!
//! Times are counted in *ticks*: the heartbeat interval, or 100 ms if that is shorter.

mod judging;
mod rack;
mod second_event;

use std::collections::BTreeMap;

use gossip::Metadata;
use gossip::lease::Epoch;

pub use self::second_event::SecondEvent;
use crate::fault::Fault;
use crate::invariants::pool_rules::{PoolRules, ROLE, is_active, is_evicted, is_flapping};
use crate::network::Rule;
use crate::rng::Rng;
use crate::run::{Begun, Failure, Run};
use crate::{MS, Nanos};

/// The pools stop changing this soon after a fault has begun.
const SETTLE_TICKS: u32 = 100;
/// They agree this soon after a change of status: 3 s and the hold time.
const AGREE_TICKS: u32 = 35;
/// A member with one path is out this soon, and any member is back this soon after a repair.
const PROMPT_TICKS: u32 = 50;
/// A flapping member is back this soon.
const FLAPPING_TICKS: u32 = 300;
const UPDATES_PER_TICK: u32 = 5;

/// When the pools did what, for `simulate pools`.
#[derive(Debug, Clone, Copy, Default)]
pub struct Timing {
    /// The last change of any pool after the fault began.
    pub settled: Nanos,
    /// When all pools were complete after the repair.
    pub back: Nanos,
    /// The most datagrams that a node sent in a second, once the pools had settled.
    pub datagrams_per_second: u64,
}

/// A run whose pools are watched.
pub struct Stage<'a, 'b> {
    run: &'a mut Run<'b>,
    rules: PoolRules,
    /// The running hosts, in random order.
    hosts: Vec<usize>,
    rng: Rng,
    faults: Vec<Begun>,
    second_event: SecondEvent,
    timing: Timing,
    /// The first violation of each rule.
    violations: BTreeMap<&'static str, String>,
    /// How long the present phase lasts.
    phase_ticks: u32,
}

impl<'a, 'b> Stage<'a, 'b> {
    /// Makes the running hosts ready, and gives them random roles and weights. Consecutive seeds
    /// have different second events.
    pub fn new(run: &'a mut Run<'b>, seed: u64) -> Result<Self, Failure> {
        let mut rng = Rng::new(seed.rotate_left(24));
        let all = &run.world.hosts;
        let mut running: Vec<usize> = (0..all.len()).filter(|&at| all[at].is_up()).collect();
        let hosts = (0..running.len()).map(|_| running.remove(rng.index(running.len()))).collect();
        let rules = PoolRules::new(&run.world);
        let timing = Timing::default();
        let second_event = SecondEvent::ALL[seed as usize % SecondEvent::ALL.len()];
        let (faults, violations) = (Vec::new(), BTreeMap::new());
        let mut stage = Self {
            run,
            rules,
            hosts,
            rng,
            faults,
            second_event,
            timing,
            violations,
            phase_ticks: 0,
        };
        for host in stage.hosts.clone() {
            // A drain of the schedule goes on if its end came while the node was paused.
            let node = stage.run.world.hosts[host].node.as_ref();
            if node.is_some_and(|node| !node.record().metadata.is_ready()) {
                stage.set(host, Metadata::READY, "true");
            }
            if stage.rng.chance(0.5) {
                stage.set(host, ROLE, "db");
            }
            if stage.rng.chance(0.3) {
                stage.set(host, Metadata::WEIGHT, "2");
            }
        }
        // The schedule may have left members flapping.
        for _ in 0..FLAPPING_TICKS {
            if !stage.flapping_hosts().is_empty() {
                stage.pass(1)?;
            }
        }
        stage.pass(AGREE_TICKS)?;
        Ok(stage)
    }

    /// The link between two members fails.
    pub fn one_link(mut self) -> Result<Timing, Failure> {
        let hosts = self.hosts.clone();
        self.cut(&hosts[..1], &hosts[1..2])?;
        self.watch_fault(|stage, _| {
            stage.violate("one link", stage.rules.lacks(&stage.run.world, &hosts, &hosts));
        })?;
        self.play_second_event(Some(hosts[2]))?;
        self.repair()
    }

    /// One member keeps a path to only one other.
    pub fn one_path(mut self) -> Result<Timing, Failure> {
        let hosts = self.hosts.clone();
        let (sick, others) = (hosts[0], &hosts[1..]);
        // A sole voter decides who is alive, however bad its links are.
        if self.decides_alone(&[sick]) {
            return self.finish();
        }
        self.cut(&[sick], &others[1..])?;
        // Of three members, one with one path has only one bad link.
        let is_removed = others.len() > 2;
        self.watch_fault(|stage, tick| {
            stage.violate("one side", stage.rules.lacks(&stage.run.world, others, others));
            let offering = stage.rules.offers(&stage.run.world, others, sick);
            stage.expect("one path", offering.filter(|_| is_removed), tick, PROMPT_TICKS);
        })?;
        self.play_second_event(Some(others[0]))?;
        self.repair()
    }

    /// The link between two zones fails, and one member reaches both.
    pub fn two_zones(mut self) -> Result<Timing, Failure> {
        let hosts = self.hosts.clone();
        if hosts.len() < 5 {
            return self.one_path();
        }
        // Small zones are the harder case.
        let most = self.rng.index(hosts.len() - 4);
        let size = 2 + if self.rng.chance(0.5) { most } else { most.min(self.rng.index(3)) };
        let (bridge, (small, large)) = (hosts[0], hosts[1..].split_at(size));
        self.cut(small, large)?;
        self.watch_fault(|stage, tick| {
            for zone in [small, large].into_iter().filter(|_| tick >= SETTLE_TICKS) {
                let (rules, world) = (&stage.rules, &stage.run.world);
                // A member whose zone was evicted around it has only one path.
                if zone.iter().filter(|&&host| !is_evicted(world, host)).count() > 1 {
                    let lacked = rules.lacks(world, &[zone, &[bridge]].concat(), zone);
                    stage.expect("one side", lacked, tick, SETTLE_TICKS);
                }
            }
        })?;
        self.play_second_event(Some(bridge))?;
        self.repair()
    }

    /// Most members take no work, and reach only one of those that do.
    pub fn idle_subnet(mut self) -> Result<Timing, Failure> {
        let hosts = self.hosts.clone();
        let (working, idle) = hosts.split_at(2 + self.rng.index(2).min(hosts.len() - 3));
        for &host in idle {
            match self.rng.chance(0.5) {
                true => self.set(host, Metadata::READY, "false"),
                false => self.set(host, Metadata::WEIGHT, "0"),
            }
        }
        self.pass(AGREE_TICKS)?;
        self.cut(&working[1..], idle)?;
        self.watch_fault(|stage, tick| {
            let lacked = stage.rules.lacks(&stage.run.world, working, working);
            stage.expect("idle members", lacked, tick, SETTLE_TICKS);
        })?;
        self.play_second_event(Some(working[0]))?;
        self.repair()
    }

    /// One member, or a few that share a host, are paused, cut off or unheard once in 5 s, for 0.8
    /// or 2 s.
    pub fn flapping(mut self) -> Result<Timing, Failure> {
        let hosts = self.hosts.clone();
        // At twice the weight of the others, the group must still be less than half.
        let (group, others) = hosts.split_at(1 + self.rng.index((hosts.len() / 4).clamp(1, 3)));
        let sick = group[0];
        if self.decides_alone(group) {
            return self.finish();
        }
        let (faults, ticks) = match self.rng.index(5) {
            kind @ (0 | 1) => {
                (group.iter().map(|&host| Fault::Pause(host)).collect(), [15, 20][kind])
            }
            kind @ (2 | 3) => {
                (vec![Fault::Net(Rule::Partition(group.to_vec()))], [15, 20][kind - 2])
            }
            _ => (vec![Fault::Net(Rule::OneWay(group.to_vec(), others.to_vec()))], 20),
        };
        self.rules = PoolRules::new(&self.run.world);
        for _ in 0..4 {
            self.flap(faults.clone(), ticks)?;
            self.pass(50 - ticks)?;
        }
        for (host, changes) in self.rules.changes().into_iter().take(hosts.len()) {
            let what = format!("n{sick} has changed the pool of n{host} {changes} times");
            let is_too_often = others.contains(&host) && changes > 4 * group.len() as u32;
            self.violate("flapping", is_too_often.then_some(what));
        }
        self.pass(AGREE_TICKS - 30)?;
        self.expect_now(AGREE_TICKS, |rules, world| {
            let offering = rules.offers(world, &hosts, sick).map(|what| ("flapping", what));
            rules.unsettled(world).into_iter().chain(offering)
        })?;
        self.restart(others[0])?;
        self.pass(2 * AGREE_TICKS)?;
        self.expect_now(2 * AGREE_TICKS, PoolRules::unsettled)?;
        self.await_return(FLAPPING_TICKS - 3 * AGREE_TICKS)
    }

    /// Most members stall twice for 1.5 s, a minority at a time.
    pub fn stalls(mut self) -> Result<Timing, Failure> {
        let stalled = self.hosts[..=self.hosts.len() / 2].to_vec();
        for _ in 0..2 {
            for group in stalled.chunks(self.hosts.len() / 3) {
                self.flap(group.iter().map(|&host| Fault::Pause(host)), 15)?;
                self.pass(AGREE_TICKS)?;
            }
            self.pass(SETTLE_TICKS - AGREE_TICKS)?;
            self.expect_now(SETTLE_TICKS, PoolRules::unsettled)?;
        }
        self.await_return(FLAPPING_TICKS - SETTLE_TICKS)
    }

    /// Runs while the faults last. Calls `check` at each tick, beside the rules for all faults.
    fn watch_fault(&mut self, check: impl Fn(&mut Self, u32)) -> Result<(), Failure> {
        let began = self.run.world.now;
        let starts: Vec<u64> = self.run.world.hosts.iter().map(|host| host.starts).collect();
        let mut changes = self.rules.changes();
        let mut sent = Vec::new();
        // A late verdict is the voters' decision, and the pools must follow it.
        let (mut epoch, mut quiet_from) = (None, SETTLE_TICKS);
        self.watch(2 * SETTLE_TICKS, |stage, tick| {
            stage.violate("idle members", stage.rules.needless_exclusion(&stage.run.world));
            let returned = stage.rules.returned(&stage.run.world);
            stage.violate("return", returned);
            if std::mem::replace(&mut epoch, stage.newest_epoch()) != epoch {
                quiet_from = quiet_from.max(tick + AGREE_TICKS);
            }
            let before = std::mem::replace(&mut changes, stage.rules.changes());
            let mut changed = changes.iter().zip(before).filter(|(now, before)| *now != before);
            if let Some(((host, _), _)) =
                changed.find(|(it, _)| !is_evicted(&stage.run.world, it.0))
            {
                stage.timing.settled = stage.run.world.now - began;
                let what = format!("the pool of n{host} still changes");
                stage.expect("one side", Some(what), tick, quiet_from + 1);
            }
            if tick % SETTLE_TICKS == 0 {
                sent.push(Vec::from_iter(stage.run.world.hosts.iter().map(|host| host.sent)));
            }
            if tick >= quiet_from && (tick % 25 == 0 || tick == stage.phase_ticks) {
                for (rule, what) in stage.rules.unsettled(&stage.run.world) {
                    stage.expect(rule, Some(what), tick, quiet_from);
                }
            }
            check(stage, tick);
        })?;
        let most = sent[1].iter().zip(&sent[0]).map(|(after, before)| after - before).max();
        self.timing.datagrams_per_second =
            most.unwrap_or_default() * 1000 * MS / (Nanos::from(SETTLE_TICKS) * self.tick());
        let too_often = self.run.world.hosts.iter().zip(starts).find_map(|(host, before)| {
            let deaths = host.starts - before + u64::from(host.is_up() && !is_active(host));
            (deaths > 2).then(|| format!("{} was declared dead {deaths} times", host.id))
        });
        self.violate("return", too_often);
        Ok(())
    }

    /// Ends the faults, and checks that all members are back soon.
    fn repair(mut self) -> Result<Timing, Failure> {
        for fault in std::mem::take(&mut self.faults) {
            self.run.end(&fault)?;
        }
        let repaired = self.run.world.now;
        let mut flapping = Vec::new();
        self.watch(2 * PROMPT_TICKS, |stage, tick| {
            flapping.extend(stage.flapping_hosts());
            let incomplete = stage.rules.incomplete(&stage.run.world, &flapping);
            if incomplete.is_some() {
                stage.timing.back = stage.run.world.now + stage.tick() - repaired;
            }
            stage.expect("return", incomplete, tick, PROMPT_TICKS);
        })?;
        self.expect_now(2 * PROMPT_TICKS, PoolRules::unsettled)?;
        if flapping.is_empty() {
            return self.finish();
        }
        let passed = (self.run.world.now - repaired) / self.tick();
        self.await_return(FLAPPING_TICKS.saturating_sub(passed as u32))
    }

    /// Checks that all members are back after this many ticks, including those that were flapping.
    fn await_return(mut self, ticks: u32) -> Result<Timing, Failure> {
        self.pass(ticks)?;
        let hosts = self.hosts.clone();
        self.expect_now(FLAPPING_TICKS, |rules, world| {
            let flapping = hosts.iter().find(|&&host| is_flapping(world, host));
            let flapping = flapping.map(|host| format!("n{host} is still flapping"));
            flapping.or_else(|| rules.incomplete(world, &[])).map(|what| ("return", what))
        })?;
        self.finish()
    }

    fn finish(self) -> Result<Timing, Failure> {
        self.result().map(|()| self.timing)
    }

    fn flapping_hosts(&self) -> Vec<usize> {
        let world = &self.run.world;
        let all = self.hosts.iter().copied();
        all.filter(|&host| is_active(&world.hosts[host]) && is_flapping(world, host)).collect()
    }

    fn flap(&mut self, faults: impl IntoIterator<Item = Fault>, ticks: u32) -> Result<(), Failure> {
        let begun: Result<Vec<Begun>, Failure> =
            faults.into_iter().map(|fault| self.run.begin(fault)).collect();
        let begun = begun?;
        self.pass(ticks)?;
        begun.iter().try_for_each(|fault| self.run.end(fault))
    }

    fn cut(&mut self, these: &[usize], those: &[usize]) -> Result<(), Failure> {
        for (from, to) in [(these, those), (those, these)] {
            self.faults.push(self.run.begin(Fault::Net(Rule::OneWay(from.to_vec(), to.to_vec())))?);
        }
        Ok(())
    }

    fn pass(&mut self, ticks: u32) -> Result<(), Failure> {
        (0..UPDATES_PER_TICK * ticks).try_for_each(|_| self.update())
    }

    /// Lets a part of a tick pass, and updates the pools.
    fn update(&mut self) -> Result<(), Failure> {
        self.run.run_for(self.tick() / Nanos::from(UPDATES_PER_TICK))?;
        let unfounded = self.rules.update(&self.run.world);
        self.violate("evidence", unfounded);
        Ok(())
    }

    fn newest_epoch(&self) -> Option<Epoch> {
        self.hosts.iter().filter_map(|&host| self.run.world.view(host)).map(|it| it.epoch).max()
    }

    fn tick(&self) -> Nanos {
        self.run.world.interval().max(100 * MS)
    }

    fn set(&mut self, host: usize, key: &str, value: &str) {
        self.run.world.command(host, |node, now| node.set_metadata(now, key, value).is_ok());
        // For its next start.
        self.run.world.hosts[host].metadata.set(key, value).expect("it fits");
    }

    /// Whether these hosts have a majority of the voters.
    fn decides_alone(&self, hosts: &[usize]) -> bool {
        let world = &self.run.world;
        let is_theirs = |disk: &_| hosts.iter().any(|&host| world.hosts[host].disk == *disk);
        world.view(hosts[0]).is_some_and(|view| view.voter_config.majority(is_theirs))
    }
}
