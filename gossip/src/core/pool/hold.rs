//! The hold time: for how long a suspected member stays in a pool.

use std::time::Duration;

/// How long a suspected member stays in a pool by default. With the default detector, a crashed
/// member is out within 2 s.
///
/// With a shorter hold, each brief false suspicion would move keys. With a longer one, requests go
/// to a crashed member for longer.
pub const HOLD_DEFAULT: Duration = Duration::from_millis(500);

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
