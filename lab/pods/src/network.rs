//! A bridge with the servers' addresses, and a network namespace on it for each pod.

use std::net::Ipv4Addr;
use std::process::Command;
use std::sync::atomic::{AtomicU16, Ordering};

use anyhow::Result;
use fleet::netns::{Bridge, ip, set_address};
use servers::output;

/// The addresses of the control planes.
pub(crate) const SERVERS: [Ipv4Addr; 2] =
    [Ipv4Addr::new(10, 77, 0, 1), Ipv4Addr::new(10, 77, 0, 2)];

const BRIDGE: Bridge<'_> = Bridge { namespace: None };

/// Call it only in private network and mount namespaces.
pub(crate) fn create_bridge() -> Result<()> {
    // `ip netns` keeps its files there.
    output(Command::new("mount").args(["-n", "-t", "tmpfs", "tmpfs", "/run"]), "")?;
    BRIDGE.create()?;
    ip(None, "link set lo up\n")?;
    SERVERS.iter().try_for_each(|addr| ip(None, &format!("addr add {addr}/16 dev br0\n")))
}

/// A network namespace with an address that no other has had.
#[derive(Debug)]
pub(crate) struct Host {
    /// The name of the namespace, and of its port on the bridge.
    name: String,
    pub(crate) ip: Ipv4Addr,
}

impl Host {
    pub(crate) fn new() -> Result<Self> {
        static NEXT: AtomicU16 = AtomicU16::new(256);
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        let [high, low] = number.to_be_bytes();
        let (name, addr) = (format!("pod{number}"), Ipv4Addr::new(10, 77, high, low));
        ip(None, &format!("netns add {name}\n"))?;
        BRIDGE.connect(&name, &name)?;
        set_address(&name, addr.into())?;
        Ok(Self { name, ip: addr })
    }

    /// The argument with which `nsenter` enters the namespace.
    pub(crate) fn nsenter_option(&self) -> String {
        format!("--net=/run/netns/{}", self.name)
    }

    /// Drops all packets from and to this host. Its link stays up, so neither side gets an error.
    pub(crate) fn silence(&self) -> Result<()> {
        ip(None, &format!("link set {} nomaster\n", self.name))
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        // At the latest, it goes when this program ends.
        _ = ip(None, &format!("netns del {}\n", self.name));
    }
}
