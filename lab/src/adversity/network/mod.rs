//! The network between the processes, and its faults.
//!
//! A scenario describes the faults it wants by sender and receiver ([`Links`]). There are three
//! ways to cause them. Nodes can emulate them in their own driver, which needs no privileges
//! ([`emulator`]). The kernel's packet filter can do some of them in network namespaces, which
//! needs root but works for programs that know nothing about faults ([`namespaces`]). A relay
//! between the namespaces can do the others ([`relay`]).

mod emulator;
mod hosts;
mod inside;
mod links;
mod mac;
mod meter;
mod namespaces;
mod relay;

pub(crate) use links::{Impairment, Links};
pub(crate) use meter::Meter;

use std::net::SocketAddr;
use std::process::{Command, Output};
use std::sync::atomic::{AtomicU16, Ordering};

use emulator::Emulated;
use hosts::Hosts;
use namespaces::{Namespaces, drop_kernel_replies_at_hosts};
use relay::Relayed;

/// The port of every node. Nodes differ in their addresses.
const PORT: u16 = 7001;

/// The number of a new network among those of this process, which may exist at the same time.
fn number() -> u16 {
    static NEXT: AtomicU16 = AtomicU16::new(0);
    NEXT.fetch_add(1, Ordering::Relaxed)
}

/// The network that the processes run on.
#[derive(Debug)]
pub(crate) enum Network {
    /// All nodes are on loopback, and break their own links when told to.
    Emulated(Emulated),
    /// Each node has its own namespace, and the packet filter breaks links.
    Namespaces(Namespaces),
    /// Each node has its own namespace, and a relay breaks links.
    Relayed(Relayed),
}

/// The kind of network.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Backend {
    Emulator,
    Namespaces,
    Relay,
}

impl Backend {
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Emulator => "loopback, faults in the nodes' own driver",
            Self::Namespaces => "network namespaces, faults in the kernel's packet filter",
            Self::Relay => "network namespaces, faults in a relay between them",
        }
    }

    /// Whether this kind of network can cause this fault.
    pub(crate) fn can(self, impairment: Impairment) -> bool {
        match impairment {
            Impairment::Cut | Impairment::Loss(_) => true,
            Impairment::Reject => self == Self::Namespaces,
            Impairment::LossAndDelay { .. } => self == Self::Relay,
            _ => self != Self::Namespaces,
        }
    }

    /// Whether namespaces can be created here, or why not.
    pub(crate) fn namespaces_available() -> Result<(), String> {
        hosts::available()
    }

    /// Whether a relay between namespaces can run here, or why not.
    pub(crate) fn relay_available() -> Result<(), String> {
        relay::available()
    }
}

impl Network {
    /// Creates the network. Only the relay uses the seed, for its random decisions.
    pub(crate) fn new(backend: Backend, nodes: usize, seed: u64) -> anyhow::Result<Self> {
        Ok(match backend {
            Backend::Emulator => Self::Emulated(Emulated::new(nodes)),
            Backend::Namespaces => Self::Namespaces(Namespaces::new(nodes)?),
            Backend::Relay => Self::Relayed(Relayed::new(nodes, seed)?),
        })
    }

    pub(crate) fn backend(&self) -> Backend {
        match self {
            Self::Emulated(_) => Backend::Emulator,
            Self::Namespaces(_) => Backend::Namespaces,
            Self::Relayed(_) => Backend::Relay,
        }
    }

    /// The namespaces, if this kind of network has them.
    fn hosts(&self) -> Option<&Hosts> {
        match self {
            Self::Emulated(_) => None,
            Self::Namespaces(namespaces) => Some(namespaces.hosts()),
            Self::Relayed(relayed) => Some(relayed.hosts()),
        }
    }

    pub(crate) fn addr(&self, node: usize) -> SocketAddr {
        match self {
            Self::Emulated(emulated) => emulated.addr(node),
            Self::Namespaces(namespaces) => namespaces.hosts().addr(node),
            Self::Relayed(relayed) => relayed.hosts().addr(node),
        }
    }

    /// An address on the host of a node that no node uses.
    pub(crate) fn addr_beside(&self, node: usize) -> SocketAddr {
        let mut addr = self.addr(node);
        addr.set_port(addr.port() + 1);
        addr
    }

    /// The command prefix that makes a command run on the host of a node.
    pub(crate) fn enter(&self, node: usize) -> Vec<String> {
        self.hosts().map_or(Vec::new(), |hosts| hosts.enter(node))
    }

    /// Runs a command on the host of a node. Unlike [`enter`](Self::enter), this adds no other
    /// program, whose start would take milliseconds.
    pub(crate) fn run_on(&self, node: usize, command: &mut Command) -> anyhow::Result<Output> {
        match self.hosts() {
            Some(hosts) => inside::inside(&hosts.name(node), || command.output()),
            None => Ok(command.output()?),
        }
    }

    /// Whether the kernel counts the traffic of each node separately.
    pub(crate) fn counts_apart(&self) -> bool {
        self.hosts().is_some()
    }

    /// Returns a meter for the traffic of the nodes.
    pub(crate) fn meter(&self) -> anyhow::Result<Meter> {
        match self {
            Self::Namespaces(namespaces) => Meter::open(&namespaces.hosts().hub()),
            _ => anyhow::bail!("only a bridge between namespaces counts the traffic of all nodes"),
        }
    }

    /// Sets the faults of all links. Returns the commands that each node must be told for it.
    pub(crate) fn apply_all(
        &self,
        links: &Links,
        nodes: usize,
    ) -> anyhow::Result<Vec<Vec<String>>> {
        match self {
            Self::Emulated(emulated) => {
                Ok((0..nodes).map(|node| emulated.commands(links, node)).collect())
            }
            Self::Namespaces(namespaces) => namespaces.apply_all(links).map(|()| Vec::new()),
            Self::Relayed(relayed) => relayed.apply_all(links).map(|()| Vec::new()),
        }
    }

    /// Prepares the hosts for [`Impairment::Reject`].
    pub(crate) fn install_firewalls(&self) -> anyhow::Result<()> {
        match self {
            Self::Namespaces(namespaces) => namespaces.install_firewalls(),
            _ => anyhow::bail!("only the packet filter can reject a datagram"),
        }
    }

    /// From now on, a host whose node is killed is silent, as if it had lost power.
    pub(crate) fn silence_dead_hosts(&self) -> anyhow::Result<()> {
        match self {
            Self::Namespaces(namespaces) => namespaces.drop_kernel_replies(),
            Self::Relayed(relayed) => drop_kernel_replies_at_hosts(relayed.hosts()),
            Self::Emulated(_) => anyhow::bail!("only the packet filter can silence a host"),
        }
    }

    /// The commands that tell a new process the faults of its links.
    pub(crate) fn commands(&self, links: &Links, node: usize) -> Vec<String> {
        match self {
            Self::Emulated(emulated) => emulated.commands(links, node),
            // The faults are between the nodes. They do not depend on whether one runs.
            Self::Namespaces(_) | Self::Relayed(_) => Vec::new(),
        }
    }
}
