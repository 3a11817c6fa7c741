//! Measures scenarios of the simulator; see `lab::simulate`.

use std::process::ExitCode;

use benches::command_line::exit_status;
use clap::Parser as _;
use lab::simulate::{Arguments, run};

fn main() -> ExitCode {
    exit_status(run(&Arguments::parse()).map(|()| true))
}
