//! The hold time: for how long a suspected member stays in a pool.

use std::time::Duration;

pub use crate::core::types::health::HOLD_DEFAULT;

#[derive(Debug, Clone, Copy)]
pub(super) enum Hold {
    /// [`HOLD_DEFAULT`], but none for a member whose process is known to have ended.
    Default,
    /// The application's choice, which always applies. It may want to bridge a restart.
    Fixed(Duration),
}

impl Hold {
    pub(super) fn length(self, has_ended: bool) -> Duration {
        match self {
            Self::Default if has_ended => Duration::ZERO,
            Self::Default => HOLD_DEFAULT,
            Self::Fixed(length) => length,
        }
    }
}
