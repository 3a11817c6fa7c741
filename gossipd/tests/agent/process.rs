//! Processes, and what can be done to them.

use std::fs;
use std::process::{Child, Command, Output, Stdio};
use std::sync::mpsc::channel;
use std::thread;
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};
use tokio::time::{sleep, timeout};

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
    timeout(Duration::from_mins(1), wait).await.unwrap_or_else(|_| panic!("{what} took 60 s"))
}

/// A child that does not outlive its test. Unlike a process of `fleet`, it has an exit status, and
/// stays in the process group that its command gives it.
#[derive(Debug)]
pub(crate) struct Process(pub(crate) Child);

impl Process {
    /// Starts a process whose output is not read.
    pub(crate) fn start(command: &mut Command) -> Self {
        Self::spawn(command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()))
    }

    /// Starts a process with the command's own input and output.
    pub(crate) fn spawn(command: &mut Command) -> Self {
        Self(command.spawn().expect("it can be started"))
    }

    pub(crate) fn pid(&self) -> Pid {
        Pid::from_child(&self.0)
    }

    pub(crate) fn has_ended(&mut self) -> bool {
        self.0.try_wait().expect("a child").is_some()
    }

    /// Kills it, unless it has ended, and waits for it.
    pub(crate) fn kill(&mut self) {
        _ = self.0.kill();
        _ = self.0.wait();
    }

    /// Waits until it has ended, and returns its exit status.
    pub(crate) async fn end(&mut self) -> Option<i32> {
        soon("the end of a process", async || self.0.try_wait().expect("a child")).await.code()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Runs a command to its end. It must have one.
pub(crate) fn run(command: &mut Command) -> Output {
    let shown = format!("{command:?}");
    let child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let child = child.expect("it can be started");
    let (pid, (tell, told)) = (Pid::from_child(&child), channel());
    thread::spawn(move || tell.send(child.wait_with_output()));
    told.recv_timeout(Duration::from_secs(30))
        .map(|output| output.expect("it has an output"))
        .unwrap_or_else(|_| {
            signal(pid, Signal::KILL);
            panic!("{shown} takes more than 30 s")
        })
}

/// Sends a signal to a process, which may have ended.
pub(crate) fn signal(pid: Pid, signal: Signal) {
    _ = kill_process(pid, signal);
}

/// Whether a process is stopped.
pub(crate) fn is_stopped(pid: Pid) -> bool {
    fs::read_to_string(format!("/proc/{}/stat", pid.as_raw_nonzero()))
        .is_ok_and(|stat| stat.contains(") T "))
}

/// `unshare` as root of a new user namespace. `None`, with a note, if this system does not allow
/// that.
pub(crate) fn unshare(options: &[&str]) -> Option<Command> {
    let command = || {
        let mut command = Command::new("unshare");
        command.arg("--map-root-user").args(options);
        command
    };
    if command().arg("true").output().is_ok_and(|output| output.status.success()) {
        return Some(command());
    }
    let options = options.join(" ");
    skip::missing("namespaces", &format!("`unshare --map-root-user {options}` must work."));
    None
}

/// Whether `env` can set how signals are handled. If not, this calls [`skip::missing`].
pub(crate) fn env_sets_signals() -> bool {
    let works = run(Command::new("env").args(["--default-signal", "true"])).status.success();
    if !works {
        skip::missing("coreutils", "`env --default-signal` needs GNU coreutils 8.31 or later.");
    }
    works
}

/// The only child of a process, if it has one.
pub(crate) fn child_of(parent: Pid) -> Option<Pid> {
    let parent = parent.as_raw_nonzero().to_string();
    fs::read_dir("/proc").ok()?.flatten().find_map(|entry| {
        let stat = fs::read_to_string(entry.path().join("stat")).ok()?;
        let (_, fields) = stat.rsplit_once(')')?;
        let is_child = fields.split_whitespace().nth(1) == Some(&parent);
        is_child.then(|| Pid::from_raw(entry.file_name().to_str()?.parse().ok()?)).flatten()
    })
}
