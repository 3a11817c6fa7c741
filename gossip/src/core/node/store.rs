//! A node whose views are decided in an external store: the driver's calls, and joining through the
//! addresses in the store.

use super::{Node, Setup};
use crate::core::types::store::{StoreReply, StoreRequest, StoreStatus};
use crate::core::types::time::Now;
use crate::input_error::CommandError;

/// The store engine.
impl Node {
    /// Creates a node whose views are decided in an external [store](crate::store).
    ///
    /// After every call that takes `now`, also call [`poll_store`](Self::poll_store). The node
    /// never asks for a write to disk.
    ///
    /// **The storage id in `setup` must be random, and new for each process**, because the vote
    /// ends with the process's memory. `setup.durable` and the initial voters are ignored.
    ///
    /// Pass `None` as `previous`. [`rejoin`](Self::rejoin) passes the incarnation that has ended:
    /// the new one continues its vote, and expects the reply to its pending request.
    pub fn with_store(now: Now, mut setup: Setup, previous: Option<&Self>) -> Self {
        let previous = previous.map(|node| &node.voting);
        setup.durable = previous.map(|voting| voting.quorum().stored().clone()).unwrap_or_default();
        let mut node = Self::assemble(now, setup);
        node.voting.use_store(&node.cx, node.membership.own().addr, previous);
        node.start();
        let (voting, mut env) = node.voting_and_surroundings();
        voting.update_situation(&mut env);
        node
    }

    /// The next request to the store, if any. There is no other until
    /// [`handle_store`](Self::handle_store) has its outcome, so the driver must fail a request that
    /// [takes too long](crate::ConfigBuilder::store_timeout).
    pub fn poll_store(&mut self) -> Option<StoreRequest> {
        if self.is_stopped() {
            return None;
        }
        self.voting.poll_store()
    }

    /// Completes the request that [`poll_store`](Self::poll_store) returned. Read the clocks after
    /// the reply has arrived.
    pub fn handle_store(&mut self, now: Now, reply: StoreReply) {
        self.advance(now);
        if self.is_stopped() {
            return;
        }
        self.with_voting(|voting, env| voting.handle_store(env, reply));
        let Some(end) = self.voting.store_mismatch() else { return self.join_through_record() };
        // The record is not this cluster's, so the node stops without asking the voters to record a
        // leave.
        self.voting.release_all();
        self.lifecycle.stop(&mut self.cx, end);
    }

    /// What this node knows about its store. `None` if it has none.
    pub fn store_status(&self, now: Now) -> Option<StoreStatus> {
        self.voting.store_status(now.boot)
    }

    /// Makes this node the only voter, without waiting for the [grace
    /// period](crate::ConfigBuilder::store_grace). All leases end.
    ///
    /// The node still waits for the longest lease length since the last takeover, because work
    /// under a lease can outlive the voters. [`Event::TakenOver`](crate::Event::TakenOver) follows
    /// then, unless the voters have changed or the store fails for 30 s more.
    ///
    /// **Call this only if you know that a majority of the voters has ended.** If they are merely
    /// cut off, they go on vouching for their holders, and a lease can have two.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has no store, hears a majority of the voters, is leaving or has
    /// stopped.
    pub fn force_takeover(&mut self, now: Now) -> Result<(), CommandError> {
        self.begin_command(now)?;
        let (voting, mut env) = self.voting_and_surroundings();
        voting.force_takeover(&mut env)?;
        self.run_voting();
        Ok(())
    }

    /// Uses the addresses in the record as seeds, and sends a join request to those at which it
    /// hears no node.
    fn join_through_record(&mut self) {
        let Some((stored, lacks_voters)) = self.voting.store_contacts() else { return };
        let mut addrs = Vec::new();
        for addr in stored {
            if addr == self.record().addr || addr.ip().is_unspecified() {
                continue;
            }
            addrs.push(addr);
            // The backoff of the seeds would keep a node out for long after a firewall has been
            // fixed.
            let is_due = lacks_voters || !self.seeds.has(addr);
            if is_due && !self.detection.trusted().any(|peer| peer.addr == addr) {
                self.membership.request_join(&mut self.cx, addr);
            }
        }
        self.seeds.replace_stored(addrs);
        let Some(view) = self.voting.view() else { return };
        // The cluster id keeps other clusters out from now on.
        self.membership.stop_awaiting_seeds();
        // A sole voter may have no other node to catch up with.
        if view.voter_config.voters.keys().eq([&self.cx.identity.storage]) {
            self.become_ready();
        }
    }
}
