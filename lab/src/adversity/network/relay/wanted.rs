//! Passes the wanted state of the links from the scenario to the thread that carries frames.

use std::sync::{Mutex, MutexGuard, PoisonError};

use super::Links;

/// The wanted state of all links.
#[derive(Debug)]
pub(super) struct Wanted {
    /// The links with a version number, which shows whether they have changed.
    links: Mutex<(u64, Links)>,
}

impl Wanted {
    pub(super) fn new(links: Links) -> Self {
        Self { links: Mutex::new((0, links)) }
    }

    pub(super) fn set(&self, links: Links) {
        let mut guard = self.lock();
        *guard = (guard.0 + 1, links);
    }

    pub(super) fn now(&self) -> (u64, Links) {
        self.lock().clone()
    }

    /// The links, if their version differs from this one.
    pub(super) fn newer_than(&self, version: u64) -> Option<(u64, Links)> {
        let guard = self.lock();
        (guard.0 != version).then(|| guard.clone())
    }

    fn lock(&self) -> MutexGuard<'_, (u64, Links)> {
        // The value is always replaced as a whole, so a panic cannot leave it half changed.
        self.links.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
