//! Names that methods of [`Quorum`] had in versions 0.1.0 and 0.2.0. Programs that use them keep compiling.

use std::time::Duration;

use super::machine::Quorum;
use super::message::Message;
use super::register::Register;
use crate::codec::Minor;
use crate::core::types::identity::{Incarnation, NodeId};
use crate::core::types::time::Now;
use crate::core::view::Epoch;
use crate::error::ConfigError;

impl<R: Register> Quorum<R> {
    /// The earlier name of [`note_cluster_epoch`](Self::note_cluster_epoch).
    #[doc(hidden)]
    pub fn hear_of_history(&mut self, epoch: Option<Epoch>) {
        self.note_cluster_epoch(epoch);
    }

    /// The earlier name of [`handle_own_refusal`](Self::handle_own_refusal).
    #[doc(hidden)]
    pub fn hear_of_own_end(&mut self) {
        self.handle_own_refusal();
    }

    /// The earlier name of [`is_idle`](Self::is_idle).
    #[doc(hidden)]
    pub fn owes_nothing(&self) -> bool {
        self.is_idle()
    }

    /// The earlier name of [`ignores_floor_refusal`](Self::ignores_floor_refusal).
    #[doc(hidden)]
    pub fn spared_by_floor(&mut self, floor: Incarnation) -> bool {
        self.ignores_floor_refusal(floor)
    }

    /// The earlier name of [`disable_storage`](Self::disable_storage).
    #[doc(hidden)]
    pub fn distrust_disk(&mut self) {
        self.disable_storage();
    }

    /// The earlier name of [`storage_failed`](Self::storage_failed).
    #[doc(hidden)]
    pub fn is_broken(&self) -> bool {
        self.storage_failed()
    }

    /// The earlier name of [`handle_address_unknown`](Self::handle_address_unknown).
    #[doc(hidden)]
    pub fn handle_uncallable(&mut self, question: u32) {
        self.handle_address_unknown(question);
    }

    /// The earlier name of [`handle_probe_reply`](Self::handle_probe_reply).
    #[doc(hidden)]
    pub fn handle_pong(&mut self, now: Now, question: u32, id: &NodeId, incarnation: Incarnation) {
        self.handle_probe_reply(now, question, id, incarnation);
    }

    /// The earlier name of [`handle_local_pause`](Self::handle_local_pause).
    #[doc(hidden)]
    pub fn stalled(&mut self, length: Duration) {
        self.handle_local_pause(length);
    }

    /// The earlier name of [`newest_decision`](Self::newest_decision).
    #[doc(hidden)]
    pub fn newest_step(&self) -> Option<Message> {
        self.newest_decision()
    }

    /// The earlier name of [`set_lease_length`](Self::set_lease_length).
    #[doc(hidden)]
    pub fn set_vouch(&mut self, length: Duration) -> Result<(), ConfigError> {
        self.set_lease_length(length)
    }

    /// The earlier name of [`raise_cluster_version`](Self::raise_cluster_version).
    #[doc(hidden)]
    pub fn raise_level(&mut self, level: Minor) {
        self.raise_cluster_version(level);
    }

    /// The earlier name of [`abort_reconfig`](Self::abort_reconfig).
    #[doc(hidden)]
    pub fn unseal(&mut self) {
        self.abort_reconfig();
    }

    /// The earlier name of [`set_awaiting_seeds`](Self::set_awaiting_seeds).
    #[doc(hidden)]
    pub fn set_waiting(&mut self, waits: bool) {
        self.set_awaiting_seeds(waits);
    }
}
