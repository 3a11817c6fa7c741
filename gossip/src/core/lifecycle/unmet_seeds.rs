//! Repeats the handshake with new seeds, until this node has met them.
//!
//! A handshake takes three datagrams in a row, and the rounds in `seeds` back off too fast to get
//! them through a lossy network. The rounds also slow down at the first answer, although the other
//! seeds may have gathered clusters of their own.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::Duration;

use super::seed_load::is_chosen;
use crate::core::context::{Context, is_same_addr};
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::membership::Membership;

/// The gap between two attempts is this part of the time since the first, and at least an interval.
/// That makes 28 attempts in 35 intervals, which all fail once in 3,000 times if half of all
/// datagrams are lost. A seed that is down gets about 75 in the first minute.
const GAP_DIVISOR: u32 = 16;
/// For how long a node that knows other members tries. It has made 34 attempts by then. Seeds that
/// are down are common, so with more, every start would cost more.
const MEMBER_TRIES_INTERVALS: u32 = 50;

#[derive(Debug, Clone, Default)]
pub(super) struct UnmetSeeds {
    /// The next one to get a request comes first.
    addrs: VecDeque<SocketAddr>,
    /// The first tick after the latest address was added.
    since: Option<Duration>,
    next: Duration,
}

impl UnmetSeeds {
    /// Follows a change of the seeds.
    pub(super) fn update(&mut self, before: &[SocketAddr], after: &[SocketAddr]) {
        self.addrs.retain(|addr| after.contains(addr));
        for addr in after {
            if !before.contains(addr) && !self.addrs.contains(addr) {
                self.addrs.push_back(*addr);
                self.since = None;
            }
        }
    }

    /// Stops the attempts with a seed that has answered, but will not admit this node.
    pub(super) fn give_up_on(&mut self, seed: SocketAddr) {
        self.addrs.retain(|addr| !is_same_addr(*addr, seed));
    }

    /// Once an interval: makes the next attempt, if one is due.
    pub(super) fn tick(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        detection: &Detection,
    ) {
        if self.addrs.is_empty() {
            return;
        }
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let Some(since) = self.since else {
            // The first attempt waits an interval, in which a handshake under way usually ends.
            // Nodes with the same list begin at different seeds.
            (self.since, self.next) = (Some(now), now);
            self.addrs.rotate_left(cx.rng.below(self.addrs.len()));
            return;
        };
        let waited = now.saturating_sub(since);
        let gap = waited / GAP_DIVISOR;
        let is_member = membership.members.len() > 1;
        if gap >= cx.config.seed_retry_max.max(MEMBER_TRIES_INTERVALS * interval / GAP_DIVISOR)
            || (is_member && waited >= MEMBER_TRIES_INTERVALS * interval)
        {
            self.addrs.clear();
            return;
        }
        if now < self.next || !is_chosen(cx, membership) {
            return;
        }
        // Counting from the due time keeps the ticks from rounding every gap up.
        self.next = self.next.max(now.saturating_sub(interval)) + gap;
        self.attempt(cx, membership, detection);
    }

    /// Sends one padded request at most, however many seeds there are.
    fn attempt(&mut self, cx: &mut Context, membership: &Membership, detection: &Detection) {
        let mut listed = Vec::new();
        for (key, slot) in membership.members.iter() {
            let addr = slot.record.addr;
            if !self.addrs.iter().any(|seed| is_same_addr(*seed, addr)) {
                continue;
            }
            match detection.neighbour(key) {
                // This node knows the seed, but the last datagram of the handshake may be lost.
                Some(peer) if !peer.is_heard() => {
                    let is_admitted = detection.peers().iter().any(|peer| peer.is_heard());
                    membership.repeat_answer(cx, addr, &slot.record.identity, is_admitted);
                    listed.push(addr);
                }
                _ => self.addrs.retain(|seed| !is_same_addr(*seed, addr)),
            }
        }
        let is_unknown = |seed: &SocketAddr| !listed.iter().any(|addr| is_same_addr(*addr, *seed));
        if let Some(at) = self.addrs.iter().position(is_unknown) {
            membership.request_join(cx, self.addrs[at]);
            self.addrs.rotate_left(at + 1);
        }
    }
}
