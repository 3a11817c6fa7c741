//! `gossipd wait`, for scripts: returns when something is so.

use std::time::Duration;

use clap::Subcommand;
use tokio::time::{sleep, timeout};

use super::Shell;
use crate::answer::{About, Own};
use crate::args::value::duration;
use crate::client::{Answer, in_path};
use crate::failure::Failure;

/// How often to look again though nothing has happened: what this member only reads from others comes without an event.
const LOOK_AGAIN: Duration = Duration::from_secs(1);
/// How often to look whether there is an agent.
const KNOCK_AGAIN: Duration = Duration::from_millis(100);

/// The command also waits for the agent itself, so it can be started before that.
#[derive(Debug, clap::Args)]
pub(crate) struct Wait {
    #[command(subcommand)]
    until: Until,
    /// How long to wait, for instance 30s. Then the exit status is 75 [default: as long as it takes]
    #[arg(long, global = true, value_name = "DURATION", value_parser = duration)]
    timeout: Option<Duration>,
}

#[derive(Debug, Subcommand)]
enum Until {
    /// Until this member knows the cluster
    Ready,
    /// Until a majority of the voters is in reach, so that leases can be granted here
    Quorum,
    /// Until somebody is a member that may be sent work
    Member { name: String },
    /// Until somebody is dead or has left
    Gone { name: String },
}

impl Wait {
    pub(super) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let mut why_not = String::new();
        let wait = self.until.wait(shell, &mut why_not);
        let answer = match self.timeout {
            None => wait.await?,
            Some(longest) => match timeout(longest, wait).await {
                Ok(answer) => answer?,
                Err(_) => return Err(Failure::Late(format!("not within {longest:?}: {why_not}"))),
            },
        };
        shell.done(&answer)
    }
}

impl Until {
    /// Says at any time what is still missing.
    async fn wait(&self, shell: &Shell, why_not: &mut String) -> Result<Answer, Failure> {
        let mut told = false;
        loop {
            *why_not = self.missing();
            match self.follow(shell).await {
                Ok(Some(answer)) => return Ok(answer),
                // It has ended. The next one may be on its way.
                Ok(None) => {}
                Err(failure @ Failure::NoAgent { .. }) => {
                    *why_not = failure.to_string();
                    if !std::mem::replace(&mut told, true) {
                        eprintln!("waiting for an agent at {}", shell.socket.display());
                    }
                }
                Err(Failure::Refused(problem)) if problem.is_temporary() => *why_not = problem.message,
                Err(failure) => return Err(failure),
            }
            sleep(KNOCK_AGAIN).await;
        }
    }

    /// What is so as long as the agent answers and this command waits.
    fn missing(&self) -> String {
        match self {
            Self::Ready => "this member has not met the cluster yet: see `gossipd doctor`".to_owned(),
            Self::Quorum => "no majority of the voters is in reach: see `gossipd voters`".to_owned(),
            Self::Member { name } => format!("{name} is no member that may be sent work: see `gossipd why`"),
            Self::Gone { name } => format!("{name} is still a member: see `gossipd why`"),
        }
    }

    /// Looks after each event of one agent. `None` if that ends.
    async fn follow(&self, shell: &Shell) -> Result<Option<Answer>, Failure> {
        let mut events = shell.agent().await?.lines("/v1/events", "application/x-ndjson").await?;
        loop {
            if let Some(answer) = self.look(shell).await? {
                return Ok(Some(answer));
            }
            if let Ok(event) = timeout(LOOK_AGAIN, events.next()).await
                && event?.is_none()
            {
                return Ok(None);
            }
        }
    }

    /// The answer that shows that it is so.
    async fn look(&self, shell: &Shell) -> Result<Option<Answer>, Failure> {
        let mut agent = shell.agent().await?;
        let (Self::Member { name } | Self::Gone { name }) = self else {
            let answer = agent.get("/v1/self").await?;
            let own: Own = answer.parse()?;
            let is_so = if matches!(self, Self::Ready) { own.ready } else { own.quorum };
            return Ok(is_so.then_some(answer));
        };
        let wants_member = matches!(self, Self::Member { .. });
        match agent.get(&format!("/v1/members/{}", in_path(name))).await {
            Ok(answer) => {
                let about: About = answer.parse()?;
                let is_so = if wants_member { about.usable } else { about.addr.is_none() };
                Ok(is_so.then_some(answer))
            }
            Err(Failure::Refused(problem)) if problem.is_not_found() => {
                Ok((!wants_member).then(|| Answer("{}".into())))
            }
            Err(failure) => Err(failure),
        }
    }
}
