//! Applies the rule to the members in doubt, and makes or ends their entries.

use std::collections::BTreeSet;

use super::{Entry, HealthRecord};
use crate::core::failure_detection::health::ramp::Ramp;
use crate::core::failure_detection::health::rule::Assessment;
use crate::core::failure_detection::health::sorted_keys::SortedKeys;
use crate::core::failure_detection::health::sources::{ANSWER_INTERVALS, Sources};
use crate::core::types::health::Health;
use crate::core::types::identity::Key;
use crate::core::types::suspicion_level::LevelSource;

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
                keys.extend(sources.doubted().filter(|&key| !self.is_missing(key)));
                let others = sources.doubted_by_others().filter(|&key| !self.is_missing(key));
                keys.extend(others.filter(|&key| sources.has_accusers(key)));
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
        let is_same_batch = since == cx.now.boot && self.batch_ended_at != Some(since);
        let is_void = !assessment.is_missing && (is_back || is_same_batch);
        let lacks_only_check = entry.has_failed_check() && assessment.health == Health::Unconfirmed;
        if is_void || (is_back && lacks_only_check) {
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
            if self.is_still_reported(sources, key) {
                self.await_longer(key);
                continue;
            }
            let assessment = self.review(sources, key);
            if assessment.is_some_and(|it| it.health != Health::Healthy) {
                self.await_longer(key);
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
                        && !known.is_large_cluster()
                    {
                        to_check.push(key);
                    }
                }
            }
        }
        to_check
    }

    fn await_longer(&mut self, key: Key) {
        let intervals = self.awaited.entry(key).or_default();
        *intervals = intervals.saturating_add(1);
    }

    /// Whether a member is missing by two reports, and stays so until it answers or they end. In a
    /// mass failure, reviewing all such members would take a quarter of a node's CPU time.
    fn is_still_reported(&self, sources: &Sources<'_>, key: Key) -> bool {
        let is_accused = |it: &Entry| it.source == LevelSource::Reports && it.cleared_for == 0;
        sources.known.members().reports().is_reported_twice(key)
            && self.missing.get(&key).is_some_and(is_accused)
            && sources.known.detection.neighbour(key).is_none()
    }

    /// The members whose entry may have to change. There may be thousands of unreachable ones, which
    /// cost no lookup once they are missing.
    fn in_doubt(&self, sources: &Sources<'_>) -> BTreeSet<Key> {
        let mut keys = Vec::from_iter(sources.doubted().chain(sources.reachability.probed()));
        let doubted = sources.doubted_by_others();
        keys.extend(doubted.filter(|&key| !self.is_missing(key) && sources.has_accusers(key)));
        let unreachable = || sources.known.members().unreachable().keys();
        let missing = || self.missing.keys().copied();
        let mut others = SortedKeys::new(missing());
        keys.extend(unreachable().filter(|&key| !others.advance_to(key)));
        let mut others = SortedKeys::new(unreachable());
        keys.extend(missing().filter(|&key| !others.advance_to(key)));
        BTreeSet::from_iter(keys)
    }
}
