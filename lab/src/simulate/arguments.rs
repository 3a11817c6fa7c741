//! The command line.

use std::ops::Range;
use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, value_parser};
use gossip_sim::cpu::Costs;
use gossip_sim::ordinary::OrdinaryNetwork;
use gossip_sim::scenarios::detection::Setting;

/// Runs scenarios of the simulator, and prints their figures
///
/// The nodes run the real core of `gossip` on virtual time, so the same command gives the same
/// figures on every machine.
///
/// Exit status: 0 if all invariants and bounds held, 1 if one did not, 2 for bad arguments.
#[derive(Debug, Parser)]
#[command(name = "simulate", version)]
pub struct Arguments {
    #[command(subcommand)]
    pub(super) command: Command,
}

#[derive(Debug, Subcommand)]
pub(super) enum Command {
    /// Check all invariants in random schedules of faults
    Schedules(Schedules),
    /// Hash all that the nodes send and write in random schedules, and the events that they report
    Fingerprint {
        #[command(flatten)]
        seeds: Seeds,
        /// Also print the fingerprint of each seed, to find one that differs
        #[arg(long)]
        each: bool,
        /// Fail unless the fingerprint is this one
        #[arg(long, value_name = "FINGERPRINT")]
        expect: Option<String>,
        /// Threads that share the seeds
        #[arg(long, default_value_t = 2, value_parser = value_parser!(u64).range(1..=1_024))]
        threads: u64,
    },
    /// How soon twenty nodes know of a crash, at what traffic, and their mistakes on bad links
    Detection {
        /// Heartbeat intervals in milliseconds, or "economy", separated by commas
        #[arg(long, default_value = "100,economy", value_delimiter = ',', value_parser = setting)]
        intervals: Vec<Setting>,
        /// Crashes for each interval, each in a cluster of its own
        #[arg(long, default_value_t = 30, value_parser = value_parser!(u64).range(1..=100_000))]
        crashes: u64,
        /// Minutes on each kind of bad link
        #[arg(long, default_value_t = 1, value_parser = value_parser!(u64).range(1..=10_000))]
        minutes: u64,
    },
    /// How often a running node behind a recorded link is suspected, and declared dead
    Replay(Replay),
    /// How soon twenty nodes know of a killed process, whose host refuses their datagrams
    Kills {
        /// Kills in each profile, rounded up to a multiple of 15
        #[arg(long, default_value_t = 300, value_parser = value_parser!(u64).range(1..=1_000_000))]
        kills: u64,
    },
    /// How much the reduced heartbeat rate delays a verdict
    HeartbeatRate {
        /// Crashes at each rate
        #[arg(long, default_value_t = 150, value_parser = value_parser!(u64).range(1..=100_000))]
        crashes: u64,
    },
    /// How soon all nodes know of 48 that crash together, and what they send meanwhile
    Switch {
        /// Nodes in the cluster
        #[arg(long, default_value_t = 300, value_parser = value_parser!(u32).range(100..=100_000))]
        nodes: u32,
        /// Runs in which a single node crashes, for comparison
        #[arg(long, default_value_t = 1)]
        single_crashes: u64,
    },
    /// How soon half of a cluster is evicted after it has crashed
    MassFailure {
        /// Nodes in the cluster
        #[arg(long, default_value_t = 200, value_parser = value_parser!(u32).range(20..=16_000))]
        nodes: u32,
        /// Use the economy profile
        #[arg(long)]
        economy: bool,
    },
    /// What a node costs in a large cluster, and how fast updates reach all nodes, as CSV
    ///
    /// On one core, 1,000 nodes take about 15 seconds, 10,000 nodes 2 to 6 minutes and 3 GB of
    /// memory, and 100,000 nodes 14 minutes and 8 GB. --bootstrap, --halves and --rack are more
    /// expensive, since nodes that have learnt different things share no memory: a bootstrap of 300
    /// and halves of 200 take 10 seconds, halves of 1,000 4 minutes, a rack of 1,000 3 minutes, and
    /// a bootstrap of 1,000 1 minute.
    Scale(Scale),
    /// The time and the traffic after a zone has failed, by kind of message
    Zone(Zone),
    /// How soon a cluster behind a full link, a packet rate or a shared CPU recovers from a fault
    Overload(Overload),
    /// Whether the voters evict healthy nodes after a third of the nodes has failed, if each host
    /// has a limited packet rate
    RateLimit(RateLimit),
    /// Detection, drains, mistakes and traffic on twenty ordinary networks; then `lossy-pools`
    /// and `overload`
    Networks(Networks),
    /// Drains, flapping and partial partitions on links that also lose datagrams
    LossyPools {
        /// The loss in percent, separated by commas
        #[arg(long, default_value = "10,20", value_delimiter = ',', value_parser = value_parser!(u8).range(0..=50))]
        loss: Vec<u8>,
        /// Runs of each case
        #[arg(long, default_value_t = 10, value_parser = value_parser!(u64).range(1..=10_000))]
        seeds: u64,
    },
    /// How soon a lease passes on after the holder's region is lost
    Regions,
    /// Traffic and detection time after many short-lived nodes have crashed, without voters
    ///
    /// On one core, 20,000 names take about 6 minutes with 6 nodes, and 23 minutes with 24.
    CrashedNames {
        /// Sizes of the clusters that keep running, from 6 to 32, separated by commas
        #[arg(long, default_value = "6,24", value_delimiter = ',', value_parser = value_parser!(u32).range(6..=32))]
        nodes: Vec<u32>,
        /// Nodes that start and crash, from 200 to 60,000, rounded down to a multiple of 20. The
        /// member list has room for half of them, or for 16,384 if there are more than that
        #[arg(long, default_value_t = 600, value_parser = value_parser!(u32).range(200..=60_000))]
        names: u32,
    },
    /// How soon all pools drop a member that is killed, partially connected or flapping
    Pools {
        /// Sizes of the clusters, separated by commas
        #[arg(
            long,
            default_value = "6,20",
            value_delimiter = ',',
            value_parser = value_parser!(u32).range(6..=1_000)
        )]
        nodes: Vec<u32>,
        /// Runs of each cluster
        #[arg(long, default_value_t = 1, value_parser = value_parser!(u64).range(1..))]
        seeds: u64,
    },
    /// Check the bounds on clocks in random schedules of drift, slewing and steps
    Clocks(Seeds),
    /// How many broadcasts are missed, in clusters of 2 to 100 nodes on lossy networks
    Broadcasts {
        /// Broadcasts in each cluster
        #[arg(long, default_value_t = 100, value_parser = value_parser!(u64).range(1..=100_000))]
        messages: u64,
    },
}

