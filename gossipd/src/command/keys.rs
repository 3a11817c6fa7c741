//! `gossipd keys`

use base64ct::{Base64, Encoding as _};
use clap::Subcommand;
use gossip::report::Report;
use rustix::fs::{FileType, Mode, fchmod, fstat};

use super::Shell;
use crate::failure::Failure;
use crate::print::{self, Table, plain};

#[derive(Debug, Subcommand)]
pub(crate) enum Keys {
    /// Print a new key, as a line for the --keys file
    New,
    /// Show which members use which key. Run this on every member before you remove a key from the
    /// key files
    Status,
}

impl Keys {
    pub(crate) async fn run(self, shell: &Shell) -> Result<(), Failure> {
        if matches!(self, Self::New) {
            // In base64, nothing has to be escaped.
            let key = new()?;
            close_output_to_others()
                .map_err(Failure::system("cannot keep other users from reading the key"))?;
            return print::line(if shell.json {
                format!(r#"{{"key":"{key}"}}"#)
            } else {
                format!("key {key}")
            });
        }
        let answer = shell.agent().await?.get("/v1/keys").await?;
        shell.print(&answer, |keys: Report| match keys {
            Report::Keys { keys, unheard, problem, .. } => {
                let names = |names: &[gossip::NodeId]| match names {
                    [] => "nobody".to_owned(),
                    names => names.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "),
                };
                let mut table = Table::new(&["key", "used by"]);
                keys.iter().for_each(|key| table.row([key.key.clone(), names(&key.members)]));
                if !unheard.is_empty() {
                    table.row(["unknown".to_owned(), names(&unheard)]);
                }
                problem
                    .map_or(table.to_string(), |problem| format!("{table}\n\n{}", plain(&problem)))
            }
            _ => "the agent's answer is of another release".to_owned(),
        })
    }
}

/// A file that the shell has created for standard output is usually readable by everyone. Its group
/// keeps its permissions, because that may be how the agent reads it.
fn close_output_to_others() -> rustix::io::Result<()> {
    let output = std::io::stdout();
    let mode = fstat(&output)?.st_mode;
    let permissions = Mode::from_raw_mode(mode);
    if FileType::from_raw_mode(mode).is_file() && permissions.intersects(Mode::RWXO) {
        fchmod(&output, permissions - Mode::RWXO)?;
    }
    Ok(())
}

fn new() -> Result<String, Failure> {
    let mut key = [0; 32];
    getrandom::fill(&mut key).map_err(Failure::system("no random numbers"))?;
    Ok(Base64::encode_string(&key))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_key_can_be_used_and_is_another_each_time() {
        let file = |key: &str| gossip::crypto::Keys::parse(format!("key {key}").as_bytes(), "demo");
        let (one, two) = (new().expect("random"), new().expect("random"));
        assert!(file(&one).is_ok_and(|keys| keys.is_closed()));
        assert_ne!(one, two);
    }
}
