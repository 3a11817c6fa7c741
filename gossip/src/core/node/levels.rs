//! Keeps the suspicion levels current, and answers the queries about them.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Node;
use crate::core::failure_detection::levels::{Evidence, Levels};
use crate::core::types::identity::{InstanceId, Key, NodeId};
use crate::core::types::suspicion_level::SuspicionLevel;

/// Suspicion levels.
impl Node {
    /// How strongly this node suspects another. `None` for its own name, and for one that is
    /// unknown, forgotten or has left. A dead member has a level while the view has its tombstone.
    ///
    /// The call scans no list of members. Time beyond the next [timeout](Self::poll_timeout) counts
    /// only once that has been handled, as it may be a pause of this process.
    pub fn suspicion_level(&self, id: &NodeId, now: Duration) -> Option<SuspicionLevel> {
        self.levels.read(self.evidence(), id, self.awake_until(now))
    }

    /// The [`suspicion_level`](Self::suspicion_level) of each of the other
    /// [`members`](Self::members). The dead are no members.
    pub fn suspicion_levels(&self, now: Duration) -> BTreeMap<NodeId, SuspicionLevel> {
        let names = self.membership.members.iter_listed().map(|(_, slot)| &slot.record.identity.id);
        names.filter_map(|id| Some((id.clone(), self.suspicion_level(id, now)?))).collect()
    }

    /// The levels that get a metric, sorted by name.
    pub(crate) fn monitored_levels(&self, now: Duration) -> impl Iterator<Item = (&NodeId, f64)> {
        let names = self.levels.monitored(self.evidence(), self.awake_until(now));
        names.into_iter().filter_map(move |id| Some((id, self.suspicion_level(id, now)?.value)))
    }

    /// The latest time up to `now` that is known to be no local pause.
    pub(super) fn awake_until(&self, now: Duration) -> Duration {
        now.min(self.cx.timers.next().unwrap_or_default()).max(self.cx.now.boot)
    }

    fn evidence(&self) -> Evidence<'_> {
        Evidence { cx: &self.cx, known: self.knowledge(), reachability: &self.reachability }
    }

    pub(super) fn with_levels(&mut self, input: impl FnOnce(&mut Levels, Evidence<'_>)) {
        let Self { cx, membership, detection, voting, reachability, levels, .. } = self;
        let known = voting.knowledge(cx, membership, detection);
        input(levels, Evidence { cx, known, reachability });
    }

    /// Gives the levels the view that an incarnation starts with.
    pub(super) fn start_levels(&mut self) {
        if let Some(view) = self.quorum().view().cloned() {
            self.with_levels(|levels, evidence| levels.on_view(evidence, &view));
        }
    }

    /// Notes that a member has just been heard, directly or through a relay.
    pub(super) fn lower_level(&mut self, member: InstanceId) {
        if !self.levels.is_idle()
            && let Some(key) = self.membership.members.by_instance(member)
        {
            self.levels.on_heard(&self.cx, key);
        }
    }

    /// Ends each input that may have changed what this node thinks of a member.
    pub(super) fn update_levels_and_trust(&mut self) {
        if !self.is_leaving() {
            let (tracker, mut env) = self.reachability_and_surroundings();
            tracker.probe_accused(&mut env);
        }
        self.with_levels(Levels::update);
        while let Some(key) = self.membership.withdrawals.pop_due() {
            if self.membership.members.of(key).is_none() {
                // It is due again if it becomes reachable.
                continue;
            }
            if self.awaits_reply(key) {
                self.membership.withdrawals.postpone(key);
            } else {
                self.membership.report_trust(&mut self.cx, key);
            }
        }
    }

    /// Whether an observer that withdraws its doubt about a member has more likely given it up than
    /// heard it.
    fn awaits_reply(&self, key: Key) -> bool {
        // Without relays, this node would never learn that a silent neighbour is heard elsewhere.
        let is_suspected = self.detection.neighbour(key).is_some_and(|peer| {
            peer.judgement.reason().is_some()
                || (peer.is_suspected() && self.cx.config.indirect_probes > 0)
        });
        let is_missed = is_suspected
            || self.reachability.needs_reply(key)
            || self.knowledge().is_suspended(key);
        is_missed && key != self.cx.key && !self.levels.hears(self.evidence(), key)
    }
}
