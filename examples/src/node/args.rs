//! The command line.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, anyhow, bail};
use clap::{Parser, ValueEnum};
use gossip::{Builder, GenesisId, Node, OnEviction, OnWrongClock};

use crate::list::{List, parse_list};

/// Runs one node of a gossip cluster: prints events as JSON Lines on standard output, takes commands on standard input
///
/// DURATION is a number with a unit: us, ms, s, m or h.
///
/// Exit status: 0 after leaving or quitting, 1 if the node could not start or had to stop, 2 for bad arguments.
#[derive(Debug, Parser)]
#[command(
    name = "node",
    version,
    after_help = "Commands on standard input, one per line:\n  \
    members, suspicions, counters    print the members, all opinions, or traffic counts\n  \
    workers                          print the members that may be sent work\n  \
    view, standing                   print what the voters have decided, or whether this node may use leases\n  \
    votes                            print how the voters are, and how many more may fail\n  \
    keys                             print who uses which of the cluster's keys\n  \
    set KEY VALUE, remove KEY        change this node's metadata\n  \
    pause DURATION, resume           announce that this node will be silent on purpose, or end that\n  \
    acquire LEASE, release LEASE     ask for a lease and keep it, or give it up\n  \
    voters NAMES, lease DURATION     change the voters, or the length of leases, for the whole cluster\n  \
    level, level raise               print who could not follow a higher level of views, or raise it now\n  \
    leave, quit                      leave the cluster, or stop at once like a crash\n  \
    fault KIND ...                   for tests, break this node's links: cut, loss, burst, delay, duplicate, reorder, heal\n  \
    help                             list all commands with their arguments\n\
    docs/node-events.md describes all commands and events.\n\n\
    The end of standard input changes nothing unless --exit-with-parent is given.\n\
    SIGTERM and SIGINT make the node leave the cluster. A second signal stops it at once; a third does not even wait for the disk.\n\n\
    Example, in two terminals:\n  \
    node --cluster demo --name n1 --bind 127.0.0.1:7001\n  \
    node --cluster demo --name n2 --bind 127.0.0.1:7002 --seed 127.0.0.1:7001"
)]
pub struct Args {
    /// Name of the cluster. Nodes ignore datagrams from clusters with another name
    #[arg(long)]
    cluster: String,
    /// Name of this node. It must be unique in the cluster, and stay the same when the node restarts
    #[arg(long)]
    name: String,
    /// IP address and UDP port to listen on. Port 0 lets the system choose one. Addresses that other hosts can reach also need
    /// --keys or --insecure
    #[arg(long, value_name = "IP:PORT", default_value = "127.0.0.1:7001", value_parser = parse_addr)]
    bind: SocketAddr,
    /// Address that other nodes send to, if it differs from --bind, for example behind NAT or in a container [default: the
    /// address of --bind]
    #[arg(long, value_name = "IP:PORT", value_parser = parse_addr)]
    advertise: Option<SocketAddr>,
    /// Address of a node to contact when joining. Repeat it, or separate several with commas or blanks: one that answers is enough.
    /// The first node of a cluster needs none
    #[arg(long = "seed", value_name = "HOST:PORT", value_parser = parse_list)]
    seeds: Vec<List>,
    /// Abandon the founding of a cluster that can never complete, so that this node can take part in a new one. Needed if a
    /// founder's disk was lost, or if the nodes were started with different --voters or --lease (event founders_differ) and have
    /// stored that. Give it to every founder, for one start only
    #[arg(long, requires = "data")]
    abandon_founding: bool,
    /// Give up a history of which most voters' disks are lost (event votes), so that the founders can begin another. Its leases,
    /// fencing tokens and record of the dead are lost. Stop all nodes first, and give this to all of them
    #[arg(long, value_name = "GENESIS")]
    abandon_history: Option<GenesisId>,
    /// Give the vote of a voter that lost its disk to its new disk, once a majority of the voters agrees
    #[arg(long)]
    readmit_voters: bool,
    /// Directory where the node stores its incarnation, and its votes and promises if it is a voter. Voters need one. Without it,
    /// the incarnation comes from the wall clock
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// File with the keys of the cluster: only nodes that have one of them can join, read or speak. Each line is `key KEY`, the newest
    /// first, with a KEY from `openssl rand -base64 32`. The node reads the file again every ten seconds. A line `plain` lets it hear
    /// plain text too, while a running cluster moves to encryption
    #[arg(long, value_name = "FILE")]
    keys: Option<PathBuf>,
    /// Names of the first voters, the nodes that decide who is dead and who holds a lease, separated by commas or blanks. Give
    /// the same list to each of them; 3 or 5 are best. It only matters until the cluster is founded; later, use the command
    /// `voters`
    #[arg(long, visible_alias = "founders", value_name = "NAMES", value_parser = parse_list)]
    voters: Vec<List>,
    /// How long a voter vouches for a node after each heartbeat. Leases of a node that is cut off end after this time, and others
    /// can take them over soon after. Give the same value to all --voters; later, use the command `lease` [default: 10 intervals]
    #[arg(long, value_name = "DURATION", value_parser = parse_duration)]
    lease: Option<Duration>,
    /// How long all nodes must run this release or a later one before the voters rely on it. Until then, each node can be put back to
    /// the release before. `never` leaves it to the command `level raise`; give that to all voters
    #[arg(long, value_name = "DURATION", value_parser = parse_wait, default_value = "1h")]
    raise_after: Duration,
    /// What to do when this node learns that it was declared dead, for example after a long pause
    #[arg(long, value_name = "WHAT", value_enum, default_value_t = Eviction::Return)]
    on_eviction: Eviction,
    /// What to do about the leases of this node while the wall clock of its host is wrong (event clock_off)
    #[arg(long, value_name = "WHAT", value_enum, default_value_t = WrongClock::Report)]
    on_wrong_clock: WrongClock,
    /// How far a wall clock may be from the cluster's time before it is reported
    #[arg(long, value_name = "DURATION", value_parser = parse_duration, default_value = "250ms")]
    clock_offset_max: Duration,
    /// Time between two heartbeats, for example 100ms or 1s. Shorter intervals detect crashes sooner and cost more traffic
    /// [default: 100ms; 50ms with --fast, 800ms with --economy]
    #[arg(long, value_name = "DURATION", value_parser = parse_duration)]
    interval: Option<Duration>,
    /// Longest time between two heartbeats on which no lease depends, 1 to 4 intervals [default: 4 intervals, at most 400ms]
    #[arg(long, value_name = "DURATION", value_parser = parse_duration)]
    watch_interval: Option<Duration>,
    /// Suspicion level φ at which this node suspects another. At 5, one in 100,000 heartbeats of a live node comes too late. Each
    /// step up by 1 makes this ten times rarer, and detection slower
    #[arg(long, value_name = "PHI", default_value_t = 5.0)]
    threshold: f64,
    /// How many other nodes are asked to reach a silent node before this node suspects it. 0 asks nobody
    #[arg(long, value_name = "COUNT", default_value_t = 3)]
    probe_relays: usize,
    /// Save bandwidth and CPU, and detect failures more slowly: fewer neighbours and fewer heartbeats
    #[arg(long)]
    economy: bool,
    /// Notice failures in half the time, for twice the traffic. Leases still last a second
    #[arg(long, conflicts_with = "economy")]
    fast: bool,
    /// Metadata of this node that all members can read, for example role=db. May be repeated
    #[arg(long = "meta", value_name = "KEY=VALUE")]
    metadata: Vec<String>,
    /// Priority mark (DSCP, 0 to 63) of the datagrams that this node sends, for networks that treat marked traffic differently
    /// [default: unmarked]
    #[arg(long, value_name = "DSCP", value_parser = clap::value_parser!(u8).range(0..=63))]
    dscp: Option<u8>,
    /// Size of the socket's send and receive buffers, in bytes
    #[arg(long, value_name = "BYTES", default_value_t = 4 << 20)]
    socket_buffer: usize,
    /// Allow a --bind address that other hosts can reach, although anybody there can join. Use this only on networks you trust; not
    /// needed with --keys
    #[arg(long)]
    insecure: bool,
    /// For tests: while this node holds a lease, check the lease every 20 ms and then write to the storage at this Unix-domain
    /// socket
    #[arg(long, value_name = "SOCKET")]
    pub(crate) write_to: Option<PathBuf>,
    /// Also print when other nodes change their opinions (event opinion), not only this node
    #[arg(long)]
    pub(crate) opinions: bool,
    /// Leave when standard input ends; on Linux, also die with the parent process. For programs that start nodes and must leave
    /// none behind
    #[arg(long)]
    pub(crate) exit_with_parent: bool,
    /// What to log on standard error: a level (error, warn, info, debug, trace) or a filter such as gossip=debug
    #[arg(long, value_name = "FILTER", default_value = "warn")]
    pub(crate) log: String,
}

