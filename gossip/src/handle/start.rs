//! Starting a node.

use std::net::{Ipv4Addr, UdpSocket};
use std::panic::catch_unwind;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use tokio::runtime::{self, Handle};
use tokio::sync::{Semaphore, broadcast, mpsc, oneshot, watch};
use tracing::{Instrument as _, Span};

use super::closing;
use super::identify::{identify, usable_handover};
use super::listen::{Listener, advertised};
use super::{Builder, Node, Shared};
use crate::core::driver_api::StorageId;
use crate::driver::error::StartError;
use crate::driver::exit::file_system::remote_file_system;
use crate::driver::exit::writer::{ExitFiles, ExitSetup};
use crate::driver::first_node::Origin;
use crate::driver::handover::Handover;
use crate::driver::net::udp::Udp;
use crate::driver::platform::BoxFuture;
use crate::driver::seed_parsing::Seed;
use crate::driver::seeds::Seeds;
use crate::driver::shared_status::SharedStatus;
use crate::driver::storage_writer::Opened;
use crate::driver::store_thread::StoreThread;
use crate::driver::write_queue::WRITES_MAX;
use crate::driver::{self, Handles, Launch, Status};
use crate::error::ConfigError;
use crate::{Config, Metadata, NodeId, log};

/// The capacity of the command queue. Callers wait while it is full, so the value matters little.
const COMMANDS_MAX: usize = 64;

