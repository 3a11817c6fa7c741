//! Connects network namespaces by a bridge. It needs iproute2, and root or a user namespace.

use std::io::Write as _;
use std::net::IpAddr;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result, ensure};

/// The interface `br0`. It is removed with its namespace.
#[derive(Debug, Clone, Copy)]
pub struct Bridge<'a> {
    /// Where it is. `None` is the namespace of this process.
    pub namespace: Option<&'a str>,
}

impl Bridge<'_> {
    /// Creates it without ports.
    pub fn create(self) -> Result<()> {
        // Without an address of its own, a bridge takes that of a port, and changes it when the
        // port goes.
        ip(
            self.namespace,
            "link add name br0 address 02:ff:00:00:00:01 type bridge\nlink set br0 up\n",
        )
    }

    /// Gives the namespace `host` an interface `eth0`, which leads to a new port.
    pub fn connect(self, host: &str, port: &str) -> Result<()> {
        let without_ipv6 = without_ipv6(port);
        let commands = format!(
            "link add name {port} type veth peer name eth0 netns {host}
             {without_ipv6}
             link set {port} master br0 up\n"
        );
        ip(self.namespace, &commands)
    }
}

/// Makes this the only address of `eth0` in the namespace `host`, in a network of 16 bits.
pub fn set_address(host: &str, addr: IpAddr) -> Result<()> {
    let without_ipv6 = without_ipv6("eth0");
    let commands = format!(
        "link set lo up
         {without_ipv6}
         addr flush dev eth0
         addr add {addr}/16 dev eth0
         link set eth0 up\n"
    );
    ip(Some(host), &commands)
}

/// The command that keeps an interface from announcing an IPv6 address, if the kernel has IPv6.
fn without_ipv6(interface: &str) -> String {
    if Path::new("/proc/net/if_inet6").exists() {
        format!("link set {interface} addrgenmode none")
    } else {
        String::new()
    }
}

/// Runs commands of `ip`, one in each line, in a namespace or in that of this process.
pub fn ip(namespace: Option<&str>, commands: &str) -> Result<()> {
    match namespace {
        // `ip -n` would mount `/sys`, which a user namespace may not allow.
        Some(name) => {
            feed(&["nsenter", &format!("--net=/run/netns/{name}"), "ip", "-batch", "-"], commands)
        }
        None => feed(&["ip", "-batch", "-"], commands),
    }
}

/// Runs a command with this input.
pub fn feed(command: &[&str], input: &str) -> Result<()> {
    let mut child = Command::new(command[0])
        .args(&command[1..])
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .with_context(|| format!("cannot run {}", command[0]))?;
    if let Some(mut stdin) = child.stdin.take() {
        stdin.write_all(input.as_bytes())?;
    }
    let output = child.wait_with_output()?;
    let complaint = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{}: {}", command.join(" "), complaint.trim());
    Ok(())
}
