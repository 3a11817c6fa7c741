//! Warns that the node cannot join.

use std::net::SocketAddr;
use std::time::Duration;

use super::contact::MemberContact;
use crate::core::driver_api::Refusal;
use crate::log;

/// How long a failure lasts before it is logged. Nodes that start together miss each other at
/// first, and a restarted node is refused until its former process has been missed.
const DELAY: Duration = Duration::from_secs(2);
/// The least time between two warnings. They are repeated, so that the log shows whether it lasts.
const LOG_INTERVAL: Duration = Duration::from_mins(10);

#[derive(Debug, Default)]
pub(super) struct JoinLog {
    silence: Failure,
    refusal: Failure,
    other_cluster: Failure,
}

impl JoinLog {
    pub(super) fn handle_silence(
        &mut self,
        seeds: &[SocketAddr],
        contact: MemberContact,
        now: Duration,
    ) {
        let is_due = self.silence.record(now);
        if is_due {
            let consequence = match contact {
                MemberContact::Joining => "is not ready, and its pools are empty",
                MemberContact::Alone => "runs alone",
                MemberContact::Joined => "cannot reach its cluster",
            };
            let advice = format!(
                "no seed responds, so this node {consequence}: start a seed, or check the seeds' \
                 addresses and keys, and that UDP passes in both directions"
            );
            let seeds = seeds.to_vec();
            log::defer(move || tracing::warn!(?seeds, advice, "gossip.seeds_silent"));
        }
    }

    pub(super) fn handle_refusal(&mut self, by: SocketAddr, reason: Refusal, now: Duration) {
        let advice = match reason {
            Refusal::NameConflict => "give this node another name, or stop the other process",
            Refusal::Full => "raise members_max on all nodes, or remove members",
            Refusal::OtherCluster { .. } => {
                "check the seeds and the data directories of both nodes"
            }
            // The node rejoins with a higher incarnation by itself.
            Refusal::Incarnation { .. }
            | Refusal::RolledBack { .. }
            | Refusal::BelowLowWaterMark { .. } => {
                return;
            }
        };
        // Each node of another cluster is reported only once, so there is no repeat to wait for.
        let is_due = match reason {
            Refusal::OtherCluster { .. } => self.other_cluster.take_turn(now),
            _ => self.refusal.record(now),
        };
        if is_due {
            log::defer(move || tracing::warn!(%by, %reason, advice, "gossip.refused"));
        }
    }

    pub(super) fn handle_joined(&mut self) {
        self.silence.since = None;
        self.refusal.since = None;
    }
}

/// When to log one kind of failure.
#[derive(Debug, Default)]
struct Failure {
    since: Option<Duration>,
    next_warning: Duration,
}

impl Failure {
    /// Records a failed attempt, and returns whether to log it.
    fn record(&mut self, now: Duration) -> bool {
        let since = *self.since.get_or_insert(now);
        if now < since + DELAY {
            return false;
        }
        self.take_turn(now)
    }

    /// Returns whether a warning may be logged now, and if so delays the next.
    fn take_turn(&mut self, now: Duration) -> bool {
        let is_due = now >= self.next_warning;
        if is_due {
            self.next_warning = now + LOG_INTERVAL;
        }
        is_due
    }
}
