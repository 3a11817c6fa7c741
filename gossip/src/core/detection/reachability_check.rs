//! Reachability checks: a few rounds of direct and indirect probes to one member.
//!
//! A node marks a member as unreachable, or as reachable again, when a check of its own says so. What other nodes report only starts a
//! check. So a node with a broken network, or the far side of a partition that has just healed, cannot take a running member out of
//! service.

use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddr;
use std::time::Duration;

use super::Detection;
use super::peer::Peer;
use super::probe_budget::ProbeKind;
use crate::core::context::Context;
use crate::core::types::identity::{InstanceId, Key};
use crate::wire::{Head, Tag};

/// The most checks under way. A report that finds no room is repeated by anti-entropy.
pub(crate) const CHECKS_MAX: usize = 128;
/// After a member has answered, it is not checked again for this long.
const COOLDOWN_INTERVALS: u32 = 10;

#[derive(Debug, Clone, Default)]
pub(super) struct Checks {
    open: BTreeMap<Key, Check>,
    /// Members that have answered lately, and when their cooldown ends.
    answered: BTreeMap<Key, Duration>,
    /// Members that have answered through a relay, with that relay, oldest first. It may be the only one that reaches them.
    relays: VecDeque<(Key, Relay)>,
}

/// The address and tag of a node that is asked to probe.
type Relay = (SocketAddr, Tag);

/// Whom to probe, and why.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Target {
    pub(crate) key: Key,
    pub(crate) instance: InstanceId,
    pub(crate) addr: SocketAddr,
    pub(crate) cause: Cause,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cause {
    /// This node misses the member's heartbeats, or sweeps the member list after a mass failure.
    Silent,
    /// Another node has found the member unreachable.
    ReportedUnreachable,
    /// The same, and an operator has asked to forget the member.
    ReportedForgotten,
    /// The member is unreachable or forgotten here, but this node, which may be the member itself, suggests that it runs.
    Rumoured(InstanceId),
    /// The member is unreachable or forgotten here, and it is its turn to be probed.
    Retry,
}

impl Cause {
    /// How many rounds of probes are sent, one in each interval. A second opinion needs fewer than a first one.
    fn rounds(self) -> u32 {
        match self {
            Self::Silent => 5,
            Self::ReportedUnreachable | Self::ReportedForgotten | Self::Rumoured(_) => 3,
            Self::Retry => 1,
        }
    }
}

#[derive(Debug, Clone)]
struct Check {
    target: Target,
    nonce: Tag,
    rounds: u32,
    /// When the last round was sent.
    sent: Duration,
}

impl Detection {
    /// Starts a check and sends its first probe, unless the member is being checked or has answered lately, or there is no room.
    pub(crate) fn check(&mut self, cx: &mut Context, target: Target) {
        let checks = &mut self.checks;
        if let Some(open) = checks.open.get_mut(&target.key) {
            if open.target.cause == Cause::Retry || target.cause == Cause::ReportedForgotten {
                open.target = target;
            }
        } else if checks.open.len() < CHECKS_MAX && !checks.answered.contains_key(&target.key) {
            // Voters number their own probes from one.
            let nonce = Tag(cx.rng.word() as u32 | 1 << 31);
            checks.open.insert(target.key, Check { target, nonce, rounds: 0, sent: cx.now.boot });
            self.probe(cx, target.key);
        }
    }

    /// Sends one round: a direct probe and, from the second round on, indirect ones.
    fn probe(&mut self, cx: &mut Context, key: Key) {
        let Some(check) = self.checks.open.get_mut(&key) else { return };
        (check.rounds, check.sent) = (check.rounds + 1, cx.now.boot);
        let Check { target, nonce, rounds, .. } = *check;
        cx.counters.probes += 1;
        cx.send(target.addr, target.instance.tag(), &Head::Ping { nonce, origin: cx.key }, &[]);
        if rounds == 1 || self.neighbour(key).is_some_and(|peer| peer.agreed) {
            return;
        }
        // The observers' checks are the first opinion, and ask every peer in the course of their rounds.
        let is_observer = self.neighbour(key).is_some();
        let count = cx.config.indirect_probes.min(if is_observer { usize::MAX } else { 1 });
        let promising = match target.cause {
            Cause::Rumoured(source) if source != target.instance => self.address(source),
            _ => self.checks.relays.iter().find(|(member, _)| *member == key).map(|(_, relay)| *relay),
        };
        let others = self.peers.iter().filter(|peer| peer.listens() && peer.key != key);
        let others: Vec<Relay> = others.map(|peer| (peer.addr, peer.instance.tag())).collect();
        let first = (nonce.0 as usize).wrapping_add(rounds as usize * count) % others.len().max(1);
        let in_turn = others.iter().copied().cycle().skip(first).take(others.len());
        for (addr, tag) in promising.into_iter().chain(in_turn).take(count) {
            if self.budget.try_spend(ProbeKind::Indirect, self.peers.len()) {
                cx.send(addr, tag, &Head::Probe { nonce, target: key }, &[]);
            }
        }
    }

