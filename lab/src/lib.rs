//! Programs that measure the gossip layer: a folder for each thing that is measured.
//!
//! - `adversity`: what real processes report about each other while they and their network are
//!   being broken (Linux only, as it reads `/proc`).
//! - [`simulate`]: the simulator's scenarios, at any size.
//!
//! Each folder has the `main.rs` of its program.

#[cfg(target_os = "linux")]
pub mod adversity;
pub mod simulate;
