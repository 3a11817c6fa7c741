//! The command line.

use std::path::PathBuf;

use anyhow::Context;
use clap::Parser;
use gossip::Builder;
use gossip_options::NodeOptions;

/// Runs one node of a gossip cluster: prints events as JSON Lines on standard output, takes
/// commands on standard input
///
/// DURATION is a number with a unit: us, ms, s, m or h.
///
/// Exit status: 0 after leaving or quitting, 1 if the node could not start or had to stop, 2 for
/// bad arguments.
#[derive(Debug, Parser)]
#[command(
    name = "node",
    version,
    mut_arg("fast", |fast| fast.conflicts_with("economy")),
    after_help = "Commands on standard input, one per line:\n  \
    members, suspicions, counters    print the members, all opinions, or traffic counts\n  \
    workers                          print the other routable members\n  \
    view, standing                   print what the voters have decided, or whether this node may \
    use leases\n  \
    votes                            print the health of the voters, and how many more may fail\n  \
    keys                             print which members use which key\n  \
    set KEY VALUE, remove KEY        change this node's metadata\n  \
    pause DURATION, resume           announce that this node will be silent on purpose, or end \
    that\n  \
    acquire LEASE, release LEASE     ask for a lease and keep it, or give it up\n  \
    voters NAMES, lease DURATION     change the voters, or the lease length, for the whole \
    cluster\n  \
    level, level raise               print the cluster version and the nodes that hold it back, or \
    raise it now\n  \
    leave, quit                      leave the cluster, or stop at once like a crash\n  \
    fault KIND ...                   for tests, break this node's links: cut, loss, burst, delay, \
    duplicate, reorder, heal\n  \
    help                             list all commands with their arguments\n\
    examples/src/node/README.md describes the commands, and docs/reference/events.md the events.\n\n\
    The end of standard input changes nothing unless --exit-with-parent is given.\n\
    SIGTERM and SIGINT make the node leave the cluster. A second signal stops it at once; a third \
    does not even wait for the disk.\n\n\
    Example, in two terminals:\n  \
    node --cluster demo --name n1 --bind 127.0.0.1:7001\n  \
    node --cluster demo --name n2 --bind 127.0.0.1:7002 --seed 127.0.0.1:7001"
)]
pub struct Args {
    #[command(flatten)]
    node: NodeOptions,
    /// Metadata of this node that all members can read, for example role=db. May be repeated
    #[arg(long = "meta", value_name = "KEY=VALUE")]
    metadata: Vec<String>,
    /// For tests: while this node holds a lease, check the lease every 20 ms and then write to the
    /// storage at this Unix-domain socket
    #[arg(long, value_name = "SOCKET")]
    pub(crate) write_to: Option<PathBuf>,
    /// Compete for this lease all the time, and print ten writes a second while holding it (event
    /// write)
    #[arg(long, value_name = "LEASE")]
    pub(crate) lead: Option<gossip::lease::LeaseName>,
    /// Also print when other nodes change their opinions (event opinion), not only this node
    #[arg(long)]
    pub(crate) opinions: bool,
    /// Print the names in a pool of all members, with the default hold time, whenever they change
    /// (event pool)
    #[arg(long)]
    pub(crate) pool: bool,
    /// Print the names of the other members that take work, whenever an event changes them (event
    /// workers)
    #[arg(long)]
    pub(crate) workers: bool,
    /// Leave when standard input ends; on Linux, also die with the parent process. For programs
    /// that start nodes and must leave none behind
    #[arg(long)]
    pub(crate) exit_with_parent: bool,
    /// Let the voters free this node's leases at once when its host reports that the process has
    /// ended (see docs/how-to/fail-over-quickly.md)
    #[arg(long)]
    release_on_exit: bool,
    /// What to log on standard error: a level (error, warn, info, debug, trace) or a filter such as
    /// gossip=debug
    #[arg(long, value_name = "FILTER", default_value = "warn")]
    pub(crate) log: String,
}

impl Args {
    pub(crate) fn builder(&self) -> anyhow::Result<Builder> {
        let mut builder = self.node.builder().release_on_exit(self.release_on_exit);
        for pair in &self.metadata {
            let (key, value) = pair
                .split_once('=')
                .with_context(|| format!("--meta {pair}: write KEY=VALUE, for instance role=db"))?;
            builder = builder.metadata(key, value);
        }
        Ok(builder)
    }
}
