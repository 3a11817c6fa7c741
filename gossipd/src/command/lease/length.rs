//! `gossipd lease length`

use std::time::Duration;

use axum::http::Method;
use gossip::report::{DenialReason, Report};
use tokio::time::timeout;

use crate::answer::{self, Leases};
use crate::args::value::duration;
use crate::client::Lines;
use crate::command::Shell;
use crate::failure::Failure;

#[derive(Debug, clap::Args)]
pub(crate) struct Length {
    /// How long leases shall last from now on, on all hosts: 5 heartbeat intervals to 10m
    #[arg(value_name = "DURATION", value_parser = duration)]
    length: Option<Duration>,
    /// How long to wait for the voters [default: as long as it takes]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    wait: Option<Duration>,
}

impl Length {
    pub(super) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        if let Some(length) = self.length {
            let change = timeout(self.wait.unwrap_or(Duration::MAX), change(shell, length));
            let late = "no voter has made leases that long yet: they do so if it suits their own heartbeat intervals";
            return change.await.unwrap_or_else(|_| Err(Failure::Late(late.to_owned())));
        }
        let answer = shell.agent().await?.get("/v1/leases").await?;
        shell.print(&answer, |leases: Leases| match leases.length() {
            Some(length) => format!("{length:?}"),
            None => "there are no voters yet, so there are no leases".to_owned(),
        })
    }
}

/// Asks for another length, and waits until the voters have decided it.
async fn change(shell: &Shell, length: Duration) -> Result<(), Failure> {
    let mut events: Lines = shell.agent().await?.lines("/v1/events", "application/x-ndjson").await?;
    let wanted = answer::Length { length: format!("{}ms", length.as_secs_f64() * 1e3) };
    shell.agent().await?.call(Method::PUT, "/v1/lease-length", Some(&wanted)).await?;
    while let Some(event) = events.event().await? {
        match event.line.report {
            Report::View(view) if (view.lease - length.as_secs_f64()).abs() < 1e-6 => return Ok(()),
            Report::RequestDenied { reason: DenialReason::Unchanged, .. } => return Ok(()),
            _ => {}
        }
    }
    Err(Failure::Failed("the agent has ended before the voters have decided".to_owned()))
}
