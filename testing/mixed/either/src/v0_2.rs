//! Version 0.2.0.

#[path = "old.rs"]
mod old;
#[path = "since_0_2.rs"]
mod since_0_2;
#[path = "translate.rs"]
mod translate;

use gossip_0_2 as released;

pub use self::old::Old;
use self::since_0_2::{LEVEL_MAX, boot_id, config};

fn event_since_0_3(_: &released::Event) -> Option<today::Event> {
    None
}
