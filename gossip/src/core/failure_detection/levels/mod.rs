//! One suspicion level for each member. It is a reading: no datagram, pool or verdict depends on it.
//!
//! ```text
//!            suspected here; or unheard, and accused,              a verdict
//!            suspended or unreachable
//! φ, or 0 ───────────────────────────────────────────► raised ───────────────► dead
//!    ▲                                                    │
//!    └──────────── heard, or cleared by its observers ────┘
//! ```
//!
//! Only a raised or dead member is at the threshold, and it has a [`Ramp`], which never falls. So
//! the level of a crashed member outlasts the detector or the opinions that have raised it. A
//! healthy member has no entry.

mod evidence;
mod ramp;
mod reading;
mod sorted_keys;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

pub(crate) use self::evidence::Evidence;
use self::ramp::Ramp;
use self::sorted_keys::SortedKeys;
use crate::core::context::Context;
use crate::core::types::identity::{Incarnation, Key, NodeId};
use crate::core::types::suspicion_level::LevelSource;
use crate::core::types::view::{Cause, View};

/// For how long a datagram from a raised member outweighs the word of others: three rounds of a
/// link test, so that a lost probe changes nothing.
const HEARD_INTERVALS: u32 = 30;
/// For how long a member that this node does not hear must seem cleared. A doubt also ends when its
/// observer fails or gets other neighbours, and the next observer needs time to publish its own.
const CLEARED_INTERVALS: u32 = 40;
/// The same while this node may have missed updates. With constant changes, that never ends.
const CLEARED_INTERVALS_MAX: u32 = 300;
/// With more doubted members, their accusers are counted once an interval instead of at each change.
const COUNTED_AT_ONCE_MAX: usize = 64;

#[derive(Debug, Clone, Default)]
pub(crate) struct Levels {
    raised: BTreeMap<Key, Entry>,
    /// These are apart, as they need no periodic work. There is at most one for each tombstone.
    dead: BTreeMap<Key, Entry>,
    /// The members that were heard while they were raised, and until when that counts.
    heard: BTreeMap<Key, Duration>,
    /// The view that `dead` follows.
    view: Option<Arc<View>>,
    /// The sum of the local pauses. All times in the entries leave it out.
    paused: Duration,
    /// The node's revision at the last [`update`](Self::update) and the last [`tick`](Self::tick).
    /// `None` if the next has work in any case.
    updated_at: Option<u64>,
    ticked_at: Option<u64>,
}

#[derive(Debug, Clone)]
struct Entry {
    id: NodeId,
    incarnation: Incarnation,
    ramp: Ramp,
    source: LevelSource,
    /// When it was raised. `None` for a member that was dead before this node knew it.
    raised_at: Option<Duration>,
    /// For how many intervals in a row it has seemed cleared.
    cleared_for: u32,
    /// Whether only an earlier incarnation of this node has listed the member.
    is_inherited: bool,
}

impl Entry {
    fn new(id: NodeId, incarnation: Incarnation, ramp: Ramp) -> Self {
        let source = LevelSource::Extrapolated;
        Self { id, incarnation, ramp, source, raised_at: None, cleared_for: 0, is_inherited: false }
    }
}

/// Raising.
impl Levels {
    /// After each input: raises the members against which there is new evidence.
    pub(crate) fn update(&mut self, evidence: Evidence<'_>) {
        let revision = Some(evidence.cx.revision());
        if self.updated_at == revision {
            return;
        }
        self.updated_at = revision;
        self.raise_overdue(evidence);
        let mut reported = Vec::from_iter(evidence.known.suspended());
        if evidence.doubted_count() <= COUNTED_AT_ONCE_MAX {
            reported.extend(evidence.accused());
        }
        for key in reported {
            self.raise_unless_heard(evidence, key, LevelSource::Reports);
        }
    }

    /// Notes a change of the evidence that the node's revision does not show.
    pub(crate) fn note_change(&mut self) {
        self.updated_at = None;
        self.ticked_at = None;
    }

    pub(crate) fn on_unreachable(&mut self, evidence: Evidence<'_>, key: Key) {
        self.raise_unless_heard(evidence, key, LevelSource::Extrapolated);
    }

    fn raise_overdue(&mut self, evidence: Evidence<'_>) {
        for peer in evidence.known.detection.peers().neighbours() {
            let is_excused = self.heard.contains_key(&peer.key) && !peer.is_suspected();
            if !is_excused && evidence.is_overdue(peer) {
                self.raise(evidence, peer.key, LevelSource::Extrapolated);
            }
        }
    }

