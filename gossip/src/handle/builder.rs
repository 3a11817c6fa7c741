//! The options with which a node starts.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use super::metadata::{ready_value, weight_value};
use crate::driver::exit::writer::ExitOptions;
use crate::driver::net::socket::SocketOptions;
use crate::driver::net::transport::{SharedTransport, Transport};
use crate::driver::platform::Platform;
use crate::driver::store_thread::SharedStore;
use crate::driver::{OnEviction, OnWrongClock};
use crate::store::Store;
use crate::{Config, ConfigBuilder, Metadata};

/// The default length of a subscriber's event queue. With less, a subscriber loses events in
/// smaller bursts, and more costs memory from the start.
const EVENT_BUFFER_DEFAULT: usize = 1024;
/// The longest event queue. It is allocated at the start, so an unlimited length could exhaust the
/// memory.
const EVENT_BUFFER_MAX: usize = 1 << 20;
/// The default size of the socket buffers. Smaller buffers drop datagrams during a shorter pause of
/// the process.
pub(super) const SOCKET_BUFFER_DEFAULT: usize = 4 << 20;
/// The DSCP field has six bits.
const DSCP_MAX: u8 = 63;

/// Configures and starts a node. Created by [`Node::builder`](crate::Node::builder). The options
/// are validated when you start the node.
///
/// | subject | most used |
/// | --- | --- |
/// | [Starting](#starting) | [`start_on_thread`](Self::start_on_thread), [`start`](Self::start) |
/// | [Addresses and seeds](#addresses-and-seeds) | [`bind`](Self::bind), [`advertise`](Self::advertise), [`seeds`](Self::seeds) |
/// | [Metadata and readiness](#metadata-and-readiness) | [`metadata`](Self::metadata), [`ready`](Self::ready), [`zone`](Self::zone) |
/// | [Encryption](#encryption) | [`key_file`](Self::key_file), [`insecure`](Self::insecure) |
/// | [Voters and leases](#voters-and-leases) | [`voters`](Self::voters), [`data_dir`](Self::data_dir), [`store`](Self::store), [`lease`](Self::lease) |
/// | [Exit notices](#exit-notices) | [`release_on_exit`](Self::release_on_exit) |
/// | [Tuning and testing](#tuning-and-testing) | [`configure`](Self::configure), [`event_buffer`](Self::event_buffer) |
#[derive(Debug, Clone)]
#[must_use]
pub struct Builder {
    pub(super) config: ConfigBuilder,
    /// The cluster name that was given first. The settings must not have another.
    pub(super) cluster: String,
    pub(super) name: String,
    pub(crate) platform: Platform,
    pub(super) socket: SocketOptions,
    pub(super) transport: Option<SharedTransport>,
    pub(super) advertise: Option<SocketAddr>,
    pub(super) seeds: Vec<String>,
    pub(super) was_in_cluster: bool,
    pub(super) data_dir: Option<PathBuf>,
    pub(super) store: Option<SharedStore>,
    pub(super) key_file: Option<PathBuf>,
    pub(super) metadata: Vec<(String, String)>,
    pub(super) event_buffer: usize,
    pub(super) on_eviction: OnEviction,
    pub(super) on_wrong_clock: OnWrongClock,
    pub(super) abandon_founding: bool,
    pub(super) exit: ExitOptions,
    #[cfg(feature = "faults")]
    pub(super) faults: Option<crate::faults::LinkFaults>,
}

impl Builder {
    pub(super) fn new(cluster: String, name: String) -> Self {
        Self {
            config: Config::builder(&cluster),
            cluster,
            name,
            platform: Platform::default(),
            transport: None,
            socket: SocketOptions {
                bind: (Ipv4Addr::LOCALHOST, 0).into(),
                buffer: SOCKET_BUFFER_DEFAULT,
                dscp: None,
                insecure: false,
            },
            advertise: None,
            seeds: Vec::new(),
            was_in_cluster: false,
            data_dir: None,
            store: None,
            key_file: None,
            metadata: Vec::new(),
            event_buffer: EVENT_BUFFER_DEFAULT,
            on_eviction: OnEviction::default(),
            on_wrong_clock: OnWrongClock::default(),
            abandon_founding: false,
            exit: ExitOptions::default(),
            #[cfg(feature = "faults")]
            faults: None,
        }
    }
}

