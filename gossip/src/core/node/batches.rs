//! During a mass failure, the queries, answers, certificates and decisions for one peer share datagrams.

use std::net::SocketAddr;

use super::Node;
use crate::core::quorum::Message;
use crate::wire::{self, Batch, Head, Item, Minor, More, Tag};

/// The messages that wait until the quorum has no more output, by receiver.
#[derive(Debug, Clone, Default)]
pub(super) struct Batches(Vec<((SocketAddr, Tag), Vec<Message>)>);

impl Node {
    /// Holds a message back for [`send_batches`](Self::send_batches), or returns it if it has to go alone.
    pub(super) fn batch(&mut self, to: (SocketAddr, Tag), message: Message) -> Option<Message> {
        let mut peers = self.detection.peers.iter();
        let may = self.membership.mass_failure.is_active()
            && Batch::takes(&message)
            && peers.any(|peer| peer.instance.tag() == to.1 && peer.reads >= Minor::REPORTS);
        if !may {
            return Some(message);
        }
        match self.batches.0.iter_mut().find(|(known, _)| *known == to) {
            Some((_, messages)) => messages.push(message),
            None => self.batches.0.push((to, vec![message])),
        }
        None
    }

    pub(super) fn send_batches(&mut self) {
        let len = |message: &Message| wire::pack(message).len();
        for ((addr, tag), messages) in std::mem::take(&mut self.batches.0) {
            let mut messages = messages.into_iter().peekable();
            while let Some(first) = messages.next() {
                let mut bytes = len(&first);
                let mut fits = |message: &Message| {
                    bytes += len(message);
                    bytes <= Batch::BYTES_MAX
                };
                let messages = std::iter::from_fn(|| messages.next_if(&mut fits)).collect();
                let head = Head::Quorum(Box::new(self.quorum.envelope(first)));
                self.cx.send_newest(addr, tag, &head, &[Item::More(More::Batch(Batch { messages }))]);
            }
        }
    }
}
