//! Starts agents, and runs commands against them.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::{Duration, Instant};

use serde_json::Value;
use tempfile::TempDir;

use crate::process::{Process, soon};

/// Far longer than anything here takes, even on a busy machine.
const SOON: &str = "60s";

/// The name of the cluster of the test on this thread.
///
/// Members keep sending to the port of one that has ended, and the system may give that port to an
/// agent of another test. If both tests used one name, their clusters would merge.
pub(crate) fn cluster_name() -> String {
    static THREADS: AtomicU32 = AtomicU32::new(0);
    thread_local!(static THREAD: u32 = THREADS.fetch_add(1, Ordering::Relaxed));
    THREAD.with(|thread| format!("test-{}-{thread}", std::process::id()))
}

/// `gossipd` without the `GOSSIP_` variables of the test's environment.
pub(crate) fn gossipd() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_gossipd"));
    for (name, _) in std::env::vars_os() {
        if name.to_string_lossy().starts_with("GOSSIP_") || name == "NOTIFY_SOCKET" {
            command.env_remove(name);
        }
    }
    command.stdin(Stdio::null());
    command
}

/// The same, for a command to the agent at this socket.
pub(crate) fn gossipd_at(socket: &Path) -> Command {
    let mut command = gossipd();
    command.arg("--socket").arg(socket);
    command
}

/// Waits until the agent at this socket knows of voters.
pub(crate) async fn founded(socket: &Path) {
    let has_lease_length = async || {
        let mut stream = UnixStream::connect(socket).ok()?;
        stream.set_read_timeout(Some(Duration::from_secs(30))).expect("a time");
        stream.write_all(b"GET /v1/leases HTTP/1.0\r\nHost: localhost\r\n\r\n").expect("it reads");
        let answer = std::io::read_to_string(stream).expect("it answers");
        body(&answer)["length"].as_f64()
    };
    soon("the founding", has_lease_length).await;
}

/// A running agent. It is killed when this is dropped.
pub(crate) struct Agent {
    pub(crate) process: Process,
    pub(crate) socket: PathBuf,
    run: Command,
    dir: TempDir,
}

impl Agent {
    /// Starts an agent, and waits until it knows the cluster of its `seed`.
    pub(crate) fn start(name: &str, seed: Option<&Self>, more: &[&str]) -> Self {
        let agent = Self::launch(name, seed, more);
        agent.ask(&["wait", "ready", "--timeout", SOON]);
        agent
    }

