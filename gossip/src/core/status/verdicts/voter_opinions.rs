//! What the voters that were heard lately think of a member.

use super::is_majority;
use crate::core::context::Context;
use crate::core::detection::Detection;
use crate::core::membership::Membership;
use crate::core::membership::slot::Slot;
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Opinion, Opinions};

/// Collected once for all members: when thousands have died together, this is asked about each of them once an interval.
pub(super) struct VoterOpinions<'a> {
    voters: usize,
    /// The voters that were heard, each with what it publishes.
    heard: Vec<(Key, Option<&'a Opinions>)>,
    /// Whom any of them doubts, or doubted in a former life, in order.
    doubted: Vec<Key>,
    own: Key,
    detection: &'a Detection,
    /// Where voters do not observe everybody: so many published accusations are as good as the voters' word.
    accusers: Option<usize>,
}

impl<'a> VoterOpinions<'a> {
    pub(super) fn new(
        cx: &Context,
        (membership, detection): (&'a Membership, &'a Detection),
        voters: usize,
        heard: Vec<Key>,
    ) -> Self {
        let said = |voter: Key| membership.members.of(voter).and_then(|slot| slot.opinions.as_deref());
        let heard: Vec<(Key, Option<&Opinions>)> =
            heard.into_iter().map(|voter| (voter, said(voter))).collect();
        let published = heard.iter().filter_map(|(_, said)| *said).flat_map(|said| said.doubts.iter());
        let here = detection.peers.iter().filter(|peer| peer.opinion != Opinion::Trust).map(|peer| peer.key);
        let mut doubted: Vec<Key> = published.map(|doubt| doubt.target).chain(here).collect();
        doubted.sort_unstable();
        Self {
            voters,
            heard,
            doubted,
            own: cx.key,
            detection,
            accusers: (!membership.is_full_mesh()).then_some(cx.config.rings),
        }
    }

    /// Whether a majority of all voters trusts a member, of those that were heard. A voter's answers speak for itself.
    pub(super) fn trust(&self, member: Key, slot: &Slot) -> bool {
        if self.accusers.is_some_and(|enough| usize::from(slot.accusers) >= enough) {
            return false;
        }
        if self.doubted.binary_search(&member).is_err() {
            return is_majority(self.heard.len(), self.voters);
        }
        let present = slot.record.identity.incarnation;
        let opinion = |voter: Key, said: Option<&Opinions>| {
            if voter == self.own {
                return self.detection.neighbour(member).map_or(Opinion::Trust, |peer| peer.opinion);
            }
            let doubt = said.and_then(|said| said.of(member)).filter(|doubt| doubt.incarnation == present);
            doubt.map_or(Opinion::Trust, |doubt| doubt.opinion)
        };
        let trusts = |(voter, said): &&(Key, Option<&Opinions>)| {
            *voter == member || opinion(*voter, *said) == Opinion::Trust
        };
        is_majority(self.heard.iter().filter(trusts).count(), self.voters)
    }
}
