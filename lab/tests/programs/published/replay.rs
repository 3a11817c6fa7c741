//! The table on a cluster behind recorded links.

use crate::published::manual::publish;
use crate::published::raw::printed_table;

#[test]
fn replay() {
    publish("measured.md", "replay", &printed_table("simulations/replay.txt"));
}

#[test]
fn replay_with_advice() {
    publish("measured.md", "replay-advised", &printed_table("simulations/replay-advised.txt"));
}
