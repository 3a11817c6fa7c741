//! All processes that have come from this one: how they are found, signalled, and buried.
//!
//! This process is a *child subreaper*: whoever has lost his parent becomes its child. So nobody can hide, and as long as there is
//! anybody there is a child to wait for.

use std::collections::HashMap;
use std::fs;
use std::io;
use std::process::Command;

use rustix::io::Errno;
use rustix::process::{
    Pid, Signal, WaitOptions, WaitStatus, getpid, kill_process, kill_process_group, set_child_subreaper, wait,
};

#[derive(Debug)]
pub(super) struct ProcessTree {
    /// The process that was started. All others come from it.
    first: Pid,
    /// Whether it leads a process group of its own.
    leads: bool,
    /// How the first one ended.
    end: Option<WaitStatus>,
    /// Whether the first one has been stopped since somebody asked.
    stopped: bool,
}

impl ProcessTree {
    /// Starts the first process. If it `leads`, signals of the terminal do not reach it, nor can it read from there.
    pub(super) fn start(mut command: Command, leads: bool) -> io::Result<Self> {
        set_child_subreaper(Some(getpid()))?;
        if leads {
            std::os::unix::process::CommandExt::process_group(&mut command, 0);
        }
        // It is waited for together with all others.
        let first = Pid::from_child(&command.spawn()?);
        Ok(Self { first, leads, end: None, stopped: false })
    }

    /// Buries those who have ended. False once nobody is left.
    pub(super) fn reap(&mut self) -> io::Result<bool> {
        loop {
            match wait(WaitOptions::NOHANG | WaitOptions::UNTRACED) {
                Ok(Some((pid, status))) if status.stopped() => self.stopped |= pid == self.first,
                Ok(Some((pid, status))) if pid == self.first => self.end = Some(status),
                Ok(Some(_)) | Err(Errno::INTR) => {}
                Ok(None) => return Ok(true),
                Err(Errno::CHILD) => return Ok(false),
                Err(error) => return Err(error.into()),
            }
        }
    }

    /// How the first process has ended, if it has.
    pub(super) fn end(&self) -> Option<WaitStatus> {
        self.end
    }

    /// Has the first process go on if somebody has stopped it.
    pub(super) fn wake(&mut self) {
        if std::mem::take(&mut self.stopped) {
            self.pass_on(Signal::CONT);
        }
    }

    /// Passes a signal on to the first process, and to its group if it leads one.
    pub(super) fn pass_on(&self, signal: Signal) {
        if self.end.is_none() {
            // Whoever has ended in this moment needs no signal, and who has become somebody else does not take any.
            _ = if self.leads {
                kill_process_group(self.first, signal)
            } else {
                kill_process(self.first, signal)
            };
        }
    }

    /// Asks everybody to end.
    pub(super) fn terminate_all(&self) {
        for pid in descendants() {
            _ = kill_process(pid, Signal::TERM);
            // Who is stopped does not hear it.
            _ = kill_process(pid, Signal::CONT);
        }
    }

    /// Kills everybody. Somebody may just have been born, so this has to be repeated until nobody is left.
    pub(super) fn kill_all(&self) {
        // At once, before anybody is looked for. No child escapes from a group that is being killed.
        self.pass_on(Signal::KILL);
        for pid in descendants() {
            _ = kill_process(pid, Signal::KILL);
        }
    }
}

/// All processes that have come from this one.
pub(super) fn descendants() -> Vec<Pid> {
    let mut children: HashMap<i32, Vec<i32>> = HashMap::new();
    for entry in fs::read_dir("/proc").into_iter().flatten().flatten() {
        let Some(pid) = entry.file_name().to_str().and_then(|name| name.parse().ok()) else { continue };
        // It may have ended meanwhile.
        let Some(parent) = fs::read(entry.path().join("stat")).ok().and_then(|stat| parent(&stat)) else {
            continue;
        };
        children.entry(parent).or_default().push(pid);
    }
    let mut found = children.remove(&getpid().as_raw_nonzero().get()).unwrap_or_default();
    let mut seen = 0;
    while let Some(pid) = found.get(seen) {
        found.extend(children.remove(pid).unwrap_or_default());
        seen += 1;
    }
    found.into_iter().filter_map(Pid::from_raw).collect()
}

/// The parent in a line of `/proc/PID/stat`. The name before it may hold anything.
fn parent(stat: &[u8]) -> Option<i32> {
    let name_end = stat.iter().rposition(|&byte| byte == b')')?;
    str::from_utf8(&stat[name_end + 1..]).ok()?.split_ascii_whitespace().nth(1)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_parent_is_found_behind_any_name() {
        assert_eq!(parent(b"7 (sh) S 3 7 7 0 -1"), Some(3));
        assert_eq!(parent(b"7 (a) S 1 (\xff ) R 42 7 7 0 -1"), Some(42));
        for damaged in [&b""[..], b"7 (sh)", b"7 (sh) S", b"7 (sh) S x"] {
            assert_eq!(parent(damaged), None);
        }
    }

    #[test]
    fn children_and_their_children_are_found() {
        let mut shell = Command::new("sh");
        shell.args(["-c", "sleep 60 & echo $!; wait"]).stdout(std::process::Stdio::piped());
        let mut shell = shell.spawn().expect("there is a shell");
        let mut line = String::new();
        let output = shell.stdout.take().expect("piped");
        io::BufRead::read_line(&mut io::BufReader::new(output), &mut line).expect("it says who");
        let found = descendants();
        let sleeper = line.trim().parse().ok().and_then(Pid::from_raw).expect("a process");
        assert!(found.contains(&sleeper) && found.contains(&Pid::from_child(&shell)), "{found:?}");
        kill_process(sleeper, Signal::KILL).expect("it still sleeps");
        shell.wait().expect("it ends");
    }
}
