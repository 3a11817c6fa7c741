//! Suspicion rounds: a voter queries all voters about a suspect, and proposes to suspend or restore it.
//!
//! Only answers to this voter's own queries count, and only while they are fresh (D1). Silence does not count while a
//! majority depends on voters that have only just come back (D6). Every voter keeps a round for a suspended node until
//! it is restored or evicted (D4).

use std::collections::BTreeSet;

use super::opinion::{Evidence, suspended};
use super::state::{Eviction, ROUNDS_MAX, SLOW_QUERY_INTERVALS, SuspicionRound, is_urgent};
use crate::core::quorum::context::Context;
use crate::core::quorum::message::{Message, Recipient};
use crate::core::quorum::observations::Observations;
use crate::core::types::identity::{Identity, StorageId};
use crate::core::types::opinion::Opinion;
use crate::core::view::{Delta, SUSPENDED_MAX, Subject, View};

/// The number of intervals between two queries in a new round.
const QUERY_INTERVALS: u32 = 2;
/// The age, in intervals, from which a round is old.
const OLD_INTERVALS: u32 = 100;
/// How many queries a round remembers. An answer to an earlier one is ignored.
const QUERIES_MAX: usize = 4;

impl Eviction {
    /// Opens and closes rounds, and sends the queries that are due.
    pub(crate) fn update_rounds(&mut self, cx: &mut Context, ev: Evidence<'_>) {
        let Some(view) = cx.voting().cloned() else { return self.rounds.clear() };
        let mut subjects: BTreeSet<Subject> = suspended(&view).map(|(subject, _)| subject).collect();
        let suspects = ev.seen.suspects().into_iter().chain(unheard_owners(&view, ev.seen));
        let good = suspects.filter(|subject| view.is_good(&subject.id, subject.incarnation));
        subjects.extend(good.filter(|subject| ev.allows(cx, &view, subject, Opinion::Suspect)));
        self.overloaded = subjects.len() > ROUNDS_MAX;
        if self.overloaded {
            subjects = self.take_turns(cx, &view, subjects);
        }
        self.rounds.retain(|subject, _| subjects.contains(subject));
        let rank = cx.rank(&view, ev.seen);
        for (subject, round) in &mut self.rounds {
            // Query at once about a suspended node that is heard again: it may hold a lease that is about to expire.
            let back = || ev.seen.sight(subject).is_some_and(|s| s.opinion == Opinion::Trust && !s.outlived);
            if round.suspected && subject.suspended_since(&view).is_some() && back() {
                (round.suspected, round.next_query) = (false, cx.now.boot);
            }
        }
        let mut subjects = Vec::from_iter(subjects);
        if self.overloaded {
            // A voter that gets too many queries at once answers only the first ones, so start at a random subject.
            let first = cx.rng.below(subjects.len());
            subjects.rotate_left(first);
        }
        for subject in subjects {
            self.query(cx, ev.seen, &view, &subject, rank);
        }
    }

    /// Chooses subjects when there are too few rounds for all: those that are suspended (D4), those whose turn
    /// continues, and as many others as fit, in rotation (L1).
    fn take_turns(&mut self, cx: &Context, view: &View, subjects: BTreeSet<Subject>) -> BTreeSet<Subject> {
        // A turn ends when the next query is due, unless a majority suspects the subject (D4).
        let continues = |round: &SuspicionRound| {
            let lasts = round.queries.is_empty() || cx.now.boot < round.next_query;
            lasts || round.has_majority(cx, view, Opinion::Suspect)
        };
        let (mut chosen, others): (BTreeSet<_>, BTreeSet<_>) =
            subjects.into_iter().partition(|subject| subject.suspended_since(view).is_some());
        let (open, mut waiting): (Vec<_>, Vec<_>) =
            others.into_iter().partition(|subject| self.rounds.get(subject).is_some_and(continues));
        let next = waiting.partition_point(|subject| Some(subject) <= self.cursor.as_ref());
        waiting.rotate_left(next);
        waiting.sort_by_cached_key(|subject| !is_urgent(view, subject));
        let room = ROUNDS_MAX - chosen.len();
        let kept = open.len().min(room);
        waiting.truncate(room - kept);
        self.cursor = waiting.last().cloned().or(self.cursor.take());
        chosen.extend(open.into_iter().take(kept).chain(waiting));
        chosen
    }

    /// Queries all voters, including this one, about a subject if the next query is due.
    fn query(
        &mut self,
        cx: &mut Context,
        seen: &dyn Observations,
        view: &View,
        subject: &Subject,
        rank: u32,
    ) {
        let (now, interval, question) = (cx.now.boot, cx.settings.interval, self.last_query.wrapping_add(1));
        let overloaded = self.overloaded;
        let round = self.round(subject, now);
        round.next_query = round.next_query.max(round.opened + cx.rank_delay(rank));
        if now < round.next_query {
            return;
        }
        round.suspected = seen.sight(subject).is_some_and(|seen| seen.opinion != Opinion::Trust);
        // Queries that need polls are rare while subjects take turns.
        let takes_turns = overloaded && !round.suspected && subject.suspended_since(view).is_none();
        let slow = takes_turns || now > round.opened + OLD_INTERVALS * interval;
        let pace = if slow { SLOW_QUERY_INTERVALS } else { QUERY_INTERVALS };
        round.next_query = now + (pace * interval).max(cx.settings.ballot_timeout) * (1 + rank);
        round.queries.push_front((question, now));
        round.queries.truncate(QUERIES_MAX);
        self.last_query = question;
        cx.send_voters(view, &Message::Ask { question, subject: subject.clone() });
    }