/// What to do after an eviction.
#[derive(Debug, Clone, Copy, ValueEnum)]
enum Eviction {
    /// Rejoin by itself with a higher incarnation
    Return,
    /// Stop with exit status 1
    Stop,
}

/// What to do while the host's clock is wrong.
#[derive(Debug, Clone, Copy, ValueEnum)]
enum WrongClock {
    /// Only report it
    Report,
    /// Give all leases back, and ask for none until the clock has been good for ten seconds
    StepDown,
}

impl Args {
    pub(crate) fn builder(&self) -> anyhow::Result<Builder> {
        let mut builder = Node::builder(&self.cluster, &self.name)
            .configure(|c| {
                let c = if self.economy { c.economy() } else { c };
                let c = if self.fast { c.fast() } else { c };
                let c = if let Some(longest) = self.watch_interval { c.watch_interval(longest) } else { c };
                let c = if let Some(interval) = self.interval { c.interval(interval) } else { c };
                let c = if let Some(genesis) = self.abandon_history { c.abandon_history(genesis) } else { c };
                c.threshold(self.threshold)
                    .probe_relays(self.probe_relays)
                    .readmit_voters(self.readmit_voters)
                    .raise_after(self.raise_after)
                    .clock_offset_max(self.clock_offset_max)
            })
            .bind(self.bind)
            .seeds(self.seeds.iter().flatten())
            .socket_buffer(self.socket_buffer)
            .insecure(self.insecure);
        if let Some(addr) = self.advertise {
            builder = builder.advertise(addr);
        }
        builder = builder.on_eviction(match self.on_eviction {
            Eviction::Return => OnEviction::Return,
            Eviction::Stop => OnEviction::Stop,
        });
        builder = builder.on_wrong_clock(match self.on_wrong_clock {
            WrongClock::Report => OnWrongClock::Report,
            WrongClock::StepDown => OnWrongClock::StepDown,
        });
        if !self.voters.is_empty() {
            builder = builder.founders(self.voters.iter().flatten());
        }
        if let Some(length) = self.lease {
            builder = builder.lease(length);
        }
        if let Some(dir) = &self.data {
            builder = builder.data_dir(dir).abandon_founding(self.abandon_founding);
        }
        if let Some(file) = &self.keys {
            builder = builder.key_file(file);
        }
        if let Some(dscp) = self.dscp {
            builder = builder.dscp(dscp);
        }
        for pair in &self.metadata {
            let (key, value) = pair
                .split_once('=')
                .with_context(|| format!("--meta {pair}: write KEY=VALUE, for instance role=db"))?;
            builder = builder.metadata(key, value);
        }
        Ok(builder)
    }
}

