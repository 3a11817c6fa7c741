//! Earlier names of the methods of [`Quorum`].

use std::time::Duration;

use crate::codec::Minor;
use crate::core::quorum::{Message, Quorum, QuorumStatus, Register};
use crate::core::types::identity::{Incarnation, NodeId};
use crate::core::types::time::Now;
use crate::core::types::view::Epoch;
use crate::error::ConfigError;

#[doc(hidden)]
impl<R: Register> Quorum<R> {
    pub fn standing(&self) -> QuorumStatus {
        self.quorum_status()
    }

    pub fn hear_of_history(&mut self, epoch: Option<Epoch>) {
        self.note_cluster_epoch(epoch);
    }

    pub fn hear_of_own_end(&mut self) {
        self.handle_own_refusal();
    }

    pub fn owes_nothing(&self) -> bool {
        self.is_idle()
    }

    pub fn spared_by_floor(&mut self, floor: Incarnation) -> bool {
        self.ignores_floor_refusal(floor)
    }

    pub fn distrust_disk(&mut self) {
        self.disable_storage();
    }

    pub fn is_broken(&self) -> bool {
        self.storage_failed()
    }

    pub fn handle_uncallable(&mut self, question: u32) {
        self.handle_address_unknown(question);
    }

    pub fn handle_pong(&mut self, now: Now, question: u32, id: &NodeId, incarnation: Incarnation) {
        self.handle_probe_reply(now, question, id, incarnation);
    }

    pub fn stalled(&mut self, length: Duration) {
        self.handle_local_pause(length);
    }

    pub fn newest_step(&self) -> Option<Message> {
        self.newest_decision()
    }

    pub fn set_vouch(&mut self, length: Duration) -> Result<(), ConfigError> {
        self.set_lease_length(length)
    }

    pub fn raise_level(&mut self, level: Minor) {
        self.raise_cluster_version(level);
    }

    pub fn unseal(&mut self) {
        self.abort_reconfig();
    }

    pub fn set_waiting(&mut self, waits: bool) {
        self.set_awaiting_seeds(waits);
    }
}
