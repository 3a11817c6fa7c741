//! The agent of a gossip cluster: one program that is a member (`gossipd run`), and the command line that asks it.
//!
//! | to change | see |
//! | --- | --- |
//! | options of `run`, and their variables | `args`, `settings` |
//! | a command | `cli`; `command`, a file each; `client` calls the agent, `print` writes for people |
//! | what the agent answers | `http`, a file for each group of routes; `answer` has the JSON that both sides share |
//! | who may do what | `access` |
//! | leases: their commands, and what the agent does for them | `hold`, `holds` |
//! | how the process starts and ends | `run`, `socket`, `systemd`, `signals` |

#[cfg(not(target_os = "linux"))]
compile_error!("gossipd is for Linux: build the rest with `cargo build --workspace --exclude gossipd`");

mod access;
mod agent;
mod answer;
mod args;
mod cli;
mod client;
mod clock;
mod command;
mod escape;
mod event_log;
mod failure;
mod hold;
mod holds;
mod http;
mod metadata;
mod print;
mod pulse;
mod run;
mod settings;
mod signals;
mod socket;
mod stream;
mod systemd;

use std::process::ExitCode;

use clap::FromArgMatches as _;

use crate::cli::Args;
use crate::settings::Settings;

fn main() -> ExitCode {
    let matches = cli::command().get_matches();
    let args = match Args::from_arg_matches(&matches) {
        Ok(args) => args,
        Err(error) => error.exit(),
    };
    let settings = matches.subcommand().map(|(_, matches)| Settings::read(matches)).unwrap_or_default();
    match cli::dispatch(args, settings) {
        Ok(status) => status,
        Err(failure) => {
            failure.tell();
            failure.status()
        }
    }
}
