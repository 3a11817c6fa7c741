//! What other components keep about a peer. It is stored with the peer so that it ends with it, and
//! detection never looks at it.

use std::time::Duration;

use crate::core::clock_estimation::PeerClock;
use crate::core::types::view::Epoch;

#[derive(Debug, Clone, Default)]
pub(crate) struct Notes {
    /// For the dissemination of views.
    pub(crate) views: Views,
    /// For the rules on restored voters.
    pub(crate) history: History,
    /// For membership.
    pub(crate) surveys: Surveys,
    /// For the clock offsets.
    pub(crate) clock: PeerClock,
}

impl Notes {
    /// The newest view that the peer has stored, unless that belongs to another history.
    pub(crate) fn announced_epoch(&self) -> Option<Epoch> {
        self.views.stored.filter(|_| !self.history.differs())
    }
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

/// How a peer's views compare with this node's.
#[derive(Debug, Clone, Default)]
pub(crate) struct History {
    comparison: Comparison,
    /// Whether the peer says that the histories differ.
    is_disputed: bool,
    /// Whether the peer has been running for longer than this process.
    is_older: bool,
    is_reported: bool,
}

/// What this node has found out about a peer's history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Comparison {
    #[default]
    Unknown,
    /// Both have the same view of this epoch.
    Same(Epoch),
    /// Since this time, the peer has offered a view that most voters seem never to have decided.
    Doubtful(Duration),
    Different,
}

impl History {
    pub(crate) fn comparison(&self) -> Comparison {
        self.comparison
    }

    /// Whether either of the two nodes has found that their histories differ.
    pub(crate) fn differs(&self) -> bool {
        self.comparison == Comparison::Different || self.is_disputed
    }

    pub(crate) fn is_older(&self) -> bool {
        self.is_older
    }

    pub(crate) fn note_comparison(&mut self, comparison: Comparison) {
        self.comparison = comparison;
    }

    pub(crate) fn note_disputed(&mut self, is_disputed: bool) {
        self.is_disputed = is_disputed;
    }

    pub(crate) fn note_older(&mut self) {
        self.is_older = true;
    }

    /// Returns whether the difference has yet to be reported.
    pub(crate) fn note_reported(&mut self) -> bool {
        !std::mem::replace(&mut self.is_reported, true)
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
