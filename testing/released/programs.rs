//! The programs that were written against each release, as `build.rs` has collected them. They are
//! compiled, never run.
#![allow(
    warnings,
    clippy::all,
    clippy::restriction,
    reason = "frozen code cannot follow new lints"
)]

include!(concat!(env!("OUT_DIR"), "/releases.rs"));

fn main() {}
