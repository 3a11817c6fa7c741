//! Version 0.2.0.

#[path = "old.rs"]
mod old;
#[path = "old_rejoin.rs"]
mod rejoin;
#[path = "since_0_2.rs"]
mod since_0_2;
#[path = "translate.rs"]
mod translate;

use gossip_0_2 as released;
use today::core::{Now, Setup};

pub use self::old::Old;
use self::since_0_2::{LEVEL_MAX, boot_id, config};

impl Old {
    /// The next incarnation, which inherits nothing.
    fn successor(&mut self, now: Now, setup: &Setup) -> Self {
        Self::new(now, setup)
    }
}

fn event_since_0_3(_: &released::Event) -> Option<today::Event> {
    None
}
