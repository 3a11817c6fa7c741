//! Which versions the simulated processes run.

use std::sync::{Mutex, PoisonError, RwLock};

use today::member::BootId;

/// A version of the library.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Version {
    Today,
    /// The latest release.
    Released,
}

/// The simulator starts nodes on threads of its own and has no argument for this.
static VERSIONS: RwLock<&[Version]> = RwLock::new(&[Version::Today]);

/// Runs `simulate` while each process that starts runs one of these versions, all equally often.
/// Concurrent calls take turns.
pub fn with<T>(versions: &'static [Version], simulate: impl FnOnce() -> T) -> T {
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
    *VERSIONS.write().unwrap_or_else(PoisonError::into_inner) = versions;
    simulate()
}

pub(crate) fn choose(boot: BootId) -> Version {
    let versions = *VERSIONS.read().unwrap_or_else(PoisonError::into_inner);
    versions[usize::from(boot.0[0]) % versions.len()]
}
