//! A node of either kind, with those methods of today's that the simulator calls.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use today::core::quorum::{Durable, Moment, Wanted};
use today::core::{Member, Over, Setup, Transmit, Why};
use today::wire::Minor;
use today::{
    BootId, DATAGRAM_MAX, Epoch, Event, Identity, LeaseName, NodeId, Now, Record, Standing, Suspicion,
    Verdict, View,
};

use crate::old::Old;

/// A node of today, or one of the release.
#[derive(Debug, Clone)]
pub enum Node {
    Today(Box<today::core::Node>),
    Old(Box<Old>),
}

/// Calls the method of this name, of whichever node it is.
macro_rules! either {
    ($node:expr, $method:ident $arguments:tt) => {
        match $node {
            Node::Today(node) => node.$method $arguments,
            Node::Old(node) => node.$method $arguments,
        }
    };
}

/// The same for a command, whose errors have two types.
macro_rules! command {
    ($node:expr, $method:ident $arguments:tt) => {
        match $node {
            Node::Today(node) => node.$method $arguments.map_err(|error| error.to_string()),
            Node::Old(node) => node.$method $arguments,
        }
    };
}

impl Node {
    /// Half of all processes run the release. The boot id decides, as it stays the same for the whole life of a process. Its last
    /// bytes say what a node of today reads. The release does not start from a disk that follows views of a higher level.
    pub fn new(now: Now, mut setup: Setup) -> Self {
        let mut random = [0; 11];
        random.copy_from_slice(&setup.identity.boot.0[..11]);
        if random[0] % 2 == 0 || !Old::reads(&setup.durable) {
            setup.identity.boot = Minor::announce(random);
            return Self::Today(Box::new(today::core::Node::new(now, setup)));
        }
        let mut unmarked = [0; 16];
        unmarked[..11].copy_from_slice(&random);
        setup.identity.boot = BootId(unmarked);
        Self::Old(Box::new(Old::new(now, &setup)))
    }

    pub fn handle_arrived(&mut self, now: Now, arrived: Duration, from: SocketAddr, bytes: &[u8]) {
        either!(self, handle_arrived(now, arrived, from, bytes));
    }

    pub fn handle_timeout(&mut self, now: Now) {
        either!(self, handle_timeout(now));
    }

    pub fn handle_written(&mut self, now: Now, good: bool) {
        either!(self, handle_written(now, good));
    }

    pub fn poll_write(&mut self) -> Option<&Durable> {
        either!(self, poll_write())
    }

    pub fn poll_transmit(&mut self, buf: &mut [u8; DATAGRAM_MAX]) -> Option<Transmit> {
        either!(self, poll_transmit(buf))
    }

    pub fn poll_event(&mut self) -> Option<Event> {
        either!(self, poll_event())
    }

    pub fn poll_timeout(&self) -> Option<Duration> {
        either!(self, poll_timeout())
    }

    pub fn heartbeats_can_wait(&self, now: Duration) -> bool {
        either!(self, heartbeats_can_wait(now))
    }

    pub fn can_wait(&self, now: Duration) -> bool {
        either!(self, can_wait(now))
    }

    pub fn is_stopped(&self) -> bool {
        either!(self, is_stopped())
    }

    /// The release never waits before its next life, as today's does not after one that was well.
    pub fn is_well(&self) -> bool {
        match self {
            Self::Today(node) => node.is_well(),
            Self::Old(_) => true,
        }
    }

    /// The release does not say why a life is over.
    pub fn over(&self) -> Option<Over> {
        match self {
            Self::Today(node) => node.over(),
            Self::Old(node) => node.over().map(|highest| Over { highest, why: Why::TooLow }),
        }
    }

    /// The release looks names up only while no seed answers.
    pub fn takes_seeds(&mut self) -> bool {
        match self {
            Self::Today(node) => node.takes_seeds(),
            Self::Old(_) => false,
        }
    }

    pub fn revision(&self) -> u64 {
        either!(self, revision())
    }

    pub fn identity(&self) -> &Identity {
        either!(self, identity())
    }

    pub fn record(&self) -> &Arc<Record> {
        either!(self, record())
    }

    pub fn members(&self) -> impl Iterator<Item = Member> {
        let members: Vec<Member> = match self {
            Self::Today(node) => node.members().collect(),
            Self::Old(node) => node.members(),
        };
        members.into_iter()
    }

    pub fn member(&self, id: &NodeId) -> Option<Member> {
        either!(self, member(id))
    }