/// # Addresses and seeds
impl Builder {
    /// Sets the address to listen on. Default: 127.0.0.1, with a port that the OS chooses.
    ///
    /// A node uses one address family: if it listens on an IPv6 address, it reaches only IPv6
    /// members.
    ///
    /// Members do not exchange the scope ids of IPv6 link-local addresses. On hosts with several
    /// interfaces, either avoid such addresses (here, in [`advertise`](Self::advertise) and in each
    /// [`seed`](Self::seed)), or bind every node to its link-local address with the scope id
    /// (`[fe80::7%2]:7001`) instead of `[::]`.
    pub fn bind(mut self, addr: SocketAddr) -> Self {
        self.socket.bind = addr;
        self
    }

    /// Sets the address to which other nodes send. Default: the bound address or, if its IP is
    /// unspecified (0.0.0.0), the address seen by the first member that replies. Port 0 means the
    /// bound port.
    pub fn advertise(mut self, addr: SocketAddr) -> Self {
        self.advertise = Some(addr);
        self
    }

    /// Sends and receives through a [transport](crate::transport) instead of a UDP socket. Its
    /// address takes the place of [`bind`](Self::bind), and the options for the socket have no
    /// effect.
    pub fn transport(mut self, transport: impl Transport) -> Self {
        self.socket.bind = transport.local_addr();
        self.transport = Some(SharedTransport::new(transport));
        self
    }

    /// Adds a node to send join requests to, as `HOST:PORT`, where the host is an IP address or a
    /// DNS name.
    ///
    /// All nodes can have the same list, because each skips itself. Only the first seed in the list
    /// [may start alone](crate::Node::ready). A node without seeds starts a new cluster at once.
    ///
    /// An IP address must have the family of [`bind`](Self::bind). A name's addresses of the other
    /// family are ignored.
    pub fn seed(mut self, seed: impl Into<String>) -> Self {
        self.seeds.push(seed.into());
        self
    }

    /// Adds several seeds, each as in [`seed`](Self::seed).
    pub fn seeds(mut self, seeds: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.seeds.extend(seeds.into_iter().map(Into::into));
        self
    }

    /// Tells the node that an earlier process of it has met other members, if your program
    /// remembers that. If it is the first seed, or has no seeds, it then waits for 30 s before it
    /// [starts alone](crate::Node::ready).
    pub fn was_in_cluster(mut self, was_in_cluster: bool) -> Self {
        self.was_in_cluster = was_in_cluster;
        self
    }
}

/// # Metadata and readiness
///
/// Readiness, zone, host and weight are reserved [`Metadata`] entries, which take no room while
/// they have their defaults.
impl Builder {
    /// Adds an entry to the node's initial metadata.
    pub fn metadata(mut self, key: impl Into<String>, value: impl Into<String>) -> Self {
        self.metadata.push((key.into(), value.into()));
        self
    }

    /// Sets whether the node is ready to receive requests when it starts. Default: true. If your
    /// application has to load data first, pass false, and call
    /// [`Node::set_ready`](crate::Node::set_ready) afterwards.
    pub fn ready(self, ready: bool) -> Self {
        self.reserved(Metadata::READY, ready_value(ready))
    }

    /// Sets the node's failure domain, such as an availability zone or a rack. Default: none.
    ///
    /// See [`Snapshot::replicas_across_zones`](crate::pool::Snapshot::replicas_across_zones) and
    /// [`PoolBuilder::in_zone`](crate::pool::PoolBuilder::in_zone).
    pub fn zone(self, zone: impl Into<String>) -> Self {
        self.reserved(Metadata::ZONE, non_empty(zone.into()))
    }

    /// Sets the machine that the node runs on, so that [automatically
    /// chosen](crate::ConfigBuilder::auto_voters) voters are spread over machines. Default: none,
    /// and the node counts as alone on its host.
    pub fn host(self, host: impl Into<String>) -> Self {
        self.reserved(Metadata::HOST, non_empty(host.into()))
    }

    /// Sets the node's share of the keys, relative to other members. Default 1. With 0, it is in
    /// pools but gets no keys.
    pub fn weight(self, weight: u32) -> Self {
        self.reserved(Metadata::WEIGHT, weight_value(weight))
    }

