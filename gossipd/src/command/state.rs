//! `gossipd state`: this member's key/value state, and that of the others.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, IsTerminal as _, Read};
use std::os::unix::ffi::OsStringExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use axum::http::Method;
use clap::Subcommand;
use clap::builder::NonEmptyStringValueParser;
use gossip::NodeId;
use gossip::state::VALUE_MAX;

use super::Shell;
use crate::answer::{Entries, Entry, StateChange, StateSizes, Value, Written};
use crate::args::value::duration;
use crate::client::{Answer, Deadline, in_path};
use crate::failure::Failure;
use crate::print::{self, Table, plain};

/// How many characters of a value a table or a line of `watch` shows.
const SHOWN_MAX: usize = 80;
/// How much longer than `--wait` the command waits for the agent, whose own answer explains more.
/// It covers sending the largest value to a busy agent.
const ANSWER_MARGIN: Duration = Duration::from_secs(10);

#[derive(Debug, Subcommand)]
pub(crate) enum StateCommand {
    /// Set a key of this member, for all members to read
    Set {
        /// Up to 256 bytes
        #[arg(value_parser = NonEmptyStringValueParser::new())]
        key: String,
        /// Up to 1 MiB
        #[arg(required_unless_present = "file", allow_negative_numbers = true)]
        value: Option<OsString>,
        /// Read the value from this file, or with - from standard input
        #[arg(long, value_name = "PATH", conflicts_with = "value")]
        file: Option<PathBuf>,
        /// Remove the key after this time, unless it is set again
        #[arg(long, value_name = "DURATION", value_parser = duration)]
        ttl: Option<Duration>,
        /// Wait until other members have the key, for up to 5s or for the given time, as in
        /// --wait=30s. Status 75 on a timeout
        #[arg(long, value_name = "DURATION", value_parser = duration)]
        #[arg(num_args = 0..=1, require_equals = true, default_missing_value = "5s")]
        wait: Option<Duration>,
    },
    /// Print a member's value, byte for byte unless the output is a terminal. Status 1 if there is
    /// no such key, or if the process that wrote it is gone
    Get {
        /// Name of the member
        node: NodeId,
        #[arg(value_parser = NonEmptyStringValueParser::new())]
        key: String,
        /// Also print the last value of a member that is dead, unreachable, restarted or has left
        #[arg(long)]
        include_gone: bool,
    },
    /// Remove a key of this member
    Remove {
        #[arg(value_parser = NonEmptyStringValueParser::new())]
        key: String,
    },
    /// List how much state each member has, or the keys of one member
    List {
        /// Name of the member
        node: Option<NodeId>,
        /// Only keys that start with this
        #[arg(long, requires = "node")]
        prefix: Option<String>,
    },
    /// Print the keys of all members, and then each change
    Watch {
        /// Only keys that start with this
        #[arg(long)]
        prefix: Option<String>,
    },
}

impl StateCommand {
    pub(crate) async fn run(self, shell: &Shell) -> Result<(), Failure> {
        match self {
            Self::Set { key, value, file, ttl, wait } => {
                let value = file
                    .map_or_else(|| Ok(value.unwrap_or_default().into_vec()), |file| read(&file))?;
                let mut path = format!("/v1/state/{}", in_path(&key));
                let mut separator = '?';
                for (name, length) in [("ttl", ttl), ("wait", wait)] {
                    if let Some(length) = length {
                        path += &format!("{separator}{name}={}us", length.as_micros());
                        separator = '&';
                    }
                }
                let mut agent = shell.agent().await?;
                if let Some(wait) = wait {
                    agent = agent.until(Deadline::after(Some(wait.saturating_add(ANSWER_MARGIN))));
                }
                let answer = agent.put_bytes(&path, value).await?;
                if answer.parse::<Written>()?.copied == Some(false) {
                    note!("warning: the key has no copy, because this is the only member");
                }
                // Scripts write keys all the time, and would fill their logs.
                if io::stderr().is_terminal() {
                    shell.explain("The key is kept in memory, so set it again after a restart.");
                }
                shell.done(&answer)
            }
            Self::Remove { key } => {
                let path = format!("/v1/state/{}", in_path(&key));
                shell.done(&shell.agent().await?.call(Method::DELETE, &path, None::<&()>).await?)
            }
            Self::Get { node, key, include_gone } => get(shell, &node, &key, include_gone).await,
            Self::List { node: None, .. } => {
                shell.print(&shell.agent().await?.get("/v1/state").await?, sizes)
            }
            Self::List { node: Some(node), prefix } => {
                let prefix = prefix.unwrap_or_default();
                let path = format!(
                    "/v1/members/{}/state?prefix={}",
                    in_path(node.as_str()),
                    in_path(&prefix)
                );
                shell.print(&shell.agent().await?.get(&path).await?, entries)
            }
            Self::Watch { prefix } => watch(shell, &prefix.unwrap_or_default()).await,
        }
    }
}

