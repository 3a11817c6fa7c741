//! Remembers which members are in doubt, and which are dead. A healthy cluster has no records.
//!
//! ```text
//!            the rule finds        nothing speaks        no reply to probes
//!              it missing        against it any more      for 8 intervals
//!   Watched ──────────────► Missing ──────────────► Cleared ──────────────► Unconfirmed
//!      ▲                     │   ▲                   │   │                       │
//!      │                     │   └── missing again ──┘   │ it could not          │
//!      │                     │                           │ be probed             │
//!      └─────────────────────┴───────────────────────────┴───────────────────────┘
//!                     from any phase: it replies, or is no longer a member
//! ```
//!
//! A suspicion also ends when its observer fails or gets other neighbours. That is why a missing
//! member against which nothing speaks any more is only *cleared*, and has to pass a check before
//! its level falls. A verdict ends every phase, and moves the member to the table of the dead.
//!
//! `doubt` defines the phases, `transitions` decides the changes that follow from the rule, and
//! `review` applies them. This file takes the inputs, of which a reply and a verdict cause
//! transitions too.

mod doubt;
mod review;
mod transitions;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

pub(super) use self::doubt::Absence;
use self::doubt::{Doubt, Phase, Timers};
use super::evidence::EvidenceReader;
use super::rule::Assessment;
use crate::core::context::Context;
use crate::core::failure_detection::reachability::FRESH_INTERVALS;
use crate::core::membership::slot::Slot;
use crate::core::types::identity::{Incarnation, Key};
use crate::core::types::view::{Cause, View};

#[derive(Debug, Clone, Default)]
pub(crate) struct HealthRecord {
    doubts: BTreeMap<Key, Doubt>,
    /// The members in `doubts` whose timers may be running. With this index, the timers of
    /// thousands of unreachable members cost nothing.
    timed: BTreeSet<Key>,
    /// The members in `doubts` that have an absence. Each tick scans them, and with this index it
    /// need not read their records.
    absent: BTreeSet<Key>,
    /// The dead need no periodic work. There is at most one for each tombstone.
    pub(super) dead: BTreeMap<Key, Absence>,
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
    /// Whether this record has made a member routable or the opposite, or has ended an absence.
    has_changed_routing: bool,
}

/// Queries.
impl HealthRecord {
    pub(crate) fn new(cx: &Context) -> Self {
        Self { joins_until: cx.now.boot + cx.config.seed_retry_max, ..Self::default() }
    }

    pub(crate) fn assess(&self, reader: &EvidenceReader<'_>, key: Key, slot: &Slot) -> Assessment {
        let history = self.doubts.get(&key).map(Doubt::history).unwrap_or_default();
        reader.evidence(key, slot, history).assess()
    }

    /// Whether a member is in any phase but the first.
    pub(crate) fn is_missing(&self, key: Key) -> bool {
        self.absence(key).is_some()
    }

    /// Whether an absent member is no longer suspected, but has not been heard either. In a large
    /// cluster such a member is not probed, so no reply is awaited.
    pub(crate) fn awaits_reply(
        &self,
        reader: &EvidenceReader<'_>,
        key: Key,
        found: Assessment,
    ) -> bool {
        !found.is_missing && self.is_missing(key) && !reader.known.is_large_cluster()
    }

    pub(super) fn absence(&self, key: Key) -> Option<&Absence> {
        self.doubts.get(&key)?.phase.absence()
    }

    /// The absences of the members that are not dead, in the order of their keys.
    pub(super) fn absences(&self) -> impl Iterator<Item = (Key, &Absence)> {
        self.doubts.iter().filter_map(|(&key, doubt)| Some((key, doubt.phase.absence()?)))
    }

