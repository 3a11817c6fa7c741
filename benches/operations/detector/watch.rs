//! A monitor with many peers, which gets heartbeats from all of them in turn.

use crate::sequences::INTERVAL;
use crate::subject::valid;
use phi_detector::{Config, Monitor, PhiDetector};
use std::time::Duration;

/// The number of peers, as many as one process might watch.
pub(crate) const PEERS: u32 = 10_000;

/// The level at which a peer is suspected.
const THRESHOLD: f64 = 5.0;

/// The step from one peer to the next. It is coprime to their number, so that all are visited, in
/// an order that caches and prefetchers cannot predict.
const STRIDE: u32 = 7_919;

pub(crate) struct Watch {
    pub(crate) monitor: Monitor<u32, PhiDetector>,
    peer: u32,
    /// The number of heartbeats so far, which determines the current sequence number.
    beats: u64,
    pub(crate) now: Duration,
}

impl Watch {
    /// Creates a monitor that has heard each peer a hundred times.
    pub(crate) fn warmed() -> Self {
        let mut monitor = valid(Monitor::new(THRESHOLD));
        let detector = valid(PhiDetector::new(Config::unbounded(INTERVAL)));
        for peer in 0..PEERS {
            monitor.watch(peer, detector.clone());
        }
        let mut watch = Self { monitor, peer: 0, beats: 0, now: Duration::ZERO };
        for _ in 0..100 * PEERS {
            watch.heartbeat_and_drain();
        }
        watch
    }

    /// Passes in the next peer's heartbeat. Each peer sends every 100 ms, give or take 5 ms.
    #[inline]
    pub(crate) fn heartbeat(&mut self) {
        self.peer = (self.peer + STRIDE) % PEERS;
        self.beats += 1;
        let round = self.beats / u64::from(PEERS) + 1;
        // Delay each heartbeat by a pseudo-random multiple of 10 µs. The monitor's time never goes
        // back.
        let jitter = INTERVAL / PEERS * (u32::wrapping_mul(self.beats as u32, 2_654_435_761) >> 23);
        let now = INTERVAL / PEERS * (self.beats as u32) + jitter;
        self.now = self.now.max(now);
        self.monitor.heartbeat(&self.peer, round, now);
    }

    /// Does what a program's main loop does: a heartbeat, then everything that is due, then the
    /// time until the next deadline.
    #[inline]
    pub(crate) fn heartbeat_and_drain(&mut self) {
        self.heartbeat();
        while self.monitor.poll(self.now).is_some() {}
        std::hint::black_box(self.monitor.next_deadline());
    }
}
