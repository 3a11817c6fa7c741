//! Evidence from observers, in clusters that are too large for voters to observe every node.
//!
//! A voter that is asked about a subject it does not observe asks those that do, and repeats the question to those that
//! do not answer. If fewer than half of them answer (they may have died together), or if they disagree, the voter calls
//! the subject itself (E1).

use std::collections::BTreeMap;
use std::time::Duration;

use super::{Eviction, ObserverPoll, ObserverPolls};
use crate::core::chain::{Subject, VOTERS_MAX, View};
use crate::core::clock::Now;
use crate::core::identity::{Incarnation, NodeId};
use crate::core::opinion::Opinion;
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::message::{Message, Recipient};
use crate::core::quorum::observations::Witness;
use crate::core::quorum::output::Output;
use crate::core::quorum::register::Register;

impl<R: Register> Quorum<R> {
    /// Asks the observers of a subject on behalf of a voter.
    pub(crate) fn inquire(&mut self, witness: &dyn Witness, asker: Recipient, asked: u32, subject: &Subject) {
        if let Some(poll) = self.inquiries.open.get_mut(subject) {
            // The outcome answers only the first question of each voter. For a later one, the testimony collected so
            // far may be too old (D1).
            let waits = poll.askers.iter().any(|(to, _)| *to == asker);
            if !waits && poll.askers.len() < VOTERS_MAX {
                poll.askers.push((asker, asked));
            }
            return;
        }
        if self.inquiries.open.len() >= ObserverPolls::MAX {
            return;
        }
        self.inquiries.next_question = self.inquiries.next_question.wrapping_add(1);
        let question = self.inquiries.next_question;
        let poll = ObserverPoll {
            question,
            until: self.now.boot,
            observers: witness.observers(subject),
            answers: BTreeMap::new(),
            askers: vec![(asker, asked)],
            asked: 0,
            calls: 0,
            unreachable: false,
        };
        self.inquiries.open.insert(subject.clone(), poll);
        self.advance_polls(witness);
    }

    /// Asks the observers that have not answered yet.
    fn ask_observers(&mut self, subject: &Subject) {
        let Some(poll) = self.inquiries.open.get_mut(subject) else { return };
        poll.asked += 1;
        poll.until = self.now.boot + self.settings.ballot_timeout / ObserverPoll::TRIES;
        let question = poll.question;
        let silent = poll.observers.iter().filter(|observer| !poll.answers.contains_key(observer));
        for observer in silent.copied().collect::<Vec<_>>() {
            let poll = Message::Inquire { question, subject: subject.clone() };
            self.send(Recipient::Member(observer), poll);
        }
    }

    /// As an observer: says what this node observes itself, and nothing else.
    ///
    /// If it hears the subject, but the subject has long called itself isolated, the answer is *unsure*. This node
    /// cannot tell whether the voters reach the subject. They find out when they call it (T4).
    pub(crate) fn on_inquire(
        &mut self,
        witness: &dyn Witness,
        voter: Recipient,
        question: u32,
        subject: &Subject,
    ) {
        let Some(seen) = witness.sight(subject) else { return };
        let opinion = match seen.opinion {
            _ if seen.outlived => Opinion::Suspect,
            Opinion::Trust if seen.deaf => Opinion::Suspect,
            Opinion::Trust if seen.isolated => Opinion::Unsure,
            opinion => opinion,
        };
        let silent = match opinion {
            Opinion::Suspect if !seen.is_of_silence() => Duration::MAX,
            Opinion::Suspect => self.now.boot.saturating_sub(seen.heard),
            _ => Duration::ZERO,
        };
        let silent_ms = u32::try_from(silent.as_millis()).unwrap_or(u32::MAX);
        self.send(voter, Message::Testimony { question, opinion, silent_ms });
    }

    /// Takes an observer's answer. The caller has checked who sent it.
    pub(crate) fn on_observer_reply(
        &mut self,
        witness: &dyn Witness,
        from: Recipient,
        question: u32,
        testimony: (Opinion, Duration),
    ) {
        let Recipient::Member(observer) = from else { return };
        let Some((subject, poll)) = self.inquiries.open.iter_mut().find(|(_, i)| i.question == question)
        else {
            return;
        };
        if !poll.observers.contains(&observer) {
            return;
        }
        poll.answers.insert(observer, testimony);
        if let Some(opinion) = poll.settled() {
            let subject = subject.clone();
            self.conclude_from_silence(witness, &subject, opinion);
        }
    }

    /// Takes an answer to this voter's own call. Any life of the subject's name may have sent it.
    pub fn handle_pong(&mut self, now: Now, question: u32, id: &NodeId, incarnation: Incarnation) {
        self.advance(now);
        let called = |(subject, poll): &(&Subject, &ObserverPoll)| {
            poll.calls > 0 && poll.question == question && subject.id == *id
        };
        let subject = self.inquiries.open.iter().find(called).map(|(subject, _)| subject.clone());
        match subject {
            Some(subject) if incarnation > subject.incarnation => {
                self.conclude(&subject, Opinion::Suspect);
                // A later life has answered, so this one is over. That counts at once: there is no silence to wait for.
                if let Some(view) = self.voting().cloned() {
                    self.certify_on_evidence(&view, &subject);
                }
            }
            Some(subject) if incarnation == subject.incarnation => {
                self.conclude(&subject, Opinion::Trust);
                self.end_silence(&subject);
            }
            _ => {}
        }
    }

