//! Tests on gossip's test network. They are unit tests so that they can forge records.

mod cluster;
mod failures;
mod faults;
mod large;
mod mistakes;
mod moves;
mod pure;
mod released;
mod safety;
mod together;

use std::time::Duration;

const MS: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);
