//! The checkers of suspicion levels, and of the trust that a node reports.
//!
//! | rule | says |
//! | --- | --- |
//! | accrues | The level of a crashed member does not fall from the threshold on, and rises in time. |
//! | agrees | It is at the threshold if the node's other answers say that the member has failed. |
//! | lowered | It is below the threshold for a member that is heard, or that only one accuses. |
//! | trust | No trust in an unreachable member is reported. |

use std::collections::{BTreeMap, BTreeSet};

use gossip::member::{BootId, LevelSource};
use gossip::wire::InstanceId;
use gossip::{Event, Member, Opinion, SuspicionLevel, Verdict};

use super::check::Check;
use crate::bugs::LevelBug;
use crate::host::Host;
use crate::world::World;
use crate::{Nanos, SECOND};

/// The default, which all scenarios use.
pub const THRESHOLD: f64 = 5.0;
/// For how many intervals a node may go on believing that it hears a member, in an overload.
const HEARD_INTERVALS: Nanos = 60;
/// The intervals after the last fault or rejoin in which all levels must be low again.
const RECOVERY_INTERVALS: Nanos = 100;

/// With more members in doubt, accusations may raise a level an interval late.
const DOUBTED_AT_ONCE_MAX: usize = 64;

/// The level that the application on `host` reads for `target`.
pub fn level(world: &World, host: usize, target: usize) -> Option<SuspicionLevel> {
    let (node, id) = (world.hosts[host].node.as_ref()?, &world.hosts[target].id);
    let mut level = node.suspicion_level(id, world.hosts[host].now(world.now).boot)?;
    let accusers = || node.member(id).map_or(0, |member| member.accusers);
    level.value = match world.mutants.levels {
        Some(LevelBug::EndsWithDetector) if level.source == LevelSource::Extrapolated => THRESHOLD,
        Some(LevelBug::StopsRising) => level.value.min(7.0),
        Some(LevelBug::IgnoresVerdicts) if node.member(id).is_none() => 0.0,
        Some(LevelBug::BelievesOneObserver) if accusers() == 1 => level.value.max(THRESHOLD),
        _ => level.value,
    };
    Some(level)
}

#[derive(Debug, Clone, Default)]
pub struct Levels(BTreeMap<usize, Reader>);

/// What one process has read.
#[derive(Debug, Clone, Default)]
struct Reader {
    process: Option<BootId>,
    /// Its instance, and how often its host had started a node by then.
    start: Option<(InstanceId, u64)>,
    revision: u64,
    read_at: Nanos,
    /// The levels that were at the threshold, by host.
    high: BTreeMap<usize, SuspicionLevel>,
    /// The instance of each host that it has last listed.
    instances: BTreeMap<usize, InstanceId>,
    /// The hosts that were running when their level last reached the threshold.
    mistaken: BTreeSet<usize>,
    /// Since when each host has had two accusers.
    accused_since: BTreeMap<usize, Nanos>,
    /// Whether it has read any. The node of an earlier release has no levels.
    has_levels: bool,
}

impl Check for Levels {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let Some(node) = world.hosts[host]
            .node
            .as_ref()
            .filter(|node| !node.is_stopped() && !world.hosts[host].leaving)
        else {
            return Ok(());
        };
        let (reader, process) = (self.0.entry(host).or_default(), Some(node.identity().boot));
        let (instance, starts) = (node.identity().instance_id(), world.hosts[host].starts);
        let has_taken_over = reader.start.is_some_and(|it| it.0 == instance && it.1 != starts);
        if reader.process != process || has_taken_over {
            *reader = Reader { process, ..Reader::default() };
        }
        reader.start = Some((instance, starts));
        if let Some(id) = world.hosts[host].suspicions.false_trust().filter(|_| reader.has_levels) {
            return Err(format!("trust: n{host} has reported trust in {id}, which is unreachable"));
        }
        if reader.revision == node.revision() && world.now < reader.read_at + world.interval() {
            return Ok(());
        }
        for target in (0..world.hosts.len()).filter(|&target| target != host) {
            let id = &world.hosts[target].id;
            let (member, verdict) = (node.member(id), node.verdict(id));
            let level = level(world, host, target);
            reader.has_levels |= level.is_some();
            if let Some(member) = &member {
                reader.instances.insert(target, member.record.identity.instance_id());
            }
            if member.as_ref().is_some_and(|member| member.accusers >= 2) {
                reader.accused_since.entry(target).or_insert(world.now);
            } else {
                reader.accused_since.remove(&target);
            }
            let last_sign =
                reader.instances.get(&target).map_or(0, |&of| world.last_sign(host, of));
            let reading = Reading { world, host, target, member, verdict, level, last_sign };
            reading.check(reader).map_err(|rule| {
                let (before, member) = (reader.high.get(&target), &reading.member);
                format!("{rule}: n{host} reads {level:?} for {id}, after {before:?}; {member:?}")
            })?;
            if world.hosts[target].node.is_some() {
                reader.mistaken.insert(target);
            } else if !reader.high.contains_key(&target) {
                reader.mistaken.remove(&target);
            }
            match level.filter(|level| level.value >= THRESHOLD) {
                Some(level) => reader.high.insert(target, level),
                None => reader.high.remove(&target),
            };
        }
        reader.revision = node.revision();
        reader.read_at = world.now;
        Ok(())
    }
}

