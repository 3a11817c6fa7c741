//! The detectors of links on which an incarnation has ended, at either end.
//!
//! A bad link gets its member evicted. If the next detector started from the statistics of the good
//! links, one mistake would cause the next. So the member's first heartbeat from the same address
//! continues the former detector.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::Duration;

use crate::core::context::is_same_addr;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::heartbeats::peer::detector::Detector;
use crate::core::failure_detection::heartbeats::probes::schedule::missed_at;
use crate::core::types::identity::{BootId, Key};

/// Two outages of this node within this time show that its own link is bad.
const RECURS_WITHIN: Duration = Duration::from_hours(1);

#[derive(Debug, Clone, Default)]
pub(crate) struct FormerLinks {
    /// Oldest first, and at most one for each member.
    links: VecDeque<Link>,
    /// When this node's previous incarnation ended.
    own_end: Option<Duration>,
}

#[derive(Debug, Clone)]
struct Link {
    key: Key,
    /// Where the member was last heard, and its process then.
    addr: SocketAddr,
    process: BootId,
    detector: Detector,
}

impl FormerLinks {
    /// Enough for all neighbours of a node that rejoins. Each takes a few kilobytes.
    const MAX: usize = 64;

    /// Keeps the detector of a neighbour that this node stops observing.
    pub(crate) fn keep(&mut self, peer: &Peer, now: Duration) {
        if !peer.neighbour || !peer.is_heard() {
            return;
        }
        // A silence that was announced, or that the eviction causes, says nothing about the link.
        let is_outage = now >= missed_at(peer, peer.silence.detector.interval())
            && peer.silence.paused_until().is_none();
        let mut detector = peer.silence.detector.clone();
        if !is_outage {
            detector.discard_silence();
        }
        self.remove(peer.key);
        if self.links.len() >= Self::MAX {
            self.links.pop_front();
        }
        let addr = peer.candidates.source();
        self.links.push_back(Link { key: peer.key, addr, process: peer.process, detector });
    }

    pub(crate) fn remove(&mut self, key: Key) {
        self.links.retain(|link| link.key != key);
    }

    /// Takes out the detector for a peer whose first heartbeat has come `from` this address.
    pub(crate) fn take(&mut self, peer: &Peer, from: SocketAddr) -> Option<Detector> {
        let at = self.links.iter().position(|link| link.key == peer.key)?;
        let mut link = self.links.remove(at)?;
        if link.process == peer.process {
            link.detector.keep_outage_private();
        } else {
            // The process was really down.
            link.detector.discard_silence();
        }
        is_same_addr(link.addr, from).then_some(link.detector)
    }

    /// Notes the end of this node's own incarnation. Its outage has hit all links, and is learnt
    /// only if it recurs. Otherwise one outage on each host would be two on each link.
    pub(crate) fn note_own_end(&mut self, ended: Duration) {
        if self.own_end.is_none_or(|before| ended > before + RECURS_WITHIN) {
            self.discard_silences();
        }
        self.own_end = Some(ended);
    }

    /// This node could not have heard anything, so it cannot tell how long the outages were.
    pub(crate) fn handle_local_pause(&mut self) {
        self.discard_silences();
    }

    fn discard_silences(&mut self) {
        for link in &mut self.links {
            link.detector.discard_silence();
        }
    }
}

#[cfg(test)]
impl FormerLinks {
    pub(crate) fn keys(&self) -> Vec<Key> {
        self.links.iter().map(|link| link.key).collect()
    }
}