fn parse_addr(text: &str) -> anyhow::Result<SocketAddr> {
    text.parse().map_err(|_| anyhow!("write an IP and a port, for instance 127.0.0.1:7001 or [::1]:7001"))
}

/// Parses a duration, or the word `never`.
fn parse_wait(text: &str) -> anyhow::Result<Duration> {
    if text == "never" { Ok(Duration::MAX) } else { parse_duration(text) }
}

/// Parses a number with a unit: 250ms, 1.5s, 2m, 1h.
pub(crate) fn parse_duration(text: &str) -> anyhow::Result<Duration> {
    let unit_at = text.find(|c: char| c.is_ascii_alphabetic());
    let (number, unit) = text.split_at(unit_at.unwrap_or(text.len()));
    let seconds = match unit {
        "us" => 1e-6,
        "ms" => 1e-3,
        "s" => 1.0,
        "m" => 60.0,
        "h" => 3600.0,
        "" => bail!("\"{text}\" has no unit: write for instance {text}ms or {text}s"),
        _ => bail!("\"{unit}\" is not a unit of time: use us, ms, s, m or h"),
    };
    let number: f64 = number.parse().map_err(|_| anyhow!("\"{number}\" is not a number"))?;
    Duration::try_from_secs_f64(number * seconds).map_err(|_| anyhow!("\"{text}\" is not a valid duration"))
}
