//! How nodes introduce themselves and each other.

use std::net::SocketAddr;

use super::Membership;
use crate::core::context::Context;
use crate::core::context::outbox::Outgoing;
use crate::core::types::identity::{Identity, InstanceId, Key};
use crate::core::types::record::{Record, Status};
use crate::wire::{Caller, DATAGRAM_MAX, Encoder, Head, History, Item, Minor, More, Padding, Tag};

impl Membership {
    /// Introduces this node. An introduction that asks for an answer is as long as any answer may be, so a forged
    /// source address gains its sender nothing.
    pub(crate) fn call(&self, cx: &mut Context, to: SocketAddr) {
        let record = Item::Record(self.own().clone());
        cx.write(to, Tag::default(), Minor::FIRST, &Head::Hello { reply: true }, |encoder| {
            encoder.push(&record);
            // The padding's own tag and length take four bytes.
            encoder.push(&Item::Padding(Padding::of(encoder.room().saturating_sub(4))));
        });
    }

    /// Introduces this node to an incarnation that has asked for it, and can read this minor version.
    pub(crate) fn answer(&self, cx: &mut Context, to: SocketAddr, reader: (InstanceId, Minor)) {
        self.answer_for(cx, to, reader, None);
    }

    /// The same, with the member that this node expects at that address.
    pub(crate) fn answer_for(
        &self,
        cx: &mut Context,
        to: SocketAddr,
        (instance, reads): (InstanceId, Minor),
        addressee: Option<Key>,
    ) {
        let items = [Item::Record(self.own().clone()), self.follows(false), self.caller(cx, addressee)];
        cx.write(to, instance.tag(), reads, &Head::Hello { reply: false }, |encoder| {
            items.iter().all(|item| encoder.push(item))
        });
    }

    /// Whether this node is new, and still waits for its own seeds to tell it which cluster it belongs to.
    pub(crate) fn awaits_seeds(&self, cx: &Context) -> bool {
        self.history.is_none() && cx.now.boot < self.seeds_awaited_until
    }

    fn caller(&self, cx: &Context, addressee: Option<Key>) -> Item {
        Item::More(More::Caller(Caller { joined: !self.awaits_seeds(cx), addressee }))
    }

    fn follows(&self, unknown: bool) -> Item {
        Item::More(More::History(History { genesis: self.history, unknown }))
    }

    /// Tells a peer at which address it is seen.
    pub(crate) fn send_observed_addr(
        &self,
        cx: &mut Context,
        to: SocketAddr,
        (instance, reads): (InstanceId, Minor),
    ) {
        let items = [Item::Record(self.own().clone()), self.follows(false)];
        cx.write(to, instance.tag(), reads, &Head::Welcome { observed: to }, |encoder| {
            items.iter().all(|item| encoder.push(item))
        });
    }

    /// Answers a call with this node's record and some others, in at most `len_max` bytes. A newcomer gets no more
    /// bytes than it has sent. If it is `unknown`, it is asked to say which history it follows.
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
        encoder.push(&self.follows(unknown));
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
}

impl Membership {
    /// Shows a process that was out of reach for long who bears its name now. It takes that from nodes that it knows, and
    /// stops. A newcomer knows nobody, and goes on being refused.
    pub(crate) fn send_successor(
        &self,
        cx: &mut Context,
        to: SocketAddr,
        instance: InstanceId,
        former: &Identity,
    ) {
        let known = self.members.record(former.id.key());
        if let Some(known) = known.filter(|known| known.identity.incarnation > former.incarnation) {
            cx.send(to, instance.tag(), &Head::Delta, &[Item::Record(known.clone())]);
        }
    }

    /// Sends the farewell of a node that left to a sender that still takes it for a member. A farewell is never the
    /// answer to a farewell: two nodes that both know that a life is over would answer each other for ever.
    pub(crate) fn answer_stale(&self, cx: &mut Context, to: SocketAddr, record: &Record) {
        let farewell = self.members.farewell(record.identity.id.key());
        if let Some(farewell) = farewell.filter(|_| record.status != Status::Left) {
            cx.send(to, Tag::default(), &Head::Delta, &[Item::Record(farewell.clone())]);
        }
    }
}

/// Which history the sender of an introduction follows, if it says so.
pub(crate) fn history(items: &[Item]) -> Option<History> {
    items.iter().find_map(|item| match item {
        Item::More(More::History(history)) => Some(*history),
        _ => None,
    })
}

/// What the sender of an introduction says about itself. Earlier releases say nothing.
pub(crate) fn caller(items: &[Item]) -> Option<Caller> {
    items.iter().find_map(|item| match item {
        Item::More(More::Caller(caller)) => Some(*caller),
        _ => None,
    })
}
