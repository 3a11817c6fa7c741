//! The commands and queries of [`Quorum`]. Each delegates to the part that holds the rule.

use std::sync::Arc;
use std::time::Duration;

use super::hard_state::StorageState;
use super::leases::holder::Wanted;
use super::machine::Quorum;
use super::message::{Envelope, Message, Recipient, RequestKind};
use super::register::Register;
use super::vouchers::MissingVoucher;
use crate::codec::Minor;
use crate::core::events::event::Event;
use crate::core::types::identity::{Identity, Incarnation, NodeId, StorageId};
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::time::{Moment, Now};
use crate::core::types::view::{ClusterId, Epoch, LeaseLength, LeaseName, Names, Setting, View};
use crate::input_error::ConfigError;

/// Views, storage and bootstrap.
impl<R: Register> Quorum<R> {
    /// The view that this node has stored.
    pub fn view(&self) -> Option<&Arc<View>> {
        self.cx.view()
    }

    /// How many messages were refused.
    pub fn refused(&self) -> u64 {
        self.cx.refused
    }

    /// Whether the storage has failed, so that this node neither votes nor vouches.
    pub fn storage_failed(&self) -> bool {
        self.cx.hard_state.is_broken()
    }

    /// Whether this node has stable storage, and whether it has failed.
    pub fn storage(&self) -> StorageState {
        self.cx.hard_state.storage()
    }

    /// Puts a message into an envelope with this node's cluster id and storage id.
    pub fn envelope(&self, message: Message) -> Envelope {
        let cluster_id = self.view().map_or(ClusterId(0), |view| view.cluster_id);
        Envelope { cluster_id, from: self.cx.identity.storage, message }
    }

    /// Sets whether this node delays the bootstrap until its seeds answer, since they may know of
    /// an existing cluster.
    pub fn set_awaiting_seeds(&mut self, waits: bool) {
        self.bootstrap.set_waiting(waits);
    }

    /// Records the epoch that any other node reports. If there is one, a cluster exists and this
    /// node bootstraps none.
    pub fn note_cluster_epoch(&mut self, epoch: Option<Epoch>) {
        self.bootstrap.note_epoch(epoch);
    }

    /// Handles the epoch that a neighbour has stored, and fetches the views that this node lacks.
    pub fn handle_epoch(&mut self, from: Recipient, epoch: Option<Epoch>) {
        self.bootstrap.note_epoch(epoch);
        if let Some(epoch) = epoch
            && Some(epoch) > self.newest_epoch()
            && self.cx.may_follow(epoch)
        {
            self.catchup.fetch(&mut self.cx, from);
            if !self.cx.has_store
                && self.cx.voting().is_some()
                && let Some(newest) = self.newest_epoch()
            {
                self.cx.recovery.on_later_view(self.cx.now.boot, &self.cx.settings, newest, epoch);
            }
        }
    }

    /// Polls the voters in turn for new views, for a node that has no neighbours to learn them
    /// from.
    pub(crate) fn poll_voters(&mut self, turn: u64) {
        self.catchup.poll_voter(&mut self.cx, turn);
    }

    /// The decision that made this view, if it is still in memory.
    pub(crate) fn decision(&self, epoch: Epoch) -> Option<Message> {
        self.catchup.decision(epoch)
    }

    /// The epoch of the newest view, which may not be stored yet.
    pub(crate) fn newest_epoch(&self) -> Option<Epoch> {
        self.cx.hard_state.newest_epoch()
    }

    /// The newest decision, for nodes that have the view before it.
    pub fn newest_decision(&self) -> Option<Message> {
        self.catchup.newest_decision()
    }
}

/// Restored storage, and other histories.
impl<R: Register> Quorum<R> {
    /// When this process started, if it still listens for later views and decides nothing (R1).
    pub(crate) fn listens_since(&self) -> Option<Duration> {
        self.cx.recovery.listens_since()
    }

    /// Ends that early, because enough voters have been running for longer than this one.
    pub fn stop_listening(&mut self) {
        self.cx.recovery.stop_listening();
    }

    /// Whether this process has taken part in a decision.
    pub(crate) fn has_voted(&self) -> bool {
        self.cx.recovery.has_voted()
    }

