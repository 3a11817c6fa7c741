//! `gossipd level`: the cluster version.

use axum::http::Method;
use gossip::report::Report;

use super::Shell;
use crate::failure::Failure;
use crate::print::plain;

/// `gossipd level`
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Level {
    /// Raise the cluster version now. After that, no member can be downgraded to an earlier release
    Raise,
}

pub(crate) async fn run(raise: Option<Level>, shell: &Shell) -> Result<(), Failure> {
    let mut agent = shell.agent().await?;
    if let Some(Level::Raise) = raise {
        shell.done(&agent.call(Method::PUT, "/v1/level", None::<&()>).await?)?;
        shell.explain(
            "The voters raise the cluster version for good, unless it is the highest already. Run \
             `gossipd level` to see the result.",
        );
        return Ok(());
    }
    let answer = agent.get("/v1/level").await?;
    shell.print(&answer, |level: Report| match level {
        Report::Level { level, next: None, .. } => {
            format!("cluster version {level}, the highest of this release")
        }
        Report::Level { level, next: Some(next), behind, .. } if behind.is_empty() => {
            format!(
                "cluster version {level}. It becomes {next} once all have run this release for \
                 long enough (--raise-after)"
            )
        }
        Report::Level { level, next: Some(next), behind, .. } => {
            let behind: Vec<_> = behind.iter().map(|name| plain(name.as_str())).collect();
            format!(
                "cluster version {level}. Upgrade or start {}: they keep it from becoming {next}",
                behind.join(", ")
            )
        }
        _ => "the agent's answer is of another release".to_owned(),
    })
}