#[derive(Debug, Args)]
pub(super) struct Seeds {
    /// The first seed
    #[arg(long, default_value_t = 1, value_parser = value_parser!(u64).range(..1 << 62))]
    pub(super) first: u64,
    /// How many seeds to run
    #[arg(long, default_value_t = 300, value_parser = value_parser!(u64).range(1..1 << 32))]
    pub(super) seeds: u64,
}

impl Seeds {
    pub(super) fn range(&self) -> Range<u64> {
        self.first..self.first + self.seeds
    }
}

#[derive(Debug, Args)]
pub(super) struct Networks {
    /// Sizes of the clusters, separated by commas
    #[arg(long, default_value = "5,14,30", value_delimiter = ',', value_parser = value_parser!(u32).range(5..=1_000))]
    pub(super) nodes: Vec<u32>,
    /// Only these networks, separated by commas, and nothing else
    #[arg(long, value_name = "NETWORKS", value_delimiter = ',', value_parser = network)]
    pub(super) only: Option<Vec<OrdinaryNetwork>>,
    /// Crashes and drains in each run, which takes four seconds for each
    #[arg(long, default_value_t = 30, value_parser = value_parser!(u32).range(1..=10_000))]
    pub(super) crashes: u32,
    /// Runs of each case
    #[arg(long, default_value_t = 3, value_parser = value_parser!(u64).range(1..=10_000))]
    pub(super) seeds: u64,
}

