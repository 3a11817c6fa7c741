//! The checks of the fuzz targets, and the generators of their seeds.
//!
//! Each check accepts arbitrary bytes, and panics if an invariant is violated. Nothing here depends
//! on the fuzzer, so that `tests/fuzz.rs` can include this file by path and run on a stable
//! toolchain.
#![allow(dead_code, unreachable_pub, reason = "each program that includes it uses a part of it")]
#![allow(clippy::expect_used, reason = "inputs that cannot be set up have to stop the run")]

pub mod decode;
pub mod fixture;
pub mod messages;
pub mod record;
pub mod sample;
pub mod script;
pub mod state;
