//! Observer polls, for clusters that are too large for the voters to observe every node.
//!
//! A voter that is queried about a subject it does not observe polls the nodes that do, and retries
//! those that do not reply. If fewer than half of them reply (they may have died together), or if
//! they disagree, the voter probes the subject directly (E1).

use std::time::Duration;

use super::observer_replies::ObserverPoll;
use super::opinion::VoterEvidence;
use super::rounds::{Eviction, FEW_SUBJECTS, ROUNDS_MAX, is_urgent};
use crate::core::consensus::quorum::message::{Message, Recipient};
use crate::core::consensus::quorum::{context::Context, output::Output, vouchers::Vouchers};
use crate::core::types::identity::{Incarnation, NodeId};
use crate::core::types::opinion::Opinion;
use crate::core::types::view::{Subject, VOTERS_MAX};

/// How often the observers are polled within one ballot timeout, and the subject probed within
/// another, so that one lost datagram does not change the outcome. More tries would mostly repeat
/// requests whose replies are still on their way.
const TRIES: u32 = 3;
/// A query that waits for the minimum silence (D7) comes an interval divided by this later. Without
/// a margin the silence could fall just short, which costs another poll. A larger one delays the
/// eviction.
const SILENCE_MARGIN_DIVISOR: u32 = 8;
/// The budget is charged only when requests leave, so this bounds how far polls overdraw it.
const POLLS_IN_OVERLOAD_MAX: usize = 12;
/// A first probe leaves an interval divided by this before the poll, so that its reply comes first.
const HEAD_START_DIVISOR: u32 = 8;

/// If the subject is probed first: how long after that the observers are polled.
fn wait_after_probe(
    cx: &Context,
    evidence: VoterEvidence<'_>,
    subject: &Subject,
) -> Option<Duration> {
    if evidence.observations.is_overloaded() {
        return Some(cx.settings.ballot_timeout / TRIES);
    }
    let is_suspended = cx.voting().is_some_and(|view| subject.suspended_since(view).is_some());
    (evidence.observations.probes_before_polls() && !is_suspended)
        .then(|| cx.settings.interval / HEAD_START_DIVISOR)
}

impl Eviction {
    /// Polls the observers of a subject on behalf of a voter's query.
    pub(super) fn start_poll(
        &mut self,
        cx: &mut Context,
        evidence: VoterEvidence<'_>,
        by: (Recipient, u32),
        of: &Subject,
    ) {
        if let Some(poll) = self.polls.get_mut(of) {
            // The outcome answers only each voter's first query. For a later one, the replies may
            // be too old (D1).
            if poll.askers.iter().all(|(to, _)| *to != by.0) && poll.askers.len() < VOTERS_MAX {
                poll.askers.push(by);
            }
        } else if self.has_room_for_poll(cx, evidence, of) {
            self.last_poll = self.last_poll.wrapping_add(1);
            let mut poll = ObserverPoll {
                number: self.last_poll,
                until: cx.now.boot,
                observers: evidence.observations.observers(of),
                askers: vec![by],
                ..ObserverPoll::default()
            };
            if let Some(wait) = wait_after_probe(cx, evidence, of)
                && !poll.observers.is_empty()
            {
                // If the subject answers, one probe has replaced the whole poll.
                cx.outputs.push(Output::Probe { member: of.id.key(), question: poll.number }, 0);
                poll.has_probed_first = true;
                poll.until += wait;
            }
            self.polls.insert(of.clone(), poll);
            self.advance_polls(cx, evidence);
        }
    }

    /// Without room a query gets no answer, and is repeated. Lease owners, voters and single
    /// crashes do not wait for the traffic budget.
    fn has_room_for_poll(
        &self,
        cx: &Context,
        evidence: VoterEvidence<'_>,
        subject: &Subject,
    ) -> bool {
        let observations = evidence.observations;
        if !observations.is_overloaded() || cx.voting().is_some_and(|view| is_urgent(view, subject))
        {
            return self.polls.len() < ROUNDS_MAX;
        }
        self.polls.len() < POLLS_IN_OVERLOAD_MAX
            && (self.rounds.len() <= FEW_SUBJECTS || observations.may_poll())
    }

    /// Handles an observer's reply. The caller has checked who sent it.
    pub(crate) fn on_observer_reply(
        &mut self,
        cx: &mut Context,
        evidence: VoterEvidence<'_>,
        from: Recipient,
        number: u32,
        reply: (Opinion, Duration),
    ) {
        if let Recipient::Member(observer) = from
            && let Some((subject, poll)) =
                self.polls.iter_mut().find(|(_, poll)| poll.number == number)
            && poll.observers.contains(&observer)
        {
            poll.replies.insert(observer, reply);
            if let Some(opinion) = poll.majority() {
                let subject = subject.clone();
                self.conclude_from_silence(cx, evidence, &subject, opinion);
            }
        }
    }

    pub(crate) fn on_probe_reply(
        &mut self,
        cx: &mut Context,
        vouchers: &Vouchers,
        number: u32,
        id: &NodeId,
        incarnation: Incarnation,
    ) {
        let probed =
            self.polls.iter().find(|(subject, poll)| poll.has_probed(number) && subject.id == *id);
        let Some((subject, poll)) = probed else { return };
        let subject = subject.clone();
        // A first probe ends a poll only with trust. Observers that have not heard of a restart yet
        // would undo a suspension at once.
        mark!(first_probe_finds_restart if incarnation > subject.incarnation && poll.probes == 0);
        if incarnation > subject.incarnation && poll.probes > 0 {
            // A later incarnation has replied, so this one has ended. There is no silence to wait
            // for.
            self.conclude(cx, &subject, Opinion::Suspect);
            self.certify_polled(cx, vouchers, &subject);
        } else if incarnation == subject.incarnation
            || (incarnation < subject.incarnation && !mutant!(IgnoresEarlierIncarnations))
        {
            // A verdict on the subject would end an earlier incarnation too (D8).
            self.conclude_observed(cx, &subject, Opinion::Trust);
        }
    }

