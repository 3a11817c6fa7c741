//! Cases: the nodes under suspicion that a voter asks the others about.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::chain::{Epoch, SUSPENDED_MAX, Subject, View, majority};
use crate::core::identity::StorageId;
use crate::core::opinion::Opinion;

/// All cases of a voter.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Eviction {
    pub(crate) open: BTreeMap<Subject, SuspicionRound>,
    /// Starts at random, so that a late answer to a former life of this node matches no question.
    pub(crate) next_question: u32,
    /// Since when there has been an eviction to propose.
    pub(crate) ripe: Option<Duration>,
    /// Since when there have been suspects to propose, while there is a crowd of cases.
    pub(crate) gathering: Option<Duration>,
    /// Whether there are more subjects than cases. Subjects take turns then, and `turn` is the last one that got a
    /// case.
    pub(crate) crowded: bool,
    pub(crate) turn: Option<Subject>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct SuspicionRound {
    pub(crate) opened: Duration,
    /// The latest questions, newest first, each with the time at which it was asked.
    pub(crate) asked: VecDeque<(u32, Duration)>,
    /// When to ask again.
    pub(crate) next: Duration,
    /// The newest answer of each voter, with the time at which its question was asked.
    pub(crate) answers: BTreeMap<StorageId, (Opinion, Duration)>,
    /// Since when the subject has answered none of this voter's calls, if the observers' word does not decide (D7).
    pub(crate) unanswered_since: Option<Duration>,
    /// The voters that have certified, each with the suspension that its certificate is bound to.
    pub(crate) certificates: BTreeMap<StorageId, Epoch>,
    /// Whether this voter itself suspected the subject when it asked last.
    pub(crate) suspected: bool,
    /// The suspension that this voter itself has certified.
    pub(crate) certified: Option<Epoch>,
    /// When this voter may be able to certify: its vouchers have run out by then, and the silence has lasted long
    /// enough.
    pub(crate) certifiable: Option<Duration>,
}

impl Subject {
    /// The epoch since which `view` has this subject suspended, if it does.
    pub(crate) fn suspended_since(&self, view: &View) -> Option<Epoch> {
        view.suspension(&self.id, self.incarnation).map(|suspension| suspension.since)
    }
}

impl Subject {
    /// The epoch since which `view` has this very life suspended, not one after it.
    pub(crate) fn suspended_in(&self, view: &View) -> Option<Epoch> {
        let suspension = view.suspended.get(&self.id).filter(|s| s.incarnation == self.incarnation);
        suspension.map(|suspension| suspension.since)
    }
}

impl SuspicionRound {
    /// Whether a majority of the voters gave this answer to questions asked at `since` or later.
    pub(crate) fn is_answered(&self, view: &View, opinion: Opinion, since: Duration) -> bool {
        let said = |voter: &StorageId| {
            self.answers.get(voter).is_some_and(|(said, asked)| *said == opinion && *asked >= since)
        };
        majority(&view.electorate.voters, said)
    }

    /// Whether this voter's last answer about the subject is anything but *suspect*.
    ///
    /// The age of that answer does not matter: a voter that has said nothing since may be down, and then the others can
    /// certify without it.
    pub(crate) fn is_heard_by(&self, voter: &StorageId) -> bool {
        self.answers.get(voter).is_some_and(|(said, _)| *said != Opinion::Suspect)
    }
}

impl Eviction {
    /// The number of intervals between two questions: for a new case, and for one that is old or takes turns with
    /// others.
    pub(crate) const PACE: (u32, u32) = (2, 10);
    /// The age, in intervals, from which a case is old.
    pub(crate) const OLD: u32 = 100;
    /// For this many intervals after its return, a voter counts as having only just come back (D6).
    pub(crate) const RECOVERY_INTERVALS: u32 = 10;
    /// How many questions are remembered per case. An answer to an earlier one is ignored.
    pub(crate) const QUESTIONS_MAX: usize = 4;
    /// With more cases than this, many nodes seem to have failed together.
    pub(crate) const FEW: usize = 16;
    /// The most cases at a time. Suspended subjects always have one, and take up a quarter of the cases at most: while they are
    /// decided on, it is found out for how long the next ones have been silent.
    pub(crate) const MAX: usize = 4 * SUSPENDED_MAX;

