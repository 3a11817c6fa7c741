//! A PostgreSQL server, and connections to it through `psql`.

use std::env;
use std::fs::{self, Permissions};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use fleet::{Printed, Process};
use tempfile::TempDir;

use crate::program::{self, START_TIMEOUT, installed, output, wait_until, without_settings};

/// The user and group `nobody`. PostgreSQL refuses to run as root.
const NOBODY: u32 = 65534;
/// How long a statement or a shutdown may take on a busy machine.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(30);
/// What `psql` is told to print after an answer.
const END_OF_ANSWER: &str = "end-of-answer";

/// A server that listens only on a Unix socket in a private folder.
#[derive(Debug)]
pub struct Postgres {
    server: Option<Process>,
    programs: PathBuf,
    dir: TempDir,
}

impl Postgres {
    /// Whether the programs are on `PATH` or where Debian puts them. If not, this calls
    /// [`skip::missing`].
    pub fn installed(test: &str) -> bool {
        if find_programs().is_none() {
            skip::missing("postgres", &format!("{test} looks for it on PATH. See .ci/tools."));
            return false;
        }
        installed(test, &["setpriv"])
    }

    /// Starts a server with an empty database, and waits until it serves.
    pub fn start() -> Result<Self> {
        let programs = find_programs().context("PostgreSQL is not installed: see .ci/tools")?;
        let dir = tempfile::Builder::new().permissions(Permissions::from_mode(0o700)).tempdir()?;
        let (data, log) = (dir.path().join("data"), dir.path().join("log"));
        let user = User::choose(&programs, dir.path())?;
        if user == User::Nobody {
            chown(&dir, Some(NOBODY), Some(NOBODY))?;
        }

        let mut initdb = user.command(&programs.join("initdb"));
        initdb.args(["--no-sync", "--no-locale", "--auth=trust", "--username=postgres"]);
        // With a time zone, `initdb` does not search for one.
        output(initdb.env("TZ", "UTC").arg(&data), "")?;

        let mut command = user.command(&programs.join("postgres"));
        command.arg("-D").arg(&data).arg("-k").arg(dir.path());
        command.args(["--listen_addresses=", "--fsync=off"]);
        let postgres = Self { server: Some(program::start(command, &log)?), programs, dir };
        wait_until("PostgreSQL serves", START_TIMEOUT, || output(&mut postgres.psql(), ""))
            .with_context(|| program::log_tail(&log))?;
        Ok(postgres)
    }

    /// Opens a connection as the superuser. Drop it before the server.
    pub fn connect(&self) -> Result<Connection> {
        let (sender, printed) = mpsc::channel();
        let psql = Process::start(self.psql(), move |line| _ = sender.send(line))?;
        let mut connection = Connection { psql, printed, backend: 0 };
        connection.run("SET client_min_messages = error;")?;
        connection.backend = connection.run("SELECT pg_backend_pid();")?.parse()?;
        Ok(connection)
    }

    /// Waits until this connection waits for a lock.
    pub fn await_blocked(&self, connection: &Connection) -> Result<()> {
        let mut observer = self.connect()?;
        let backend = connection.backend;
        let query = format!("SELECT 1 FROM pg_locks WHERE pid = {backend} AND NOT granted;");
        wait_until("a connection is blocked", ANSWER_TIMEOUT, || {
            ensure!(!observer.run(&query)?.is_empty(), "it waits for no lock");
            Ok(())
        })
    }

    fn psql(&self) -> Command {
        let mut command = Command::new(self.programs.join("psql"));
        command.env_clear().arg("--host").arg(self.dir.path()).arg("--username=postgres");
        command.args(["--no-psqlrc", "--quiet", "--no-align", "--tuples-only"]);
        command
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        // A server that is killed leaves its shared memory behind.
        if let Some(server) = self.server.take() {
            _ = server.terminate();
            _ = server.await_end(ANSWER_TIMEOUT);
        }
    }
}

/// A connection to [`Postgres`]. It also takes the commands of `psql`, such as `\set`.
#[derive(Debug)]
pub struct Connection {
    psql: Process,
    printed: Receiver<Printed>,
    backend: u32,
}

impl Connection {
    /// Sends statements, and waits for their [answer](Self::answer).
    pub fn run(&mut self, sql: &str) -> Result<String> {
        self.send(sql)?;
        self.answer()
    }

    /// Sends statements without waiting. Each must end with a semicolon.
    pub fn send(&mut self, sql: &str) -> Result<()> {
        for line in sql.lines() {
            self.psql.tell(line)?;
        }
        // Rows and errors come through different pipes, so each needs the mark.
        Ok(self.psql.tell(&format!("\\echo {END_OF_ANSWER} \\warn {END_OF_ANSWER}"))?)
    }

    /// Waits for the rows of the statements that were sent, one in each line, or for their errors.
    pub fn answer(&mut self) -> Result<String> {
        let (mut rows, mut errors, mut marks) = (Vec::new(), Vec::new(), 0);
        while marks < 2 {
            match self.printed.recv_timeout(ANSWER_TIMEOUT) {
                Ok(Printed::Line(line) | Printed::Complaint(line)) if line == END_OF_ANSWER => {
                    marks += 1;
                }
                Ok(Printed::Line(line)) => rows.push(line),
                Ok(Printed::Complaint(line)) => errors.push(line),
                // The reason may still be in the other pipe.
                Ok(Printed::End) => {}
                Err(error) => bail!("no answer from psql ({error}): {}", errors.join("\n")),
            }
        }
        ensure!(errors.is_empty(), "{}", errors.join("\n"));
        Ok(rows.join("\n"))
    }
}

/// Who runs the server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum User {
    Current,
    Nobody,
    /// Root, with the id of `nobody` in a user namespace, for files in a place such as `/root`.
    /// This is the last choice, because many containers have no such namespaces.
    Mapped,
}

impl User {
    /// `dir` is a folder that this process has created.
    fn choose(programs: &Path, dir: &Path) -> Result<Self> {
        if fs::metadata(dir)?.uid() != 0 {
            return Ok(Self::Current);
        }
        let mut reach = Self::Nobody.command(Path::new("stat"));
        reach.arg(programs.join("postgres")).arg(dir);
        Ok(if output(&mut reach, "").is_ok() { Self::Nobody } else { Self::Mapped })
    }

    /// A command whose process quits when the thread that starts it ends.
    fn command(self, program: &Path) -> Command {
        let id = &NOBODY.to_string();
        let words: &[&str] = match self {
            Self::Current => &["setpriv"],
            Self::Nobody => &["setpriv", "--reuid", id, "--regid", id, "--clear-groups"],
            Self::Mapped => &["unshare", "--map-user", id, "--map-group", id, "setpriv"],
        };
        let mut command = without_settings(words[0]);
        command.args(&words[1..]).args(["--pdeathsig", "QUIT"]).arg(program).current_dir("/");
        command
    }
}

/// The folder that has the server and its client.
fn find_programs() -> Option<PathBuf> {
    let path = env::var_os("PATH").unwrap_or_default();
    let debian = fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    env::split_paths(&path)
        .chain(debian.map(|version| version.path().join("bin")))
        .filter_map(|folder| Some(folder.join("postgres").canonicalize().ok()?.parent()?.into()))
        .find(|folder: &PathBuf| folder.join("initdb").is_file() && folder.join("psql").is_file())
}
