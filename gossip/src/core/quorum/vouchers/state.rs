//! Where this node stood at the last look.

use std::time::Duration;

use crate::core::clock::Moment;
use crate::core::standing::Standing;

/// The standing, as of the last look.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct StandingState {
    pub(crate) standing: Standing,
    /// Since when the standing has been the same.
    pub(crate) since: Moment,
    /// When to look again even if nothing happens.
    pub(crate) due: Option<Duration>,
    /// Whether the user has been warned that time is running out.
    pub(crate) warned: bool,
}

impl StandingState {
    pub(crate) fn due(&self) -> Option<Duration> {
        self.due
    }
}
