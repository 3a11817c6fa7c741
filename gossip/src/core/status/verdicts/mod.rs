//! Verdicts as this node reads them: what has been decided, and what the voters seem to think where nothing has been.
//!
//! Flows in: views, what this node and others think, and how recently each voter was alive. Flows out: verdicts, and
//! events about them. Nothing here decides anything.

mod liveness;
mod voter_contact;
mod voter_opinions;

use std::time::Duration;

use self::liveness::{Grounds, OfAll, Readings, Round};
use self::voter_contact::Contacts;
pub(crate) use self::voter_contact::InTouch;
use self::voter_opinions::VoterOpinions;
use crate::core::context::Context;
use crate::core::events::event::{Event, Verdict};
use crate::core::membership::Membership;
use crate::core::membership::dirty_set::DirtySet;
use crate::core::types::identity::{Incarnation, Key, NodeId};
use crate::core::types::opinion::Opinion;
use crate::core::types::standing::Standing;
use crate::core::view::{Cause, Epoch, Gone, View};

use crate::core::detection::Detection;

/// In intervals: a voter that is known to have been alive at most this long ago counts as alive lately (E3). That is
/// enough time for the news to pass through several neighbours.
const LATELY: u32 = 20;
/// In intervals: whoever is not heard by others learns of their doubts sooner than that.
const WELL: u32 = 40;

#[derive(Debug, Clone, Default)]
pub(crate) struct Verdicts {
    readings: Readings,
    pub(crate) contacts: Contacts,
    /// The voters that were in touch at the last look.
    pub(crate) in_touch: InTouch,
    /// Since when this node has read itself as alive.
    alive_since: Option<Duration>,
    /// Whether that once lasted for long enough to be true.
    pub(crate) was_well: bool,
}

impl Verdicts {
    /// The verdict on a member, or on a former member.
    pub(crate) fn verdict(&self, membership: &Membership, view: Option<&View>, id: &NodeId) -> Verdict {
        let incarnation = membership.members.record(id.key()).map(|record| record.identity.incarnation);
        let Some(view) = view else { return Verdict::Undecided };
        let gone = view.gone.get(id).filter(|gone| incarnation.is_none_or(|i| i <= gone.incarnation));
        if let Some(gone) = gone {
            return ended(gone);
        }
        let suspension = incarnation.and_then(|incarnation| view.suspension(id, incarnation));
        let member = || membership.members.of(id.key()).is_some();
        match suspension {
            Some(suspension) => Verdict::Suspended { epoch: suspension.since },
            None if member() && self.readings.is_alive(id.key()) => Verdict::Alive,
            None => Verdict::Undecided,
        }
    }

    /// Once an interval: notes whether others hear this node, as far as it can read that from what they say.
    pub(crate) fn update_own_health(&mut self, cx: &Context, membership: &Membership, view: &View) {
        if self.was_well {
            return;
        }
        let alive = self.verdict(membership, Some(view), &cx.identity.id) == Verdict::Alive;
        self.alive_since = alive.then(|| self.alive_since.unwrap_or(cx.now.boot));
        self.was_well =
            self.alive_since.is_some_and(|since| cx.now.boot >= since + WELL * cx.config.interval);
    }

    /// Forgets what was read of a member, so that the next reading is reported.
    pub(crate) fn start_over(&mut self, key: Key) {
        self.readings.start_over(key);
    }

    /// Says what a view has decided that the one before had not.
    pub(crate) fn report_decided(&mut self, cx: &mut Context, view: &View, before: Option<&View>) {
        let mut decided: Vec<(Epoch, NodeId, Incarnation, Verdict)> = Vec::new();
        for (id, gone) in view.gone.iter().filter(|(_, gone)| view.is_new_since(gone.epoch, before)) {
            decided.push((gone.epoch, id.clone(), gone.incarnation, ended(gone)));
        }
        for (id, suspension) in view.suspended.iter().filter(|(_, s)| view.is_new_since(s.since, before)) {
            let verdict = Verdict::Suspended { epoch: suspension.since };
            decided.push((suspension.since, id.clone(), suspension.incarnation, verdict));
        }
        decided.sort_by_key(|(epoch, ..)| *epoch);
        for (_, id, incarnation, verdict) in decided {
            self.readings.start_over(id.key());
            cx.events.push(Event::Verdict { id, incarnation, verdict });
        }
    }

