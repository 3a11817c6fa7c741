//! The table on a server with many clients.

use crate::published::manual::publish;
use crate::published::raw::printed_table;

#[test]
fn many_peers() {
    let table = printed_table("../../benches/results/accuracy/many-peers.md");
    publish("measured.md", "many-peers", &table);
}
