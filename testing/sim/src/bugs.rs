//! The switches for deliberate bugs, which the mutants set and the world obeys, and a hook that
//! changes every datagram as it leaves.

use gossip::Config;
use gossip::wire::{Frame, Item, decode};

use crate::frame::encoded;

/// The deliberate bugs of a world. By default it has none.
#[derive(Clone, Default)]
pub struct Mutants {
    /// Changes every datagram as it leaves.
    pub tamper: Option<Tamper>,
    /// Drivers catch up on missed timers one by one before they read their sockets.
    pub replays_timers: bool,
    /// Drivers read the clocks before they receive, and may be paused in between.
    pub early_clock_reads: bool,
    /// Drivers rejoin without the backoff.
    pub skips_backoff: bool,
    /// Disks report writes as done before they are.
    pub early_write_acks: bool,
    /// What wiped disks keep.
    pub wiping_keeps: Kept,
    /// Every node returns each datagram that it receives to its sender.
    pub echoes_datagrams: bool,
    /// Probes to a crashed process are answered in its name.
    pub answers_for_dead: bool,
    pub pools: Option<PoolBug>,
    /// Hosts report paused processes as ended, as after a check of a reused process id or of a
    /// copied disk.
    pub reports_paused_as_exited: bool,
    /// Every exit notice frees the leases, although commands may outlive the process.
    pub notices_ignore_commands: bool,
    /// Exit notices name only the node, so that a late one is taken for one about its current
    /// process.
    pub notices_omit_process: bool,
}

/// A bug of all pools.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PoolBug {
    /// Each keeps out the members that it has removed before.
    PrivateHistory,
    /// They keep out all members that ask for it, however many those are.
    NoLimit,
}

/// What a wiped disk keeps.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Kept {
    #[default]
    Nothing,
    Id,
    /// Its storage id, and the number of starts.
    IdAndCount,
}

/// Changes a datagram, given its sender.
pub type Tamper = Box<dyn Tampering>;

/// A closure that changes datagrams, and can be cloned with its world.
pub trait Tampering: Send {
    fn apply(&mut self, from: usize, bytes: Box<[u8]>) -> Box<[u8]>;
    fn copy(&self) -> Tamper;
}

impl<F: FnMut(usize, Box<[u8]>) -> Box<[u8]> + Clone + Send + 'static> Tampering for F {
    fn apply(&mut self, from: usize, bytes: Box<[u8]>) -> Box<[u8]> {
        self(from, bytes)
    }

    fn copy(&self) -> Tamper {
        Box::new(self.clone())
    }
}

impl Clone for Tamper {
    fn clone(&self) -> Self {
        (**self).copy()
    }
}

/// Decodes each datagram, lets `change` edit it, and encodes it again with a valid checksum.
///
/// It uses the public wire module, as another implementation of the protocol would.
pub fn forge(
    config: &Config,
    mut change: impl FnMut(usize, &mut Frame, &mut Vec<Item>) + Clone + Send + 'static,
) -> Tamper {
    let config = config.clone();
    Box::new(move |from, bytes: Box<[u8]>| {
        let mut items = Vec::new();
        let Ok(mut frame) = decode(&config, &bytes, &mut items) else { return bytes };
        change(from, &mut frame, &mut items);
        encoded(&config, &frame, &items).into()
    })
}
