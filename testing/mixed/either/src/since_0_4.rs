//! What all releases from 0.4.0 on have: the flush of key/value state. This file is compiled once
//! for each of them.

use today::Event;
use today::core::Now;

use super::{Old, released, since_0_3, translate};

impl Old {
    pub fn flush_state(&mut self, now: Now) -> u64 {
        self.act(|node| node.flush_state(translate::now(now)))
    }
}

/// Adds the event that the checker of leaves needs to follow a flush.
pub(super) fn event(of: &released::Event) -> Option<Event> {
    match of {
        released::Event::StateNotHandedOver { version } => {
            Some(Event::StateNotHandedOver { version: *version })
        }
        _ => since_0_3::event(of),
    }
}