    fn raise_unless_heard(&mut self, evidence: Evidence<'_>, key: Key, source: LevelSource) {
        if !self.raised.contains_key(&key) && !self.hears(evidence, key) {
            self.raise(evidence, key, source);
        }
    }

    fn raise(&mut self, evidence: Evidence<'_>, key: Key, source: LevelSource) {
        let (cx, now) = (evidence.cx, self.clock(evidence.cx.now.boot));
        let Some(slot) = evidence.known.members().listed(key) else { return };
        if key == cx.key || self.raised.contains_key(&key) {
            return;
        }
        let ramp = Ramp::new(cx.config.threshold, now);
        let entry = Entry::new(slot.record.identity.id.clone(), slot.incarnation(), ramp);
        self.raised.insert(key, Entry { source, raised_at: Some(now), ..entry });
        self.heard.remove(&key);
    }

    /// Before each input: keeps what the detectors have shown up to `now`, as the input may reset
    /// or remove them.
    pub(crate) fn keep_readings(&mut self, evidence: Evidence<'_>, now: Duration) {
        let clock = self.clock(now);
        for peer in evidence.known.detection.peers().neighbours() {
            if let Some(entry) = self.raised.get_mut(&peer.key)
                && let Some(phi) = evidence.phi(peer.key, now)
            {
                entry.ramp.lift(phi, clock, evidence.cx.config.interval);
            }
        }
    }

    /// Follows the tombstones of a view, before their members are removed from the list.
    pub(crate) fn on_view(&mut self, evidence: Evidence<'_>, view: &Arc<View>) {
        // A new incarnation without a disk may get an older view first.
        if !view.is_new_since(view.epoch, self.view.as_deref()) {
            return;
        }
        let before = self.view.replace(view.clone());
        let (cx, now) = (evidence.cx, self.clock(evidence.cx.now.boot));
        self.dead.retain(|_, entry| {
            view.gone.get(&entry.id).is_some_and(|gone| gone.incarnation == entry.incarnation)
        });
        for (id, gone) in view.gone.iter() {
            if !view.is_new_since(gone.epoch, before.as_deref()) {
                continue;
            }
            let key = id.key();
            let listed = evidence.known.membership.identity(key).map(|known| known.incarnation);
            let newest = listed.max(self.raised.get(&key).map(|entry| entry.incarnation));
            if key == cx.key || newest > Some(gone.incarnation) {
                continue;
            }
            let raised = self.raised.remove(&key);
            if gone.cause == Cause::Dead {
                let (mut ramp, raised_at) = match raised {
                    Some(entry) => (entry.ramp, entry.raised_at),
                    None => (Ramp::new(cx.config.threshold, now), listed.map(|_| now)),
                };
                ramp.set_held(false, now, cx.config.interval);
                let entry = Entry::new(id.clone(), gone.incarnation, ramp);
                self.dead.entry(key).or_insert(Entry { raised_at, ..entry });
            }
        }
    }
}

/// Lowering.
impl Levels {
    /// Whether no member is raised, or was so lately.
    pub(crate) fn is_idle(&self) -> bool {
        self.raised.is_empty() && self.heard.is_empty()
    }

    /// Notes a datagram from a member, or a reply through a relay.
    pub(crate) fn on_heard(&mut self, cx: &Context, key: Key) {
        let was_raised = self.raised.remove(&key).is_some();
        if was_raised {
            // This node may still suspect it, and then raises it anew.
            self.note_change();
        }
        if was_raised || self.heard.contains_key(&key) {
            self.heard.insert(key, self.clock(cx.now.boot) + HEARD_INTERVALS * cx.config.interval);
        }
    }

    /// Notes that a member has been added to the list.
    pub(crate) fn on_joined(&mut self, key: Key, incarnation: Incarnation) {
        self.heard.remove(&key);
        for entries in [&mut self.raised, &mut self.dead] {
            if entries.get(&key).is_some_and(|entry| entry.incarnation < incarnation) {
                entries.remove(&key);
            }
        }
        if let Some(entry) = self.raised.get_mut(&key) {
            entry.is_inherited = false;
        }
    }

    /// Whether a member has been heard lately, and not been raised since.
    pub(crate) fn hears(&self, evidence: Evidence<'_>, key: Key) -> bool {
        !self.raised.contains_key(&key) && (self.heard.contains_key(&key) || evidence.hears(key))
    }
}

