//! The rules for one level: what one node says about one host at one moment.

use gossip::core::Node;
use gossip::member::Health;
use gossip::wire::InstanceId;
use gossip::{Incarnation, Member, Opinion, Status, SuspicionLevel, Verdict};

use super::disturbances::{Disturbances, UNSTEADY_INTERVALS};
use crate::Nanos;
use crate::answers::LastAnswers;
use crate::deadlines::Deadlines;
use crate::world::World;

/// The default, which all scenarios use.
pub const THRESHOLD: f64 = 5.0;
/// For how long level and work may disagree.
const AGREEMENT_INTERVALS: Nanos = 10;
/// For how long a member's last reply counts, if it is probed only once in a while.
const RARE_REPLY_INTERVALS: Nanos = 30;
const SLOW_INTERVALS: Nanos = 30;

/// A process that reads levels. Times are on the world's clock.
#[derive(Debug, Clone, Default)]
pub(super) struct Reader {
    /// How often its host had started a node, and the number of its process at the last reading.
    pub(super) starts: u64,
    pub(super) process: Option<u64>,
    pub(super) revision: u64,
    pub(super) read_at: Nanos,
    /// When it was last paused or short of CPU time.
    pub(super) held_up_at: Nanos,
}

/// What a process has read for one incarnation.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct History {
    incarnation: Option<Incarnation>,
    instance: Option<InstanceId>,
    /// The last level, if that was at the threshold.
    pub(super) high: Option<f64>,
    /// When the level was last below the threshold, and the same on the reader's clock.
    low_at: Option<(Nanos, Nanos)>,
    absent_since: Option<Nanos>,
    listed_since: Option<Nanos>,
    /// The version of the member's record, if it was listed.
    version: Option<u64>,
    /// When it last announced that it is partially connected.
    announced_at: Nanos,
    /// Since when the level has disagreed with the member's work.
    too_low_since: Option<Nanos>,
    too_high_since: Option<Nanos>,
}

pub(super) struct Reading<'a> {
    pub(super) world: &'a World,
    pub(super) disturbances: &'a Disturbances,
    pub(super) host: usize,
    pub(super) node: &'a Node,
    pub(super) reader: &'a Reader,
    /// Whether the node trusts any neighbour. Otherwise it may be cut off.
    pub(super) trusts_any: bool,
    pub(super) target: usize,
    pub(super) member: Option<&'a Member>,
    /// `None` if all members take work, and in a mixed cluster.
    pub(super) health: Option<Health>,
}

type Outcome = Result<(), &'static str>;

