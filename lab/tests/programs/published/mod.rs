//! The tables of the manual say what the raw output in `results` says.
//!
//! After new measurements, `BLESS=1 cargo test --manifest-path lab/Cargo.toml --test programs published::` rewrites
//! them.

mod compare;
mod faults;
mod manual;
mod measured;
mod raw;
mod readme;
mod thresholds;
