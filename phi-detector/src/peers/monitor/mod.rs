//! Watches many peers, with one threshold and one deadline to sleep until.
//!
//! The input is heartbeats, and the output is suspicions. Each peer's detector computes its
//! deadline. The monitor only finds the earliest deadline (`peers`), and reports each change once.
//! It reads no clock and does no I/O.

mod peers;

use crate::error::ConfigError;
use crate::{AccrualDetector, Arrival, PhiDetector};
use alloc::collections::BTreeMap;
use core::borrow::Borrow;
use core::time::Duration;
use peers::Peers;

/// Watches many peers, each with its own detector. It reports which peer has become suspect, and
/// when to poll next.
///
/// A server with many similar clients should use a [`PeerSet`](crate::PeerSet), which detects
/// crashes sooner and needs less code. Use a monitor if the peers need different settings or kinds
/// of detectors. Your program then has three things to do besides passing on heartbeats:
///
/// - When a peer has restarted, [replace its detector](Self::watch). Its sequence numbers begin
///   again, so its heartbeats would be ignored as stale.
/// - After a pause of your own process, call [`PhiDetector::stalled`] for
///   [all peers](Self::adjust_all). Otherwise they are all suspected.
/// - [Remove](Self::unwatch) the peers that you have given up, or the monitor grows for ever.
///
/// # Suspicions
///
/// A peer is *trusted* until its suspicion level reaches the threshold, and *suspected* from then
/// until its next fresh heartbeat. There is no second, lower threshold at which the suspicion ends.
/// [`poll`](Self::poll) reports each suspicion once, and the [`heartbeat`](Self::heartbeat) that
/// ends the suspicion reports that too.
///
/// A peer that has never sent a heartbeat stays trusted. To give it a timeout, call
/// [`PhiDetector::start_watching`] through [`adjust`](Self::adjust). Pass heartbeats without
/// numbers to [`PhiDetector::heartbeat_unnumbered`] through [`arrive`](Self::arrive).
///
/// **Poll until `None`:** after time has passed, call `poll` until it returns `None`, then sleep
/// until [`next_deadline`](Self::next_deadline). A heartbeat that you pass in before polling can
/// cancel a suspicion that was already due. To have that suspicion reported, also poll before each
/// heartbeat.
///
/// # Cost
///
/// With n peers, a heartbeat costs a look-up in a `BTreeMap`, one update of that peer's detector
/// and one evaluation of its level. A heartbeat nearly always moves the deadline later, so the
/// monitor computes the new deadline lazily, when the old one is reached. For each heartbeat since
/// the last call, `poll` and `next_deadline` therefore compute at most one deadline, and take O(log
/// n).
///
/// Each watched peer, suspected or not, takes one entry in each of four tables. The monitor
/// allocates this memory when the peer is first watched, and frees it once most peers have been
/// removed. Heartbeats and polls never allocate.
///
/// Keys are ordered rather than hashed, because `alloc` has no hash map, peers cannot force a worst
/// case on a tree by their choice of names, and iteration has the same order in every run. Keys are
/// cloned once per peer and once per suspicion.
///
/// Detectors are stored inline, so a large one ([`Normal`](crate::Normal) with a large window) is
/// moved when the table grows.
#[derive(Debug, Clone)]
pub struct Monitor<K, D = PhiDetector> {
    threshold: f64,
    index: BTreeMap<K, usize>,
    peers: Peers<K, D>,
}

impl<K: Ord + Clone, D: AccrualDetector> Monitor<K, D> {
    /// Creates an empty monitor that suspects a peer when its level reaches `threshold`: 0.01 to
    /// 1,000,000.
    ///
    /// This range covers every kind of detector. For a [`PhiDetector`], 4 or 5 is usual
    /// ([`PhiDetector::deadline`]).
    ///
    /// # Errors
    ///
    /// [`ConfigError::Number`] if `threshold` is out of its range or NaN.
    ///
    /// ```
    /// use phi_detector::Monitor;
    ///
    /// assert!(Monitor::<String>::new(4.0).is_ok());
    /// assert!(Monitor::<String>::new(0.0).is_err());
    /// ```
    pub fn new(threshold: f64) -> Result<Self, ConfigError> {
        ConfigError::check_threshold(threshold)?;
        Ok(Self { threshold, index: BTreeMap::new(), peers: Peers::new() })
    }

