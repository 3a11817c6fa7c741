//! The verdict on each member: taken from the view, or else estimated from the voters' published
//! opinions. Nothing here decides.

mod events;
mod liveness;
mod reported;
mod voter_contact;
mod voter_opinions;

use std::time::Duration;

use self::liveness::{Estimates, Inputs, Round, SharedInputs};
use self::reported::Reported;
use self::voter_contact::Contacts;
use self::voter_opinions::{VoterOpinions, is_majority};
use crate::core::context::Context;
use crate::core::events::event::{Event, Verdict};
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::membership::Membership;
use crate::core::membership::dirty_set::DirtySet;
use crate::core::types::identity::{Incarnation, Key, NodeId};
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::view::InTouch;
use crate::core::types::view::{Cause, Epoch, Tombstone, View};

/// A voter is in touch if it was alive at most this long ago (E3). That is enough for the report to
/// pass through several neighbours. With more, a node that has lost the voters would go on calling
/// members alive for longer.
pub(crate) const IN_TOUCH_INTERVALS: u32 = 20;

/// The latest news of a majority of the voters.
#[derive(Debug, Clone, Copy)]
pub(crate) struct News {
    /// Until when it keeps them in touch.
    pub(crate) until: Duration,
    /// The newest view that was announced with it.
    pub(crate) epoch: Option<Epoch>,
    /// The epoch at which their configuration began.
    pub(crate) voter_config: Epoch,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Verdicts {
    estimates: Estimates,
    reported: Reported,
    /// The epoch of the view that this process had stored, or else of the first that was announced
    /// to it. It may have to replay earlier views to get there.
    first_epoch: Option<Epoch>,
    pub(crate) contacts: Contacts,
    /// The voters that were in touch at the last update.
    pub(crate) in_touch: InTouch,
    /// For how long news of a voter counts.
    window: Duration,
}

impl Verdicts {
    pub(crate) fn new(stored: Option<Epoch>) -> Self {
        Self { first_epoch: stored, ..Self::default() }
    }

    /// Notes the epoch that a neighbour has announced.
    pub(crate) fn note_epoch(&mut self, epoch: Option<Epoch>) {
        self.first_epoch = self.first_epoch.or(epoch);
    }

    /// The verdict on a member, or on a former member.
    pub(crate) fn verdict(
        &self,
        membership: &Membership,
        view: Option<&View>,
        id: &NodeId,
    ) -> Verdict {
        let Some(view) = view else { return Verdict::Undecided };
        let key = id.key();
        let incarnation = self.incarnation(membership, key);
        // A tombstone says nothing about a later incarnation.
        if let Some(tombstone) = view.tombstones.get(id)
            && incarnation.is_none_or(|known| known <= tombstone.incarnation)
        {
            return final_verdict(tombstone);
        }
        if let Some(incarnation) = incarnation
            && let Some(suspension) = view.suspension(id, incarnation)
        {
            return Verdict::Suspended { epoch: suspension.since };
        }
        estimated_verdict(membership.members.of(key).is_some() && self.estimates.is_alive(key))
    }

    /// The latest known incarnation of a name. It outlasts the member's record, so that the verdict
    /// on an earlier incarnation does not return. After a rejoin, the record can be the older one.
    fn incarnation(&self, membership: &Membership, key: Key) -> Option<Incarnation> {
        let recorded = membership.members.record(key).map(|record| record.identity.incarnation);
        if mutant!(BelievesOldRecord) && recorded.is_some() {
            return recorded;
        }
        recorded.max(self.reported.get(key).map(|last| last.incarnation))
    }

    /// Forgets the estimate for a member, so that the next one is reported.
    pub(crate) fn reset_estimate(&mut self, key: Key) {
        self.estimates.reset_estimate(key);
    }

    /// Updates the verdicts, and reports those that have changed. Called once per interval, with
    /// the members changed since the last call.
    pub(crate) fn update(
        &mut self,
        cx: &mut Context,
        (membership, detection): (&Membership, &Detection),
        dirty: DirtySet,
        view: Option<&View>,
        quorum_status: QuorumStatus,
    ) {
        self.note_changes(cx, &dirty);
        if let Some(view) = view {
            self.update_estimates(cx, (membership, detection), dirty, view, quorum_status);
        }
        self.report_changes(cx, membership, view);
    }

