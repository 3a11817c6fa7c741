//! The suspicion level: the ramp of a member that is missing or dead, and otherwise φ or zero.

use std::cmp::Reverse;
use std::time::Duration;

use super::evidence::EvidenceReader;
use super::record::{Absence, HealthRecord};
use crate::core::types::identity::{Key, NodeId};
use crate::core::types::suspicion_level::{LevelSource, SuspicionLevel};

/// By how much a level stays below the threshold until the member is missing. φ alone may pass it
/// while probes are under way, which another observer's mistake can cause.
const BELOW_THRESHOLD: f64 = 0.1;
/// The most members besides the neighbours that are monitored, so that a mass failure cannot flood
/// the monitoring.
const OTHERS_MONITORED_MAX: usize = 32;

impl HealthRecord {
    /// The level of another member, or of a dead one.
    pub(crate) fn level(
        &self,
        reader: &EvidenceReader<'_>,
        id: &NodeId,
        now: Duration,
    ) -> Option<SuspicionLevel> {
        let (key, config) = (id.key(), &reader.cx.config);
        // Another name may have the same hash.
        if let Some(absence) = self.valid_absence(reader, key).filter(|absence| absence.id == *id) {
            let value = absence.ramp.level(self.clock(now), config.interval);
            return Some(SuspicionLevel {
                value: if mutant!(ZeroesDead) && self.dead.contains_key(&key) {
                    0.0
                } else {
                    value
                },
                source: absence.source,
                incarnation: absence.incarnation,
            });
        }
        let slot = reader.known.members().listed(key);
        let slot = slot.filter(|it| it.record.identity.id == *id && key != reader.cx.key)?;
        let (value, source) = match self.phi(reader, key, now) {
            Some(phi) => (phi.min(config.threshold - BELOW_THRESHOLD), LevelSource::Detector),
            None => (0.0, LevelSource::Reports),
        };
        Some(SuspicionLevel { value, source, incarnation: slot.incarnation() })
    }

    /// The φ of a neighbour's detector, which heeds replies. `None` if the member is no neighbour,
    /// was never heard, or only its replies arrive.
    fn phi(&self, reader: &EvidenceReader<'_>, key: Key, now: Duration) -> Option<f64> {
        let peer = reader.known.detection.neighbour(key).filter(|peer| peer.is_heard())?;
        if peer.silence.paused_until().is_some() {
            return Some(0.0);
        }
        (peer.is_trusted() || !self.has_recent_reply(key)).then(|| peer.silence.detector.phi(now))
    }

    /// The absence that gives a node its level. That of a member that has left or is forgotten
    /// lasts until the next tick, but does not count.
    fn valid_absence(&self, reader: &EvidenceReader<'_>, key: Key) -> Option<&Absence> {
        let is_listed = reader.known.members().listed(key).is_some();
        let is_joining = self.is_joining(reader.cx.now.boot);
        let dead = self.dead.get(&key).filter(|dead| dead.is_witnessed || !is_joining);
        dead.or(self.absence(key).filter(|it| is_listed || it.inherited_at.is_some()))
    }

    /// The members that get a metric: the neighbours, and the others that went missing last. None
    /// has been missing for more than `forget_after`.
    pub(crate) fn monitored<'a>(&'a self, reader: &EvidenceReader<'a>) -> Vec<&'a NodeId> {
        let (cx, known) = (reader.cx, reader.known);
        let mut others = Vec::new();
        let dead = self.dead.iter().map(|(&key, absence)| (key, absence));
        for (key, absence) in self.absences().chain(dead) {
            if known.detection.neighbour(key).is_none() && absence.is_recent(cx) {
                others.push(absence);
            }
        }
        others.sort_by_key(|absence| Reverse(absence.since));
        let mut names = Vec::from_iter(others.iter().take(OTHERS_MONITORED_MAX).map(|it| &it.id));
        for peer in known.detection.peers().neighbours() {
            if self.valid_absence(reader, peer.key).is_none_or(|absence| absence.is_recent(cx)) {
                names.extend(known.membership.identity(peer.key).map(|identity| &identity.id));
            }
        }
        names.sort_unstable();
        names.dedup();
        names
    }
}
