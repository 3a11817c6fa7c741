//! The detectors of links on which an incarnation has ended, at either end.
//!
//! A bad link gets its member evicted. If the next detector started from the statistics of the good
//! links, one mistake would cause the next. So the member's first heartbeat from the same address
//! continues the former detector.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::Duration;

use super::detector::Detector;
use super::peer::Peer;
use super::silence_probes::missed_at;
use crate::core::context::is_same_addr;
use crate::core::types::identity::{BootId, Key};

/// Oldest first, and at most one for each member.
#[derive(Debug, Clone, Default)]
pub(super) struct FormerLinks(VecDeque<Link>);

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
    pub(super) fn keep(&mut self, peer: &Peer, now: Duration) {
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
        if self.0.len() >= Self::MAX {
            self.0.pop_front();
        }
        let addr = peer.candidates.source();
        self.0.push_back(Link { key: peer.key, addr, process: peer.process, detector });
    }

    pub(super) fn remove(&mut self, key: Key) {
        self.0.retain(|link| link.key != key);
    }

    /// Takes out the detector for a peer whose first heartbeat has come `from` this address.
    pub(super) fn take(&mut self, peer: &Peer, from: SocketAddr) -> Option<Detector> {
        let at = self.0.iter().position(|link| link.key == peer.key)?;
        let mut link = self.0.remove(at)?;
        if link.process == peer.process {
            link.detector.keep_outage_private();
        } else {
            // The process was really down.
            link.detector.discard_silence();
        }
        is_same_addr(link.addr, from).then_some(link.detector)
    }

    /// This node could not have heard anything, so it cannot tell how long the outages were.
    pub(super) fn handle_local_pause(&mut self) {
        for link in &mut self.0 {
            link.detector.discard_silence();
        }
    }
}
