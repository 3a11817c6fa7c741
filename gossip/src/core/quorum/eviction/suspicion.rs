//! Cases: the nodes under suspicion that a voter asks the others about.
//!
//! Only answers to this voter's own questions count, and only while they are fresh (D1). Silence does not count while a
//! majority depends on voters that have only just come back (D6). A suspended node stays a case at every voter until it
//! is restored or dead (D4).

use std::collections::BTreeSet;
use std::time::Duration;

use super::{Eviction, SuspicionRound};
use crate::core::chain::{Delta, SUSPENDED_MAX, Subject, Subjects, View, majority};
use crate::core::identity::{Identity, StorageId};
use crate::core::opinion::Opinion;
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::message::{Message, Recipient};
use crate::core::quorum::observations::Witness;
use crate::core::quorum::register::Register;

impl<R: Register> Quorum<R> {
    /// Opens cases, asks about those that are open, and closes those that are over.
    pub(crate) fn update_rounds(&mut self, witness: &dyn Witness) {
        let Some(view) = self.voting().cloned() else {
            self.cases.open.clear();
            return;
        };
        let suspended = view.suspended.iter();
        let mut subjects: BTreeSet<Subject> =
            suspended.map(|(id, s)| Subject { id: id.clone(), incarnation: s.incarnation }).collect();
        let suspects = witness.suspects().into_iter().chain(self.doubtful_owners(&view, witness));
        let doubted = |subject: &Subject| {
            let good = view.is_good(&subject.id, subject.incarnation);
            good && self.opinion(&view, witness, subject).is_none_or(|opinion| opinion == Opinion::Suspect)
        };
        subjects.extend(suspects.filter(doubted));
        self.cases.crowded = subjects.len() > Eviction::MAX;
        if self.cases.crowded {
            let suspended = |subject: &Subject| subject.suspended_since(&view).is_some();
            let now = self.now.boot;
            let since = now.saturating_sub(self.settings.answer_max);
            // A turn ends when the next question is due, unless a majority suspects the subject (D4).
            let stays = |round: &SuspicionRound| {
                let lasts = round.asked.is_empty() || now < round.next;
                lasts || round.is_answered(&view, Opinion::Suspect, since)
            };
            subjects = self.cases.take_turns(subjects, suspended, stays);
        }
        self.cases.open.retain(|subject, _| subjects.contains(subject));
        let rank = self.rank(&view, witness);
        for (subject, round) in &mut self.cases.open {
            // Whoever is heard again after it was suspended may hold a lease that is about to run out.
            let back = || {
                witness.sight(subject).is_some_and(|seen| seen.opinion == Opinion::Trust && !seen.outlived)
            };
            if round.suspected && subject.suspended_since(&view).is_some() && back() {
                (round.suspected, round.next) = (false, self.now.boot);
            }
        }
        let mut subjects = Vec::from_iter(subjects);
        if self.cases.crowded {
            // Voters that are asked about too many subjects at once answer about the first ones only. Begin with
            // another subject each time, so that these are not always the same.
            let first = self.rng.below(subjects.len());
            subjects.rotate_left(first);
        }
        for subject in subjects {
            self.ask_about(&view, witness, &subject, rank);
        }
    }

    /// Lease owners that this voter does not hear, or hears in a later life (I4).
    fn doubtful_owners(&self, view: &View, witness: &dyn Witness) -> BTreeSet<Subject> {
        let heard = |owner: &Identity| {
            witness.identity(&owner.id).is_some_and(|now| now.incarnation <= owner.incarnation)
        };
        // This runs once an interval, and allocates nothing while all owners are heard.
        let owners = view.leases.iter().map(|(_, grant)| &grant.owner).filter(|owner| !heard(owner));
        owners.map(|owner| Subject { id: owner.id.clone(), incarnation: owner.incarnation }).collect()
    }

