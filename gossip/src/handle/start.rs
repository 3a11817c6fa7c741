//! Starting a node.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::panic::catch_unwind;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use tokio::runtime::{self, Handle};
use tokio::sync::{Semaphore, broadcast, mpsc, oneshot, watch};
use tokio::task::JoinHandle;

use super::{Builder, Node, Shared};
use crate::core::crypto::Keys;
use crate::core::types::identity::StorageId;
use crate::driver::clock::Clocks;
use crate::driver::disk_thread::Worker;
use crate::driver::error::StartError;
use crate::driver::exit::writer::{ExitFiles, ExitSetup};
use crate::driver::handover::{Handover, warn_unused};
use crate::driver::key_file::KeyFile;
use crate::driver::net::socket::{self, Capacity, SocketOptions};
use crate::driver::net::udp::Udp;
use crate::driver::seed_parsing::Seed;
use crate::driver::seeds::Seeds;
use crate::driver::shared_status::SharedStatus;
use crate::driver::storage::Storage;
use crate::driver::storage_writer::Opened;
use crate::driver::store_thread::StoreThread;
use crate::driver::write_queue::WRITES_MAX;
use crate::driver::{self, Handles, Launch, Status};
use crate::wire::Minor;
use crate::{Config, Identity, Incarnation, Metadata, NodeId};

/// The capacity of the command queue. Callers wait while it is full, so any round figure works.
const COMMANDS_MAX: usize = 64;
/// How often binding is retried while the address is in use. The retries take about a second in
/// all: with less, a restart on a busy host may fail, and with more, a real conflict is reported
/// later.
const BIND_RETRIES: u32 = 100;
/// The delay before each retry. It is short, because the address is usually free as soon as a child
/// process has called exec.
const BIND_RETRY_DELAY: Duration = Duration::from_millis(10);

/// # Starting
impl Builder {
    /// Starts the node on the current tokio runtime.
    ///
    /// **The node stalls while anything blocks that runtime**, as a long computation, disk I/O or a
    /// lock does on a current-thread runtime. It then loses its leases, and is declared dead after
    /// about two lease lengths. Use [`start_on_thread`](Self::start_on_thread) unless you know that
    /// nothing blocks.
    ///
    /// The call returns once the node listens and one seed has an address; other seeds are resolved
    /// in the background, and [`Node::ready`] waits for a reply. While no seed can be resolved, the
    /// call retries and logs warnings: use a timeout.
    ///
    /// # Errors
    ///
    /// [`StartError`] if an option, the address, the data directory or the runtime is unusable.
    /// Nothing has been sent then.
    ///
    /// tokio panics if the runtime lacks I/O or timers, and offers no way to check. The panic is
    /// caught and returned as [`StartError::Runtime`], but a panic hook still sees it, and a
    /// program with `panic = "abort"` terminates.
    ///
    /// # Cancel safety
    ///
    /// Dropping the future starts nothing, though it may skip an incarnation number, which is
    /// harmless. The data directory stays locked until pending disk I/O ends: retry a start that
    /// fails with [`StorageError::Locked`](crate::error::StorageError::Locked).
    pub async fn start(self) -> Result<Node, StartError> {
        let (node, _task) = self.launch(false, None).await?;
        Ok(node)
    }

