//! Describing a node.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use crate::driver::net::socket::SocketOptions;
use crate::driver::{OnEviction, OnWrongClock};
use crate::{Config, ConfigBuilder};

/// How many events can wait for a subscriber: by default, and at most.
const EVENTS: usize = 1024;
const EVENTS_MAX: usize = 1 << 20;

/// Describes a node before it starts. Made by [`Node::builder`](crate::Node::builder). Nothing is checked before it starts.
#[derive(Debug, Clone)]
#[must_use]
pub struct Builder {
    pub(super) config: ConfigBuilder,
    pub(super) name: String,
    pub(super) socket: SocketOptions,
    pub(super) advertise: Option<SocketAddr>,
    pub(super) seeds: Vec<String>,
    pub(super) data_dir: Option<PathBuf>,
    pub(super) key_file: Option<PathBuf>,
    pub(super) metadata: Vec<(String, String)>,
    pub(super) event_buffer: usize,
    pub(super) on_eviction: OnEviction,
    pub(super) on_wrong_clock: OnWrongClock,
    pub(super) abandon_founding: bool,
    #[cfg(feature = "faults")]
    pub(super) faults: Option<crate::faults::LinkFaults>,
}

impl Builder {
    pub(super) fn new(cluster: String, name: String) -> Self {
        Self {
            config: Config::builder(cluster),
            name,
            socket: SocketOptions {
                bind: (Ipv4Addr::LOCALHOST, 0).into(),
                buffer: 4 << 20,
                dscp: None,
                insecure: false,
            },
            advertise: None,
            seeds: Vec::new(),
            data_dir: None,
            key_file: None,
            metadata: Vec::new(),
            event_buffer: EVENTS,
            on_eviction: OnEviction::default(),
            on_wrong_clock: OnWrongClock::default(),
            abandon_founding: false,
            #[cfg(feature = "faults")]
            faults: None,
        }
    }

    /// Changes the node's intervals, thresholds and limits.
    ///
    /// ```
    /// use std::time::Duration;
    /// use gossip::Node;
    ///
    /// let node = Node::builder("demo", "n1")
    ///     .configure(|c| c.interval(Duration::from_millis(200)).threshold(8.0));
    /// # drop(node);
    /// ```
    pub fn configure(mut self, choose: impl FnOnce(ConfigBuilder) -> ConfigBuilder) -> Self {
        self.config = choose(self.config);
        self
    }

    /// Sets the address to listen on. Default 127.0.0.1, with a port that the system chooses.
    ///
    /// A node speaks one address family: if it listens on an IPv6 address, it reaches IPv6 members only.
    ///
    /// An IPv6 link-local address means nothing without its network interface, and members do not tell each other their
    /// interfaces. On hosts with several interfaces, do one of these:
    ///
    /// - Use other addresses, here, for [`advertise`](Self::advertise) and for each [`seed`](Self::seed).
    /// - Let every node listen on its link-local address, interface included (`[fe80::7%2]:7001`), and not on `[::]`.
    pub fn bind(mut self, addr: SocketAddr) -> Self {
        self.socket.bind = addr;
        self
    }

    /// Sets the address that other nodes are told to send to. Default: the address that this node listens on.
    ///
    /// If that address has no IP (0.0.0.0), the default is the address that the first member to answer sees. Port 0
    /// stands for the port that this node listens on.
    pub fn advertise(mut self, addr: SocketAddr) -> Self {
        self.advertise = Some(addr);
        self
    }

    /// Adds a node to call when joining, as `HOST:PORT`, where the host is an IP address or a DNS name.
    ///
    /// You can give the same list to all nodes, because each node leaves itself out. A node without seeds, or whose
    /// only seed is itself, is the first of its cluster.
    ///
    /// An address must be of the family that this node listens on ([`bind`](Self::bind)). If a name has addresses of
    /// both families, only those of this family are called.
    pub fn seed(mut self, seed: impl Into<String>) -> Self {
        self.seeds.push(seed.into());
        self
    }

    /// Adds several seeds, each as in [`seed`](Self::seed).
    pub fn seeds(mut self, seeds: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.seeds.extend(seeds.into_iter().map(Into::into));
        self
    }

    /// Names the nodes that found this cluster's history and are its first voters. The list must be the same on all of
    /// them.
    ///
    /// A node on this list needs a [`data_dir`](Self::data_dir). See [`ConfigBuilder::founders`].
    pub fn founders(mut self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.config = self.config.founders(names);
        self
    }

    /// Another name of [`founders`](Self::founders). The list says nothing about the voters once there is a history.
    pub fn voters(self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.founders(names)
    }

    /// Sets how long a voter vouches for a node that it has heard. See [`ConfigBuilder::lease`].
    pub fn lease(mut self, length: Duration) -> Self {
        self.config = self.config.lease(length);
        self
    }

