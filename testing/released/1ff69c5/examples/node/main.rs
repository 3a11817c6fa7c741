//! One node of a gossip cluster, for real hosts; see `src/node`.

use std::process::ExitCode;

use clap::Parser;
use crate::examples::node::{Args, run};

fn main() -> ExitCode {
    run(&Args::parse())
}
