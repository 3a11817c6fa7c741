//! The failure detector for a server with many clients.
//!
//! A [`Monitor`] keeps the peers and their deadlines. This module adds the table that the peers
//! share (`calibrated::group`), their incarnations (`peer`), the recognition of the server's own
//! pauses (`pauses`), and the removal of peers that stay silent (`suspects`). It reads no clock and
//! does no I/O.

mod messages;
mod pauses;
mod peer;
mod suspects;

pub use messages::{Heartbeat, PeerEvent, Received, TooManyPeers};

use crate::calibrated::group::Group;
use crate::{AccrualDetector, Arrival, Config, ConfigError, Monitor, PhiDetector};
use crate::{Status, Suspicion};
use alloc::borrow::ToOwned;
use core::borrow::Borrow;
use core::time::Duration;
use pauses::Pauses;
use peer::Peer;
use suspects::Suspects;

const REMOVE_AFTER: Duration = Duration::from_secs(600);
const PEERS_MAX: usize = 1_000_000;

/// Detects failures among many peers that send heartbeats at the same interval, such as the clients
/// of a server.
///
/// Pass every heartbeat to [`heartbeat`](Self::heartbeat), call [`poll`](Self::poll) until it
/// returns `None`, and wait for the next heartbeat or until [`next_poll`](Self::next_poll). All
/// times are `Duration`s on one monotonic clock.
///
/// ```
/// use core::time::Duration;
/// use phi_detector::{Config, Heartbeat, PeerEvent, PeerSet};
///
/// let second = Duration::from_secs(1);
/// let mut peers = PeerSet::<u32>::new(Config::recommended(second), 4.0)?;
/// let mut events = Vec::new();
/// for seq in 0..60 {
///     let now = second * seq;
///     // Client 7 crashes after its heartbeat at 49 s.
///     for client in (0..1_000).filter(|&client| client != 7 || seq < 50) {
///         peers.heartbeat(&client, Heartbeat::numbered(seq.into()), now)?;
///     }
///     while let Some(event) = peers.poll(now) {
///         events.push(event);
///     }
/// }
/// assert_eq!(events, [PeerEvent::Suspected { peer: 7, since: Duration::from_millis(51_500) }]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
///
/// # Peers share what they learn
///
/// A single [`PhiDetector`] needs thousands of heartbeats before it trusts a short timeout. In a
/// set, each peer starts from what all peers have shown together, so even a new peer has a short
/// timeout. A peer with a worse link than the others gets a longer timeout of its own after a few
/// late heartbeats, and the others keep theirs.
///
/// The set is faster because it uses the false suspicions that the threshold allows: about one in
/// 10,000 heartbeats at a threshold of 4. Short-lived peers on links with outages cause more than
/// that. `docs/how-to/detect-failures.md` in the repository has a complete server, and links to the
/// measurements.
///
/// Peers with different heartbeat intervals need different sets.
///
/// # Pauses of the server
///
/// While your process is paused, for example by a migration of its virtual machine, it reads no
/// heartbeats, so all peers seem to be silent. The set recognises a pause by a call that comes much
/// later than [`next_poll`](Self::next_poll) asked for, and subtracts it from every peer's silence.
/// If you poll on a timer of your own, poll at least once per heartbeat interval, because a gap of
/// more than 1.25 intervals between calls then counts as a pause. No pause is recognised before the
/// first poll.
///
/// A peer's deadline is postponed only once per silence, so a program that polls seldom still sees
/// every crash. The set does not learn from a silence that includes a pause.
///
/// # Cost
///
/// A heartbeat of a known peer takes one look-up in a `BTreeMap`, and never allocates. A peer takes
/// about 850 bytes and two copies of its key, or three while it is suspected.
#[derive(Debug, Clone)]
pub struct PeerSet<K> {
    monitor: Monitor<K, Peer>,
    /// The detector from which that of each new peer is cloned.
    blank: PhiDetector,
    group: Group,
    pauses: Pauses,
    suspects: Suspects<K>,
    remove_after: Duration,
    peers_max: usize,
}

