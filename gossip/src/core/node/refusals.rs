//! The input for ICMP "port unreachable", and this node's part as a relay that reports it.

use std::net::SocketAddr;
use std::time::Duration;

use super::Node;
use crate::core::detection::RelayedProbe;
use crate::core::types::record::{Record, Status};
use crate::core::types::time::Now;
use crate::wire::{Frame, Tag};

impl Node {
    /// Handles an ICMP "port unreachable" for a datagram that this node `sent` (on the `boot` clock) to `to`.
    ///
    /// The node probes the member at that address, and [suspects it](crate::member::SuspicionReason::Refused) if the probes are refused too.
    /// Calling this is optional: without it, the node detects the crash by silence. It never affects a lease.
    ///
    /// ICMP is not authenticated, so first check that the message quotes a datagram that this node has really sent. Pass in the
    /// datagrams that have arrived before you call this. `sent` must not be earlier than the `now` of the call that caused the datagram.
    pub fn handle_port_unreachable(&mut self, now: Now, to: SocketAddr, sent: Duration) {
        self.advance(now);
        if self.cx.config.icmp && !self.is_stopped() {
            self.cx.counters.refusals += 1;
            let sent = sent.min(self.cx.now.boot);
            self.detection.on_refusal(&mut self.cx, to, sent);
            self.publish_changed_opinions();
        }
    }

    /// Arranges to tell the sender of `frame` if the probe that this node relays for it is refused.
    pub(super) fn report_refusal(&mut self, from: SocketAddr, frame: &Frame, nonce: Tag, target: &Record) {
        // A process that hands over to another closes its port during an announced pause.
        if self.cx.config.icmp && target.status == Status::Running {
            let (prober, sent) = ((from, frame.from.tag()), self.cx.now.boot);
            self.detection.note_relayed(RelayedProbe { nonce, target: target.addr, prober, sent });
        }
    }

    /// Publishes this node's opinions, if the last input has changed one.
    pub(super) fn publish_changed_opinions(&mut self) {
        if self.detection.has_changes() {
            self.publish_opinions();
        }
    }
}