    /// Replaces a reserved entry, or removes it if `value` is `None`.
    fn reserved(mut self, key: &str, value: Option<String>) -> Self {
        self.metadata.retain(|(other, _)| other != key);
        if let Some(value) = value {
            self.metadata.push((key.to_owned(), value));
        }
        self
    }
}

/// # Encryption
impl Builder {
    /// Sets the file with the cluster's keys. Only nodes that have one of the keys can then join,
    /// read the traffic or send valid datagrams. Default: none, so datagrams are neither encrypted
    /// nor authenticated.
    ///
    /// The file lists up to eight entries, one per line, newest first:
    ///
    /// ```text
    /// # newest first
    /// key 7Qn…
    /// plain        # only while a running cluster moves to encryption
    /// ```
    ///
    /// A key is 32 bytes in base64, as printed by `openssl rand -base64 32`. A `#` starts a
    /// comment.
    ///
    /// The node accepts every listed entry, and sends to each member with the newest entry that
    /// both have. It rereads the file every ten seconds and on
    /// [`reload_keys`](crate::Node::reload_keys). To rotate keys without downtime, add the new key
    /// at the top of each file, wait until no member uses the old one
    /// ([`keys`](crate::Node::keys)), and remove the old one.
    pub fn key_file(mut self, path: impl Into<PathBuf>) -> Self {
        self.key_file = Some(path.into());
        self
    }

    /// Allows the node to listen on a non-loopback address without authentication. Default: false.
    /// Not needed with a [`key_file`](Self::key_file) that does not list `plain`.
    pub fn insecure(mut self, allowed: bool) -> Self {
        self.socket.insecure = allowed;
        self
    }
}

/// # Voters and leases
impl Builder {
    /// Names the initial voters, which bootstrap the cluster. Each of them needs the same list and
    /// a [`data_dir`](Self::data_dir). See [`ConfigBuilder::voters`].
    pub fn voters(mut self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.config = self.config.voters(names);
        self
    }

    /// Sets the directory in which the node stores its incarnation number and, if it is a voter,
    /// the state that it must keep across restarts.
    ///
    /// The node creates the directory if necessary and locks it while it runs. Give each node its
    /// own, on a local file system.
    ///
    /// A node without a data directory can vote only if it has an external store. Without a
    /// directory, or with a new one, the incarnation number is the wall clock time in milliseconds.
    /// If that clock goes back across a restart, the node learns its last number from the other
    /// members and picks a higher one.
    pub fn data_dir(mut self, dir: impl Into<PathBuf>) -> Self {
        self.data_dir = Some(dir.into());
        self
    }

    /// Keeps verdicts and leases in an external [store](crate::store), such as etcd or the
    /// Kubernetes API. The node then needs no seeds. You cannot combine this option with [initial
    /// voters](Self::voters) or a [data directory](Self::data_dir).
    ///
    /// Give all nodes of the cluster the same store. Other nodes find this one at the address that
    /// it writes there, so [`bind`](Self::bind) or [`advertise`](Self::advertise) must name it. The
    /// start does not wait for the store, but [`ready`](crate::Node::ready) does.
    ///
    /// Stop the node with [`leave`](crate::Node::leave), which passes its vote on. If a majority of
    /// the voters stops in any other way, no lease is granted for the [grace
    /// period](ConfigBuilder::store_grace).
    pub fn store(mut self, store: impl Store) -> Self {
        self.store = Some(SharedStore::new(store));
        self
    }

    /// Sets the lease length, which is how long a lease renewal from a voter lasts. Default: ten
    /// heartbeat intervals, which is 1 s with the default interval.
    ///
    /// This is also how long a node must be silent before the voters declare it dead, so it matters
    /// even if you use no leases. See [`ConfigBuilder::lease`].
    ///
    /// The setting applies only at the bootstrap. After that, only
    /// [`Node::change_lease_length`](crate::Node::change_lease_length) changes the length.
    pub fn lease(mut self, length: Duration) -> Self {
        self.config = self.config.lease(length);
        self
    }

    /// Sets what the node does after the voters have declared it dead. Default: it rejoins with a
    /// higher incarnation.
    pub fn on_eviction(mut self, what: OnEviction) -> Self {
        self.on_eviction = what;
        self
    }

    /// Sets what the node does with its leases while its wall clock is known to be wrong. Default:
    /// it keeps them.
    pub fn on_wrong_clock(mut self, what: OnWrongClock) -> Self {
        self.on_wrong_clock = what;
        self
    }

