//! A cluster with one agent, whose links a test can cut.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::Duration;

use gossip::Node;
use gossip::faults::{Direction, Fault, LinkFaults};
use tempfile::TempDir;

use crate::agents::{founded, gossipd_at};
use crate::process::Process;

const NAMES: [&str; 3] = ["n1", "n2", "n3"];

/// Addresses that no other test uses, even while an agent restarts: a loopback address made of the
/// process id, and ports below those that the system assigns.
fn own_addrs() -> [SocketAddr; 3] {
    static NEXT_PORT: AtomicU16 = AtomicU16::new(10_000);
    let ip = Ipv4Addr::from(0x7f80_0000 | std::process::id());
    NAMES.map(|_| SocketAddr::from((ip, NEXT_PORT.fetch_add(1, Ordering::Relaxed))))
}

/// Three voters: an agent, whose host holds the lease, and two nodes in this process, which can be
/// cut off from it.
pub(crate) struct Cluster {
    pub(crate) dir: TempDir,
    pub(crate) agent: Process,
    pub(crate) others: Vec<Node>,
    pub(crate) socket: PathBuf,
    run: Command,
    agent_addr: SocketAddr,
    faults: LinkFaults,
}

impl Cluster {
    pub(crate) async fn start(lease_seconds: u64) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let addrs = own_addrs();
        let socket = dir.path().join("api.sock");
        let seeds = addrs.map(|addr| addr.to_string());
        let mut run = gossipd_at(&socket);
        run.args([
            "run",
            "--cluster",
            "hold",
            "--name",
            NAMES[0],
            "--bind",
            &seeds[0],
            "--seeds",
            &seeds.join(","),
        ]);
        run.args([
            "--voters",
            &NAMES.join(","),
            "--lease-length",
            &format!("{lease_seconds}s"),
            "--log",
            "error",
        ]);
        run.arg("--data").arg(dir.path().join(NAMES[0]));
        let agent = Process::start(&mut run);
        let faults = LinkFaults::new(1);
        let mut others = Vec::new();
        for (name, addr) in NAMES.iter().zip(addrs).skip(1) {
            let node = Node::builder("hold", *name)
                .bind(addr)
                .seeds(&seeds)
                .voters(NAMES)
                .lease(Duration::from_secs(lease_seconds));
            let node =
                node.data_dir(dir.path().join(name)).faults(faults.clone()).start_on_thread().await;
            others.push(node.expect("it starts"));
        }
        founded(&socket).await;
        Self { dir, agent, others, socket, run, agent_addr: addrs[0], faults }
    }

    /// Starts the next agent, with further options, once this one has ended.
    pub(crate) async fn start_again(&mut self, options: &[&str]) {
        self.agent.end().await;
        self.agent = Process::start(self.run.args(options));
    }

    /// From now on, nothing passes between the agent and the others.
    pub(crate) fn cut(&self) {
        for direction in [Direction::In, Direction::Out] {
            self.faults.set(direction, Some(self.agent_addr), Fault::CUT);
        }
    }
}
