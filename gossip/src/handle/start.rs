//! Starting a node.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::panic::catch_unwind;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use tokio::runtime::{self, Handle};
use tokio::sync::{broadcast, mpsc, oneshot, watch};
use tokio::task::JoinHandle;

use super::{Builder, Node, Shared};
use crate::driver::clock::Clocks;
use crate::driver::disk_thread::Worker;
use crate::driver::error::StartError;
use crate::driver::handover::{Handover, warn_unused};
use crate::driver::key_file::KeyFile;
use crate::driver::net::socket::{self, Room, SocketOptions};
use crate::driver::net::udp::Udp;
use crate::driver::seeds::{Seed, Seeds};
use crate::driver::shared_status::SharedStatus;
use crate::driver::storage::Storage;
use crate::driver::storage_writer::Opened;
use crate::driver::{self, Handles, Launch, Status};
use crate::seal::Keys;
use crate::wire::Minor;
use crate::{GenesisId, Identity, Incarnation, Metadata, NodeId, StorageId};

/// How many commands can wait for the task. Beyond that, callers wait.
const COMMANDS_MAX: usize = 64;
/// How often, and after how long each time, a socket is opened again whose address is in use.
const BIND_RETRIES: u32 = 100;
const BIND_PAUSE: Duration = Duration::from_millis(10);

/// Starting.
impl Builder {
    /// Starts the node, on the tokio runtime that this is called from.
    ///
    /// **The node stands still while anything blocks that runtime.** A current-thread runtime is blocked by a long computation, a
    /// wait for the disk, or a lock. Then the node loses its leases, and after about twice their length it is declared dead. Use
    /// [`start_on_thread`](Self::start_on_thread) unless you know that nothing will block.
    ///
    /// When the call returns, the node listens and calls its seeds. [`Node::ready`] waits for an answer.
    ///
    /// The call returns as soon as one seed has an address; the node goes on resolving the others. If all seeds are
    /// names and none of them can be resolved, the call keeps trying and says so in the log. Use a timeout if you do
    /// not want that.
    ///
    /// # Errors
    ///
    /// [`StartError`] if the description, the address, the data directory or the runtime cannot be used. Nothing was sent then.
    ///
    /// tokio cannot be asked whether a runtime has I/O and timers: it panics without them. The panic is caught and becomes
    /// [`StartError::Runtime`], but a panic hook still sees it, and a program that aborts on panics ends.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future before it is done, nothing is started. An incarnation may have been used up, which does
    /// no harm. The data directory may stay locked for a moment, until the disk has finished what it was asked to do.
    /// If another start then fails with [`StorageError::Locked`](crate::StorageError::Locked), try again.
    pub async fn start(self) -> Result<Node, StartError> {
        self.launch(false, None).await.map(|(node, _)| node)
    }

