//! Certificates: a voter's word that all its vouchers for a subject have run out. Each is bound to one suspension, and
//! good for as long as that lasts.

use std::time::Duration;

use crate::core::chain::{Delta, Epoch, Subject, Subjects, View, majority};
use crate::core::clock::Moment;
use crate::core::identity::StorageId;
use crate::core::opinion::Opinion;
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::message::{Message, Recipient};
use crate::core::quorum::observations::{Sighting, Witness};
use crate::core::quorum::register::Register;

impl<R: Register> Quorum<R> {
    /// Certifies every suspended subject for which these hold:
    ///
    /// - this voter still suspects it;
    /// - if silence is the reason, it has lasted for as long as a voucher does (D7);
    /// - every voucher that this voter gave it has run out on both clocks.
    pub(crate) fn certify(&mut self, witness: &dyn Witness) {
        let Some(view) = self.voting().cloned() else { return };
        let suspended: Vec<(Subject, Epoch)> = view
            .suspended
            .iter()
            .map(|(id, s)| (Subject { id: id.clone(), incarnation: s.incarnation }, s.since))
            .collect();
        for (subject, round) in &mut self.cases.open {
            // This runs after each message, and in a crowd there are hundreds of cases.
            if round.certifiable.is_some() && subject.suspended_in(&view).is_none() {
                round.certifiable = None;
            }
        }
        for (subject, since) in suspended {
            if self.cases.open.get(&subject).is_some_and(|round| round.certified == Some(since)) {
                continue;
            }
            let until = self.vouching.until(&subject);
            let now = self.now.boot;
            let suspects = self.opinion(&view, witness, &subject) == Some(Opinion::Suspect);
            let own = subject.id == self.identity.id;
            let seen = witness.sight(&subject);
            let observed = own || seen.is_some();
            // A suspended subject gets no vouchers, but may still have been heard. So its silence has to be checked as
            // well.
            let silent = seen.filter(Sighting::is_of_silence).map(|seen| seen.heard + view.vouch_for.get());
            let over = until.passed_on_both(self.now.into()) && silent.is_none_or(|silent| now >= silent);
            let wait = self.wait_until(until).max(silent.unwrap_or_default());
            let round = self.cases.of(&subject, now);
            round.certifiable = (!over).then_some(wait);
            // A subject that only others observe is certified when their testimony has come in.
            if over && observed && suspects {
                self.issue(&view, &subject, since);
            }
        }
    }

    /// Certifies a subject, and tells all voters.
    pub(crate) fn issue(&mut self, view: &View, subject: &Subject, since: Epoch) {
        let now = self.now.boot;
        let round = self.cases.of(subject, now);
        round.certified = Some(since);
        round.certifiable = None;
        self.send_voters(view, &Message::Certificate { subject: subject.clone(), since });
    }

    /// When to check whether `until` has passed on both clocks, on the clock that timers use. If the other clock lags,
    /// there will be another check.
    fn wait_until(&self, until: Moment) -> Duration {
        let grain = Duration::from_millis(1);
        let left = until.raw.saturating_sub(self.now.raw);
        until.boot.max(self.now.boot + left) + grain
    }

    /// Repeats this voter's certificate to a voter that asks about the subject, and may have missed it.
    pub(crate) fn repeat_certificate(&mut self, to: Recipient, subject: &Subject) {
        if let Some(since) = self.cases.open.get(subject).and_then(|round| round.certified) {
            self.send(to, Message::Certificate { subject: subject.clone(), since });
        }
    }

    pub(crate) fn on_certificate(&mut self, from: StorageId, subject: &Subject, since: Epoch) {
        let Some(view) = self.voting().cloned() else { return };
        if !view.electorate.votes(&from) {
            return;
        }
        let now = self.now.boot;
        // A certificate for a suspension that is not known here yet is dropped. It comes again with the answer to a
        // question.
        let known = view.suspended.get(&subject.id).is_some_and(|s| s.incarnation == subject.incarnation);
        if known {
            let round = self.cases.of(subject, now);
            let known = round.certificates.entry(from).or_insert(since);
            *known = since.max(*known);
        }
    }

    /// The eviction of all subjects whose present suspension a majority of the voters has certified, once it is this
    /// voter's turn to propose it.
    pub(crate) fn next_eviction(&mut self, view: &View, witness: &dyn Witness) -> Option<Delta> {
        let mut dead = Subjects::default();
        for (id, suspension) in view.suspended.iter() {
            let subject = Subject { id: id.clone(), incarnation: suspension.incarnation };
            let Some(round) = self.cases.open.get(&subject) else { continue };
            // Silences at different times do not add up to a death: a voter that has heard the subject since does not
            // count (D7).
            let bound = |voter: &StorageId| {
                round.certificates.get(voter) == Some(&suspension.since) && !round.is_heard_by(voter)
            };
            // A voter that hears the subject leaves its eviction to others.
            let agrees = self.opinion(view, witness, &subject).is_none_or(|own| own == Opinion::Suspect);
            if agrees && majority(&view.electorate.voters, bound) {
                // Subjects that do not fit are left for the next view.
                let _ = dead.insert(id.clone(), suspension.incarnation);
            }
        }
        if dead.is_empty() {
            self.cases.unripe();
            return None;
        }
        // All voters have the certificates at about the same time, so they propose in the order of their ranks.
        let ready = self.cases.ripe_since(self.now.boot);
        let rank_delay = self.rank_delay(self.rank(view, witness)) + self.batch_delay(&dead);
        (self.now.boot >= ready + rank_delay).then_some(Delta::Evict(dead))
    }
}