    /// Starts the node on a dedicated thread, which ends when the node stops or its last handle is
    /// dropped.
    ///
    /// Blocking the caller's runtime then causes neither lost leases nor suspicions. If the whole
    /// process is paused, its leases still expire by its own clock. The call needs no runtime, and
    /// the node and its leases work on any. Errors, timeouts and cancellation are as for
    /// [`start`](Self::start).
    ///
    /// An application that hangs keeps its leases, unless it uses
    /// [`Lease::end_unless_checked`](crate::lease::Lease::end_unless_checked).
    ///
    /// ```
    /// use std::time::Duration;
    /// use gossip::Node;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// let node = Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path()).start_on_thread().await?;
    /// let lease = node.acquire("orders/leader").await?;
    /// // blocks the runtime for longer than a lease lasts
    /// std::thread::sleep(Duration::from_millis(1500));
    /// println!("{}", lease.check()?); // still held
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`StartError`], as for [`start`](Self::start), or if the thread cannot be spawned.
    pub async fn start_on_thread(self) -> Result<Node, StartError> {
        self.spawn(None).await
    }

    /// Starts the node on a thread of its own, like [`start_on_thread`](Self::start_on_thread), and
    /// continues the incarnation that [`Node::hand_over`] has stopped. Fetch its leases with
    /// [`Node::inherited_leases`].
    ///
    /// Settings may differ from those of the previous process. The node starts a new incarnation
    /// without leases, and logs `gossip.handover_unused` with the reason, if cluster, name or data
    /// directory differ, if the leases have run out, or if the host was rebooted.
    ///
    /// # Errors
    ///
    /// [`StartError`], as for [`start_on_thread`](Self::start_on_thread).
    pub async fn start_from(self, handover: Handover) -> Result<Node, StartError> {
        self.spawn(Some(handover)).await
    }

    async fn spawn(self, handover: Option<Handover>) -> Result<Node, StartError> {
        let (reply, replied) = oneshot::channel();
        let fail = |source| StartError::Thread { purpose: "run the node", source };
        let run = move || match runtime::Builder::new_current_thread().enable_all().build() {
            Ok(runtime) => runtime.block_on(self.run_on_thread(reply, handover)),
            // The caller may have stopped waiting.
            Err(error) => _ = reply.send(Err(fail(error))),
        };
        thread::Builder::new().name("gossip".to_owned()).spawn(run).map_err(fail)?;
        replied.await.unwrap_or(Err(StartError::Runtime))
    }

    /// Starts the node, sends its handle to the caller, and runs until it stops. Aborts the start
    /// if the caller stops waiting.
    async fn run_on_thread(
        self,
        mut reply: oneshot::Sender<Result<Node, StartError>>,
        handover: Option<Handover>,
    ) {
        let started = tokio::select! {
            started = self.launch(true, handover) => started,
            () = reply.closed() => return,
        };
        match started {
            Ok((node, task)) => {
                // If the caller has stopped waiting, the only handle is dropped here, and the node
                // stops.
                drop(reply.send(Ok(node)));
                _ = task.await;
            }
            Err(error) => drop(reply.send(Err(error))),
        }
    }

    /// Starts the node on the current runtime, which runs nothing else if `own_thread` is set. Also
    /// returns the task's handle.
    async fn launch(
        self,
        own_thread: bool,
        handover: Option<Handover>,
    ) -> Result<(Node, JoinHandle<()>), StartError> {
        // Check the options first, so that a mistake in them is reported before the node takes its
        // port or its directory.
        let runtime = usable_runtime().ok_or(StartError::Runtime)?;
        let config = self.config.sealed(self.key_file.is_some()).build()?;
        let id = NodeId::new(&self.name)?;
        if self.store.is_some() {
            let has_addr = !self.socket.bind.ip().is_unspecified()
                || self.advertise.is_some()
                || !self.seeds.is_empty();
            check_store(&config, self.data_dir.is_some(), has_addr)?;
        }
        if self.data_dir.is_none() && config.voters().contains(&id) {
            return Err(StartError::Voter { name: id });
        }
        let mut metadata = Metadata::default();
        for (key, value) in &self.metadata {
            metadata.set(key, value)?;
        }
        let seeds = self.seeds.iter().map(|s| s.parse()).collect::<Result<Vec<Seed>, _>>()?;

        let exit_dirs = self.exit.dirs(self.data_dir.as_ref());
        let key_path = self.key_file.clone();
        // The keys come before the socket, because they decide which addresses the node may listen
        // on.
        let (keys, options) = match self.key_file {
            Some(path) => {
                let file = KeyFile { path, cluster: config.cluster().to_owned(), exposed: None };
                let (keys, options) = read_keys(file, self.socket.clone()).await?;
                (Some(keys), options)
            }
            None => (None, self.socket.clone()),
        };
        let socket = open(&options).await?;
        let bind = self.socket.bind;
        let fail = |action| move |source| StartError::Socket { action, addr: bind, source };
        let bound = socket.local_addr().map_err(fail("ask for the address of the"))?;
        let addr = advertised(self.advertise, bound)?;
        let seeds = Seeds::new(seeds, bound, addr)?;
        let capacity = Capacity::of(&socket);
        let heartbeats =
            driver::net::heartbeat_filter::heartbeats_of(&socket).map(Udp::new).transpose();
        let heartbeats = heartbeats.map_err(fail("hand tokio the"))?;
        let socket = Udp::new(socket).map_err(fail("hand tokio the"))?;

        let handover = usable_handover(handover, &config, &id, self.store.is_some());
        let (storage, mut identity, handover) =
            identify(self.data_dir, self.abandon_founding, &config, id.clone(), handover).await?;
        if self.store.is_some() {
            // The vote belongs to this process alone.
            identity.storage = StorageId(random()?);
        }

        let (exit_files, exits) = ExitFiles::open(ExitSetup {
            dirs: exit_dirs,
            cluster: config.cluster().to_owned(),
            key_file: key_path,
            bound,
            identity: identity.clone(),
            // A node is handed over because other processes work under its leases.
            opted_in: self.exit.release && handover.is_none(),
        })
        .await
        .map_err(|source| StartError::Thread { purpose: "write the exit file", source })?;
        let resolved = seeds.resolve_some().await?;
        let mut store = None;
        if let Some(shared) = self.store {
            let fail = |source| StartError::Thread { purpose: "use the store", source };
            store = Some(StoreThread::start(shared, config.store_timeout).await.map_err(fail)?);
        }

        let (commands, commands_end) = mpsc::channel(COMMANDS_MAX);
        let (shutdown, shutdown_end) = watch::channel(false);
        let (events_end, first_events) = broadcast::channel(self.event_buffer);
        let (status_end, status) = watch::channel(Status::default());
        let events = events_end.downgrade();
        #[cfg_attr(not(feature = "faults"), expect(unused_mut, reason = "only faults change them"))]
        let mut clocks = handover.as_ref().map_or_else(Clocks::start, Handover::clocks);
        #[cfg(feature = "faults")]
        clocks.set_faults(self.faults.clone());
        let shared_status = Arc::new(SharedStatus::new(own_thread.then_some(runtime), clocks));
        let launch = Launch {
            config,
            identity,
            addr,
            seeds,
            resolved,
            metadata,
            socket,
            heartbeats,
            capacity,
            keys,
            storage,
            store,
            handover,
            on_eviction: self.on_eviction,
            exit_files: exit_files.clone(),
            exits,
            on_wrong_clock: self.on_wrong_clock,
            own_thread,
            shared_status: shared_status.clone(),
            #[cfg(feature = "faults")]
            faults: self.faults,
        };
        // The task gets a weak sender, so that the channel closes when the last handle is dropped.
        let sender = commands.downgrade();
        let handles = Handles { sender, commands: commands_end, shutdown: shutdown_end };
        let task = driver::start(launch, handles, events_end, status_end)?;
        let first_events = Mutex::new(Some(first_events));
        let shared = Shared {
            id,
            addr: bound,
            commands,
            write_slots: Arc::new(Semaphore::new(WRITES_MAX)),
            shutdown,
            events,
            first_events,
            status,
            shared_status,
            exit_files,
        };
        Ok((Node { shared: Arc::new(shared) }, task))
    }
}

