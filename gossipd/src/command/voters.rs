//! `gossipd voters`: the health of the voters, and reconfiguration.

use std::time::Duration;

use axum::http::Method;
use gossip::NodeId;
use gossip::report::{DenialReason, Report, VoterCondition};
use tokio::time::sleep;

use super::Shell;
use crate::answer;
use crate::args::value::{names, part};
use crate::client::Lines;
use crate::failure::Failure;
use crate::print::{Table, plain};

/// How many times to poll for heartbeats of new voters, and at which interval.
const POLLS_MAX: u32 = 40;
const POLL_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Debug, clap::Args)]
pub(crate) struct Voters {
    /// The new voters: 1 to 9 members, each with --data. Without names, this shows the health of
    /// the voters
    #[arg(value_delimiter = ',', value_parser = part)]
    names: Vec<String>,
}

impl Voters {
    pub(crate) async fn run(self, shell: &Shell) -> Result<(), Failure> {
        if !self.names.is_empty() {
            change(shell, names(&self.names)).await?;
            wait_until_heard(shell).await?;
        }
        let answer = shell.agent().await?.get("/v1/votes").await?;
        shell.print(&answer, |votes: Report| match votes {
            Report::Votes { voters, message, .. } => {
                let mut table = Table::new(&["voter", "is"]);
                for voter in &voters {
                    table.row([
                        voter.node.to_string(),
                        voter.condition.to_string().replace('_', " "),
                    ]);
                }
                let all_well = voters.iter().all(|voter| voter.condition == VoterCondition::Well);
                // Otherwise the message says how many may fail.
                let warning = if all_well && voters.len() < 3 {
                    "\nnone may fail: it takes three voters to survive the loss of one"
                } else {
                    ""
                };
                format!("{table}\n\n{}{warning}", plain(&message))
            }
            _ => "the agent's answer is of another release".to_owned(),
        })
    }
}

/// Asks for other voters, and waits until they vote.
async fn change(shell: &Shell, mut voters: Vec<String>) -> Result<(), Failure> {
    let before =
        shell.agent().await?.get("/v1/view").await?.parse::<gossip::report::View>()?.voters;
    voters.sort_unstable();
    let same = are_same(&before, &voters);
    let events = shell.agent().await?.outcomes().await?;
    let wanted = answer::Voters { voters: voters.clone() };
    shell.agent().await?.call(Method::PUT, "/v1/voters", Some(&wanted)).await?;
    note!(
        "waiting until the voters have decided the change. The request stands for a minute, also \
         if you end this command"
    );
    outcome(events, &voters, same).await
}

/// A reconfiguration resets the voters' health. Waits briefly for their heartbeats, so as not to
/// report an outage.
async fn wait_until_heard(shell: &Shell) -> Result<(), Failure> {
    for _ in 0..POLLS_MAX {
        match shell.agent().await?.get("/v1/votes").await?.parse()? {
            Report::Votes { voters, .. }
                if voters.iter().any(|voter| voter.condition != VoterCondition::Well) =>
            {
                sleep(POLL_INTERVAL).await;
            }
            _ => break,
        }
    }
    Ok(())
}

/// Waits until a view names these voters. If the names are the `same` as before, the change gives
/// the votes to new disks. The names then prove nothing, so this first waits for the change to begin.
async fn outcome(mut events: Lines, voters: &[String], same: bool) -> Result<(), Failure> {
    let mut began = !same;
    while let Some(event) = events.event().await? {
        match event.line.report {
            Report::View(view) => {
                began |= view.next.is_some();
                if began && are_same(&view.voters, voters) && view.next.is_none() {
                    return Ok(());
                }
            }
            Report::VotersAwaited { names, message, .. } => {
                let names: Vec<_> = names.iter().map(|name| plain(name.as_str())).collect();
                note!("waiting for {}: {}", names.join(", "), plain(&message));
            }
            Report::RequestDenied { reason: DenialReason::Unchanged, .. } => return Ok(()),
            Report::RequestDenied { reason, .. } => {
                let why = match reason {
                    DenialReason::Lapsed => {
                        "some of them were not there for a minute: start them with --data, and ask \
                         again. If a voter had accepted the request before, it may still take effect"
                    }
                    DenialReason::Overtaken => {
                        "the voters have changed in another way since: ask again if you still want \
                         it"
                    }
                    _ => "the voters have denied it",
                };
                return Err(Failure::Failed(why.to_owned()));
            }
            _ => {}
        }
    }
    Err(Failure::Failed("the agent has ended before the voters have decided".to_owned()))
}

fn are_same(voters: &[NodeId], names: &[String]) -> bool {
    voters.iter().map(NodeId::as_str).eq(names.iter().map(String::as_str))
}