    /// Watches `peer` with `detector`, which may already have received heartbeats. A new peer
    /// starts as trusted.
    ///
    /// If the peer was already watched, `detector` replaces its old detector, which is returned. Do
    /// this when a peer has restarted and numbers its heartbeats from the beginning, and use
    /// [`PhiDetector::restore`] to keep what was learnt. If the peer is suspected and `detector`
    /// has no heartbeat yet, it stays suspected until its next heartbeat, which reports the
    /// recovery. A detector that has [started watching](PhiDetector::start_watching) counts as
    /// having one, so to keep the suspicion, start it afterwards through [`adjust`](Self::adjust).
    ///
    /// ```
    /// # use core::time::Duration;
    /// # use phi_detector::{Exponential, ExponentialConfig, Heard, Monitor};
    /// let fresh = || Exponential::new(ExponentialConfig::new(Duration::from_secs(1)));
    /// let mut monitor = Monitor::new(8.0)?;
    /// assert!(monitor.watch("ada", fresh()?).is_none());
    /// monitor.heartbeat("ada", 1000, Duration::from_secs(1));
    ///
    /// assert!(monitor.watch("ada", fresh()?).is_some());
    /// assert_eq!(monitor.heartbeat("ada", 1, Duration::from_secs(2)), Some(Heard::Fresh));
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    pub fn watch(&mut self, peer: K, detector: D) -> Option<D> {
        let due = detector.deadline(self.threshold);
        let suspected_since =
            self.index.get(&peer).and_then(|&slot| self.peers.get(slot)?.suspected_since);
        let old = self.unwatch(&peer);
        let slot = self.peers.push(peer.clone(), detector, due);
        if let Some(since) = suspected_since.filter(|_| due == Duration::MAX) {
            self.peers.suspect(slot, since);
        }
        self.index.insert(peer, slot);
        old
    }

