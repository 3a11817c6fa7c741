//! The tables of the manual say what the raw output in `results` says.
//!
//! After new measurements, `BLESS=1 cargo test --manifest-path lab/Cargo.toml --test programs published::` rewrites
//! them.

mod churn;
mod compare;
mod cost;
mod crashes;
mod faults;
mod manual;
mod pools;
mod raw;
mod state;
mod thresholds;
mod zone;