    /// Takes over what belongs to the process from its previous incarnation.
    pub(crate) fn inherit(&mut self, previous: &Self) {
        self.cx.recovery = previous.cx.recovery.clone();
    }

    /// The hash of the stored view.
    pub(crate) fn stored_hash(&self) -> u64 {
        self.cx.hash
    }

    /// The hash that the view of this epoch has in this node's history, if that is still known.
    pub(crate) fn hash_at(&self, epoch: Epoch) -> Option<u64> {
        self.catchup.hash_at(&self.cx, epoch)
    }

    /// Whether this node's history has turned out to differ from that of most voters (R5).
    pub(crate) fn is_diverged(&self) -> bool {
        self.cx.diverged
    }

    /// Whether the cluster version is one that this release does not support.
    pub(crate) fn is_outdated(&self) -> bool {
        self.cx.outdated
    }

    /// Ends this node's leases, and its voting and vouching, for the rest of the incarnation.
    pub(crate) fn set_diverged(&mut self) {
        self.cx.diverged = true;
        self.cx.emit(Event::OtherHistory { id: self.cx.identity.id.clone() });
        self.vouchers.drop_received(&mut self.cx, &mut self.leases);
    }
}

/// Evidence about other nodes.
impl<R: Register> Quorum<R> {
    /// Handles the reply to this voter's direct probe. Any incarnation of the subject may have sent
    /// it.
    pub fn handle_probe_reply(
        &mut self,
        now: Now,
        question: u32,
        id: &NodeId,
        incarnation: Incarnation,
    ) {
        self.advance(now);
        self.eviction.on_probe_reply(&mut self.cx, &self.vouchers, question, id, incarnation);
    }

    /// Records that a probe could not be sent, because this node does not know the subject's
    /// address.
    pub fn handle_address_unknown(&mut self, question: u32) {
        self.eviction.on_address_unknown(question);
    }

    /// Records a local pause of `length`, which does not count as silence of other nodes (S8).
    pub fn handle_local_pause(&mut self, length: Duration) {
        self.eviction.on_local_pause(length);
        self.cx.recovery.on_local_pause(length);
    }
}

/// Vouchers and quorum status.
impl<R: Register> Quorum<R> {
    /// This node's quorum status, as of the last call that took a time.
    pub fn quorum_status(&self) -> QuorumStatus {
        self.vouchers.quorum_status()
    }

    /// Until when this node stays in quorum if it receives no more vouchers. In the past if it is
    /// not in quorum.
    pub fn lease_until(&self) -> Moment {
        self.vouchers.in_quorum_until()
    }

    /// Vouches for the sender of a heartbeat that was received at `receipt`. Returns the epoch of
    /// the voter configuration and the length to put into the voucher, or `None` if this node does
    /// not vouch for the sender.
    pub fn vouch(&mut self, whom: &Identity, receipt: Moment) -> Option<(Epoch, LeaseLength)> {
        if self.is_confirmed(receipt) { self.vouchers.give(&self.cx, whom, receipt) } else { None }
    }

    /// Counts a voucher that acknowledges a heartbeat which this incarnation sent at `sent`.
    ///
    /// The caller has checked that the voucher is bound to this cluster, this incarnation and that
    /// voter.
    pub fn handle_voucher(
        &mut self,
        voter: StorageId,
        voter_config: Epoch,
        length: LeaseLength,
        sent: Moment,
    ) {
        self.vouchers.receive(&self.cx, voter, voter_config, length, sent);
        self.update_status();
    }

    /// Gives this voter its own voucher, which is recorded and counted like any other.
    pub fn vouch_for_self(&mut self, sent: Moment) {
        if self.is_confirmed(sent)
            && let Some((voter_config, length)) =
                self.vouchers.give(&self.cx, &self.cx.identity, sent)
        {
            self.handle_voucher(self.cx.identity.storage, voter_config, length, sent);
        }
    }

    /// Sets whether this node always exchanges heartbeats with the voters, rather than only while
    /// it needs a lease.
    pub fn set_renewing(&mut self, renews: bool) {
        self.vouchers.set_renewing(renews);
    }

    /// Whether this node holds, requests or is releasing a lease, and so needs vouchers.
    pub fn wants_vouchers(&self) -> bool {
        self.leases.needs_vouchers()
    }

