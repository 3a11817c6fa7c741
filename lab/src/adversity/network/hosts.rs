//! Creates a network namespace with an address for each node. Other modules connect them.

use std::net::{Ipv4Addr, SocketAddr};
use std::process::{Command, Stdio};

use anyhow::Context;
use fleet::netns::{feed, ip, set_address};

use super::PORT;
use super::mac::Mac;

/// The namespaces of all nodes. Dropping this removes them with everything in them.
#[derive(Debug)]
pub(super) struct Hosts {
    /// The prefix of all names, so that two runs do not collide.
    prefix: String,
    nodes: usize,
    hub: bool,
}

/// Whether namespaces can be created here, or why not.
pub(super) fn available() -> Result<(), String> {
    if !rustix::process::geteuid().is_root() {
        return Err("network namespaces need root".into());
    }
    for (program, argument, package) in [("ip", "-V", "iproute2"), ("nft", "-v", "nftables")] {
        let found = Command::new(program)
            .arg(argument)
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .status();
        if !found.is_ok_and(|status| status.success()) {
            return Err(format!("`{program}` is missing: install the package {package}"));
        }
    }
    Ok(())
}

impl Hosts {
    /// Creates empty namespaces, and one more in which they can be connected.
    pub(super) fn with_hub(nodes: usize) -> anyhow::Result<Self> {
        Self { prefix: prefix(), nodes, hub: true }.made()
    }

    /// Creates empty namespaces.
    pub(super) fn without_hub(nodes: usize) -> anyhow::Result<Self> {
        Self { prefix: prefix(), nodes, hub: false }.made()
    }

    /// Creates the namespaces. `self` exists before they do, so that those already created are
    /// removed if the rest fails.
    fn made(self) -> anyhow::Result<Self> {
        let commands: String = self.names().map(|name| format!("netns add {name}\n")).collect();
        ip(None, &commands).context("cannot make network namespaces")?;
        Ok(self)
    }

    fn names(&self) -> impl Iterator<Item = String> {
        let hub = self.hub.then(|| self.hub());
        hub.into_iter().chain((0..self.nodes).map(|node| self.name(node)))
    }

    pub(super) fn nodes(&self) -> usize {
        self.nodes
    }

    pub(super) fn hub(&self) -> String {
        format!("{}-hub", self.prefix)
    }

    pub(super) fn name(&self, node: usize) -> String {
        format!("{}-n{}", self.prefix, node + 1)
    }

    pub(super) fn addr(&self, node: usize) -> SocketAddr {
        let [high, low] = u16::try_from(node + 1).unwrap_or(u16::MAX).to_be_bytes();
        (Ipv4Addr::new(10, 77, high, low), PORT).into()
    }

    pub(super) fn enter(&self, node: usize) -> Vec<String> {
        ["ip", "netns", "exec", &self.name(node)].map(String::from).to_vec()
    }

    /// Gives the `eth0` in a node's namespace its address, and tells it about all other nodes.
    pub(super) fn settle(&self, node: usize) -> anyhow::Result<()> {
        set_address(&self.name(node), self.addr(node).ip())?;
        ip(Some(&self.name(node)), &self.neighbours(node))
    }

    /// The commands that permanently tell a node the Ethernet addresses of all others. The kernel's
    /// neighbour table only has room for some thousand addresses that it has found by itself, in
    /// all namespaces together, and datagrams are lost when it is full. Permanent entries do not
    /// count.
    fn neighbours(&self, node: usize) -> String {
        let others = (0..self.nodes).filter(|other| *other != node);
        others
            .map(|other| {
                format!(
                    "neigh add {} lladdr {} nud permanent dev eth0\n",
                    self.addr(other).ip(),
                    Mac::of(other)
                )
            })
            .collect()
    }
}

fn prefix() -> String {
    format!("adversity-{}-{}", std::process::id(), super::number())
}

impl Drop for Hosts {
    fn drop(&mut self) {
        let commands: String = self.names().map(|name| format!("netns del {name}\n")).collect();
        // Some namespaces may never have been created.
        if let Err(error) = feed(&["ip", "-force", "-batch", "-"], &commands) {
            eprintln!("not all network namespaces could be removed: {error:#}");
        }
    }
}
