//! Former peers that have become unreachable.
//!
//! They get no heartbeats. Their state is kept, so that a member that returns still has its
//! detector and its newest sequence number. The doubt about each
//! stays published until the other members have made their own checks.
//!
//! The application keeps this node's last opinion of a retired peer. If the member returns and is
//! no neighbour, no new opinion follows, so this node reports that it no longer observes the
//! member.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::heartbeats::{Detection, OpinionChange};
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::opinion::{Doubt, Doubts};

#[derive(Debug, Clone, Default)]
pub(crate) struct Retired {
    /// The latest former peers, oldest first, each with the time at which it was retired.
    peers: VecDeque<(Peer, Duration)>,
    /// The listed members of which the last reported opinion dates from before their retirement.
    stale_opinions: BTreeMap<Key, InstanceId>,
}

impl Retired {
    /// Leaves room among the published doubts for the current neighbours.
    const MAX: usize = Doubts::COUNT_MAX / 2;

    pub(crate) fn doubted(&self) -> impl Iterator<Item = &Peer> {
        self.peers.iter().map(|(peer, _)| peer).filter(|peer| peer.is_doubted())
    }

    pub(crate) fn doubts(&self) -> impl Iterator<Item = Doubt> {
        self.doubted().map(Peer::doubt)
    }

    /// Takes out the former state of a member that becomes a peer again.
    pub(crate) fn take(&mut self, instance: InstanceId) -> Option<Peer> {
        let at = self.peers.iter().position(|(peer, _)| peer.instance == instance)?;
        Some(self.peers.remove(at)?.0)
    }

    /// Notes that the application has been given a new opinion of a member.
    pub(crate) fn note_fresh_opinion(&mut self, key: Key) {
        self.stale_opinions.remove(&key);
    }
}

impl Detection {
    /// Stops sending heartbeats to an unreachable member.
    pub(crate) fn retire(&mut self, key: Key, now: Duration) {
        let Some(peer) = self.peers.remove(key) else { return };
        // The member may return as another incarnation.
        self.former_links.keep(&peer, now);
        if peer.neighbour && peer.judgement.is_published() {
            self.retired.stale_opinions.insert(key, peer.instance);
        }
        if self.retired.peers.len() >= Retired::MAX {
            self.retired.peers.pop_front();
        }
        self.retired.peers.push_back((peer, now));
    }

    /// Withdraws the last opinion of each retired member that has returned and is no neighbour.
    /// `is_reachable` gives `None` for an incarnation that is no longer listed.
    pub(crate) fn withdraw_stale_opinions(
        &mut self,
        is_reachable: impl Fn(Key, InstanceId) -> Option<bool>,
    ) {
        self.retired.stale_opinions.retain(|&key, &mut instance| {
            let Some(reachable) = is_reachable(key, instance) else { return false };
            let withdrawn = reachable && !self.peers.neighbours().any(|peer| peer.key == key);
            if withdrawn {
                self.changes.push_back(OpinionChange::Unobserved { key });
            }
            !withdrawn
        });
    }

    /// Withdraws the doubts about retired peers that are not `wanted` any more, given since when
    /// each is retired. Returns whether there were any.
    pub(crate) fn withdraw_doubts(
        &mut self,
        wanted: impl Fn(InstanceId, Duration) -> bool,
    ) -> bool {
        let mut has_withdrawn = false;
        for (peer, since) in &mut self.retired.peers {
            if peer.is_doubted() && !wanted(peer.instance, *since) {
                peer.judgement.set_published(false);
                has_withdrawn = true;
            }
        }
        has_withdrawn
    }
}
