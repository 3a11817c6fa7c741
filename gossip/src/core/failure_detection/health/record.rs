//! Who has answered lately, and who is missing or dead. A healthy cluster has no entries.
//!
//! ```text
//!           the rule finds it missing               a verdict
//! no entry ──────────────────────────► missing ───────────────► dead
//!     ▲                                   │
//!     └─────────── it answers ────────────┘
//! ```
//!
//! A doubt also ends when its observer fails or gets other neighbours. So a missing member against
//! which nothing speaks any more is *cleared*: it takes work, but is checked before its level falls.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use super::ramp::Ramp;
use super::rule::Assessment;
use super::sorted_keys::SortedKeys;
use super::sources::{ANSWER_INTERVALS, Sources};
use crate::core::context::Context;
use crate::core::failure_detection::reachability::FRESH_INTERVALS;
use crate::core::membership::slot::Slot;
use crate::core::types::health::Health;
use crate::core::types::identity::{Incarnation, Key, NodeId};
use crate::core::types::suspicion_level::LevelSource;
use crate::core::types::view::{Cause, View};

#[derive(Debug, Clone, Default)]
pub(crate) struct HealthRecord {
    /// When each member last replied, while that counts. Acknowledgements are read from the peers.
    answers: BTreeMap<Key, Duration>,
    /// Until when each member's last answer through other nodes counts.
    indirect_answers: BTreeMap<Key, Duration>,
    /// For how many intervals each member has not been healthy.
    awaited: BTreeMap<Key, u32>,
    /// For how many more intervals each member counts as having only just returned.
    returned: BTreeMap<Key, u32>,
    pub(super) missing: BTreeMap<Key, Entry>,
    /// These are apart, as they need no periodic work. There is at most one for each tombstone.
    pub(super) dead: BTreeMap<Key, Entry>,
    /// The members that the next update has to review in any case.
    newly_unreachable: Vec<Key>,
    /// Those that have gone missing in the present batch of inputs, which all have the same time.
    newly_missing: Vec<Key>,
    /// The view that `dead` follows.
    view: Option<Arc<View>>,
    /// Until when this process waits for the member list. Zero once it has that.
    joins_until: Duration,
    /// The sum of the local pauses, which the ramps leave out.
    paused: Duration,
    /// The node's revision at the last [`update`](Self::update) and the last [`tick`](Self::tick).
    /// `None` if the next has work in any case.
    updated_at: Option<u64>,
    ticked_at: Option<u64>,
    /// Whether a member's work has changed through this record.
    has_changed_work: bool,
}

#[derive(Debug, Clone)]
pub(super) struct Entry {
    pub(super) id: NodeId,
    pub(super) incarnation: Incarnation,
    pub(super) ramp: Ramp,
    pub(super) source: LevelSource,
    /// Since when it is missing. `None` for a member that was dead before this node knew it.
    pub(super) since: Option<Duration>,
    /// When this node rejoined, if only an earlier incarnation of it has listed the member.
    pub(super) inherited_at: Option<Duration>,
    /// For how many intervals it has been cleared, and whether it was probed in that time.
    cleared_for: u32,
    is_checked: bool,
}

impl Entry {
    fn new(id: NodeId, incarnation: Incarnation, ramp: Ramp, since: Option<Duration>) -> Self {
        let source = LevelSource::Extrapolated;
        Self {
            id,
            incarnation,
            ramp,
            source,
            since,
            inherited_at: None,
            cleared_for: 0,
            is_checked: false,
        }
    }

    fn has_failed_check(&self) -> bool {
        self.cleared_for >= ANSWER_INTERVALS
    }

    /// Whether it has been missing for less than `forget_after`.
    pub(super) fn is_recent(&self, cx: &Context) -> bool {
        self.since.is_some_and(|at| cx.now.boot.saturating_sub(at) < cx.config.forget_after)
    }
}

/// Queries.
impl HealthRecord {
    pub(crate) fn new(cx: &Context) -> Self {
        Self { joins_until: cx.now.boot + cx.config.seed_retry_max, ..Self::default() }
    }

