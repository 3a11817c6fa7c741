//! Version 0.3.0.

#[path = "old.rs"]
mod old;
#[path = "old_rejoin.rs"]
mod rejoin;
#[path = "since_0_2.rs"]
mod since_0_2;
#[path = "since_0_3.rs"]
mod since_0_3;
#[path = "translate.rs"]
mod translate;

use gossip_0_3 as released;

pub use self::old::Old;
use self::since_0_2::{LEVEL_MAX, boot_id, config};
use self::since_0_3::event as event_since_0_3;
