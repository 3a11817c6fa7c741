//! Applies the rule to the members in doubt, and moves them from phase to phase.
//!
//! | transition | when | function |
//! | --- | --- | --- |
//! | `Watched` → `Missing` | after any input | `begin_absence` |
//! | any phase → `Watched` | after any input | `transitions::is_back` |
//! | `Missing` ⇄ `Cleared` → `Unconfirmed` or `Watched` | once an interval | `transitions::advance` |

use std::collections::BTreeSet;

use super::HealthRecord;
use super::doubt::{Absence, Doubt, Phase};
use super::transitions::{self, Action, AfterInput, AfterInterval};
use crate::core::failure_detection::health::evidence::EvidenceReader;
use crate::core::failure_detection::health::rule::Assessment;
use crate::core::membership::slot::Slot;
use crate::core::types::health::Health;
use crate::core::types::identity::Key;
use crate::core::types::suspicion_level::LevelSource;

/// The transitions.
impl HealthRecord {
    /// Assesses a member, and begins, continues or ends its absence. Returns `None` for this node,
    /// and for one that is not listed.
    fn review(&mut self, reader: &EvidenceReader<'_>, key: Key) -> Option<Assessment> {
        let slot = reader.known.members().listed(key).filter(|_| key != reader.cx.key)?;
        let found = self.assess(reader, key, slot);
        if found.is_missing && !self.is_missing(key) {
            self.begin_absence(reader, key, slot, found);
        }
        self.raise_level(reader, key, found);
        if self.is_back(reader, key, found) {
            self.end_absence(key);
        }
        Some(found)
    }

    fn begin_absence(
        &mut self,
        reader: &EvidenceReader<'_>,
        key: Key,
        slot: &Slot,
        found: Assessment,
    ) {
        let (cx, id) = (reader.cx, slot.record.identity.id.clone());
        let absence = Absence::new(cx, id, slot.incarnation(), self.clock(cx.now.boot));
        self.insert_absence(key, absence);
        if reader.known.has_few_doubts() && found.health != Health::Unreachable {
            self.newly_missing.push(key);
        }
    }

    /// Brings the level of an absent member up to date.
    fn raise_level(&mut self, reader: &EvidenceReader<'_>, key: Key, found: Assessment) {
        let (cx, clock) = (reader.cx, self.clock(reader.cx.now.boot));
        let Some(doubt) = self.doubts.get_mut(&key) else { return };
        let Some(absence) = doubt.phase.absence_mut() else { return };
        let detection = reader.known.detection;
        let suspect =
            detection.neighbour(key).filter(|peer| peer.is_suspected() && peer.is_heard());
        absence.source = match found.health {
            Health::Accused | Health::Suspended if suspect.is_none() => LevelSource::Reports,
            _ => LevelSource::Extrapolated,
        };
        absence.ramp.set_held(reader.tolerates_pause(key), clock, cx.config.interval);
        // φ soon outruns the ramp. It counts only if the silence cannot be this node's own fault.
        if let Some(peer) = suspect.filter(|peer| peer.silence.paused_until().is_none())
            && (detection.has_stayed_in_touch(absence.since) || mutant!(HeedsPhiWhileCutOff))
        {
            absence.ramp.lift(peer.silence.detector.phi(cx.now.boot), clock, cx.config.interval);
        }
    }

    /// Whether a member's absence is over.
    fn is_back(&self, reader: &EvidenceReader<'_>, key: Key, found: Assessment) -> bool {
        let Some(Doubt { phase, timers }) = self.doubts.get(&key) else { return false };
        let Some(&Absence { since, .. }) = phase.absence() else { return false };
        // Heartbeats alone make a neighbour routable again, even over a one-way link.
        let neighbour = reader.known.detection.neighbour(key);
        let facts = AfterInput {
            health: found.health,
            is_missing: found.is_missing,
            is_heard: timers.has_replied_since(since)
                || neighbour.is_some_and(|it| it.is_trusted() && it.silence.last_contact() > since),
            is_unpublished: since == reader.cx.now.boot && self.batch_ended_at != Some(since),
        };
        transitions::is_back(phase, facts)
    }