    pub(crate) fn on_query(
        &mut self,
        cx: &mut Context,
        ev: Evidence<'_>,
        (sender, question): (Recipient, u32),
        from: StorageId,
        subject: &Subject,
    ) {
        let Some(view) = cx.voting().filter(|view| view.electorate.votes(&from)) else { return };
        let answer = match ev.opinion(cx, view, subject) {
            Some(Opinion::Suspect) | None if ev.is_cut_off(cx, view, &from, subject) => Some(Opinion::Unsure),
            opinion => opinion,
        };
        match answer {
            Some(opinion) => cx.send(sender, Message::Answer { question, subject: subject.clone(), opinion }),
            None => self.start_poll(cx, ev, (sender, question), subject),
        }
        // The sender may have missed this voter's certificate.
        if let Some(since) = self.rounds.get(subject).and_then(|round| round.certified) {
            cx.send(sender, Message::Certificate { subject: subject.clone(), since });
        }
    }

    pub(crate) fn on_answer(
        &mut self,
        cx: &Context,
        from: StorageId,
        query: u32,
        of: &Subject,
        answer: Opinion,
    ) {
        if cx.voting().is_some_and(|view| view.electorate.votes(&from))
            && let Some(round) = self.rounds.get_mut(of)
            && let Some((_, asked)) = round.queries.iter().find(|(number, _)| *number == query)
            && round.answers.get(&from).is_none_or(|(_, known)| known <= asked)
        {
            round.answers.insert(from, (answer, *asked));
        }
    }

    /// In a mass failure, suspensions go before evictions, because they take members out of service. The view has room for only so
    /// many, so they cannot starve the evictions.
    pub(crate) fn next_urgent_suspension(
        &mut self,
        cx: &Context,
        ev: Evidence<'_>,
        view: &View,
    ) -> Option<Delta> {
        self.is_mass_failure().then(|| self.next_suspension(cx, ev, view)).flatten()
    }

    /// The restoration or suspension that fresh answers from a majority call for, if any.
    pub(crate) fn next_suspension(&mut self, cx: &Context, ev: Evidence<'_>, view: &View) -> Option<Delta> {
        // This voter does not act on the answers of others if its own current opinion contradicts them.
        let agreed = |subject: &Subject, round: &SuspicionRound, opinion: Opinion| {
            round.has_majority(cx, view, opinion) && ev.allows(cx, view, subject, opinion)
        };
        let mut restorable =
            self.rounds.iter().filter(|(subject, _)| subject.suspended_exactly(view).is_some());
        if let Some((subject, _)) = restorable.find(|(subject, round)| agreed(subject, round, Opinion::Trust))
        {
            return Some(Delta::Restore(subject.clone()));
        }
        let room = SUSPENDED_MAX - view.suspended.len();
        // A previous incarnation must be evicted or restored first (D5), so no current suspension is replaced.
        let is_ready = |(subject, round): &(&Subject, &SuspicionRound)| {
            room > 0
                && !view.suspended.contains(&subject.id)
                && view.is_good(&subject.id, subject.incarnation)
                && agreed(subject, round, Opinion::Suspect)
        };
        let suspects: Vec<Subject> =
            self.rounds.iter().filter(is_ready).map(|(subject, _)| subject.clone()).collect();
        // A voter that is suspended or has a tombstone itself leaves suspensions to the others, which see more, unless
        // its rank is 0. A voter that is recovering from a partition proposes none (D6).
        let (now, rank) = (cx.now.boot, cx.rank(view, ev.seen));
        let may = view.is_good(&cx.identity.id, cx.identity.incarnation) || rank == 0;
        // While verdicts follow each other, the first voter has a head start for the next.
        let may = may && self.last_verdict.is_none_or(|at| now >= at + cx.rank_delay(rank));
        if suspects.is_empty() || !may || ev.is_recovering(cx, view) {
            return None;
        }
        // A few suspects are proposed at once: voters query in rank order, so the first voter knows first. In a mass
        // failure all know at about the same time and must not compete, and each delta should be as full as possible.
        self.suspension_ready = self.is_mass_failure().then(|| self.suspension_ready.unwrap_or(now));
        let turn = self.suspension_ready.map_or((now, 0), |since| (since, rank));
        self.next_batch(cx, view, suspects, room, turn).map(Delta::Suspend)
    }

    /// Whether this voter knows of a verdict in progress (D2). An old round counts only if its subject is suspended,
    /// because a single broken link may keep a round open indefinitely.
    pub(crate) fn is_pending(&self, cx: &Context, view: &View) -> bool {
        let recently = cx.now.boot.saturating_sub(OLD_INTERVALS * cx.settings.interval);
        self.rounds.iter().any(|(subject, round)| {
            let recent = round.opened >= recently || subject.suspended_since(view).is_some();
            recent && !round.queries.is_empty() && !cx.exits.contains(subject)
        })
    }
}

/// The lease owners that this voter does not hear, or hears in a later incarnation (I4).
fn unheard_owners(view: &View, seen: &dyn Observations) -> BTreeSet<Subject> {
    let heard =
        |owner: &Identity| seen.identity(&owner.id).is_some_and(|it| it.incarnation <= owner.incarnation);
    // This runs once an interval, and allocates nothing while all owners are heard.
    let owners = view.leases.iter().map(|(_, grant)| &grant.owner).filter(|owner| !heard(owner));
    owners.map(|owner| Subject { id: owner.id.clone(), incarnation: owner.incarnation }).collect()
}