    /// Aborts a bootstrap that can never complete, by giving the data directory a new storage id.
    /// Default: false.
    ///
    /// A bootstrap is stuck if an initial voter lost its storage before all had agreed, or if the
    /// initial voters stored different lists
    /// ([`Event::FoundersDiffer`](crate::Event::FoundersDiffer)). Set this on every initial voter,
    /// for one start. The start fails if the bootstrap has already completed.
    pub fn abandon_founding(mut self, abandon: bool) -> Self {
        self.abandon_founding = abandon;
        self
    }
}

/// # Exit notices
impl Builder {
    /// Declares that all work under this node's leases ends with this process. Default: false.
    ///
    /// If the node's host then [reports that the process has exited](crate::exit), the voters free
    /// its leases at once, whatever the lease length. The node also reports the exit itself when it
    /// next starts from the same [`data_dir`](Self::data_dir). Without this option, such a report
    /// only makes the other nodes suspect the node.
    ///
    /// **Child processes and requests in flight outlive a process, and the next holder may start
    /// milliseconds later.** Set this option only if there are none, or if the resource checks
    /// fencing tokens. See also [`Node::begin_external_work`](crate::Node::begin_external_work).
    /// Your program must not close file descriptors that it does not own, because the node uses a
    /// file lock to show that the process is still running.
    ///
    /// This has no effect on a node that [continues another process](Self::start_from), or on
    /// systems other than Linux.
    pub fn release_on_exit(mut self, release: bool) -> Self {
        self.exit.release = release;
        self
    }

    /// Sets a directory in which the node keeps a file from which a supervisor can [report its
    /// exit](crate::exit). Default: the environment variable `GOSSIP_EXIT_DIR`, or else none.
    ///
    /// The directory need not survive a reboot, and nodes may share it. If the file cannot be
    /// created, the node logs `gossip.exit_file_unusable` and runs without it.
    pub fn exit_dir(mut self, dir: impl Into<PathBuf>) -> Self {
        self.exit.dir = Some(dir.into());
        self
    }
}

/// # Tuning and testing
impl Builder {
    /// Changes the node's intervals, thresholds and limits.
    ///
    /// `choose` may also ignore its argument, and return settings from a file. Whatever those leave
    /// unset keeps its earlier value, such as the [`voters`](Self::voters) or the
    /// [`lease`](Self::lease) length. If they name another cluster, the start fails.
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
        self.config = choose(self.config.clone()).on_top_of(self.config);
        self
    }

    /// Sets how many events are queued for each subscriber before the oldest are dropped.
    /// Default: 1024.
    ///
    /// The value is clamped to 1..=1,048,576 and rounded up to a power of two. The node allocates
    /// the queue when it starts.
    ///
    /// Above about a thousand members, the node may emit up to
    /// [`events_max`](ConfigBuilder::events_max) events at once. With a buffer of that size, a
    /// subscriber that reads promptly loses none.
    pub fn event_buffer(mut self, events: usize) -> Self {
        self.event_buffer = events.clamp(1, EVENT_BUFFER_MAX);
        self
    }

    /// Sets the size of the socket buffers in bytes. Default: 4 MiB. The start fails unless it is
    /// 4 KiB to 2 GiB − 1.
    ///
    /// Choose a size that holds everything that arrives during the longest process pause that
    /// should go unnoticed. The OS may grant less (on Linux, see `net.core.rmem_max`). On Linux,
    /// heartbeats have a second buffer of this size.
    pub fn socket_buffer(mut self, bytes: usize) -> Self {
        self.socket.buffer = bytes;
        self
    }

    /// Sets the DSCP of all outgoing datagrams, 0 to 63; larger values count as 63. Default: that
    /// of the OS.
    ///
    /// Heartbeats are small and sensitive to delay, so 46 (expedited forwarding) suits them if the
    /// network honours it.
    pub fn dscp(mut self, code_point: u8) -> Self {
        self.socket.dscp = Some(code_point.min(DSCP_MAX));
        self
    }

    /// Injects faults into the node's links, for tests over UDP sockets.
    #[cfg(feature = "faults")]
    pub fn faults(mut self, faults: crate::faults::LinkFaults) -> Self {
        self.faults = Some(faults);
        self
    }
}

fn non_empty(value: String) -> Option<String> {
    if value.is_empty() { None } else { Some(value) }
}