    pub(crate) fn assess(&self, sources: &Sources<'_>, key: Key, slot: &Slot) -> Assessment {
        let (mut evidence, entry) = (sources.evidence(key, slot), self.missing.get(&key));
        evidence.answers |= self.has_replied(key);
        evidence.answers_indirectly = self.indirect_answers.contains_key(&key);
        evidence.has_just_returned = self.returned.contains_key(&key);
        evidence.is_overdue = self.awaited.get(&key) >= Some(&ANSWER_INTERVALS);
        evidence.was_missing =
            entry.is_some_and(|entry| self.answers.get(&key).copied() < entry.since);
        evidence.has_failed_check = entry.is_some_and(Entry::has_failed_check);
        evidence.assess()
    }

    pub(crate) fn is_missing(&self, key: Key) -> bool {
        self.missing.contains_key(&key)
    }

    pub(super) fn has_replied(&self, key: Key) -> bool {
        self.answers.contains_key(&key)
    }

    /// Whether this process has just started, and may not know yet which of the dead run again.
    pub(crate) fn is_joining(&self, now: Duration) -> bool {
        now < self.joins_until && !mutant!(BelievesOldTombstones)
    }

    /// The time on the clock of the ramps.
    pub(super) fn clock(&self, now: Duration) -> Duration {
        now.saturating_sub(self.paused)
    }
}

/// Evidence.
impl HealthRecord {
    /// Notes a member's reply to a probe of any purpose.
    pub(crate) fn on_reply(&mut self, cx: &Context, key: Key, is_relayed: bool) {
        self.answers.insert(key, cx.now.boot);
        if is_relayed {
            self.on_indirect_answer(cx, key, 1);
        }
        self.end_missing(key);
    }

    /// Notes a relayed reply, or a new record of a partially connected member. That stands for its
    /// answers to the few nodes that reach it. Its interval may be `slowness` times this node's.
    pub(crate) fn on_indirect_answer(&mut self, cx: &Context, key: Key, slowness: u32) {
        let valid_for = FRESH_INTERVALS as u32 * (slowness * cx.config.interval);
        self.indirect_answers.insert(key, cx.now.boot + valid_for);
        self.end_missing(key);
    }

    /// Notes that a peer has acknowledged the heartbeat that was `sent` then.
    pub(crate) fn on_acknowledged(&mut self, key: Key, sent: Duration) {
        if self.missing.get(&key).is_some_and(|entry| entry.since <= Some(sent)) {
            self.end_missing(key);
        }
    }

    /// Ends a member's entry. If this node still suspects it, the next update makes a new one.
    fn end_missing(&mut self, key: Key) {
        if let Some(entry) = self.missing.remove(&key) {
            self.has_changed_work |= entry.has_failed_check();
            if self.awaited.get(&key) >= Some(&(ANSWER_INTERVALS / 2)) {
                self.returned.insert(key, ANSWER_INTERVALS);
            }
            self.note_change();
        }
    }

    /// Notes that a member has been added to the list.
    pub(crate) fn on_joined(&mut self, key: Key, incarnation: Incarnation) {
        self.answers.remove(&key);
        self.awaited.remove(&key);
        self.indirect_answers.remove(&key);
        for entries in [&mut self.missing, &mut self.dead] {
            if entries.get(&key).is_some_and(|entry| entry.incarnation < incarnation) {
                entries.remove(&key);
            }
        }
        if let Some(entry) = self.missing.get_mut(&key) {
            entry.inherited_at = None;
        }
    }

    pub(crate) fn on_unreachable(&mut self, key: Key) {
        self.newly_unreachable.push(key);
        self.note_change();
    }

    /// Notes that this node has the same members as another.
    pub(crate) fn on_caught_up(&mut self) {
        self.joins_until = Duration::ZERO;
    }

