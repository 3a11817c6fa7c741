//! Decides whether and when the node rejoins after an incarnation has ended, and with which setup.

use std::net::SocketAddr;
use std::time::Duration;

use crate::core::quorum::Durable;
use crate::core::types::identity::StorageId;
use crate::core::{Node as Core, RejoinBackoff, RejoinReason, Setup};
use crate::driver::error::StopReason;
use crate::{Config, Identity, Incarnation};

/// What a node does after the voters have declared it dead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum OnEviction {
    /// The node rejoins automatically with a higher incarnation.
    #[default]
    Return,
    /// The node stops, and its operator decides what to do.
    Stop,
}

/// What outlives an incarnation and is needed to start the next one.
pub(super) struct Rejoiner {
    on_eviction: OnEviction,
    backoff: RejoinBackoff,
    /// When the next incarnation starts, if this one has ended.
    due: Option<Duration>,
    config: Config,
    /// The seed of the current core's random numbers.
    rng_seed: u64,
}

impl Rejoiner {
    pub(super) fn new(on_eviction: OnEviction, config: Config, rng_seed: u64) -> Self {
        Self { on_eviction, backoff: RejoinBackoff::default(), due: None, config, rng_seed }
    }

    /// Records whether the node is healthy, which determines the next backoff.
    pub(super) fn note_health(&mut self, now: Duration, healthy: bool) {
        self.backoff.note(now, healthy);
    }

    /// The reason to stop, if the node was evicted and must not rejoin.
    pub(super) fn reason_to_stop(&self, core: &Core) -> Option<StopReason> {
        match (self.on_eviction, core.must_rejoin()?.why) {
            (OnEviction::Stop, RejoinReason::Evicted { epoch }) => {
                Some(StopReason::Evicted { epoch })
            }
            _ => None,
        }
    }

    /// When the backoff ends, if it is running.
    pub(super) fn due(&self) -> Option<Duration> {
        self.due
    }

    /// Starts the backoff unless it is running. Returns true, once, when it has elapsed.
    pub(super) fn poll_backoff(&mut self, now: Duration, why: RejoinReason) -> bool {
        if self.due.is_none() {
            let wait = self.backoff.wait(why);
            if wait > Duration::ZERO {
                let advice = "few nodes receive this node's datagrams: check its network, and the \
                              firewalls between it and the voters";
                tracing::warn!(?wait, advice, "gossip.comes_back_later");
            }
            self.due = Some(now + wait);
        }
        self.due.take_if(|due| now >= *due).is_some()
    }

    /// The setup of the core that follows `previous`. Without a `storage` id, it keeps the previous
    /// one.
    pub(super) fn next_setup(
        &mut self,
        previous: &Core,
        incarnation: Incarnation,
        storage: Option<StorageId>,
        seeds: Vec<SocketAddr>,
        durable: Durable,
    ) -> Setup {
        // With the same seed, the new core would repeat the random choices of the previous one.
        self.rng_seed = self.rng_seed.wrapping_add(1);
        let record = previous.record();
        let storage = storage.unwrap_or(record.identity.storage);
        Setup {
            config: self.config.clone(),
            // The boot id stays, because it identifies the process.
            identity: Identity { incarnation, storage, ..record.identity.clone() },
            addr: record.addr,
            seeds,
            metadata: record.metadata.clone(),
            durable,
            rng_seed: self.rng_seed,
        }
    }
}
