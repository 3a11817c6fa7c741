//! Certificates: a voter's statement that all its vouchers for a subject have expired. A
//! certificate is bound to one suspension, and is valid for as long as that suspension lasts.

use std::time::Duration;

use super::opinion::{VoterEvidence, suspended};
use super::rounds::Eviction;
use crate::core::consensus::quorum::context::Context;
use crate::core::consensus::quorum::message::Message;
use crate::core::consensus::quorum::vouchers::Vouchers;
use crate::core::types::identity::StorageId;
use crate::core::types::opinion::Opinion;
use crate::core::types::view::{Delta, Epoch, Subject, View};

/// How long after the expiry of a voucher the voter checks it. A voucher has expired only once both
/// clocks are past its end, so a timer for that very moment would be too early. Any more would
/// delay the eviction.
const EXPIRY_SLACK: Duration = Duration::from_millis(1);

impl Eviction {
    /// Certifies every suspended subject for which all of these hold:
    ///
    /// - this voter observes it and still suspects it;
    /// - if silence is the reason, the silence has lasted for a full lease length (D7);
    /// - every voucher that this voter gave it has expired on both clocks, or is void after an exit
    ///   notice (X3).
    pub(crate) fn certify(&mut self, cx: &mut Context, evidence: VoterEvidence<'_>) {
        let Some(view) = cx.voting().cloned() else { return };
        for (subject, round) in &mut self.rounds {
            // This runs after each message, and a backlog has hundreds of rounds, so skip needless
            // look-ups.
            if round.certifiable.is_some() && subject.suspended_exactly(&view).is_none() {
                round.certifiable = None;
            }
        }
        for (subject, since) in suspended(&view) {
            if self.rounds.get(&subject).is_some_and(|round| round.certified == Some(since)) {
                continue;
            }
            let now = cx.now;
            let until = evidence.vouchers.given().until(&subject);
            // A suspended subject gets no vouchers, but may still have been heard, so check its
            // silence as well.
            let long_enough = match evidence.observations.sight(&subject) {
                Some(observed)
                    if observed.is_only_silent()
                        && !cx.exits.covers(&subject, evidence.observations) =>
                {
                    observed.heard + view.lease_length.get()
                }
                _ => Duration::ZERO,
            };
            let expired = until.passed_on_both(now.into()) && now.boot >= long_enough;
            // Timers use the boot clock. If the raw clock lags, there will be another check.
            let check_at =
                until.boot.max(now.boot + until.raw.saturating_sub(now.raw)) + EXPIRY_SLACK;
            self.round(&subject, now.boot).certifiable =
                (!expired).then_some(check_at.max(long_enough));
            // A subject that only others observe is certified when their poll concludes.
            if expired && evidence.opinion(cx, &view, &subject) == Some(Opinion::Suspect) {
                self.issue(cx, evidence.vouchers, &view, &subject, since);
            }
        }
    }

    /// Certifies a subject that a poll has found dead, if it is suspended and its vouchers have
    /// expired.
    pub(super) fn certify_polled(
        &mut self,
        cx: &mut Context,
        vouchers: &Vouchers,
        subject: &Subject,
    ) {
        if let Some(view) = cx.voting().cloned()
            && let Some(since) = subject.suspended_exactly(&view)
            && vouchers.given().until(subject).passed_on_both(cx.now.into())
        {
            self.issue(cx, vouchers, &view, subject, since);
        }
    }

    fn issue(
        &mut self,
        cx: &mut Context,
        vouchers: &Vouchers,
        view: &View,
        subject: &Subject,
        since: Epoch,
    ) {
        debug_assert!(
            vouchers.given().until(subject).passed_on_both(cx.now.into()),
            "a certificate is issued only after all vouchers have expired on both clocks (V6, S4)"
        );
        debug_assert!(
            cx.voting().is_some_and(|stored| subject.suspended_exactly(stored) == Some(since)),
            "a certificate is bound to a suspension in the stored view (D1, V2)"
        );
        let round = self.round(subject, cx.now.boot);
        round.certified = Some(since);
        round.certifiable = None;
        cx.send_voters(view, &Message::Certificate { subject: subject.clone(), since });
    }

    pub(crate) fn on_certificate(
        &mut self,
        cx: &Context,
        from: StorageId,
        subject: &Subject,
        since: Epoch,
    ) {
        // A certificate for a suspension that this voter does not know yet is dropped. The answer
        // to a query repeats it.
        if let Some(view) = cx.voting()
            && view.voter_config.votes(&from)
            && subject.suspended_exactly(view).is_some()
        {
            let known = self.round(subject, cx.now.boot).certificates.entry(from).or_insert(since);
            // A late certificate for an earlier suspension must not replace the current one.
            *known = since.max(*known);
        }
    }

    /// The eviction of all subjects whose current suspension a majority has certified, once it is
    /// this voter's turn.
    pub(crate) fn next_eviction(
        &mut self,
        cx: &Context,
        evidence: VoterEvidence<'_>,
        view: &View,
    ) -> Option<Delta> {
        let mut dead = Vec::new();
        for (subject, since) in suspended(view) {
            let Some(round) = self.rounds.get(&subject) else { continue };
            // A voter that hears the subject leaves its eviction to others.
            if evidence.allows(cx, view, &subject, Opinion::Suspect)
                && round.is_certified(view, since)
            {
                dead.push(subject);
            }
        }
        if dead.is_empty() {
            self.eviction_ready = None;
            return None;
        }
        let ready_since = *self.eviction_ready.get_or_insert(cx.now.boot);
        // All voters have the certificates at about the same time, so they propose in rank order.
        let turn = (ready_since, cx.rank(view, evidence.observations));
        self.next_batch(cx, view, dead, view.suspended.len(), turn).map(Delta::Evict)
    }
}