    /// Lets an interval pass for a listed member. Returns whether to check it.
    fn advance(&mut self, reader: &EvidenceReader<'_>, key: Key, found: Assessment) -> bool {
        let Some(Doubt { phase, .. }) = self.doubts.get_mut(&key) else { return false };
        let facts = AfterInterval {
            health: found.health,
            is_missing: found.is_missing || mutant!(ChecksNoClearedMember),
            is_probed_in_vain: reader.reachability.is_probed_in_vain(reader.known, key),
            has_room_for_checks: has_room_for_checks(reader),
        };
        let had_failed_check = phase.has_failed_check();
        let (next, action) = transitions::advance(std::mem::take(phase), facts);
        self.has_changed_routing |= next.has_failed_check() != had_failed_check;
        *phase = next;
        if action == Action::EndAbsence {
            self.end_absence(key);
        }
        action == Action::Check
    }

    /// Ends the absence of a node that is no longer listed. After a rejoin the list starts empty,
    /// so an inherited absence lasts for `forget_after`, and beyond that while the voters have
    /// suspended the member. Its level would otherwise begin again when they declare it dead.
    fn drop_unlisted(&mut self, reader: &EvidenceReader<'_>, key: Key) {
        let (cx, view) = (reader.cx, reader.known.view);
        let Some(Absence { id, incarnation, inherited_at, .. }) = self.absence(key) else { return };
        let is_suspended = view.is_some_and(|view| view.suspension(id, *incarnation).is_some());
        let is_recent = |at| cx.now.boot.saturating_sub(at) < cx.config.forget_after;
        mark!(suspension_keeps_inherited_absence if is_suspended && inherited_at.is_some_and(|at| !is_recent(at)));
        if !inherited_at.is_some_and(|at| is_recent(at) || is_suspended) {
            self.end_absence(key);
        }
    }
}

fn has_room_for_checks(reader: &EvidenceReader<'_>) -> bool {
    !reader.cx.budget.is_overloaded()
        && !reader.known.detection.local_health.is_starved()
        && !reader.known.is_large_cluster()
}

/// Which members to review, and when.
impl HealthRecord {
    /// After each input: reviews the members about which there may be new evidence. Returns whether
    /// this record has made any member routable, or the opposite.
    pub(crate) fn update(&mut self, reader: &EvidenceReader<'_>) -> bool {
        let revision = Some(reader.cx.revision());
        if self.updated_at != revision {
            for key in self.take_changed(reader) {
                self.review(reader, key);
            }
            self.updated_at = revision;
        }
        std::mem::take(&mut self.has_changed_routing)
    }

    /// The members whose evidence may have changed since the last update.
    fn take_changed(&mut self, reader: &EvidenceReader<'_>) -> Vec<Key> {
        // With many doubts, a review takes long, and most wait for the next tick.
        let has_few_doubts = reader.known.has_few_doubts();
        let mut keys = Vec::new();
        if has_few_doubts {
            keys.extend(reader.doubted().filter(|&key| !self.is_missing(key)));
            let others = reader.doubted_by_others().filter(|&key| !self.is_missing(key));
            keys.extend(others.filter(|&key| reader.has_accusers(key)));
        }
        for peer in reader.known.detection.peers().neighbours() {
            match (peer.is_suspected(), self.is_missing(peer.key)) {
                (true, false) => keys.push(peer.key),
                (false, true) if has_few_doubts || self.has_recent_reply(peer.key) => {
                    keys.push(peer.key);
                }
                _ => {}
            }
        }
        keys.append(&mut self.newly_unreachable);
        self.newly_missing.retain(|key| {
            let absence = self.doubts.get(key).and_then(|doubt| doubt.phase.absence());
            absence.is_some_and(|absence| absence.since == reader.cx.now.boot)
        });
        keys.extend(&self.newly_missing);
        keys
    }