/// A start in progress. The body of an `async fn` is compiled in each crate that awaits it, and
/// this one includes the node's whole task. Behind a box, it is compiled only once, in this crate.
type Starting = BoxFuture<'static, Result<Node, StartError>>;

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
        self.start_here(None).await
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

    fn start_here(self, handover: Option<Handover>) -> Starting {
        Box::pin(async move {
            let platform = self.platform.clone();
            let span = log::span(&self.cluster, &self.name);
            let (node, task) = self.launch(false, handover).instrument(span).await?;
            platform.spawn(task);
            Ok(node)
        })
    }

    fn spawn(self, handover: Option<Handover>) -> Starting {
        Box::pin(self.spawn_thread(handover))
    }

    async fn spawn_thread(self, handover: Option<Handover>) -> Result<Node, StartError> {
        // A thread would not follow the clock and the faults of a test network.
        if self.platform.is_virtual() {
            return self.start_here(handover).await;
        }
        let (reply, replied) = oneshot::channel();
        let fail = |source| StartError::Thread { purpose: "run the node", source };
        let run = move || match runtime::Builder::new_current_thread().enable_all().build() {
            Ok(runtime) => runtime.block_on(self.run_on_thread(reply, handover)),
            // The caller may have stopped waiting.
            Err(error) => _ = reply.send(Err(fail(error))),
        };
        let (starting, running) = closing::Starting::new();
        let run = move || {
            run();
            drop(running);
        };
        thread::Builder::new().name("gossip".to_owned()).spawn(run).map_err(fail)?;
        let node = replied.await.unwrap_or(Err(StartError::Runtime))?;
        starting.succeed();
        Ok(node)
    }

    /// Starts the node, sends its handle to the caller, and runs until it stops. Aborts the start
    /// if the caller stops waiting.
    async fn run_on_thread(
        self,
        mut reply: oneshot::Sender<Result<Node, StartError>>,
        handover: Option<Handover>,
    ) {
        let span = log::span(&self.cluster, &self.name);
        let started = tokio::select! {
            started = self.launch(true, handover).instrument(span) => started,
            () = reply.closed() => return,
        };
        match started {
            Ok((node, task)) => {
                // If the caller has stopped waiting, the only handle is dropped here, and the node
                // stops.
                drop(reply.send(Ok(node)));
                _ = tokio::spawn(task).await;
            }
            Err(error) => drop(reply.send(Err(error))),
        }
    }

    /// Starts the node on the current runtime, which runs nothing else if `own_thread` is set. Also
    /// returns the task, for the caller to spawn.
    async fn launch(
        self,
        own_thread: bool,
        handover: Option<Handover>,
    ) -> Result<(Node, impl Future<Output = ()> + Send + use<>), StartError> {
        if self.platform.is_virtual() {
            log::write_directly_on_this_thread();
        }
        // Check the options first, so that a mistake in them is reported before the node takes its
        // port or its directory.
        let runtime = usable_runtime(!self.platform.is_virtual()).ok_or(StartError::Runtime)?;
        if self.config.cluster() != self.cluster {
            let configured = self.config.cluster().to_owned();
            return Err(ConfigError::TwoClusters { given: self.cluster, configured }.into());
        }
        let config = self.config.clone().sealed(self.key_file.is_some()).build()?;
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
        metadata.check_reserve()?;
        let seeds = self.seeds.iter().map(|s| s.parse()).collect::<Result<Vec<Seed>, _>>()?;

        let is_virtual = self.platform.is_virtual();
        if !is_virtual {
            closing::wait().await;
        }
        let Listener { link, bound, capacity, keys } = self.listen(&config).await?;
        let addr = advertised(self.advertise, bound)?;
        let has_udp_socket = self.has_udp_socket();
        // An exit notice is a UDP datagram.
        let exit_dirs =
            if has_udp_socket { self.exit.dirs(self.data_dir.as_ref()) } else { Vec::new() };
        // Elsewhere, an exit directory would not help.
        if cfg!(target_os = "linux")
            && has_udp_socket
            && self.store.is_some()
            && exit_dirs.is_empty()
        {
            let advice = "if most voters crash together, no lease is granted for the store's grace \
                          period: set exit_dir to a directory that survives a restart";
            log::defer(move || tracing::warn!(advice, "gossip.exit_dir_missing"));
        }
        let platform = self.platform;
        let seeds = Seeds::new(platform.resolve(seeds), bound, addr)?;

        let handover = usable_handover(&platform, handover, &config, &id, self.store.is_some());
        let (storage, mut identity, handover) = identify(
            &platform,
            self.data_dir.clone(),
            self.abandon_founding,
            &config,
            id.clone(),
            handover,
        )
        .await?;
        if !is_virtual && let Some((opened, dir)) = storage.as_ref().zip(self.data_dir) {
            warn_of_remote_dir(opened, dir, &config, &id);
        }
        if self.store.is_some() {
            // The vote belongs to this process alone.
            identity.storage = StorageId(platform.random().map_err(StartError::Random)?);
        }

        let (exit_files, exits) = ExitFiles::open(ExitSetup {
            dirs: exit_dirs,
            cluster: config.cluster().to_owned(),
            key_file: self.key_file,
            bound,
            identity: identity.clone(),
            // A node is handed over because other processes work under its leases.
            opted_in: self.exit.release && handover.is_none(),
        })
        .await
        .map_err(|source| StartError::Thread { purpose: "write the exit file", source })?;
        let resolved = seeds.resolve_some().await?;
        let origin = Origin {
            has_seeds: !self.seeds.is_empty(),
            has_store: self.store.is_some(),
            was_in_cluster: self.was_in_cluster,
        };
        let mut store = None;
        if let Some(shared) = self.store {
            let fail = |source| StartError::Thread { purpose: "use the store", source };
            let started = StoreThread::start(&platform, shared, config.store_timeout).await;
            store = Some(started.map_err(fail)?);
        }

        let (commands, commands_end) = mpsc::channel(COMMANDS_MAX);
        let (shutdown, shutdown_end) = watch::channel(false);
        let (events_end, first_events) = broadcast::channel(self.event_buffer);
        let (status_end, status) = watch::channel(Status::default());
        let events = events_end.downgrade();
        #[cfg_attr(not(feature = "faults"), expect(unused_mut, reason = "only faults change them"))]
        let mut clocks =
            handover.as_ref().map_or_else(|| platform.start_clocks(), Handover::clocks);
        #[cfg(feature = "faults")]
        clocks.set_faults(self.faults);
        let shared_status = SharedStatus::new(own_thread.then_some(runtime), clocks);
        #[cfg(feature = "testing")]
        let shared_status = shared_status.on(&platform);
        let shared_status = Arc::new(shared_status);
        let launch = Launch {
            platform,
            config,
            chosen_lease: self.config.chosen_lease(),
            identity,
            addr,
            seeds,
            resolved,
            origin,
            metadata,
            link,
            has_udp_socket,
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
            span: Span::current(),
            is_virtual,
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

/// Warns if this node votes, or may be chosen to, and its directory is on a network file system.
fn warn_of_remote_dir(opened: &Opened, dir: PathBuf, config: &Config, id: &NodeId) {
    let Opened { storage, worker } = opened;
    let is_voter = match &storage.durable().view {
        Some(view) => view.voter_config.vouches(&storage.id()),
        None => config.voters().contains(id),
    };
    if !is_voter && !config.auto_voters {
        return;
    }
    // The disk may hang, so only its own thread touches it.
    drop(worker.run(move || {
        let Some(kind) = remote_file_system(&dir) else { return };
        let advice = "a network or FUSE file system can roll a voter's directory back, or let two \
                      processes use it, and a lease can then have two holders: use a local disk";
        log::defer(move || {
            tracing::warn!(path = %dir.display(), kind, advice, "gossip.data_dir_remote");
        });
    }));
}

/// The current runtime, if it has timers, and I/O if that is needed.
fn usable_runtime(needs_io: bool) -> Option<Handle> {
    let runtime = Handle::try_current().ok()?;
    // These calls panic if the runtime lacks timers or I/O. tokio offers no other check.
    let probe = || {
        drop(tokio::time::sleep(Duration::ZERO));
        if needs_io {
            let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
            socket.set_nonblocking(true)?;
            Udp::new(socket)?;
        }
        Ok::<_, std::io::Error>(())
    };
    // Only a panic counts. An error of the socket says nothing about the runtime.
    if catch_unwind(probe).is_ok() { Some(runtime) } else { None }
}