    /// Whether the voters are expected to vouch for this node.
    pub fn relies_on_vouchers(&self) -> bool {
        self.vouchers.are_expected(&self.leases)
    }

    /// Drops all received vouchers, unless this node relies on them.
    pub(crate) fn drop_unused_vouchers(&mut self) {
        self.vouchers.drop_unrenewed(&mut self.cx, &mut self.leases);
    }

    /// Whether this node lacks a voucher that it expects from this voter.
    pub(crate) fn missing_voucher(&self, voter: &StorageId) -> Option<MissingVoucher> {
        self.vouchers.missing(&self.cx, &self.leases, voter)
    }

    /// Whether this node has been in quorum for so long that all voters should vouch for it.
    pub(crate) fn is_steadily_in_quorum(&self) -> bool {
        self.vouchers.is_steadily_in_quorum(&self.cx)
    }

    /// Whether this node is in quorum, and will have warned of the expiry by `then` unless new
    /// vouchers arrive.
    pub(crate) fn warns_of_expiry_by(&self, then: Duration) -> bool {
        self.vouchers.warns_by(then)
    }

    /// Records that a member has refused this incarnation as ended. If it was never in quorum, it
    /// merely started too low.
    pub fn handle_own_refusal(&mut self) {
        self.vouchers.on_refused(&mut self.cx, &mut self.leases);
    }

    /// Whether the incarnation `whom`, which has reported the epoch `shown`, would know if it had
    /// been evicted.
    ///
    /// Once the low-water mark has passed an incarnation, its tombstone may have been dropped, so
    /// other nodes cannot tell. The incarnation itself knows if it has stored the view that raised
    /// the low-water mark, or a later one. It is also safe if this node has all deltas since
    /// `shown`, and none of them ends it.
    pub fn has_seen_low_water_mark(&self, whom: &Identity, shown: Option<Epoch>) -> bool {
        let Some(view) = self.view() else { return true };
        if view.low_water_mark < Some(whom.incarnation) {
            return true;
        }
        let since = self.vouchers.lifecycle().low_water_mark_since();
        shown.is_some_and(|shown| shown >= since || self.catchup.survives(whom, shown, view.epoch))
    }

    /// Whether this incarnation has seen the low-water mark rise to `low_water_mark` without
    /// getting a tombstone itself (S4).
    pub fn outlives_low_water_mark(&self, low_water_mark: Incarnation) -> bool {
        self.vouchers.lifecycle().outlives_low_water_mark(&self.cx, low_water_mark)
    }

    /// Whether this incarnation ignores a refusal for being below the low-water mark
    /// `low_water_mark`.
    ///
    /// It does if it has outlived that low-water mark. If it has not seen that low-water mark yet,
    /// it does so for a limited time, provided that it is in quorum or was once above a low-water
    /// mark: the refusing member may be a few views ahead and know few nodes. Waiting is safe. In
    /// quorum, this incarnation cannot be dead (S4); otherwise it may not use a lease anyway.
    pub fn ignores_low_water_refusal(&mut self, low_water_mark: Incarnation) -> bool {
        let unseen = self.view().is_some_and(|view| view.low_water_mark < Some(low_water_mark));
        let waits =
            unseen && self.vouchers.lifecycle().may_await_low_water_mark(self.quorum_status());
        if self.outlives_low_water_mark(low_water_mark) {
            return true;
        }
        // The first such refusal starts the wait.
        waits && self.catchup.awaits_low_water_mark(&self.cx)
    }
}

/// Leases and other requests to the voters.
impl<R: Register> Quorum<R> {
    /// Requests a lease until it is granted, or until [`release`](Self::release) is called.
    ///
    /// If the lease is being released, the node requests it again afterwards. Returns false if the
    /// node already holds or requests the lease, or if it has too many leases.
    pub fn acquire(&mut self, lease: &LeaseName) -> bool {
        self.leases.acquire(&mut self.cx, self.vouchers.quorum_status(), lease)
    }

    /// Releases a lease, or stops requesting it. Returns false if there was nothing to release.
    ///
    /// The handle is invalid before any message is sent.
    pub fn release(&mut self, lease: &LeaseName) -> bool {
        self.leases.release(&mut self.cx, self.vouchers.quorum_status(), lease)
    }

