//! Scenarios that the tests run at a small size, and the program `simulate` of `lab` at any size.
//!
//! Most return figures that can be printed, with a `check` method for the bounds that must hold. A
//! scenario panics if its cluster goes so wrong that there are no figures.

use std::fmt::Display;

pub mod broadcasts;
pub mod churn;
pub mod clocks;
pub mod detection;
pub mod heartbeat_rate;
pub mod lossy_pools;
pub mod mass_failure;
pub mod ordinary;
pub mod overload;
pub mod pools;
pub mod refusals;
pub mod regions;
pub mod replay;
pub mod switch;

fn require(holds: bool, problem: &str, figures: &dyn Display) -> Result<(), String> {
    if holds { Ok(()) } else { Err(format!("{problem}: {figures}")) }
}