impl<K: Ord + Clone> PeerSet<K> {
    /// Creates an empty set that suspects a peer when its level reaches `threshold`. Most programs
    /// use [`Config::recommended`], and a threshold of 4 or 5.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] if `config` has no interval, if one of its fields is out of range, or if
    /// `threshold` is not between 0.01 and 1,000,000.
    pub fn new(config: Config, threshold: f64) -> Result<Self, ConfigError> {
        let interval = config.interval.ok_or(ConfigError::NoInterval)?;
        let blank = PhiDetector::new(config)?;
        Ok(Self {
            monitor: Monitor::new(threshold)?,
            blank,
            group: Group::new(interval, config.grace(interval)),
            pauses: Pauses::new(interval),
            suspects: Suspects::new(),
            remove_after: REMOVE_AFTER,
            peers_max: PEERS_MAX,
        })
    }

    /// Sets how long a peer stays in the set after [`poll`](Self::poll) has reported it as
    /// suspected. The default is ten minutes. With [`Duration::MAX`], suspected peers stay until
    /// you [`remove`](Self::remove) them.
    #[must_use]
    pub const fn remove_after(mut self, time: Duration) -> Self {
        self.remove_after = time;
        self
    }

    /// Sets how many peers the set may hold, including suspected ones. The default is 1,000,000.
    /// Further peers are refused with [`TooManyPeers`].
    #[must_use]
    pub const fn peers_max(mut self, peers: usize) -> Self {
        self.peers_max = peers;
        self
    }

    /// Records that a heartbeat of `peer` arrived at `now`. An unknown peer is added.
    ///
    /// # Errors
    ///
    /// [`TooManyPeers`] if the peer is unknown and the set is full. A server should log that and
    /// carry on.
    pub fn heartbeat<Q>(
        &mut self,
        peer: &Q,
        heartbeat: Heartbeat,
        now: Duration,
    ) -> Result<Received, TooManyPeers>
    where
        K: Borrow<Q>,
        Q: Ord + ToOwned<Owned = K> + ?Sized,
    {
        self.pauses.record_call(now);
        let paused = self.pauses.total();
        let mut received = Received::Stale;
        let heard = self.monitor.arrive(peer, |known| {
            received = known.receive(heartbeat, &mut self.group, now, paused);
            if received == Received::Stale {
                return Arrival::Stale;
            }
            if let Some(ticket) = known.take_ticket() {
                self.suspects.recover(ticket);
            }
            Arrival::Fresh
        });
        if heard.is_some() {
            return Ok(received);
        }
        let mut new = self.new_peer(now)?;
        new.receive(heartbeat, &mut self.group, now, paused);
        self.monitor.watch(peer.to_owned(), new);
        Ok(Received::Added)
    }

    /// Adds `peer` before its first heartbeat, for example when it connects. Its silence is
    /// measured from `now`, so it is suspected if no heartbeat comes. Returns `false`, and changes
    /// nothing about the peer, if it is in the set already.
    ///
    /// # Errors
    ///
    /// [`TooManyPeers`] if the peer is unknown and the set is full.
    pub fn register<Q>(&mut self, peer: &Q, now: Duration) -> Result<bool, TooManyPeers>
    where
        K: Borrow<Q>,
        Q: Ord + ToOwned<Owned = K> + ?Sized,
    {
        self.pauses.record_call(now);
        if self.monitor.status(peer).is_some() {
            return Ok(false);
        }
        let new = self.new_peer(now)?;
        self.monitor.watch(peer.to_owned(), new);
        Ok(true)
    }