    /// Follows the tombstones of a view, before their members are removed from the list.
    pub(crate) fn on_view(&mut self, sources: &Sources<'_>, view: &Arc<View>) {
        // A new incarnation without a disk may get an older view first.
        if !view.is_new_since(view.epoch, self.view.as_deref()) {
            return;
        }
        let before = self.view.replace(view.clone());
        let (cx, clock) = (sources.cx, self.clock(sources.cx.now.boot));
        self.dead.retain(|_, entry| {
            view.gone.get(&entry.id).is_some_and(|gone| gone.incarnation == entry.incarnation)
        });
        for (id, gone) in view.gone.iter() {
            if !view.is_new_since(gone.epoch, before.as_deref()) {
                continue;
            }
            let key = id.key();
            let listed = sources.known.membership.identity(key).map(|known| known.incarnation);
            let newest = listed.max(self.missing.get(&key).map(|entry| entry.incarnation));
            if key == cx.key || newest > Some(gone.incarnation) {
                continue;
            }
            let missing = self.missing.remove(&key).filter(|_| !mutant!(RestartsRamp));
            if gone.cause == Cause::Dead && !mutant!(IgnoresDeaths) {
                let (mut ramp, since) = match missing {
                    Some(entry) => (entry.ramp, entry.since),
                    None => (Ramp::new(cx.config.threshold, clock), listed.map(|_| cx.now.boot)),
                };
                ramp.set_held(mutant!(StopsRamp), clock, cx.config.interval);
                self.dead.entry(key).or_insert(Entry::new(
                    id.clone(),
                    gone.incarnation,
                    ramp,
                    since,
                ));
            }
        }
    }

    /// Notes a change of the evidence that the node's revision does not show.
    pub(crate) fn note_change(&mut self) {
        self.updated_at = None;
        self.ticked_at = None;
    }

    /// Notes that this process has not run for so long. One interval counts all the same, or the
    /// levels of a throttled node would hardly rise.
    pub(crate) fn handle_local_pause(&mut self, length: Duration, interval: Duration) {
        self.paused += length.saturating_sub(interval);
    }

    /// Continues the record of this node's previous incarnation. No node tells the new one of
    /// unreachable members.
    pub(crate) fn inherit(&mut self, previous: Self, now: Duration) {
        *self = Self { updated_at: None, ticked_at: None, ..previous };
        for entry in self.missing.values_mut() {
            entry.inherited_at.get_or_insert(now);
        }
    }
}

/// Applying the rule.
impl HealthRecord {
    /// After each input: reviews the members about which there may be new evidence. Returns whether
    /// the work of any has changed through this record.
    pub(crate) fn update(&mut self, sources: &Sources<'_>) -> bool {
        let revision = Some(sources.cx.revision());
        if self.updated_at != revision {
            let is_new = |entry: &Entry| entry.since == Some(sources.cx.now.boot);
            self.newly_missing.retain(|key| self.missing.get(key).is_some_and(is_new));
            // With many doubts, a review takes long, and most wait for the next tick.
            let has_few_doubts = sources.known.has_few_doubts();
            let mut keys = Vec::new();
            if has_few_doubts {
                keys.extend(sources.doubted().chain(sources.accusers().keys().copied()));
                keys.retain(|&key| !self.is_missing(key));
            }
            for peer in sources.known.detection.peers().neighbours() {
                match (peer.is_suspected(), self.is_missing(peer.key)) {
                    (true, false) => keys.push(peer.key),
                    (false, true) if has_few_doubts || self.has_replied(peer.key) => {
                        keys.push(peer.key);
                    }
                    _ => {}
                }
            }
            keys.append(&mut self.newly_unreachable);
            keys.extend(&self.newly_missing);
            for key in keys {
                self.review(sources, key);
            }
            self.updated_at = revision;
        }
        std::mem::take(&mut self.has_changed_work)
    }