/// Rejects the options that do not go with a store.
fn check_store(config: &Config, has_data_dir: bool, has_addr: bool) -> Result<(), StartError> {
    let problem = if has_data_dir {
        "keeps nothing on disk: remove the data directory from its options"
    } else if !config.voters().is_empty() {
        "chooses the voters itself: remove the initial voters from its options"
    } else if config.abandoned.is_some() {
        "replaces lost voters by a takeover: remove abandon_history from its options"
    } else if !has_addr {
        "publishes its address there, and listens on an unspecified one: set the address to \
         advertise"
    } else {
        return Ok(());
    };
    Err(StartError::Store { problem })
}

/// Reads the cluster's keys. If they exclude plain text, the node may listen on any address, and
/// `plain` must not be added later.
async fn read_keys(
    file: KeyFile,
    mut options: SocketOptions,
) -> Result<((Keys, KeyFile), SocketOptions), StartError> {
    let fail = |source| StartError::Thread { purpose: "read the key file", source };
    // Reading from a mounted file system may hang.
    let read = Worker::start().map_err(fail)?.run(move || {
        file.warn_if_open();
        file.read().map(|keys| (keys, file))
    });
    let (keys, mut file) =
        read.await.map_err(|_| fail(std::io::Error::other("it has panicked")))??;
    file.exposed = (!options.bind.ip().is_loopback() && !options.insecure).then_some(options.bind);
    options.insecure |= keys.is_closed();
    Ok(((keys, file), options))
}