    /// Once an interval: reads anew, if anything that readings are made of has changed. `dirty` are the members about whom anything was
    /// learnt since the last time.
    pub(crate) fn read(
        &mut self,
        cx: &mut Context,
        (membership, detection): (&Membership, &Detection),
        dirty: DirtySet,
        view: &View,
        standing: Standing,
    ) {
        self.readings.open(dirty.keys);
        if dirty.all {
            self.readings.open_all();
        }
        let in_touch = self.voters_in_touch(cx, (membership, detection), view);
        self.in_touch = in_touch;
        let (electorate, full_mesh) = (view.electorate.since, membership.is_full_mesh());
        let of_all = OfAll { in_touch, standing, electorate, full_mesh };
        let voters = &view.electorate.voters;
        // Whom nobody doubts, all that are heard trust.
        let undoubted = is_majority(in_touch.count(), voters.len());
        let grounds = Grounds { revision: cx.revision, epoch: view.epoch, of_all };
        let Some(round) = self.readings.begin(grounds, undoubted) else { return };
        let opinions = VoterOpinions::new(cx, (membership, detection), voters.len(), in_touch.keys(voters));
        let apart = self.members_to_read((membership, detection), view, round);
        for key in members_to_tell(cx, membership, round.told, &apart) {
            let Some(slot) = membership.members.of(key) else { continue };
            let identity = &slot.record.identity;
            let told = if apart.binary_search(&key).is_ok() {
                let open = view.is_good(&identity.id, identity.incarnation);
                let alive = open.then(|| opinions.trust(key, slot));
                self.readings.read(round, key, alive)
            } else {
                round.told
            };
            if told {
                let alive = self.readings.is_alive(key);
                let verdict = if alive { Verdict::Alive } else { Verdict::Undecided };
                let (id, incarnation) = (identity.id.clone(), identity.incarnation);
                cx.events.push(Event::Verdict { id, incarnation, verdict });
            }
        }
        // This node's own opinions, and whom it observes, may change without anything being learnt.
        self.readings.open(doubted_by(detection));
    }

    /// The voters that are known to have been alive lately, including this node if it is one. Called once an interval.
    fn voters_in_touch(
        &mut self,
        cx: &Context,
        (membership, detection): (&Membership, &Detection),
        view: &View,
    ) -> InTouch {
        let now = cx.now.boot;
        self.contacts.take_up(view.electorate.since, view.electorate.voters.len());
        for (at, (storage, name)) in view.electorate.voters.iter().enumerate() {
            // A voter is its disk (I3): a node with the voter's name and another disk does not vote.
            let answered = if *storage == cx.identity.storage {
                Some(now)
            } else {
                detection
                    .answered(name.key(), cx.config.interval)
                    .filter(|_| membership.runs_from(name.key(), *storage))
            };
            if let Some(alive_at) = answered {
                self.contacts.prove(at, alive_at);
            }
        }
        // The news travel at the pace of others.
        let slowest =
            detection.trusted().map(|peer| peer.detector.interval()).fold(cx.config.interval, Duration::max);
        let lately = cx.deaf_after.min(LATELY * slowest);
        self.contacts.since(now.saturating_sub(lately))
    }

    /// The members of whom something else may be read than of all others, in order: if the round is about all, those that somebody
    /// doubts, those on whom something is decided, and those of whom something else was read before. Otherwise those of them about whom
    /// something has changed.
    fn members_to_read(
        &mut self,
        (membership, detection): (&Membership, &Detection),
        view: &View,
        round: Round,
    ) -> Vec<Key> {
        let is_member = |key: &Key| membership.members.of(*key).is_some();
        let mut keys = self.readings.take_open(round, |key| is_member(&key));
        keys.extend(doubted_by(detection).filter(is_member));
        if round.of_all {
            let decided = view.suspended.keys().chain(view.gone.keys()).map(NodeId::key);
            keys.extend(decided.filter(is_member));
            keys.extend(membership.members.doubt_targets());
        }
        // Mostly runs that are in order already.
        keys.sort();
        keys.dedup();
        keys
    }
}

/// Whom this node itself does not trust.
fn doubted_by(detection: &Detection) -> impl Iterator<Item = Key> {
    detection.peers.iter().filter(|peer| peer.opinion != Opinion::Trust).map(|peer| peer.key)
}

fn ended(gone: &Gone) -> Verdict {
    match gone.cause {
        Cause::Dead => Verdict::Dead { epoch: gone.epoch },
        Cause::Left => Verdict::Left { epoch: gone.epoch },
    }
}

/// In order, those that are read apart, and the last of those of whom what is read of all is told, if it is: as many as
/// there is room for events. To tell of the others would be to drop it at once, so they are counted as lost.
fn members_to_tell(cx: &mut Context, membership: &Membership, all: bool, apart: &[Key]) -> Vec<Key> {
    if !all {
        return apart.to_vec();
    }
    let last = membership.members.last_keys(cx.events.max() + apart.len());
    let before = |key: &&Key| last.first().is_some_and(|first| *key < first);
    let mut keys: Vec<Key> = apart.iter().take_while(before).copied().collect();
    cx.events.lose(membership.members.len() - last.len() - keys.len());
    keys.extend(last);
    keys
}

/// Whether so many are a majority of voters, as [`Electorate`](crate::core::view::Electorate) has it.
fn is_majority(of: usize, voters: usize) -> bool {
    2 * of > voters
}
