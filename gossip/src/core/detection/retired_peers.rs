//! Former peers that have become unreachable.
//!
//! They get no heartbeats. Their state is kept, so that a member that returns still has its detector, its count of recent suspicions and
//! its newest sequence number. The doubt about each stays published until the other members have made their own checks.
//!
//! The application keeps this node's last opinion of a retired peer. If the member returns and is no neighbour, no new opinion follows, so
//! this node reports that it no longer observes the member.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use super::peer::Peer;
use super::{Detection, OpinionChange};
use crate::core::context::Context;
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::opinion::{Doubt, Doubts, Opinion};
use crate::core::types::record::Record;

#[derive(Debug, Clone, Default)]
pub(super) struct Retired {
    /// The latest former peers, oldest first, each with the time at which it was retired.
    peers: VecDeque<(Peer, Duration)>,
    /// The listed members of which the last reported opinion dates from before their retirement.
    pub(super) stale_opinions: BTreeMap<Key, InstanceId>,
}

impl Retired {
    /// Leaves room among the published doubts for the current neighbours.
    const MAX: usize = Doubts::COUNT_MAX / 2;

    pub(super) fn doubts(&self) -> impl Iterator<Item = Doubt> {
        self.peers.iter().filter(|(peer, _)| peer.is_doubted()).map(|(peer, _)| peer.doubt())
    }

    /// Takes out the former state of a member that becomes a peer again. The time in between does not count as silence.
    pub(super) fn resume(&mut self, cx: &Context, record: &Record, neighbour: bool) -> Option<Peer> {
        let at = self.peers.iter().position(|(peer, _)| peer.instance == record.identity.instance_id())?;
        let (former, _) = self.peers.remove(at)?;
        let (now, opinion) = (cx.now.boot, former.opinion);
        let mut peer =
            Peer { addr: record.addr, neighbour: false, probe: None, paused_until: None, ..former };
        peer.reason = None;
        peer.refusals.cancel();
        peer.stall(now.saturating_sub(peer.silent_for(Duration::ZERO)));
        // A member that fails again and again stays suspected until it has shown enough heartbeats.
        let flaps = opinion == Opinion::Suspect && peer.recent_suspicions(now, cx.config.interval) > 1;
        peer.opinion = if flaps { Opinion::Suspect } else { Opinion::Unsure };
        Some(Peer { neighbour, published: flaps, added_at: now, check_at: Duration::MAX, ..peer })
    }
}

impl Detection {
    /// Stops sending heartbeats to an unreachable member.
    pub(crate) fn retire(&mut self, key: Key, now: Duration) {
        let Some(peer) = self.peers.remove(key) else { return };
        if peer.neighbour && peer.published {
            self.retired.stale_opinions.insert(key, peer.instance);
        }
        if self.retired.peers.len() >= Retired::MAX {
            self.retired.peers.pop_front();
        }
        self.retired.peers.push_back((peer, now));
    }

    /// Withdraws the last opinion of each retired member that has returned and is no neighbour. `is_reachable` gives `None` for an
    /// incarnation that is no longer listed.
    pub(crate) fn withdraw_stale_opinions(&mut self, is_reachable: impl Fn(Key, InstanceId) -> Option<bool>) {
        self.retired.stale_opinions.retain(|&key, &mut instance| {
            let Some(reachable) = is_reachable(key, instance) else { return false };
            let withdrawn = reachable && !self.peers.iter().any(|peer| peer.neighbour && peer.key == key);
            if withdrawn {
                self.changes.push_back(OpinionChange::Unobserved { key });
            }
            !withdrawn
        });
    }

    /// Withdraws the doubts about retired peers that are not `wanted` any more, given since when each is retired. Returns whether there
    /// were any.
    pub(crate) fn withdraw_doubts(&mut self, wanted: impl Fn(InstanceId, Duration) -> bool) -> bool {
        let unwanted = self
            .retired
            .peers
            .iter_mut()
            .filter(|(peer, since)| peer.is_doubted() && !wanted(peer.instance, *since));
        unwanted.map(|(peer, _)| peer.published = false).count() > 0
    }

    /// Forms the opinion that follows from a failed check of a neighbour. A node that hears no other may be cut off itself.
    pub(crate) fn give_up_on(&mut self, cx: &mut Context, key: Key) {
        let Some(at) =
            self.peers.iter().position(|peer| peer.key == key && peer.neighbour && peer.heard.is_some())
        else {
            return;
        };
        let silent_since = self.peers.at(at).silent_for(2 * cx.config.interval);
        if !self.seems_cut_off(silent_since) {
            self.form_opinion(cx, at, Opinion::Suspect);
        } else if self.peers.at(at).listens() {
            self.form_opinion(cx, at, Opinion::Unsure);
        }
    }
}
