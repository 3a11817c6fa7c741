//! How views reach the other nodes.
//!
//! Each node sends a view to all neighbours that may lack it. A mass failure brings many views in quick succession, and only the first
//! is flooded like that. A node answers its first copy with a fetch, which makes it a child of the sender, and the following views go
//! down this tree. A node that misses one sees a higher epoch in a heartbeat and fetches, which gives it a new parent.

use std::time::Duration;

use super::Node;
use crate::core::detection::peer::Peer;
use crate::core::quorum::{Epoch, Message, Recipient, View};

/// A view goes down the tree if it follows the previous one within this time.
const SUCCESSION_INTERVALS: u32 = 3;
/// While views arrive, a child repeats its fetch after this time.
const RENEWAL_INTERVALS: u32 = 4;
/// For how long a fetch makes its sender a child.
const CHILD_INTERVALS: u32 = RENEWAL_INTERVALS + SUCCESSION_INTERVALS + 1;

#[derive(Debug, Clone, Default)]
pub(super) struct ViewTree {
    /// Until when the next view follows the previous one closely.
    succession_until: Duration,
    renew_at: Duration,
    /// Until when a higher epoch in a heartbeat is no reason to fetch, because the parent is about to send that view.
    flows_until: Duration,
}

impl Node {
    /// Sends a view to the peers that may lack it. In a full mesh, only the node that decided the view does so.
    pub(super) fn disseminate_view(&mut self, view: &View, before: Option<&View>, decided_here: bool) {
        let Some(decision) = self.quorum.decision(view.epoch) else { return };
        if self.membership.is_full_mesh() && !decided_here {
            return;
        }
        let now = self.cx.now.boot;
        let by_tree = self.membership.mass_failure.is_active() && now < self.view_tree.succession_until;
        self.view_tree.succession_until = now + SUCCESSION_INTERVALS * self.cx.config.interval;
        // A voter that lacks a view holds up the next decision.
        let voters = if by_tree && self.is_voter() { self.voter_keys() } else { Vec::new() };
        let is_wanted = |peer: &&Peer| match by_tree {
            true => now < peer.child_until || voters.contains(&peer.key),
            false => peer.neighbour && !peer.agreed,
        };
        // A node that does not support the cluster version gets the decision that raises it, if it can read that, and no later one.
        let can_read = |peer: &&Peer| {
            peer.reads.can_be_sent(view.level()) && before.is_none_or(|before| peer.reads >= before.level())
        };
        let peers = self.detection.peers.iter().filter(is_wanted).filter(can_read);
        let lacking = peers.filter(|peer| peer.epoch.max(peer.offered) < Some(view.epoch));
        for to in lacking.map(|peer| Recipient::Sender(peer.addr, peer.instance.tag())).collect::<Vec<_>>() {
            self.send_quorum(to, decision.clone());
        }
    }

    /// Notes a fetch or a decision from the peer at position `at`.
    pub(super) fn note_view_message(&mut self, at: usize, message: &Message) {
        let (now, interval) = (self.cx.now.boot, self.cx.config.interval);
        let peer = self.detection.peers.at(at);
        match *message {
            Message::Fetch { .. } => peer.child_until = now + CHILD_INTERVALS * interval,
            Message::Decided { epoch, .. } => {
                peer.offered = peer.offered.max(Some(epoch));
                let parent = Recipient::Sender(peer.addr, peer.instance.tag());
                if self.membership.mass_failure.is_active() && self.is_next_view(epoch) {
                    self.view_tree.flows_until = now + interval / 2;
                    if now >= self.view_tree.renew_at {
                        self.view_tree.renew_at = now + RENEWAL_INTERVALS * interval;
                        self.send_quorum(parent, Message::Fetch { after: Some(epoch), snapshot: None });
                    }
                }
            }
            _ => {}
        }
    }

    fn is_next_view(&self, epoch: Epoch) -> bool {
        self.quorum.view().is_some_and(|view| view.epoch.next() == epoch)
    }

    /// Whether views are arriving from a parent.
    pub(super) fn views_flow(&self) -> bool {
        self.cx.now.boot < self.view_tree.flows_until
    }
}