    /// Stops watching `peer` and returns its detector, or `None` if it was not watched.
    ///
    /// ```
    /// # use core::time::Duration;
    /// # use phi_detector::{Exponential, ExponentialConfig, Monitor};
    /// let mut monitor = Monitor::new(8.0)?;
    /// monitor.watch("ada", Exponential::new(ExponentialConfig::new(Duration::from_secs(1)))?);
    /// assert!(monitor.unwatch("ada").is_some());
    /// assert!(monitor.unwatch("ada").is_none());
    /// assert!(monitor.is_empty());
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    pub fn unwatch<Q>(&mut self, peer: &Q) -> Option<D>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let slot = self.index.remove(peer)?;
        let detector = self.peers.remove(slot);
        // The last peer of the table was moved into the gap, unless it was itself the one removed.
        let moved = self.peers.get(slot);
        if let Some(moved_slot) = moved.and_then(|moved| self.index.get_mut(moved.key.borrow())) {
            *moved_slot = slot;
        }
        Some(detector)
    }

    /// Records that the heartbeat `seq` of `peer` arrived at `now`, as
    /// [`AccrualDetector::heartbeat`] does. Returns `None` if the peer is not watched.
    pub fn heartbeat<Q>(&mut self, peer: &Q, seq: u64, now: Duration) -> Option<Heard>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        self.arrive(peer, |detector| detector.heartbeat(seq, now))
    }

    /// Records a heartbeat through a detector method other than [`AccrualDetector::heartbeat`].
    /// Returns `None` if `peer` is not watched.
    ///
    /// ```
    /// # use core::time::Duration;
    /// # use phi_detector::{Config, Heard, Monitor, PhiDetector};
    /// let second = Duration::from_secs(1);
    /// let mut monitor = Monitor::new(4.0)?;
    /// monitor.watch("ada", PhiDetector::new(Config::learning())?);
    /// let (sent, now) = (second, second * 7);
    /// let heard = monitor.arrive("ada", |detector| detector.heartbeat_sent(0, sent, now));
    /// assert_eq!(heard, Some(Heard::Fresh));
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    pub fn arrive<Q>(&mut self, peer: &Q, arrival: impl FnOnce(&mut D) -> Arrival) -> Option<Heard>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let slot = *self.index.get(peer)?;
        let peer = self.peers.get_mut(slot)?;
        if arrival(&mut peer.detector) == Arrival::Stale {
            return Some(Heard::Stale);
        }
        Some(match peer.suspected_since {
            None => {
                self.deadline_may_have_moved(slot);
                Heard::Fresh
            }
            Some(suspected_since) => {
                let due = peer.detector.deadline(self.threshold);
                self.peers.trust(slot, due);
                Heard::TrustedAgain { suspected_since }
            }
        })
    }

    /// Returns the next peer that has become suspect by `now`, or `None` if there are no more.
    ///
    /// Peers are returned in the order in which they became suspect, and in the order of their keys
    /// for equal times.
    pub fn poll(&mut self, now: Duration) -> Option<Suspicion<K>> {
        // A stale deadline is only ever too early. So if the earliest one is not due, none is.
        while let Some((slot, first)) = self.peers.first() {
            if first.due > now || first.due == Duration::MAX {
                break;
            }
            if first.exact {
                let suspicion = Suspicion { peer: first.key.clone(), since: first.due };
                self.peers.suspect(slot, suspicion.since);
                return Some(suspicion);
            }
            let due = first.detector.deadline(self.threshold);
            self.peers.reschedule(slot, due);
        }
        None
    }

    /// When the next peer becomes suspect unless a heartbeat arrives first, or `None` if no peer
    /// ever will.
    ///
    /// This time is in the past as long as there is something to [`poll`](Self::poll).
    pub fn next_deadline(&mut self) -> Option<Duration> {
        while let Some((slot, first)) = self.peers.first() {
            if first.exact {
                return (first.due < Duration::MAX).then_some(first.due);
            }
            let due = first.detector.deadline(self.threshold);
            self.peers.reschedule(slot, due);
        }
        None
    }

    /// Modifies the detector of `peer` without recording a heartbeat. Returns `None` if the peer is
    /// not watched.
    ///
    /// Use [`arrive`](Self::arrive) for heartbeats, because one that you record here does not end a
    /// suspicion.
    ///
    /// A trusted peer becomes suspect at the new deadline. A suspected peer stays suspected until
    /// its next fresh heartbeat.
    ///
    /// ```
    /// # use core::time::Duration;
    /// # use phi_detector::{Exponential, ExponentialConfig, Monitor};
    /// let detector =
    ///     |seconds| Exponential::new(ExponentialConfig::new(Duration::from_secs(seconds)));
    /// let mut monitor = Monitor::new(8.0)?;
    /// monitor.watch("ada", detector(1)?);
    /// let slower = detector(60)?;
    /// let old = monitor.adjust("ada", |detector| std::mem::replace(detector, slower));
    /// assert_eq!(old.map(|old| old.mean()), Some(Duration::from_secs(1)));
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    pub fn adjust<Q, R>(&mut self, peer: &Q, change: impl FnOnce(&mut D) -> R) -> Option<R>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        let slot = *self.index.get(peer)?;
        let result = change(&mut self.peers.get_mut(slot)?.detector);
        self.deadline_may_have_moved(slot);
        Some(result)
    }

    /// Changes the detectors of all peers, in the order of their keys, as [`adjust`](Self::adjust)
    /// does for one peer.
    ///
    /// Use this, for example, after a local pause of the observer. It takes one pass over the
    /// peers.
    pub fn adjust_all(&mut self, mut change: impl FnMut(&K, &mut D)) {
        for (key, &slot) in &self.index {
            if let Some(peer) = self.peers.get_mut(slot) {
                change(key, &mut peer.detector);
            }
        }
        for slot in 0..self.peers.len() {
            self.deadline_may_have_moved(slot);
        }
    }

    /// The detector of `peer`, or `None` if the peer is not watched.
    pub fn detector<Q>(&self, peer: &Q) -> Option<&D>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        self.peers.get(*self.index.get(peer)?).map(|peer| &peer.detector)
    }

    /// What the monitor last reported about `peer`, or `None` if the peer is not watched.
    pub fn status<Q>(&self, peer: &Q) -> Option<Status>
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        self.peers.get(*self.index.get(peer)?).map(|peer| Status::new(peer.suspected_since))
    }

    /// All peers in the order of their keys, each with what the monitor last reported about it and
    /// with its detector.
    ///
    /// ```
    /// # use core::time::Duration;
    /// # use phi_detector::{AccrualDetector, Exponential, ExponentialConfig, Monitor, Status};
    /// let mut monitor = Monitor::new(8.0)?;
    /// for peer in ["bob", "ada"] {
    ///     monitor.watch(peer, Exponential::new(ExponentialConfig::new(Duration::from_secs(1)))?);
    /// }
    /// monitor.heartbeat("bob", 1, Duration::from_secs(1));
    /// monitor.poll(Duration::from_mins(1));
    ///
    /// let suspected = monitor.iter().filter(|(_, status, _)| *status != Status::Trusted);
    /// assert!(suspected.map(|(peer, _, _)| *peer).eq(["bob"]));
    /// assert!(monitor.iter().map(|(peer, _, _)| *peer).eq(["ada", "bob"]));
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    pub fn iter(&self) -> impl Iterator<Item = (&K, Status, &D)> {
        self.index.iter().filter_map(|(key, &slot)| {
            self.peers
                .get(slot)
                .map(|peer| (key, Status::new(peer.suspected_since), &peer.detector))
        })
    }

    /// The suspicion level at which a peer becomes suspect.
    pub fn threshold(&self) -> f64 {
        self.threshold
    }

    /// The number of peers that are watched.
    pub fn len(&self) -> usize {
        self.peers.len()
    }

    /// Whether no peer is watched.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Ensures that a trusted peer's stored deadline is not too late after the detector in `slot`
    /// has changed.
    ///
    /// A deadline that is too early is harmless, since the exact one is computed when it is
    /// reached. But the detector's timeout may also have become shorter, for example because an
    /// outlier has left its window, and the stored deadline would then delay the suspicion. One
    /// evaluation of the level distinguishes the two cases.
    fn deadline_may_have_moved(&mut self, slot: usize) {
        let Some(peer) = self.peers.get_mut(slot) else {
            return;
        };
        if peer.suspected_since.is_some() {
            return;
        }
        if peer.detector.phi(peer.due) < self.threshold {
            peer.exact = false;
        } else {
            let due = peer.detector.deadline(self.threshold);
            self.peers.reschedule(slot, due);
        }
    }
}

