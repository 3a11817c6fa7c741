//! What the driver needs for its sockets: when to read them, and the checks of seeds and addresses
//! that it sends from a temporary port.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use crate::core::context::is_same_addr;
use crate::core::events::counters::Counters;
use crate::core::lifecycle::own_address::Claim;
use crate::core::node::Node;
use crate::core::types::record::Record;
use crate::core::types::time::Now;
use crate::wire::{self, DATAGRAM_MAX, Head, Item};

/// How promptly the driver has to read datagrams.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Urgency {
    /// No reply is due, and heartbeats can wait until the next timeout.
    Idle,
    HeartbeatsCanWait,
    Prompt,
}

/// The reply to a join request that the driver has sent from another socket.
#[derive(Debug)]
pub(crate) struct JoinReply {
    pub(crate) sender: Arc<Record>,
    pub(crate) is_member: bool,
    /// The address from which the request came.
    pub(crate) observed: SocketAddr,
}

impl Node {
    pub(crate) fn urgency(&self, now: Duration) -> Urgency {
        if self.is_idle(now) {
            Urgency::Idle
        } else if self.heartbeats_can_wait(now) {
            Urgency::HeartbeatsCanWait
        } else {
            Urgency::Prompt
        }
    }

    /// Lets the driver count what happens to datagrams outside the core.
    pub(crate) fn counters_mut(&mut self) -> &mut Counters {
        &mut self.cx.counters
    }

    /// The configured seeds at which a member is listed, and the others. The call scans all
    /// members.
    pub(crate) fn listed_and_unlisted_seeds(&self) -> (Vec<SocketAddr>, Vec<SocketAddr>) {
        let (mut listed, mut unlisted) = (Vec::new(), self.seeds.configured().to_vec());
        for (_, slot) in self.membership.members.iter_listed() {
            while let Some(at) = unlisted.iter().position(|&it| is_same_addr(it, slot.record.addr))
            {
                listed.push(unlisted.remove(at));
            }
        }
        (listed, unlisted)
    }

    /// Writes a first join request for the driver to send, and returns its length. The receiver
    /// replies with its record, and stores nothing until a second request names it.
    pub(crate) fn write_join_request(&mut self, buf: &mut [u8; DATAGRAM_MAX]) -> usize {
        let len = self.membership.write_join_request(&self.cx, buf);
        self.cx.counters.sent += 1;
        self.cx.counters.sent_bytes += len as u64;
        len
    }

    /// Reads the reply to such a request.
    pub(crate) fn read_join_reply(&mut self, reply: &[u8]) -> Option<JoinReply> {
        self.cx.counters.received += 1;
        self.cx.counters.received_bytes += reply.len() as u64;
        let mut items = Vec::new();
        let frame = wire::decode(&self.cx.config, reply, &mut items).ok()?;
        match (&frame.head, items.first()) {
            (&Head::JoinReply { observed }, Some(Item::Record(sender)))
                if self.is_addressee(&frame) =>
            {
                let is_member = !self.is_stranger(sender.identity.instance_id());
                Some(JoinReply { sender: sender.clone(), is_member, observed })
            }
            _ => None,
        }
    }

    /// Joins the sender of a reply from `seed` at the address in its record, unless it is a member.
    pub(crate) fn join_sender_of(&mut self, now: Now, seed: SocketAddr, reply: &JoinReply) {
        if reply.is_member || self.begin_command(now).is_err() {
            return;
        }
        let JoinReply { sender, observed, .. } = reply;
        if !sender.addr.ip().is_unspecified() {
            let member = (sender.addr, sender.identity.id.key());
            self.seeds.contact_member(&mut self.cx, &self.membership, member);
        } else if self.record().addr.ip().is_unspecified() && observed.ip() != seed.ip() {
            // Neither node has met another, so neither knows its address. This one learns it now,
            // and tells the other when that one probes.
            self.adopt_observed_addr(sender.identity.instance_id(), seed.ip(), observed.ip());
        }
    }

    /// The [`Claim`] that waits for the driver's check. Until the first call, the node accepts all
    /// claims unchecked.
    pub(crate) fn take_address_claim(&mut self) -> Option<Claim> {
        self.own_address.defer_claims();
        self.own_address.take_claim()
    }

    /// Counts a claim as an observation of `ip`.
    pub(crate) fn settle_address_claim(&mut self, now: Now, claim: &Claim, ip: IpAddr) {
        if self.begin_command(now).is_ok() {
            self.handle_observed_ip(claim.source, claim.by, ip);
        }
    }
}
