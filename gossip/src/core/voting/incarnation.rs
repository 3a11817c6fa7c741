//! What begins, continues or ends this incarnation's part in voting: seeds, refusals and handovers.

use super::Voting;
use crate::core::consensus::quorum::QuorumHandover;
use crate::core::types::identity::Incarnation;
use crate::core::types::view::Epoch;

impl Voting {
    /// Says whether this node still waits for its seeds, which may know of a cluster.
    pub(crate) fn set_awaiting_seeds(&mut self, waits: bool) {
        self.quorum.set_awaiting_seeds(waits);
    }

    /// Notes another node's epoch. Any epoch proves that a cluster exists, so this node must not
    /// bootstrap another.
    pub(crate) fn note_cluster_epoch(&mut self, epoch: Option<Epoch>) {
        self.quorum.note_cluster_epoch(epoch);
    }

    /// Takes over what the previous incarnation of this process knew about its start.
    pub(crate) fn inherit_start(&mut self, previous: &Self) {
        self.quorum.inherit(&previous.quorum);
        self.currency.inherit(&previous.currency, previous.view().is_some());
    }

    /// Steps down, because another node has refused this incarnation.
    pub(crate) fn handle_own_refusal(&mut self) {
        self.quorum.handle_own_refusal();
    }

    /// Stops voting and vouching, because the storage was rolled back (I3).
    pub(crate) fn disable_storage(&mut self) {
        self.quorum.disable_storage();
    }

    /// Whether to ignore a refusal that rests only on the low-water mark `low_water_mark`.
    pub(crate) fn ignores_low_water_refusal(&mut self, low_water_mark: Incarnation) -> bool {
        self.quorum.ignores_low_water_refusal(low_water_mark)
    }

    /// Whether this incarnation is known to go on although the low-water mark has passed it.
    pub(crate) fn outlives_low_water_mark(&self, low_water_mark: Incarnation) -> bool {
        self.quorum.outlives_low_water_mark(low_water_mark)
    }

    /// The state with which another process keeps this node's leases. `None` if it holds none.
    pub(crate) fn handover(&self) -> Option<QuorumHandover> {
        self.quorum.handover()
    }

    pub(crate) fn take_over(&mut self, handover: QuorumHandover) {
        self.quorum.take_over(handover);
    }
}
