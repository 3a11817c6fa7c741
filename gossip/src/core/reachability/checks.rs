//! Reachability checks: a few rounds of direct and indirect probes to one member.
//!
//! A node marks a member as unreachable, or as reachable again, when a check of its own says so.
//! What other nodes report only starts a check. So a node with a broken network, or the far side of
//! a partition that has just healed, cannot take a running member out of service.

use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddr;
use std::time::Duration;

use super::Surroundings;
use crate::core::context::{Context, Route, is_same_addr};
use crate::core::detection::peer::Peer;
use crate::core::membership::unreachable::Mark;
use crate::core::probing::Prober;
use crate::core::types::identity::{InstanceId, Key};
use crate::wire::Tag;

/// The most checks under way. Each sends a probe in every interval, and the replies must fit in the
/// socket's buffer. A report that finds no room is repeated by anti-entropy.
pub(super) const CHECKS_MAX: usize = 128;
/// After a member has answered, it is not checked again for this long. Copies of the report that
/// started the check may keep arriving meanwhile.
const COOLDOWN_INTERVALS: u32 = 10;

#[derive(Debug, Clone, Default)]
pub(super) struct Checks {
    open: BTreeMap<Key, Check>,
    /// Members that have answered lately, and when their cooldown ends.
    answered: BTreeMap<Key, Duration>,
    /// Members that have answered through a relay, with that relay, oldest first. It may be the
    /// only one that reaches them.
    relays: VecDeque<(Key, Route)>,
}

/// Whom to probe, and why.
#[derive(Debug, Clone, Copy)]
pub(super) struct Target {
    pub(super) key: Key,
    pub(super) instance: InstanceId,
    pub(super) addr: SocketAddr,
    pub(super) cause: Cause,
}

impl Target {
    /// A member that is unreachable or forgotten.
    pub(super) fn of(mark: &Mark, cause: Cause) -> Self {
        Self { key: mark.key, instance: mark.instance, addr: mark.addr, cause }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    /// This node misses the member's heartbeats, or no observer may be left to miss them.
    Silent,
    /// Another node has found the member unreachable.
    ReportedUnreachable,
    /// The same, and an operator has asked to forget the member.
    ReportedForgotten,
    /// The member is unreachable or forgotten here, but this node, which may be the member itself,
    /// suggests that it runs.
    Rumoured(InstanceId),
    /// The member is unreachable or forgotten here, and it is its turn to be probed.
    Retry,
    /// This node has just learnt of the member. Only a refusal of a probe has any effect.
    New,
}

#[derive(Debug, Clone)]
struct Check {
    target: Target,
    nonce: Tag,
    rounds: u32,
    /// When the last round was sent.
    sent: Duration,
}

impl Check {
    /// `probes_needed` is the number of rounds that the present loss calls for.
    fn has_sent_all(&self, probes_needed: u32) -> bool {
        // One round is sent in each interval. In five, an observer asks all its other neighbours to
        // relay. A second opinion needs fewer rounds than a first one, and a retry is repeated
        // anyway.
        let rounds = match self.target.cause {
            Cause::Silent => probes_needed.max(5),
            Cause::ReportedUnreachable | Cause::ReportedForgotten | Cause::Rumoured(_) => {
                probes_needed.max(3)
            }
            Cause::Retry => 1,
            // A killed process may still have had its socket at the first probe.
            Cause::New => 2,
        };
        self.rounds >= rounds
    }
}

impl Checks {
    /// Starts a check and sends its first probe, unless the member is being checked or has answered
    /// lately, or there is no room.
    pub(super) fn start(&mut self, env: &mut Surroundings<'_>, target: Target) {
        if let Some(open) = self.open.get_mut(&target.key) {
            // Any cause outranks these two, and an operator's request outranks any other.
            if matches!(open.target.cause, Cause::Retry | Cause::New)
                || target.cause == Cause::ReportedForgotten
            {
                open.target = target;
            }
        } else if self.open.len() < CHECKS_MAX && !self.answered.contains_key(&target.key) {
            let nonce = Prober::random_nonce(env.cx);
            self.open.insert(target.key, Check { target, nonce, rounds: 0, sent: env.cx.now.boot });
            self.send_round(env, target.key);
        }
    }

