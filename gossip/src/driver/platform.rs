//! Where a node gets its clocks, random numbers, tasks, names and data directory: from the operating
//! system, or from a host of a test network.

use std::fmt::Debug;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::path::Path;
use std::pin::Pin;
use std::sync::Arc;

use super::clock::{Clocks, VirtualClock};
use super::error::StorageError;
use super::net::transport::Transport;
use super::seed_parsing::Seed;
use super::storage::directory::{Directory, SystemDirectory};
use crate::Event;

pub(crate) type BoxFuture<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// A host that exists only in memory. A node on it starts no thread.
pub(crate) trait VirtualHost: Debug + Send + Sync {
    fn clock(&self) -> Arc<dyn VirtualClock>;
    fn random(&self) -> u64;
    /// Runs a task that is paused and crashed with the host.
    fn spawn(&self, task: BoxFuture<'static, ()>);
    /// The same for a task that is not the node's own.
    #[cfg(feature = "testing")]
    fn spawn_for_application(&self, task: BoxFuture<'static, ()>) {
        self.spawn(task);
    }
    fn resolve(&self, host: &str) -> IpAddr;
    fn bind(&self, port: u16) -> BoxFuture<'_, io::Result<Box<dyn Transport>>>;
    fn open_directory(&self, path: &Path) -> Result<Box<dyn Directory>, StorageError>;
    fn on_event(&self, _event: &Event) {}
    /// A check of a lease has passed.
    #[cfg(feature = "testing")]
    fn on_lease_check(&self, _is_peek: bool) {}
    /// The node has this view, which need not be new.
    #[cfg(feature = "testing")]
    fn on_view(&self, _node: &crate::NodeId, _view: &crate::core::driver_api::View) {}
    /// The application has caught a panic, and goes on.
    #[cfg(feature = "testing")]
    fn on_caught_panic(&self, _panic: &(dyn std::any::Any + Send)) {}
    /// A node has been given a seed on loopback.
    #[cfg(feature = "testing")]
    fn on_loopback_seed(&self, _seed: &str) {}
}

/// The operating system, unless it has a virtual host.
#[derive(Debug, Clone, Default)]
pub(crate) struct Platform {
    pub(crate) virtual_host: Option<Arc<dyn VirtualHost>>,
}

impl Platform {
    pub(crate) fn is_virtual(&self) -> bool {
        self.virtual_host.is_some()
    }

    /// Clocks that count from now.
    pub(crate) fn start_clocks(&self) -> Clocks {
        match &self.virtual_host {
            Some(host) => Clocks::start_on(host.clock()),
            None => Clocks::start(),
        }
    }

    pub(crate) fn random<const LEN: usize>(&self) -> io::Result<[u8; LEN]> {
        let mut bytes = [0; LEN];
        match &self.virtual_host {
            Some(host) => bytes.fill_with(|| host.random() as u8),
            None => getrandom::fill(&mut bytes)?,
        }
        Ok(bytes)
    }

    pub(crate) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        match &self.virtual_host {
            Some(host) => host.spawn(Box::pin(task)),
            None => drop(tokio::spawn(task)),
        }
    }

    /// Replaces names by addresses, if they never change. Real names are resolved later, and again
    /// and again.
    pub(crate) fn resolve(&self, mut seeds: Vec<Seed>) -> Vec<Seed> {
        for seed in &mut seeds {
            #[cfg(feature = "testing")]
            match (&self.virtual_host, &seed) {
                (Some(host), Seed::Addr(addr)) if addr.ip().is_loopback() => {
                    host.on_loopback_seed(&addr.to_string());
                }
                (Some(host), Seed::Name(name)) if name.starts_with("localhost:") => {
                    host.on_loopback_seed(name);
                }
                _ => {}
            }
            if let (Some(host), Some((name, port))) = (&self.virtual_host, seed.name_and_port()) {
                *seed = Seed::Addr(SocketAddr::new(host.resolve(name), port));
            }
        }
        seeds
    }

    /// Creates a data directory if necessary, and locks it. This may block.
    pub(crate) fn open_directory(&self, path: &Path) -> Result<Box<dyn Directory>, StorageError> {
        match &self.virtual_host {
            Some(host) => host.open_directory(path),
            None => Ok(Box::new(SystemDirectory::open(path)?)),
        }
    }

    pub(super) fn on_event(&self, event: &Event) {
        if let Some(host) = &self.virtual_host {
            host.on_event(event);
        }
    }
}
