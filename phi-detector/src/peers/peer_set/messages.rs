//! What goes into a [`PeerSet`](super::PeerSet), and what comes out of it.

use core::fmt;
use core::time::Duration;

/// A heartbeat that a peer has sent, for [`PeerSet::heartbeat`](super::PeerSet::heartbeat).
///
/// ```
/// use phi_detector::Heartbeat;
///
/// let datagram = Heartbeat::numbered(17).incarnation(3);
/// let websocket_ping = Heartbeat::unnumbered();
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Heartbeat {
    pub(super) seq: Option<u64>,
    pub(super) incarnation: Option<u64>,
}

impl Heartbeat {
    /// A heartbeat with a sequence number. It is ignored unless its number is the highest so far,
    /// so duplicates and reordered heartbeats do no harm.
    ///
    /// If the peer can restart, add its [`incarnation`](Self::incarnation), and for numbers that
    /// wrap around, use a [`SeqExtender`](crate::SeqExtender). Otherwise the peer is
    /// [suspected for a moment](Received::Stale) each time.
    pub const fn numbered(seq: u64) -> Self {
        Self { seq: Some(seq), incarnation: None }
    }

    /// A heartbeat without a sequence number, such as a WebSocket ping. Use this on connections
    /// that neither duplicate nor reorder messages.
    pub const fn unnumbered() -> Self {
        Self { seq: None, incarnation: None }
    }

    /// Adds the peer's incarnation: a number that is higher after each start of the peer, such as
    /// the time of that start.
    ///
    /// A higher incarnation than before means that the peer has restarted, so its sequence numbers
    /// may begin again. A heartbeat with a lower one is ignored, unless the peer is suspected and
    /// keeps sending such heartbeats. A heartbeat without an incarnation
    /// belongs to the current one.
    #[must_use]
    pub const fn incarnation(mut self, incarnation: u64) -> Self {
        self.incarnation = Some(incarnation);
        self
    }
}

/// What a [`PeerSet`](super::PeerSet) did with a heartbeat. Most programs can ignore this.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Received {
    /// The peer was unknown, and has been added.
    Added,
    /// The heartbeat is the newest one of a known peer.
    Fresh,
    /// The heartbeat has a higher incarnation than the peer's earlier heartbeats, or the peer has
    /// been counting from a lower number.
    Restarted,
    /// The heartbeat was ignored, because it is a duplicate, arrived after a newer one, or has a
    /// lower incarnation.
    ///
    /// If a peer restarts and sends no higher [incarnation](Heartbeat::incarnation), its heartbeats
    /// are stale at first, so it is suspected. It counts as restarted once it has then sent at
    /// least three heartbeats with rising numbers, over at least two intervals.
    Stale,
}

/// A change that [`PeerSet::poll`](super::PeerSet::poll) reports.
///
/// The events of one peer alternate: after `Suspected` comes either `Recovered` or `Removed`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum PeerEvent<K> {
    /// The peer's suspicion level has reached the threshold.
    Suspected {
        /// The peer's key.
        peer: K,
        /// When the level reached the threshold. This is in the past if the poll was late.
        since: Duration,
    },
    /// A suspected peer has sent a heartbeat, or [another message](super::PeerSet::activity).
    Recovered {
        /// The peer's key.
        peer: K,
    },
    /// The peer has been suspected for [`remove_after`](super::PeerSet::remove_after), and the set
    /// has forgotten it. Another heartbeat would add it as a new peer.
    Removed {
        /// The peer's key.
        peer: K,
    },
}

/// A new peer was refused, because the set is [full](super::PeerSet::peers_max). The peers that are
/// in the set are not affected.
#[derive(Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct TooManyPeers {
    /// The limit on the number of peers.
    pub peers_max: usize,
}

/// Prints the same message as `Display`, so that it is readable when `main` returns this error.
impl fmt::Debug for TooManyPeers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for TooManyPeers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "a new peer was refused, because `peers_max` is {} and the set is full; raise it, or \
             shorten `remove_after`",
            self.peers_max
        )
    }
}

impl core::error::Error for TooManyPeers {}
