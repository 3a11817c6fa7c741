//! Commands that change the agent's own member: `meta`, `set-ready`, `drain`, `seeds`, `pause`,
//! `resume`. Each says how long its change lasts.

use std::time::Duration;

use axum::http::Method;
use clap::Subcommand;
use gossip::Metadata;

use super::outage::{self, Stakes};
use super::{Shell, period};
use crate::answer::{Changed, Leases, Length, Seeds};
use crate::args::value::{duration, names, part};
use crate::client::{Answer, in_path, in_query};
use crate::failure::Failure;
use crate::metadata::is_status;
use crate::settings::Settings;

const IS_READY: &str =
    "This member is ready. If the agent restarts with --not-ready, it waits for this call again.";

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
        let has_changed = print_changed(shell, &answer)?;
        if has_changed && key == Metadata::READY && matches!(self, Self::Remove { .. }) {
            shell.explain(IS_READY);
        } else if has_changed {
            shell.explain(&format!("The change {}.", restart_clause(shell, key).await?));
        }
        Ok(())
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct SetReady {
    /// true or false
    #[arg(action = clap::ArgAction::Set)]
    ready: bool,
    /// Become not ready after this time, unless the call is repeated. For health checks
    #[arg(long, value_name = "DURATION", value_parser = period)]
    ttl: Option<Duration>,
}

impl SetReady {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let Some(ttl) = self.ttl else { return self.without_limit(shell).await };
        if !self.ready {
            return Err(Failure::Arguments(format!(
                "--ttl {ttl:?} is for `set-ready true` only, since a member never becomes ready by \
                 itself: leave it out"
            )));
        }
        let path = format!("/v1/ready?ttl={}", in_query(ttl));
        let answer = shell.agent().await?.call(Method::POST, &path, None::<&()>).await?;
        let has_changed = print_changed(shell, &answer)?;
        if has_changed {
            shell.explain(&format!(
                "This member is ready for {ttl:?}, unless you repeat the call. After a restart of \
                 the agent, it is not ready until the next call."
            ));
        }
        Ok(())
    }

    async fn without_limit(&self, shell: &Shell) -> Result<(), Failure> {
        let has_changed = switch(shell, "/v1/ready", self.ready).await?;
        if has_changed && self.ready {
            shell.explain(IS_READY);
        } else if has_changed {
            let clause = restart_clause(shell, Metadata::READY).await?;
            shell
                .explain(&format!("Pools leave this member out until it is ready. That {clause}."));
        }
        Ok(())
    }
}

/// Takes the member out of all pools. Says what that does not cover even if it was draining
/// already, because maintenance is about to begin.
pub(crate) async fn drain(shell: &Shell) -> Result<(), Failure> {
    switch(shell, "/v1/drain", true).await?;
    let clause = restart_clause(shell, Metadata::DRAINING).await?;
    shell.explain(&format!("Pools leave this member out until `gossipd undrain`. That {clause}."));
    let Leases { leases, awaited_here, .. } =
        shell.agent().await?.get("/v1/leases").await?.parse()?;
    for held in leases.iter().filter(|lease| lease.held_here) {
        shell.explain(&format!(
            "This host still holds the lease {:?}, which a drain does not affect. To move it, stop \
             the program that holds it.",
            held.lease.as_str()
        ));
    }
    for lease in awaited_here {
        shell.explain(&format!(
            "A program on this host waits for the lease {:?}, and can get it despite the drain. To \
             prevent that, stop the program.",
            lease.as_str()
        ));
    }
    let stakes = Stakes::read(shell).await?;
    stakes.warn_of_majority(if stakes.hands_vote_over {
        "If it stops without handing its vote over"
    } else {
        "If you stop it"
    });
    Ok(())
}

pub(crate) async fn undrain(shell: &Shell) -> Result<(), Failure> {
    let has_changed = switch(shell, "/v1/drain", false).await?;
    if has_changed {
        shell.explain("The drain has ended. Pools include this member again if it is ready.");
    }
    Ok(())
}

/// Says whether a change of this entry of the metadata outlasts a restart.
async fn restart_clause(shell: &Shell, key: &str) -> Result<&'static str, Failure> {
    let settings: Settings = shell.agent().await?.get("/v1/settings").await?.parse()?;
    Ok(match settings.value("data") {
        Some(_) => "is stored, so it survives a restart of the agent",
        None if is_status(key) => {
            "survives a restart of the agent. Without --data it is stored beside the socket, so it \
             is lost if that directory is deleted, as by a reboot"
        }
        None => "ends when the agent restarts, because the agent runs without --data",
    })
}

/// Switches readiness or draining on or off. Returns whether that has changed anything.
async fn switch(shell: &Shell, path: &str, on: bool) -> Result<bool, Failure> {
    let method = if on { Method::PUT } else { Method::DELETE };
    print_changed(shell, &shell.agent().await?.call(method, path, None::<&()>).await?)
}

/// Prints whether a request has changed anything, and returns that.
fn print_changed(shell: &Shell, answer: &Answer) -> Result<bool, Failure> {
    shell.print(answer, |Changed { changed }| {
        (if changed { "changed" } else { "it is so already" }).to_owned()
    })?;
    Ok(answer.parse::<Changed>()?.changed)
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
        let answer = shell.agent().await?.call(Method::PUT, "/v1/seeds", Some(&seeds)).await?;
        let has_changed = print_changed(shell, &answer)?;
        if has_changed {
            shell
                .explain("These seeds apply until the agent restarts, when it uses --seeds again.");
        }
        Ok(())
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct Pause {
    /// Maximum length of the pause, for example 30s
    #[arg(value_name = "DURATION", value_parser = duration)]
    length: Duration,
}

impl Pause {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let length = Length { length: format!("{}ms", self.length.as_millis()) };
        let stakes = Stakes::read(shell).await?;
        shell.done(&shell.agent().await?.call(Method::POST, "/v1/pause", Some(&length)).await?)?;
        shell.explain(&format!(
            "Pools leave this member out for {:?}, or until `gossipd resume`. The other members \
             tolerate its silence meanwhile, but for at most 5 minutes by default.",
            self.length
        ));
        for lease in &stakes.leases {
            outage::warn(&format!(
                "This host holds the lease {:?}. While the host is silent it cannot use the lease, \
                 and no other member can get it until the pause ends. To avoid that, stop the \
                 program that holds it first.",
                lease.as_str()
            ));
        }
        stakes.warn_of_majority("While it is silent");
        Ok(())
    }
}

pub(crate) async fn resume(shell: &Shell) -> Result<(), Failure> {
    shell.done(&shell.agent().await?.call(Method::DELETE, "/v1/pause", None::<&()>).await?)?;
    shell.explain("No pause is announced any more, so the other members expect heartbeats.");
    Ok(())
}
