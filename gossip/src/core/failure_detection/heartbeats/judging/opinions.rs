//! Changing this node's opinions, and handing the changes to the rest of the node.

use std::sync::Arc;

use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::types::identity::{Incarnation, InstanceId, Key, Version};
use crate::core::types::opinion::{Doubts, Opinion, Opinions, SuspicionReason};

/// A change in this node's assessment of a peer.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum OpinionChange {
    /// The new opinion, and the suspicion level behind it.
    Opinion { key: Key, incarnation: Incarnation, opinion: Opinion, phi: f64 },
    /// The reason for a suspicion that does not rest on silence.
    Reason { key: Key, incarnation: Incarnation, reason: SuspicionReason },
    /// This node no longer observes the peer, so its last opinion is void.
    Unobserved { key: Key },
}

impl OpinionChange {
    pub(crate) fn of(peer: &Peer, phi: f64) -> Self {
        Self::Opinion {
            key: peer.key,
            incarnation: peer.incarnation,
            opinion: peer.judgement.stated(),
            phi,
        }
    }
}

/// Changes. `at` is the position of the peer.
impl Detection {
    /// Changes the opinion that follows from heartbeats and silence.
    pub(crate) fn form_opinion(&mut self, cx: &mut Context, at: usize, opinion: Opinion) {
        let peer = &mut self.peers[at];
        let opinion = if peer.judgement.has_exited() { Opinion::Suspect } else { opinion };
        if peer.opinion() == opinion {
            return;
        }
        let phi = peer.silence.level(cx.now.boot);
        let is_stated = peer.judgement.change(opinion, phi, cx.now.boot);
        cx.note_change();
        if is_stated {
            self.queue_opinion(at, phi);
        }
    }

    /// Suspects a neighbour at once, for a reason other than silence. What the quorum sees does not
    /// change.
    pub(crate) fn suspect_for(&mut self, cx: &mut Context, at: usize, reason: SuspicionReason) {
        let peer = &mut self.peers[at];
        if !peer.neighbour || matches!(peer.judgement.reason(), Some((known, _)) if known == reason)
        {
            return;
        }
        let is_new = peer.judgement.stated() != Opinion::Suspect;
        // Applications compare the level with the threshold, so a suspicion is never stated below
        // it.
        let phi = peer.silence.level(cx.now.boot).max(cx.config.threshold);
        peer.judgement.set_reason(reason, phi, cx.now.boot);
        let change = OpinionChange::Reason { key: peer.key, incarnation: peer.incarnation, reason };
        cx.note_change();
        if is_new {
            self.queue_opinion(at, phi);
        }
        self.changes.push_back(change);
    }

    /// Drops all evidence but silence against a peer that has proved to be alive.
    pub(crate) fn withdraw_reason(&mut self, cx: &mut Context, at: usize) {
        let peer = &mut self.peers[at];
        if peer.judgement.has_exited() {
            return;
        }
        peer.refusals.refute(cx);
        peer.silence.restore_skip();
        let had_reason = peer.judgement.withdraw_reason();
        if had_reason {
            cx.note_change();
            if peer.opinion() != Opinion::Suspect {
                let phi = peer.silence.level(cx.now.boot);
                self.queue_opinion(at, phi);
            }
        }
    }

    /// Suspects a peer for good, because its host has sent an exit notice. Its datagrams that are
    /// still under way no longer count.
    pub(crate) fn on_exit(&mut self, cx: &mut Context, process: InstanceId) {
        let Some(at) = self.peers.position(process) else { return };
        let peer = &mut self.peers[at];
        peer.judgement.note_exit();
        peer.silence.cancel_pause();
        peer.probes = None;
        peer.refusals.cancel();
        self.form_opinion(cx, at, Opinion::Suspect);
        self.suspect_for(cx, at, SuspicionReason::Exited);
    }

    /// Queues this node's opinion of a peer, unless the peer is a guest: guests are not observed.
    pub(crate) fn queue_opinion(&mut self, at: usize, phi: f64) {
        let peer = &self.peers[at];
        if peer.neighbour {
            self.changes.push_back(OpinionChange::of(peer, phi));
        }
    }
}

/// Output.
impl Detection {
    pub(crate) fn poll(&mut self) -> Option<OpinionChange> {
        let change = self.changes.pop_front()?;
        if let OpinionChange::Opinion { key, .. } | OpinionChange::Unobserved { key } = change {
            self.retired.note_fresh_opinion(key);
        }
        Some(change)
    }

    pub(crate) fn has_changes(&self) -> bool {
        !self.changes.is_empty()
    }

    pub(crate) fn has_doubts(&self) -> bool {
        self.retired.doubts().next().is_some() || self.peers.iter().any(Peer::is_doubted)
    }

    /// Makes the next version of this node's opinions exceed one that another node claims to have:
    /// the owner must have the newest.
    pub(crate) fn exceed(&mut self, version: Version) {
        self.claimed = Some(version);
    }

    /// The opinions to publish, if they differ from the last `published` ones.
    pub(crate) fn opinions(
        &mut self,
        cx: &Context,
        published: Option<&Opinions>,
    ) -> Option<Arc<Opinions>> {
        let claimed = self.claimed.take();
        // In a healthy cluster there is nothing to compare, and this path must not allocate.
        let has_published_doubts = published.is_some_and(|set| set.doubts.iter().len() > 0);
        if !has_published_doubts && claimed.is_none() && !self.has_doubts() {
            return None;
        }
        let observed = self.peers.iter().filter(|peer| peer.is_doubted()).map(Peer::doubt);
        let doubts = Doubts::sorted(observed.chain(self.retired.doubts()).collect());
        let mut highest = claimed;
        if let Some(published) = published {
            if claimed.is_none() && published.doubts == doubts {
                return None;
            }
            highest = highest.max(Some(published.version));
        }
        let version = highest.map_or(Version::FIRST, Version::next);
        Some(Arc::new(Opinions {
            observer: cx.key,
            incarnation: cx.identity.incarnation,
            version,
            doubts,
        }))
    }
}