    pub(crate) fn launch(name: &str, seed: Option<&Self>, more: &[&str]) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let socket = dir.path().join("api.sock");
        let mut run = Self::command_to_run(dir.path(), name, seed, more);
        Self { process: Process::spawn(&mut run), socket, run, dir }
    }

    pub(crate) fn start_without_data(name: &str) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let socket = dir.path().join("api.sock");
        let mut run = Self::command_without_data(&socket, &cluster_name(), name);
        let agent = Self { process: Process::spawn(&mut run), socket, run, dir };
        agent.ask(&["wait", "ready", "--timeout", SOON]);
        agent
    }

    fn command_without_data(socket: &Path, cluster: &str, name: &str) -> Command {
        let mut run = gossipd_at(socket);
        run.args(["run", "--cluster", cluster, "--bind", "127.0.0.1:0", "--name", name]);
        run.stderr(Stdio::null());
        run
    }

    /// Kills the agent, and starts a member without a data directory on the same socket.
    pub(crate) fn restart_without_data(&mut self, cluster: &str, name: &str) {
        self.run = Self::command_without_data(&self.socket, cluster, name);
        self.restart_unchanged();
    }

    /// Starts the only voter of a cluster, and waits until it can grant leases.
    pub(crate) async fn only_voter(lease_length: &str) -> Self {
        let agent = Self::launch("n1", None, &["--voters", "n1", "--lease-length", lease_length]);
        founded(&agent.socket).await;
        agent
    }

    /// The same with another program. Later processes run today's.
    pub(crate) async fn only_voter_of(program: &Path, lease_length: &str) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let socket = dir.path().join("api.sock");
        let options = ["--voters", "n1", "--lease-length", lease_length];
        let run = Self::command_to_run(dir.path(), "n1", None, &options);
        let process =
            Process::spawn(Command::new(program).args(run.get_args()).stderr(Stdio::null()));
        founded(&socket).await;
        Self { process, socket, run, dir }
    }

    /// Starts a voter again once it has ended.
    pub(crate) async fn start_again(&mut self) {
        self.process.end().await;
        self.process = Process::spawn(&mut self.run);
        founded(&self.socket).await;
    }

    pub(crate) fn command_to_run(
        dir: &Path,
        name: &str,
        seed: Option<&Self>,
        more: &[&str],
    ) -> Command {
        let mut run = gossipd_at(&dir.join("api.sock"));
        run.args(["run", "--cluster", &cluster_name(), "--name", name]);
        if !more.contains(&"--bind") {
            run.args(["--bind", "127.0.0.1:0"]);
        }
        if !more.contains(&"--store") {
            run.arg("--data").arg(dir.join("data"));
        }
        run.args(more).stderr(Stdio::null());
        if let Some(seed) = seed {
            run.arg("--seeds").arg(seed.addr());
        }
        run
    }

    /// The directory with the agent's socket and its `data`.
    pub(crate) fn dir(&self) -> &Path {
        self.dir.path()
    }

    pub(crate) fn kill(&mut self) {
        self.process.kill();
    }

    /// Kills the agent, and starts it with the same directory and no seed.
    pub(crate) fn restart(&mut self, name: &str, more: &[&str]) {
        self.run = Self::command_to_run(self.dir(), name, None, more);
        self.restart_unchanged();
    }

    /// Kills the agent, and starts it with the same options.
    pub(crate) fn restart_unchanged(&mut self) {
        self.kill();
        self.process = Process::spawn(&mut self.run);
        self.ask(&["wait", "ready", "--timeout", SOON]);
    }

    /// The address that `--http` has bound.
    pub(crate) fn http_addr(&self) -> String {
        let settings = self.get("/v1/settings");
        let http = settings["settings"]
            .as_array()
            .and_then(|all| all.iter().find(|one| one["name"] == "http"));
        http.and_then(|http| http["value"].as_str()).expect("an address").to_owned()
    }

    /// The status of a request without a body, and the `error` of its answer.
    pub(crate) fn status(&self, method: &str, path: &str) -> (u16, String) {
        let answer =
            self.send(format!("{method} {path} HTTP/1.0\r\nHost: localhost\r\n\r\n").as_bytes());
        let status =
            answer.split(' ').nth(1).and_then(|status| status.parse().ok()).expect("a status");
        let error =
            if status < 400 { None } else { body(&answer)["error"].as_str().map(str::to_owned) };
        (status, error.unwrap_or_default())
    }

    /// Three voters that have met.
    pub(crate) fn three() -> [Self; 3] {
        // On a busy machine, shorter leases would cause evictions.
        let voters = ["--voters", "n1 n2,n3", "--lease-length", "3s"];
        let first = Self::start("n1", None, &voters);
        let others = ["n2", "n3"].map(|name| Self::launch(name, Some(&first), &voters));
        let [second, third] = others;
        let all = [first, second, third];
        all.iter().for_each(|agent| _ = agent.ask(&["wait", "quorum", "--timeout", SOON]));
        all
    }

    pub(crate) fn command(&self, args: &[&str]) -> Command {
        let mut command = gossipd_at(&self.socket);
        command.args(args);
        command
    }

    /// `gossipd lease …`
    pub(crate) fn lease(&self, args: &[&str]) -> Command {
        self.command(&[&["lease"], args].concat())
    }

    pub(crate) fn run(&self, args: &[&str]) -> Output {
        self.command(args).output().expect("gossipd can be started")
    }

    /// Runs a command that has to succeed, and returns its output.
    pub(crate) fn ask(&self, args: &[&str]) -> String {
        let output = self.run(args);
        assert!(output.status.success(), "{args:?}: {output:?}");
        String::from_utf8(output.stdout).expect("UTF-8")
    }

    /// Repeats a command until its output contains a text: updates take a few heartbeats to spread.
    pub(crate) fn until(&self, args: &[&str], says: &str) {
        let began = Instant::now();
        loop {
            let answer = self.ask(args);
            if answer.contains(says) {
                return;
            }
            assert!(
                began.elapsed() < Duration::from_mins(1),
                "{args:?} does not say {says:?}: {answer}"
            );
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    /// Runs a command that has to succeed, and returns its JSON.
    pub(crate) fn json(&self, args: &[&str]) -> Value {
        let answer = self.ask(&[args, &["--json"]].concat());
        serde_json::from_str(&answer).unwrap_or_else(|error| panic!("{args:?}: {error}: {answer}"))
    }

    /// The UDP address of the member.
    pub(crate) fn addr(&self) -> String {
        let answer = self.get("/v1/self");
        answer["addr"].as_str().expect("an address").to_owned()
    }

    /// The id of the process.
    pub(crate) fn pid(&self) -> u32 {
        self.process.0.id()
    }

    /// What the agent answers to a GET that has to succeed.
    pub(crate) fn get(&self, path: &str) -> Value {
        let answer = self.send(
            format!("GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                .as_bytes(),
        );
        assert!(answer.starts_with("HTTP/1.1 200"), "{path}: {answer}");
        body(&answer)
    }

    pub(crate) fn connect(&self) -> UnixStream {
        let stream = UnixStream::connect(&self.socket).expect("the agent listens");
        stream.set_read_timeout(Some(Duration::from_secs(30))).expect("a time");
        stream
    }

    /// Sends bytes, and reads until the agent closes the connection.
    pub(crate) fn send(&self, request: &[u8]) -> String {
        let mut stream = self.connect();
        // Of a request that is too long, the agent may read only the beginning.
        _ = stream.write_all(request);
        let mut answer = Vec::new();
        _ = stream.read_to_end(&mut answer);
        String::from_utf8_lossy(&answer).into_owned()
    }
}

/// Polls until a condition holds, for at most a minute.
pub(crate) fn eventually(what: &str, mut condition: impl FnMut() -> bool) {
    let start = Instant::now();
    while !condition() {
        assert!(start.elapsed() < Duration::from_mins(1), "not within a minute: {what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// The lines that a process writes. Waiting for one that never comes fails the test.
pub(crate) fn lines_of(process: &mut Child) -> impl Iterator<Item = String> + use<> {
    let (output, (tell, told)) = (process.stdout.take().expect("it is piped"), channel());
    std::thread::spawn(move || BufReader::new(output).lines().try_for_each(|line| tell.send(line)));
    let mut read = Vec::new();
    std::iter::from_fn(move || match told.recv_timeout(Duration::from_mins(1)) {
        Ok(line) => {
            read.push(line.expect("UTF-8"));
            read.last().cloned()
        }
        Err(RecvTimeoutError::Disconnected) => None,
        Err(RecvTimeoutError::Timeout) => panic!("nothing for a minute, after {read:#?}"),
    })
}

/// The JSON of an answer.
pub(crate) fn body(answer: &str) -> Value {
    let (_, body) = answer.split_once("\r\n\r\n").unwrap_or_else(|| panic!("no body: {answer}"));
    serde_json::from_str(body).unwrap_or_else(|error| panic!("{error}: {answer}"))
}
