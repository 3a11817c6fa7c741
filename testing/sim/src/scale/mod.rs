//! Measures how cost and speed depend on the size of a cluster, on a calm network and on virtual time.
//!
//! Each measurement takes the number of nodes, a seed, and a callback for its progress. Its result can check itself
//! against what is promised. `tests/simulation/scale.rs` asserts that for sizes that take seconds; the program `scale` of `benches`
//! measures larger ones, and draws them.

pub mod acquainted;
pub mod bootstrap;
pub mod parted;
pub mod size;
pub mod watch;
