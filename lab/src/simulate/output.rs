//! Prints the figures.

use std::fmt::Display;
use std::io::{self, Write as _};

use anyhow::Result;

pub(super) fn print(line: impl Display) -> Result<()> {
    Ok(writeln!(io::stdout(), "{line}")?)
}
