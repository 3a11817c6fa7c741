//! The command-line options of a node, which `gossipd run` and the `node` example share.

pub mod host;
pub mod value;

use std::path::PathBuf;
use std::time::Duration;

use clap::ValueEnum;
use gossip::clock::OnWrongClock;
use gossip::error::ConfigError;
use gossip::lease::ClusterId;
use gossip::voters::OnEviction;
use gossip::{Builder, Config, ConfigBuilder, Node};

use self::host::HostAddrs;
use self::value::{duration, duration_or_never, names, part};

/// The options that describe a node. Each program rejects `--fast` with `--economy`, and has its
/// own `--meta` and `--log`.
#[derive(Debug, clap::Args)]
pub struct NodeOptions {
    /// Name of the cluster. Nodes ignore datagrams from clusters with another name
    #[arg(long)]
    pub cluster: String,
    /// Name of this member, unique in the cluster, and the same after a restart. It must not
    /// contain commas or blanks
    #[arg(long)]
    pub name: String,
    /// IP address or host name, and UDP port, to listen on. Port 0 lets the system choose one.
    /// Addresses that other hosts can reach also need --keys or --insecure
    #[arg(
        long,
        value_name = "HOST:PORT",
        default_value = "127.0.0.1:7001",
        value_parser = HostAddrs::resolve
    )]
    bind: HostAddrs,
    /// Address that other members send to, if it differs from --bind, for example behind NAT
    #[arg(long, value_name = "HOST:PORT", value_parser = HostAddrs::resolve)]
    advertise: Option<HostAddrs>,
    /// Members to contact when joining, the same list for all. The first member needs none
    #[arg(
        long,
        visible_alias = "seed",
        value_name = "HOST:PORT,...",
        value_delimiter = ',',
        value_parser = part
    )]
    seeds: Vec<String>,
    /// Names of the initial voters, which declare members dead and grant leases. Name 3 or 5, and
    /// give all of them the same list. To change the voters later, use the command `voters`
    #[arg(
        long, value_name = "NAMES", value_delimiter = ',', value_parser = part
    )]
    voters: Vec<String>,
    /// After the bootstrap, choose and replace voters automatically, from the members that have
    /// --data. Set this on all of those members
    #[arg(long)]
    auto_voters: bool,
    /// How long a voter must be unhealthy before --auto-voters replaces it [default: 5m]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    replace_voter_after: Option<Duration>,
    /// With an external store: how long the voters keep renewing leases while the store is
    /// unavailable, and how long other members wait before they take over from a lost majority of
    /// the voters. With `never`, an operator must order the takeover [default: 60s, at least 10
    /// lease lengths]
    #[arg(long, value_name = "DURATION|never", value_parser = duration_or_never)]
    pub store_grace: Option<Duration>,
    /// With an external store: how long to wait for the response to one request [default: a third
    /// of --store-grace, at most 12s]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    store_timeout: Option<Duration>,
    /// Directory for this member's state. Voters need one, on a local disk that outlives the
    /// process
    #[arg(long, value_name = "DIR")]
    pub data: Option<PathBuf>,
    /// File with the cluster's encryption keys, the same on all members. Only nodes that have a key
    /// can join, or read or send messages. `gossipd keys new` generates a key
    #[arg(long, value_name = "FILE")]
    keys: Option<PathBuf>,
    /// Allow a --bind address that other hosts can reach without --keys, and a password for etcd
    /// without TLS. Only on a network that you trust
    #[arg(long)]
    pub insecure: bool,
    /// How long a lease lasts unless the voters renew it, and also how long they wait before they
    /// declare a silent member dead. It applies only to a new cluster, and must be the same on all
    /// initial voters. Later, use `gossipd lease length` [default: 5s in gossipd, at least 10
    /// intervals, at most a tenth of --store-grace; 1s with --fast]
    #[arg(long, visible_alias = "lease", value_name = "DURATION", value_parser = duration)]
    lease_length: Option<Duration>,
    /// Time between two heartbeats. A shorter interval detects crashes sooner, but causes more
    /// traffic [default: 100ms; 50ms with --fast, 800ms with --economy]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    interval: Option<Duration>,
    /// Time between two heartbeats on a healthy link that is not needed for lease renewals, 1 to 4
    /// intervals [default: 4 intervals, at most 400ms]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    watch_interval: Option<Duration>,
    /// Save traffic and CPU time, and detect failures later
    #[arg(long)]
    pub economy: bool,
    /// Notice failures in half the time, for twice the traffic. Leases still last a second
    #[arg(long)]
    pub fast: bool,
    /// Suspicion level φ at which this member suspects another. A higher threshold detects failures
    /// later. Raising it by 1 does not make false suspicions ten times rarer, because pauses and
    /// outages cause them too
    #[arg(long, value_name = "PHI", default_value_t = 5.0)]
    threshold: f64,
    /// Suspect a member that is silent for longer than this, whatever its suspicion level. Allowed:
    /// 5 intervals to 24h [default: 50 intervals, at least 5s]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    silence_max: Option<Duration>,
    /// How many members probe a silent member indirectly before this one suspects it. 0 turns
    /// indirect probes off
    #[arg(long, visible_alias = "indirect-probes", value_name = "COUNT", default_value_t = 3)]
    probe_relays: usize,
    /// How long a crashed member stays listed in a cluster without voters, 1s to 720h [default:
    /// 15m]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    forget_after: Option<Duration>,
    /// Maximum size of one member's key/value state, the same on all members, 1KiB to 16MiB
    /// [default: 4MiB]
    #[arg(long, value_name = "SIZE", value_parser = value::size)]
    state_member_max: Option<usize>,
    /// Maximum total size of the key/value state that this member stores for all members [default:
    /// 256MiB]
    #[arg(long, value_name = "SIZE", value_parser = value::size)]
    state_total_max: Option<usize>,
    /// Maximum amount of key/value state that this member sends per second [default: 16MiB]
    #[arg(long, value_name = "SIZE", value_parser = value::size)]
    state_rate: Option<usize>,
    /// How long the key/value state of a member stays readable after it has gone [default: 15m]
    #[arg(long, value_name = "DURATION", value_parser = duration)]
    state_kept: Option<Duration>,
    /// What to do when this member learns that it was declared dead, for example after a long pause
    #[arg(long, value_name = "WHAT", value_enum, default_value_t = Eviction::Return)]
    on_eviction: Eviction,
    /// What to do about leases while the wall clock of this host is wrong
    #[arg(long, value_name = "WHAT", value_enum, default_value_t = WrongClock::Report)]
    on_wrong_clock: WrongClock,
    /// How far a wall clock may be from the cluster time before it is reported
    #[arg(long, value_name = "DURATION", value_parser = duration, default_value = "250ms")]
    clock_offset_max: Duration,
    /// Ignore ICMP "port unreachable", and detect a killed process only by its silence
    #[arg(long)]
    no_icmp: bool,
    /// When a voter returns with a new, empty data directory, let it vote again once a majority of
    /// the voters agrees
    #[arg(long)]
    readmit_voters: bool,
    /// How long all members must have run a new release before the voters raise the cluster
    /// version. Until then, members can be downgraded
    #[arg(
        long, value_name = "DURATION|never", value_parser = duration_or_never, default_value = "1h"
    )]
    raise_after: Duration,
    /// Abandon a bootstrap that can never complete. Give it to every initial voter, for one start
    /// only
    #[arg(long, requires = "data")]
    abandon_founding: bool,
    /// Give up the cluster with this id after most voters have lost their disks. Stop all members
    /// first, and give this to all of them
    #[arg(long, value_name = "CLUSTER_ID")]
    abandon_history: Option<ClusterId>,
    /// Priority mark (DSCP, 0 to 63) of the datagrams that this member sends [default: unmarked]
    #[arg(long, value_parser = clap::value_parser!(u8).range(0..=63))]
    dscp: Option<u8>,
    /// Size of the UDP socket's buffers, in bytes
    #[arg(long, value_name = "BYTES", default_value_t = 4 << 20)]
    socket_buffer: usize,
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
    /// Release all leases, and acquire none until the clock has been correct for ten seconds
    StepDown,
}

