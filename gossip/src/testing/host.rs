//! A host: its tasks, its clocks and its disk.

use std::any::Any;
use std::net::{IpAddr, SocketAddr};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use std::{fmt, io};

use tokio::sync::oneshot;
use tracing::Instrument as _;

use super::clock::HostClock;
use super::disk::Disk;
use super::lock::lock;
use super::mistakes::text_of;
use super::moments::Moment;
use super::net::Socket;
use super::ports::PORT;
use super::scheduler::HostState;
use super::sockets::{TcpListener, TcpStream, UdpSocket};
use super::world::{Program, World};
use crate::core::driver_api::{Rng, View};
use crate::driver::clock::VirtualClock;
use crate::driver::error::StorageError;
use crate::driver::platform::{BoxFuture, VirtualHost};
use crate::driver::storage::directory::Directory;
use crate::lease::LeaseState;
use crate::transport::Transport;
use crate::{Builder, Event, Node, NodeId};

/// The result of a test or a program, in which `?` takes any error.
pub type Outcome = Result<(), Box<dyn std::error::Error + Send + Sync>>;

/// The wall clock at the start of every run: 1 January 2030.
const WALL_AT_START: Duration = Duration::from_secs(1_893_456_000);

/// A machine of a [`Network`](super::Network), which runs nodes and your own tasks. Clones refer to
/// the same host.
#[derive(Clone)]
pub struct Host(Arc<Shared>);

struct Shared {
    world: Arc<World>,
    name: String,
    ip: IpAddr,
    /// The network's seeds, for [`Host::builder`].
    seeds: Arc<Mutex<Vec<String>>>,
    clock: Arc<HostClock>,
    disk: Disk,
    rng: Mutex<Rng>,
    /// Whether the host has ever had a task or a socket.
    is_used: AtomicBool,
    is_spared: AtomicBool,
}

/// A task from [`Host::spawn`]. Dropping this does not end it.
#[derive(Debug)]
pub struct TaskHandle(oneshot::Receiver<()>);

impl TaskHandle {
    /// Waits for the task's end. Returns false if it has failed, or its host has crashed first.
    pub async fn finished(self) -> bool {
        self.0.await.is_ok()
    }
}

/// # Nodes and tasks
impl Host {
    pub(super) fn new(world: Arc<World>, name: &str, seeds: Arc<Mutex<Vec<String>>>) -> Self {
        Self(Arc::new(Shared {
            name: name.to_owned(),
            ip: world.resolve(name),
            seeds,
            clock: Arc::new(HostClock::new(WALL_AT_START + world.elapsed())),
            disk: Disk::default(),
            rng: Mutex::new(world.new_rng()),
            is_used: AtomicBool::new(false),
            is_spared: AtomicBool::new(false),
            world,
        }))
    }

    /// The host's name. As a seed, write it with a port: `n1:7000`.
    pub fn name(&self) -> &str {
        &self.0.name
    }

    /// The host's IPv4 address.
    pub fn ip(&self) -> IpAddr {
        self.0.ip
    }

    /// A builder for a node on this host. It has the host's name, the cluster `test`, and the
    /// first three of the network's present hosts as seeds.
    pub fn builder(&self) -> Builder {
        self.attach(Node::builder("test", self.name()).seeds(lock(&self.0.seeds).clone()))
    }

    /// Makes a builder of your application start its node on this host, also with
    /// `start_on_thread`. The node listens on the host's address, with the port of
    /// [`bind`](Builder::bind) or else [`PORT`], and not on a [`transport`](Builder::transport).
    pub fn attach(&self, mut builder: Builder) -> Builder {
        builder.platform.virtual_host = Some(self.0.clone());
        builder
    }

