//! The table on a cluster behind recorded links.

use crate::published::manual::publish;
use crate::published::raw::printed_table;

#[test]
fn replay() {
    publish("measured.md", "replay", &printed_table("simulations/replay.txt"));
}
