//! Finds out which members are unreachable, and which of them are back, without help from the
//! voters.
//!
//! ```text
//!              no answer to a check               forget_after, without voters
//! reachable ───────────────────────► unreachable ─────────────────────────────► forgotten
//!     ▲          answers or is heard      │                   answers, and rejoins   │
//!     └───────────────────────────────────┴──────────────────────────────────────────┘
//! ```
//!
//! [`ReachabilityTracker`] decides whom to check, and concludes from the answers. It reads the rest
//! of the node, and returns each [`Failure`] and [`Change`] for the node to apply. Each node keeps
//! these states for itself. `docs/design/membership-failures.md` has the reasons.
//!
//! | file | job |
//! | --- | --- |
//! | `checks` | the rounds of probes to one member |
//! | `suspects` | which reachable members to check |
//! | `retries` | which unreachable member to try again |
//! | `hearsay` | what other nodes say about reachability, and what this node tells them |

mod checks;
mod hearsay;
mod retries;
mod suspects;

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::time::Duration;

use self::checks::{Cause, Checks, Target};
pub(crate) use self::suspects::CHECK_AFTER_INTERVALS;
use crate::core::context::Context;
use crate::core::detection::Detection;
use crate::core::probing::{Prober, Reply};
use crate::core::status::knowledge::Knowledge;
use crate::core::types::identity::Key;

/// Without a majority, a member that two observers have reported is unreachable if no node refutes
/// that for this long. It is the time that a check would take.
const UNREFUTED_INTERVALS: u32 = 6;

/// Without a majority, a neighbour whose process has ended is unreachable after this long. A check
/// takes eight intervals, and if those are long, nodes that join meanwhile keep passing the member
/// on. With less, the suspicions would be void before they have reached all pools.
const ENDED_UNREACHABLE_AFTER: Duration = Duration::from_millis(800);

#[derive(Debug, Clone, Default)]
pub(crate) struct ReachabilityTracker {
    checks: Checks,
    /// Reachable members that were suspected, and have not been heard since. This node is unsure of
    /// them, so they take no work even if their accusers have gone.
    unsure: BTreeSet<Key>,
    /// Where the checks of members that this node does not observe go on.
    unobserved_from: Option<Key>,
    last_retry: Duration,
    new_members_probed: u32,
}

/// What the tracker uses of the node.
pub(crate) struct Surroundings<'a> {
    pub(crate) cx: &'a mut Context,
    pub(crate) prober: &'a mut Prober,
    pub(crate) known: Knowledge<'a>,
}

/// A member that this node has found to be unreachable.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Failure {
    pub(crate) key: Key,
    /// Whether an operator has asked to forget it.
    pub(crate) forget: bool,
}

/// What a reply or a report means for a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Change {
    /// It is unreachable, on the word of other nodes.
    Unreachable(Key),
    /// It is unreachable already, and an operator has asked to forget it.
    Forget(Key),
    /// It has answered at this address.
    Reachable(Key, SocketAddr),
    /// It was forgotten, or another process runs at its address, which may be its next incarnation.
    /// It needs a join request. If only a relay reaches it, anti-entropy has to bring its record
    /// back, so its tombstone must go.
    Rejoin { key: Key, addr: SocketAddr, lift_tombstone: bool },
}

impl ReachabilityTracker {
    /// Once an interval: sends the next round of each check, and returns those that have failed.
    pub(crate) fn advance_checks(&mut self, env: &mut Surroundings<'_>) -> Vec<Failure> {
        let mut failures = Vec::new();
        for Target { key, instance, cause, .. } in self.checks.advance(env) {
            // A member that was unreachable before simply stays so, and two probes prove nothing.
            let counts = !matches!(cause, Cause::Rumoured(_) | Cause::Retry | Cause::New);
            if counts && env.known.members().by_instance(instance) == Some(key) {
                failures.push(Failure { key, forget: cause == Cause::ReportedForgotten });
            }
        }
        failures
    }