/// The current runtime, if it has I/O and timers.
fn usable_runtime() -> Option<Handle> {
    let runtime = Handle::try_current().ok()?;
    // These calls panic if the runtime lacks timers or I/O. tokio offers no other check.
    let probe = || {
        drop(tokio::time::sleep(Duration::ZERO));
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        socket.set_nonblocking(true)?;
        Udp::new(socket)
    };
    // Only a panic counts. An error of the socket says nothing about the runtime.
    if catch_unwind(probe).is_ok() { Some(runtime) } else { None }
}

/// Opens the socket, with retries. The address of a node that has just stopped may briefly remain
/// in use, because a child process holds copies of its parent's sockets between fork and exec.
async fn open(options: &SocketOptions) -> Result<UdpSocket, StartError> {
    for _ in 0..BIND_RETRIES {
        match socket::open(options) {
            Err(StartError::Socket { source, .. }) if source.kind() == ErrorKind::AddrInUse => {
                tokio::time::sleep(BIND_RETRY_DELAY).await;
            }
            opened => return opened,
        }
    }
    socket::open(options)
}

/// The address that other nodes are told. Port 0 in `wanted` stands for the bound port.
fn advertised(wanted: Option<SocketAddr>, bound: SocketAddr) -> Result<SocketAddr, StartError> {
    let Some(mut addr) = wanted else { return Ok(bound) };
    if addr.port() == 0 {
        addr.set_port(bound.port());
    }
    if addr.ip().is_unspecified() || addr.is_ipv4() != bound.is_ipv4() {
        return Err(StartError::Advertise { addr });
    }
    Ok(addr)
}

/// Drops a handover that this node cannot continue, and logs why.
fn usable_handover(
    handover: Option<Handover>,
    config: &Config,
    id: &NodeId,
    has_store: bool,
) -> Option<Handover> {
    let handover = handover?;
    if let Some(obstacle) = handover.obstacle(config, id) {
        warn_unused(obstacle);
        return None;
    }
    if has_store {
        warn_unused("this node has a store");
        return None;
    }
    Some(handover)
}