impl Reading<'_> {
    pub(super) fn check(
        &self,
        level: Option<SuspicionLevel>,
        history: &mut History,
        deadlines: &mut Deadlines,
    ) -> Outcome {
        let Some(level) = level else {
            let was_high = std::mem::take(history).high.is_some();
            let is_dead = was_high && self.is_called_dead();
            return ensure(self.member.is_none() && !is_dead, "accrues: there is no level");
        };
        ensure(level.value.is_finite() && level.value >= 0.0, "accrues: the level is invalid")?;
        let own = &self.world.hosts[self.host];
        let is_first = self.reader.process != Some(own.starts - own.rejoins);
        ensure(self.member.is_some() || !is_first, "start: it has not joined")?;
        if history.incarnation != Some(level.incarnation) {
            *history = History { incarnation: Some(level.incarnation), ..History::default() };
        }
        self.follow_member(level, history);
        self.check_outputs(level, history)?;
        self.check_course(level, history)?;
        self.check_work(level, history, deadlines)
    }

    fn follow_member(&self, level: SuspicionLevel, history: &mut History) {
        let record = self.member.map(|member| &member.record);
        history.instance = record.map(|it| it.identity.instance_id()).or(history.instance);
        let version = record.map(|it| it.version.get());
        if std::mem::replace(&mut history.version, version) != version && self.is_partial() {
            history.announced_at = self.world.now;
        }
        since(&mut history.listed_since, self.member.is_some(), self.world.now);
        since(&mut history.absent_since, !self.runs(level) || !self.has_path(), self.world.now);
    }

    /// The rules *agrees* and *replies*.
    fn check_outputs(&self, level: SuspicionLevel, history: &History) -> Outcome {
        if level.value < THRESHOLD {
            ensure(self.member.is_some() && !self.is_called_dead(), "agrees: the member is dead")?;
            return ensure(!self.is_called_suspected(), "agrees: the member is suspected");
        }
        // A node keeps no replies of strangers.
        let is_listed = history.listed_since.is_some_and(|at| at < self.world.now);
        let is_cleared = self.member.is_some_and(|it| it.opinion != Some(Opinion::Suspect));
        let replies = self.answers(history).reply == self.world.now && is_listed && is_cleared;
        ensure(!replies || self.is_dead(level), "replies: the level stays high")
    }

    /// The rules *accrues* and *slow*.
    fn check_course(&self, level: SuspicionLevel, history: &mut History) -> Outcome {
        if history.high.is_some_and(|before| level.value < before) {
            ensure(self.may_fall(level, history), "accrues: the level falls")?;
        }
        let (is_high, boot) = (level.value >= THRESHOLD, self.boot());
        history.high = is_high.then_some(level.value);
        history.low_at = if is_high { history.low_at } else { Some((self.world.now, boot)) };
        let Some((low_at, low_boot)) = history.low_at else { return Ok(()) };
        let is_slow = boot >= low_boot + SLOW_INTERVALS * self.world.interval();
        let is_early = level.value > THRESHOLD + 3.0 && !is_slow;
        ensure(!is_early || self.heard_at() > low_at, "slow: it hears nobody")
    }

    /// The rules *raised* and *lowered*.
    fn check_work(
        &self,
        level: SuspicionLevel,
        history: &mut History,
        deadlines: &mut Deadlines,
    ) -> Outcome {
        let (now, interval) = (self.world.now, self.world.interval());
        // A node that has been held up, or that may be cut off, needs longer for everything.
        let can_judge = self.trusts_any
            && self.reader.held_up_at < now
            && now < self.heard_at() + AGREEMENT_INTERVALS * interval;
        let member = self.member.filter(|it| can_judge && it.record.status == Status::Running);
        // Whether a partially connected member gets work is for each pool to decide.
        let takes_work = member.map(|it| it.takes_work() && !self.is_partial());
        let is_high = level.value >= THRESHOLD;
        let deadline = (AGREEMENT_INTERVALS + 1) * interval;

        let is_too_low = !is_high && history.absent_since.is_some() && takes_work == Some(false);
        let too_low = since(&mut history.too_low_since, is_too_low, now);
        let too_low = too_low.min(now.saturating_sub(self.responsive_until(history)));
        ensure(!deadlines.is_fatal("raised", too_low, deadline), "raised: the member is absent")?;

        let is_too_high =
            is_high && takes_work == Some(true) && self.runs(level) && !self.is_dead(level);
        let too_high = since(&mut history.too_high_since, is_too_high, now);
        ensure(!deadlines.is_fatal("lowered", too_high, deadline), "lowered: the member takes work")
    }

    /// When the second begins in which the level of an absent member has to rise, at the earliest.
    fn responsive_until(&self, history: &History) -> Nanos {
        let replied_at = self.answers(history).reply.max(history.announced_at);
        let is_probed_rarely = self.is_partial()
            || matches!(self.health, None | Some(Health::Suspended | Health::Partitioned));
        let longer = if is_probed_rarely { RARE_REPLY_INTERVALS - AGREEMENT_INTERVALS } else { 0 };
        replied_at + longer * self.world.interval()
    }

    fn may_fall(&self, level: SuspicionLevel, history: &History) -> bool {
        let (now, answers) = (self.world.now, self.answers(history));
        let low_at = history.low_at.map_or(0, |(at, _)| at);
        // Heartbeats alone bring a member back to work, and one that runs may say why it has none.
        let is_heard = match (self.runs(level), self.member) {
            (true, Some(member)) => member.takes_work() || self.is_partial(),
            _ => answers.heartbeat > low_at,
        };
        let is_pausing = self.member.is_some_and(|it| it.record.status != Status::Running);
        history.absent_since.is_none()
            || answers.reply > low_at
            || is_heard
            || is_pausing
            || now < self.reader.held_up_at + UNSTEADY_INTERVALS * self.world.interval()
            || self.disturbances.concern(self.host, self.target, now)
    }

    /// A suspension hides the health that the node's own suspicion would give.
    fn is_called_suspected(&self) -> bool {
        let suspects = self.member.is_some_and(|it| it.opinion == Some(Opinion::Suspect));
        suspects && matches!(self.health, Some(Health::Suspected | Health::Suspended))
    }

    fn is_called_dead(&self) -> bool {
        matches!(self.node.verdict(&self.world.hosts[self.target].id), Verdict::Dead { .. })
    }

    /// A dead incarnation stays high, also on a node that has rejoined without its view.
    fn is_dead(&self, level: SuspicionLevel) -> bool {
        let id = &self.world.hosts[self.target].id;
        let mut views = (0..self.world.hosts.len()).filter_map(|host| self.world.view(host));
        views.any(|view| view.has_tombstone(id, level.incarnation))
    }

    fn is_partial(&self) -> bool {
        self.member.is_some_and(|it| it.record.metadata.is_partially_connected())
    }

    fn runs(&self, level: SuspicionLevel) -> bool {
        self.world.hosts[self.target].runs_incarnation(level.incarnation)
    }

    fn has_path(&self) -> bool {
        let (network, hosts) = (&self.world.network, &self.world.hosts);
        let relays = |relay: usize| {
            hosts[relay].is_up()
                && network.connects(self.host, relay)
                && network.connects(relay, self.target)
        };
        network.connects(self.host, self.target) || (0..hosts.len()).any(relays)
    }

    fn answers(&self, history: &History) -> LastAnswers {
        let answers = &self.world.observers.answers;
        history.instance.map(|of| answers.last(self.host, of)).unwrap_or_default()
    }

    /// When the node last read a heartbeat of any member.
    fn heard_at(&self) -> Nanos {
        self.world.observers.answers.last_heartbeat(self.host)
    }

    fn boot(&self) -> Nanos {
        self.world.hosts[self.host].now(self.world.now).boot.as_nanos() as Nanos
    }
}

/// Notes whether a condition holds now, and returns for how long it has.
fn since(start: &mut Option<Nanos>, holds: bool, now: Nanos) -> Nanos {
    *start = holds.then(|| start.unwrap_or(now));
    start.map_or(0, |start| now - start)
}

fn ensure(holds: bool, rule: &'static str) -> Outcome {
    if holds { Ok(()) } else { Err(rule) }
}
