//! Giving and receiving vouchers in heartbeats.

use std::time::Duration;

use super::{Surroundings, Voting};
use crate::core::consensus::quorum::{ClusterId, Moment};
use crate::core::context::Context;
use crate::core::types::identity::{InstanceId, Key};
use crate::hash;
use crate::wire::Voucher;

impl Voting {
    /// Whether this node votes, or holds or requests a lease.
    pub(crate) fn relies_on_vouchers(&self) -> bool {
        self.quorum.relies_on_vouchers()
    }

    /// Whether this node would warn of expiring vouchers by `then`, unless they are renewed.
    pub(crate) fn warns_of_expiry_by(&self, then: Duration) -> bool {
        self.quorum.warns_of_expiry_by(then)
    }

    /// Adapts to a new choice of neighbours. In a large cluster, a node that is no voter gets
    /// vouchers only while it wants a lease.
    pub(crate) fn on_neighbours_chosen(&mut self, cx: &Context, is_full_mesh: bool) {
        let renews = is_full_mesh || self.is_voter(cx);
        self.quorum.set_renewing(renews);
    }

    /// Marks the links that carry vouchers, which need the full heartbeat rate.
    pub(crate) fn assign_rates(&mut self, env: &mut Surroundings<'_>) {
        // Members that want no lease get the full rate only so that voters miss them sooner.
        let to_all = env.membership.is_full_mesh()
            && self.is_voter(env.cx)
            && !env.cx.budget.is_overloaded();
        let voters = if self.relies_on_vouchers() { self.voter_keys(env.cx) } else { Vec::new() };
        env.detection.assign_rates(
            env.cx,
            |key| to_all || voters.contains(&key),
            |key| env.membership.place_of(key),
        );
        self.quorum.drop_unused_vouchers();
    }

    /// The voucher for the receiver of a heartbeat, if this node is a voter and has heard the
    /// receiver.
    pub(crate) fn write_voucher(&mut self, env: &Surroundings<'_>, at: usize) -> Option<Voucher> {
        let cluster_id = self.view()?.cluster_id;
        let peer = &env.detection.peers()[at];
        if !peer.rate.wants_vouchers() || peer.notes.history.differs() {
            return None;
        }
        let receipt = peer.silence.read_at()?;
        let receiver = env.membership.identity(peer.key)?;
        if receiver.instance_id() != peer.instance
            || !self.quorum.has_seen_low_water_mark(receiver, peer.notes.views.stored())
        {
            return None;
        }
        let (voter_config, length) = self.quorum.vouch(receiver, receipt)?;
        let bond = voucher_binding(cluster_id, env.cx.instance, peer.instance);
        Some(Voucher { bond, voter_config, length })
    }

    /// Counts a voucher that came with the acknowledgement of a heartbeat sent at `sent`.
    pub(crate) fn on_voucher(
        &mut self,
        env: &mut Surroundings<'_>,
        at: usize,
        voucher: &Voucher,
        sent: Moment,
    ) {
        let Some(view) = self.view() else { return };
        let peer = &env.detection.peers()[at];
        if !peer.rate.carries_vouchers() && !self.quorum.relies_on_vouchers() {
            return;
        }
        // The voucher is from another cluster, or for another incarnation.
        if voucher.bond != voucher_binding(view.cluster_id, peer.instance, env.cx.instance) {
            env.cx.counters.senseless += 1;
            return;
        }
        if let Some(voter) = env.membership.identity(peer.key)
            && voter.instance_id() == peer.instance
        {
            self.quorum.handle_voucher(voter.storage, voucher.voter_config, voucher.length, sent);
        }
    }
}

/// The hash that binds a voucher to a cluster id and to the instance ids of the voter and the
/// receiver.
fn voucher_binding(cluster_id: ClusterId, voter: InstanceId, receiver: InstanceId) -> Key {
    Key(hash::words(&[cluster_id.0, voter.0, receiver.0]))
}
