//! Connects the [`StoreEngine`] to the rest of the quorum, in place of the register and the
//! bootstrap.

use std::time::Duration;

use super::hard_state::HardState;
use super::machine::Quorum;
use super::observations::Observations;
use super::register::Register;
use super::store::StoreEngine;
use crate::core::types::store::{StoreReply, StoreStatus};
use crate::core::types::time::{Moment, Now};

impl<R: Register> Quorum<R> {
    /// Decides views in a store from now on. The hard state then lives in memory, and ends with the
    /// process, as its vote does.
    pub(crate) fn use_store(&mut self, mut engine: Box<StoreEngine>) {
        self.cx.hard_state = HardState::new(self.cx.hard_state.stored().clone(), false);
        self.cx.has_store = true;
        // A vote ends with its process, so no voter has forgotten anything.
        self.cx.recovery.stop_listening();
        engine.read_again();
        engine.run(&mut self.cx, false);
        self.store = Some(engine);
    }

    pub(crate) fn store(&self) -> Option<&StoreEngine> {
        self.store.as_deref()
    }

    pub(crate) fn store_mut(&mut self) -> Option<&mut StoreEngine> {
        self.store.as_deref_mut()
    }

    pub(crate) fn store_status(&self, now: Duration) -> Option<StoreStatus> {
        Some(self.store()?.status(&self.cx, now))
    }

    /// Handles the outcome of a request to the store, and adopts the view of a record that fits.
    pub(crate) fn handle_store(
        &mut self,
        now: Now,
        observations: &dyn Observations,
        reply: StoreReply,
    ) {
        self.advance(now);
        if let Some(store) = &mut self.store
            && let Some(record) = store.on_reply(&mut self.cx, reply)
        {
            // Deltas are preferred to the whole view, because they show whether this node was
            // evicted on the way.
            if let Some(view) = self.cx.view()
                && let Some(deltas) = record.deltas_after(view)
            {
                for delta in deltas {
                    self.learn(delta, record.written);
                }
            }
            if let Some(view) = record.view()
                && Some(view.epoch) > self.newest_epoch()
            {
                self.adopt_snapshot(view.clone());
            }
            // A record confirms this node only once its view is stored (K2).
            if let Some(store) = &mut self.store {
                store.confirm(&self.cx, &record);
            }
        }
        self.evaluate(observations);
    }

    /// Lets the engine make the request that is due. Returns false if this node cannot propose now
    /// because of its store: a request is in progress, or the node hears no majority of the voters
    /// (K1).
    pub(super) fn run_store(&mut self, observations: &dyn Observations) -> bool {
        let Some(store) = &mut self.store else { return true };
        let cx = &mut self.cx;
        let mut decides = false;
        if let Some(view) = cx.voting() {
            let voters = &view.voter_config.voters;
            let heard = voters
                .iter()
                .filter(|(id, name)| **id == cx.identity.storage || observations.trusts(id, name));
            decides = 2 * heard.count() > voters.len();
        }
        // Nodes without a vote run the engine too, because they may have to take over (K3).
        store.run(cx, decides);
        decides && !store.is_busy(cx.now.boot)
    }

    /// Whether this node may give a voucher for a heartbeat that it received at `receipt` (K2).
    pub(super) fn is_confirmed(&self, receipt: Moment) -> bool {
        let Some(store) = self.store() else { return true };
        self.view().is_some_and(|view| store.may_vouch(receipt.plus(view.lease_length.get())))
    }

    /// Stops vouching for good, and records that in the store once all vouchers have expired (K5).
    pub(crate) fn retire(&mut self) {
        if let Some(store) = &mut self.store {
            store.retire(self.vouchers.given().last());
        }
    }

    pub(crate) fn has_retired(&self) -> bool {
        self.store().is_some_and(|store| store.has_retired(&self.cx))
    }
}
