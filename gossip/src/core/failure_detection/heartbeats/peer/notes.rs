//! What other components keep about a peer. It is stored with the peer so that it ends with it, and
//! detection never looks at it.

use std::time::Duration;

use crate::core::clock_estimation::PeerClock;
use crate::core::types::view::Epoch;

#[derive(Debug, Clone, Default)]
pub(crate) struct Notes {
    /// For the dissemination of views.
    pub(crate) views: Views,
    /// For membership.
    pub(crate) surveys: Surveys,
    /// For the clock offsets.
    pub(crate) clock: PeerClock,
}

/// Which views a peer has, and whether it gets the next ones from this node.
#[derive(Debug, Clone, Default)]
pub(crate) struct Views {
    /// The newest view that the peer has stored, according to its heartbeats.
    stored: Option<Epoch>,
    /// The newest view that the peer has sent to this node. It may not have stored that yet.
    offered: Option<Epoch>,
    /// Until when the peer is this node's child in the view tree.
    child_until: Duration,
}

impl Views {
    pub(crate) fn stored(&self) -> Option<Epoch> {
        self.stored
    }

    pub(crate) fn newest(&self) -> Option<Epoch> {
        self.stored.max(self.offered)
    }

    pub(crate) fn is_child(&self, now: Duration) -> bool {
        now < self.child_until
    }

    pub(crate) fn note_stored(&mut self, epoch: Option<Epoch>) {
        self.stored = epoch;
    }

    pub(crate) fn note_offered(&mut self, epoch: Epoch) {
        self.offered = self.offered.max(Some(epoch));
    }

    pub(crate) fn make_child(&mut self, until: Duration) {
        self.child_until = until;
    }
}

/// What a peer's recent surveys have shown to differ from this node's member list.
#[derive(Debug, Clone, Default)]
pub(crate) struct Surveys {
    digest_differs_since: Option<Duration>,
    /// The number of consecutive surveys that came from another address than the one in the peer's
    /// record.
    addr_mismatches: u32,
}

impl Surveys {
    /// Records whether the digests differ. If so, returns since when they have.
    pub(crate) fn note_digest(&mut self, differs: bool, now: Duration) -> Option<Duration> {
        self.digest_differs_since =
            if differs { self.digest_differs_since.or(Some(now)) } else { None };
        self.digest_differs_since
    }

    /// Records whether the address differs, and returns whether to tell the peer. That happens ever
    /// more rarely, because on some networks the two always differ.
    pub(crate) fn note_addr(&mut self, differs: bool) -> bool {
        self.addr_mismatches = if differs { self.addr_mismatches.saturating_add(1) } else { 0 };
        self.addr_mismatches.is_power_of_two()
    }
}
