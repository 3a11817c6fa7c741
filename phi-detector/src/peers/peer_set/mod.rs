//! The failure detector for a server with many clients.
//!
//! A [`Monitor`] keeps the peers (`peer`) and their deadlines, on a clock that stops while the
//! server is paused (`pauses`). The `model` learns from their heartbeats and chooses their
//! timeouts, but leaves out silences that most peers have in common (`outages`), and allows for a
//! server that closes the connections of its suspects (`disconnection`). Suspects wait for their
//! recovery or removal in `suspects`, where `restart` looks for signs of a restart. This module
//! reads no clock and does no I/O.

mod disconnection;
mod messages;
mod model;
mod outages;
mod pauses;
mod peer;
mod restart;
mod suspects;

pub use messages::{Heartbeat, PeerEvent, Received, TooManyPeers};
pub(crate) use model::Model;
pub(crate) use peer::Peer;

use crate::time::{from_ns, to_ns};
use crate::{Arrival, Config, ConfigError, Heard, Monitor, Status, Suspicion};
use alloc::borrow::ToOwned;
use core::borrow::Borrow;
use core::time::Duration;
use pauses::Pauses;
use suspects::Suspects;

const REMOVE_AFTER: Duration = Duration::from_mins(10);
pub(crate) const PEERS_MAX: usize = 1_000_000;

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
/// A single [`PhiDetector`] needs thousands of heartbeats before it trusts a short timeout. A set
/// instead sorts its peers into *classes*, by their worst recent lateness and by how long ago that
/// was, and learns how late the next heartbeat is in each class. So a peer has a short timeout
/// after its first heartbeats. A peer that stalls moves to a class with a longer timeout, and the
/// others keep theirs. A peer's timeout is chosen at each heartbeat. An outage of the server can
/// lengthen it.
///
/// The set is faster because it uses the false suspicions that the threshold allows: about one in
/// 10,000 heartbeats at a threshold of 4. Short-lived peers on links with outages cause more than
/// that. `docs/how-to/watch-connections.md` in the repository has complete servers, and links to
/// the measurements.
///
/// Peers with different heartbeat intervals need different sets. A peer that sends far too often
/// does no harm, because the set learns from at most two of its heartbeats per interval.
///
/// If more than three quarters of the peers, and at least four, miss two heartbeats together, the
/// set takes that for an *outage* of the server's own network. It learns nothing from these
/// silences, so the timeouts are as short afterwards as they were before. It suspects the peers as
/// usual, unless you [disconnect suspects](Self::disconnects_suspects).
///
/// # Settings
///
/// | Setting of [`Config`] | Meaning for a set |
/// | --- | --- |
/// | the interval | It is required, and applies to all peers. |
/// | [`timeout_min`](Config::timeout_min), [`timeout_max`](Config::timeout_max) | They bound the timeout of every peer. |
/// | the limit of [`recommended`](Config::recommended) | Each peer learns a limit of its own. Without a limit, the first timeouts are very long. |
/// | [`first_interval`](Config::first_interval) | It applies until the set as a whole has seen a few hundred heartbeats. |
/// | [`slow_memory`](Config::slow_memory) | Each class remembers ten times this many heartbeats. |
/// | [`fast_memory`](Config::fast_memory) | It has no effect. |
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
/// A pause that begins within an interval of the previous one still counts for as long as the set
/// expected you to wait: a quarter of an interval after `next_poll`, and otherwise one interval. So
/// a program that is often blocked, or that polls seldom, still sees every crash.
///
/// # Cost
///
/// A heartbeat of a known peer takes one look-up in a `BTreeMap`, and never allocates. A set takes
/// 17 kB. A peer takes about 230 bytes and two copies of its key, and more while it is suspected.
///
/// [`PhiDetector`]: crate::PhiDetector
#[derive(Debug, Clone)]
pub struct PeerSet<K> {
    /// Its times are [running times](Pauses::running).
    monitor: Monitor<K, Peer>,
    model: Model,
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
        let model = Model::new(&config, threshold)?;
        Ok(Self {
            monitor: Monitor::new(threshold)?,
            pauses: Pauses::new(from_ns(model.interval_ns())),
            model,
            suspects: Suspects::new(),
            remove_after: REMOVE_AFTER,
            peers_max: PEERS_MAX,
        })
    }

    /// Tells the set whether you close the connection of a suspected peer. By default, the set
    /// assumes that you do once you [`remove`](Self::remove) a peer soon after its deadline, and
    /// stops assuming it if suspects recover instead.
    ///
    /// A server that disconnects its suspects never sees their silences end, so the set would never
    /// learn that its timeout is too short. With this option, one silence in sixteen, chosen
    /// pseudo-randomly, may last until the peer's [limit](Config::recommended), or for ten
    /// intervals if there is no limit. It gets at least the usual timeout, and at most
    /// [`timeout_max`](Config::timeout_max). If it ends after the usual timeout, it counts sixteen
    /// times.
    ///
    /// Such a set also waits for `timeout_max`, or else for the limit, whenever it has no evidence
    /// that a shorter timeout is safe: before the first heartbeat of a [registered](Self::register)
    /// peer, and in every silence during which most peers, and at least four, miss a heartbeat
    /// together.
    ///
    /// The price is that **one crash in sixteen is reported later**. Until then, the peer's
    /// [level](Self::phi) stays just below the threshold. On links with outages, expect about three
    /// times as many false suspicions as the threshold aims at, because a peer that reconnects
    /// starts as a new one.
    #[must_use]
    pub const fn disconnects_suspects(mut self, disconnects: bool) -> Self {
        self.model.declare_disconnection(disconnects);
        self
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
        let now_ns = self.record_call(now);
        let (mut received, mut ticket) = (Received::Stale, None);
        let heard = self.monitor.arrive(peer, |known| {
            ticket = known.ticket();
            received = known.receive(heartbeat, &mut self.model, now_ns);
            if received == Received::Stale {
                let signs = ticket.and_then(|ticket| self.suspects.signs_of_restart(ticket));
                let interval_ns = self.model.interval_ns();
                if !signs.is_some_and(|signs| signs.record(heartbeat, now_ns, interval_ns)) {
                    return Arrival::Stale;
                }
                received = known.restart(heartbeat, &mut self.model, now_ns);
            }
            Arrival::Fresh
        });
        match (heard, ticket) {
            (Some(Heard::TrustedAgain { .. }), Some(ticket)) => self.suspects.recover(ticket),
            (Some(_), _) => {}
            (None, _) => {
                let mut new = self.new_peer(now_ns)?;
                new.receive(heartbeat, &mut self.model, now_ns);
                self.monitor.watch(peer.to_owned(), new);
                return Ok(Received::Added);
            }
        }
        Ok(received)
    }

    /// Records that a message other than a heartbeat arrived from `peer` at `now`. Returns `false`
    /// if the peer is not in the set.
    ///
    /// The peer's timeout starts again, and a suspected peer recovers. The set learns only from the
    /// gaps between heartbeats, so busy peers do not distort what it learns about idle ones. If a
    /// peer leaves out or postpones heartbeats while it is busy, as in MQTT, only its silences
    /// count.
    pub fn activity<Q>(&mut self, peer: &Q, now: Duration) -> bool
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let now_ns = self.record_call(now);
        let mut ticket = None;
        let heard = self.monitor.arrive(peer, |known| {
            ticket = known.ticket();
            if known.record_activity(now_ns, self.model.interval_ns()) {
                known.renew(&mut self.model);
            }
            Arrival::Fresh
        });
        if let (Some(Heard::TrustedAgain { .. }), Some(ticket)) = (heard, ticket) {
            self.suspects.recover(ticket);
        }
        heard.is_some()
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
        let now_ns = self.record_call(now);
        if self.monitor.status(peer).is_some() {
            return Ok(false);
        }
        let new = self.new_peer(now_ns)?;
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
        let Some(removed) = self.unwatch(peer) else {
            return false;
        };
        if let Some(ticket) = removed.ticket() {
            self.suspects.forget(ticket);
        }
        true
    }

    /// Returns the next change up to `now`, or `None` if there are no more. Call it until it
    /// returns `None`.
    ///
    /// A peer whose heartbeat you pass in after its deadline, but before the poll, is not reported.
    pub fn poll(&mut self, now: Duration) -> Option<PeerEvent<K>> {
        self.record_call(now);
        self.pauses.expect_polls();
        if let Some(peer) = self.suspects.pop_recovered() {
            return Some(PeerEvent::Recovered { peer });
        }
        if self.next_removal().is_some_and(|due| due <= now) {
            let peer = self.suspects.pop_oldest()?;
            self.unwatch::<K>(&peer);
            return Some(PeerEvent::Removed { peer });
        }
        let Suspicion { peer, since } = self.next_suspicion(self.pauses.running(now))?;
        let since = self.pauses.real(since);
        let ticket = self.suspects.add(peer.clone(), since, self.pauses.latest());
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
        let deadline = self.monitor.next_deadline().map(|running| self.pauses.real(running));
        [deadline, self.next_removal()].into_iter().flatten().fold(tick, Duration::min)
    }

    /// When the level of `peer` reaches the threshold unless a heartbeat arrives first, or `None`
    /// if the peer is not in the set. An outage can [postpone](Self::disconnects_suspects) it.
    pub fn deadline<Q>(&self, peer: &Q) -> Option<Duration>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let peer = self.monitor.detector(peer)?;
        let deadline_ns = peer.heard_ns().checked_add(peer.timeout_ns(&self.model));
        Some(self.pauses.real(deadline_ns.map_or(Duration::MAX, from_ns)))
    }

    /// The suspicion level of `peer` at `now`, or `None` if the peer is not in the set.
    /// [`PhiDetector::phi`](crate::PhiDetector::phi) describes the level. It never falls during a
    /// silence, and reaches the threshold exactly at the [`deadline`](Self::deadline).
    ///
    /// This call does not recognise a pause that has just ended, so [`poll`](Self::poll) first.
    #[doc(alias = "level")]
    pub fn phi<Q>(&self, peer: &Q, now: Duration) -> Option<f64>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let peer = self.monitor.detector(peer)?;
        Some(peer.level(&self.model, to_ns(self.pauses.running(now))))
    }

    /// Whether `peer` has been reported as suspected and has sent no heartbeat since, or `None` if
    /// the peer is not in the set.
    pub fn status<Q>(&self, peer: &Q) -> Option<Status>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        Some(self.reported(self.monitor.status(peer)?, self.monitor.detector(peer)?))
    }

    /// All peers in the order of their keys, each with its [`status`](Self::status).
    pub fn iter(&self) -> impl Iterator<Item = (&K, Status)> {
        self.monitor.iter().map(|(key, status, peer)| (key, self.reported(status, peer)))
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

    /// When the set last saw an outage, in which most peers had missed a heartbeat together.
    pub fn last_outage(&self) -> Option<Duration> {
        let seen_ns = self.model.outages().seen_ns();
        (seen_ns > 0).then(|| self.pauses.real(from_ns(seen_ns)))
    }

    /// The next peer whose deadline has passed, and whose silence no outage excuses.
    fn next_suspicion(&mut self, running: Duration) -> Option<Suspicion<K>> {
        loop {
            let suspicion = self.monitor.poll(running)?;
            let heard = self.monitor.arrive(&suspicion.peer, |peer| {
                if peer.extend_timeout(&self.model) {
                    return Arrival::Fresh;
                }
                peer.give_up(&mut self.model);
                Arrival::Stale
            });
            if heard == Some(Heard::Stale) {
                return Some(suspicion);
            }
        }
    }

    fn unwatch<Q>(&mut self, peer: &Q) -> Option<Peer>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let mut removed = self.monitor.unwatch(peer)?;
        let now_ns = to_ns(self.pauses.running(self.pauses.latest()));
        if let Some(overdue_ns) = now_ns.checked_sub(removed.deadline_ns()) {
            self.model.record_suspect(overdue_ns <= removed.longest_timeout_ns(&self.model));
        }
        removed.give_up(&mut self.model);
        Some(removed)
    }

    /// Records a call at `now`, and returns the running time in nanoseconds. A message with an
    /// older time than an earlier call has waited in a queue, and counts as arriving with that
    /// call.
    #[inline]
    fn record_call(&mut self, now: Duration) -> u64 {
        let ends_rare_pause = self.pauses.record_call(now);
        if ends_rare_pause {
            self.model.record_disturbance();
        }
        let now_ns = to_ns(self.pauses.running(self.pauses.latest()));
        self.model.advance(now_ns);
        now_ns
    }

    /// The monitor's `status` of `peer`, with the time that was reported in place of a running
    /// time.
    fn reported(&self, status: Status, peer: &Peer) -> Status {
        match (status, peer.ticket().and_then(|ticket| self.suspects.since(ticket))) {
            (Status::Suspected { .. }, Some(since)) => Status::Suspected { since },
            _ => status,
        }
    }

    fn new_peer(&mut self, now_ns: u64) -> Result<Peer, TooManyPeers> {
        if self.len() >= self.peers_max {
            return Err(TooManyPeers { peers_max: self.peers_max });
        }
        Ok(Peer::new(&mut self.model, now_ns))
    }

    fn next_removal(&self) -> Option<Duration> {
        self.suspects.oldest()?.checked_add(self.remove_after)
    }
}