    /// Starts a program now, and again at each [`restart`](Self::restart). If it returns an error
    /// or panics, the test fails.
    pub fn run<F>(&self, program: impl Fn(Self) -> F + Send + Sync + 'static)
    where
        F: Future<Output = Outcome> + Send + 'static,
    {
        let host = self.clone();
        let start: Program = Arc::new(move || _ = host.spawn(program(host.clone())));
        lock(&self.0.world.programs).entry(self.ip()).or_default().push(start.clone());
        start();
    }

    /// Starts a task that is paused with the host, and ends when the host crashes or the network is
    /// dropped. If it returns an error or panics, the test fails. Its `tracing` events are in a span
    /// with the host's name.
    pub fn spawn(&self, task: impl Future<Output = Outcome> + Send + 'static) -> TaskHandle {
        let (host, (done, finished)) = (self.clone(), oneshot::channel());
        self.0.spawn_for_application(Box::pin(async move {
            match task.await {
                // The handle may have been dropped.
                Ok(()) => _ = done.send(()),
                Err(error) => host.0.world.fail(format_args!("{}: {error}", host.name())),
            }
        }));
        TaskHandle(finished)
    }

    /// A random number that follows from the network's seed.
    pub fn random(&self) -> u64 {
        self.0.random()
    }

    /// Adds a line to the timeline that a failure prints.
    pub fn note(&self, what: impl fmt::Display) {
        self.0.note(what);
    }
}

/// # Sockets
///
/// What the application sends through these suffers the same faults as the nodes' datagrams. An
/// address is a host's name or [`ip`](Self::ip), with a port: `n2:80`.
impl Host {
    /// Accepts [streams](TcpStream) on a port. Port 0 picks a free one.
    ///
    /// # Errors
    ///
    /// If the port is in use, or the host has crashed.
    pub fn tcp_listen(&self, port: u16) -> io::Result<TcpListener> {
        TcpListener::bind(self.0.world.clone(), self.0.socket_addr(port)?)
    }

    /// Opens a [stream](TcpStream). This takes a round trip, and waits while the other host is down
    /// or cut off.
    ///
    /// # Errors
    ///
    /// If no host has this address, if nothing listens there, or if this host has crashed.
    pub async fn tcp_connect(&self, to: impl fmt::Display) -> io::Result<TcpStream> {
        let (from, to) = (self.0.socket_addr(0)?, self.0.world.look_up(&to.to_string())?);
        TcpStream::connect(self.0.world.clone(), from.ip(), to).await
    }

    /// A socket for datagrams on a port. Port 0 picks a free one.
    ///
    /// # Errors
    ///
    /// If the port is in use, or the host has crashed.
    pub fn udp_bind(&self, port: u16) -> io::Result<UdpSocket> {
        UdpSocket::bind(self.0.world.clone(), self.0.socket_addr(port)?)
    }
}

/// # Faults
impl Host {
    /// Keeps [`explore`](super::Network::explore) from choosing this host, for example because it
    /// stands for a database that is taken to be reliable. No partition of a [`Fault`](super::Fault)
    /// cuts its links unless that names it, so both sides reach it.
    pub fn spare(&self) {
        self.0.is_spared.store(true, Ordering::Relaxed);
    }

    pub(super) fn is_spared(&self) -> bool {
        self.0.is_spared.load(Ordering::Relaxed)
    }

    pub(super) fn is_running(&self) -> bool {
        self.state() == HostState::Running
    }

    pub(super) fn takes_faults(&self) -> bool {
        self.0.is_used.load(Ordering::Relaxed) && !self.is_spared()
    }

    pub(super) fn has_program(&self) -> bool {
        lock(&self.0.world.programs).contains_key(&self.ip())
    }

    /// Freezes the host's nodes and tasks together, each at its `await`, as a long garbage
    /// collection would. Its clocks run on, and datagrams wait for it. A call to one of its nodes
    /// waits until it resumes.
    pub fn pause(&self) {
        if self.state() == HostState::Running {
            self.set_state(HostState::Paused, "is paused");
        }
    }

    /// Ends a pause.
    pub fn resume(&self) {
        if self.state() == HostState::Paused {
            self.set_state(HostState::Running, "resumes");
        }
    }

    /// Drops the host's nodes and tasks, each at its `await`. Unlike in a real crash, their
    /// destructors run. The host is silent until it restarts.
    pub fn crash(&self) {
        if self.state() != HostState::Crashed {
            self.set_state(HostState::Crashed, "crashes");
        }
    }

    /// Crashes the host if it runs, and starts its [programs](Self::run) again.
    pub fn restart(&self) {
        self.crash();
        self.set_state(HostState::Running, "restarts");
        let programs = lock(&self.0.world.programs).get(&self.ip()).cloned();
        for start in programs.unwrap_or_default() {
            start();
        }
    }

    /// Restarts the host without the data directories of its nodes.
    pub fn restart_with_empty_disk(&self) {
        self.crash();
        self.note_fault("loses its disk");
        self.0.disk.erase();
        self.restart();
    }

    /// The host's wall clock.
    pub fn wall_clock(&self) -> SystemTime {
        UNIX_EPOCH + self.0.clock.now().wall.unwrap_or_default()
    }