/// A peer that has become suspect, as reported by [`Monitor::poll`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Suspicion<K> {
    /// The key with which the peer is watched.
    pub peer: K,
    /// The time at which the peer's level reached the threshold. It is in the past if the poll was
    /// late.
    pub since: Duration,
}

/// The effect of a heartbeat, as reported by [`Monitor::heartbeat`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Heard {
    /// The newest heartbeat of a trusted peer.
    Fresh,
    /// A duplicate, or a heartbeat that arrived after a newer one. The monitor ignored it.
    ///
    /// Every heartbeat is stale after the sender's counter has wrapped around or restarted, so that
    /// a live peer stays suspected. For a counter that wraps, use
    /// [`SeqExtender`](crate::SeqExtender). After a restart, use a new detector
    /// ([`PhiDetector::restore`]).
    Stale,
    /// The newest heartbeat of a peer that was suspected, and is now trusted again.
    TrustedAgain {
        /// The time at which the peer's level had reached the threshold.
        suspected_since: Duration,
    },
}

/// What the monitor last reported about a peer, as returned by [`Monitor::status`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    /// The peer is not currently suspected.
    Trusted,
    /// The suspicion was polled, and no fresh heartbeat has come since.
    Suspected {
        /// The time at which the peer's level reached the threshold.
        since: Duration,
    },
}

impl Status {
    fn new(suspected_since: Option<Duration>) -> Self {
        suspected_since.map_or(Self::Trusted, |since| Self::Suspected { since })
    }
}
