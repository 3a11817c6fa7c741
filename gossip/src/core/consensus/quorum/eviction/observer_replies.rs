//! The replies to one observer poll, and the outcome that they lead to (E1).

use std::collections::BTreeMap;
use std::time::Duration;

use crate::core::consensus::quorum::message::Recipient;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;

#[derive(Debug, Clone, Default)]
pub(super) struct ObserverPoll {
    pub(super) number: u32,
    /// When the next step is due.
    pub(super) until: Duration,
    pub(super) observers: Vec<Key>,
    /// Each observer's opinion and, if it suspects the subject, for how long it has not heard it.
    pub(super) replies: BTreeMap<Key, (Opinion, Duration)>,
    /// The voters that wait for the outcome, each with the number of its query.
    pub(super) askers: Vec<(Recipient, u32)>,
    /// How often the observers have been polled. Those that have replied are not polled again.
    pub(super) tries: u32,
    /// How often the subject has been probed, because too few observers replied or they disagreed.
    pub(super) probes: u32,
    /// Whether those probes could not be sent, because this voter does not know the subject's
    /// address.
    pub(super) address_unknown: bool,
    /// Whether the voter has probed the subject before it polled the observers.
    pub(super) has_probed_first: bool,
}

impl ObserverPoll {
    pub(super) fn has_probed(&self, number: u32) -> bool {
        (self.probes > 0 || self.has_probed_first) && self.number == number
    }

    fn count(&self, opinion: Opinion) -> usize {
        self.replies.values().filter(|(reply, _)| *reply == opinion).count()
    }

    /// The opinion of more than half of all observers, if so many agree. Missing replies cannot
    /// change it.
    pub(super) fn majority(&self) -> Option<Opinion> {
        [Opinion::Suspect, Opinion::Trust]
            .into_iter()
            .find(|&it| 2 * self.count(it) > self.observers.len())
    }

    /// The observers' opinion, if at least half of them have replied and all replies agree.
    ///
    /// *Unsure* counts as a reply. If some observers hear the subject and others do not, the
    /// subject's own reply to a probe is better evidence, and a single observer must not tip the
    /// outcome.
    pub(super) fn unanimous(&self) -> Option<Opinion> {
        let all = self.replies.len();
        let enough = all > 0 && 2 * all >= self.observers.len();
        [Opinion::Suspect, Opinion::Trust]
            .into_iter()
            .find(|&opinion| enough && self.count(opinion) == all)
    }

    /// For how long no observer that suspects the subject has heard it. `None` if the observers are
    /// inconclusive, so that failed probes are the only evidence against the subject.
    pub(super) fn silence(&self) -> Option<Duration> {
        if self.majority().or(self.unanimous()) != Some(Opinion::Suspect) {
            return None;
        }
        let suspecting = self.replies.values().filter(|(reply, _)| *reply == Opinion::Suspect);
        suspecting.map(|(_, silent)| *silent).min()
    }

    /// The outcome if the subject has not answered this voter's probes either. A probe or its reply
    /// may have been lost, so this does not break a tie between the observers.
    pub(super) fn after_failed_probes(&self) -> Opinion {
        let suspect = self.count(Opinion::Suspect);
        let trust = self.count(Opinion::Trust);
        // If no observer trusts the subject, they may all have died with it.
        if trust == 0 || suspect > trust {
            Opinion::Suspect
        } else if trust > suspect && 2 * (suspect + trust) >= self.observers.len() {
            Opinion::Trust
        } else {
            Opinion::Unsure
        }
    }
}
