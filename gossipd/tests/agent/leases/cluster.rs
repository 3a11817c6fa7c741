//! Clusters, each with one agent.

use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::Duration;

use gossip::Node;
use gossip::faults::{Direction, Fault, LinkFaults};
use rustix::process::Signal;
use tempfile::TempDir;
use tokio::time::{sleep, timeout};

use crate::leases::http;
use crate::leases::process::{Process, signal};

const NAMES: [&str; 3] = ["n1", "n2", "n3"];

/// Waits until there is something, for much longer than anything here takes.
pub(crate) async fn soon<T>(what: &str, mut look: impl AsyncFnMut() -> Option<T>) -> T {
    let wait = async {
        loop {
            if let Some(found) = look().await {
                return found;
            }
            sleep(Duration::from_millis(2)).await;
        }
    };
    timeout(Duration::from_secs(60), wait).await.unwrap_or_else(|_| panic!("{what} took 60 s"))
}

/// The program, to be asked something by way of an agent.
pub(crate) fn gossipd(socket: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_gossipd"));
    command.arg("--socket").arg(socket);
    command
}

/// Waits until there are voters.
async fn founded(agent: &Path) {
    let length = async || {
        let (status, leases) =
            UnixStream::connect(agent).is_ok().then(|| http::read(agent, "GET /v1/leases"))?;
        (status == 200 && leases["length"].is_number()).then_some(())
    };
    soon("the founding", length).await;
}

/// An agent that is the only voter of its cluster.
pub(crate) struct Agent {
    pub(crate) dir: TempDir,
    pub(crate) process: Process,
    pub(crate) socket: PathBuf,
    lease_length: &'static str,
}

impl Agent {
    /// With leases of a second.
    pub(crate) async fn start() -> Self {
        Self::with_leases_of("1s").await
    }

    pub(crate) async fn with_leases_of(lease_length: &'static str) -> Self {
        Self::of_program(Path::new(env!("CARGO_BIN_EXE_gossipd")), lease_length).await
    }

    /// The first process runs this program, and later ones run today's.
    pub(crate) async fn of_program(program: &Path, lease_length: &'static str) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let socket = dir.path().join("api.sock");
        let process = Self::launch(program, &dir, &socket, lease_length).await;
        Self { dir, process, socket, lease_length }
    }

    async fn launch(program: &Path, dir: &TempDir, socket: &Path, lease_length: &str) -> Process {
        let mut run = Command::new(program);
        run.arg("--socket").arg(socket);
        run.args([
            "run",
            "--cluster",
            "alone",
            "--name",
            "n1",
            "--voters",
            "n1",
            "--bind",
            "127.0.0.1:0",
        ]);
        run.args(["--lease-length", lease_length, "--log", "error", "--data"])
            .arg(dir.path().join("n1"));
        let process = Process::start(&mut run);
        founded(socket).await;
        process
    }

    /// Kills the agent, and starts it anew.
    pub(crate) async fn restart(&mut self) {
        signal(self.process.pid(), Signal::KILL);
        self.start_again().await;
    }

    /// Starts the next agent once this one has ended.
    pub(crate) async fn start_again(&mut self) {
        self.process.end().await;
        let today = Path::new(env!("CARGO_BIN_EXE_gossipd"));
        self.process = Self::launch(today, &self.dir, &self.socket, self.lease_length).await;
    }

    /// `gossipd lease …`
    pub(crate) fn lease(&self, args: &[&str]) -> Command {
        let mut command = gossipd(&self.socket);
        command.arg("lease").args(args);
        command
    }
}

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
        let mut run = gossipd(&socket);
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
