//! The commands, a file each: arguments, what they ask the agent, and how they print its answer.

pub(crate) mod doctor;
pub(crate) mod exit;
pub(crate) mod handover;
pub(crate) mod help_files;
pub(crate) mod keys;
pub(crate) mod lease;
pub(crate) mod leave;
pub(crate) mod level;
pub(crate) mod members;
mod outage;
pub(crate) mod own;
pub(crate) mod pool;
pub(crate) mod settings;
pub(crate) mod state;
pub(crate) mod store;
pub(crate) mod voters;
pub(crate) mod wait;
pub(crate) mod watch;
pub(crate) mod why;

use std::path::PathBuf;
use std::time::Duration;

use crate::args::value::duration;
use crate::client::{Answer, Client};
use crate::failure::Failure;
use crate::print;

/// Parses the time within which something has to be repeated.
fn period(text: &str) -> Result<Duration, String> {
    match duration(text)? {
        Duration::ZERO => Err("that would expire at once: write for instance 10s".to_owned()),
        period => Ok(period),
    }
}

/// What a command needs to ask the agent, and to print.
#[derive(Debug)]
pub(crate) struct Shell {
    /// The socket of the agent.
    pub(crate) socket: PathBuf,
    /// Whether to print JSON.
    pub(crate) json: bool,
}

impl Shell {
    pub(crate) async fn agent(&self) -> Result<Client, Failure> {
        Client::connect(&self.socket).await
    }

    /// Prints an answer as JSON or as text.
    pub(crate) fn print<T: serde::de::DeserializeOwned>(
        &self,
        answer: &Answer,
        as_text: impl FnOnce(T) -> String,
    ) -> Result<(), Failure> {
        if self.json { print::line(&answer.0) } else { print::line(as_text(answer.parse()?)) }
    }

    /// Explains what a command has done, unless JSON is wanted. It goes to standard error, because
    /// scripts compare the standard output.
    pub(crate) fn explain(&self, text: &str) {
        if !self.json {
            note!("{}", print::plain(text));
        }
    }

    /// Prints an answer that has no text form, if JSON is wanted.
    pub(crate) fn done(&self, answer: &Answer) -> Result<(), Failure> {
        if self.json { print::line(&answer.0) } else { Ok(()) }
    }
}
