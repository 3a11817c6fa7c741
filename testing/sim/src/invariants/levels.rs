//! The checkers of suspicion levels, and of the trust that a node reports. Their times are those of
//! `docs/reference/levels.md` and `docs/design/levels.md`, on the reader's clock.
//!
//! | rule | says |
//! | --- | --- |
//! | raised | The level is at the threshold for a member that is dead or suspected, or that takes no work and does not answer. |
//! | lowered | It is below the threshold for a member that takes work or answers. |
//! | accrues | From the threshold on, it falls only if the member answers or is back at work. |
//! | slow | A node that hears nobody takes 30 intervals to read 3 more than the threshold. |
//! | start | A process that has not joined gives no level from the tombstone of a member that it has never listed. |
//! | trust | No trust in an unreachable member is reported. |
//! | healthy | `takes_work` is true for every member whose health is `Healthy`, including the node itself. |

use std::collections::BTreeMap;

use gossip::core::Node;
use gossip::member::BootId;
use gossip::wire::InstanceId;
use gossip::{Event, Member, NodeId, Opinion, Status, SuspicionLevel, Verdict};

use super::check::Check;
use crate::Nanos;
use crate::answers::LastAnswers;
use crate::host::Host;
use crate::world::World;

/// The default, which all scenarios use.
pub const THRESHOLD: f64 = 5.0;
/// Their `seed_retry_max`.
const JOIN_INTERVALS: Nanos = 20;
/// For how long level and work may disagree.
const AGREEMENT_INTERVALS: Nanos = 10;
/// For how long the answer of a member counts that is probed only once in a while.
const RARE_ANSWER_INTERVALS: Nanos = 30;
const SLOW_INTERVALS: Nanos = 30;
/// The intervals after the last fault or rejoin in which all levels must be low again.
const RECOVERY_INTERVALS: Nanos = 100;

/// The level that the application on `host` reads for `target`.
pub fn level(world: &World, host: usize, target: usize) -> Option<SuspicionLevel> {
    let (node, id) = (world.hosts[host].node.as_ref()?, &world.hosts[target].id);
    node.suspicion_level(id, world.hosts[host].now(world.now).boot)
}

#[derive(Debug, Clone, Default)]
pub struct Levels(BTreeMap<usize, Reader>);

/// What one process has read.
#[derive(Debug, Clone, Default)]
struct Reader {
    process: Option<BootId>,
    /// Its instance, and how often its host had started a node by then.
    start: Option<(InstanceId, u64)>,
    started: Moment,
    /// Its last input, and its last reading.
    now: Moment,
    read: Moment,
    revision: u64,
    has_joined: bool,
    /// How often it has been woken late, and when last, on the world's clock.
    pauses: u64,
    late_at: Nanos,
    /// When it was last overloaded or late, and may have had no room for probes.
    busy_at: Option<Nanos>,
    targets: BTreeMap<usize, History>,
}

#[derive(Debug, Clone, Copy, Default)]
struct Moment {
    world: Nanos,
    boot: Nanos,
    /// The same clock, but each pause counts as at most one interval.
    awake: Nanos,
}

/// What a process has read for one host. Times are on its clock `awake`.
#[derive(Debug, Clone, Copy, Default)]
struct History {
    /// The instance that it has last listed.
    instance: Option<InstanceId>,
    /// Whether it has reported that the host joined. One batch of datagrams can bring both the
    /// member and its death, and then no reading shows it as listed.
    has_seen_join: bool,
    /// The last level, if that was at the threshold.
    high: Option<SuspicionLevel>,
    low: Option<Moment>,
    is_listed: bool,
    is_trusted: bool,
    working_since: Option<Nanos>,
    /// When the level must be at the threshold, while the member takes no work.
    due: Option<Nanos>,
    /// Its last reply, and the last through a relay.
    replied_at: Option<Nanos>,
    relayed_at: Option<Nanos>,
    /// The reading before the last at which the level fell or was low, on the world's clock.
    fell_at: Nanos,
}

