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

mod review;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use super::ramp::Ramp;
use super::rule::Assessment;
use super::sources::{ANSWER_INTERVALS, Sources};
use crate::core::context::Context;
use crate::core::failure_detection::reachability::FRESH_INTERVALS;
use crate::core::membership::slot::Slot;
use crate::core::types::identity::{Incarnation, Key, NodeId};
use crate::core::types::suspicion_level::LevelSource;
use crate::core::types::view::{Cause, View};

/// The voters may be about to evict a member that returns after so many intervals. With fewer, that
/// would also apply to members that the default pools still hold.
const LONG_ABSENCE_INTERVALS: u32 = 6;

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
    /// When the last batch of datagrams ended. A program may have read the levels then.
    batch_ended_at: Option<Duration>,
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
            if self.awaited.get(&key) >= Some(&LONG_ABSENCE_INTERVALS) {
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

    /// Notes that the datagrams of this moment have all been read, because timers come after them.
    pub(crate) fn end_batch(&mut self, now: Duration) {
        self.batch_ended_at = Some(now);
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
