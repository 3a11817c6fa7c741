//! A host: its tasks, its clocks and its disk.

use std::net::{IpAddr, SocketAddr};
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use std::{fmt, io};

use tokio::sync::oneshot;

use super::clock::HostClock;
use super::disk::Disk;
use super::links::Socket;
use super::scheduler::HostState;
use super::world::{Program, World};
use super::{Outcome, PORT, lock};
use crate::core::context::rng::Rng;
use crate::driver::clock::VirtualClock;
use crate::driver::error::StorageError;
use crate::driver::platform::{BoxFuture, VirtualHost};
use crate::driver::storage::directory::Directory;
use crate::transport::Transport;
use crate::{Builder, Event, Node};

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
    /// dropped. If it returns an error or panics, the test fails.
    pub fn spawn(&self, task: impl Future<Output = Outcome> + Send + 'static) -> TaskHandle {
        let (host, (done, finished)) = (self.clone(), oneshot::channel());
        self.0.spawn(Box::pin(async move {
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

/// # Faults
impl Host {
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
        self.note("loses its disk");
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
        self.note(format_args!("its wall clock jumps {step:.3?} {direction}"));
        self.0.clock.set_wall(time.duration_since(UNIX_EPOCH).unwrap_or_default());
    }

    /// Makes the clocks of the host's nodes and its wall clock run fast or slow, by at most 500,000
    /// parts per million. Your own tokio timers keep the true rate.
    pub fn set_clock_drift(&self, ppm: i32) {
        self.note(format_args!("its clocks drift by {ppm} ppm"));
        self.0.clock.set_drift(ppm);
    }

    pub(super) fn state(&self) -> HostState {
        self.0.world.scheduler.state(self.ip())
    }

    fn set_state(&self, state: HostState, note: &str) {
        self.note(note);
        self.0.world.scheduler.set_state(self.ip(), state);
    }
}

impl Shared {
    fn note(&self, what: impl fmt::Display) {
        self.world.note(format_args!("{}: {what}", self.name));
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
        self.world.scheduler.spawn(self.ip, task);
    }

    fn resolve(&self, host: &str) -> IpAddr {
        self.world.resolve(host)
    }

    fn bind(&self, port: u16) -> BoxFuture<'_, io::Result<Box<dyn Transport>>> {
        Box::pin(async move {
            if self.world.scheduler.state(self.ip) == HostState::Crashed {
                return Err(io::Error::other(format!("{} has crashed: restart it", self.name)));
            }
            let addr = SocketAddr::new(self.ip, if port == 0 { PORT } else { port });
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