    /// The members that are unreachable by their reports. Their observers would have heard a live
    /// one, so this node sends no probe.
    pub(crate) fn unrefuted(cx: &Context, known: Knowledge<'_>) -> Vec<Failure> {
        let mut failures = Vec::new();
        if !known.members().reports().is_empty() && !known.has_majority() {
            for (key, entry) in
                known.members().reported_for(UNREFUTED_INTERVALS * cx.config.interval, cx.now.boot)
            {
                if entry.is_reported_twice() {
                    failures.push(Failure { key, forget: false });
                }
            }
        }
        failures
    }

    /// The neighbours whose processes have ended, by an exit notice or by refusals that no relay
    /// and no heartbeat has contradicted.
    pub(crate) fn ended(cx: &Context, known: Knowledge<'_>) -> Vec<Failure> {
        let mut failures = Vec::new();
        for peer in known.detection.peers().neighbours() {
            if let Some(since) = peer.judgement.has_reason_since()
                && cx.now.boot >= since + ENDED_UNREACHABLE_AFTER
                && !known.has_majority()
            {
                failures.push(Failure { key: peer.key, forget: false });
            }
        }
        failures
    }

    /// Handles the refusal of a datagram that was `sent` to `to`.
    pub(crate) fn on_refusal(
        &mut self,
        env: &mut Surroundings<'_>,
        to: SocketAddr,
        sent: Duration,
    ) -> Option<Change> {
        let Target { key, cause, .. } = self.checks.target_at(to, sent)?;
        match cause {
            // The refusal confirms the other node's report.
            Cause::ReportedUnreachable if !env.known.has_majority() => {
                Some(Change::Unreachable(key))
            }
            // It may come from a firewall, so the member gets a full check.
            Cause::New => {
                self.unsure.insert(key);
                env.cx.note_change();
                None
            }
            _ => None,
        }
    }

    /// Concludes a check that has been answered.
    pub(crate) fn on_probe_reply(
        &mut self,
        env: &mut Surroundings<'_>,
        reply: Reply,
    ) -> Option<Change> {
        let Target { key, instance, addr, .. } = self.checks.target_of(reply.nonce)?;
        let (members, is_expected) = (env.known.members(), reply.from == instance);
        if is_expected {
            self.checks.pass(env.cx, key);
            self.end_unsure(env.cx, key);
            if let Some(relay) = reply.relay {
                self.checks.note_relay(key, relay);
            }
            if members.unreachable().tombstone(key).is_none() {
                return Some(Change::Reachable(key, addr));
            }
        }
        if members.unreachable().mark_or_tombstone(key).is_none()
            || members.by_instance(reply.from).is_some()
        {
            return None;
        }
        self.checks.pass(env.cx, key);
        Some(Change::Rejoin { key, addr, lift_tombstone: is_expected && reply.relay.is_some() })
    }

    /// Ends the check of a member that has been heard.
    pub(crate) fn on_heard(&mut self, cx: &Context, key: Key) {
        self.checks.pass(cx, key);
    }

    /// Notes that a member is back. If this node trusts no other, it was probably cut off itself.
    /// The probes that it has sent so far then say nothing about their targets.
    pub(crate) fn on_return(&mut self, detection: &Detection, key: Key) {
        if detection.trusted().all(|peer| peer.key == key) {
            self.checks.start_over();
        }
    }

    /// Drops the check of a member that has become unreachable.
    pub(crate) fn cancel_check(&mut self, key: Key) {
        self.checks.cancel(key);
    }

    /// Drops all doubts about a member that has started a new incarnation, or that another node has
    /// heard.
    pub(crate) fn clear(&mut self, cx: &mut Context, key: Key) {
        self.checks.cancel(key);
        self.end_unsure(cx, key);
    }

    pub(crate) fn is_unsure_of(&self, key: Key) -> bool {
        self.unsure.contains(&key)
    }

    fn end_unsure(&mut self, cx: &mut Context, key: Key) {
        let was_unsure = self.unsure.remove(&key);
        if was_unsure {
            cx.note_change();
        }
    }
}
