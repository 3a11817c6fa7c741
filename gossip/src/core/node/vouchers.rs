//! Giving and receiving vouchers in heartbeats.

use super::Node;
use crate::core::quorum::{ClusterId, Moment};
use crate::core::types::identity::{InstanceId, Key};
use crate::hash;
use crate::wire::Voucher;

impl Node {
    /// The voucher for the receiver of a heartbeat, if this node is a voter and has heard the receiver.
    pub(super) fn write_voucher(&mut self, at: usize) -> Option<Voucher> {
        let genesis = self.quorum.view()?.genesis;
        let peer = Some(&self.detection.peers()[at]).filter(|peer| peer.rate.wants_vouchers())?;
        let (instance, receipt, epoch) = (peer.instance, peer.silence.read_at()?, peer.notes.views.stored());
        let members = &self.membership.members;
        let record = members.record(peer.key).filter(|record| record.identity.instance_id() == instance)?;
        if !self.quorum.has_seen_floor(&record.identity, epoch) {
            return None;
        }
        let (electorate, length) = self.quorum.vouch(&record.identity, receipt)?;
        Some(Voucher { bond: voucher_binding(genesis, self.cx.instance, instance), electorate, length })
    }

    /// Counts a voucher that came with the acknowledgement of a heartbeat sent at `sent`.
    pub(super) fn on_voucher(&mut self, at: usize, voucher: &Voucher, sent: Moment) {
        let Some(genesis) = self.quorum.view().map(|view| view.genesis) else { return };
        let peer = &self.detection.peers()[at];
        if !peer.rate.carries_vouchers() && !self.quorum.relies_on_vouchers() {
            return;
        }
        let (key, instance) = (peer.key, peer.instance);
        if voucher.bond != voucher_binding(genesis, instance, self.cx.instance) {
            self.cx.counters.senseless += 1;
            return;
        }
        let record =
            self.membership.members.record(key).filter(|record| record.identity.instance_id() == instance);
        if let Some(record) = record {
            let voter = record.identity.storage;
            self.quorum.handle_voucher(voter, voucher.electorate, voucher.length, sent);
        }
    }
}

/// The hash that binds a voucher to a cluster id and to the instance ids of the voter and the receiver.
fn voucher_binding(genesis: ClusterId, voter: InstanceId, receiver: InstanceId) -> Key {
    Key(hash::words(&[genesis.0, voter.0, receiver.0]))
}
