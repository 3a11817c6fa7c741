//! A bridge with the servers' addresses, and a network namespace on it for each pod.

use std::net::Ipv4Addr;
use std::process::Command;
use std::sync::atomic::{AtomicU16, Ordering};

use anyhow::Result;
use servers::output;

/// The addresses of the control planes.
pub(crate) const SERVERS: [Ipv4Addr; 2] =
    [Ipv4Addr::new(10, 77, 0, 1), Ipv4Addr::new(10, 77, 0, 2)];

fn ip(commands: &str) -> Result<()> {
    output(Command::new("ip").args(["-batch", "-"]), commands).map(drop)
}

/// Call it only in private network and mount namespaces.
pub(crate) fn create_bridge() -> Result<()> {
    // `ip netns` keeps its files there.
    output(Command::new("mount").args(["-n", "-t", "tmpfs", "tmpfs", "/run"]), "")?;
    let [first, second] = SERVERS;
    // Without an address of its own, a bridge takes that of a port, and changes it when the port
    // goes.
    let commands = format!(
        "link set lo up
         link add name br0 address 02:00:00:00:00:01 type bridge
         addr add {first}/16 dev br0
         addr add {second}/16 dev br0
         link set br0 up\n"
    );
    ip(&commands)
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
        let outside = format!(
            "netns add {name}
             link add name {name} type veth peer name eth0 netns {name}
             link set {name} addrgenmode none
             link set {name} master br0 up\n"
        );
        ip(&outside)?;
        let inside = format!(
            "link set lo up
             link set eth0 addrgenmode none
             addr add {addr}/16 dev eth0
             link set eth0 up\n"
        );
        output(
            Command::new("nsenter")
                .arg(format!("--net=/run/netns/{name}"))
                .args(["ip", "-batch", "-"]),
            &inside,
        )?;
        Ok(Self { name, ip: addr })
    }

    /// The argument with which `nsenter` enters the namespace.
    pub(crate) fn nsenter_option(&self) -> String {
        format!("--net=/run/netns/{}", self.name)
    }

    /// Drops all packets from and to this host. Its link stays up, so neither side gets an error.
    pub(crate) fn silence(&self) -> Result<()> {
        ip(&format!("link set {} nomaster\n", self.name))
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        // At the latest, it goes when this program ends.
        _ = ip(&format!("netns del {}\n", self.name));
    }
}
