//! Tests on gossip's test network. They are unit tests so that they can remove a safety rule.

mod cluster;
mod faults;
mod large;
mod mistakes;
mod moves;
mod pure;
mod released;

use std::time::Duration;

const MS: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);