    /// Asks all voters, this one included, about a subject if the next question is due.
    fn ask_about(&mut self, view: &View, witness: &dyn Witness, subject: &Subject, rank: u32) {
        let (now, interval) = (self.now.boot, self.settings.interval);
        let (rank_delay, timeout) = (self.rank_delay(rank), self.settings.ballot_timeout);
        let question = self.cases.next_question.wrapping_add(1);
        let by_turns = self.cases.crowded && subject.suspended_since(view).is_none();
        let round = self.cases.of(subject, now);
        if now < round.opened + rank_delay || now < round.next {
            round.next = round.next.max(round.opened + rank_delay);
            return;
        }
        let old = by_turns || now > round.opened + Eviction::OLD * interval;
        let pace = if old { Eviction::PACE.1 } else { Eviction::PACE.0 };
        round.next = now + (pace * interval).max(timeout) * (1 + rank);
        round.suspected = witness.sight(subject).is_some_and(|seen| seen.opinion != Opinion::Trust);
        round.asked.push_front((question, now));
        round.asked.truncate(Eviction::QUESTIONS_MAX);
        self.cases.next_question = question;
        self.send_voters(view, &Message::Ask { question, subject: subject.clone() });
    }

    pub(crate) fn on_ask(
        &mut self,
        witness: &dyn Witness,
        sender: Recipient,
        from: StorageId,
        question: u32,
        subject: &Subject,
    ) {
        let Some(view) = self.voting().cloned() else { return };
        if !view.electorate.votes(&from) {
            return;
        }
        let answer = match self.opinion(&view, witness, subject) {
            Some(Opinion::Suspect) | None if self.is_cut_off(&view, witness, &from, subject) => {
                Some(Opinion::Unsure)
            }
            opinion => opinion,
        };
        match answer {
            Some(opinion) => {
                self.send(sender, Message::Answer { question, subject: subject.clone(), opinion });
            }
            None => self.inquire(witness, sender, question, subject),
        }
        self.repeat_certificate(sender, subject);
    }

    /// Whether the subject may seem silent only because the network was cut (D6).
    ///
    /// That is so if this voter does not yet hear the voter that asks, or is reacquainting. It is never so for a
    /// suspended subject, or for a life that is known to be over.
    fn is_cut_off(&self, view: &View, witness: &dyn Witness, asker: &StorageId, subject: &Subject) -> bool {
        let over = subject.id == self.identity.id || witness.sight(subject).is_some_and(|seen| seen.outlived);
        let name = view.electorate.voters.get(asker);
        let heard = name.is_some_and(|name| witness.heard_since(asker, name).is_some());
        let cut = (!heard && *asker != self.identity.storage) || self.is_recovering(view, witness);
        cut && !over && subject.suspended_since(view).is_none()
    }

    /// Whether this voter is reacquainting (D6): some voters have only just come back, and there is no majority without
    /// them. Other nodes may not have been heard again yet.
    pub(crate) fn is_recovering(&self, view: &View, witness: &dyn Witness) -> bool {
        let length = Eviction::RECOVERY_INTERVALS * self.settings.interval;
        let voters = &view.electorate.voters;
        let since = |voter: &StorageId| witness.heard_since(voter, voters.get(voter)?);
        let lately = |since: Duration| self.now.boot < since + length;
        let settled = |voter: &StorageId| {
            *voter == self.identity.storage || since(voter).is_some_and(|since| !lately(since))
        };
        voters.keys().any(|voter| since(voter).is_some_and(lately)) && !majority(voters, settled)
    }

    /// What this voter thinks of a silent subject: *suspect*, or *unsure* while it is reacquainting.
    fn suspect_unless_recovering(&self, view: &View, witness: &dyn Witness) -> Opinion {
        if self.is_recovering(view, witness) { Opinion::Unsure } else { Opinion::Suspect }
    }

    pub(crate) fn on_answer(&mut self, from: StorageId, question: u32, subject: &Subject, opinion: Opinion) {
        let is_own = |view: &View| view.electorate.votes(&from);
        if !self.voting().is_some_and(|view| is_own(view)) {
            return;
        }
        if let Some(round) = self.cases.open.get_mut(subject)
            && let Some((_, asked)) = round.asked.iter().find(|(asked, _)| *asked == question)
            && round.answers.get(&from).is_none_or(|(_, of)| of <= asked)
        {
            round.answers.insert(from, (opinion, *asked));
        }
    }