#[derive(Debug, Args)]
pub(super) struct Overload {
    /// Sizes of the clusters, separated by commas
    #[arg(long, default_value = "5,20,50", value_delimiter = ',', value_parser = value_parser!(u32).range(5..=1_000))]
    pub(super) nodes: Vec<u32>,
    /// The capacity, in percent of what the idle cluster needs
    #[arg(long, default_value_t = 300, value_parser = value_parser!(u32).range(100..=100_000))]
    pub(super) capacity: u32,
    /// Use the economy profile
    #[arg(long)]
    pub(super) economy: bool,
    /// Instead of playing faults, start all nodes at once
    #[arg(long)]
    pub(super) start: bool,
    /// Also try a link with a shallow queue
    #[arg(long)]
    pub(super) shallow: bool,
    /// Runs of each case
    #[arg(long, default_value_t = 1, value_parser = value_parser!(u64).range(1..=10_000))]
    pub(super) seeds: u64,
}

#[derive(Debug, Args)]
pub(super) struct RateLimit {
    /// Nodes in the cluster, three of which are voters
    #[arg(long, default_value_t = 200, value_parser = value_parser!(u32).range(5..=2_000))]
    pub(super) nodes: u32,
    /// Packet rates, in percent of what the busiest idle node sends, separated by commas
    #[arg(long, default_value = "300,600,1000", value_delimiter = ',', value_parser = value_parser!(u32).range(100..=100_000))]
    pub(super) capacities: Vec<u32>,
    /// Use the economy profile
    #[arg(long)]
    pub(super) economy: bool,
    /// Instead of crashing the nodes, cut them off for 400 intervals
    #[arg(long)]
    pub(super) partition: bool,
    /// The first seed
    #[arg(long, default_value_t = 1, value_parser = value_parser!(u64).range(..1 << 62))]
    pub(super) first: u64,
    /// Runs at each rate
    #[arg(long, default_value_t = 1, value_parser = value_parser!(u64).range(1..=10_000))]
    pub(super) seeds: u64,
}

#[derive(Debug, Args)]
pub(super) struct Scale {
    /// Measure traffic, the first view, a join and a crash in clusters of these sizes, separated by
    /// commas, 100 to 100,000
    #[arg(long, default_value = "100,1000", value_delimiter = ',', value_parser = value_parser!(u32).range(100..=100_000))]
    pub(super) nodes: Vec<u32>,
    /// Start this many nodes at once that know only three addresses, and measure until all know
    /// each other, 100 to 2,000
    #[arg(long, value_name = "NODES", default_value = "100,300", value_delimiter = ',', value_parser = value_parser!(u32).range(100..=2_000))]
    pub(super) bootstrap: Vec<u32>,
    /// Split clusters of these sizes into halves for two minutes, and measure until they are whole
    /// again, 100 to 2,000
    #[arg(long, value_name = "NODES", default_value = "100,200", value_delimiter = ',', value_parser = value_parser!(u32).range(100..=2_000))]
    pub(super) halves: Vec<u32>,
    /// Cut 100 nodes off from clusters of these sizes for two minutes, and measure until they are
    /// whole again, 200 to 1,000
    #[arg(long, value_name = "NODES", default_value = "500", value_delimiter = ',', value_parser = value_parser!(u32).range(200..=1_000))]
    pub(super) rack: Vec<u32>,
    /// The seed for all random draws
    #[arg(long, default_value_t = 1)]
    pub(super) seed: u64,
}

#[derive(Debug, Args)]
pub(super) struct Schedules {
    #[command(flatten)]
    pub(super) seeds: Seeds,
    /// Also let the power fail just before and just after this many writes of each seed, or "all"
    #[arg(long, value_name = "WRITES", default_value = "0", value_parser = count_or_all)]
    pub(super) crashes: u64,
    /// Leave out seeds with more hosts
    #[arg(long, default_value_t = 30)]
    pub(super) hosts_max: u64,
    /// Leave out seeds that begin without tombstones
    #[arg(long)]
    pub(super) with_tombstones: bool,
    /// Fail if more than one seed in a hundred narrowly misses a deadline. Use it with thousands of
    /// seeds
    #[arg(long)]
    pub(super) judge_deadlines: bool,
    /// Threads that share the seeds
    #[arg(long, default_value_t = 2, value_parser = value_parser!(u64).range(1..=1_024))]
    pub(super) threads: u64,
}

