//! The commands that an application gives to a node.

use std::net::SocketAddr;
use std::slice::from_ref;
use std::sync::Arc;
use std::time::Duration;

use super::Node;
use crate::core::context::timers::Timer;
use crate::core::membership::roster::Roster;
use crate::core::types::identity::NodeId;
use crate::core::types::record::{Pause, Record, Status};
use crate::core::types::time::Now;
use crate::input_error::{BroadcastError, CommandError, SetError};
use crate::wire::Head;

/// Commands.
impl Node {
    /// Sets one metadata entry of this node. Returns whether the metadata changed.
    ///
    /// # Errors
    ///
    /// [`SetError`] if the entry exceeds a limit, or the node is leaving or has stopped. The
    /// metadata is then unchanged.
    pub fn set_metadata(&mut self, now: Now, key: &str, value: &str) -> Result<bool, SetError> {
        self.begin_command(now)?;
        self.membership.set_metadata(&mut self.cx, key, value)
    }

    /// Removes one metadata entry of this node. Returns true if the entry existed.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is leaving or has stopped.
    pub fn remove_metadata(&mut self, now: Now, key: &str) -> Result<bool, CommandError> {
        self.begin_command(now)?;
        Ok(self.membership.remove_metadata(&mut self.cx, key))
    }

    /// Broadcasts a small message to all members, best effort. They receive it as
    /// [`Event::Told`](crate::Event::Told).
    ///
    /// # Errors
    ///
    /// [`BroadcastError`] if the message exceeds a limit, or the node is leaving or has stopped.
    /// Nothing is sent then.
    pub fn broadcast(&mut self, now: Now, topic: &str, body: &[u8]) -> Result<(), BroadcastError> {
        self.begin_command(now)?;
        self.broadcasts.originate(self.cx.now.boot, self.cx.instance, topic, body)
    }

    /// Changes the address that this node advertises.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is leaving or has stopped.
    pub fn set_addr(&mut self, now: Now, addr: SocketAddr) -> Result<(), CommandError> {
        self.begin_command(now)?;
        if self.record().addr != addr {
            self.membership.rewrite(&mut self.cx, |record| record.addr = addr);
        }
        Ok(())
    }

    /// Replaces the seeds, for instance after their names have been resolved again. The node soon
    /// contacts the new addresses at which it knows no member.
    pub fn set_seeds(&mut self, now: Now, seeds: Vec<SocketAddr>) {
        self.advance(now);
        self.seeds.replace(seeds);
    }

    /// Whether the driver should resolve the seeds' names again, because a node is missing or
    /// this one has started lately. True once per round of join requests, or every 5 s.
    pub fn poll_seed_refresh(&mut self) -> bool {
        self.seeds.poll_refresh()
    }