    /// Notes that a call is impossible, because this node does not know where the subject is.
    pub fn handle_uncallable(&mut self, question: u32) {
        let called = |poll: &&mut ObserverPoll| poll.calls > 0 && poll.question == question;
        if let Some(poll) = self.inquiries.open.values_mut().find(called) {
            poll.unreachable = true;
        }
    }

    /// Takes the next step in each inquiry whose time is up: asks the observers again, calls the subject, or concludes.
    /// A subject without observers is called at once.
    pub(crate) fn advance_polls(&mut self, witness: &dyn Witness) {
        let now = self.now.boot;
        let due = |poll: &ObserverPoll| poll.until <= now;
        let over: Vec<Subject> =
            self.inquiries.open.iter().filter(|(_, i)| due(i)).map(|(subject, _)| subject.clone()).collect();
        for subject in over {
            // This voter may have begun to observe the subject itself. Then its own opinion is the answer.
            let view = self.voting().cloned();
            if let Some(own) = view.as_ref().and_then(|view| self.opinion(view, witness, &subject)) {
                self.conclude(&subject, own);
                if own != Opinion::Suspect {
                    self.end_silence(&subject);
                }
                continue;
            }
            let crowd = self.cases.is_mass_failure();
            let young = now < self.begun + self.deaf_after();
            let Some(poll) = self.inquiries.open.get_mut(&subject) else { continue };
            let asked = poll.asked >= ObserverPoll::TRIES || poll.observers.is_empty();
            let agreed = asked.then(|| poll.at_the_end()).flatten();
            // A death needs calls of its own. Between those of the roll, a suspended node may have come back.
            let accused = view.as_ref().is_some_and(|view| subject.suspended_since(view).is_some());
            let absent = || crowd && !accused && witness.absent_since(&subject).is_some();
            let called = poll.calls >= ObserverPoll::TRIES || asked && absent();
            let called = called.then(|| match poll.unanswered() {
                // The subject was never called: this voter has just started, and has yet to learn who the members are.
                Opinion::Suspect if poll.unreachable && young => Opinion::Unsure,
                opinion => opinion,
            });
            match agreed.or(called) {
                Some(opinion) => self.conclude_from_silence(witness, &subject, opinion),
                None if !asked => self.ask_observers(&subject),
                None => {
                    poll.calls += 1;
                    poll.until = now + self.settings.ballot_timeout / ObserverPoll::TRIES;
                    let question = poll.question;
                    self.outputs.push(Output::Call { member: subject.id.key(), question }, 0);
                }
            }
        }
    }

    /// Concludes an inquiry whose outcome may rest on silence.
    ///
    /// While this voter is reacquainting, silence says nothing, since the observers may have been cut off as well (D6).
    /// No silence is certified before it has lasted for as long as a voucher does, whether or not this voter gave one
    /// (D7).
    fn conclude_from_silence(&mut self, witness: &dyn Witness, subject: &Subject, opinion: Opinion) {
        let Some(view) = self.voting().cloned() else {
            self.conclude(subject, opinion);
            return;
        };
        if opinion != Opinion::Suspect {
            self.conclude(subject, opinion);
            self.end_silence(subject);
            return;
        }
        if self.is_recovering(&view, witness) {
            self.conclude(subject, Opinion::Unsure);
            return;
        }
        let silent = self.inquiries.open.get(subject).and_then(ObserverPoll::silent);
        let absent = witness.absent_since(subject).unwrap_or(self.now.boot);
        self.conclude(subject, opinion);
        let now = self.now.boot;
        // Observers listen all the time. Calls that are far apart would miss that the subject was back in between (D7).
        let patience = (self.cases.is_mass_failure() && silent.is_some())
            .then(|| self.rank_delay(self.rank(&view, witness)));
        let Some(round) = self.cases.open.get_mut(subject) else { return };
        // Only calls can be unanswered. What observers say does not count here.
        round.unanswered_since = silent.is_none().then(|| round.unanswered_since.unwrap_or(now).min(absent));
        let since = silent.map_or(round.unanswered_since.unwrap_or(now), |silent| now.saturating_sub(silent));
        let long_enough = since + view.vouch_for.get();
        if now >= long_enough {
            self.certify_on_evidence(&view, subject);
        } else if subject.suspended_since(&view).is_some() {
            // Ask again when the silence has lasted long enough, with some time to spare: the next answer may take longer.
            let due = long_enough + self.settings.interval / 8;
            round.next = match patience {
                // Each question makes all voters ask all observers. In a crowd, those in between would be most of the traffic.
                Some(patience) => due.min(now + Eviction::PACE.1 * self.settings.interval) + patience / 4,
                None => round.next.min(due),
            };
        }
    }

    /// Notes that the subject has answered a call, or that somebody hears it.
    fn end_silence(&mut self, subject: &Subject) {
        if let Some(round) = self.cases.open.get_mut(subject) {
            round.unanswered_since = None;
        }
    }

    /// Closes an inquiry, and tells all voters that asked.
    fn conclude(&mut self, subject: &Subject, opinion: Opinion) {
        let Some(poll) = self.inquiries.open.remove(subject) else { return };
        for (to, question) in poll.askers {
            self.send(to, Message::Answer { question, subject: subject.clone(), opinion });
        }
    }

    fn certify_on_evidence(&mut self, view: &View, subject: &Subject) {
        let suspension = view.suspended.get(&subject.id).filter(|s| s.incarnation == subject.incarnation);
        let Some(since) = suspension.map(|s| s.since) else { return };
        if self.vouching.until(subject).passed_on_both(self.now.into()) {
            self.issue(view, subject, since);
        }
    }
}