/// The passing of time.
impl Levels {
    fn clock(&self, now: Duration) -> Duration {
        now.saturating_sub(self.paused)
    }

    pub(crate) fn handle_local_pause(&mut self, length: Duration) {
        self.paused += length;
    }

    /// Continues the levels of this node's previous incarnation. No node tells the new one of
    /// unreachable members.
    pub(crate) fn inherit(&mut self, previous: Self) {
        *self = Self { updated_at: None, ticked_at: None, ..previous };
        for entry in self.raised.values_mut() {
            entry.is_inherited = true;
        }
    }

    /// Once an interval: does what depends on time, or takes a pass over all members in doubt.
    pub(crate) fn tick(&mut self, evidence: Evidence<'_>) {
        let (cx, known) = (evidence.cx, evidence.known);
        if self.ticked_at == Some(cx.revision()) {
            return;
        }
        let now = self.clock(cx.now.boot);
        // The detector of a trusted neighbour has taken over.
        self.heard.retain(|&key, until| now < *until && !known.detection.trusts(key));
        self.raise_overdue(evidence);
        let mut reported = evidence.accused();
        reported.extend(evidence.known.suspended());
        for &key in &reported {
            self.raise_unless_heard(evidence, key, LevelSource::Reports);
        }
        // There may be thousands of unreachable members, so none of them costs a lookup.
        let unreachable = known.members().unreachable();
        let mut raised = SortedKeys::new(self.raised.keys().copied());
        for key in Vec::from_iter(unreachable.keys().filter(|&key| !raised.advance_to(key))) {
            self.on_unreachable(evidence, key);
        }
        let mut unreachable_keys = SortedKeys::new(unreachable.keys());
        let mut reported_keys = SortedKeys::new(reported.iter().copied());
        self.raised.retain(|&key, entry| {
            let is_reported = reported_keys.advance_to(key);
            if unreachable_keys.advance_to(key) && !is_reported {
                entry.keep_rising(cx, now);
                return true;
            }
            entry.tick(evidence, is_reported, now)
        });

        // Unreachable members can stay for long, and cost nothing until the next change.
        let is_settled = self.heard.is_empty()
            && reported.iter().all(|key| self.raised.contains_key(key))
            && known
                .detection
                .peers()
                .neighbours()
                .all(|peer| peer.is_trusted() || self.raised.contains_key(&peer.key))
            && self.raised.keys().copied().eq(unreachable.keys());
        self.ticked_at = is_settled.then_some(cx.revision());
    }
}

impl Entry {
    /// Returns whether the member stays raised.
    fn tick(&mut self, evidence: Evidence<'_>, is_reported: bool, now: Duration) -> bool {
        let (cx, known, key) = (evidence.cx, evidence.known, self.id.key());
        if known.members().listed(key).is_none() {
            return self.is_inherited && self.is_recent(cx, now);
        }
        let neighbour = known.detection.neighbour(key);
        self.source = match is_reported && !neighbour.is_some_and(|peer| peer.is_suspected()) {
            true => LevelSource::Reports,
            false => LevelSource::Extrapolated,
        };
        let seems_cleared = !is_reported && !evidence.misses(key) && evidence.seems_cleared(key);
        let is_pausing =
            neighbour.is_some_and(|peer| peer.is_heard() && peer.silence.is_pausing(cx.now.boot));
        // A brief false suspicion must not carry the level past an application's higher threshold.
        self.ramp.set_held(seems_cleared || is_pausing, now, cx.config.interval);
        self.cleared_for = if seems_cleared { self.cleared_for + 1 } else { 0 };
        self.cleared_for < CLEARED_INTERVALS
            || (self.cleared_for < CLEARED_INTERVALS_MAX && !evidence.is_up_to_date())
    }

    /// The tick of a member that is unreachable, and no longer reported.
    fn keep_rising(&mut self, cx: &Context, now: Duration) {
        self.source = LevelSource::Extrapolated;
        self.ramp.set_held(false, now, cx.config.interval);
        self.cleared_for = 0;
    }

    /// Whether it was raised less than `forget_after` ago.
    fn is_recent(&self, cx: &Context, now: Duration) -> bool {
        self.raised_at.is_some_and(|at| now.saturating_sub(at) < cx.config.forget_after)
    }
}
