//! Starts the next incarnation after one has ended.

use super::Task;
use crate::Incarnation;
use crate::core::RejoinSetup;
use crate::core::driver_api::StorageId;
use crate::driver::error::StopReason;
use crate::driver::shared_status::EndCause;
use crate::log;

impl Task {
    /// Starts the next incarnation if the current one has ended and the backoff has elapsed.
    pub(super) async fn rejoin_if_due(&mut self) -> Result<(), StopReason> {
        let now = self.clocks.boot();
        let was_backing_off = self.core.rejoin_due().is_some();
        let was_cut_off = self.core.join_progress().was_cut_off;
        if let Some(rejoin) = self.core.poll_rejoin(now) {
            return self.start_incarnation(rejoin.highest).await;
        }
        if !was_backing_off && let Some(due) = self.core.rejoin_due() {
            let advice = "few nodes receive this node's datagrams: check its network, and the \
                          firewalls between it and the voters";
            log::defer(
                move || tracing::warn!(wait = ?due.saturating_sub(now), advice, "gossip.comes_back_later"),
            );
        }
        if !was_cut_off && self.core.join_progress().was_cut_off {
            let advice = "the voters are running, but this node reaches too few of them, or too \
                          few members: it rejoins when the firewalls or routes are repaired";
            log::defer(move || tracing::warn!(advice, "gossip.cut_off"));
        }
        Ok(())
    }

    /// Starts a new incarnation above `seen`. The previous one was evicted or had too low a number,
    /// for example because the storage was rolled back, or because there is none and the wall clock
    /// went back.
    async fn start_incarnation(&mut self, seen: Incarnation) -> Result<(), StopReason> {
        let rolled_back = self.core.is_rolled_back();
        let next = tokio::select! {
            biased;
            next = self.writer.next_incarnation_with_retries(seen, rolled_back) => next?,
            // Other commands wait for the new incarnation.
            _ = self.handles.shutdown.wait_for(|shutdown| *shutdown) => return Err(StopReason::Shutdown),
        };
        // The memory of a process with a store is its storage. If that was rolled back with the
        // machine, it is another voter.
        let mut storage = next.storage;
        if rolled_back && self.store.is_some() {
            storage.get_or_insert(StorageId(self.platform.random().map_err(|_| StopReason::Lost)?));
        }
        let incarnation = next.incarnation;
        log::defer(move || tracing::info!(%seen, %incarnation, "gossip.incarnation_raised"));
        let storage = storage.unwrap_or(self.core.identity().storage);
        let setup = RejoinSetup { incarnation, storage, durable: self.writer.durable() };
        // The previous incarnation holds no leases any more, so its handles must be invalid before
        // the next one starts.
        self.leases.invalidate_all(EndCause::Revoked);
        self.core.rejoin(self.clocks.now(), setup);
        self.network.handle_rejoin(self.core.identity());
        self.leases.handle_rejoin(&mut self.core);
        self.feeds.handle_rejoin(&self.core, self.clocks.boot());
        self.publisher.handle_rejoin();
        // The node may have been isolated for a long time, during which the seeds may have moved.
        self.seeds.look_up(&self.clocks);
        Ok(())
    }
}
