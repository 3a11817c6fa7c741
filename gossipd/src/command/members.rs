//! `gossipd members` and `forget`

use std::fmt::Write as _;

use axum::http::Method;

use super::Shell;
use crate::answer::{Member, Members as Answer};
use crate::args::value::pair;
use crate::client::in_path;
use crate::failure::Failure;
use crate::print::{Table, pairs, plain};

#[derive(Debug, clap::Args)]
pub(crate) struct Members {
    /// Only members that can receive requests: responsive, ready, not draining and not excluded
    #[arg(long)]
    usable: bool,
    /// Only those with this metadata
    #[arg(long, value_name = "KEY=VALUE", value_parser = pair)]
    meta: Vec<(String, String)>,
    /// Also show the suspicion level of each member, and the φ and timeout of each neighbour
    #[arg(long)]
    levels: bool,
}

impl Members {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let mut path = "/v1/members?".to_owned();
        if self.usable {
            path.push_str("usable&");
        }
        for (key, value) in &self.meta {
            // Writing to a string does not fail.
            _ = write!(path, "meta.{}={}&", in_path(key), in_path(value));
        }
        let answer = shell.agent().await?.get(&path).await?;
        shell.print(&answer, |Answer { members }| describe(&members, self.levels))
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct Forget {
    /// Name of the member
    name: String,
}

impl Forget {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let path = format!("/v1/members/{}", in_path(&self.name));
        shell.done(&shell.agent().await?.call(Method::DELETE, &path, None::<&()>).await?)?;
        shell.explain(&format!(
            "All members forget {}. If it is still running, it rejoins by itself.",
            self.name
        ));
        Ok(())
    }
}

/// The table, and below it a line for each member that the default pool keeps out.
fn describe(members: &[Member], with_levels: bool) -> String {
    let mut text = table(members, with_levels).to_string();
    for Member { member, exclusion, .. } in members {
        if let Some(exclusion) = exclusion {
            let name = plain(member.node.as_str());
            _ = write!(text, "\n{name} is in no pool: {}", exclusion.summary());
        }
    }
    text
}

fn table(members: &[Member], with_levels: bool) -> Table {
    let mut headings = vec!["name", "verdict", "suspected by"];
    if with_levels {
        headings.extend(["level", "φ", "timeout"]);
    }
    headings.extend(["address", "metadata"]);
    let mut table = Table::new(&headings);
    for Member { member, unreachable, level, phi, timeout, .. } in members {
        let accusers = match member.accusers {
            _ if *unreachable => "unreachable".to_owned(),
            0 => "nobody".to_owned(),
            count => count.to_string(),
        };
        let mut cells = vec![member.node.to_string(), member.verdict.to_string(), accusers];
        if with_levels {
            let absent = || "-".to_owned();
            cells.push(level.suspicion_level.map_or_else(absent, |level| format!("{level:.1}")));
            cells.push(phi.map_or_else(absent, |phi| format!("{phi:.1}")));
            cells.push(timeout.map_or_else(absent, |seconds| format!("{seconds:.3}s")));
        }
        cells.extend([member.addr.to_string(), pairs(&member.metadata)]);
        table.row(cells);
    }
    table
}