impl Check for Levels {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        let own = &world.hosts[host];
        let Some(node) = own.node.as_ref().filter(|node| !node.is_stopped() && !own.leaving) else {
            return Ok(());
        };
        if !gives_levels(node) {
            return Ok(());
        }
        if let Some(id) = own.suspicions.false_trust() {
            return Err(format!("trust: n{host} has reported trust in {id}, which is unreachable"));
        }
        let reader = self.0.entry(host).or_default();
        reader.advance(world, host, node);
        // Any heartbeat may lower the level of a trusted member, without a new revision.
        if reader.revision == node.revision()
            && world.now < reader.read.world + world.interval()
            && !reader.targets.values().any(|it| it.is_trusted && it.high.is_some())
        {
            return Ok(());
        }
        let members = Vec::from_iter(world.hosts.iter().map(|target| node.member(&target.id)));
        #[cfg(feature = "lasting")]
        check_healthy(host, node, &members)?;
        let may_be_cut_off = members.iter().flatten().all(|it| it.opinion != Some(Opinion::Trust));
        for (target, member) in members.iter().enumerate().filter(|(target, _)| *target != host) {
            let before = reader.targets.get(&target).copied().unwrap_or_default();
            let instance =
                member.as_ref().map(|it| it.record.identity.instance_id()).or(before.instance);
            let answers =
                instance.map(|of| world.observers.answers.last(host, of)).unwrap_or_default();
            let (member, level) = (member.as_ref(), level(world, host, target));
            let reading = Reading {
                world,
                host,
                node,
                reader,
                may_be_cut_off,
                target,
                member,
                level,
                answers,
            };
            let id = &world.hosts[target].id;
            let has_seen_join = before.has_seen_join || events.iter().any(|it| is_join_of(it, id));
            let history = History { has_seen_join, ..reading.history(before, instance) };
            reading.check(before, history).map_err(|rule| {
                let member = member.map(|it| (it.opinion, it.accusers, it.verdict, it.link));
                let before = before.high.map(|level| level.value);
                let details = format!("after {before:?}; {member:?}; {answers:?}");
                format!("{rule}: n{host} reads {level:?} for n{target}, {details}")
            })?;
            reader.targets.insert(target, history);
        }
        reader.revision = node.revision();
        reader.read = reader.now;
        Ok(())
    }
}

/// The releases in a mixed cluster may not report a health.
#[cfg(feature = "lasting")]
fn check_healthy(host: usize, node: &Node, members: &[Option<Member>]) -> Result<(), String> {
    let health = std::cell::LazyCell::new(|| node.member_health());
    for member in members.iter().flatten().filter(|member| !member.takes_work()) {
        if health.get(&member.record.identity.id) == Some(&gossip::member::Health::Healthy) {
            return Err(format!("healthy: n{host} reports as healthy {member:?}"));
        }
    }
    Ok(())
}

#[cfg(feature = "lasting")]
fn gives_levels(_: &Node) -> bool {
    true
}

/// In a mixed cluster, the levels of releases are not checked.
#[cfg(not(feature = "lasting"))]
fn gives_levels(node: &Node) -> bool {
    node.gives_levels()
}

impl Reader {
    fn advance(&mut self, world: &World, host: usize, node: &Node) {
        let own = &world.hosts[host];
        let (process, instance) = (Some(node.identity().boot), node.identity().instance_id());
        let now = Moment {
            world: world.now,
            boot: own.now(world.now).boot.as_nanos() as Nanos,
            awake: 0,
        };
        let has_taken_over = self.start.is_some_and(|it| it.0 == instance && it.1 != own.starts);
        if self.process != process || has_taken_over {
            let started = Moment { world: own.started, ..now };
            *self = Self { process, started, now, ..Self::default() };
        }
        self.start = Some((instance, own.starts));
        let passed = now.boot.saturating_sub(self.now.boot).min(world.interval());
        self.now = Moment { awake: self.now.awake + passed, ..now };
        let heard = world.observers.answers.last_heartbeat(host);
        self.has_joined |= node.is_ready() && heard >= Some(self.started.world);
        let pauses = std::mem::replace(&mut self.pauses, node.counters().pauses);
        if pauses != self.pauses {
            self.late_at = world.now;
        }
        if node.is_overloaded() || pauses != self.pauses {
            self.busy_at = Some(self.now.awake);
        }
    }
}