    /// Sets the directory where the node stores how often it has started and, if it votes, what it has promised.
    ///
    /// The directory is created if it does not exist. Give each node its own, on a local file system: the directory is
    /// locked for as long as the node runs.
    ///
    /// Without a data directory, the node takes its incarnation from the wall clock, in milliseconds. That works as
    /// long as the clock does not go back over a restart. If it does, the node learns from the others which incarnation
    /// they remember, and rises above it. Such a node has no storage id, and can never be a voter.
    pub fn data_dir(mut self, dir: impl Into<PathBuf>) -> Self {
        self.data_dir = Some(dir.into());
        self
    }

    /// Adds a metadata entry that the node has from its first moment.
    pub fn metadata(mut self, key: impl Into<String>, value: impl Into<String>) -> Self {
        self.metadata.push((key.into(), value.into()));
        self
    }

    /// Sets the file with the keys of the cluster. With it, only nodes that have one of the keys can join, read what others say, or
    /// speak to them. Default: none, so that datagrams are neither encrypted nor authenticated.
    ///
    /// The file lists up to eight entries, the newest first, each on a line of its own:
    ///
    /// ```text
    /// # newest first
    /// key 7Qn…
    /// plain        # only while a running cluster moves to encryption
    /// ```
    ///
    /// A key is 32 bytes in base64, as from `openssl rand -base64 32`. A `#` begins a comment.
    ///
    /// The node hears all that is on the list, and speaks to each member in the newest entry that both have. It reads the file again
    /// every ten seconds, and when [`reload_keys`](crate::Node::reload_keys) asks for it. So keys are replaced while all nodes run: put
    /// the new one on top of each file, wait until nobody uses the old one ([`keys`](crate::Node::keys)), and remove that.
    pub fn key_file(mut self, path: impl Into<PathBuf>) -> Self {
        self.key_file = Some(path.into());
        self
    }

    /// Allows the node to listen on an address that other hosts can reach, although nothing tells members from
    /// strangers. Default false. Not needed with a [`key_file`](Self::key_file) that does not list `plain`.
    pub fn insecure(mut self, allowed: bool) -> Self {
        self.socket.insecure = allowed;
        self
    }

    /// Sets the size of the socket's buffers, in bytes. Default 4 MiB; 4 KiB to 2 GiB less one byte.
    ///
    /// Any other size is refused when the node starts. The system may grant less than you ask for (on Linux, see
    /// `net.core.rmem_max`). On Linux, heartbeats have a second buffer of this size.
    ///
    /// Choose a size that holds everything that arrives during the longest pause of the process that is to pass
    /// unnoticed.
    pub fn socket_buffer(mut self, bytes: usize) -> Self {
        self.socket.buffer = bytes;
        self
    }

    /// Sets the differentiated services code point of all datagrams that the node sends. Default: the system's; 0 to
    /// 63, and larger values count as 63.
    ///
    /// Heartbeats are few and small, and worthless when late. Where the network honours it, 46 (expedited forwarding)
    /// suits them.
    pub fn dscp(mut self, code_point: u8) -> Self {
        self.socket.dscp = Some(code_point.min(63));
        self
    }

    /// Sets how many events can wait for each subscriber before the oldest are lost. Default 1024; 1 to 1,048,576.
    ///
    /// A value outside this range is moved to its nearest end, and the result is rounded up to a power of two. Memory
    /// for all these events is allocated when the node starts.
    ///
    /// In a cluster of more than about a thousand nodes, one round of the node may produce as many as
    /// [`events_max`](ConfigBuilder::events_max) events at once. With a buffer of that size, a subscriber that reads at
    /// once loses none.
    pub fn event_buffer(mut self, events: usize) -> Self {
        self.event_buffer = events.clamp(1, EVENTS_MAX);
        self
    }

    /// Gives up a founding that can never be completed, by giving the data directory another storage id. Default false.
    ///
    /// A founding can never be completed if one of the listed disks was lost before all had agreed, or if disks are
    /// bound to different lists ([`Event::FoundersDiffer`](crate::Event::FoundersDiffer)). Set this on every listed
    /// node, for one start. If a history has already begun, the start fails.
    pub fn abandon_founding(mut self, abandon: bool) -> Self {
        self.abandon_founding = abandon;
        self
    }

    /// Sets what the node does once a quorum has declared it dead. Default: it returns by itself, in a new life.
    pub fn on_eviction(mut self, what: OnEviction) -> Self {
        self.on_eviction = what;
        self
    }

    /// Sets what the node does about its leases while the wall clock of its host is known to be wrong. Default: nothing, it only
    /// reports that.
    pub fn on_wrong_clock(mut self, what: OnWrongClock) -> Self {
        self.on_wrong_clock = what;
        self
    }

    /// Lets tests break the node's links on purpose.
    #[cfg(feature = "faults")]
    pub fn faults(mut self, faults: crate::faults::LinkFaults) -> Self {
        self.faults = Some(faults);
        self
    }
}
