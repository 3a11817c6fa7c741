//! Starts the next incarnation after one has ended.

use std::sync::Arc;
use std::time::Duration;

use super::Task;
use crate::core::types::identity::StorageId;
use crate::core::{Node as Core, RejoinReason, Setup};
use crate::driver::error::StopReason;
use crate::driver::storage_writer::Failed;
use crate::{Identity, Incarnation};

impl Task {
    /// Whether the rejoin backoff has elapsed.
    pub(super) fn may_rejoin(&mut self, why: RejoinReason) -> bool {
        let now = self.clocks.boot();
        let at = *self.rejoin_at.get_or_insert_with(|| {
            let wait = self.backoff.wait(why);
            if wait > Duration::ZERO {
                let advice = "few nodes receive this node's datagrams: check its network, and the firewalls between it and the voters";
                tracing::warn!(?wait, advice, "gossip.comes_back_later");
            }
            now + wait
        });
        self.rejoin_at.take_if(|_| now >= at).is_some()
    }

    /// Starts a new incarnation above `seen`. The previous one was evicted or had too low a number, for example because the
    /// storage was rolled back, or because there is none and the wall clock went back.
    pub(super) async fn start_incarnation(&mut self, seen: Incarnation) -> Result<(), StopReason> {
        let rolled_back = self.core.is_rolled_back();
        let next = tokio::select! {
            next = self.writer.next_incarnation(seen, rolled_back) => next.map_err(|failed| match failed {
                Failed::Lost => StopReason::Lost,
                Failed::Storage(error) => StopReason::Storage(Arc::new(error)),
            })?,
            // Other commands wait for the new incarnation.
            _ = self.handles.shutdown.wait_for(|shutdown| *shutdown) => return Err(StopReason::Shutdown),
        };
        // The memory of a process with a store is its storage. If that was rolled back with the machine, it is another voter.
        let renewed = (rolled_back && self.store.is_some()).then(|| {
            let mut id = [0; 16];
            getrandom::fill(&mut id).map(|()| StorageId(id)).map_err(|_| StopReason::Lost)
        });
        let renewed = renewed.transpose()?;
        let record = self.core.record().clone();
        let incarnation = next.incarnation;
        tracing::info!(%seen, %incarnation, "gossip.incarnation_raised");
        self.rng_seed = self.rng_seed.wrapping_add(1);
        let setup = Setup {
            config: self.config.clone(),
            // The boot id stays, because it identifies the process.
            identity: Identity {
                incarnation,
                storage: next.storage.or(renewed).unwrap_or(record.identity.storage),
                ..record.identity.clone()
            },
            addr: record.addr,
            seeds: self.resolved.clone(),
            metadata: record.metadata.clone(),
            durable: self.writer.durable(),
            rng_seed: self.rng_seed,
        };
        // The previous incarnation holds no leases any more, so its handles must be invalid before the next one starts.
        self.leases.invalidate_all();
        let (counters, follows) = (self.core.counters(), self.core.is_address_learnt());
        let core = match self.store {
            Some(_) => Core::with_store(self.clocks.now(), setup, Some(&self.core)),
            None => Core::new(self.clocks.now(), setup),
        };
        let mut previous = std::mem::replace(&mut self.core, core);
        self.core.inherit_state(&mut previous);
        self.core.inherit_counters(counters);
        if let Some(encryption) = &mut self.encryption {
            encryption.begin(self.core.identity());
        }
        if follows {
            self.core.set_address_learnt();
        }
        self.leases.handle_rejoin(&mut self.core);
        self.feeds.handle_rejoin(&self.core, self.clocks.boot());
        self.status.send_modify(|s| s.incarnation = Some(incarnation));
        self.seen_revision = u64::MAX;
        if self.seeds.can_change() {
            // The node may have been isolated for a long time, during which the seeds may have moved.
            self.look_up();
        }
        Ok(())
    }
}
