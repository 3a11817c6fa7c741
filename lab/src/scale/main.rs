//! Measures simulated clusters of many nodes; see `lab::scale`.

use std::process::ExitCode;

use benches::command_line::exit_status;
use clap::Parser as _;
use lab::scale::{Arguments, run};

fn main() -> ExitCode {
    exit_status(run(&Arguments::parse()))
}
