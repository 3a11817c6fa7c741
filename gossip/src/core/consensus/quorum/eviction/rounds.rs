//! A voter's suspicion rounds and observer polls.

use std::collections::{BTreeMap, VecDeque};
use std::hash::{Hash, Hasher};
use std::time::Duration;

use super::observer_replies::ObserverPoll;
use crate::core::consensus::quorum::context::Context;
use crate::core::types::identity::StorageId;
use crate::core::types::opinion::Opinion;
use crate::core::types::view::{Epoch, SUSPENDED_MAX, Subject, Subjects, View};

/// The maximum number of rounds, and of polls. Suspended subjects always have a round and take a
/// quarter at most, so the voter can measure the silence of the next subjects while it decides on
/// these.
pub(super) const ROUNDS_MAX: usize = 4 * SUSPENDED_MAX;
/// The number of intervals between two queries in a round that is old or takes turns with others.
/// Fewer would let one broken link cause steady traffic, and more would delay a verdict that
/// becomes possible late.
pub(super) const SLOW_QUERY_INTERVALS: u32 = 10;
/// With more rounds than this, the voter has a backlog, and decides about many subjects at a time.
/// Proposals are then batched (M3). A lower value would delay the verdicts on a few crashes, and a
/// higher one would let voters compete.
const BACKLOG_ROUNDS: usize = 16;
/// An overloaded voter decides on so many subjects at the usual pace.
pub(super) const FEW_SUBJECTS: usize = 3;
/// A delta waits a ballot timeout divided by this for more subjects (M3). That is time for answers
/// that are already on their way, and short compared with the ballot that it saves.
const BATCH_WAIT_DIVISOR: u32 = 4;

#[derive(Debug, Clone, Default)]
pub(crate) struct Eviction {
    pub(super) rounds: BTreeMap<Subject, SuspicionRound>,
    pub(super) polls: BTreeMap<Subject, ObserverPoll>,
    /// These numbers start at random, so that a late reply to a previous incarnation of this node
    /// matches nothing.
    pub(super) last_query: u32,
    pub(super) last_poll: u32,
    /// Since when an eviction has been ready to propose.
    pub(super) eviction_ready: Option<Duration>,
    /// Since when a suspension has been ready to propose, if there is a backlog.
    pub(super) suspension_ready: Option<Duration>,
    /// When a view last changed the suspensions.
    pub(super) last_verdict: Option<Duration>,
    /// When a proposal that waits for more subjects, or for this voter's turn, is due, if there is
    /// a backlog.
    proposal_due: Option<Duration>,
    /// Whether there are more subjects than rounds. Subjects then take turns, and `cursor` is the
    /// last to get a round.
    pub(super) lacks_rounds: bool,
    pub(super) cursor: Option<Subject>,
}

/// The queries, answers and certificates about one subject.
#[derive(Debug, Clone, Default)]
pub(super) struct SuspicionRound {
    pub(super) opened: Duration,
    /// The numbers and times of the latest queries, newest first.
    pub(super) queries: VecDeque<(u32, Duration)>,
    pub(super) next_query: Duration,
    /// The newest answer of each voter, with the time of its query.
    pub(super) answers: BTreeMap<StorageId, (Opinion, Duration)>,
    /// Since when the subject has answered none of this voter's probes, if the observers are
    /// inconclusive (D7).
    pub(super) unanswered_since: Option<Duration>,
    /// The voters that have certified, each with the suspension that its certificate is bound to.
    pub(super) certificates: BTreeMap<StorageId, Epoch>,
    /// Whether this voter itself suspected the subject at its last query.
    pub(super) suspected: bool,
    /// The suspension that this voter itself has certified.
    pub(super) certified: Option<Epoch>,
    /// When this voter may be able to certify: its vouchers have expired by then, and the silence
    /// is long enough.
    pub(super) certifiable: Option<Duration>,
}

impl Eviction {
    pub(crate) fn new(last_query: u32, last_poll: u32) -> Self {
        Self { last_query, last_poll, ..Self::default() }
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        let rounds =
            self.rounds.values().flat_map(|round| [Some(round.next_query), round.certifiable]);
        rounds
            .flatten()
            .chain(self.polls.values().map(|poll| poll.until))
            .chain(self.proposal_due)
            .min()
    }

    /// The round of a subject, opened at `now` if there is none. The subject must be suspended, or
    /// it must be its turn.
    pub(super) fn round(&mut self, subject: &Subject, now: Duration) -> &mut SuspicionRound {
        self.rounds.entry(subject.clone()).or_insert_with(|| SuspicionRound {
            opened: now,
            next_query: now,
            ..SuspicionRound::default()
        })
    }

