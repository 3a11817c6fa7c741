//! Mutants: deliberately broken nodes, drivers, disks and networks. A checker must catch each of
//! them, which shows that the checker works.

pub mod clocks;
pub mod membership;
pub mod quorum;

pub use crate::bugs::{Kept, Mutants, PoolBug, Tamper, Tampering, forge};
