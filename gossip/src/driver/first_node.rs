//! Decides when a node that has met no other may serve alone.
//!
//! As in Akka, only the first seed in the list may do so, or nodes that start apart would each
//! serve every key. This concerns only members, pools and reading the state. The core does not
//! learn of it, so nothing that must be safe depends on it.

use std::time::Duration;

use crate::core::Node as Core;

/// How long the first seed waits for any sign of a cluster. A running cluster finds a restarted
/// seed within about a second.
const WAIT: Duration = Duration::from_secs(3);
/// How long it waits if there was a cluster, which is then more likely out of reach than gone.
const WAIT_IF_KNOWN: Duration = Duration::from_secs(30);
/// The shortest wait, for long heartbeat intervals.
const WAIT_INTERVALS: u32 = 10;
/// A seed that refuses this node is heard only once in each round of join requests.
const WAIT_ROUNDS: u32 = 3;

#[derive(Debug)]
pub(super) struct FirstNode {
    started: Duration,
    was_in_cluster: bool,
    has_store: bool,
    /// Whether the core takes itself for the first node, although it may be part of a cluster.
    is_doubtful: bool,
    /// The number of datagrams received, and when it last rose.
    datagrams: u64,
    heard_at: Option<Duration>,
}

/// What a node knows about itself at its start.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Origin {
    pub(crate) has_seeds: bool,
    pub(crate) has_store: bool,
    pub(crate) was_in_cluster: bool,
}

impl FirstNode {
    pub(super) fn new(core: &Core, origin: Origin, now: Duration) -> Self {
        let Origin { has_seeds, has_store, was_in_cluster } = origin;
        let own = &core.identity().id;
        let has_other_voters = core.view().is_some_and(|view| view.voters().any(|it| it != own));
        Self {
            started: now,
            was_in_cluster: was_in_cluster || has_other_voters,
            has_store,
            is_doubtful: core.is_ready() && !has_store && (has_seeds || was_in_cluster),
            datagrams: datagrams(core),
            heard_at: None,
        }
    }

    /// Whether the core has the members of its cluster, or is certain to be the first of them.
    pub(super) fn has_members(&self, core: &Core) -> bool {
        core.is_ready() && (!self.is_doubtful || core.join_progress().has_caught_up)
    }

    /// Whether the node has waited for long enough. `is_first_seed` may make system calls.
    pub(super) fn may_serve_alone(
        &mut self,
        core: &Core,
        now: Duration,
        is_first_seed: impl FnOnce() -> bool,
    ) -> bool {
        if std::mem::replace(&mut self.datagrams, datagrams(core)) != self.datagrams {
            self.heard_at = Some(now);
        }
        let config = core.config();
        let wait = WAIT.max(WAIT_INTERVALS * config.interval());
        let long_wait = WAIT_IF_KNOWN.max(wait);
        let until = match self.heard_at {
            None if !self.was_in_cluster => self.started + wait,
            // A node without another seed has nobody to wait for, so its wait must end.
            Some(at) if !self.is_doubtful => {
                at + long_wait.max(WAIT_ROUNDS * config.seed_retry_max)
            }
            _ => self.started + long_wait,
        };
        now >= until
            && (self.is_doubtful || (!self.has_store && core.view().is_none() && is_first_seed()))
    }
}

/// Even a datagram that cannot be read shows that there are other nodes, perhaps with another key.
fn datagrams(core: &Core) -> u64 {
    core.counters().received + core.counters().rejected_all()
}