#[derive(Debug, Args)]
pub(super) struct Replay {
    /// Files that `accuracy --trace` reads. Those named gc_* are also played as pauses
    #[arg(required = true, value_name = "FILE")]
    pub(super) recordings: Vec<PathBuf>,
    /// Thresholds, separated by commas
    #[arg(long, alias = "threshold", default_value = "5", value_delimiter = ',')]
    pub(super) thresholds: Vec<f64>,
    /// The longest timeout
    #[arg(long, default_value = "5s", value_name = "TIME", value_parser = gossip::parse_duration)]
    pub(super) silence_max: std::time::Duration,
    /// The lease length
    #[arg(long, default_value = "1s", value_name = "TIME", value_parser = gossip::parse_duration)]
    pub(super) lease_length: std::time::Duration,
    /// Compare the defaults with what `accuracy` advises for the first half of each recording, on
    /// its second half
    #[arg(long, conflicts_with_all = ["thresholds", "silence_max", "lease_length"])]
    pub(super) advised: bool,
    /// How much of each recording to play. Mistakes count from the second minute on
    #[arg(long, default_value_t = 60, value_parser = value_parser!(u64).range(2..=100_000))]
    pub(super) minutes: u64,
}

#[derive(Debug, Args)]
pub(super) struct Zone {
    /// Nodes in the cluster
    #[arg(long, default_value_t = 60, value_parser = value_parser!(u32).range(20..=16_000))]
    pub(super) nodes: u32,
    /// Nodes that fail [default: a third]
    #[arg(long, value_parser = value_parser!(u32).range(1..))]
    pub(super) victims: Option<u32>,
    /// Kill the victims' processes, so that their hosts refuse datagrams instead of going silent
    #[arg(long)]
    pub(super) killed: bool,
    /// Voters, none of which fails
    #[arg(long, default_value_t = 3, value_parser = value_parser!(u32).range(..=7))]
    pub(super) voters: u32,
    /// Raise the cluster version first
    #[arg(long)]
    pub(super) raised: bool,
    /// Cores that all nodes share; 0 for no limit
    #[arg(long, default_value_t = 0)]
    pub(super) cores: u16,
    /// CPU time of a wake-up
    #[arg(long, default_value_t = Costs::MEASURED.wakeup as u32)]
    pub(super) wakeup_ns: u32,
    /// CPU time of a datagram
    #[arg(long, default_value_t = Costs::MEASURED.datagram as u32)]
    pub(super) datagram_ns: u32,
    /// CPU time of a byte
    #[arg(long, default_value_t = Costs::MEASURED.byte as u32)]
    pub(super) byte_ns: u32,
    /// Datagrams that are lost from the failure on, in percent
    #[arg(long, default_value_t = 0, value_parser = value_parser!(u8).range(..100))]
    pub(super) loss: u8,
    /// Runs
    #[arg(long, default_value_t = 1, value_parser = value_parser!(u64).range(1..))]
    pub(super) seeds: u64,
}

fn setting(text: &str) -> Result<Setting, &'static str> {
    match text.parse() {
        Ok(interval_ms @ 10..=10_000) => Ok(Setting::Interval(interval_ms)),
        _ if text == "economy" => Ok(Setting::Economy),
        _ => Err("give an interval of 10 to 10000 milliseconds, or \"economy\""),
    }
}

fn network(name: &str) -> Result<OrdinaryNetwork, String> {
    let names = OrdinaryNetwork::ALL.map(|network| network.name).join(", ");
    OrdinaryNetwork::named(name).ok_or_else(|| format!("choose from {names}"))
}

fn count_or_all(text: &str) -> Result<u64, &'static str> {
    match text {
        "all" => Ok(u64::MAX),
        _ => text.parse().map_err(|_| "give a number, or \"all\""),
    }
}
