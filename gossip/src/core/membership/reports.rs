//! The failure reports that this node holds: for each subject, the first two observers that suspect
//! it.
//!
//! ```text
//!          a report              another observer's
//! nothing ─────────► reported ───────────────────────► reported twice
//!    ▲                   │  some node hears the subject   │
//!    └──── refuted ◄─────┴────────────────────────────────┘
//! ```
//!
//! A refuted entry rejects reports for a while. So a node accepts and forwards at most three
//! reports about one failure, however many observers the subject has.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::core::types::identity::{Key, Version};
use crate::core::types::opinion::{Doubt, SuspicionReason};

/// So many observers take a member out of service
/// ([`Member::takes_work`](crate::Member::takes_work)). With one, a single observer with a broken
/// network could do that. Each further one would be another report for every node to forward.
pub(crate) const ACCUSERS_MIN: usize = 2;

#[derive(Debug, Clone, Default)]
pub(crate) struct Reports {
    entries: BTreeMap<Key, Entry>,
    /// By subject. These outlast its refuted entry, because their observers disseminate no
    /// withdrawal while they send reports.
    outdated: BTreeMap<Key, Outdated>,
}

/// The published opinions about a member that were refuted along with the reports.
#[derive(Debug, Clone)]
struct Outdated {
    /// Their observers and versions.
    sets: Vec<(Key, Version)>,
    since: Duration,
}

#[derive(Debug, Clone)]
pub(crate) struct Entry {
    /// The observers with their suspicions. Empty if the entry is refuted.
    suspicions: Vec<(Key, Doubt)>,
    /// When the entry last changed.
    since: Duration,
}

impl Entry {
    pub(crate) fn suspicions(&self) -> &[(Key, Doubt)] {
        &self.suspicions
    }

    pub(crate) fn since(&self) -> Duration {
        self.since
    }

    pub(crate) fn is_refuted(&self) -> bool {
        self.suspicions.is_empty()
    }

    pub(crate) fn is_reported_twice(&self) -> bool {
        self.suspicions.len() >= ACCUSERS_MIN
    }

    /// Whether all suspicions rest on silence, and none on a refusal or an exit notice.
    pub(crate) fn rests_on_silence(&self) -> bool {
        self.suspicions.iter().all(|(_, doubt)| doubt.level.reason() == SuspicionReason::Silence)
    }

    pub(crate) fn doubt_of(&self, observer: Key) -> Option<&Doubt> {
        self.suspicions.iter().find(|(by, _)| *by == observer).map(|(_, doubt)| doubt)
    }
}

impl Reports {
    pub(crate) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether there are neither entries nor outdated opinions.
    pub(crate) fn holds_nothing(&self) -> bool {
        self.is_empty() && self.outdated.is_empty()
    }

    pub(crate) fn of(&self, subject: Key) -> Option<&Entry> {
        self.entries.get(&subject)
    }

    pub(crate) fn is_reported_twice(&self, subject: Key) -> bool {
        self.of(subject).is_some_and(Entry::is_reported_twice)
    }

    /// How many observers have reported a subject: none, one or two.
    pub(crate) fn count(&self, subject: Key) -> u8 {
        self.of(subject).map_or(0, |entry| entry.suspicions.len() as u8)
    }

    pub(crate) fn is_refuted(&self, subject: Key) -> bool {
        self.of(subject).is_some_and(Entry::is_refuted)
    }

    /// How many entries are refuted.
    pub(crate) fn refuted(&self) -> usize {
        self.entries.values().filter(|entry| entry.is_refuted()).count()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (Key, &Entry)> {
        self.entries.iter().map(|(subject, entry)| (*subject, entry))
    }

    /// Adds a suspicion, and returns whether it was accepted. A refutation rejects it for the time
    /// `blocked`.
    pub(super) fn add(
        &mut self,
        observer: Key,
        doubt: Doubt,
        now: Duration,
        blocked: Duration,
    ) -> bool {
        if let Some(known) = self.of(doubt.target) {
            // Reports that were sent before the refutation may still circulate.
            let is_blocked = known.is_refuted() && now < known.since + blocked;
            if is_blocked || known.is_reported_twice() || known.doubt_of(observer).is_some() {
                return false;
            }
        }
        let entry = self
            .entries
            .entry(doubt.target)
            .or_insert(Entry { suspicions: Vec::new(), since: now });
        entry.suspicions.push((observer, doubt));
        entry.since = now;
        debug_assert!(entry.suspicions.len() <= ACCUSERS_MIN, "a subject has at most two reports");
        true
    }

    /// Refutes an entry, or one that is yet to arrive. Returns its suspicions, or `None` if it was
    /// refuted already.
    pub(super) fn refute(
        &mut self,
        subject: Key,
        outdated: Vec<(Key, Version)>,
        now: Duration,
    ) -> Option<Vec<(Key, Doubt)>> {
        if self.is_refuted(subject) {
            return None;
        }
        if !outdated.is_empty() {
            self.outdated.insert(subject, Outdated { sets: outdated, since: now });
        }
        let before = self.entries.insert(subject, Entry { suspicions: Vec::new(), since: now });
        Some(before.map(|entry| entry.suspicions).unwrap_or_default())
    }

    pub(super) fn remove(&mut self, subject: Key) -> Option<Entry> {
        self.entries.remove(&subject)
    }

    /// Whether this version of an observer's opinions is refuted as to `subject`.
    pub(super) fn is_outdated(&self, subject: Key, set: (Key, Version)) -> bool {
        self.outdated.get(&subject).is_some_and(|outdated| outdated.sets.contains(&set))
    }

    /// Lets the opinions count again that were refuted `kept` ago. Returns their subjects.
    pub(super) fn expire_outdated(&mut self, now: Duration, kept: Duration) -> Vec<Key> {
        let expired = self.outdated.extract_if(.., |_, outdated| now >= outdated.since + kept);
        expired.map(|(subject, _)| subject).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::types::identity::Incarnation;
    use crate::core::types::opinion::{Level, Opinion};

    #[test]
    fn a_subject_takes_two_suspicions_and_one_refutation_in_any_order() {
        let (mut reports, now) = (Reports::default(), Duration::ZERO);
        let blocked = Duration::from_secs(1);
        let about = |target| Doubt {
            target: Key(target),
            incarnation: Incarnation::FIRST,
            opinion: Opinion::Suspect,
            level: Level::of(8.0),
        };
        let accepted =
            [1, 1, 2, 3].map(|observer| reports.add(Key(observer), about(9), now, blocked));
        assert_eq!(
            (accepted, reports.is_reported_twice(Key(9))),
            ([true, false, true, false], true)
        );
        assert_eq!(
            reports.refute(Key(9), Vec::new(), now).map(|suspicions| suspicions.len()),
            Some(2)
        );
        assert!(
            reports.refute(Key(9), Vec::new(), now).is_none() && !reports.is_reported_twice(Key(9))
        );

        // A refutation may overtake the reports.
        assert_eq!(reports.refute(Key(8), Vec::new(), now), Some(Vec::new()));
        assert!(!reports.add(Key(1), about(8), now, blocked));
        assert!(reports.add(Key(1), about(8), now + blocked, blocked));
    }
}
