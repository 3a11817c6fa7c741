//! The agent of a gossip cluster: one program that is a member (`gossipd run`), and the command
//! line that asks it.
//!
//! | to change | see |
//! | --- | --- |
//! | options of `run`, and their variables | `args`, `settings` |
//! | a command | `cli`; `command`, a file each; `client` calls the agent, `print` writes for people |
//! | what the agent answers | `http`, a file for each group of routes; `answer` has the JSON that both sides share |
//! | the stored events, and the log | `event_log`, `log` |
//! | who may do what | `access` |
//! | leases: their commands, and what the agent does for them | `guard`, `client_leases`, `cgroup` |
//! | how the process starts and ends | `run`, `socket`, `systemd`, `signals` |
//!
//! `lease hold`, `handover`, `notify-exit` and `wrap` need Linux. The rest also compiles for macOS.
//! On Windows the program only says so.

/// Like `eprintln!`, but it does not panic if standard error is closed.
#[cfg(unix)]
macro_rules! note {
    ($($text:tt)*) => {
        _ = std::io::Write::write_all(&mut std::io::stderr(), (format!($($text)*) + "\n").as_bytes())
    };
}

#[cfg(unix)]
mod access;
#[cfg(unix)]
mod agent;
#[cfg(unix)]
mod answer;
#[cfg(unix)]
mod args;
#[cfg(unix)]
mod cgroup;
#[cfg(unix)]
mod cli;
#[cfg(unix)]
mod client;
#[cfg(unix)]
mod client_leases;
#[cfg(unix)]
mod clock;
#[cfg(unix)]
mod command;
#[cfg(unix)]
mod escape;
#[cfg(unix)]
mod event_log;
#[cfg(target_os = "linux")]
mod exec;
#[cfg(unix)]
mod failure;
#[cfg(target_os = "linux")]
mod guard;
#[cfg(unix)]
mod http;
#[cfg(unix)]
mod joining;
#[cfg(unix)]
mod liveness;
#[cfg(unix)]
mod log;
#[cfg(unix)]
mod metadata;
#[cfg(unix)]
mod print;
#[cfg(unix)]
mod run;
#[cfg(unix)]
mod settings;
#[cfg(target_os = "linux")]
mod signal_mask;
#[cfg(unix)]
mod signals;
#[cfg(unix)]
mod socket;
#[cfg(unix)]
mod streamed_response;
#[cfg(unix)]
mod systemd;
#[cfg(unix)]
mod task;
#[cfg(unix)]
mod time;

use std::process::ExitCode;

#[cfg(not(unix))]
fn main() -> ExitCode {
    eprintln!(
        "error: gossipd needs Unix sockets and signals: run it on Linux (WSL will do) or macOS, \
         or use the gossip library"
    );
    ExitCode::FAILURE
}

#[cfg(unix)]
fn main() -> ExitCode {
    use clap::FromArgMatches as _;

    use crate::cli::Args;
    use crate::settings::Settings;

    let matches = cli::command().get_matches();
    let args = match Args::from_arg_matches(&matches) {
        Ok(args) => args,
        Err(error) => error.exit(),
    };
    let settings =
        matches.subcommand().map(|(_, matches)| Settings::read(matches)).unwrap_or_default();
    let status = cli::dispatch(args, settings).unwrap_or_else(|failure| {
        failure.tell();
        failure.status()
    });
    gossip::log::flush_blocking();
    status
}
