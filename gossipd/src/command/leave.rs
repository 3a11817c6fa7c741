//! `gossipd leave`

use axum::http::Method;
use gossip::report::Report;
use serde_json::{Map, Value};

use super::Shell;
use super::outage::Stakes;
use crate::answer::{Leases, Members};
use crate::client::Answer;
use crate::failure::Failure;
use crate::print::{self, plain};

const UNTIL_BACK: &str = "Until it or another voter is back";

/// Asks the agent to leave, and waits until it has.
pub(crate) async fn run(shell: &Shell) -> Result<(), Failure> {
    let mut events = shell.agent().await?.outcomes().await?;
    let Leases { leases, length, .. } = shell.agent().await?.get("/v1/leases").await?.parse()?;
    let Members { members } = shell.agent().await?.get("/v1/members").await?.parse()?;
    let stakes = Stakes::read(shell).await?;
    if !stakes.hands_vote_over {
        stakes.warn_of_majority(UNTIL_BACK);
    }
    for held in leases.iter().filter(|lease| lease.held_here) {
        note!("waiting until the holder of lease {} has finished", plain(held.lease.as_str()));
    }
    shell.agent().await?.call(Method::POST, "/v1/leave", None::<&()>).await?;
    let mut vote_not_handed_over = false;
    while let Some(line) = events.next().await? {
        let answer = Answer(line.into());
        let (node, reason, is_unconfirmed) =
            match answer.parse::<crate::answer::EventRecord>()?.line.report {
                Report::Stopped { node, reason, unconfirmed, .. } => (node, reason, unconfirmed),
                Report::VoteNotHandedOver { message, .. } => {
                    note!("{}", plain(&message));
                    stakes.warn_of_majority(UNTIL_BACK);
                    vote_not_handed_over = true;
                    continue;
                }
                Report::StateNotHandedOver { message, .. } => {
                    note!("{}", plain(&message));
                    continue;
                }
                _ => continue,
            };
        if reason != "left" {
            return Err(Failure::Failed(format!("{} has stopped: {reason}", plain(node.as_str()))));
        }
        stakes.explain_released_leases(shell);
        return if shell.json {
            let mut stopped: Map<String, Value> = answer.parse()?;
            stopped.insert("vote_not_handed_over".to_owned(), vote_not_handed_over.into());
            print::line(Value::Object(stopped).to_string())
        } else if is_unconfirmed && members.len() > 1 {
            print::line(unconfirmed(&plain(node.as_str()), length.is_some()))
        } else {
            print::line(format!("{} has left", plain(node.as_str())))
        };
    }
    Err(Failure::Failed("the agent has ended, and has not said that it has left".to_owned()))
}

/// What happens after a leave that no other member has heard of.
fn unconfirmed(node: &str, has_voters: bool) -> String {
    let then = if has_voters {
        "the voters declare it dead, unless it is a voter whose absence leaves them no majority"
    } else {
        "list it as unreachable until --forget-after has passed, or you run `gossipd forget` there"
    };
    format!(
        "{node} has stopped, but the other members were not told: none confirmed the leave. They \
         see a crash, so they remove it from their pools, and {then}"
    )
}
