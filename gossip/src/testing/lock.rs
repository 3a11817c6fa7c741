//! Locks that a failed test does not poison.

use std::sync::{Mutex, MutexGuard, PoisonError};

/// No lock is held while the application's code runs, so a panic leaves nothing half changed.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