/// What one node says about one host.
struct Reading<'a> {
    world: &'a World,
    host: usize,
    node: &'a Node,
    reader: &'a Reader,
    may_be_cut_off: bool,
    target: usize,
    member: Option<&'a Member>,
    level: Option<SuspicionLevel>,
    answers: LastAnswers,
}

impl Reading<'_> {
    fn history(&self, before: History, instance: Option<InstanceId>) -> History {
        let before = if before.instance == instance { before } else { History::default() };
        let (now, interval) = (self.reader.now.awake, self.world.interval());
        let high = self.level.filter(|level| level.value >= THRESHOLD);
        let low = self.level.and(if high.is_none() { Some(self.reader.now) } else { before.low });
        let is_relayed = self.is_new(self.answers.relayed) || self.is_partial();
        let relayed_at = is_relayed.then_some(now).or(before.relayed_at);
        let replied_at = self.is_new(self.answers.reply).then_some(now).or(before.replied_at);
        let fell_at = if high.is_none() || self.falls(before) {
            self.reader.read.world
        } else {
            before.fell_at
        };
        let mut history =
            History { instance, high, low, replied_at, relayed_at, fell_at, ..History::default() };
        let Some(member) = self.member else { return history };
        history.is_listed = true;
        history.is_trusted = member.opinion == Some(Opinion::Trust);
        // Late timers delay each step of a node.
        let is_starved = self.is_new(self.reader.late_at);
        if self.may_be_cut_off
            || is_starved
            || member.record.status != Status::Running
            || self.is_partial()
        {
            return history;
        }
        if member.takes_work() {
            let gaps = &self.world.observers.without_work_before_timers;
            let was_interrupted = gaps.get(&(self.host, self.target)) == Some(&self.world.now);
            history.working_since = before.working_since.filter(|_| !was_interrupted).or(Some(now));
            return history;
        }
        let rare = (RARE_ANSWER_INTERVALS + 1) * interval;
        let due = match before.due {
            Some(due) if !self.is_new(self.answers.any) => due,
            _ => now + AGREEMENT_INTERVALS * interval,
        };
        let across_partition = relayed_at.filter(|_| member.opinion == Some(Opinion::Suspect));
        let rare_answer = across_partition.max(replied_at.filter(|_| self.is_suspended()));
        History { due: Some(due).max(rare_answer.map(|at| at + rare)), ..history }
    }

    fn check(&self, before: History, history: History) -> Result<(), &'static str> {
        let (now, interval) = (self.reader.now, self.world.interval());
        let Some(level) = self.level else {
            let id = &self.world.hosts[self.target].id;
            let is_dead = matches!(self.node.verdict(id), Verdict::Dead { .. })
                && before
                    .high
                    .zip(self.world.view(self.host))
                    .is_some_and(|(before, view)| view.has_tombstone(id, before.incarnation));
            return ensure(self.member.is_none() && !is_dead, "accrues: there is no level");
        };
        ensure(level.value.is_finite() && level.value >= 0.0, "accrues: the level is invalid")?;
        let was_listed = history.instance.is_some() || history.has_seen_join;
        ensure(was_listed || !self.is_joining(), "start: it has not joined")?;
        if level.value < THRESHOLD {
            ensure(
                self.member.is_some() && (!self.is_suspected() || self.is_partial()),
                "raised: the member has failed",
            )?;
            ensure(
                history.due.is_none_or(|due| now.awake <= due),
                "raised: the member does not answer",
            )?;
        } else if self.runs() && !self.is_dead() {
            let agrees = |since| now.awake <= since + AGREEMENT_INTERVALS * interval;
            ensure(history.working_since.is_none_or(agrees), "lowered: the member takes work")?;
            // A node keeps no replies of strangers.
            let answers =
                self.answers.reply == now.world && before.is_listed && self.member.is_some();
            ensure(!answers || self.is_suspected(), "lowered: the member answers")?;
            ensure(!self.has_recovered(), "lowered: all faults are long over")?;
        }
        if let Some(low) = history.low.filter(|_| level.value > THRESHOLD + 3.0) {
            let has_heard =
                self.world.observers.answers.last_heartbeat(self.host) > Some(low.world);
            ensure(
                has_heard || now.boot >= low.boot + SLOW_INTERVALS * interval,
                "slow: it hears nobody",
            )?;
        }
        let has_answered = self.answers.any >= before.fell_at.max(1) || self.is_partial();
        ensure(
            !self.falls(before) || has_answered || self.is_back(before),
            "accrues: the level falls",
        )
    }

    fn falls(&self, before: History) -> bool {
        before.high.zip(self.level).is_some_and(|(before, level)| {
            before.incarnation == level.incarnation && level.value < before.value
        })
    }

    /// Whether something has happened since the last reading.
    fn is_new(&self, time: Nanos) -> bool {
        time > 0 && time >= self.reader.read.world
    }

    /// Whether nothing speaks against the member, and it is heard, is within reach or cannot be
    /// probed.
    fn is_back(&self, before: History) -> bool {
        let is_cleared =
            self.member.is_none_or(|it| it.takes_work() || it.record.status != Status::Running);
        let is_heard = self.answers.heartbeat > before.low.unwrap_or_default().world;
        let lately =
            self.reader.now.awake.saturating_sub(RECOVERY_INTERVALS * self.world.interval());
        // It may have been accused again within the same step.
        let at_work = &self.world.observers.at_work_between_inputs;
        let was_cleared = at_work.get(&(self.host, self.target)) == Some(&self.world.now);
        let regains_trust =
            !before.is_trusted && self.member.is_some_and(|it| it.opinion == Some(Opinion::Trust));
        let would_answer = self.runs() && self.world.network.connects(self.host, self.target);
        (is_cleared || was_cleared || regains_trust)
            && (is_heard || would_answer || self.reader.busy_at >= Some(lately))
    }

    fn is_joining(&self) -> bool {
        !self.reader.has_joined
            && self.reader.now.boot + self.world.interval()
                < self.reader.started.boot + JOIN_INTERVALS * self.world.interval()
    }

    /// Such a member shows by its records that it runs.
    fn is_partial(&self) -> bool {
        self.member.is_some_and(|it| it.record.metadata.is_partially_connected())
    }

    fn is_suspended(&self) -> bool {
        self.member.is_some_and(|it| matches!(it.verdict, Verdict::Suspended { .. }))
    }

    /// Whether this node's own suspicion takes a neighbour's work.
    fn is_suspected(&self) -> bool {
        let own = &self.world.hosts[self.host];
        let suspects = || {
            let reading =
                self.node.detector(&self.world.hosts[self.target].id, own.now(self.world.now).boot);
            reading.is_some_and(|it| it.opinion == Opinion::Suspect)
        };
        self.member.is_some_and(|it| it.link.is_some() && it.opinion == Some(Opinion::Suspect))
            && suspects()
    }

    /// A dead incarnation stays high, also on a node that has rejoined without its view.
    fn is_dead(&self) -> bool {
        let id = &self.world.hosts[self.target].id;
        let mut views = (0..self.world.hosts.len()).filter_map(|host| self.world.view(host));
        self.level.is_some_and(|level| views.any(|view| view.has_tombstone(id, level.incarnation)))
    }

    fn has_recovered(&self) -> bool {
        let world = self.world;
        // Rule L2 sees to it that a suspension ends.
        !self.is_suspended()
            && world.now > world.faults.last_disturbance + RECOVERY_INTERVALS * world.interval()
            && world.faults.active == 0
            && world.network.rules.is_empty()
            && world.hosts.iter().all(has_rejoined)
    }

    fn runs(&self) -> bool {
        let target = &self.world.hosts[self.target];
        self.level.is_some_and(|level| target.runs_incarnation(level.incarnation))
    }
}

fn is_join_of(event: &Event, member: &NodeId) -> bool {
    matches!(event, Event::Joined { id, .. } if id == member)
}

fn has_rejoined(host: &Host) -> bool {
    !host.paused && host.node.as_ref().is_none_or(|node| node.must_rejoin().is_none())
}

fn ensure(holds: bool, rule: &'static str) -> Result<(), &'static str> {
    if holds { Ok(()) } else { Err(rule) }
}
