//! Finds, runs and waits for external programs.

use std::env;
use std::fs::{self, File};
use std::io::Write as _;
use std::net::Ipv4Addr;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU8, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use fleet::Process;

/// How long a server may take to start on a busy machine.
pub(crate) const START_TIMEOUT: Duration = Duration::from_mins(2);

/// Whether all programs are on `PATH`. For each that is not, this calls [`skip::missing`].
pub fn installed(test: &str, programs: &[&str]) -> bool {
    let path = env::var_os("PATH").unwrap_or_default();
    let is_missing =
        |program: &&str| !env::split_paths(&path).any(|folder| folder.join(program).is_file());
    let missing: Vec<&str> = programs.iter().copied().filter(is_missing).collect();
    for program in &missing {
        skip::missing(program, &format!("{test} looks for it on PATH. See .ci/tools."));
    }
    missing.is_empty()
}

/// A loopback address that no other test uses, so that servers can have fixed ports. Only Linux has
/// such addresses.
pub fn loopback() -> Ipv4Addr {
    static NEXT: AtomicU8 = AtomicU8::new(1);
    let [.., high, low] = std::process::id().to_be_bytes();
    Ipv4Addr::new(127, high.max(1), low, NEXT.fetch_add(1, Ordering::Relaxed))
}

/// Runs a command with this standard input, and returns its standard output. A failure has its
/// standard error.
pub fn output(command: &mut Command, input: &str) -> Result<String> {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().with_context(|| format!("cannot start {command:?}"))?;
    let written = child.stdin.take().context("no pipe")?.write_all(input.as_bytes());
    let output = child.wait_with_output()?;
    ensure!(
        output.status.success(),
        "{command:?}: {}",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    written?;
    Ok(String::from_utf8(output.stdout)?)
}

/// Calls `attempt` until it succeeds. After `timeout`, returns its last error.
pub fn wait_until<T>(
    what: &str,
    timeout: Duration,
    mut attempt: impl FnMut() -> Result<T>,
) -> Result<T> {
    let start = Instant::now();
    loop {
        match attempt() {
            Ok(value) => return Ok(value),
            Err(error) if start.elapsed() > timeout => {
                return Err(error.context(format!("waited {timeout:?} until {what}")));
            }
            Err(_) => {
                sleep(
                    (start.elapsed() / 10)
                        .clamp(Duration::from_millis(10), Duration::from_millis(250)),
                );
            }
        }
    }
}

/// A command that inherits only `PATH`. Variables such as `ETCDCTL_ENDPOINTS` would conflict with
/// the test's options.
pub(crate) fn without_settings(program: &str) -> Command {
    let mut command = Command::new(program);
    command.env_clear().envs(env::var_os("PATH").map(|path| ("PATH", path)));
    command
}

/// A command whose process is killed when the thread that starts it ends, so that a killed test
/// leaves no server behind.
pub(crate) fn server(program: &str) -> Command {
    let mut command = without_settings("setpriv");
    command.args(["--pdeathsig", "KILL", program]);
    command
}

/// Starts a server that appends its standard error to `log`.
pub(crate) fn start(mut command: Command, log: &Path) -> Result<Process> {
    command.stderr(File::options().create(true).append(true).open(log)?);
    Process::start_apart(command)
}

/// The last lines of a log, for an error message.
pub(crate) fn log_tail(log: &Path) -> String {
    let text = fs::read_to_string(log).unwrap_or_default();
    let lines: Vec<&str> = text.lines().collect();
    lines[lines.len().saturating_sub(10)..].join("\n")
}