    pub(crate) fn on_address_unknown(&mut self, number: u32) {
        if let Some(poll) = self.polls.values_mut().find(|poll| poll.has_probed(number)) {
            poll.address_unknown = true;
        }
    }

    /// Takes the next step in each poll whose timer is due: polls the observers again, probes the
    /// subject, or concludes. A subject without observers is probed at once.
    pub(crate) fn advance_polls(&mut self, cx: &mut Context, evidence: VoterEvidence<'_>) {
        let now = cx.now.boot;
        // Concluding a poll removes it, so the subjects are collected first.
        let mut due = Vec::new();
        for (subject, poll) in &self.polls {
            if poll.until <= now {
                due.push(subject.clone());
            }
        }
        for subject in due {
            // This voter may have begun to observe the subject itself. Its own opinion is then the
            // answer.
            if let Some(view) = cx.voting()
                && let Some(own) = evidence.opinion(cx, view, &subject)
            {
                self.conclude_observed(cx, &subject, own);
                continue;
            }
            let has_backlog = self.has_backlog();
            let Some(poll) = self.polls.get_mut(&subject) else { continue };
            let polled = poll.tries >= TRIES || poll.observers.is_empty();
            // An eviction needs probes of its own: a suspended node may have come back between
            // those of the sweep.
            let suspended = cx.voting().is_some_and(|view| subject.suspended_since(view).is_some());
            // With a backlog, the unanswered probes of the sweep replace those that would end the
            // poll (M2).
            let all_asked = polled || poll.replies.len() >= poll.observers.len();
            let probed = poll.probes >= TRIES
                || (all_asked
                    && has_backlog
                    && !suspended
                    && evidence.observations.absent_since(&subject).is_some());
            let mut outcome = if polled { poll.unanimous() } else { None };
            if outcome.is_none() && probed {
                outcome = Some(match poll.after_failed_probes() {
                    // No probe was sent: this voter has just started, and does not know the members
                    // yet.
                    Opinion::Suspect
                        if poll.address_unknown && now < cx.started + cx.deaf_after() =>
                    {
                        Opinion::Unsure
                    }
                    opinion => opinion,
                });
            }
            if let Some(opinion) = outcome {
                self.conclude_from_silence(cx, evidence, &subject, opinion);
                continue;
            }
            let question = poll.number;
            poll.until = now + cx.settings.ballot_timeout / TRIES;
            if polled {
                poll.probes += 1;
                // A probe depends on no hard state, so it waits for no write.
                cx.outputs.push(Output::Probe { member: subject.id.key(), question }, 0);
            } else {
                poll.tries += 1;
                for &observer in poll.observers.iter().filter(|key| !poll.replies.contains_key(key))
                {
                    cx.send(
                        Recipient::Member(observer),
                        Message::ObserverPoll { question, subject: subject.clone() },
                    );
                }
            }
        }
    }

    /// Concludes a poll whose outcome may rest on silence.
    ///
    /// While this voter is recovering from a partition, silence proves nothing, since the observers
    /// may have been cut off as well (D6). A silence is certified only after a full lease length,
    /// whether or not this voter gave a voucher (D7).
    fn conclude_from_silence(
        &mut self,
        cx: &mut Context,
        evidence: VoterEvidence<'_>,
        subject: &Subject,
        opinion: Opinion,
    ) {
        let Some(view) = cx.voting().cloned() else { return self.conclude(cx, subject, opinion) };
        if opinion != Opinion::Suspect {
            return self.conclude_observed(cx, subject, opinion);
        }
        if evidence.is_recovering(cx, &view) {
            return self.conclude(cx, subject, Opinion::Unsure);
        }
        let now = cx.now.boot;
        let silent = self.polls.get(subject).and_then(ObserverPoll::silence);
        let absent = evidence.observations.absent_since(subject).unwrap_or(now);
        self.conclude(cx, subject, opinion);
        let Some(round) = self.rounds.get_mut(subject) else { return };
        // Only probes can be unanswered. The observers' replies do not count here.
        let since = if let Some(silent) = silent {
            round.unanswered_since = None;
            now.saturating_sub(silent)
        } else {
            let since = round.unanswered_since.unwrap_or(now).min(absent);
            round.unanswered_since = Some(since);
            since
        };
        let long_enough = since + view.lease_length.get();
        if now >= long_enough {
            self.certify_polled(cx, evidence.vouchers, subject);
        } else if subject.suspended_since(&view).is_some() {
            // Query again when the silence is long enough, with a margin because the next reply may
            // take longer.
            round.next_query =
                round.next_query.min(long_enough + cx.settings.interval / SILENCE_MARGIN_DIVISOR);
        }
    }

    /// Concludes a poll, and ends the subject's silence unless the outcome is *suspect*.
    fn conclude_observed(&mut self, cx: &mut Context, subject: &Subject, opinion: Opinion) {
        self.conclude(cx, subject, opinion);
        if opinion != Opinion::Suspect
            && let Some(round) = self.rounds.get_mut(subject)
        {
            round.unanswered_since = None;
        }
    }

    /// Closes a poll, and answers all voters that wait for it.
    fn conclude(&mut self, cx: &mut Context, subject: &Subject, opinion: Opinion) {
        let Some(poll) = self.polls.remove(subject) else { return };
        for (to, question) in poll.askers {
            cx.send(to, Message::Answer { question, subject: subject.clone(), opinion });
        }
    }
}
