//! Giving and receiving vouchers in heartbeats.

use super::Node;
use crate::core::quorum::{ClusterId, Moment};
use crate::core::types::identity::{InstanceId, Key};
use crate::hash;
use crate::wire::Voucher;

impl Node {
    /// The voucher for the receiver of a heartbeat, if this node is a voter and has heard the
    /// receiver.
    pub(super) fn write_voucher(&mut self, at: usize) -> Option<Voucher> {
        let cluster_id = self.view()?.genesis;
        let peer = &self.detection.peers()[at];
        if !peer.rate.wants_vouchers() {
            return None;
        }
        let receipt = peer.silence.read_at()?;
        let receiver = self.membership.identity(peer.key)?;
        if receiver.instance_id() != peer.instance
            || !self.quorum.has_seen_floor(receiver, peer.notes.views.stored())
        {
            return None;
        }
        let (voter_config, length) = self.quorum.vouch(receiver, receipt)?;
        let bond = voucher_binding(cluster_id, self.cx.instance, peer.instance);
        Some(Voucher { bond, electorate: voter_config, length })
    }

    /// Counts a voucher that came with the acknowledgement of a heartbeat sent at `sent`.
    pub(super) fn on_voucher(&mut self, at: usize, voucher: &Voucher, sent: Moment) {
        let Some(view) = self.view() else { return };
        let peer = &self.detection.peers()[at];
        if !peer.rate.carries_vouchers() && !self.quorum.relies_on_vouchers() {
            return;
        }
        // The voucher is from another cluster, or for another incarnation.
        if voucher.bond != voucher_binding(view.genesis, peer.instance, self.cx.instance) {
            self.cx.counters.senseless += 1;
            return;
        }
        if let Some(voter) = self.membership.identity(peer.key)
            && voter.instance_id() == peer.instance
        {
            self.quorum.handle_voucher(voter.storage, voucher.electorate, voucher.length, sent);
        }
    }
}

/// The hash that binds a voucher to a cluster id and to the instance ids of the voter and the
/// receiver.
fn voucher_binding(cluster_id: ClusterId, voter: InstanceId, receiver: InstanceId) -> Key {
    Key(hash::words(&[cluster_id.0, voter.0, receiver.0]))
}