    /// Once an interval: reviews all members in doubt. Returns those that are to be checked.
    pub(crate) fn tick(&mut self, reader: &EvidenceReader<'_>) -> Vec<Key> {
        self.tick_timers(reader);
        let revision = reader.cx.revision();
        let mut to_check = Vec::new();
        if self.ticked_at == Some(revision) {
            return to_check;
        }
        let keys = self.in_doubt(reader);
        self.ticked_at = keys.is_empty().then_some(revision);
        for key in self.timed.difference(&keys) {
            self.doubts.entry(*key).and_modify(|doubt| doubt.timers.unhealthy_for = 0);
        }
        for key in keys {
            if self.is_still_reported(reader, key) {
                self.count_interval(key, true);
                continue;
            }
            let found = self.review(reader, key);
            self.count_interval(key, found.is_some_and(|it| it.health != Health::Healthy));
            let Some(found) = found else {
                self.drop_unlisted(reader, key);
                continue;
            };
            let needs_check = self.advance(reader, key, found);
            if needs_check {
                to_check.push(key);
            }
        }
        to_check
    }

    /// Advances the timers, and deletes the records that have nothing left to remember.
    fn tick_timers(&mut self, reader: &EvidenceReader<'_>) {
        let cx = reader.cx;
        self.timed.retain(|key| {
            let Some(doubt) = self.doubts.get_mut(key) else { return false };
            let has_settled = doubt.timers.tick(cx.now.boot, cx.config.interval);
            self.has_changed_routing |= has_settled && reader.known.is_suspended(*key);
            let are_running = doubt.timers.are_running();
            if !are_running && doubt.phase.absence().is_none() {
                self.doubts.remove(key);
            }
            are_running
        });
    }

    /// Counts the consecutive intervals in which a member is not healthy.
    fn count_interval(&mut self, key: Key, is_unhealthy: bool) {
        if is_unhealthy {
            let timers = self.timers_mut(key);
            timers.unhealthy_for = timers.unhealthy_for.saturating_add(1);
        } else if let Some(doubt) = self.doubts.get_mut(&key) {
            doubt.timers.unhealthy_for = 0;
        }
    }

    /// Whether a member is missing by two reports, and stays so until it answers or they end. In a
    /// mass failure, reviewing all such members would take a quarter of a node's CPU time.
    fn is_still_reported(&self, reader: &EvidenceReader<'_>, key: Key) -> bool {
        let is_accused = |doubt: &Doubt| matches!(&doubt.phase, Phase::Missing(it) if it.source == LevelSource::Reports);
        reader.known.members().reports().is_reported_twice(key)
            && self.doubts.get(&key).is_some_and(is_accused)
            && reader.known.detection.neighbour(key).is_none()
    }

    /// The members whose phase may have to change. There may be thousands of unreachable ones,
    /// which cost no lookup once they are missing.
    fn in_doubt(&self, reader: &EvidenceReader<'_>) -> BTreeSet<Key> {
        let mut keys = Vec::from_iter(reader.doubted().chain(reader.reachability.probed()));
        let doubted = reader.doubted_by_others();
        keys.extend(doubted.filter(|&key| !self.is_missing(key) && reader.has_accusers(key)));
        debug_assert!(self.absences().map(|(key, _)| key).eq(self.absent.iter().copied()));
        let unreachable = reader.known.members().unreachable().keys();
        keys.extend(symmetric_difference(unreachable, self.absent.iter().copied()));
        BTreeSet::from_iter(keys)
    }
}

/// The keys that are in only one of two ascending lists.
fn symmetric_difference(
    first: impl Iterator<Item = Key>,
    second: impl Iterator<Item = Key>,
) -> Vec<Key> {
    let mut keys = Vec::new();
    let mut second = second.peekable();
    for key in first {
        while let Some(lower) = second.next_if(|&other| other < key) {
            keys.push(lower);
        }
        if second.next_if_eq(&key).is_none() {
            keys.push(key);
        }
    }
    keys.extend(second);
    keys
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_keys_that_only_one_list_has() {
        let first = || [2, 3, 4, 6, 7].into_iter().map(Key);
        let second = || [1, 2, 5, 6, 7, 8, 9].into_iter().map(Key);
        let expected = [1, 3, 4, 5, 8, 9].map(Key);
        assert_eq!(symmetric_difference(first(), second()), expected);
        assert_eq!(symmetric_difference(second(), first()), expected);
    }
}
