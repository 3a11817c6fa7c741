//! Inquiries: what a voter has asked observers, and what they have said.

use std::collections::BTreeMap;
use std::time::Duration;

use super::state::Eviction;
use crate::core::chain::{Subject, View};
use crate::core::identity::Key;
use crate::core::opinion::Opinion;
use crate::core::quorum::message::Recipient;

/// Inquiries under way.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct ObserverPolls {
    pub(crate) open: BTreeMap<Subject, ObserverPoll>,
    /// Starts at random, so that a late answer to a former life of this node matches no question.
    pub(crate) next_question: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct ObserverPoll {
    pub(crate) question: u32,
    pub(crate) until: Duration,
    pub(crate) observers: Vec<Key>,
    /// What each observer says and, if it suspects the subject, for how long it has not heard it.
    pub(crate) answers: BTreeMap<Key, (Opinion, Duration)>,
    /// The voters that wait for the outcome, each with the number of its question.
    pub(crate) askers: Vec<(Recipient, u32)>,
    /// How often the observers have been asked. Those that have answered are not asked again.
    pub(crate) asked: u32,
    /// How often the subject itself has been called, because too few observers answered or they disagreed.
    pub(crate) calls: u32,
    /// Whether those calls were impossible, because this voter does not know where the subject is.
    pub(crate) unreachable: bool,
}

impl ObserverPolls {
    /// The most inquiries at a time: as many as a voter has cases.
    pub(crate) const MAX: usize = Eviction::MAX;

    pub(crate) fn new(first_question: u32) -> Self {
        Self { open: BTreeMap::new(), next_question: first_question }
    }

    pub(crate) fn len(&self) -> usize {
        self.open.len()
    }

    /// A new view is in force. Drops all inquiries about subjects that it suspends or restores: what observers said
    /// before certifies nothing now. The voters that wait for an answer will ask again.
    pub(crate) fn start_over(&mut self, before: Option<&View>, view: &View) {
        self.open.retain(|subject, _| {
            before.and_then(|before| subject.suspended_since(before)) == subject.suspended_since(view)
        });
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        self.open.values().map(|poll| poll.until).min()
    }
}

impl ObserverPoll {
    /// How often observers are asked within one ballot timeout, and how often the subject is called within another. No
    /// observer's word, and no answer of the subject, should be lost with a single datagram.
    pub(crate) const TRIES: u32 = 3;

    pub(crate) fn count(&self, opinion: Opinion) -> usize {
        self.answers.values().filter(|(said, _)| *said == opinion).count()
    }

    /// What more than half of all observers say, if so many agree. Missing answers cannot change that.
    pub(crate) fn settled(&self) -> Option<Opinion> {
        let all = self.observers.len();
        [Opinion::Suspect, Opinion::Trust].into_iter().find(|&opinion| 2 * self.count(opinion) > all)
    }

    /// For how long no observer that suspects the subject has heard it. `None` if the observers' word does not decide,
    /// and all that counts against the subject is that it does not answer calls.
    pub(crate) fn silent(&self) -> Option<Duration> {
        if self.settled().or_else(|| self.at_the_end()) != Some(Opinion::Suspect) {
            return None;
        }
        let suspect = |(said, silent): &(Opinion, Duration)| (*said == Opinion::Suspect).then_some(*silent);
        self.answers.values().filter_map(suspect).min()
    }

    /// How many observers have made up their minds: they say *suspect* or *trust*.
    pub(crate) fn decided(&self) -> usize {
        self.count(Opinion::Suspect) + self.count(Opinion::Trust)
    }

    /// What the observers say, if at least half of them have answered and all answers agree.
    ///
    /// *Unsure* is an answer too. If some observers hear the subject and others do not, the subject's own answer is
    /// worth more, and the word of one observer more or less must not decide.
    pub(crate) fn at_the_end(&self) -> Option<Opinion> {
        let all = self.answers.len();
        let enough = 2 * all >= self.observers.len();
        [Opinion::Suspect, Opinion::Trust]
            .into_iter()
            .find(|&opinion| enough && all > 0 && self.count(opinion) == all)
    }

    /// The outcome if the subject has not answered this voter's calls either. A call or its answer may have been lost,
    /// so this does not tip the balance when as many observers hear the subject as do not.
    pub(crate) fn unanswered(&self) -> Opinion {
        let (suspect, trust) = (self.count(Opinion::Suspect), self.count(Opinion::Trust));
        match () {
            () if trust == 0 || suspect > trust => Opinion::Suspect,
            () if trust > suspect && 2 * self.decided() >= self.observers.len() => Opinion::Trust,
            () => Opinion::Unsure,
        }
    }
}
