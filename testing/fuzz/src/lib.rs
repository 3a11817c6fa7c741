//! What the fuzz targets check, and inputs to start from.
//!
//! The checks take any bytes, and panic if something does not hold. Nothing here depends on the fuzzer, so that
//! `tests/fuzz.rs` can include this file by path and run on a stable toolchain.
#![allow(dead_code, unreachable_pub, reason = "each program that includes it uses a part of it")]
#![allow(clippy::expect_used, reason = "inputs that cannot be set up have to stop the run")]

pub mod decode;
pub mod fixture;
pub mod messages;
pub mod sample;
pub mod script;
