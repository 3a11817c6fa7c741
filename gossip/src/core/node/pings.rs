//! Answers the probes of which this node is the target.

use std::net::SocketAddr;

use super::Node;
use crate::core::failure_detection::probing::{Backlog, Notice, Prober, Unanswered};
use crate::core::types::identity::Key;
use crate::wire::{Frame, Head, Tag};

impl Node {
    pub(super) fn on_ping(&mut self, source: SocketAddr, frame: &Frame, nonce: Tag, origin: Key) {
        let is_direct = self.membership.members.by_instance(frame.from) == Some(origin);
        if is_direct && self.is_addressee(frame) {
            match Notice::of(nonce) {
                Some(Notice::Outage) => self.flaps.on_notice(&self.cx, origin),
                Some(notice) => {
                    self.reachability.on_notice(notice, self.detection.slowness(&self.cx));
                }
                None => {}
            }
        }
        let addr = self.detection.reply_addr(frame.from, source);
        let probe = Unanswered { nonce, origin, sender: frame.from, addr };
        if source != addr {
            // The peer may just have moved to its source, so it gets a reply at both addresses.
            self.answer_or_queue(Unanswered { addr: source, ..probe }, is_direct);
        }
        self.answer_or_queue(probe, is_direct);
    }

    fn answer_or_queue(&mut self, probe: Unanswered, is_direct: bool) {
        if !Backlog::is_batch_full(&self.cx) {
            return self.answer_probe(probe);
        }
        // The probes of observers, and the polls and sweeps of voters, decide on an eviction.
        let is_urgent = is_direct
            && (self.detection.peers().get(probe.origin).is_some()
                || !Prober::is_random(probe.nonce));
        self.prober.backlog.push(&mut self.cx, probe, is_urgent);
    }

    pub(super) fn answer_urgent_probes(&mut self) {
        while let Some(probe) = self.prober.backlog.pop_urgent() {
            self.answer_probe(probe);
        }
    }

    pub(super) fn answer_batch_of_probes(&mut self) {
        while let Some(probe) = self.prober.backlog.pop(&mut self.cx) {
            self.answer_probe(probe);
        }
    }

    fn answer_probe(&mut self, Unanswered { nonce, origin, sender, addr }: Unanswered) {
        self.warn_of_flapping(sender);
        self.warn_forgotten_prober(sender, origin);
        self.cx.send(addr, sender.tag(), &Head::Pong { nonce, origin }, &[]);
    }
}