    /// Starts the node on a thread of its own, so that it goes on whatever the rest of this process does.
    ///
    /// Code that blocks the caller's runtime costs no lease then, and makes nobody suspect this node. A process that is stopped as a
    /// whole still loses its leases, by its own clock. All else is as with [`start`](Self::start): what it says about errors, timeouts
    /// and dropping the future holds here too, but a runtime is not needed. The node and its leases can be used on any runtime.
    ///
    /// The thread ends when the node stops, also when its last handle is dropped.
    ///
    /// A program that hangs for ever now keeps its leases. Where that matters, see
    /// [`Lease::end_unless_checked`](crate::Lease::end_unless_checked).
    ///
    /// ```
    /// use std::time::Duration;
    /// use gossip::Node;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// let node = Node::builder("demo", "n1").founders(["n1"]).data_dir(disk.path()).start_on_thread().await?;
    /// let lease = node.acquire("orders/leader").await?;
    /// std::thread::sleep(Duration::from_millis(1500)); // blocks the runtime for longer than a lease lasts
    /// println!("{}", lease.check()?); // still held
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`StartError`], as for [`start`](Self::start), or if the system refuses the thread.
    pub async fn start_on_thread(self) -> Result<Node, StartError> {
        self.spawn(None).await
    }

    /// The older name of [`start_on_thread`](Self::start_on_thread).
    pub async fn start_apart(self) -> Result<Node, StartError> {
        self.start_on_thread().await
    }

    pub(super) async fn spawn(self, handover: Option<Handover>) -> Result<Node, StartError> {
        let (tell, told) = oneshot::channel();
        let fail = |source| StartError::Thread { purpose: "run the node", source };
        let live = move || match runtime::Builder::new_current_thread().enable_all().build() {
            Ok(runtime) => runtime.block_on(self.live_apart(tell, handover)),
            // The caller may have stopped waiting.
            Err(error) => _ = tell.send(Err(fail(error))),
        };
        thread::Builder::new().name("gossip".to_owned()).spawn(live).map_err(fail)?;
        told.await.unwrap_or(Err(StartError::Runtime))
    }

    /// Starts the node, hands it over, and returns when it has stopped. Gives up if nobody waits for it any more.
    async fn live_apart(
        self,
        mut tell: oneshot::Sender<Result<Node, StartError>>,
        handover: Option<Handover>,
    ) {
        let started = tokio::select! {
            started = self.launch(true, handover) => started,
            () = tell.closed() => return,
        };
        let (started, task) = match started {
            Ok((node, task)) => (Ok(node), Some(task)),
            Err(error) => (Err(error), None),
        };
        // If the caller has stopped waiting, the only handle is dropped here, and the node stops.
        drop(tell.send(started));
        if let Some(task) = task {
            _ = task.await;
        }
    }

    /// Starts the node on this runtime, which runs nothing else if it is `apart`. Returns a handle to its task too.
    async fn launch(
        self,
        apart: bool,
        handover: Option<Handover>,
    ) -> Result<(Node, JoinHandle<()>), StartError> {
        let runtime = usable_runtime().ok_or(StartError::Runtime)?;
        let config = self.config.sealed(self.key_file.is_some()).build()?;
        let id = NodeId::new(&self.name)?;
        if self.data_dir.is_none() && config.voters().contains(&id) {
            return Err(StartError::Voter { name: id });
        }
        let mut metadata = Metadata::default();
        for (key, value) in &self.metadata {
            metadata.set(key, value)?;
        }
        let seeds = self.seeds.iter().map(|s| s.parse()).collect::<Result<Vec<Seed>, _>>()?;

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
        let room = Room::of(&socket);
        let heartbeats = driver::net::heartbeat_filter::heartbeats_of(&socket).map(Udp::new).transpose();
        let heartbeats = heartbeats.map_err(fail("hand tokio the"))?;
        let socket = Udp::new(socket).map_err(fail("hand tokio the"))?;
        let handover = handover.filter(|handover| handover.obstacle(&config, &id).map(warn_unused).is_none());
        let (storage, identity, handover) = identify(
            self.data_dir,
            (self.abandon_founding, config.abandoned),
            config.cluster().to_owned(),
            id.clone(),
            handover,
        )
        .await?;

        let resolved = seeds.resolve_some().await?;

        let (commands, commands_end) = mpsc::channel(COMMANDS_MAX);
        let (ending, ending_end) = watch::channel(false);
        let (events_end, first_events) = broadcast::channel(self.event_buffer);
        let (status_end, status) = watch::channel(Status::default());
        let events = events_end.downgrade();
        #[cfg_attr(not(feature = "faults"), expect(unused_mut, reason = "only faults change them"))]
        let mut clocks = handover.as_ref().map_or_else(Clocks::start, Handover::clocks);
        #[cfg(feature = "faults")]
        clocks.set_faults(self.faults.clone());
        let board = Arc::new(SharedStatus::new(apart.then_some(runtime), clocks));
        let launch = Launch {
            config,
            identity,
            addr,
            seeds,
            resolved,
            metadata,
            socket,
            heartbeats,
            room,
            keys,
            storage,
            handover,
            on_eviction: self.on_eviction,
            on_wrong_clock: self.on_wrong_clock,
            apart,
            board: board.clone(),
            #[cfg(feature = "faults")]
            faults: self.faults,
        };
        let commander = commands.downgrade();
        let handles = Handles { commander, commands: commands_end, ending: ending_end };
        let task = driver::start(launch, handles, events_end, status_end)?;
        let first_events = Mutex::new(Some(first_events));
        let shared = Shared { id, addr: bound, commands, ending, events, first_events, status, board };
        Ok((Node { shared: Arc::new(shared) }, task))
    }
}

/// Reads the cluster's keys. If nothing is heard but what is sealed, the node may listen anywhere, and plain text must not be added
/// to the file later on.
async fn read_keys(
    file: KeyFile,
    mut options: SocketOptions,
) -> Result<((Keys, KeyFile), SocketOptions), StartError> {
    let fail = |source| StartError::Thread { purpose: "read the key file", source };
    // A mounted file may hang.
    let read = Worker::start().map_err(fail)?.run(move || {
        file.warn_if_open();
        file.read().map(|keys| (keys, file))
    });
    let (keys, mut file) = read.await.map_err(|_| fail(std::io::Error::other("it has panicked")))??;
    file.exposed = (!options.bind.ip().is_loopback() && !options.insecure).then_some(options.bind);
    options.insecure |= keys.is_closed();
    Ok(((keys, file), options))
}

/// The present runtime, if a node can run on it.
fn usable_runtime() -> Option<Handle> {
    let runtime = Handle::try_current().ok()?;
    // Each of these panics if the runtime lacks what it needs, and tokio offers no other way to ask.
    let probe = || {
        drop(tokio::time::sleep(Duration::ZERO));
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        socket.set_nonblocking(true)?;
        Udp::new(socket)
    };
    catch_unwind(probe).ok().map(|_| runtime)
}

