//! The switches for deliberate bugs, which the mutants set and the world obeys.

use crate::tamper::Tamper;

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
