//! Programs that measure the gossip layer: a folder for each thing that is measured.
//!
//! - `adversity`: what real processes report about each other while they and their network are
//!   being broken (Linux only, as it reads `/proc`).
//! - [`simulate`]: the simulator's scenarios, at any size.
//! - [`cost`]: the CPU time and the throughput of real nodes, compared with a bare loop.
//!
//! The programs stand in the same folders: `main.rs`, and in `cost` two files with the programs'
//! names.

#[cfg(target_os = "linux")]
pub mod adversity;
pub mod cost;
pub mod simulate;