    /// Whether many nodes seem to have failed together.
    pub(crate) fn has_backlog(&self) -> bool {
        self.rounds.len() > BACKLOG_ROUNDS
    }

    /// The subjects of the next delta, if it is due. `ready` have been ready `since` then, and the
    /// view has `room` for so many.
    ///
    /// Voters propose in rank order. With a backlog, a delta that has room for more subjects waits
    /// a little for them.
    pub(super) fn next_batch(
        &mut self,
        cx: &Context,
        view: &View,
        mut ready: Vec<Subject>,
        room: usize,
        (since, rank): (Duration, u32),
    ) -> Option<Subjects> {
        // Not all subjects may fit, so lease owners and voters go first (M3).
        ready.sort_by_cached_key(|subject| !is_urgent(view, subject));
        let subjects = Subjects::first_of(ready.iter().take(room), view.cluster_version());
        let is_full = subjects.len() < ready.len()
            || subjects.len() >= Subjects::max_at(view.cluster_version()).min(room);
        let mut due = since + cx.rank_delay(rank);
        if self.has_backlog() && !is_full {
            due += cx.settings.ballot_timeout / BATCH_WAIT_DIVISOR;
        }
        if cx.now.boot >= due {
            return Some(subjects);
        }
        // Without a backlog the wait is for earlier voters only, and the next tick is soon enough.
        if self.has_backlog() {
            self.proposal_due = Some(self.proposal_due.unwrap_or(due).min(due));
        }
        None
    }

    pub(crate) fn clear_timer(&mut self) {
        self.proposal_due = None;
    }

    /// Drops all answers and polls about the subjects that a newly stored view suspends or
    /// restores.
    ///
    /// Otherwise the slowest voter would suspend a node again that the fastest has just restored,
    /// and what observers said earlier could lead to a certificate. Voters that wait for a dropped
    /// poll repeat their query.
    pub(crate) fn on_stored(&mut self, before: Option<&View>, view: &View, now: Duration) {
        // Evictions are making progress, so the first voter gets its head start again. Other views
        // do not restart that wait, or an eviction that the first voter cannot propose would be
        // starved by lease requests.
        if self.eviction_ready.is_some()
            && before.is_none_or(|before| before.tombstones != view.tombstones)
        {
            self.eviction_ready = None;
        }
        let suspensions_changed = before.is_some_and(|before| before.suspended != view.suspended);
        // Evictions do not restart the wait of a suspension, which they would starve.
        if self.suspension_ready.is_some()
            && before
                .is_none_or(|before| suspensions_changed && before.tombstones == view.tombstones)
        {
            self.suspension_ready = None;
        }
        if suspensions_changed {
            self.last_verdict = Some(now);
        }
        let earlier = |subject: &Subject| subject.suspended_since(before?);
        self.polls.retain(|subject, _| earlier(subject) == subject.suspended_since(view));
        for (subject, round) in &mut self.rounds {
            if earlier(subject) != subject.suspended_since(view) {
                round.queries.clear();
                round.answers.clear();
                round.next_query = now;
                // A new suspension continues the silence that led to it. A restoration ends the
                // silence, even if it was stored together with the next suspension.
                if earlier(subject).is_some() {
                    round.unanswered_since = None;
                }
            }
        }
    }

    /// Subtracts a pause of this voter from the silence of the nodes that it probes.
    pub(crate) fn on_local_pause(&mut self, length: Duration) {
        for round in self.rounds.values_mut() {
            if let Some(since) = &mut round.unanswered_since {
                *since += length;
            }
        }
    }

    /// The numbers of rounds and of polls.
    pub(crate) fn sizes(&self) -> (usize, usize) {
        (self.rounds.len(), self.polls.len())
    }

    pub(crate) fn hash_state(&self, now: Duration, into: &mut impl Hasher) {
        for (subject, round) in &self.rounds {
            (subject, &round.certificates, round.certified).hash(into);
            round.unanswered_since.map(|since| now.saturating_sub(since)).hash(into);
            for (voter, (opinion, asked)) in &round.answers {
                (voter, opinion, now.saturating_sub(*asked)).hash(into);
            }
        }
    }
}

/// Whether a subject owns a lease or votes. Such subjects go first if there is no room for all.
pub(super) fn is_urgent(view: &View, subject: &Subject) -> bool {
    view.leases.iter().any(|(_, grant)| grant.owner.id == subject.id)
        || view.voter_config.voters.iter().any(|(_, name)| *name == subject.id)
}
