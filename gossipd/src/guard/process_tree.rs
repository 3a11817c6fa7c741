//! The descendants of this process: how they are found, signalled and reaped.
//!
//! A guard is a child subreaper: a descendant whose parent has ended becomes its child. The kernel
//! lists a process's own children even where `/proc` hides them (`hidepid`). So repeated rounds of
//! SIGKILL reach every descendant, one generation per round at worst.

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::os::fd::{AsRawFd as _, RawFd};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use rustix::io::Errno;
use rustix::process::{Pid, Signal, WaitOptions, WaitStatus, getpid, kill_process, wait};

use super::pipe::{self, Sender};

/// The time between two rounds of SIGKILL.
pub(super) const KILL_INTERVAL: Duration = Duration::from_millis(5);

#[derive(Debug)]
pub(super) struct ProcessTree {
    /// The child that this process has started.
    root: Pid,
    /// How it has ended.
    status: Option<WaitStatus>,
    /// Whether it has stopped, or else continued, since that was last asked.
    stop_change: Option<bool>,
}

impl ProcessTree {
    pub(super) fn start(command: &mut Command) -> io::Result<Self> {
        // It is waited for together with all other children.
        Ok(Self { root: Pid::from_child(&command.spawn()?), status: None, stop_change: None })
    }

    /// Starts a guard that inherits the reading end of a pipe.
    pub(super) fn start_guard(
        command: impl FnOnce(RawFd) -> Command,
    ) -> io::Result<(Self, Sender)> {
        let (sender, reader) = pipe::open()?;
        Ok((Self::start(&mut command(reader.as_raw_fd()))?, sender))
    }

    /// Reaps the children that have ended. False once there is no child left.
    pub(super) fn reap(&mut self) -> io::Result<bool> {
        loop {
            match wait(WaitOptions::NOHANG | WaitOptions::UNTRACED | WaitOptions::CONTINUED) {
                Ok(Some((pid, status))) if Some(pid) == self.root() => {
                    self.stop_change = Some(status.stopped());
                    self.status = (status.exited() || status.signaled()).then_some(status);
                }
                Ok(Some(_)) | Err(Errno::INTR) => {}
                Ok(None) => return Ok(true),
                Err(Errno::CHILD) => return Ok(false),
                Err(error) => return Err(error.into()),
            }
        }
    }

    /// The root, until it has been reaped.
    pub(super) fn root(&self) -> Option<Pid> {
        self.status.is_none().then_some(self.root)
    }

    /// How the root has ended, if it has.
    pub(super) fn status(&self) -> Option<WaitStatus> {
        self.status
    }

    /// True if the root has stopped since the last call, and false if it has continued or ended.
    pub(super) fn take_stop_change(&mut self) -> Option<bool> {
        self.stop_change.take()
    }

    /// Continues the root if it was stopped.
    pub(super) fn wake(&mut self) {
        if self.take_stop_change() == Some(true) {
            _ = kill_process(self.root, Signal::CONT);
        }
    }

    /// Sends SIGKILL to all descendants. Some may be new or hidden, so repeat this until none is
    /// left.
    pub(super) fn kill_all(&self) {
        // The root does not have to wait for the search.
        for pid in self.root().into_iter().chain(std::iter::once_with(descendants).flatten()) {
            // It may have ended, or belong to another user.
            _ = kill_process(pid, Signal::KILL);
        }
    }
}

/// Sends SIGTERM to all descendants that can be seen.
pub(super) fn terminate_all() {
    for pid in descendants() {
        _ = kill_process(pid, Signal::TERM);
        // A stopped process does not handle it.
        _ = kill_process(pid, Signal::CONT);
    }
}

/// The exit status that shells report for a process that has ended in this way.
pub(super) fn exit_status(status: WaitStatus) -> u8 {
    let status = status.terminating_signal().map(|signal| 128 + signal).or(status.exit_status());
    status.and_then(|status| u8::try_from(status).ok()).unwrap_or(1)
}

/// The process group of a process. It is 0 if the group's leader is outside this PID namespace.
pub(super) fn group_of(pid: Pid) -> Option<i32> {
    let pid = nix::unistd::Pid::from_raw(pid.as_raw_nonzero().get());
    nix::unistd::getpgid(Some(pid)).ok().map(nix::unistd::Pid::as_raw)
}

