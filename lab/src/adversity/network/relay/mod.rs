//! A network namespace for each node, connected by a relay in this process, which can cause any
//! fault.
//!
//! Each namespace has an Ethernet interface whose other end is a descriptor in this process
//! ([`tap`]). One thread ([`pump`]) carries the frames between them. It asks a [`switch`] what
//! happens to each frame; the switch knows neither descriptors nor clocks. Links without a fault
//! have no queue.

mod pump;
mod switch;
mod tap;

use std::io::PipeWriter;
use std::os::fd::OwnedFd;
use std::sync::Arc;
use std::thread::JoinHandle;

use anyhow::{Context, ensure};
use fleet::netns::feed;

use super::Links;
use super::hosts::{self, Hosts};
use super::mac::Mac;
use pump::{Lost, Wanted};
use tap::Tap;

/// The MTU of the interfaces, the largest possible: 65,535 bytes less the Ethernet header. So
/// datagrams are not fragmented, and each fault hits a datagram once, as in a node's own link
/// emulator.
const MTU: usize = 65_521;
/// The length of the Ethernet header, which the MTU does not include.
const ETHERNET_HEADER: usize = 14;

/// The namespaces and their relay. Dropping this ends the relay and removes the namespaces.
#[derive(Debug)]
pub(crate) struct Relayed {
    // Must be dropped before the namespaces, which hold the interfaces.
    relay: Relay,
    hosts: Hosts,
}

/// The thread that carries frames.
#[derive(Debug)]
struct Relay {
    wanted: Arc<Wanted>,
    /// Closing this pipe ends the thread.
    stop: Option<PipeWriter>,
    thread: Option<JoinHandle<anyhow::Result<Lost>>>,
}

/// Whether a relay can run here, or why not.
pub(super) fn available() -> Result<(), String> {
    hosts::available()?;
    Tap::open().map(drop).map_err(|error| format!("{error:#}"))
}

impl Relayed {
    /// Creates the namespaces and starts the relay. The seed determines which frames are lost at
    /// random.
    pub(super) fn new(nodes: usize, seed: u64) -> anyhow::Result<Self> {
        let hosts = Hosts::without_hub(nodes)?;
        let taps = (0..nodes).map(|_| Tap::open()).collect::<anyhow::Result<Vec<_>>>()?;
        let mut commands = String::new();
        for (node, tap) in taps.iter().enumerate() {
            let (namespace, mac) = (hosts.name(node), Mac::of(node));
            commands += &format!(
                "link set dev {} netns {namespace} name eth0 address {mac} mtu {MTU}\n",
                tap.name
            );
        }
        feed(&["ip", "-batch", "-"], &commands)
            .context("cannot move network interfaces into their namespaces")?;
        (0..nodes).try_for_each(|node| hosts.settle(node))?;
        let relay = Relay::start(taps, seed)?;
        Ok(Self { relay, hosts })
    }

    pub(super) fn hosts(&self) -> &Hosts {
        &self.hosts
    }

    /// Sets the faults of all links. Frames on the way are lost on links that had a fault before.
    pub(super) fn apply_all(&self, links: &Links) -> anyhow::Result<()> {
        ensure!(
            self.relay.thread.as_ref().is_some_and(|thread| !thread.is_finished()),
            "the relay between the namespaces has ended: see standard error"
        );
        self.relay.wanted.set(links.clone());
        Ok(())
    }
}

impl Relay {
    fn start(taps: Vec<Tap>, seed: u64) -> anyhow::Result<Self> {
        let wanted = Arc::new(Wanted::new(Links::fine(taps.len())));
        let (stopped, stop) =
            std::io::pipe().context("cannot open a pipe to end the relay with")?;
        let descriptors: Vec<OwnedFd> = taps.into_iter().map(|tap| tap.descriptor).collect();
        let theirs = Arc::clone(&wanted);
        let thread = std::thread::Builder::new()
            .name("relay".into())
            .spawn(move || pump::run(&descriptors, &stopped, &theirs, seed))
            .context("cannot start a thread for the relay")?;
        Ok(Self { wanted, stop: Some(stop), thread: Some(thread) })
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        drop(self.stop.take());
        match self.thread.take().map(JoinHandle::join) {
            Some(Ok(Ok(lost))) if lost != Lost::default() => {
                eprintln!("the relay between the namespaces: {lost}");
            }
            Some(Ok(Err(error))) => eprintln!("the relay between the namespaces failed: {error:#}"),
            Some(Err(_panicked)) => eprintln!("the relay between the namespaces panicked"),
            _ => {}
        }
    }
}
