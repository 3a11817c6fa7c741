//! Runs the simulator's scenarios at any size, and prints their figures.
//!
//! The scenarios and their bounds are in `gossip_sim`, whose tests run them at a small size. The
//! figures do not depend on the machine.

mod arguments;
mod commands;
mod load;
mod replay;
mod scale;

use std::fmt::Display;
use std::io::{self, Write as _};

pub use arguments::Arguments;
pub use commands::run;

/// Prints a line. Unlike `println!`, it does not panic if standard output is closed.
fn print(line: impl Display) -> anyhow::Result<()> {
    Ok(writeln!(io::stdout(), "{line}")?)
}