/// Says why `/proc` could not lead to all descendants, if that is so.
pub(super) fn check_proc() -> Result<(), &'static str> {
    if !fs::read_link("/proc/self")
        .is_ok_and(|own| own == Path::new(&std::process::id().to_string()))
    {
        return Err("/proc is missing or belongs to another PID namespace, so the processes of \
                    the command could not be found: mount it (unshare --mount-proc)");
    }
    if !lists_children()
        && hides_processes(&fs::read_to_string("/proc/self/mounts").unwrap_or_default())
    {
        return Err("/proc hides processes, and this kernel does not list children \
                    (CONFIG_PROC_CHILDREN), so a daemon of the command could outlive the lease: \
                    mount /proc without hidepid (systemd: ProtectProc=default)");
    }
    Ok(())
}

fn lists_children() -> bool {
    Path::new(&format!("/proc/self/task/{}/children", std::process::id())).exists()
}

fn hides_processes(mounts: &str) -> bool {
    // The last mount covers the earlier ones. The option is shown only if it hides something.
    let proc = mounts.lines().rfind(|mount| mount.split(' ').nth(1) == Some("/proc"));
    proc.is_some_and(|mount| mount.contains("hidepid="))
}

/// The descendants of this process, parents first, except those below a hidden one.
pub(super) fn descendants() -> Vec<Pid> {
    let own = getpid();
    if lists_children() { walk(own, listed_children) } else { walk(own, scanned_children()) }
}

fn walk(ancestor: Pid, children: impl Fn(i32) -> Vec<i32>) -> Vec<Pid> {
    let mut found = children(ancestor.as_raw_nonzero().get());
    let mut seen: BTreeSet<_> = found.iter().copied().collect();
    let mut next = 0;
    while let Some(&pid) = found.get(next) {
        found.extend(children(pid).into_iter().filter(|&child| seen.insert(child)));
        next += 1;
    }
    found.into_iter().filter_map(Pid::from_raw).collect()
}

/// The children of all threads of a process. It may end at any moment. If one of its threads ends
/// meanwhile, the kernel can skip another, whose children are then left to the next round.
fn listed_children(pid: i32) -> Vec<i32> {
    let threads = fs::read_dir(format!("/proc/{pid}/task")).into_iter().flatten().flatten();
    let lists: Vec<_> = threads
        .filter_map(|thread| fs::read_to_string(thread.path().join("children")).ok())
        .collect();
    lists
        .iter()
        .flat_map(|list| list.split_ascii_whitespace())
        .filter_map(|pid| pid.parse().ok())
        .collect()
}

/// The same for kernels that do not list children, from the parents of all processes.
fn scanned_children() -> impl Fn(i32) -> Vec<i32> {
    let read = |entry: fs::DirEntry| {
        let pid = entry.file_name().to_str()?.parse().ok()?;
        Some((parent(&fs::read(entry.path().join("stat")).ok()?)?, pid))
    };
    let pairs: BTreeSet<(i32, i32)> =
        fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(read).collect();
    move |parent| pairs.range((parent, 0)..=(parent, i32::MAX)).map(|&(_, child)| child).collect()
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
    fn the_last_mount_says_whether_processes_are_hidden() {
        let (open, hiding) =
            ("proc /proc proc rw 0 0\n", "proc /proc proc rw,hidepid=invisible 0 0\n");
        assert!(hides_processes(&[open, hiding].concat()));
        assert!(!hides_processes(&[hiding, open, "proc /mnt proc rw,hidepid=2 0 0\n"].concat()));
    }

    /// The search begins at a shell, because the threads of this process end with their tests.
    #[test]
    fn children_and_their_children_are_found_with_and_without_the_kernels_list() {
        let mut shell = Command::new("sh");
        shell.args(["-c", "sh -c 'sleep 60 & echo $$ $!; wait' & wait"]);
        let mut shell = shell.stdout(std::process::Stdio::piped()).spawn().expect("a shell");
        let mut line = String::new();
        let output = shell.stdout.take().expect("piped");
        io::BufRead::read_line(&mut io::BufReader::new(output), &mut line)
            .expect("it prints the ids");
        let pid = |text: &str| text.parse().ok().and_then(Pid::from_raw).expect("a process");
        let (child, sleeper) = line.trim().split_once(' ').expect("two ids");
        let (ancestor, expected) = (Pid::from_child(&shell), [pid(child), pid(sleeper)]);
        assert_eq!(walk(ancestor, scanned_children()), expected);
        if lists_children() {
            assert_eq!(walk(ancestor, listed_children), expected);
        }
        kill_process(pid(sleeper), Signal::KILL).expect("it still sleeps");
        shell.wait().expect("it ends");
    }
}
