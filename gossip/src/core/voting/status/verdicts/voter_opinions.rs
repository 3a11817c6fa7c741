//! The opinions of the voters that are in touch.

use std::sync::Arc;

use super::doubted_by;
use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::membership::Membership;
use crate::core::membership::slot::Slot;
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Opinion, Opinions};

/// Collected once for all members, because thousands may have failed, and are looked up in every
/// interval.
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
        membership: &'a Membership,
        detection: &'a Detection,
        voters: usize,
        in_touch: Vec<Key>,
    ) -> Self {
        let mut heard = Vec::with_capacity(in_touch.len());
        let mut doubted: Vec<Key> = doubted_by(detection).collect();
        for voter in in_touch {
            let opinions = membership.members.opinions_of(voter).map(Arc::as_ref);
            if let Some(set) = opinions {
                doubted.extend(set.doubts.iter().map(|doubt| doubt.target));
            }
            heard.push((voter, opinions));
        }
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

    /// Whether a majority of all voters is in touch and trusts a member. A voter in touch counts as
    /// trusting itself.
    pub(super) fn trust(&self, member: Key, slot: &Slot) -> bool {
        // Beyond a full mesh the voters do not observe most members, so the observers' word counts
        // for theirs.
        if self.accusers.is_some_and(|enough| usize::from(slot.suspected_by) >= enough)
            || self.membership.members.reports().is_reported_twice(member)
        {
            return false;
        }
        if self.doubted.binary_search(&member).is_err() {
            return is_majority(self.heard.len(), self.voters);
        }
        let mut trusting = 0;
        for &(voter, opinions) in &self.heard {
            let opinion = if voter == member {
                Opinion::Trust
            } else if voter == self.own {
                // This node's own opinion may be newer than the one that it has published.
                self.detection.neighbour(member).map_or(Opinion::Trust, |peer| peer.opinion())
            } else if let Some(set) = opinions
                && let Some(doubt) = set.of(member)
                && doubt.incarnation == slot.incarnation()
            {
                doubt.opinion
            } else {
                Opinion::Trust
            };
            if opinion == Opinion::Trust {
                trusting += 1;
            }
        }
        is_majority(trusting, self.voters)
    }
}

/// Whether `count` voters are a majority, as in [`VoterConfig`](crate::core::types::view::VoterConfig).
pub(super) fn is_majority(count: usize, voters: usize) -> bool {
    2 * count > voters
}