    /// Makes or updates the entry of a member. Returns `None` unless it is another listed one.
    fn review(&mut self, sources: &Sources<'_>, key: Key) -> Option<Assessment> {
        let (cx, clock) = (sources.cx, self.clock(sources.cx.now.boot));
        let slot = sources.known.members().listed(key).filter(|_| key != cx.key)?;
        let assessment = self.assess(sources, key, slot);
        if assessment.is_missing && !self.is_missing(key) {
            let (id, ramp) =
                (slot.record.identity.id.clone(), Ramp::new(cx.config.threshold, clock));
            self.missing.insert(key, Entry::new(id, slot.incarnation(), ramp, Some(cx.now.boot)));
            if sources.known.has_few_doubts() && assessment.health != Health::Unreachable {
                self.newly_missing.push(key);
            }
        }
        let Some(entry) = self.missing.get_mut(&key) else { return Some(assessment) };
        let peer = sources.known.detection.neighbour(key);
        let suspect = peer.filter(|peer| peer.is_suspected() && peer.is_heard());
        entry.source = match assessment.health {
            Health::Accused | Health::Suspended if suspect.is_none() => LevelSource::Reports,
            _ => LevelSource::Extrapolated,
        };
        let is_held = sources.tolerates_pause(key);
        entry.ramp.set_held(is_held, clock, cx.config.interval);
        // φ soon outruns the ramp. It counts only if the silence cannot be this node's own fault.
        let since = entry.since.unwrap_or_default();
        if let Some(peer) = suspect.filter(|peer| peer.silence.paused_until().is_none())
            && (sources.known.detection.has_stayed_in_touch(since) || mutant!(HeedsPhiWhileCutOff))
        {
            entry.ramp.lift(peer.silence.detector.phi(cx.now.boot), clock, cx.config.interval);
        }
        // Heartbeats alone bring a neighbour back to work, even over a one-way link.
        let is_back = peer
            .is_some_and(|peer| peer.is_trusted() && peer.silence.last_contact() > since)
            || self.answers.get(&key) >= Some(&since);
        // After a local pause, an old accusation and its withdrawal are read together.
        let is_void = !assessment.is_missing && (is_back || since == cx.now.boot);
        if is_void || (is_back && entry.has_failed_check()) {
            self.end_missing(key);
        }
        Some(assessment)
    }

    /// Once an interval: reviews all members in doubt. Returns the cleared ones that are to be
    /// checked.
    pub(crate) fn tick(&mut self, sources: &Sources<'_>) -> Vec<Key> {
        let (cx, known) = (sources.cx, sources.known);
        self.answers.retain(|_, at| cx.now.boot < *at + ANSWER_INTERVALS * cx.config.interval);
        self.indirect_answers.retain(|_, until| cx.now.boot < *until);
        self.returned.retain(|&key, intervals| {
            *intervals -= 1;
            self.has_changed_work |= *intervals == 0 && known.is_suspended(key);
            *intervals > 0
        });
        let mut to_check = Vec::new();
        if self.ticked_at == Some(cx.revision()) {
            return to_check;
        }
        let keys = self.in_doubt(sources);
        self.ticked_at = keys.is_empty().then_some(cx.revision());
        self.awaited.retain(|key, _| keys.contains(key));
        for key in keys {
            let assessment = self.review(sources, key);
            if assessment.is_some_and(|it| it.health != Health::Healthy) {
                let intervals = self.awaited.entry(key).or_default();
                *intervals = intervals.saturating_add(1);
            } else {
                self.awaited.remove(&key);
            }
            let Some(entry) = self.missing.get_mut(&key) else { continue };
            match assessment {
                None if entry
                    .inherited_at
                    .is_some_and(|at| cx.now.boot.saturating_sub(at) < cx.config.forget_after) => {}
                None => self.end_missing(key),
                Some(found) if entry.has_failed_check() => {
                    to_check.extend((found.health == Health::Unconfirmed).then_some(key));
                }
                Some(found) if found.is_missing || mutant!(ChecksNoClearedMember) => {
                    entry.cleared_for = 0;
                    entry.is_checked = false;
                }
                Some(_) => {
                    entry.cleared_for += 1;
                    entry.is_checked |= sources.reachability.is_probed_in_vain(known, key);
                    self.has_changed_work |= entry.has_failed_check();
                    if entry.has_failed_check() && !entry.is_checked {
                        // This node has had no room for probes, so it believes the observers.
                        self.end_missing(key);
                    } else if !cx.budget.is_overloaded()
                        && !known.detection.local_health.is_starved()
                    {
                        to_check.push(key);
                    }
                }
            }
        }
        to_check
    }

    /// The members whose entry may have to change. There may be thousands of unreachable ones, which
    /// cost no lookup once they are missing.
    fn in_doubt(&self, sources: &Sources<'_>) -> BTreeSet<Key> {
        let mut keys = BTreeSet::from_iter(sources.doubted());
        keys.extend(sources.accusers().keys().copied().chain(sources.reachability.probed()));
        let unreachable = || sources.known.members().unreachable().keys();
        let missing = || self.missing.keys().copied();
        let mut others = SortedKeys::new(missing());
        keys.extend(unreachable().filter(|&key| !others.advance_to(key)));
        let mut others = SortedKeys::new(unreachable());
        keys.extend(missing().filter(|&key| !others.advance_to(key)));
        keys
    }
}