    /// Adds members from a list that an earlier incarnation saved, or that comes with the
    /// deployment.
    ///
    /// The members' own newer records replace these, and none counts as heard. Nodes with a
    /// tombstone in the stored view are skipped.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn introduce(
        &mut self,
        now: Now,
        records: impl IntoIterator<Item = Arc<Record>>,
    ) {
        self.advance(now);
        for record in records {
            let has_ended = record.status == Status::Left
                || self.membership.ended_up_to(self.view(), &record).is_some();
            if has_ended || record.identity.id == self.cx.identity.id {
                continue;
            }
            let key = record.identity.id.key();
            let is_new = self.membership.introduce(&self.cx, record);
            if is_new {
                self.voting.reset_estimate(key);
            }
        }
        self.on_introduced();
    }

    /// Like [`introduce`](Self::introduce), for a shared roster. A node that knows no other keeps
    /// only pointers until an entry changes.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn introduce_all(&mut self, now: Now, roster: &Roster) {
        self.advance(now);
        // The stored view may have tombstones for some of the members.
        let is_shared = self.view().is_none() && self.membership.take_over(&self.cx, roster);
        if !is_shared {
            return self.introduce(now, roster.records());
        }
        for key in self.membership.members.keys().filter(|&key| key != self.cx.key) {
            self.voting.reset_estimate(key);
        }
        self.on_introduced();
    }

    fn on_introduced(&mut self) {
        self.update_neighbours();
        // A saved list is no evidence that its members still run.
        self.detection.end_presumption(None);
        self.cx.note_change();
    }

    /// Announces that this node will be silent for up to `max`, so that its observers do not
    /// suspect it. The pause ends at [`resume`](Self::resume), when the node detects that it has
    /// been paused, or after `max`.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is leaving or has stopped.
    pub fn announce_pause(&mut self, now: Now, max: Duration) -> Result<(), CommandError> {
        self.begin_command(now)?;
        let max = Pause::clamped(max);
        self.membership.rewrite(&mut self.cx, |record| record.status = Status::Pausing { max });
        self.cx.timers.set(Timer::Resume, self.cx.now.boot + max.get());
        // The process may already be stopped when the next heartbeat is due.
        let record = [self.membership.own_item()];
        for peer in self.detection.peers().iter() {
            self.cx.send(peer.addr, peer.instance.tag(), &Head::Delta, &record);
        }
        Ok(())
    }

    /// Ends an announced pause.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is leaving or has stopped.
    pub fn resume(&mut self, now: Now) -> Result<(), CommandError> {
        self.begin_command(now)?;
        self.end_pause();
        Ok(())
    }

    /// Leaves gracefully: notifies the other nodes, [waits for
    /// acknowledgements](crate::Event::LeaveDone) and stops.
    ///
    /// The node first releases its leases, and hands its key/value state to its neighbours, or
    /// reports [`StateNotHandedOver`](crate::Event::StateNotHandedOver) after `leave_timeout`. Then
    /// the voters, if a majority of them is left, record that it has left. They do
    /// not record this for a voter: it stays a voter until it is replaced, so that a restart does
    /// not cost the cluster a vote. With a [store](crate::store) or
    /// [`auto_voters`](crate::ConfigBuilder::auto_voters), a voter first hands its vote to another
    /// member, which takes at most eight lease lengths more. If it cannot, it reports
    /// [`VoteNotHandedOver`](crate::Event::VoteNotHandedOver).
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is already leaving or has stopped.
    pub fn leave(&mut self, now: Now) -> Result<(), CommandError> {
        self.begin_command(now)?;
        self.send_own_broadcasts();
        if !self.has_own_state() {
            self.depart();
            return Ok(());
        }
        // The leases need not wait for the state. The record of the leave must, because the other
        // nodes then stop talking to this one.
        self.lifecycle.flush(self.cx.now.boot + self.cx.config.leave_timeout);
        self.voting.release_all();
        self.drain_voting();
        self.flush_state(now);
        Ok(())
    }

    /// The part of a leave that follows the flush of key/value state.
    pub(super) fn depart(&mut self) {
        self.voting.request_leave(&self.cx);
        self.drain_voting();
        let (voting, mut env) = self.voting_and_surroundings();
        let hands_over_vote = voting.begin_voter_leave(&mut env);
        if hands_over_vote {
            return;
        }
        if self.voting.is_idle() || self.is_departing_in_vain() {
            self.start_leave();
        } else {
            self.lifecycle.depart(self.cx.now.boot + self.cx.config.leave_timeout);
        }
    }

    /// Whether the voters that a leave waits for can decide nothing any more.
    pub(super) fn is_departing_in_vain(&self) -> bool {
        // Before this node has joined, it does not know the voters that run.
        self.is_ready() && self.voting.waits_in_vain(&self.cx, &self.membership)
    }

    /// Sends this node's latest broadcasts at once, because no further heartbeat may carry them.
    fn send_own_broadcasts(&mut self) {
        for item in self.broadcasts.queued_from(self.cx.instance) {
            for peer in self.detection.trusted() {
                self.cx.send(peer.addr, peer.instance.tag(), &Head::Delta, from_ref(item));
            }
        }
    }

    /// Advances the clocks, and fails unless the node accepts commands.
    pub(super) fn begin_command(&mut self, now: Now) -> Result<(), CommandError> {
        self.advance(now);
        self.lifecycle.check_running()
    }
}

/// Requests to the voters.
impl Node {
    /// Requests a lease until it is granted ([`Event::Lease`](crate::Event::Lease)) or
    /// [`release`](Self::release) is called. Returns false if the node already holds or requests
    /// the lease, or has too many leases.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has stopped.
    pub fn acquire(&mut self, now: Now, lease: &NodeId) -> Result<bool, CommandError> {
        self.begin_command(now)?;
        let new = self.voting.acquire(lease);
        // A holder needs vouchers, so the voters become its neighbours.
        self.update_neighbours();
        self.drain_voting();
        Ok(new)
    }

    /// Releases a lease or cancels the request, and returns false if there was neither. The handle
    /// is invalid when this returns.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has stopped.
    pub fn release(&mut self, now: Now, lease: &NodeId) -> Result<bool, CommandError> {
        self.begin_command(now)?;
        let held = self.voting.release(lease);
        self.drain_voting();
        Ok(held)
    }

    /// Requests these voters, which must be reachable and have stable storage. A
    /// [view](crate::Event::View) reports the change.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has stopped, or [`CommandError::Voters`] if the list is empty
    /// or too long.
    pub fn change_voters(&mut self, now: Now, names: &[NodeId]) -> Result<(), CommandError> {
        self.begin_command(now)?;
        self.voting.change_voters(names)?;
        self.drain_voting();
        Ok(())
    }

    /// Requests a new [lease length](crate::ConfigBuilder::lease) for all nodes. A
    /// [view](crate::Event::View) reports the change.
    ///
    /// # Errors
    ///
    /// [`SetError`] if this node's own configuration does not allow that length, or if the node has
    /// stopped.
    pub fn change_lease_length(&mut self, now: Now, length: Duration) -> Result<(), SetError> {
        self.begin_command(now)?;
        self.voting.change_lease_length(&self.cx, length)?;
        self.drain_voting();
        Ok(())
    }

    /// Requests the highest [cluster version](crate::voters::View::cluster_version) that all voters
    /// support, without waiting for non-voters or for
    /// [`raise_after`](crate::ConfigBuilder::raise_after). This rules out a downgrade to releases
    /// that do not support it. A [view](crate::Event::View) reports the change.
    ///
    /// # Errors
    ///
    /// [`CommandError::Behind`] if a voter is absent or supports no higher version (see
    /// [`cluster_version`](Self::cluster_version)). [`CommandError`] if the node has stopped.
    pub fn raise_cluster_version(&mut self, now: Now) -> Result<(), CommandError> {
        self.begin_command(now)?;
        let is_requested = self.voting.raise_cluster_version(&self.membership)?;
        if is_requested {
            self.drain_voting();
        }
        Ok(())
    }
}