    /// Sends the next round of each check, and returns the targets that have answered none.
    pub(super) fn advance(&mut self, env: &mut Surroundings<'_>) -> Vec<Target> {
        let (now, interval, detection) =
            (env.cx.now.boot, env.cx.config.interval, env.known.detection);
        self.answered.retain(|_, until| now < *until);
        // After a local pause, replies may still wait in the socket.
        if self.open.is_empty() || now < detection.local_health.quiet_until() {
            return Vec::new();
        }
        // An indirect probe takes two round trips.
        let rtt = detection.trusted().filter_map(|peer| peer.acks.rtt()).max().unwrap_or_default();
        let timeout = (interval / 2).max(2 * rtt).min(env.cx.config.silence_max);

        let probes_needed = detection.probes_needed();
        let (mut failed, mut due) = (Vec::new(), Vec::new());
        for (&key, check) in &self.open {
            if check.has_sent_all(probes_needed) {
                if now >= check.sent + timeout {
                    failed.push(check.target);
                }
            } else if now >= check.sent + interval / 2 {
                due.push(key);
            }
        }
        for target in &failed {
            self.open.remove(&target.key);
        }
        for key in due {
            self.send_round(env, key);
        }
        failed
    }

    /// Sends a direct probe and, from the second round on, indirect ones.
    fn send_round(&mut self, env: &mut Surroundings<'_>, key: Key) {
        let Some(check) = self.open.get_mut(&key) else { return };
        check.rounds += 1;
        check.sent = env.cx.now.boot;
        let Check { target, nonce, rounds, .. } = *check;
        Prober::probe(env.cx, (target.addr, target.instance.tag()), nonce);

        let detection = env.known.detection;
        let neighbour = detection.neighbour(key);
        if rounds == 1 || neighbour.is_some_and(Peer::is_reported_twice) {
            return;
        }
        // An observer's check is the first opinion, and asks every peer in the course of its
        // rounds. Other nodes ask one in each.
        let mut count = env.cx.config.indirect_probes;
        if neighbour.is_none() {
            count = count.min(1);
        }
        // The node that has heard the member, or the relay that reached it last time, is asked
        // first.
        let promising = match target.cause {
            Cause::Rumoured(source) if source != target.instance => detection.route(source),
            _ => self.relays.iter().find(|(member, _)| *member == key).map(|(_, relay)| *relay),
        };
        let mut others: Vec<Route> = detection
            .peers()
            .iter()
            .filter(|peer| peer.is_trusted() && peer.key != key)
            .map(Peer::route)
            .collect();
        // The nonce picks the first of the others at random, and each round goes on where the last
        // one stopped.
        let first = (nonce.0 as usize).wrapping_add(rounds as usize * count) % others.len().max(1);
        others.rotate_left(first);
        for relay in promising.into_iter().chain(others).take(count) {
            env.prober.probe_through(env.cx, relay, key, nonce, detection.peers().len());
        }
    }

    /// Remembers the relay through which a member has answered, for its next check.
    pub(super) fn note_relay(&mut self, key: Key, relay: Route) {
        self.relays.retain(|(member, _)| *member != key);
        if self.relays.len() >= CHECKS_MAX {
            self.relays.pop_front();
        }
        self.relays.push_back((key, relay));
    }

    /// The target of the check whose probes carry this nonce.
    pub(super) fn target_of(&self, nonce: Tag) -> Option<Target> {
        Some(self.open.values().find(|check| check.nonce == nonce)?.target)
    }

    /// The target at this address, if a datagram that was `sent` then may be its latest probe.
    pub(super) fn target_at(&self, addr: SocketAddr, sent: Duration) -> Option<Target> {
        let check = self.open.values().find(|check| is_same_addr(check.target.addr, addr))?;
        (sent >= check.sent).then_some(check.target)
    }

    /// Whether a member has left two rounds unanswered.
    pub(super) fn is_failing(&self, key: Key) -> bool {
        self.open.get(&key).is_some_and(|check| check.rounds > 2)
    }

    /// Ends the check of a member that has answered, or whose heartbeat has arrived.
    pub(super) fn pass(&mut self, cx: &Context, key: Key) {
        let check = self.open.remove(&key);
        if check.is_some_and(|check| check.target.cause != Cause::New) {
            self.answered.insert(key, cx.now.boot + COOLDOWN_INTERVALS * cx.config.interval);
        }
    }

    pub(super) fn start_over(&mut self) {
        for check in self.open.values_mut() {
            check.rounds = 0;
        }
    }

    /// Drops the check and the cooldown of a member whose state has changed.
    pub(super) fn cancel(&mut self, key: Key) {
        self.open.remove(&key);
        self.answered.remove(&key);
    }
}