/// Continues the handover's incarnation if it matches the storage, and returns the handover.
/// Otherwise starts a new incarnation, numbered from the storage or, without one, from the wall
/// clock.
async fn identify(
    data_dir: Option<PathBuf>,
    abandon_founding: bool,
    config: &Config,
    id: NodeId,
    handover: Option<Handover>,
) -> Result<(Option<Opened>, Identity, Option<Handover>), StartError> {
    let boot = Minor::announce(random()?);
    let Some(dir) = data_dir else {
        if let Some((identity, handover)) = continued(handover, None) {
            return Ok((None, identity, Some(handover)));
        }
        let incarnation = incarnation_from_wall_clock();
        return Ok((None, Identity { id, storage: StorageId::default(), incarnation, boot }, None));
    };
    let fresh = StorageId(random()?);
    let fail = |source| StartError::Thread { purpose: "write to the data directory", source };
    let worker = Worker::start().map_err(fail)?;
    let cluster = config.cluster().to_owned();
    let abandoned = config.abandoned;
    // The disk may hang, so it is used only on the thread that will also do all later writes.
    let opened = worker.run(move || {
        let mut storage = Storage::open(&dir, &cluster, &id, fresh)?;
        if abandon_founding {
            storage.abandon_founding(fresh)?;
        }
        if let Some(cluster_id) = abandoned {
            storage.abandon_history(cluster_id, fresh)?;
        }
        if let Some((identity, handover)) = continued(handover, Some(&storage)) {
            // As at any start, the state that was read may not have been fsynced.
            storage.store(storage.durable().clone())?;
            return Ok((storage, identity, Some(handover)));
        }
        let incarnation = storage.next_incarnation(0)?;
        let identity = Identity { id, storage: storage.id(), incarnation, boot };
        Ok::<_, StartError>((storage, identity, None))
    });
    let Ok(opened) = opened.await else {
        return Err(fail(std::io::Error::other("it has panicked")));
    };
    let (storage, identity, handover) = opened?;
    Ok((Some(Opened { storage, worker }), identity, handover))
}

/// The handover and its identity, if the storage is as the previous process left it.
fn continued(
    handover: Option<Handover>,
    storage: Option<&Storage>,
) -> Option<(Identity, Handover)> {
    let handover = handover?;
    let identity = handover.0.core.identity().clone();
    let (same_storage, view) = match storage {
        Some(storage) => (storage.is_of(&identity), storage.durable().view.as_deref()),
        None => (identity.storage == StorageId::default(), None),
    };
    if same_storage && handover.0.core.continues_from(view) {
        return Some((identity, handover));
    }
    warn_unused("the data directory is another one, or has changed since");
    None
}

/// Random bytes from the OS.
fn random<const LEN: usize>() -> Result<[u8; LEN], StartError> {
    let mut bytes = [0; LEN];
    getrandom::fill(&mut bytes).map_err(|error| StartError::Random(error.into()))?;
    Ok(bytes)
}

/// The wall clock in milliseconds. Two starts are more than 1 ms apart, and the value stays in
/// range for thousands of years.
fn incarnation_from_wall_clock() -> Incarnation {
    let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let Ok(millis) = u64::try_from(since_epoch.as_millis()) else { return Incarnation::FIRST };
    Incarnation::new(millis).unwrap_or(Incarnation::FIRST)
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: &str = "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

    /// A node that other hosts can reach needs either keys without `plain`, or `insecure`.
    #[tokio::test]
    async fn only_a_key_list_without_plain_allows_public_addresses() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("keys");
        for (bind, exposed) in [("127.0.0.1:0", false), ("0.0.0.0:0", true)] {
            for insecure in [false, true] {
                for (list, closed) in [(KEY.to_owned(), true), (format!("{KEY}\nplain"), false)] {
                    std::fs::write(&path, &list).expect("writable");
                    let file =
                        KeyFile { path: path.clone(), cluster: "golden".to_owned(), exposed: None };
                    let bind = bind.parse().expect("an address");
                    let options = SocketOptions { bind, buffer: 1 << 20, dscp: None, insecure };
                    let ((_, file), options) = read_keys(file, options).await.expect("readable");
                    assert_eq!(options.insecure, insecure || closed, "{bind} {insecure} {list}");
                    // `plain` must not be added later either.
                    assert_eq!(
                        file.exposed.is_some(),
                        exposed && !insecure,
                        "{bind} {insecure} {list}"
                    );
                }
            }
        }
    }
}
