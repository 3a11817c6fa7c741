//! Version 0.4.0, which added the flush of key/value state.

#[path = "old.rs"]
mod old;
#[path = "old_rejoin.rs"]
mod old_rejoin;
#[path = "since_0_2.rs"]
mod since_0_2;
#[path = "since_0_3.rs"]
mod since_0_3;
#[path = "translate.rs"]
mod translate;

use gossip_0_4 as released;
use today::Event;
use today::core::Now;

pub use self::old::Old;
use self::since_0_2::{LEVEL_MAX, boot_id, config};

impl Old {
    pub fn flush_state(&mut self, now: Now) -> u64 {
        self.act(|node| node.flush_state(translate::now(now)))
    }
}

/// Adds the event that the checker of leaves needs to follow a flush.
fn event_since_0_3(of: &released::Event) -> Option<Event> {
    match of {
        released::Event::StateNotHandedOver { version } => {
            Some(Event::StateNotHandedOver { version: *version })
        }
        _ => since_0_3::event(of),
    }
}
