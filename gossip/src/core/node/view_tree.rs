//! How views reach the other nodes.
//!
//! Each node sends a view to all neighbours that may lack it. A mass failure brings many views in quick succession, and only the first
//! is flooded like that. A node answers its first copy with a fetch, which makes it a child of the sender, and the following views go
//! down this tree. A node that misses one sees a higher epoch in a heartbeat and fetches, which gives it a new parent.
//!
//! The voters send these views to their children in bursts. Waking up costs a node more than a view does, and if the nodes share CPUs
//! with the voters, it delays the next decision.

use std::time::Duration;

use super::Node;
use crate::core::detection::peer::Peer;
use crate::core::quorum::{Epoch, Message, Recipient, View};
use crate::core::types::identity::InstanceId;
use crate::wire::Minor;

/// A view goes down the tree if it follows the previous one within this time.
const SUCCESSION_INTERVALS: u32 = 10;
/// While views arrive, a child repeats its fetch after this time.
const RENEWAL_INTERVALS: u32 = 10;
/// For how long a fetch makes its sender a child.
const CHILD_INTERVALS: u32 = RENEWAL_INTERVALS + SUCCESSION_INTERVALS + BURST_INTERVALS + 2;
/// How long a voter holds a view back, as long as more than so many reported members still await their verdicts.
const BURST_INTERVALS: u32 = 3;
const BURST_SUBJECTS_MIN: usize = 16;
/// A burst must fit in a receive buffer, and in the log of decisions.
const BURST_VIEWS_MAX: usize = 16;
/// For how long a node waits for its parent's next burst.
const FLOW_INTERVALS: u32 = BURST_INTERVALS + 2;

#[derive(Debug, Clone, Default)]
pub(super) struct ViewTree {
    /// Until when the next view follows the previous one closely.
    succession_until: Duration,
    renew_at: Duration,
    /// Until when a higher epoch in a heartbeat is no reason to fetch, because the parent is about to send that view.
    flows_until: Duration,
    /// The decisions that a voter holds back, and when it sends them.
    held: Vec<(Epoch, Message)>,
    held_until: Duration,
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
        let holds = !voters.is_empty()
            && before.is_some_and(|before| {
                before.cluster_version() == view.cluster_version() && before.leases == view.leases
            })
            && self.view_tree.held.len() + 1 < BURST_VIEWS_MAX
            && self.expects_bursts();
        if !holds {
            self.send_held_views();
        } else if self.view_tree.held.is_empty() {
            self.view_tree.held_until = now + BURST_INTERVALS * self.cx.config.interval;
        }
        self.view_tree.held.extend(holds.then(|| (view.epoch, decision.clone())));
        let is_wanted = |peer: &&Peer| match by_tree {
            true => (!holds && now < peer.child_until) || voters.contains(&peer.key),
            false => peer.neighbour && !peer.agreed,
        };
        // A node that does not support the cluster version gets the decision that raises it, if it can read that, and no later one.
        let can_read = |peer: &&Peer| {
            peer.reads.can_be_sent(view.cluster_version())
                && before.is_none_or(|before| peer.reads >= before.cluster_version())
        };
        let peers = self.detection.peers.iter().filter(is_wanted).filter(can_read);
        let lacking = peers.filter(|peer| peer.epoch.max(peer.offered) < Some(view.epoch));
        for to in lacking.map(|peer| Recipient::Sender(peer.addr, peer.instance.tag())).collect::<Vec<_>>() {
            self.send_quorum(to, decision.clone());
        }
    }

    /// Once an interval: sends the held views if they are due.
    pub(super) fn tick_view_tree(&mut self) {
        if self.cx.now.boot >= self.view_tree.held_until {
            self.send_held_views();
        }
    }

    fn send_held_views(&mut self) {
        if self.view_tree.held.is_empty() {
            return;
        }
        let (held, voters) = (std::mem::take(&mut self.view_tree.held), self.voter_keys());
        let level = self.quorum.view().map_or(Minor::FIRST, |view| view.cluster_version());
        let is_child = |peer: &&Peer| {
            self.cx.now.boot < peer.child_until && peer.reads >= level && !voters.contains(&peer.key)
        };
        let child =
            |peer: &Peer| (Recipient::Sender(peer.addr, peer.instance.tag()), peer.epoch.max(peer.offered));
        for (to, has) in self.detection.peers.iter().filter(is_child).map(child).collect::<Vec<_>>() {
            for (_, decision) in held.iter().filter(|(epoch, _)| has < Some(*epoch)) {
                self.send_quorum(to, decision.clone());
            }
        }
    }

    /// Notes a fetch or a decision from a peer.
    pub(super) fn note_view_message(&mut self, from: InstanceId, message: &Message) {
        let (now, interval) = (self.cx.now.boot, self.cx.config.interval);
        let Some(peer) = self.detection.peers.by_instance(from) else { return };
        match *message {
            Message::Fetch { .. } => peer.child_until = now + CHILD_INTERVALS * interval,
            Message::Decided { epoch, .. } => {
                peer.offered = peer.offered.max(Some(epoch));
                let parent = Recipient::Sender(peer.addr, peer.instance.tag());
                // The peer may have later views that it does not send again: they were lost, or a fetch gets only so many.
                let flows_for = if peer.epoch.max(peer.offered) > Some(epoch) { 0 } else { FLOW_INTERVALS };
                if self.membership.mass_failure.is_active() && self.is_next_view(epoch) {
                    self.view_tree.flows_until = now + flows_for * interval;
                    if now >= self.view_tree.renew_at {
                        self.view_tree.renew_at = now + RENEWAL_INTERVALS * interval;
                        self.send_quorum(parent, Message::Fetch { after: Some(epoch), snapshot: None });
                    }
                }
            }
            _ => {}
        }
    }

    fn expects_bursts(&self) -> bool {
        self.membership.members.reported().nth(BURST_SUBJECTS_MIN).is_some()
    }

    fn is_next_view(&self, epoch: Epoch) -> bool {
        self.quorum.newest_epoch().is_some_and(|newest| newest.next() == epoch)
    }

    /// Whether this node waits for the next burst from its parent. Voters and nodes that want a lease never do.
    pub(super) fn views_flow(&self) -> bool {
        self.cx.now.boot < self.view_tree.flows_until
            && !self.quorum.relies_on_vouchers()
            && self.expects_bursts()
    }
}