    /// Remembers the relay through which a member has answered, for its next check.
    pub(crate) fn note_relay(&mut self, key: Key, relay: Relay) {
        let relays = &mut self.checks.relays;
        relays.retain(|(member, _)| *member != key);
        if relays.len() >= CHECKS_MAX {
            relays.pop_front();
        }
        relays.push_back((key, relay));
    }

    /// Once an interval: sends the next round of each check, and returns the targets that have answered none.
    pub(crate) fn advance_checks(&mut self, cx: &mut Context) -> Vec<Target> {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        self.checks.answered.retain(|_, until| now < *until);
        if self.checks.open.is_empty() || now < self.local_health.quiet_until {
            return Vec::new();
        }
        // An indirect probe takes two round trips.
        let rtt = self.trusted().filter_map(|peer| peer.rtt).max().unwrap_or_default();
        let timeout = (interval / 2).max(2 * rtt).min(cx.config.silence_max);
        let is_done = |check: &Check| check.rounds >= check.target.cause.rounds();
        let failed =
            self.checks.open.extract_if(.., |_, check| is_done(check) && now >= check.sent + timeout);
        let failed = failed.map(|(_, check)| check.target).collect();
        let due =
            self.checks.open.iter().filter(|(_, check)| !is_done(check) && now >= check.sent + interval / 2);
        for key in due.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.probe(cx, key);
        }
        failed
    }

    /// The target of the check whose probes carry this nonce.
    pub(crate) fn checked_with(&self, nonce: Tag) -> Option<Target> {
        self.checks.open.values().find(|check| check.nonce == nonce).map(|check| check.target)
    }

    /// Ends the check of a member that has answered, or whose heartbeat has arrived.
    pub(crate) fn pass_check(&mut self, cx: &Context, key: Key) {
        if self.checks.open.remove(&key).is_some() {
            self.checks.answered.insert(key, cx.now.boot + COOLDOWN_INTERVALS * cx.config.interval);
        }
    }

    /// Notes that a member is back. If this node trusts no other, it was probably cut off itself. The probes that it has sent so far
    /// then say nothing about their targets, so the open checks start over.
    pub(crate) fn note_return(&mut self, key: Key) {
        if self.trusted().all(|peer| peer.key == key) {
            self.checks.open.values_mut().for_each(|check| check.rounds = 0);
        }
    }

    /// Drops the check and the cooldown of a member whose state has changed.
    pub(crate) fn cancel_check(&mut self, key: Key) {
        self.checks.open.remove(&key);
        self.checks.answered.remove(&key);
    }

    /// The neighbours that have sent neither a heartbeat nor an answer for `silence`, and are not trusted. Those count too whose suspicion
    /// level is above the threshold, and that are only trusted because there is no relay left to ask.
    pub(crate) fn silent_neighbours(&self, cx: &Context, silence: Duration) -> impl Iterator<Item = &Peer> {
        let (now, threshold) = (cx.now.boot, cx.config.threshold * self.local_health.threshold_factor());
        let is_doubtful = move |peer: &Peer| !peer.listens() || peer.detector.phi(now) >= threshold;
        let since = now.saturating_sub(silence);
        let quiet = self.peers.iter().filter(move |peer| peer.neighbour && peer.was_silent_at(since));
        quiet.filter(move |peer| peer.is_silent(now, silence) && is_doubtful(peer))
    }

    /// Whether two thirds of the neighbours are reported by two observers, or have left two rounds of probes unanswered.
    pub(crate) fn sees_mass_failure(&self) -> bool {
        let neighbours = || self.peers.iter().filter(|peer| peer.neighbour);
        let lost = |peer: &&Peer| {
            peer.agreed || self.checks.open.get(&peer.key).is_some_and(|check| check.rounds > 2)
        };
        3 * neighbours().filter(lost).count() >= 2 * neighbours().count().max(1)
    }
}