/// Reads a value, and stops as soon as it is too long.
fn read(path: &Path) -> Result<Vec<u8>, Failure> {
    let failed = || Failure::system(format!("cannot read {}", path.display()));
    let from: Box<dyn Read> = if path == Path::new("-") {
        Box::new(io::stdin())
    } else {
        Box::new(File::open(path).map_err(failed())?)
    };
    let mut value = Vec::new();
    from.take(VALUE_MAX as u64 + 1).read_to_end(&mut value).map_err(failed())?;
    if value.len() > VALUE_MAX {
        let file = path.display();
        return Err(Failure::Failed(format!(
            "{file} has more than {VALUE_MAX} bytes: split it over several keys"
        )));
    }
    Ok(value)
}

async fn get(shell: &Shell, node: &NodeId, key: &str, include_gone: bool) -> Result<(), Failure> {
    let (node, key_in_path) = (in_path(node.as_str()), in_path(key));
    let path = format!("/v1/members/{node}/state/{key_in_path}?include-gone={include_gone}");
    let Answer(value) = shell.agent().await?.get(&path).await?;
    if shell.json {
        print::line(serde_json::to_string(&Entry::new(key, &value)).unwrap_or_default())
    } else if io::stdout().is_terminal() {
        print::line(
            String::from_utf8_lossy(&value).lines().map(plain).collect::<Vec<_>>().join("\n"),
        )
    } else {
        print::bytes(&value)
    }
}

async fn watch(shell: &Shell, prefix: &str) -> Result<(), Failure> {
    let path = format!("/v1/state?watch&prefix={}", in_path(prefix));
    let mut lines = shell.agent().await?.lines(&path, "application/x-ndjson").await?;
    while let Some(line) = lines.next().await? {
        if shell.json {
            print::line(line)?;
            continue;
        }
        let text = match Answer(line.into()).parse()? {
            StateChange::Set { node, entry } => {
                format!("{node} set {} = {}", entry.key, shown(&entry.value))
            }
            StateChange::Removed { node, key } => format!("{node} removed {key}"),
            StateChange::Status { node, status } => format!("{node} is {status}"),
            StateChange::Unknown => continue,
        };
        print::line(plain(&text))?;
    }
    Err(Failure::AgentStopped)
}

fn sizes(StateSizes { members }: StateSizes) -> String {
    let mut table = Table::new(&["name", "status", "keys", "bytes"]);
    for of in members {
        let status = if of.behind_for > 0.0 {
            format!("{} ({} s behind)", of.status, of.behind_for)
        } else {
            of.status
        };
        table.row([of.node.to_string(), status, of.keys.to_string(), of.bytes.to_string()]);
    }
    table.to_string()
}

fn entries(Entries { status, entries }: Entries) -> String {
    if status != "live" {
        note!("warning: this copy is {}, and may be out of date", plain(&status));
    }
    let mut table = Table::new(&["key", "value"]);
    for entry in entries {
        table.row([entry.key, shown(&entry.value)]);
    }
    table.to_string()
}

/// A value for people: the start of a text, or the length of other bytes.
fn shown(value: &Value) -> String {
    match value {
        Value::Text(text) => match text.char_indices().nth(SHOWN_MAX) {
            Some((end, _)) => format!("{}… ({} bytes)", &text[..end], text.len()),
            None => text.clone(),
        },
        Value::Base64(text) => {
            format!("({} bytes, not text)", text.trim_end_matches('=').len() * 3 / 4)
        }
    }
}
