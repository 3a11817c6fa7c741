//! Reading the levels.

use std::cmp::Reverse;
use std::time::Duration;

use super::{Entry, Evidence, Levels};
use crate::core::types::identity::{Key, NodeId};
use crate::core::types::suspicion_level::{LevelSource, SuspicionLevel};

/// By how much a level stays below the threshold until it is raised. φ alone may pass the threshold
/// while probes are under way, which another observer's mistake can cause.
const BELOW_THRESHOLD: f64 = 0.1;
/// The most members besides the neighbours that are monitored, so that a mass failure cannot flood
/// the monitoring.
const OTHERS_MONITORED_MAX: usize = 32;

impl Levels {
    /// The level of another member, or of a dead one.
    pub(crate) fn read(
        &self,
        evidence: Evidence<'_>,
        id: &NodeId,
        now: Duration,
    ) -> Option<SuspicionLevel> {
        let (key, config) = (id.key(), &evidence.cx.config);
        // Another name may have the same hash.
        let slot = evidence.known.members().listed(key).filter(|it| it.record.identity.id == *id);
        let Some(entry) = self.entry(evidence, key).filter(|entry| entry.id == *id) else {
            let incarnation = slot.filter(|_| key != evidence.cx.key)?.incarnation();
            let lacks_heartbeats =
                self.heard.contains_key(&key) && evidence.known.detection.doubts(key);
            let (value, source) = match evidence.phi(key, now).filter(|_| !lacks_heartbeats) {
                Some(phi) => (phi.min(config.threshold - BELOW_THRESHOLD), LevelSource::Detector),
                None => (0.0, LevelSource::Reports),
            };
            return Some(SuspicionLevel { value, source, incarnation });
        };
        let ramp = entry.ramp.level(self.clock(now), config.interval);
        let (value, source) = match evidence.phi(key, now) {
            Some(phi) if phi >= ramp && !self.dead.contains_key(&key) => {
                (phi, LevelSource::Detector)
            }
            _ => (ramp, entry.source),
        };
        Some(SuspicionLevel { value, source, incarnation: entry.incarnation })
    }

    /// The entry of a member that has left or is forgotten lasts until the next tick, but is void.
    fn entry(&self, evidence: Evidence<'_>, key: Key) -> Option<&Entry> {
        let is_listed = evidence.known.members().listed(key).is_some();
        let raised = self.raised.get(&key).filter(|entry| is_listed || entry.is_inherited);
        self.dead.get(&key).or(raised)
    }

    /// The members that get a metric: the neighbours, and the others that were raised last. None
    /// was raised more than `forget_after` ago.
    pub(crate) fn monitored<'a>(
        &'a self,
        evidence: Evidence<'a>,
        now: Duration,
    ) -> Vec<&'a NodeId> {
        let (known, now) = (evidence.known, self.clock(now));
        let mut others = Vec::new();
        for (&key, entry) in self.raised.iter().chain(&self.dead) {
            if known.detection.neighbour(key).is_none() && entry.is_recent(evidence.cx, now) {
                others.push(entry);
            }
        }
        others.sort_by_key(|entry| Reverse(entry.raised_at));
        let mut names = Vec::from_iter(others.iter().take(OTHERS_MONITORED_MAX).map(|it| &it.id));
        for peer in known.detection.peers().neighbours() {
            if self.entry(evidence, peer.key).is_none_or(|entry| entry.is_recent(evidence.cx, now))
            {
                names.extend(known.membership.identity(peer.key).map(|identity| &identity.id));
            }
        }
        names.sort_unstable();
        names.dedup();
        names
    }
}
