//! Runs nodes on the hosts of a [turmoil](https://docs.rs/turmoil) 0.7 simulation, for applications
//! that use turmoil to simulate their own TCP traffic too.
//!
//! A node sends through turmoil's UDP socket, so turmoil's partitions, latency and crashes apply to
//! it. Its data directory is in memory, and survives a `bounce`.
//!
//! ```
//! use gossip::Node;
//! use gossip::testing::turmoil::TurmoilHost;
//!
//! let mut sim = turmoil::Builder::new().rng_seed(1).build();
//! let first = TurmoilHost::new("n1", 1);
//! sim.host("n1", move || {
//!     let builder = first.attach(Node::builder("demo", "n1").voters(["n1"]).data_dir("data"));
//!     async move { Err(builder.start().await?.stopped().await.into()) }
//! });
//! sim.client("n2", async {
//!     let builder = TurmoilHost::new("n2", 1).attach(Node::builder("demo", "n2").seed("n1:7000"));
//!     assert!(builder.start().await?.acquire("leader").await?.check().is_ok());
//!     Ok(())
//! });
//! sim.run().unwrap();
//! ```
//!
//! Under turmoil, tokio schedules the tasks. To repeat a run exactly, set turmoil's `rng_seed` and
//! `epoch`, and compile with `--cfg tokio_unstable`. Without that flag, tokio's own random choices
//! cannot be seeded.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, ready};

use turmoil::net::UdpSocket;

use super::clock::HostClock;
use super::disk::Disk;
use super::lock::lock;
use super::ports::PORT;
use crate::core::driver_api::Rng;
use crate::driver::clock::VirtualClock;
use crate::driver::error::StorageError;
use crate::driver::platform::{BoxFuture, VirtualHost};
use crate::driver::storage::directory::Directory;
use crate::transport::Transport;
use crate::{Builder, hash};

/// The disk and the random numbers of one turmoil host. Create it outside the host's closure, so
/// that it outlives a crash.
#[derive(Debug, Clone)]
pub struct TurmoilHost(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    name: String,
    rng: Mutex<Rng>,
    disk: Disk,
}

impl TurmoilHost {
    /// For the host that has this name in the simulation. All hosts may have the same seed.
    pub fn new(name: impl Into<String>, seed: u64) -> Self {
        let name = name.into();
        let rng = Mutex::new(Rng::new(seed ^ hash::bytes(name.as_bytes())));
        Self(Arc::new(Shared { name, rng, disk: Disk::default() }))
    }

    /// Makes a builder start its node in the simulation, as [`Host::attach`](super::Host::attach)
    /// does. Start it from that host's software.
    pub fn attach(&self, mut builder: Builder) -> Builder {
        builder.platform.virtual_host = Some(self.0.clone());
        builder
    }

    /// Removes the data directories of the host's nodes. Call it after a crash.
    pub fn erase_disk(&self) {
        self.0.disk.erase();
    }
}

impl VirtualHost for Shared {
    fn clock(&self) -> Arc<dyn VirtualClock> {
        // Each start of a host has a new runtime, with a new clock.
        Arc::new(HostClock::new(turmoil::since_epoch().unwrap_or_default()))
    }

    fn random(&self) -> u64 {
        lock(&self.rng).word()
    }

    fn spawn(&self, task: BoxFuture<'static, ()>) {
        tokio::spawn(task);
    }

    fn resolve(&self, host: &str) -> IpAddr {
        turmoil::lookup(host)
    }

    fn bind(&self, port: u16) -> BoxFuture<'_, io::Result<Box<dyn Transport>>> {
        Box::pin(async move {
            if !turmoil::in_simulation() {
                return Err(io::Error::other(
                    "start the node from a host of a simulation of turmoil 0.7",
                ));
            }
            let addr =
                SocketAddr::new(self.resolve(&self.name), if port == 0 { PORT } else { port });
            let any: IpAddr = if addr.is_ipv4() {
                Ipv4Addr::UNSPECIFIED.into()
            } else {
                Ipv6Addr::UNSPECIFIED.into()
            };
            let socket = Arc::new(UdpSocket::bind((any, addr.port())).await?);
            Ok(Box::new(Socket { socket, addr, readable: None }) as Box<dyn Transport>)
        })
    }

    fn open_directory(&self, path: &Path) -> Result<Box<dyn Directory>, StorageError> {
        self.disk.open(path)
    }
}

struct Socket {
    socket: Arc<UdpSocket>,
    addr: SocketAddr,
    /// turmoil's socket cannot be polled, so a future waits for it.
    readable: Option<BoxFuture<'static, io::Result<()>>>,
}

impl Transport for Socket {
    fn local_addr(&self) -> SocketAddr {
        self.addr
    }

    fn send(&mut self, to: SocketAddr, datagram: &[u8]) -> io::Result<()> {
        self.socket.try_send_to(datagram, to).map(drop)
    }

    fn poll_receive(
        &mut self,
        cx: &mut Context<'_>,
        buffer: &mut [u8],
    ) -> Poll<io::Result<(usize, SocketAddr)>> {
        let readable = self.readable.get_or_insert_with(|| {
            let socket = self.socket.clone();
            Box::pin(async move { socket.readable().await })
        });
        let outcome = ready!(readable.as_mut().poll(cx));
        self.readable = None;
        Poll::Ready(outcome.and_then(|()| self.socket.try_recv_from(buffer)))
    }
}
