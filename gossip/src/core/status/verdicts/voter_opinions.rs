//! The opinions of the voters that are in touch.

use crate::core::context::Context;
use crate::core::detection::Detection;
use crate::core::membership::Membership;
use crate::core::membership::slot::Slot;
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Opinion, Opinions};

/// Collected once for all members, because thousands may have failed, and are looked up in every interval.
pub(super) struct VoterOpinions<'a> {
    voters: usize,
    /// The voters in touch, each with its published opinions.
    heard: Vec<(Key, Option<&'a Opinions>)>,
    /// The members that any of them doubts, in any incarnation, sorted.
    doubted: Vec<Key>,
    own: Key,
    membership: &'a Membership,
    detection: &'a Detection,
    /// Beyond a full mesh: the number of published suspicions that counts as the voters' distrust.
    accusers: Option<usize>,
}

impl<'a> VoterOpinions<'a> {
    pub(super) fn new(
        cx: &Context,
        (membership, detection): (&'a Membership, &'a Detection),
        voters: usize,
        heard: Vec<Key>,
    ) -> Self {
        let opinions = |voter: Key| membership.members.of(voter).and_then(|slot| slot.opinions.as_deref());
        let heard: Vec<(Key, Option<&Opinions>)> =
            heard.into_iter().map(|voter| (voter, opinions(voter))).collect();
        let published = heard.iter().filter_map(|(_, set)| *set).flat_map(|set| set.doubts.iter());
        let here = detection.peers().iter().filter(|peer| !peer.is_trusted()).map(|peer| peer.key);
        let mut doubted: Vec<Key> = published.map(|doubt| doubt.target).chain(here).collect();
        doubted.sort_unstable();
        Self {
            voters,
            heard,
            doubted,
            own: cx.key,
            membership,
            detection,
            accusers: (!membership.is_full_mesh()).then_some(cx.config.rings),
        }
    }

    /// Whether a majority of all voters is in touch and trusts a member. A voter in touch counts as trusting itself.
    pub(super) fn trust(&self, member: Key, slot: &Slot) -> bool {
        if self.accusers.is_some_and(|enough| usize::from(slot.suspected_by) >= enough)
            || self.membership.members.reports().is_reported_twice(member)
        {
            return false;
        }
        if self.doubted.binary_search(&member).is_err() {
            return is_majority(self.heard.len(), self.voters);
        }
        let present = slot.record.identity.incarnation;
        let opinion = |voter: Key, opinions: Option<&Opinions>| {
            if voter == self.own {
                return self.detection.neighbour(member).map_or(Opinion::Trust, |peer| peer.opinion());
            }
            let doubt = opinions.and_then(|set| set.of(member)).filter(|d| d.incarnation == present);
            doubt.map_or(Opinion::Trust, |doubt| doubt.opinion)
        };
        let trusts = |(voter, opinions): &&(Key, Option<&Opinions>)| {
            *voter == member || opinion(*voter, *opinions) == Opinion::Trust
        };
        is_majority(self.heard.iter().filter(trusts).count(), self.voters)
    }
}

/// Whether `count` voters are a majority, as in [`VoterConfig`](crate::core::view::VoterConfig).
pub(super) fn is_majority(count: usize, voters: usize) -> bool {
    2 * count > voters
}