impl NodeOptions {
    /// Applies the options that concern the protocol.
    pub fn configure(&self, config: ConfigBuilder) -> ConfigBuilder {
        let mut config = if self.economy { config.economy() } else { config };
        if self.fast {
            config = config.fast();
        }
        if let Some(longest) = self.watch_interval {
            config = config.watch_interval(longest);
        }
        if let Some(interval) = self.interval {
            config = config.interval(interval);
        }
        if let Some(longest) = self.silence_max {
            config = config.silence_max(longest);
        }
        if let Some(length) = self.lease_length {
            config = config.lease(length);
        }
        if let Some(time) = self.forget_after {
            config = config.forget_after(time);
        }
        config = self.state_member_max.into_iter().fold(config, ConfigBuilder::state_member_max);
        config = self.state_total_max.into_iter().fold(config, ConfigBuilder::state_total_max);
        config = self.state_rate.into_iter().fold(config, ConfigBuilder::state_rate);
        config = self.state_kept.into_iter().fold(config, ConfigBuilder::state_kept);
        if let Some(time) = self.replace_voter_after {
            config = config.replace_voter_after(time);
        }
        if let Some(grace) = self.store_grace {
            config = config.store_grace(grace);
        }
        if let Some(timeout) = self.store_timeout {
            config = config.store_timeout(timeout);
        }
        if let Some(genesis) = self.abandon_history {
            config = config.abandon_history(genesis);
        }
        config
            .voters(names(&self.voters))
            .auto_voters(self.auto_voters)
            .threshold(self.threshold)
            .indirect_probes(self.probe_relays)
            .icmp(!self.no_icmp)
            .readmit_voters(self.readmit_voters)
            .raise_after(self.raise_after)
            .clock_offset_max(self.clock_offset_max)
    }