    /// Ends the handle of a held lease, but leaves the lease to expire. For a node that is about to
    /// [`leave`](Self::leave), which then neither releases that lease nor has its leave recorded.
    pub fn abandon(&mut self, lease: &LeaseName) {
        self.leases.abandon(&mut self.cx, lease);
    }

    /// Whether this node, as a voter, is about to decide its own release of a lease. That ends
    /// after two ballot timeouts at the latest.
    pub fn is_releasing_here(&self, lease: &LeaseName) -> bool {
        self.quorum_status() == QuorumStatus::InQuorum
            && self.leases.is_releasing_here(&self.cx, lease)
    }

    /// Releases all leases and, if `on_record`, asks the voters to record that this node has left.
    ///
    /// All handles are invalid before any message is sent.
    pub fn leave(&mut self, on_record: bool) {
        self.leases.cancel_all(&mut self.cx, self.vouchers.quorum_status());
        // The record of a leave would free an abandoned lease.
        if on_record && !self.leases.has_abandoned() {
            self.submit(RequestKind::Leave);
        }
    }

    /// Asks for these nodes to become the voters.
    pub fn change_voters(&mut self, voters: Names) {
        // The epoch is a placeholder. The request is bound to the current configuration each time
        // that it is sent.
        self.submit(RequestKind::Change { voters, since: Epoch::FIRST });
    }

    /// On a voter: starts or continues a change to these voters without a request, or gives it up
    /// (K7).
    pub(crate) fn enlist(&mut self, voters: Option<&Names>) {
        self.reconfig.on_choice(&mut self.cx, voters);
    }

    /// Whether a candidate of that change has replied and, if there is a store, has registered.
    pub(crate) fn is_enlisted(&self, name: &NodeId) -> bool {
        let Some(id) = self.reconfig.enlisted(name) else { return false };
        self.store().is_none_or(|store| store.is_registered(id))
    }

    /// Asks for another lease length. A voter proposes it only if its own settings allow that
    /// length.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] if this node's own settings do not allow that length. No request is sent
    /// then.
    pub fn set_lease_length(&mut self, length: Duration) -> Result<(), ConfigError> {
        self.cx.settings.check_lease_length(length)?;
        self.leases.set_length(
            &mut self.cx,
            self.vouchers.quorum_status(),
            LeaseLength::clamped(length),
        );
        Ok(())
    }

    /// Asks for this cluster version ([`View::cluster_version`]). A voter proposes it only if it
    /// hears all voters, and all support it.
    pub fn raise_cluster_version(&mut self, version: Minor) {
        if let Some(view) = self.view() {
            let length = view.lease_length;
            self.submit(RequestKind::Set(Setting::ClusterVersion { version, length }));
        }
    }

    /// Asks the voters to abort a joint configuration before it times out. No node asks for this on
    /// its own initiative.
    pub fn abort_reconfig(&mut self) {
        self.submit(RequestKind::AbortJoint { since: Epoch::FIRST });
    }

    fn submit(&mut self, kind: RequestKind) {
        self.leases.submit(&mut self.cx, self.vouchers.quorum_status(), kind);
    }

    /// The fencing token of a lease whose handle is valid now. It stays valid until
    /// [`lease_until`](Self::lease_until).
    pub fn holds(&self, lease: &LeaseName) -> Option<Epoch> {
        if self.quorum_status() == QuorumStatus::InQuorum { self.leases.token(lease) } else { None }
    }

    /// All leases that this node holds, requests or is releasing.
    pub fn leases(&self) -> impl Iterator<Item = (&LeaseName, Wanted)> {
        self.leases.iter()
    }

    /// Whether this node is idle: it holds, requests and releases no lease, and has no other
    /// pending request.
    pub fn is_idle(&self) -> bool {
        self.leases.is_idle()
    }

    /// Whether `view` grants a node a lease, or frees one that it has asked this voter for.
    pub(crate) fn concerns(&self, node: &NodeId, before: &View, view: &View) -> bool {
        self.requests.concerns(node, before, view)
    }

    /// The voters that this node has requested and not yet obtained, and since when.
    pub(crate) fn requested_voters(&self) -> Option<(&Names, Duration)> {
        self.leases.requested_voters()
    }
}
