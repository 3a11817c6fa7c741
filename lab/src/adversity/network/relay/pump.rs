//! Carries frames between descriptors, in a thread of its own.

use std::fmt;
use std::io::PipeReader;
use std::os::fd::OwnedFd;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use anyhow::Context;
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::io::Errno;

use super::switch::Switch;
use super::{ETHERNET_HEADER, Links, MTU, Mac};

/// How many frames of one node are read before the others get their turn.
const TURN: usize = 64;
/// The nice value of the relay's thread. A real network would not wait for the nodes' processes. If
/// this priority is not permitted, the relay runs at the normal one.
const NICE: i32 = -10;

/// Frames that were lost for other reasons than a fault.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(super) struct Lost {
    no_room: u64,
    refused: u64,
}

impl fmt::Display for Lost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { no_room, refused } = self;
        write!(
            f,
            "lost without a fault {no_room} frames for want of room and {refused} that an \
             interface refused"
        )
    }
}

/// Carries frames until the other end of `stopped` is closed. `nodes` holds the descriptors in the
/// order of the nodes.
pub(super) fn run(
    nodes: &[OwnedFd],
    stopped: &PipeReader,
    wanted: &Wanted,
    seed: u64,
) -> anyhow::Result<Lost> {
    // On Linux, this only affects the current thread.
    _ = rustix::process::setpriority_process(None, NICE);
    let mut pump = Pump::new(nodes, wanted, seed);
    let mut polled: Vec<PollFd<'_>> =
        nodes.iter().map(|node| PollFd::new(node, PollFlags::IN)).collect();
    polled.push(PollFd::new(stopped, PollFlags::IN));
    let ready = |fd: &PollFd<'_>| !fd.revents().is_empty();
    loop {
        pump.refresh();
        pump.deliver();
        match poll(&mut polled, pump.left().as_ref()) {
            Ok(_) | Err(Errno::INTR) => {}
            Err(error) => return Err(error).context("cannot wait for frames"),
        }
        if polled.last().is_some_and(ready) {
            return Ok(pump.lost());
        }
        pump.refresh();
        for (node, _) in polled.iter().take(nodes.len()).enumerate().filter(|(_, fd)| ready(fd)) {
            pump.receive(node).with_context(|| format!("cannot read what n{} sends", node + 1))?;
        }
    }
}

/// Connects the descriptors with the switch.
struct Pump<'a> {
    nodes: &'a [OwnedFd],
    wanted: &'a Wanted,
    version: u64,
    switch: Switch,
    buffer: Box<[u8]>,
    refused: u64,
}

impl<'a> Pump<'a> {
    fn new(nodes: &'a [OwnedFd], wanted: &'a Wanted, seed: u64) -> Self {
        let (version, links) = wanted.now();
        let buffer = vec![0; MTU + ETHERNET_HEADER].into();
        Self { nodes, wanted, version, switch: Switch::new(links, seed), buffer, refused: 0 }
    }

    fn refresh(&mut self) {
        if let Some((version, links)) = self.wanted.newer_than(self.version) {
            self.version = version;
            self.switch.set(links);
        }
    }

    /// Writes the frames that are due by now.
    fn deliver(&mut self) {
        let now = Instant::now();
        while let Some((to, frame)) = self.switch.poll(now) {
            self.refused += u64::from(!send(self.nodes, to, &frame));
        }
    }

    /// The time until the next frame is due, if any is on its way.
    fn left(&self) -> Option<Timespec> {
        let left = self.switch.due()?.saturating_duration_since(Instant::now());
        // A time too long for the system is as good as none.
        Timespec::try_from(left).ok()
    }

    /// Reads the frames that a node has sent, up to the limit of its turn.
    fn receive(&mut self, node: usize) -> Result<(), Errno> {
        for _ in 0..TURN {
            let length = match rustix::io::read(&self.nodes[node], &mut self.buffer[..]) {
                Ok(length) => length,
                Err(Errno::INTR) => continue,
                Err(Errno::AGAIN) => break,
                Err(error) => return Err(error),
            };
            let frame = &self.buffer[..length];
            // Drop broadcast frames, such as searches for routers: there are no routers.
            let Some(to) = Mac::destination(frame).filter(|to| *to < self.nodes.len()) else {
                continue;
            };
            if !self.switch.take(Instant::now(), (node, to), frame) {
                self.refused += u64::from(!send(self.nodes, to, frame));
            }
        }
        Ok(())
    }

    fn lost(&self) -> Lost {
        Lost { no_room: self.switch.no_room(), refused: self.refused }
    }
}

/// Writes a frame to a node's interface. Returns whether the interface has accepted it.
fn send(nodes: &[OwnedFd], to: usize, frame: &[u8]) -> bool {
    loop {
        match rustix::io::write(&nodes[to], frame) {
            Err(Errno::INTR) => {}
            written => return written.is_ok(),
        }
    }
}

/// The wanted state of all links, which the scenario sets and the thread that carries frames reads.
#[derive(Debug)]
pub(super) struct Wanted {
    /// The links with a version number, which shows whether they have changed.
    links: Mutex<(u64, Links)>,
}

impl Wanted {
    pub(super) fn new(links: Links) -> Self {
        Self { links: Mutex::new((0, links)) }
    }

    pub(super) fn set(&self, links: Links) {
        let mut guard = self.lock();
        *guard = (guard.0 + 1, links);
    }

    pub(super) fn now(&self) -> (u64, Links) {
        self.lock().clone()
    }

    /// The links, if their version differs from this one.
    pub(super) fn newer_than(&self, version: u64) -> Option<(u64, Links)> {
        let guard = self.lock();
        (guard.0 != version).then(|| guard.clone())
    }

    fn lock(&self) -> MutexGuard<'_, (u64, Links)> {
        // The value is always replaced as a whole, so a panic cannot leave it half changed.
        self.links.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests;