    pub(crate) fn new(first_question: u32) -> Self {
        Self {
            open: BTreeMap::new(),
            next_question: first_question,
            ripe: None,
            gathering: None,
            crowded: false,
            turn: None,
        }
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        let due = |round: &SuspicionRound| [Some(round.next), round.certifiable].into_iter().flatten().min();
        self.open.values().filter_map(due).min()
    }

    /// The case of a subject, opened at `now` if there is none. The subject must be suspended, or it must be its turn.
    pub(crate) fn of(&mut self, subject: &Subject, now: Duration) -> &mut SuspicionRound {
        self.open.entry(subject.clone()).or_insert_with(|| SuspicionRound {
            opened: now,
            asked: VecDeque::new(),
            next: now,
            answers: BTreeMap::new(),
            unanswered_since: None,
            certificates: BTreeMap::new(),
            suspected: false,
            certified: None,
            certifiable: None,
        })
    }

    /// Chooses subjects when there are too few cases for all: those that are suspended (D4), those whose case `stays`,
    /// and as many others as there is room for, in turn (L1).
    pub(crate) fn take_turns(
        &mut self,
        subjects: BTreeSet<Subject>,
        suspended: impl Fn(&Subject) -> bool,
        stays: impl Fn(&SuspicionRound) -> bool,
    ) -> BTreeSet<Subject> {
        let (mut chosen, others): (BTreeSet<_>, BTreeSet<_>) = subjects.into_iter().partition(suspended);
        let is_open = |subject: &Subject| self.open.get(subject).is_some_and(&stays);
        let (open, mut waiting): (Vec<_>, Vec<_>) = others.into_iter().partition(is_open);
        let next = waiting.partition_point(|subject| Some(subject) <= self.turn.as_ref());
        waiting.rotate_left(next);
        let room = Self::MAX - chosen.len();
        let stay = open.len().min(room);
        waiting.truncate(room - stay);
        self.turn = waiting.last().cloned().or(self.turn.take());
        chosen.extend(open.into_iter().take(stay).chain(waiting));
        chosen
    }

    /// A new view is in force. Drops all answers about subjects that it suspends or restores.
    ///
    /// Otherwise the slowest voter would suspend a node again that the fastest has just had restored.
    pub(crate) fn start_over(&mut self, before: Option<&View>, view: &View, now: Duration) {
        for (subject, round) in &mut self.open {
            if before.and_then(|before| subject.suspended_since(before)) != subject.suspended_since(view) {
                round.asked.clear();
                round.answers.clear();
                round.next = now;
                // A new suspension continues the silence that led to it. A restoration ends the silence, even if it was
                // stored together with the next suspension.
                let begins = before.and_then(|before| subject.suspended_since(before)).is_none();
                round.unanswered_since =
                    round.unanswered_since.filter(|_| begins && subject.suspended_since(view).is_some());
            }
        }
    }

    /// Takes a pause of this voter out of the silences of the nodes that it calls.
    pub(crate) fn stalled(&mut self, length: Duration) {
        for since in self.open.values_mut().filter_map(|round| round.unanswered_since.as_mut()) {
            *since += length;
        }
    }

    /// Since when there has been an eviction to propose: since `now`, if there was none before.
    pub(crate) fn ripe_since(&mut self, now: Duration) -> Duration {
        *self.ripe.get_or_insert(now)
    }

    /// Whether many nodes seem to have failed together.
    pub(crate) fn is_mass_failure(&self) -> bool {
        self.open.len() > Self::FEW
    }

    pub(crate) fn unripe(&mut self) {
        self.ripe = None;
    }
}

impl Eviction {
    /// Hashes what has been answered and certified.
    pub(crate) fn gist(&self, now: Duration, into: &mut impl Hasher) {
        for (subject, round) in &self.open {
            (subject, &round.certificates, round.certified).hash(into);
            round.unanswered_since.map(|since| now.saturating_sub(since)).hash(into);
            for (voter, (opinion, asked)) in &round.answers {
                (voter, opinion, now.saturating_sub(*asked)).hash(into);
            }
        }
    }
}
