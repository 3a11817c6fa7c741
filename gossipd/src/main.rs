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

cfg_select! {
    unix => {
        mod access;
        mod agent;
        mod answer;
        mod args;
        mod cgroup;
        mod cli;
        mod client;
        mod client_leases;
        mod clock;
        mod command;
        mod escape;
        mod event_log;
        mod failure;
        mod http;
        mod joining;
        mod liveness;
        mod log;
        mod metadata;
        mod print;
        mod run;
        mod settings;
        mod signals;
        mod socket;
        mod streamed_response;
        mod systemd;
        mod task;
        mod time;
    }
    _ => {}
}

cfg_select! {
    target_os = "linux" => {
        mod exec;
        mod guard;
        mod signal_mask;
    }
    _ => {}
}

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
