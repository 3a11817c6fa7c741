//! `gossipd watch`

use super::Shell;
use crate::failure::Failure;
use crate::print;

#[derive(Debug, clap::Args)]
pub(crate) struct Watch {
    /// First print all events that the agent still has
    #[arg(long)]
    all: bool,
    /// Print only the events that the agent still has, and exit
    #[arg(long, conflicts_with = "all")]
    past: bool,
    /// Also print when other members suspect or trust each other
    #[arg(long)]
    opinions: bool,
}

impl Watch {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let path =
            format!("/v1/events?all={}&past={}&opinions={}", self.all, self.past, self.opinions);
        let accept = if shell.json { "application/x-ndjson" } else { "text/plain" };
        let mut lines = shell.agent().await?.lines(&path, accept).await?;
        // The agent waits for a slow reader only in a stream. The past events take a few megabytes.
        let mut past = Vec::new();
        while let Some(line) = lines.next().await? {
            if self.past {
                past.push(line);
            } else {
                print_event(shell, &line)?;
            }
        }
        if !self.past {
            return Err(Failure::AgentStopped);
        }
        past.iter().try_for_each(|line| print_event(shell, line))
    }
}

fn print_event(shell: &Shell, line: &[u8]) -> Result<(), Failure> {
    if shell.json {
        print::line(line)
    } else {
        print::line(print::plain(&String::from_utf8_lossy(line)))
    }
}
