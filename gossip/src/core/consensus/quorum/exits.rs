//! The exit notices that this node has received (X1).

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::time::Duration;

use super::observations::Observations;
use crate::core::types::exit_notice::ExitNotice;
use crate::core::types::identity::Identity;
use crate::core::types::view::{Delta, Grant, Subject, View};

/// The maximum number of notices. Beyond that the oldest is dropped, which only makes its eviction
/// as slow as any other. A voter has no more suspicion rounds than this, so it could not act on
/// more notices at once.
const NOTICES_MAX: usize = 256;

#[derive(Debug, Clone, Default)]
pub(super) struct Exits {
    /// Each notice, and when it first arrived.
    notices: BTreeMap<Subject, (ExitNotice, Duration)>,
    /// When it is this voter's turn to propose a release.
    due: Option<Duration>,
}

impl Exits {
    /// Records a notice. Returns false if it adds nothing.
    pub(super) fn record(&mut self, notice: &ExitNotice, view: &View, now: Duration) -> bool {
        let subject = subject_of(&notice.process);
        let known = self.notices.get(&subject).is_some_and(|(known, _)| known == notice);
        if known || view.has_tombstone(&subject.id, subject.incarnation) {
            return false;
        }
        self.notices.insert(subject, (notice.clone(), now));
        if self.notices.len() > NOTICES_MAX
            && let Some((oldest, _)) = self.notices.iter().min_by_key(|(_, (_, at))| *at)
        {
            self.notices.remove(&oldest.clone());
        }
        true
    }

    /// Drops the notices of evicted processes.
    pub(super) fn prune(&mut self, view: &View) {
        self.notices.retain(|subject, _| !view.has_tombstone(&subject.id, subject.incarnation));
    }

    /// Whether the process of this subject has ended. Not if this node hears another that an
    /// eviction would end too.
    pub(super) fn covers(&self, subject: &Subject, observations: &dyn Observations) -> bool {
        let Some((notice, _)) = self.notices.get(subject) else { return false };
        let Some(heard) = observations.identity(&subject.id) else { return true };
        heard.incarnation > subject.incarnation || heard == notice.process
    }

    /// Whether there is a notice about this subject.
    pub(super) fn contains(&self, subject: &Subject) -> bool {
        self.notices.contains_key(subject)
    }

    /// When the notice arrived that frees the leases of exactly this process, if one has.
    pub(super) fn freed_at(&self, process: &Identity) -> Option<Duration> {
        let (notice, at) = self.notices.get(&subject_of(process))?;
        (notice.frees_leases && notice.process == *process).then_some(*at)
    }

    /// The release of a lease whose owner has ended (X2), and when its notice arrived.
    pub(super) fn next_release(&self, view: &View) -> Option<(Delta, Duration)> {
        // This runs at every evaluation, and there is rarely a notice.
        if self.notices.is_empty() {
            return None;
        }
        for (lease, Grant { owner, token, .. }) in view.leases.iter() {
            if let Some(at) = self.freed_at(owner) {
                return Some((
                    Delta::Release { lease: lease.clone(), owner: owner.clone(), token: *token },
                    at,
                ));
            }
        }
        None
    }

    pub(super) fn due(&self) -> Option<Duration> {
        self.due
    }

    pub(super) fn set_due(&mut self, due: Option<Duration>) {
        self.due = due;
    }

    pub(super) fn hash_state(&self, into: &mut impl Hasher) {
        for (notice, _) in self.notices.values() {
            notice.hash(into);
        }
    }
}

pub(super) fn subject_of(process: &Identity) -> Subject {
    Subject { id: process.id.clone(), incarnation: process.incarnation }
}
