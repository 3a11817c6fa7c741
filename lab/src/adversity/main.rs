//! Tests real processes under faults; see `lab::adversity`.

use std::process::ExitCode;

#[cfg(target_os = "linux")]
fn main() -> ExitCode {
    use clap::Parser as _;
    use lab::adversity::{Arguments, run};

    benches::command_line::exit_status(run(&Arguments::parse()))
}

#[cfg(not(target_os = "linux"))]
fn main() -> ExitCode {
    eprintln!("error: this program reads /proc: run it on Linux");
    ExitCode::FAILURE
}