    /// Checks the values that concern the protocol.
    pub fn config(&self) -> Result<Config, ConfigError> {
        self.configure(Config::builder(&self.cluster)).build()
    }

    /// Refuses a name that a list of names cannot express, unless the data directory is in use
    /// already. The member then checks that the directory has this name.
    pub fn check_name(&self) -> Result<(), String> {
        let is_new = !self.data.as_ref().is_some_and(|dir| dir.join("state").exists());
        if is_new && self.name.contains(|it: char| it == ',' || it.is_whitespace()) {
            return Err(format!(
                "--name is {:?}, but lists such as that of `gossipd voters` are split at commas and \
                 blanks: choose a name without them",
                self.name
            ));
        }
        Ok(())
    }

    /// Describes the member, without its metadata.
    pub fn builder(&self) -> Builder {
        let (bind, advertise) = host::choose(&self.bind, self.advertise.as_ref());
        let mut builder = Node::builder(&self.cluster, &self.name)
            .configure(|config| self.configure(config))
            .bind(bind)
            .seeds(names(&self.seeds))
            .socket_buffer(self.socket_buffer)
            .insecure(self.insecure)
            .on_eviction(match self.on_eviction {
                Eviction::Return => OnEviction::Return,
                Eviction::Stop => OnEviction::Stop,
            })
            .on_wrong_clock(match self.on_wrong_clock {
                WrongClock::Report => OnWrongClock::Report,
                WrongClock::StepDown => OnWrongClock::StepDown,
            });
        if let Some(addr) = advertise {
            builder = builder.advertise(addr);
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
        builder
    }
}
