//! Commands that change the agent's own member: `meta`, `set-ready`, `drain`, `seeds`, `pause`,
//! `resume`, `leave`.

use std::time::Duration;

use axum::http::Method;
use clap::Subcommand;
use gossip::report::Report;
use serde_json::{Map, Value};

use super::{Shell, period};
use crate::answer::{Changed, Leases, Length, Seeds};
use crate::args::value::{duration, names, part};
use crate::client::{Answer, in_path, in_query};
use crate::failure::Failure;
use crate::print::{self, plain};

#[derive(Debug, Subcommand)]
pub(crate) enum Meta {
    /// Set an entry, for all members to see
    Set { key: String, value: String },
    /// Remove an entry
    Remove { key: String },
}

impl Meta {
    pub(crate) async fn run(self, shell: &Shell) -> Result<(), Failure> {
        let mut agent = shell.agent().await?;
        let (Self::Set { key, .. } | Self::Remove { key }) = &self;
        let path = format!("/v1/metadata/{}", in_path(key));
        let answer = match &self {
            Self::Set { value, .. } => agent.put_text(&path, value).await?,
            Self::Remove { .. } => agent.call(Method::DELETE, &path, None::<&()>).await?,
        };
        print_changed(shell, &answer)
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct SetReady {
    /// true or false
    #[arg(action = clap::ArgAction::Set)]
    ready: bool,
    /// Become not ready after that long, unless the call is repeated. For health checks
    #[arg(long, value_name = "DURATION", value_parser = period)]
    ttl: Option<Duration>,
}

impl SetReady {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let Some(ttl) = self.ttl else { return switch(shell, "/v1/ready", self.ready).await };
        if !self.ready {
            return Err(Failure::Arguments(format!(
                "--ttl {ttl:?} is for `set-ready true` only, since a member never becomes ready by \
                 itself: leave it out"
            )));
        }
        let path = format!("/v1/ready?ttl={}", in_query(ttl));
        match shell.agent().await?.call(Method::POST, &path, None::<&()>).await {
            Err(Failure::Refused(problem)) if problem.error == "method" => Err(Failure::Failed(
                "the agent is of an earlier release, which has no --ttl: upgrade it".to_owned(),
            )),
            answer => print_changed(shell, &answer?),
        }
    }
}

/// Switches readiness or draining on or off.
pub(crate) async fn switch(shell: &Shell, path: &str, on: bool) -> Result<(), Failure> {
    let method = if on { Method::PUT } else { Method::DELETE };
    print_changed(shell, &shell.agent().await?.call(method, path, None::<&()>).await?)
}

fn print_changed(shell: &Shell, answer: &Answer) -> Result<(), Failure> {
    shell.print(answer, |Changed { changed }| {
        (if changed { "changed" } else { "it is so already" }).to_owned()
    })
}

#[derive(Debug, clap::Args)]
pub(crate) struct SetSeeds {
    /// The new seeds, separated by commas or blanks
    #[arg(required = true, value_name = "HOST:PORT", value_delimiter = ',', value_parser = part)]
    seeds: Vec<String>,
}

impl SetSeeds {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let seeds = Seeds { seeds: names(&self.seeds) };
        match shell.agent().await?.call(Method::PUT, "/v1/seeds", Some(&seeds)).await {
            Err(Failure::Refused(problem)) if problem.is_not_found() => Err(Failure::Failed(
                "the agent is of an earlier release, which cannot change its seeds: upgrade it"
                    .to_owned(),
            )),
            answer => print_changed(shell, &answer?),
        }
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct Pause {
    /// For how long at most, for instance 30s
    #[arg(value_name = "DURATION", value_parser = duration)]
    length: Duration,
}

impl Pause {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let length = Length { length: format!("{}ms", self.length.as_millis()) };
        shell.done(&shell.agent().await?.call(Method::POST, "/v1/pause", Some(&length)).await?)
    }
}

pub(crate) async fn resume(shell: &Shell) -> Result<(), Failure> {
    shell.done(&shell.agent().await?.call(Method::DELETE, "/v1/pause", None::<&()>).await?)
}

/// Asks the agent to leave, and waits until it has.
pub(crate) async fn leave(shell: &Shell) -> Result<(), Failure> {
    let mut events = shell.agent().await?.outcomes().await?;
    let Leases { leases, .. } = shell.agent().await?.get("/v1/leases").await?.parse()?;
    for held in leases.iter().filter(|lease| lease.held_here) {
        eprintln!("waiting until the holder of lease {} has finished", plain(held.lease.as_str()));
    }
    shell.agent().await?.call(Method::POST, "/v1/leave", None::<&()>).await?;
    let mut vote_not_handed_over = false;
    while let Some(line) = events.next().await? {
        let answer = Answer(line.into());
        let (node, reason) = match answer.parse::<crate::answer::EventRecord>()?.line.report {
            Report::Stopped { node, reason, .. } => (node, reason),
            Report::VoteNotHandedOver { message, .. } => {
                eprintln!("{}", plain(&message));
                vote_not_handed_over = true;
                continue;
            }
            Report::StateNotHandedOver { message, .. } => {
                eprintln!("{}", plain(&message));
                continue;
            }
            _ => continue,
        };
        if reason != "left" {
            return Err(Failure::Failed(format!("{} has stopped: {reason}", plain(node.as_str()))));
        }
        return if shell.json {
            let mut stopped: Map<String, Value> = answer.parse()?;
            stopped.insert("vote_not_handed_over".to_owned(), vote_not_handed_over.into());
            print::line(Value::Object(stopped).to_string())
        } else {
            print::line(format!("{} has left", plain(node.as_str())))
        };
    }
    Err(Failure::Failed("the agent has ended, and has not said that it has left".to_owned()))
}