/// Opens the socket. An address may still be in use for a moment after its node has been shut down: a program that was being
/// started at that time holds a copy of every open socket of its parent. So this tries again for a while.
async fn open(options: &SocketOptions) -> Result<UdpSocket, StartError> {
    for _ in 0..BIND_RETRIES {
        match socket::open(options) {
            Err(StartError::Socket { source, .. }) if source.kind() == ErrorKind::AddrInUse => {
                tokio::time::sleep(BIND_PAUSE).await;
            }
            opened => return opened,
        }
    }
    socket::open(options)
}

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

/// Continues the incarnation of the handover if that fits the storage, and returns the handover. Otherwise begins a new incarnation,
/// whose number comes from the disk if there is one, and from the wall clock if not.
async fn identify(
    data_dir: Option<PathBuf>,
    (abandon_founding, abandoned): (bool, Option<GenesisId>),
    cluster: String,
    id: NodeId,
    handover: Option<Handover>,
) -> Result<(Option<Opened>, Identity, Option<Handover>), StartError> {
    let boot = Minor::announce(random()?);
    let Some(dir) = data_dir else {
        if let Some((identity, handover)) = continued(handover, None) {
            return Ok((None, identity, Some(handover)));
        }
        let incarnation = incarnation_of_the_clock();
        return Ok((None, Identity { id, storage: StorageId::default(), incarnation, boot }, None));
    };
    let fresh = StorageId(random()?);
    let fail = |source| StartError::Thread { purpose: "write to the data directory", source };
    let worker = Worker::start().map_err(fail)?;
    let opened = worker.run(move || {
        let mut storage = Storage::open(&dir, &cluster, &id, fresh)?;
        if abandon_founding {
            storage.abandon_founding(fresh)?;
        }
        if let Some(history) = abandoned {
            storage.abandon_history(history, fresh)?;
        }
        if let Some((identity, handover)) = continued(handover, Some(&storage)) {
            // As at any start, what was found may not have been synced.
            storage.keep(storage.durable().clone())?;
            return Ok((storage, identity, Some(handover)));
        }
        let incarnation = storage.next_incarnation(0)?;
        let identity = Identity { id, storage: storage.id(), incarnation, boot };
        Ok::<_, StartError>((storage, identity, None))
    });
    match opened.await {
        Ok(opened) => {
            opened.map(|(storage, identity, handover)| (Some(Opened { storage, worker }), identity, handover))
        }
        Err(_) => Err(fail(std::io::Error::other("it has panicked"))),
    }
}

/// The handover and its identity, if the storage is the one that the previous process has left.
fn continued(handover: Option<Handover>, storage: Option<&Storage>) -> Option<(Identity, Handover)> {
    let handover = handover?;
    let identity = handover.0.core.identity().clone();
    let same = storage.map_or(identity.storage == StorageId::default(), |storage| storage.is_of(&identity));
    if same && handover.0.core.continues_from(storage.and_then(|storage| storage.durable().view.as_deref())) {
        return Some((identity, handover));
    }
    warn_unused("the data directory is another one, or has changed since");
    None
}

/// Random bytes from the system.
fn random<const LEN: usize>() -> Result<[u8; LEN], StartError> {
    let mut bytes = [0; LEN];
    getrandom::fill(&mut bytes).map(|()| bytes).map_err(|e| StartError::Random(e.into()))
}

/// The wall clock in milliseconds. Two starts of one node are further apart than that, and the numbers stay in the
/// range of incarnations for thousands of years.
fn incarnation_of_the_clock() -> Incarnation {
    let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since_epoch.as_millis())
        .ok()
        .and_then(|ms| Incarnation::new(ms).ok())
        .unwrap_or(Incarnation::FIRST)
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: &str = "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

    /// Whoever may be reached by other hosts has keys and hears no plain text, or says that it does not matter.
    #[tokio::test]
    async fn only_a_closed_list_opens_other_addresses() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("keys");
        for (bind, exposed) in [("127.0.0.1:0", false), ("0.0.0.0:0", true)] {
            for insecure in [false, true] {
                for (list, closed) in [(KEY.to_owned(), true), (format!("{KEY}\nplain"), false)] {
                    std::fs::write(&path, &list).expect("writable");
                    let file = KeyFile { path: path.clone(), cluster: "golden".to_owned(), exposed: None };
                    let bind = bind.parse().expect("an address");
                    let options = SocketOptions { bind, buffer: 1 << 20, dscp: None, insecure };
                    let ((_, file), options) = read_keys(file, options).await.expect("readable");
                    assert_eq!(options.insecure, insecure || closed, "{bind} {insecure} {list}");
                    // Plain text must not come in later either.
                    assert_eq!(file.exposed.is_some(), exposed && !insecure, "{bind} {insecure} {list}");
                }
            }
        }
    }
}
