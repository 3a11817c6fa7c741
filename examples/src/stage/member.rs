//! What a process needs to know to join the cluster of `fencing` or `leader`.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use gossip::Node;

use crate::list::{List, parse_list};

/// The cluster settings of one process. All processes are voters.
#[derive(Debug, Clone, Args)]
pub struct Member {
    /// Name of this process: one of --voters, and the same after a restart
    #[arg(long)]
    pub name: String,
    /// IP address and UDP port to listen on
    #[arg(long, value_name = "IP:PORT")]
    bind: SocketAddr,
    /// Addresses of all processes, separated by commas; the address of this process may be among
    /// them
    #[arg(long, value_name = "IP:PORT", value_delimiter = ',')]
    peers: Vec<SocketAddr>,
    /// Names of all processes, separated by commas or blanks, the same list for each: a majority of
    /// them grants the lease
    #[arg(long, value_name = "NAMES", value_parser = parse_list)]
    voters: Vec<List>,
    /// Directory where this process keeps its votes and promises across restarts; each process
    /// needs its own
    #[arg(long, value_name = "DIR")]
    pub data: PathBuf,
}

impl Member {
    /// Creates one member for each name, with the address at the same position.
    pub fn all(names: &[&str], addrs: &[SocketAddr], dir: &Path) -> Vec<Self> {
        let voters: List = names.iter().map(ToString::to_string).collect();
        let member = |(name, addr): (&&str, &SocketAddr)| Self {
            name: name.to_string(),
            bind: *addr,
            peers: addrs.to_vec(),
            voters: vec![voters.clone()],
            data: dir.join(name),
        };
        names.iter().zip(addrs).map(member).collect()
    }

    /// The command-line arguments that describe this member.
    pub fn args(&self) -> Vec<String> {
        let peers: Vec<String> = self.peers.iter().map(SocketAddr::to_string).collect();
        let pairs = [
            ("--name", self.name.clone()),
            ("--bind", self.bind.to_string()),
            ("--peers", peers.join(",")),
            ("--voters", self.voters.concat().join(",")),
            ("--data", self.data.display().to_string()),
        ];
        pairs.into_iter().flat_map(|(flag, value)| [flag.to_owned(), value]).collect()
    }

    /// Starts the node, with ten heartbeats a second and a lease length of one second. The node
    /// runs on a dedicated thread, so blocking code in this process cannot cost it the lease; only
    /// a pause of the whole process can.
    ///
    /// # Errors
    ///
    /// Those of [`Builder::start_on_thread`](gossip::Builder::start_on_thread).
    pub async fn start(&self, cluster: &str) -> anyhow::Result<Node> {
        let seeds = self.peers.iter().map(SocketAddr::to_string);
        let builder = Node::builder(cluster, &self.name).bind(self.bind).seeds(seeds);
        let builder = builder
            .voters(self.voters.iter().flatten())
            .lease(Duration::from_secs(1))
            .data_dir(&self.data);
        builder
            .start_on_thread()
            .await
            .with_context(|| format!("{} cannot start its node", self.name))
    }
}