    /// Updates and reports the estimates, if their inputs have changed.
    fn update_estimates(
        &mut self,
        cx: &mut Context,
        (membership, detection): (&Membership, &Detection),
        dirty: DirtySet,
        view: &View,
        quorum_status: QuorumStatus,
    ) {
        self.estimates.mark_dirty(dirty.keys);
        if dirty.all {
            self.estimates.mark_all_dirty();
        }
        self.collect_news(cx, detection, view);
        let in_touch = self.contacts.since(cx.now.boot.saturating_sub(self.window));
        self.in_touch = in_touch;
        let shared = SharedInputs {
            in_touch,
            quorum_status,
            voter_config: view.voter_config.since,
            full_mesh: membership.is_full_mesh(),
        };
        let voters = &view.voter_config.voters;
        // Every voter in touch trusts a member that no observer doubts.
        let undoubted = is_majority(in_touch.count(), voters.len());
        let inputs = Inputs { revision: cx.revision(), epoch: view.epoch, shared };
        let Some(round) = self.estimates.begin(inputs, undoubted) else { return };
        let opinions =
            VoterOpinions::new(cx, membership, detection, voters.len(), in_touch.keys(voters));
        let individually = self.members_to_estimate(membership, detection, view, round);
        for key in members_to_report(cx, membership, round.report, &individually) {
            let Some(slot) = membership.members.of(key) else { continue };
            let identity = &slot.record.identity;
            let report = if individually.binary_search(&key).is_ok() {
                let undecided = view.is_good(&identity.id, identity.incarnation);
                let alive = undecided.then(|| opinions.trust(key, slot));
                self.estimates.estimate(round, key, alive)
            } else {
                round.report
            };
            if report {
                let verdict = estimated_verdict(self.estimates.is_alive(key));
                self.reported.update(key, verdict);
                cx.events.push(Event::Verdict {
                    id: identity.id.clone(),
                    incarnation: identity.incarnation,
                    verdict,
                });
            }
        }
        // This node's own opinions and neighbours can change without marking a member dirty.
        self.estimates.mark_dirty(doubted_by(detection));
    }

    /// Notes when the voters among the peers were last alive. That includes this node if it is one.
    pub(crate) fn collect_news(&mut self, cx: &Context, detection: &Detection, view: &View) {
        let now = cx.now.boot;
        self.contacts.set_voters(view.voter_config.since, view.voter_config.voters.len());
        for (at, (storage, name)) in view.voter_config.voters.iter().enumerate() {
            // A vote belongs to a storage id (I3), so a node with the voter's name and other
            // storage does not count.
            if *storage == cx.identity.storage {
                self.contacts.note_alive(at, now, Some(view.epoch));
            } else if let Some(peer) = detection.peers().get(name.key())
                && peer.storage == *storage
                && let Some(alive_at) = detection.acknowledged_at(peer, cx.config.interval)
            {
                self.contacts.note_alive(at, alive_at, peer.notes.announced_epoch());
            }
        }
        // Reports travel at the other nodes' heartbeat intervals.
        let mut slowest = cx.config.interval;
        for peer in detection.trusted() {
            slowest = slowest.max(peer.silence.detector.interval());
        }
        self.window = cx.deaf_after.min(IN_TOUCH_INTERVALS * slowest);
    }

    pub(crate) fn latest_news(&self) -> Option<News> {
        let (alive_at, epoch) = self.contacts.majority()?;
        Some(News {
            until: alive_at + self.window,
            epoch,
            voter_config: self.contacts.voter_config()?,
        })
    }

    /// The members whose estimate may differ from the common one, sorted. A full round covers all
    /// that are doubted, have a decided verdict or differed before. Other rounds cover only those
    /// of them that have changed.
    fn members_to_estimate(
        &mut self,
        membership: &Membership,
        detection: &Detection,
        view: &View,
        round: Round,
    ) -> Vec<Key> {
        let is_member = |key: &Key| membership.members.of(*key).is_some();
        let mut keys = self.estimates.take_dirty(round, |key| is_member(&key));
        keys.extend(doubted_by(detection).filter(is_member));
        if round.is_full {
            let decided = view.suspended.keys().chain(view.tombstones.keys()).map(NodeId::key);
            keys.extend(decided.filter(is_member));
            keys.extend(membership.members.doubt_targets());
            keys.extend(membership.members.reported().map(|(key, _)| key));
        }
        // The keys are mostly sorted runs already.
        keys.sort();
        keys.dedup();
        keys
    }
}

fn doubted_by(detection: &Detection) -> impl Iterator<Item = Key> {
    detection.peers().iter().filter(|peer| !peer.is_trusted()).map(|peer| peer.key)
}

fn estimated_verdict(alive: bool) -> Verdict {
    if alive { Verdict::Alive } else { Verdict::Undecided }
}

fn final_verdict(tombstone: &Tombstone) -> Verdict {
    match tombstone.cause {
        Cause::Dead => Verdict::Dead { epoch: tombstone.epoch },
        Cause::Left => Verdict::Left { epoch: tombstone.epoch },
    }
}

/// The members to report, sorted: those estimated `individually` and, if `all` are reported, as
/// many of the last as the event queue holds. The queue would drop the events of the rest at once,
/// so they are only counted as lost.
fn members_to_report(
    cx: &mut Context,
    membership: &Membership,
    all: bool,
    individually: &[Key],
) -> Vec<Key> {
    if !all {
        return individually.to_vec();
    }
    let last = membership.members.last_keys(cx.events.max() + individually.len());
    // Estimates must be updated even if their events will be dropped.
    let earlier = last.first().map_or(0, |first| individually.partition_point(|key| key < first));
    let mut keys = individually[..earlier].to_vec();
    cx.events.lose(membership.members.len() - last.len() - earlier);
    keys.extend(last);
    keys
}
