//! `gossipd pool`, `place` and `holder`: where to send work.

use std::num::NonZeroUsize;

use gossip::lease::LeaseName;
use serde::de::DeserializeOwned;

use super::Shell;
use crate::answer::{LeaseHolder, Peers};
use crate::args::value::pair;
use crate::client::{Answer, in_path};
use crate::failure::Failure;
use crate::print::{self, Table, pairs, plain};

/// Which members belong to the pool.
#[derive(Debug, clap::Args)]
struct Filter {
    /// Only members with this metadata. Can be repeated
    #[arg(long, value_name = "KEY=VALUE", value_parser = pair)]
    meta: Vec<(String, String)>,
    /// Only members in this zone
    #[arg(long)]
    zone: Option<String>,
    /// Also members that are not ready or are draining
    #[arg(long)]
    include_unready: bool,
}

impl Filter {
    fn query(&self) -> String {
        let meta = self
            .meta
            .iter()
            .map(|(key, value)| format!("&meta.{}={}", in_path(key), in_path(value)));
        let zone = self.zone.iter().map(|zone| format!("&zone={}", in_path(zone)));
        format!("include-unready={}{}", self.include_unready, meta.chain(zone).collect::<String>())
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct Pool {
    #[command(flatten)]
    filter: Filter,
    /// Print the pool again whenever it changes
    #[arg(long)]
    watch: bool,
}

impl Pool {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let path = format!("/v1/pool?{}&watch={}", self.filter.query(), self.watch);
        if self.watch {
            return follow(shell, &path, |peers| table(&peers) + "\n").await;
        }
        shell.print(&shell.agent().await?.get(&path).await?, |peers| table(&peers))
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct Place {
    /// Any text, such as the id of a user or a shard
    key: String,
    /// How many members to list, the owner first. A smaller pool gives fewer
    #[arg(long, value_name = "COUNT", default_value = "1")]
    replicas: NonZeroUsize,
    /// Use every zone once before using one again
    #[arg(long)]
    across_zones: bool,
    #[command(flatten)]
    filter: Filter,
}

impl Place {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let Self { key, replicas, across_zones, filter } = self;
        let path = format!(
            "/v1/placement?key={}&replicas={replicas}&across-zones={across_zones}&{}",
            in_path(key),
            filter.query()
        );
        let answer = shell.agent().await?.get(&path).await?;
        if answer.parse::<Peers>()?.members.is_empty() {
            shell.done(&answer)?;
            return Err(Failure::Failed(
                "no member of the pool can take the key: see `gossipd pool`".to_owned(),
            ));
        }
        shell.print(&answer, |peers| table(&peers))
    }
}

fn table(peers: &Peers) -> String {
    let mut table = Table::new(&["name", "address", "metadata"]);
    for peer in &peers.members {
        table.row([peer.node.to_string(), peer.addr.to_string(), pairs(&peer.metadata)]);
    }
    table.to_string()
}

#[derive(Debug, clap::Args)]
pub(crate) struct Holder {
    /// Name of the lease
    #[arg(value_parser = |name: &str| LeaseName::new(name))]
    name: LeaseName,
    /// Print the holder again whenever it changes
    #[arg(long)]
    watch: bool,
}

impl Holder {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let path = format!("/v1/holders/{}?watch={}", in_path(self.name.as_str()), self.watch);
        // A name contains no blank, so these texts cannot be mistaken for one.
        let name = |lease: LeaseHolder| match lease.holder {
            Some(holder) if holder.ended => "(holder ended)".to_owned(),
            Some(holder) => plain(holder.node.as_str()),
            None if lease.unknown => "(holder unknown)".to_owned(),
            None => String::new(),
        };
        if self.watch {
            return follow(shell, &path, name).await;
        }
        let answer = shell.agent().await?.get(&path).await?;
        let failure = match answer.parse::<LeaseHolder>()?.holder {
            Some(holder) if holder.ended => {
                Failure::HolderEnded { lease: self.name.clone(), node: holder.node }
            }
            Some(_) => return shell.print(&answer, name),
            None => Failure::Failed(format!("lease \"{}\" has no holder", self.name)),
        };
        shell.done(&answer)?;
        Err(failure)
    }
}

/// Prints each item of a stream, and fails when the agent ends.
async fn follow<T: DeserializeOwned>(
    shell: &Shell,
    path: &str,
    as_text: impl Fn(T) -> String,
) -> Result<(), Failure> {
    let mut lines = shell.agent().await?.lines(path, "application/x-ndjson").await?;
    let mut last = None;
    while let Some(line) = lines.next().await? {
        let text =
            if shell.json { line } else { as_text(Answer(line.into()).parse()?).into_bytes() };
        // A change may concern only what the text leaves out.
        if last.as_ref() != Some(&text) {
            print::line(last.insert(text))?;
        }
    }
    Err(Failure::AgentStopped)
}
