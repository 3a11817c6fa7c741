//! This node's own leases, and whatever else it wants of the voters.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::chain::{Epoch, LeaseName, Voters};
use crate::core::quorum::message::Wish;

/// What this node wants with a lease.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Wanted {
    /// The node wants to be granted the lease.
    Grant {
        /// The number of its request.
        request: u64,
    },
    /// The node holds the lease, and wants to keep it.
    Held {
        /// The token of the lease.
        token: Epoch,
    },
    /// The node wants to give the lease back: the handle is dead.
    Return {
        /// The token of the lease.
        token: Epoch,
        /// Whether to ask for the lease anew afterwards.
        again: bool,
    },
}

/// A request to the voters.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct PendingRequest {
    pub(crate) number: u64,
    pub(crate) wish: Wish,
    /// The voters at the time when the node decided to ask.
    pub(crate) voters: Option<Voters>,
    /// When the node decided that.
    pub(crate) since: Duration,
}

impl PendingRequest {
    /// A wish for other voters or for a higher level that has not come true for so long lapses: it must not do so when nobody expects it
    /// any more.
    pub(crate) const TIMEOUT: Duration = Duration::from_secs(60);

    /// Whether a new wish takes the place of this one.
    fn gives_way_to(&self, wish: &Wish) -> bool {
        let of_voters = |wish: &Wish| matches!(wish, Wish::Change { .. } | Wish::Unseal { .. });
        let kind = |wish: &Wish| (std::mem::discriminant(wish), wish.raises_to().is_some());
        of_voters(&self.wish) && of_voters(wish) || kind(&self.wish) == kind(wish)
    }
}

/// Everything that this node wants of the voters.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Leases {
    pub(crate) wanted: BTreeMap<LeaseName, Wanted>,
    /// The open requests that are not about a lease: to leave, to change the voters (or to unseal), to change the length of
    /// vouchers, and to raise the level. There is at most one of each.
    pub(crate) pending_requests: Vec<PendingRequest>,
    pub(crate) next_number: u64,
    /// When to ask again.
    pub(crate) due: Option<Duration>,
    /// How many voters have been asked in vain, and since when it has been the present one's turn.
    pub(crate) tries: usize,
    pub(crate) turn: Option<Duration>,
}

impl Leases {
    /// Requests are numbered from any `first_number`, so that a denial meant for a former life matches none of this
    /// one's.
    pub(crate) fn new(first_number: u64) -> Self {
        Self { next_number: first_number, ..Self::default() }
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        self.due
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.wanted.is_empty()
    }

    /// Nothing has to be asked for. The next request goes to the first voter, where the requests of all nodes meet.
    pub(crate) fn first_voter_again(&mut self) {
        (self.tries, self.turn) = (0, None);
    }

    /// How many voters have been asked in vain by now. Each has a turn of this length.
    pub(crate) fn tries_at(&mut self, now: Duration, turn: Duration) -> usize {
        if *self.turn.get_or_insert(now) + turn <= now {
            self.tries += 1;
            self.turn = Some(now);
        }
        self.tries
    }

    /// Takes up a request, in the place of an earlier one about the same thing.
    pub(crate) fn take_up(&mut self, pending: PendingRequest) {
        self.pending_requests.retain(|known| !known.gives_way_to(&pending.wish));
        self.pending_requests.push(pending);
    }

    pub(crate) fn number(&mut self) -> u64 {
        self.next_number = self.next_number.wrapping_add(1);
        self.next_number
    }
}

impl Leases {
    /// Hashes what is wanted, and how.
    pub(crate) fn gist(&self, into: &mut impl Hasher) {
        (&self.wanted, self.next_number).hash(into);
        for PendingRequest { number, wish, voters, .. } in &self.pending_requests {
            (number, wish, voters).hash(into);
        }
    }
}