    /// Steps the wall clock, to no earlier than 1970. The monotonic clocks are not affected.
    pub fn set_wall_clock(&self, time: SystemTime) {
        let (step, direction) = match time.duration_since(self.wall_clock()) {
            Ok(step) => (step, "forward"),
            Err(earlier) => (earlier.duration(), "back"),
        };
        self.note_fault(format_args!("its wall clock jumps {step:.3?} {direction}"));
        self.0.clock.set_wall(time.duration_since(UNIX_EPOCH).unwrap_or_default());
    }

    /// Makes the clocks of the host's nodes and its wall clock run fast or slow, by at most 500,000
    /// parts per million. Your own tokio timers keep the true rate.
    pub fn set_clock_drift(&self, ppm: i32) {
        self.note_fault(format_args!("its clocks drift by {ppm} ppm"));
        self.0.clock.set_drift(ppm);
    }

    pub(super) fn state(&self) -> HostState {
        self.0.world.scheduler.state(self.ip())
    }

    fn set_state(&self, state: HostState, note: &str) {
        self.note_fault(note);
        if state != HostState::Running && !self.0.is_used.load(Ordering::Relaxed) {
            self.0.world.report_mistake(&format!(
                "the host {:?} {note}, but has never run anything: is its name misspelt?",
                self.name()
            ));
        }
        self.0.world.set_state(self.ip(), state);
    }

    fn note_fault(&self, what: impl fmt::Display) {
        self.0.world.note_fault(format_args!("{}: {what}", self.name()));
    }
}

impl Shared {
    fn note(&self, what: impl fmt::Display) {
        self.world.note(format_args!("{}: {what}", self.name));
    }

    /// The address of a new socket.
    fn socket_addr(&self, port: u16) -> io::Result<SocketAddr> {
        if self.world.scheduler.state(self.ip) == HostState::Crashed {
            return Err(io::Error::other(format!("{} has crashed: restart it", self.name)));
        }
        self.is_used.store(true, Ordering::Relaxed);
        Ok(SocketAddr::new(self.ip, port))
    }
}

impl VirtualHost for Shared {
    fn clock(&self) -> Arc<dyn VirtualClock> {
        self.clock.clone()
    }

    fn random(&self) -> u64 {
        lock(&self.rng).word()
    }

    fn spawn(&self, task: BoxFuture<'static, ()>) {
        self.is_used.store(true, Ordering::Relaxed);
        self.world.scheduler.spawn(self.ip, task);
    }

    fn spawn_for_application(&self, task: BoxFuture<'static, ()>) {
        // With a lower level, a filter could pass a warning and drop its span.
        let span = tracing::error_span!(parent: None, "host", name = self.name.as_str());
        self.spawn(Box::pin(task.instrument(span)));
    }

    fn resolve(&self, host: &str) -> IpAddr {
        self.world.resolve(host)
    }

    fn bind(&self, port: u16) -> BoxFuture<'_, io::Result<Box<dyn Transport>>> {
        Box::pin(async move {
            let addr = self.socket_addr(if port == 0 { PORT } else { port })?;
            Ok(Box::new(Socket::bind(self.world.links.clone(), addr)?) as Box<dyn Transport>)
        })
    }

    fn open_directory(&self, path: &Path) -> Result<Box<dyn Directory>, StorageError> {
        self.disk.open(path)
    }

    fn on_event(&self, event: &Event) {
        if matches!(event, Event::Lease { .. } | Event::Started { .. } | Event::Unreachable { .. })
        {
            self.note(event);
        }
        if let Event::Lease { lease, state: LeaseState::Granted, .. } = event {
            self.world.note_grant(self.ip, lease);
        }
    }

    fn on_view(&self, node: &NodeId, view: &View) {
        lock(&self.world.moments).note_view(self.ip, node, view);
    }

    fn on_lease_check(&self, is_peek: bool) {
        self.world.note_moment(self.ip, if is_peek { Moment::WorkerCheck } else { Moment::Check });
    }

    fn on_caught_panic(&self, panic: &(dyn Any + Send)) {
        self.world.report_caught_panic(&self.name, text_of(panic));
    }

    fn on_loopback_seed(&self, seed: &str) {
        self.world.report_mistake(&format!(
            "the seed {seed} of a node on {} leads to no host: give the builder the name of a host \
             and its port, such as \"n1:7000\"",
            self.name
        ));
    }
}

impl fmt::Debug for Shared {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Host").field(&self.name).finish()
    }
}

impl fmt::Debug for Host {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
