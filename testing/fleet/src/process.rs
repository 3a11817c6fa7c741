//! A process and its pipes.

use std::io::{self, BufRead as _, BufReader, Read, Write as _};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Context as _;

/// What a process printed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Printed {
    /// A line on standard output.
    Line(String),
    /// A line on standard error.
    Complaint(String),
    /// The end of standard output.
    End,
}

/// A longer line is split into several.
const LINE_MAX: u64 = 1 << 20;
/// A longer command might be written in part. This is the least that POSIX allows `PIPE_BUF` to be.
const COMMAND_MAX: usize = 512;

/// A running process. Dropping it kills it.
#[derive(Debug)]
pub struct Process {
    child: Child,
    input: Option<ChildStdin>,
}

impl Process {
    /// Starts a process, and passes its output to `hear` from reader threads, in order within each
    /// pipe.
    ///
    /// A process that [dies with its parent](crate::die_with_parent) ends with the *thread* that
    /// called this.
    ///
    /// # Errors
    ///
    /// The program cannot be started.
    pub fn start(
        mut command: Command,
        hear: impl Fn(Printed) + Clone + Send + 'static,
    ) -> anyhow::Result<Self> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut process = Self::spawn(command)?;
        process.input = process.child.stdin.take();
        #[cfg(unix)]
        if let Some(input) = &process.input {
            // A paused process does not read its input, which must not block the writer.
            rustix::io::ioctl_fionbio(input, true)
                .context("cannot prepare the pipe to a process")?;
        }
        if let Some(output) = process.child.stdout.take() {
            let hear = hear.clone();
            thread::spawn(move || {
                listen(output, |line| hear(Printed::Line(line)));
                hear(Printed::End);
            });
        }
        if let Some(errors) = process.child.stderr.take() {
            thread::spawn(move || listen(errors, |line| hear(Printed::Complaint(line))));
        }
        Ok(process)
    }

    /// Starts a process whose standard input and output are null. Standard error is left as it is.
    ///
    /// # Errors
    ///
    /// The program cannot be started.
    pub fn start_apart(mut command: Command) -> anyhow::Result<Self> {
        command.stdin(Stdio::null()).stdout(Stdio::null());
        Self::spawn(command)
    }

    fn spawn(mut command: Command) -> anyhow::Result<Self> {
        command.env(crate::parent::PARENT_VARIABLE, std::process::id().to_string());
        // In a process group of its own, a process does not receive Ctrl-C from the terminal. This
        // program does, and ends the others itself.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let child = command.spawn();
        let child = child
            .with_context(|| format!("cannot start {}", command.get_program().to_string_lossy()))?;
        Ok(Self { child, input: None })
    }

    /// The id of the process. It stays valid as long as this value.
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Writes a line to the process's standard input. A paused process reads it once it is resumed.
    ///
    /// # Errors
    ///
    /// The process has ended, or does not read, or the line is longer than 511 bytes.
    pub fn tell(&mut self, line: &str) -> io::Result<()> {
        let line = format!("{line}\n");
        if line.len() > COMMAND_MAX {
            let why =
                format!("a command has at most {} bytes, not {}", COMMAND_MAX - 1, line.len() - 1);
            return Err(io::Error::new(io::ErrorKind::InvalidInput, why));
        }
        self.input.as_mut().ok_or(io::ErrorKind::BrokenPipe)?.write_all(line.as_bytes())
    }

    /// Sends SIGSTOP.
    ///
    /// # Errors
    ///
    /// This system cannot pause processes.
    pub fn pause(&self) -> anyhow::Result<()> {
        cfg_select! {
            unix => self.signal(rustix::process::Signal::STOP),
            _ => anyhow::bail!("only Unix can pause a process"),
        }
    }

    /// Sends SIGCONT.
    ///
    /// # Errors
    ///
    /// This system cannot pause processes.
    pub fn resume(&self) -> anyhow::Result<()> {
        cfg_select! {
            unix => self.signal(rustix::process::Signal::CONT),
            _ => anyhow::bail!("only Unix can pause a process"),
        }
    }

    /// Sends SIGTERM.
    ///
    /// # Errors
    ///
    /// The signal cannot be sent, or this system has no such signal.
    pub fn terminate(&self) -> anyhow::Result<()> {
        cfg_select! {
            unix => self.signal(rustix::process::Signal::TERM),
            _ => anyhow::bail!("only Unix has SIGTERM"),
        }
    }

    /// Whether the process has exited. Its id stays valid.
    ///
    /// # Errors
    ///
    /// Waiting for the process fails.
    #[cfg(unix)]
    pub fn has_ended(&self) -> anyhow::Result<bool> {
        use rustix::process::{Pid, WaitId, WaitIdOptions, waitid};
        let options = WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
        let status = waitid(WaitId::Pid(Pid::from_child(&self.child)), options);
        Ok(status.context("cannot wait for a process")?.is_some())
    }

    #[cfg(unix)]
    fn signal(&self, signal: rustix::process::Signal) -> anyhow::Result<()> {
        use rustix::process::{Pid, kill_process};
        // The process id stays valid until the child has been waited for, which consumes this
        // value.
        let pid =
            i32::try_from(self.id()).ok().and_then(Pid::from_raw).context("no such process")?;
        kill_process(pid, signal).context("cannot signal a process")
    }

    /// Sends SIGKILL, which also ends a paused process, and waits until it has ended.
    ///
    /// # Errors
    ///
    /// Killing or waiting for the process fails.
    pub fn kill(mut self) -> anyhow::Result<()> {
        self.child.kill().context("cannot kill a process")?;
        self.child.wait().context("cannot wait for a process")?;
        Ok(())
    }

    /// Waits until the process exits by itself, and kills it after this timeout.
    ///
    /// # Errors
    ///
    /// Killing or waiting for the process fails.
    pub fn await_end(mut self, longest: Duration) -> anyhow::Result<()> {
        let until = Instant::now() + longest;
        while Instant::now() < until {
            if self.child.try_wait().context("cannot wait for a process")?.is_some() {
                return Ok(());
            }
            thread::sleep(Duration::from_millis(10));
        }
        self.kill()
    }

    /// Sends SIGKILL, and leaves the waiting to `drop`.
    pub(crate) fn doom(&mut self) {
        // This fails only if the process has already ended.
        _ = self.child.kill();
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.doom();
        _ = self.child.wait();
    }
}

/// Passes on the lines of a pipe until it is closed.
fn listen(pipe: impl Read, hear: impl Fn(String)) {
    let mut pipe = BufReader::new(pipe);
    let mut line = Vec::new();
    while matches!(pipe.by_ref().take(LINE_MAX).read_until(b'\n', &mut line), Ok(1..)) {
        hear(String::from_utf8_lossy(&line).trim_end_matches(['\r', '\n']).to_owned());
        line.clear();
    }
}