/// What one node says about one host.
struct Reading<'a> {
    world: &'a World,
    host: usize,
    target: usize,
    member: Option<Member>,
    verdict: Verdict,
    level: Option<SuspicionLevel>,
    last_sign: Nanos,
}

impl Reading<'_> {
    fn check(&self, reader: &Reader) -> Result<(), &'static str> {
        let before = reader.high.get(&self.target);
        let Some(level) = self.level else {
            let was_dead_one = |before: &SuspicionLevel| {
                let view = self.world.view(self.host);
                let id = &self.world.hosts[self.target].id;
                view.is_some_and(|view| view.is_gone(id, before.incarnation))
            };
            let is_dead =
                matches!(self.verdict, Verdict::Dead { .. }) && before.is_some_and(was_dead_one);
            return ensure(
                !reader.has_levels || (self.member.is_none() && !is_dead),
                "accrues: there is no level",
            );
        };
        ensure(level.value.is_finite() && level.value >= 0.0, "accrues: the level is invalid")?;
        if level.value < THRESHOLD {
            ensure(!self.has_failed(reader), "agrees: the level is low")?;
        } else {
            ensure(!self.is_heard(), "lowered: the member is heard")?;
            ensure(!self.has_recovered(), "lowered: all faults are long over")?;
        }
        let before = before.filter(|before| before.incarnation == level.incarnation);
        let falls = before.is_some_and(|before| level.value < before.value);
        // A false suspicion may be cleared between a crash and the news of it.
        let is_cleared = reader.mistaken.contains(&self.target)
            && self.member.as_ref().is_some_and(|it| it.opinion.is_none() && it.accusers < 2);
        ensure(
            !falls || is_cleared || !self.is_gone_since(reader.read_at),
            "accrues: the level falls",
        )
    }

    /// Whether the target has crashed, and this node has had no sign of it since then.
    fn is_gone_since(&self, time: Nanos) -> bool {
        self.world.hosts[self.target].node.is_none() && self.last_sign < time
    }

    fn has_failed(&self, reader: &Reader) -> bool {
        let Some(member) = &self.member else { return true };
        let (world, id) = (self.world, &member.record.identity.id);
        let host = &world.hosts[self.host];
        let own_opinion = || {
            member.opinion.filter(|opinion| *opinion != Opinion::Trust)?;
            let opinions = host.node.as_ref()?.suspicion(id, host.now(world.now).boot);
            Some(opinions.iter().find(|it| it.observer == host.id)?.opinion)
        };
        let suspects = member.link.is_some() && own_opinion() == Some(Opinion::Suspect);
        let is_due = |&since: &Nanos| {
            world.hosts.len() <= DOUBTED_AT_ONCE_MAX
                || world.awake_since(self.host, since) > world.interval()
        };
        let is_accused = reader.accused_since.get(&self.target).is_some_and(is_due)
            || matches!(self.verdict, Verdict::Suspended { .. })
            || host.suspicions.is_unreachable(id);
        // A neighbour counts as heard while it is trusted, and probes take their time.
        let since = self.last_sign.max(world.hosts[self.target].started);
        let silence = world.awake_since(self.host, since);
        let is_unheard = silence > HEARD_INTERVALS * world.interval() + 5 * SECOND
            && member.opinion != Some(Opinion::Trust);
        // An evicted node takes the replies of a later incarnation for those of the one it knows.
        suspects || (is_accused && is_unheard && has_rejoined(host))
    }

    /// Whether the target is a trusted neighbour whose heartbeat has just been read. A dead
    /// incarnation stays high, also on a node that has rejoined without its view.
    fn is_heard(&self) -> bool {
        let is_dead = |member: &Member| {
            let identity = &member.record.identity;
            let mut views = (0..self.world.hosts.len()).filter_map(|host| self.world.view(host));
            views.any(|view| view.is_gone(&identity.id, identity.incarnation))
        };
        self.member.as_ref().is_some_and(|it| it.opinion == Some(Opinion::Trust) && !is_dead(it))
            && self.runs()
            && self.world.hosts[self.host].inbox.is_empty()
            && self.world.now < self.world.heard(self.host, self.target) + self.world.interval()
    }

    fn has_recovered(&self) -> bool {
        let world = self.world;
        // Rule L2 sees to it that a suspension ends.
        self.runs()
            && !matches!(self.verdict, Verdict::Suspended { .. })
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

fn has_rejoined(host: &Host) -> bool {
    !host.paused && host.node.as_ref().is_none_or(|node| node.must_rejoin().is_none())
}

fn ensure(holds: bool, rule: &'static str) -> Result<(), &'static str> {
    if holds { Ok(()) } else { Err(rule) }
}
