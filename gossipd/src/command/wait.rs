//! `gossipd wait`, for scripts: returns when a condition holds.

use std::time::Duration;

use clap::Subcommand;
use gossip::report::{Report, VoterCondition};
use tokio::time::{Instant, timeout};

use super::Shell;
use crate::answer::{About, Own};
use crate::args::value::duration;
use crate::client::{Answer, Client, Deadline, in_path};
use crate::failure::Failure;

/// How often to check without an event: some conditions change without one.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// After this long, `wait ready` says why it waits. A member usually joins much sooner.
const EXPLAINED_AFTER: Duration = Duration::from_secs(3);

/// The command also waits for the agent itself, so it can be started before that.
#[derive(Debug, clap::Args)]
pub(crate) struct Wait {
    #[command(subcommand)]
    until: Until,
    /// How long to wait, for example 30s, before exiting with status 75. With 0, check only once
    /// [default: no limit]
    #[arg(long, global = true, value_name = "DURATION", value_parser = duration)]
    timeout: Option<Duration>,
}

#[derive(Debug, Subcommand)]
enum Until {
    /// Until this member has joined the cluster
    Ready,
    /// Until this member can reach a majority of the voters, so that it can acquire leases
    Quorum,
    /// Until all voters are well, so that the next one can be restarted
    Voters,
    /// Until the named node is a member that can receive requests
    Member { name: String },
    /// Until the named node is not a member: it is dead, has left or was forgotten. Status 68 if
    /// the cluster does not know the name
    Gone { name: String },
}

impl Wait {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let deadline = Deadline::after(self.timeout);
        let (mut announced, mut was_known) = (false, false);
        loop {
            let reason = match self.until.follow(shell, deadline, &mut was_known).await {
                Ok(Some(answer)) => return shell.done(&answer),
                Ok(None) => self.until.missing(),
                Err(failure) if failure.is_temporary() => {
                    if matches!(failure, Failure::NoAgent { .. })
                        && !std::mem::replace(&mut announced, true)
                    {
                        note!("waiting for an agent at {}", shell.socket.display());
                    }
                    failure.to_string()
                }
                Err(failure) => return Err(failure),
            };
            if !deadline.pause_before_retry().await {
                return Err(Failure::Late(format!(
                    "not within {:?}: {reason}",
                    self.timeout.unwrap_or_default()
                )));
            }
        }
    }
}

impl Until {
    /// Why the condition does not hold.
    fn missing(&self) -> String {
        match self {
            Self::Ready => {
                "this member has not met the cluster yet, and may be cut off: see `gossipd doctor`. \
                 In a new cluster, start the first seed before you wait for another member".to_owned()
            }
            Self::Quorum => {
                "there are no voters, or no majority is reachable: see `gossipd voters`".to_owned()
            }
            Self::Voters => {
                "not all voters are well, so do not stop another one: see `gossipd voters`".to_owned()
            }
            Self::Member { name } => {
                format!("{name} is not a member that can receive requests: see `gossipd why`")
            }
            Self::Gone { name } => format!("{name} is still a member: see `gossipd why`"),
        }
    }

    /// Checks the condition after each event of one agent. `None` if that agent ends, or the
    /// deadline passes.
    async fn follow(
        &self,
        shell: &Shell,
        deadline: Deadline,
        was_known: &mut bool,
    ) -> Result<Option<Answer>, Failure> {
        let agent = async || Ok::<_, Failure>(shell.agent().await?.until(deadline));
        // The condition is checked even if the agent has no room for another stream.
        let mut events = agent().await?.lines("/v1/events", "application/x-ndjson").await;
        let mut explain_at = matches!(self, Self::Ready).then(|| Instant::now() + EXPLAINED_AFTER);
        loop {
            let answer = self.check(agent().await?, was_known).await?;
            if answer.is_some() || deadline.has_passed() {
                return Ok(answer);
            }
            if explain_at.is_some_and(|at| Instant::now() >= at) {
                note!("waiting: {}", self.missing());
                explain_at = None;
            }
            let Ok(events) = &mut events else { return events.map(|_| None) };
            if let Ok(event) = timeout(deadline.cap(POLL_INTERVAL), events.next()).await
                && event?.is_none()
            {
                return Ok(None);
            }
        }
    }

    /// The answer that shows that the condition holds. `was_known` remembers that the named node
    /// has been a member during this wait.
    async fn check(
        &self,
        mut agent: Client,
        was_known: &mut bool,
    ) -> Result<Option<Answer>, Failure> {
        if matches!(self, Self::Voters) {
            return healthy_voters(agent).await;
        }
        let (Self::Member { name } | Self::Gone { name }) = self else {
            let answer = agent.get("/v1/self").await?;
            let own: Own = answer.parse()?;
            let is_so = if matches!(self, Self::Ready) { own.ready } else { own.quorum };
            return Ok(is_so.then_some(answer));
        };
        let wants_member = matches!(self, Self::Member { .. });
        match agent.get(&format!("/v1/members/{}", in_path(name))).await {
            Ok(answer) => {
                *was_known = true;
                let about: About = answer.parse()?;
                let is_so = if wants_member {
                    about.usable
                } else {
                    // An agent that is alone knows its stored voters, but not whether they run.
                    about.addr.is_none() && !agent.get("/v1/self").await?.parse::<Own>()?.alone
                };
                Ok(is_so.then_some(answer))
            }
            Err(Failure::Refused(problem)) if problem.is_not_found() => match self {
                Self::Gone { .. } if *was_known => Ok(Some(Answer("{}".into()))),
                Self::Gone { .. } => Err(Failure::UnknownNode(name.clone())),
                _ => Ok(None),
            },
            Err(failure) => Err(failure),
        }
    }
}

/// The voters' health, if all are well. A quorum is not enough, because a voter that cannot vote is
/// in quorum through the others.
async fn healthy_voters(mut agent: Client) -> Result<Option<Answer>, Failure> {
    if !agent.get("/v1/self").await?.parse::<Own>()?.quorum {
        return Ok(None);
    }
    let answer = agent.get("/v1/votes").await?;
    let Report::Votes { voters, .. } = answer.parse()? else { return Ok(None) };
    Ok(voters.iter().all(|voter| voter.condition == VoterCondition::Well).then_some(answer))
}