    /// Removes `peer`, for example when it disconnects, and reports no further event about it.
    /// Returns whether it was in the set.
    pub fn remove<Q>(&mut self, peer: &Q) -> bool
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let Some(mut removed) = self.monitor.unwatch(peer) else {
            return false;
        };
        self.suspects.forget(peer, removed.take_ticket());
        true
    }

    /// Returns the next change up to `now`, or `None` if there are no more. Call it until it
    /// returns `None`.
    ///
    /// A peer whose heartbeat you pass in after its deadline, but before the poll, is not reported.
    pub fn poll(&mut self, now: Duration) -> Option<PeerEvent<K>> {
        self.pauses.record_poll(now);
        if let Some(peer) = self.suspects.pop_recovered() {
            return Some(PeerEvent::Recovered { peer });
        }
        if self.next_removal().is_some_and(|due| due <= now) {
            let peer = self.suspects.pop_oldest()?;
            self.monitor.unwatch(&peer);
            return Some(PeerEvent::Removed { peer });
        }
        let paused = self.pauses.total();
        let Suspicion { peer, since } = self.monitor.poll_unless(now, |due| due.excuse(paused))?;
        let ticket = self.suspects.add(peer.clone(), self.pauses.latest());
        self.monitor.adjust(&peer, |suspect| suspect.set_ticket(ticket));
        Some(PeerEvent::Suspected { peer, since })
    }

    /// The time at which to call [`poll`](Self::poll) next, unless a heartbeat arrives first. Ask
    /// again after each heartbeat or poll.
    ///
    /// The time may already have passed. It is at most a quarter of an interval, or 1 ms if that is
    /// longer, after the last call, so that the set can tell a pause from an idle wait.
    pub fn next_poll(&mut self) -> Duration {
        let tick = self.pauses.request_poll();
        if self.suspects.has_recovered() {
            return self.pauses.latest();
        }
        let events = [self.monitor.next_deadline(), self.next_removal()];
        events.into_iter().flatten().fold(tick, Duration::min)
    }

    /// When the level of `peer` reaches the threshold unless a heartbeat arrives first, or `None`
    /// if the peer is not in the set.
    pub fn deadline<Q>(&self, peer: &Q) -> Option<Duration>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let peer = self.monitor.detector(peer)?;
        let deadline = peer.deadline(self.monitor.threshold());
        Some(deadline.saturating_add(peer.allowance(self.pauses.total())))
    }

    /// The suspicion level of `peer` at `now`, or `None` if the peer is not in the set.
    /// [`PhiDetector::phi`] describes the level.
    ///
    /// This call does not recognise a pause that has just ended, so [`poll`](Self::poll) first.
    #[doc(alias = "level")]
    pub fn phi<Q>(&self, peer: &Q, now: Duration) -> Option<f64>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let peer = self.monitor.detector(peer)?;
        Some(peer.phi(now.saturating_sub(peer.allowance(self.pauses.total()))))
    }

    /// Whether `peer` has been reported as suspected and has sent no heartbeat since, or `None` if
    /// the peer is not in the set.
    pub fn status<Q>(&self, peer: &Q) -> Option<Status>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        self.monitor.status(peer)
    }

    /// All peers in the order of their keys, each with its [`status`](Self::status).
    pub fn iter(&self) -> impl Iterator<Item = (&K, Status)> {
        self.monitor.iter().map(|(peer, status, _)| (peer, status))
    }

    /// The number of peers, including suspected ones.
    pub fn len(&self) -> usize {
        self.monitor.len()
    }

    /// Whether the set has no peers.
    pub fn is_empty(&self) -> bool {
        self.monitor.is_empty()
    }

    /// The total length of the [pauses](Self#pauses-of-the-server) that the set has recognised. If
    /// it grows although your process runs, poll more often.
    pub const fn paused(&self) -> Duration {
        self.pauses.total()
    }

    fn new_peer(&self, now: Duration) -> Result<Peer, TooManyPeers> {
        if self.len() >= self.peers_max {
            return Err(TooManyPeers { peers_max: self.peers_max });
        }
        Ok(Peer::new(self.blank.clone(), &self.group, now, self.pauses.total()))
    }

    fn next_removal(&self) -> Option<Duration> {
        self.suspects.oldest()?.checked_add(self.remove_after)
    }
}
