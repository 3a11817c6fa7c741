//! Certificates: a voter's statement that all its vouchers for a subject have expired. A certificate is bound to one
//! suspension, and is valid for as long as that suspension lasts.

use std::time::Duration;

use super::opinion::{Evidence, suspended};
use super::state::Eviction;
use crate::core::quorum::context::Context;
use crate::core::quorum::message::Message;
use crate::core::quorum::observations::Observation;
use crate::core::quorum::vouchers::Vouchers;
use crate::core::types::identity::StorageId;
use crate::core::types::opinion::Opinion;
use crate::core::view::{Delta, Epoch, Subject, View, majority};

impl Eviction {
    /// Certifies every suspended subject for which all of these hold:
    ///
    /// - this voter observes it and still suspects it;
    /// - if silence is the reason, the silence has lasted for a full lease length (D7);
    /// - every voucher that this voter gave it has expired on both clocks, or is void after an exit notice (X3).
    pub(crate) fn certify(&mut self, cx: &mut Context, ev: Evidence<'_>) {
        let Some(view) = cx.voting().cloned() else { return };
        for (subject, round) in &mut self.rounds {
            // This runs after each message, and a mass failure has hundreds of rounds, so skip needless look-ups.
            round.certifiable.take_if(|_| subject.suspended_exactly(&view).is_none());
        }
        for (subject, since) in suspended(&view) {
            if self.rounds.get(&subject).is_some_and(|round| round.certified == Some(since)) {
                continue;
            }
            let (now, until) = (cx.now, ev.vouchers.given().until(&subject));
            // A suspended subject gets no vouchers, but may still have been heard, so check its silence as well.
            let seen = ev.seen.sight(&subject).filter(Observation::is_only_silent);
            let seen = seen.filter(|_| !cx.exits.covers(&subject, ev.seen));
            let silent = seen.map_or(Duration::ZERO, |seen| seen.heard + view.vouch_for.get());
            let expired = until.passed_on_both(now.into()) && now.boot >= silent;
            // Timers use the boot clock. If the raw clock lags, there will be another check.
            let check_at =
                until.boot.max(now.boot + until.raw.saturating_sub(now.raw)) + Duration::from_millis(1);
            self.round(&subject, now.boot).certifiable = (!expired).then_some(check_at.max(silent));
            // A subject that only others observe is certified when their poll concludes.
            if expired && ev.opinion(cx, &view, &subject) == Some(Opinion::Suspect) {
                self.issue(cx, &view, &subject, since);
            }
        }
    }

    /// Certifies a subject that a poll has found dead, if it is suspended and its vouchers have expired.
    pub(super) fn certify_polled(&mut self, cx: &mut Context, vouchers: &Vouchers, subject: &Subject) {
        if let Some(view) = cx.voting().cloned()
            && let Some(since) = subject.suspended_exactly(&view)
            && vouchers.given().until(subject).passed_on_both(cx.now.into())
        {
            self.issue(cx, &view, subject, since);
        }
    }

    fn issue(&mut self, cx: &mut Context, view: &View, subject: &Subject, since: Epoch) {
        let round = self.round(subject, cx.now.boot);
        (round.certified, round.certifiable) = (Some(since), None);
        cx.send_voters(view, &Message::Certificate { subject: subject.clone(), since });
    }

    pub(crate) fn on_certificate(&mut self, cx: &Context, from: StorageId, subject: &Subject, since: Epoch) {
        // A certificate for a suspension that this voter does not know yet is dropped. The answer to a query repeats
        // it.
        let valid = |view: &View| view.electorate.votes(&from) && subject.suspended_exactly(view).is_some();
        if cx.voting().is_some_and(|view| valid(view)) {
            let known = self.round(subject, cx.now.boot).certificates.entry(from).or_insert(since);
            *known = since.max(*known);
        }
    }

    /// The eviction of all subjects whose current suspension a majority has certified, once it is this voter's turn.
    pub(crate) fn next_eviction(&mut self, cx: &Context, ev: Evidence<'_>, view: &View) -> Option<Delta> {
        let mut dead = Vec::new();
        for (subject, since) in suspended(view) {
            let Some(round) = self.rounds.get(&subject) else { continue };
            // Silences at different times do not add up: a voter that has heard the subject since does not count (D7).
            let counts =
                |id: &StorageId| round.certificates.get(id) == Some(&since) && !round.is_heard_by(id);
            // A voter that hears the subject leaves its eviction to others.
            if ev.allows(cx, view, &subject, Opinion::Suspect) && majority(&view.electorate.voters, counts) {
                dead.push(subject);
            }
        }
        self.eviction_ready = (!dead.is_empty()).then(|| self.eviction_ready.unwrap_or(cx.now.boot));
        // All voters have the certificates at about the same time, so they propose in rank order.
        let turn = (self.eviction_ready?, cx.rank(view, ev.seen));
        self.next_batch(cx, view, dead, view.suspended.len(), turn).map(Delta::Evict)
    }
}
