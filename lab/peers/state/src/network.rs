//! The benchmark's own network: a namespace for the cluster, and a second one behind a slow and
//! lossy link.
//!
//! Within the cluster, even chitchat's datagrams of 64 kB travel whole. The slow link has an MTU of
//! 1,500 bytes, as on Ethernet.

use std::net::Ipv4Addr;
use std::os::unix::process::CommandExt as _;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, mpsc};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use tun_rs::{DeviceBuilder, SyncDevice};

use crate::workload::Rng;

/// Set in the copy of this program that runs in the namespace.
const INSIDE: &str = "STATE_BENCH_IN_NAMESPACE";
pub const FAR: Ipv4Addr = Ipv4Addr::new(10, 56, 0, 2);
/// In each direction.
const DELAY: Duration = Duration::from_millis(50);
const LOSS_PERCENT: u64 = 5;
/// Linux keeps the fragments of incomplete datagrams for 30 s, and drops all others once these fill
/// 4 MiB. That would stop chitchat.
const FORGET_FRAGMENTS: &str = "echo 1 > /proc/sys/net/ipv4/ipfrag_time";

/// Replaces this process by a copy in a new network namespace, unless it is that copy.
pub fn enter() -> Result<()> {
    if std::env::var_os(INSIDE).is_none() {
        let mut unshare = Command::new("unshare");
        unshare
            .args(["--map-root-user", "--net"])
            .arg(std::env::current_exe()?)
            .args(std::env::args_os().skip(1));
        return Err(unshare.env(INSIDE, "1").exec())
            .context("cannot run unshare: install util-linux");
    }
    shell(Command::new("sh"), "ip link set lo up && ip addr add 10.55.0.1/32 dev lo")
}

fn shell(mut sh: Command, script: &str) -> Result<()> {
    ensure!(
        sh.args(["-c", script]).status()?.success(),
        "`{script}` failed: it needs iproute2 and user namespaces"
    );
    Ok(())
}

/// The bytes of all packets that the nodes of the cluster have sent to each other, with their
/// headers.
pub fn bytes_sent() -> Result<u64> {
    let devices = std::fs::read_to_string("/proc/self/net/dev")?;
    let bytes = devices
        .lines()
        .find_map(|line| line.trim().strip_prefix("lo:")?.split_whitespace().next()?.parse().ok());
    bytes.context("/proc/self/net/dev does not list lo")
}

/// The second namespace. It lasts as long as a process in it, which waits for the end of its input.
pub struct Far(Child);

impl Far {
    pub fn new() -> Result<Self> {
        let mut holder = Command::new("unshare");
        let far = Self(holder.args(["--net", "cat"]).stdin(Stdio::piped()).spawn()?);
        let pid = far.0.id();
        while std::fs::read_link(format!("/proc/{pid}/ns/net"))?
            == std::fs::read_link("/proc/self/ns/net")?
        {
            std::thread::sleep(Duration::from_millis(1));
        }
        let open = |name| {
            DeviceBuilder::new()
                .name(name)
                .build_sync()
                .map(Arc::new)
                .context("cannot use /dev/net/tun")
        };
        let (near_end, far_end) = (open("near")?, open("far")?);
        let up = "up mtu 1500 txqueuelen 10000";
        shell(
            Command::new("sh"),
            &format!(
                "ip link set far netns {pid} && ip link set near {up} && ip route add {FAR} dev \
                 near"
            ),
        )?;
        shell(
            far.command("sh"),
            &format!(
                "ip addr add {FAR} dev far && ip link set far {up} && ip route add default dev far"
            ),
        )?;
        shell(far.command("sh"), FORGET_FRAGMENTS)?;
        forward(near_end.clone(), far_end.clone(), Rng(1));
        forward(far_end, near_end, Rng(2));
        Ok(far)
    }

    /// A command that runs in the namespace.
    pub fn command(&self, program: impl AsRef<std::ffi::OsStr>) -> Command {
        let mut nsenter = Command::new("nsenter");
        nsenter.args(["--net", "--target", &self.0.id().to_string()]).arg(program);
        nsenter
    }
}

/// Passes packets on, late or not at all, until the program ends.
fn forward(from: Arc<SyncDevice>, to: Arc<SyncDevice>, mut rng: Rng) {
    let (sender, delayed) = mpsc::channel();
    std::thread::spawn(move || {
        let mut packet = [0; 2048];
        while let Ok(len) = from.recv(&mut packet) {
            if rng.word() % 100 >= LOSS_PERCENT {
                _ = sender.send((Instant::now() + DELAY, packet[..len].to_vec()));
            }
        }
    });
    std::thread::spawn(move || {
        for (due, packet) in delayed {
            std::thread::sleep(due.saturating_duration_since(Instant::now()));
            // A packet that cannot be sent is lost.
            _ = to.send(&packet);
        }
    });
}
