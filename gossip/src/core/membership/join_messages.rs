//! Join requests and their replies.

use std::net::SocketAddr;

use super::Membership;
use crate::core::context::Context;
use crate::core::context::outbox::Outgoing;
use crate::core::types::identity::{Identity, InstanceId, Key};
use crate::core::types::record::{Record, Status};
use crate::wire::{Caller, DATAGRAM_MAX, Encoder, Head, History, Item, Minor, More, Padding, Tag};

impl Membership {
    /// Sends a join request, padded to the size of the largest reply so that a forged source address amplifies nothing.
    pub(crate) fn request_join(&self, cx: &mut Context, to: SocketAddr) {
        let record = Item::Record(self.own().clone());
        cx.write(to, Tag::default(), Minor::FIRST, &Head::Hello { reply: true }, |encoder| {
            encoder.push(&record);
            // The padding's own tag and length take four bytes.
            encoder.push(&Item::Padding(Padding::of(encoder.room().saturating_sub(4))));
        });
    }

    /// Sends this node's record to an incarnation that asked for it, in the minor version that the receiver supports.
    pub(crate) fn answer(&self, cx: &mut Context, to: SocketAddr, reader: (InstanceId, Minor)) {
        self.answer_for(cx, to, reader, None);
    }

    /// Like [`answer`](Self::answer), and names the member that this node expects at that address.
    pub(crate) fn answer_for(
        &self,
        cx: &mut Context,
        to: SocketAddr,
        (instance, reads): (InstanceId, Minor),
        addressee: Option<Key>,
    ) {
        let items = [Item::Record(self.own().clone()), self.cluster_item(false), self.caller(cx, addressee)];
        cx.write(to, instance.tag(), reads, &Head::Hello { reply: false }, |encoder| {
            items.iter().all(|item| encoder.push(item))
        });
    }

    /// Whether this node is new, and still waits for its own seeds to determine its cluster.
    pub(crate) fn awaits_seeds(&self, cx: &Context) -> bool {
        self.cluster_id.is_none() && cx.now.boot < self.seeds_awaited_until
    }

    fn caller(&self, cx: &Context, addressee: Option<Key>) -> Item {
        Item::More(More::Caller(Caller { joined: !self.awaits_seeds(cx), addressee }))
    }

    fn cluster_item(&self, unknown: bool) -> Item {
        Item::More(More::History(History { genesis: self.cluster_id, unknown }))
    }

    /// Tells a peer the source address of its datagrams.
    pub(crate) fn send_observed_addr(
        &self,
        cx: &mut Context,
        to: SocketAddr,
        (instance, reads): (InstanceId, Minor),
    ) {
        let items = [Item::Record(self.own().clone()), self.cluster_item(false)];
        cx.write(to, instance.tag(), reads, &Head::Welcome { observed: to }, |encoder| {
            items.iter().all(|item| encoder.push(item))
        });
    }

    /// Answers a join request with this node's record and some others, in at most `len_max` bytes: a new node gets no
    /// more than it sent. An `unknown` sender is asked for its cluster id.
    pub(crate) fn welcome(
        &self,
        cx: &mut Context,
        to: SocketAddr,
        (instance, reads): (InstanceId, Minor),
        len_max: usize,
        unknown: bool,
    ) {
        let mut buf = [0; DATAGRAM_MAX];
        let head = Head::Welcome { observed: to };
        let encoder = Encoder::new(&cx.config, &mut buf, cx.instance, instance.tag(), &head);
        let mut encoder = encoder.within(len_max).to_reader(reads);
        if !encoder.push(&Item::Record(self.own().clone())) {
            return;
        }
        encoder.push(&self.cluster_item(unknown));
        if self.awaits_seeds(cx) {
            encoder.push(&self.caller(cx, None));
        }
        let mut next = Key(cx.rng.word());
        for _ in 0..16 {
            let Some((key, slot)) = self.members.at_or_after(next) else { break };
            if key != self.own && !encoder.push(&Item::Record(slot.record.clone())) {
                break;
            }
            next = Key(key.0.wrapping_add(1));
        }
        let len = encoder.finish();
        cx.outbox.push(Outgoing::Written(to, buf[..len].into()));
    }

    /// Sends a long-partitioned process the record of its successor, which stops it if it knows this node. A new node
    /// knows no members, so it keeps being refused instead.
    pub(crate) fn send_successor(
        &self,
        cx: &mut Context,
        to: SocketAddr,
        instance: InstanceId,
        stale: &Identity,
    ) {
        let known = self.members.record(stale.id.key());
        if let Some(known) = known.filter(|known| known.identity.incarnation > stale.incarnation) {
            cx.send(to, instance.tag(), &Head::Delta, &[Item::Record(known.clone())]);
        }
    }

    /// Sends the last record of a node that left to a sender that still lists it. A leave notice is never answered this
    /// way, or two nodes that both know of the leave would reply to each other forever.
    pub(crate) fn answer_stale(&self, cx: &mut Context, to: SocketAddr, record: &Record) {
        let tombstone = self.members.leave_record(record.identity.id.key());
        if let Some(tombstone) = tombstone.filter(|_| record.status != Status::Left) {
            cx.send(to, Tag::default(), &Head::Delta, &[Item::Record(tombstone.clone())]);
        }
    }

    /// Sends a peer the last records of those `wanted` members that have left.
    pub(crate) fn send_leave_records(&self, cx: &mut Context, (to, tag): (SocketAddr, Tag), wanted: &[Item]) {
        let keys =
            wanted.iter().filter_map(|item| if let Item::Want(key) = item { Some(*key) } else { None });
        let records = keys.filter_map(|key| self.members.leave_record(key).cloned().map(Item::Record));
        cx.send_all(to, tag, &Head::Delta, &Vec::from_iter(records), 1);
    }
}

/// The cluster id item of a join request or reply, if it has one.
pub(crate) fn cluster_id_item(items: &[Item]) -> Option<History> {
    items.iter().find_map(|item| match item {
        Item::More(More::History(history)) => Some(*history),
        _ => None,
    })
}

/// The [`Caller`] item of a join request or reply. Earlier releases send none.
pub(crate) fn caller(items: &[Item]) -> Option<Caller> {
    items.iter().find_map(|item| match item {
        Item::More(More::Caller(caller)) => Some(*caller),
        _ => None,
    })
}