    /// This voter's answer about a subject. `None` if it has to ask the observers first.
    pub(crate) fn opinion(&self, view: &View, witness: &dyn Witness, subject: &Subject) -> Option<Opinion> {
        if subject.id == self.identity.id {
            // A node that answers is alive. Without its own word, one of two voters could never be restored. It also
            // knows best that its former lives are over.
            let over = subject.incarnation < self.identity.incarnation;
            return Some(if over { Opinion::Suspect } else { Opinion::Trust });
        }
        let seen = witness.sight(subject)?;
        let zombie = seen.isolated
            && view.suspension(&subject.id, subject.incarnation).is_none()
            && self.in_quorum_for(self.deaf_after());
        Some(match seen.opinion {
            _ if seen.outlived => Opinion::Suspect,
            Opinion::Trust if seen.deaf || zombie => self.suspect_unless_recovering(view, witness),
            // Others may still reach the subject, or this voter may be cut off itself. But a majority of voters that
            // has not heard the subject for so long does not vouch for it either, and its leases must not stay taken
            // for ever (T4).
            Opinion::Unsure if self.now.boot >= seen.heard + self.deaf_after() => {
                self.suspect_unless_recovering(view, witness)
            }
            Opinion::Suspect => self.suspect_unless_recovering(view, witness),
            opinion => opinion,
        })
    }

    /// The restoration or suspension that fresh answers from a majority call for, if any.
    pub(crate) fn next_suspension_change(&mut self, view: &View, witness: &dyn Witness) -> Option<Delta> {
        let since = self.now.boot.saturating_sub(self.settings.answer_max);
        let says = |round: &SuspicionRound, opinion: Opinion| round.is_answered(view, opinion, since);
        let suspended =
            |s: &Subject| view.suspended.get(&s.id).is_some_and(|x| x.incarnation == s.incarnation);
        // This voter does not act on others' answers if its own present opinion contradicts them.
        let agrees = |subject: &Subject, opinion: Opinion| {
            self.opinion(view, witness, subject).is_none_or(|own| own == opinion)
        };
        let trusted = |(subject, round): &(&Subject, &SuspicionRound)| {
            suspended(subject) && says(round, Opinion::Trust) && agrees(subject, Opinion::Trust)
        };
        if let Some((subject, _)) = self.cases.open.iter().find(trusted) {
            return Some(Delta::Restore(subject.clone()));
        }
        let mut suspects = Subjects::default();
        for (subject, round) in &self.cases.open {
            let Subject { id, incarnation } = subject;
            let room = view.suspended.len() + suspects.len() < SUSPENDED_MAX;
            // A former life must be dead or restored before this one is suspended (D5), so no suspension in force is
            // replaced.
            if room
                && !view.suspended.contains(id)
                && view.is_good(id, *incarnation)
                && says(round, Opinion::Suspect)
                && agrees(subject, Opinion::Suspect)
            {
                // Subjects that do not fit are left for the next view.
                let _ = suspects.insert(id.clone(), *incarnation);
            }
        }
        // A voter that is suspended or gone itself leaves suspensions to the others, who see more, unless its rank is
        // 0. A voter that is reacquainting proposes none (D6).
        let rank = self.rank(view, witness);
        let own = view.is_good(&self.identity.id, self.identity.incarnation) || rank == 0;
        let propose = !suspects.is_empty() && own && !self.is_recovering(view, witness);
        (propose && self.is_time_for(&suspects, rank)).then_some(Delta::Suspend(suspects))
    }

    /// Whether it is time to propose these suspects. A few are proposed at once: voters ask in the order of their ranks, so the
    /// first knows first. In a crowd all know at about the same time, and must not compete. Then each decision is to name as many
    /// as it can, too.
    fn is_time_for(&mut self, suspects: &Subjects, rank: u32) -> bool {
        if !self.cases.is_mass_failure() {
            self.cases.gathering = None;
            return true;
        }
        let since = *self.cases.gathering.get_or_insert(self.now.boot);
        self.now.boot >= since + self.rank_delay(rank) + self.batch_delay(suspects)
    }

    /// How long to wait in a crowd for others to join these subjects.
    pub(crate) fn batch_delay(&self, subjects: &Subjects) -> Duration {
        let more = self.cases.is_mass_failure() && !subjects.is_full();
        if more { self.settings.ballot_timeout / 16 } else { Duration::ZERO }
    }

    /// Whether this voter knows of a verdict or a change of voters that is under way (D2).
    ///
    /// An old case does not count unless its subject is suspended: a single broken link may keep such a case open for
    /// good.
    pub(crate) fn verdict_is_pending(&self) -> bool {
        let Some(view) = self.view() else { return false };
        let recently = self.now.boot.saturating_sub(Eviction::OLD * self.settings.interval);
        let pending = |(subject, round): (&Subject, &SuspicionRound)| {
            let lively = round.opened >= recently || subject.suspended_since(view).is_some();
            lively && !round.asked.is_empty()
        };
        view.electorate.next.is_some() || self.cases.open.iter().any(pending)
    }
}
