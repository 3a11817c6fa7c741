//! What the connections of a set share: the model, the clock, and their number.

use crate::TooManyPeers;
use crate::peers::peer_set::{Model, PEERS_MAX};
use crate::time::{from_ns, to_ns};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

/// A deadline further away than this would overflow the clock of some systems.
const FAR_FUTURE: Duration = Duration::from_hours(30 * 365 * 24);

#[derive(Debug)]
pub(super) struct Shared {
    origin: Instant,
    interval_ns: u64,
    state: Mutex<State>,
}

#[derive(Debug)]
pub(super) struct State {
    pub(super) model: Model,
    connections: usize,
    connections_max: usize,
}

impl Shared {
    pub(super) fn new(model: Model) -> Self {
        let interval_ns = model.interval_ns();
        let state = State { model, connections: 0, connections_max: PEERS_MAX };
        Self { origin: Instant::now(), interval_ns, state: Mutex::new(state) }
    }

    pub(super) const fn interval_ns(&self) -> u64 {
        self.interval_ns
    }

    pub(super) fn now_ns(&self) -> u64 {
        to_ns(self.origin.elapsed())
    }

    pub(super) fn instant(&self, at_ns: u64) -> Instant {
        self.origin + from_ns(at_ns).min(FAR_FUTURE)
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, State> {
        // No code of the user's runs under the lock, so a panic leaves nothing half done.
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Locks the state, and moves the model on to `now_ns`.
    pub(super) fn lock_at(&self, now_ns: u64) -> MutexGuard<'_, State> {
        let mut state = self.lock();
        state.model.advance(now_ns);
        state
    }
}

impl State {
    pub(super) const fn connections(&self) -> usize {
        self.connections
    }

    pub(super) const fn set_connections_max(&mut self, connections: usize) {
        self.connections_max = connections;
    }

    pub(super) const fn add_connection(&mut self) -> Result<(), TooManyPeers> {
        if self.connections >= self.connections_max {
            return Err(TooManyPeers { peers_max: self.connections_max });
        }
        self.connections += 1;
        Ok(())
    }

    pub(super) const fn remove_connection(&mut self) {
        self.connections -= 1;
    }
}
