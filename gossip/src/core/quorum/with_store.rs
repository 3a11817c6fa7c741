//! Connects the [`StoreEngine`] to the rest of the quorum, in place of the register and the bootstrap.

use std::time::Duration;

use super::hard_state::HardState;
use super::machine::Quorum;
use super::observations::Observations;
use super::register::Register;
use super::store::StoreEngine;
use crate::core::types::store::{StoreReply, StoreStatus};
use crate::core::types::time::{Moment, Now};

impl<R: Register> Quorum<R> {
    /// Decides views in a store from now on. The hard state then lives in memory, and ends with the process, as its vote does.
    pub(crate) fn use_store(&mut self, mut engine: Box<StoreEngine>) {
        self.cx.hard_state = HardState::new(self.cx.hard_state.stored().clone(), false);
        self.cx.has_store = true;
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
        self.store().map(|store| store.status(&self.cx, now))
    }

    /// Handles the outcome of a request to the store, and adopts the view of a record that fits.
    pub(crate) fn handle_store(&mut self, now: Now, seen: &dyn Observations, reply: StoreReply) {
        self.advance(now);
        if let Some(record) = self.store.as_mut().and_then(|store| store.on_reply(&mut self.cx, reply)) {
            let deltas = self.cx.view().and_then(|view| record.deltas_after(view));
            for delta in deltas.into_iter().flatten() {
                self.learn(delta, record.written);
            }
            if let Some(view) =
                record.view().filter(|view| Some(view.epoch) > self.cx.hard_state.newest_epoch())
            {
                self.adopt_snapshot(view.clone());
            }
            self.store.iter_mut().for_each(|store| store.confirm(&self.cx, &record));
        }
        self.evaluate(seen);
    }

    /// Lets the engine make the request that is due. Returns false if this node cannot propose now because of its store: a request
    /// is in progress, or the node hears no majority of the voters (K1).
    pub(super) fn run_store(&mut self, seen: &dyn Observations) -> bool {
        let (Some(store), cx) = (&mut self.store, &mut self.cx) else { return true };
        let decides = cx.voting().is_some_and(|view| {
            let voters = &view.electorate.voters;
            let heard =
                voters.iter().filter(|(id, name)| **id == cx.identity.storage || seen.trusts(id, name));
            2 * heard.count() > voters.len()
        });
        store.run(cx, decides);
        decides && !store.is_busy(cx.now.boot)
    }

    /// Whether this node may give a voucher for a heartbeat that it received at `receipt` (K2).
    pub(super) fn is_confirmed(&self, receipt: Moment) -> bool {
        let covers = |store: &StoreEngine| {
            self.view().is_some_and(|view| store.may_vouch(receipt.plus(view.vouch_for.get())))
        };
        self.store().is_none_or(covers)
    }

    /// Stops vouching for good, and records that in the store once all vouchers have expired (K5).
    pub(crate) fn retire(&mut self) {
        let last_voucher = self.vouchers.given().last();
        self.store.iter_mut().for_each(|store| store.retire(last_voucher));
    }

    pub(crate) fn has_retired(&self) -> bool {
        self.store().is_some_and(|store| store.has_retired(&self.cx))
    }
}