    pub fn suspicion(&self, id: &NodeId, now: Duration) -> Vec<Suspicion> {
        either!(self, suspicion(id, now))
    }

    pub fn verdict(&self, id: &NodeId) -> Verdict {
        either!(self, verdict(id))
    }

    pub fn counters(&self) -> Counters {
        let rejected = match self {
            Self::Today(node) => node.counters().rejected_all(),
            Self::Old(node) => node.rejected_all(),
        };
        Counters { rejected }
    }

    /// The release knows nothing of others' clocks.
    pub fn clock(&self) -> today::core::Clock {
        match self {
            Self::Today(node) => node.clock(),
            Self::Old(_) => today::core::Clock::UNKNOWN,
        }
    }

    pub fn member_clocks(&self, now: Now) -> Vec<today::MemberClock> {
        match self {
            Self::Today(node) => node.member_clocks(now),
            Self::Old(_) => Vec::new(),
        }
    }

    pub fn quorum(&self) -> Quorum<'_> {
        Quorum(self)
    }

    pub fn set_addr(&mut self, now: Now, addr: SocketAddr) -> Result<(), String> {
        command!(self, set_addr(now, addr))
    }

    pub fn set_seeds(&mut self, now: Now, seeds: Vec<SocketAddr>) {
        either!(self, set_seeds(now, seeds));
    }

    pub fn set_metadata(&mut self, now: Now, key: &str, value: &str) -> Result<bool, String> {
        command!(self, set_metadata(now, key, value))
    }

    pub fn announce_pause(&mut self, now: Now, max: Duration) -> Result<(), String> {
        command!(self, announce_pause(now, max))
    }

    pub fn leave(&mut self, now: Now) -> Result<(), String> {
        command!(self, leave(now))
    }

    pub fn acquire(&mut self, now: Now, lease: &LeaseName) -> Result<bool, String> {
        command!(self, acquire(now, lease))
    }

    pub fn release(&mut self, now: Now, lease: &LeaseName) -> Result<bool, String> {
        command!(self, release(now, lease))
    }

    pub fn change_voters(&mut self, now: Now, names: &[NodeId]) -> Result<(), String> {
        command!(self, change_voters(now, names))
    }

    /// The release has no such command.
    pub fn raise_level(&mut self, now: Now) -> Result<(), String> {
        match self {
            Self::Today(node) => node.raise_level(now).map_err(|error| error.to_string()),
            Self::Old(_) => Err("unknown command".into()),
        }
    }

    pub fn introduce_all(&mut self, now: Now, roster: &Roster) {
        either!(self, introduce(now, roster.0.iter().cloned()));
    }
}

/// What the simulator asks of a node's counters.
#[derive(Debug, Clone, Copy)]
pub struct Counters {
    rejected: u64,
}

impl Counters {
    pub fn rejected_all(&self) -> u64 {
        self.rejected
    }
}

/// The records of all members, for large clusters that begin acquainted.
#[derive(Debug, Clone)]
pub struct Roster(Vec<Arc<Record>>);

impl Roster {
    pub fn new(records: impl IntoIterator<Item = Arc<Record>>) -> Self {
        Self(records.into_iter().collect())
    }
}

/// What the simulator asks of a node's share in the quorum.
#[derive(Debug, Clone, Copy)]
pub struct Quorum<'a>(&'a Node);

impl<'a> Quorum<'a> {
    pub fn view(self) -> Option<&'a Arc<View>> {
        match self.0 {
            Node::Today(node) => node.quorum().view(),
            Node::Old(node) => node.view(),
        }
    }

    pub fn leases(self) -> impl Iterator<Item = (&'a LeaseName, Wanted)> {
        let leases: Vec<_> = match self.0 {
            Node::Today(node) => node.quorum().leases().collect(),
            Node::Old(node) => node.leases().iter().map(|(lease, wanted)| (lease, *wanted)).collect(),
        };
        leases.into_iter()
    }

    pub fn holds(self, lease: &LeaseName) -> Option<Epoch> {
        match self.0 {
            Node::Today(node) => node.quorum().holds(lease),
            Node::Old(node) => node.holds(lease),
        }
    }

    pub fn lease_until(self) -> Moment {
        match self.0 {
            Node::Today(node) => node.quorum().lease_until(),
            Node::Old(node) => node.lease_until(),
        }
    }

    pub fn standing(self) -> Standing {
        match self.0 {
            Node::Today(node) => node.quorum().standing(),
            Node::Old(node) => node.standing(),
        }
    }
}