    pub(super) fn has_recent_reply(&self, key: Key) -> bool {
        self.doubts.get(&key).is_some_and(|doubt| doubt.timers.recent_reply_at.is_some())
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

/// Inputs.
impl HealthRecord {
    /// Notes a member's reply to a probe of any purpose.
    pub(crate) fn on_reply(&mut self, cx: &Context, key: Key, is_relayed: bool) {
        if mutant!(IgnoresReplies) {
            return;
        }
        self.timers_mut(key).recent_reply_at = Some(cx.now.boot);
        if is_relayed {
            self.on_indirect_reply(cx, key, 1);
        }
        self.end_absence(key);
    }

    /// Notes a relayed reply, or a new record of a partially connected member. That stands for its
    /// answers to the few nodes that reach it. Its interval may be `slowness` times this node's.
    pub(crate) fn on_indirect_reply(&mut self, cx: &Context, key: Key, slowness: u32) {
        let valid_for = FRESH_INTERVALS as u32 * (slowness * cx.config.interval);
        self.timers_mut(key).relayed_until = Some(cx.now.boot + valid_for);
        self.end_absence(key);
    }

    /// Notes that a peer has acknowledged the heartbeat that was `sent` then.
    pub(crate) fn on_acknowledged(&mut self, key: Key, sent: Duration) {
        if self.absence(key).is_some_and(|absence| absence.since <= sent) {
            self.end_absence(key);
        }
    }

    /// Notes that a member has been added to the list.
    pub(crate) fn on_joined(&mut self, key: Key, incarnation: Incarnation) {
        if self.dead.get(&key).is_some_and(|dead| dead.incarnation < incarnation) {
            self.dead.remove(&key);
        }
        let Some(Doubt { phase, timers }) = self.doubts.get_mut(&key) else { return };
        *timers = Timers { just_returned_for: timers.just_returned_for, ..Timers::default() };
        match phase.absence_mut() {
            Some(absence) if absence.incarnation >= incarnation => absence.inherited_at = None,
            _ => _ = self.take_absence(key),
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
    pub(crate) fn on_view(&mut self, reader: &EvidenceReader<'_>, view: &Arc<View>) {
        // A new incarnation without a disk may get an older view first.
        if !view.is_new_since(view.epoch, self.view.as_deref()) {
            return;
        }
        let before = self.view.replace(view.clone());
        let (cx, clock) = (reader.cx, self.clock(reader.cx.now.boot));
        self.dead.retain(|_, dead| {
            view.tombstones
                .get(&dead.id)
                .is_some_and(|tombstone| tombstone.incarnation == dead.incarnation)
        });
        for (id, tombstone) in view.tombstones.iter() {
            if !view.is_new_since(tombstone.epoch, before.as_deref()) {
                continue;
            }
            let key = id.key();
            let listed = reader.known.membership.identity(key).map(|known| known.incarnation);
            let newest = listed.max(self.absence(key).map(|absence| absence.incarnation));
            if key == cx.key || newest > Some(tombstone.incarnation) {
                continue;
            }
            let earlier = self.take_absence(key).filter(|_| !mutant!(RestartsRamp));
            if tombstone.cause == Cause::Dead && !mutant!(IgnoresDeaths) {
                let new = Absence::new(cx, id.clone(), tombstone.incarnation, clock);
                let mut dead = match earlier {
                    Some(Absence { ramp, since, .. }) => Absence { ramp, since, ..new },
                    None => Absence { is_witnessed: listed.is_some(), ..new },
                };
                dead.ramp.set_held(mutant!(StopsRamp), clock, cx.config.interval);
                self.dead.entry(key).or_insert(dead);
            }
        }
    }

    /// Notes a change of the evidence that the node's revision does not show.
    pub(crate) fn note_change(&mut self) {
        self.updated_at = None;
        self.ticked_at = None;
    }

    /// Notes that a batch of inputs has ended, because timers run or the driver takes the events. A
    /// program may read the levels then.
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
        for absence in self.doubts.values_mut().filter_map(|doubt| doubt.phase.absence_mut()) {
            absence.inherited_at.get_or_insert(now);
        }
    }
}

/// Changes of a member's record. These keep the indexes `timed` and `absent` up to date. The next
/// tick deletes a record that has neither an absence nor a running timer.
impl HealthRecord {
    fn timers_mut(&mut self, key: Key) -> &mut Timers {
        self.timed.insert(key);
        &mut self.doubts.entry(key).or_default().timers
    }

    /// `Watched` → `Missing`.
    fn insert_absence(&mut self, key: Key, absence: Absence) {
        self.doubts.entry(key).or_default().phase = Phase::Missing(absence);
        self.absent.insert(key);
    }

    /// Any phase → `Watched`. If this node still suspects the member, the next update finds it
    /// missing again.
    fn end_absence(&mut self, key: Key) {
        let Some(doubt) = self.doubts.get_mut(&key) else { return };
        if matches!(doubt.end_absence(), Phase::Watched) {
            return;
        }
        self.has_changed_routing = true;
        self.timed.insert(key);
        self.absent.remove(&key);
        self.note_change();
    }

    /// The same for an incarnation that has ended, and so has not returned.
    fn take_absence(&mut self, key: Key) -> Option<Absence> {
        let phase = std::mem::take(&mut self.doubts.get_mut(&key)?.phase);
        self.timed.insert(key);
        self.absent.remove(&key);
        phase.absence().cloned()
    }
}
