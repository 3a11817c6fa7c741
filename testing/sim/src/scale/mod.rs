//! Measures how cost and speed depend on the size of a cluster, on a fault-free network and on
//! virtual time.
//!
//! Each measurement takes the number of nodes, a seed, and a progress callback. Its result has a
//! `check` method for the bounds that must hold. `tests/simulation/scale.rs` asserts them for sizes
//! that take seconds; `simulate scale` measures larger sizes.

pub mod acquainted;
pub mod bootstrap;
pub mod partition;
pub mod size;
pub mod watch;
pub mod zone;
