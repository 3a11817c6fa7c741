//! Runs the simulator's scenarios at any size, and prints their figures.
//!
//! The scenarios and their bounds are in `gossip_sim`, whose tests run them at a small size. The
//! figures do not depend on the machine.

mod arguments;
mod commands;
mod load;
mod output;
mod replay;

pub use arguments::Arguments;
pub use commands::run;
