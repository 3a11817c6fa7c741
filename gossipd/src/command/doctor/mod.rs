//! `gossipd doctor`: one line for each thing that was looked at, the worst first, with what to do.

mod cluster;
mod host;
mod seeds;

use std::process::ExitCode;

use gossip::report::Report;
use serde::Serialize;

use super::Shell;
use crate::answer::{EventRecord, Own};
use crate::client::{Answer, Client};
use crate::failure::Failure;
use crate::print::{self, plain};
use crate::settings::Settings;

/// What one check has found.
#[derive(Debug, Serialize)]
struct Finding {
    state: State,
    /// What was looked at.
    check: &'static str,
    /// What is so, and what to do about it.
    message: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
enum State {
    /// Something does not work, or soon will not.
    Wrong,
    /// It works, and could be better; or it could not be checked.
    Note,
    Good,
}

impl Finding {
    fn wrong(check: &'static str, message: impl Into<String>) -> Self {
        Self { state: State::Wrong, check, message: message.into() }
    }

    fn note(check: &'static str, message: impl Into<String>) -> Self {
        Self { state: State::Note, check, message: message.into() }
    }

    fn good(check: &'static str, message: impl Into<String>) -> Self {
        Self { state: State::Good, check, message: message.into() }
    }
}

/// What the agent says of itself, for all checks.
#[derive(Debug)]
struct AgentState {
    own: Own,
    settings: Settings,
    /// All events that the agent still has, the oldest first.
    events: Vec<EventRecord>,
    counters: gossip::report::Counters,
    /// None before there are any.
    votes: Option<Report>,
    view: Option<gossip::report::View>,
    keys: Option<Report>,
}

impl AgentState {
    async fn read(agent: &mut Client) -> Result<Self, Failure> {
        let events = agent.get("/v1/events?past").await?;
        let events = events.0.split(|&byte| byte == b'\n').filter(|line| !line.is_empty());
        Ok(Self {
            own: agent.get("/v1/self").await?.parse()?,
            settings: agent.get("/v1/settings").await?.parse()?,
            events: events.filter_map(|line| serde_json::from_slice(line).ok()).collect(),
            counters: agent.get("/v1/counters").await?.parse()?,
            votes: if_any(agent.get("/v1/votes").await)?,
            view: if_any(agent.get("/v1/view").await)?,
            keys: if_any(agent.get("/v1/keys").await)?,
        })
    }

    /// The value of an option that the agent was started with.
    fn setting(&self, name: &str) -> Option<&str> {
        self.settings.value(name)
    }
}

/// The answer, unless there is nothing to tell yet.
fn if_any<T: serde::de::DeserializeOwned>(answer: Result<Answer, Failure>) -> Result<Option<T>, Failure> {
    match answer {
        Ok(answer) => answer.parse().map(Some),
        Err(Failure::Refused(problem)) if problem.is_not_found() => Ok(None),
        Err(failure) => Err(failure),
    }
}

/// Status 1 if anything is wrong.
pub(super) async fn run(shell: &Shell) -> Result<ExitCode, Failure> {
    let mut agent = shell.agent().await?;
    let state = AgentState::read(&mut agent).await?;
    let mut findings = seeds::check(&state).await;
    findings.extend(host::check(&state));
    findings.extend(cluster::check(&state));
    findings.sort_by_key(|finding| finding.state);
    if shell.json {
        let json =
            serde_json::to_vec(&findings).map_err(Failure::system("the findings cannot be written"))?;
        print::line(json)?;
    } else {
        for Finding { state, check, message } in &findings {
            let sign = match state {
                State::Wrong => "✕",
                State::Note => "·",
                State::Good => "✓",
            };
            print::line(format!("{sign} {check}: {}", plain(message)))?;
        }
    }
    let wrong = findings.iter().any(|finding| finding.state == State::Wrong);
    Ok(if wrong { ExitCode::FAILURE } else { ExitCode::SUCCESS })
}
