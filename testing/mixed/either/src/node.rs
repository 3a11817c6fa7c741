//! A node of either version, with those methods of today's that the simulator calls.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use today::Member;
use today::core::quorum::{Durable, Moment, Wanted};
use today::core::{DATAGRAM_MAX, Now, Rejoin, RejoinSetup, Setup, Transmit};
use today::lease::{Epoch, LeaseName};
use today::voters::{QuorumStatus, View, VoterHealth};
use today::{Event, Identity, NodeId, Record, Suspicion, Verdict};

use crate::SuspicionLevel;
use crate::mix::{self, Version};
use crate::previous::Old;
use crate::state::{Batch, Snapshot};

/// A node of today, or one of the release.
#[derive(Debug, Clone)]
pub enum Node {
    Today(Box<today::core::Node>),
    Released(Box<Old>),
}

/// Evaluates the first expression for a node of today, and the second for one of the release.
macro_rules! split {
    ($of:expr, $node:pat => $today:expr, $old:expr) => {
        match $of {
            Node::Today($node) => $today,
            #[allow(unused_variables, reason = "not all is asked of the release")]
            Node::Released($node) => $old,
        }
    };
}

/// Calls the method of this name, of whichever node it is.
macro_rules! either {
    ($node:expr, $method:ident $arguments:tt) => {
        split!($node, node => node.$method $arguments, node.$method $arguments)
    };
}

/// The same for a command, whose error has another type in each version.
macro_rules! command {
    ($node:expr, $method:ident $arguments:tt) => {
        split!(
            $node,
            node => node.$method $arguments.map_err(|error| error.to_string()),
            node.$method $arguments
        )
    };
}

impl Node {
    /// The boot id chooses the version, as it stays the same for as long as a process runs.
    pub fn new(now: Now, setup: Setup) -> Self {
        match mix::choose(setup.identity.boot) {
            Version::Today => Self::Today(Box::new(today::core::Node::new(now, setup))),
            Version::Released => Self::Released(Box::new(Old::new(now, &setup))),
        }
    }

    pub fn with_store(now: Now, setup: Setup, previous: Option<&Self>) -> Self {
        assert!(previous.is_none(), "a later incarnation starts with `rejoin`");
        match mix::choose(setup.identity.boot) {
            Version::Today => {
                Self::Today(Box::new(today::core::Node::with_store(now, setup, None)))
            }
            Version::Released => Self::Released(Box::new(Old::with_store(now, &setup))),
        }
    }

    pub fn poll_store(&mut self) -> Option<today::store::StoreRequest> {
        either!(self, poll_store())
    }

    pub fn handle_store(&mut self, now: Now, reply: today::store::StoreReply) {
        either!(self, handle_store(now, reply));
    }

    pub fn version(&self) -> Version {
        split!(self, _node => Version::Today, Version::Released)
    }

    pub fn handle_arrived(&mut self, now: Now, arrived: Duration, from: SocketAddr, bytes: &[u8]) {
        either!(self, handle_arrived(now, arrived, from, bytes));
    }

    pub fn handle_port_unreachable(&mut self, now: Now, to: SocketAddr, sent: Duration) {
        either!(self, handle_port_unreachable(now, to, sent));
    }

    pub fn handle_timeout(&mut self, now: Now) {
        either!(self, handle_timeout(now));
    }

    pub fn handle_written(&mut self, now: Now, good: bool) {
        either!(self, handle_written(now, good));
    }

    pub fn retry_write(&mut self, now: Now) -> bool {
        either!(self, retry_write(now))
    }

    /// The release's reports are not checked.
    pub fn voter_health(&self) -> Option<VoterHealth> {
        split!(self, node => node.voter_health(), None)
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

    pub fn is_well(&self) -> bool {
        either!(self, is_well())
    }

    pub fn view(&self) -> Option<&View> {
        self.quorum().view().map(Arc::as_ref)
    }

    /// The release makes no promise about its view.
    pub fn has_current_view(&self, now: Duration) -> bool {
        split!(self, node => node.has_current_view(now), false)
    }

    pub fn must_rejoin(&self) -> Option<Rejoin> {
        either!(self, must_rejoin())
    }

    pub fn poll_rejoin(&mut self, now: Duration) -> Option<Rejoin> {
        either!(self, poll_rejoin(now))
    }

    pub fn rejoin_due(&self) -> Option<Duration> {
        either!(self, rejoin_due())
    }

    pub fn is_rolled_back(&self) -> bool {
        either!(self, is_rolled_back())
    }

    /// The next incarnation runs the version of its process.
    pub fn rejoin(&mut self, now: Now, setup: RejoinSetup) {
        either!(self, rejoin(now, setup));
    }

    pub fn poll_seed_refresh(&mut self) -> bool {
        either!(self, poll_seed_refresh())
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
        let members: Vec<Member> = split!(self, node => node.members().collect(), node.members());
        members.into_iter()
    }

    pub fn member(&self, id: &NodeId) -> Option<Member> {
        either!(self, member(id))
    }

    pub fn suspicion(&self, id: &NodeId, now: Duration) -> Vec<Suspicion> {
        either!(self, suspicion(id, now))
    }

    pub fn suspicion_level(&self, id: &NodeId, now: Duration) -> Option<SuspicionLevel> {
        split!(
            self,
            node => node.suspicion_level(id, now).map(|level| SuspicionLevel {
                value: level.value,
                incarnation: level.incarnation,
            }),
            node.suspicion_level(id, now)
        )
    }

    pub fn is_overloaded(&self) -> bool {
        either!(self, is_overloaded())
    }

    pub fn verdict(&self, id: &NodeId) -> Verdict {
        either!(self, verdict(id))
    }

    pub fn counters(&self) -> Counters {
        Counters {
            rejected: split!(self, node => node.counters().rejected_all(), node.rejected_all()),
            pauses: split!(self, node => node.counters().pauses, node.pauses()),
        }
    }

    /// The release's cluster time cannot be converted to today's type.
    pub fn clock(&self) -> today::core::Clock {
        split!(self, node => node.clock(), today::core::Clock::UNKNOWN)
    }

    pub fn member_clocks(&self, now: Now) -> Vec<today::clock::MemberClock> {
        split!(self, node => node.member_clocks(now), Vec::new())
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

    pub fn raise_cluster_version(&mut self, now: Now) -> Result<(), String> {
        command!(self, raise_cluster_version(now))
    }

    pub fn forget(&mut self, now: Now, id: &NodeId) -> Result<(), String> {
        command!(self, forget(now, id))
    }

    pub fn exit_recipients(&self) -> impl Iterator<Item = SocketAddr> {
        let recipients: Vec<_> = split!(self, node => node.exit_recipients().collect(), node.exit_recipients().collect());
        recipients.into_iter()
    }

    pub fn handle_exit(&mut self, now: Now, notice: &today::wire::ExitNotice) {
        either!(self, handle_exit(now, notice));
    }

    pub fn write_state(&mut self, now: Now, batch: &Batch) -> Result<u64, String> {
        split!(
            self,
            node => node.write_state(now, &batch.into()).map_err(|error| error.to_string()),
            node.write_state(now, batch)
        )
    }

    pub fn flush_state(&mut self, now: Now) -> u64 {
        either!(self, flush_state(now))
    }

    pub fn state(&self) -> Option<&Snapshot> {
        split!(self, node => Some(node.state()?), node.state())
    }

    /// Whether the node has caught up with the cluster.
    pub fn is_ready(&self) -> bool {
        either!(self, is_ready())
    }

    pub fn introduce_all(&mut self, now: Now, roster: &Roster) {
        either!(self, introduce(now, roster.0.iter().cloned()));
    }
}

/// What the simulator asks of a node's counters.
#[derive(Debug, Clone, Copy)]
pub struct Counters {
    rejected: u64,
    pub pauses: u64,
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
        split!(self.0, node => node.quorum().view(), node.view())
    }

    pub fn leases(self) -> impl Iterator<Item = (&'a LeaseName, Wanted)> {
        let leases: Vec<_> = split!(
            self.0,
            node => node.quorum().leases().collect(),
            node.leases().iter().map(|(lease, wanted)| (lease, *wanted)).collect()
        );
        leases.into_iter()
    }

    pub fn holds(self, lease: &LeaseName) -> Option<Epoch> {
        split!(self.0, node => node.quorum().holds(lease), node.holds(lease))
    }

    /// The release is not asked.
    pub fn relies_on_vouchers(self) -> bool {
        split!(self.0, node => node.quorum().relies_on_vouchers(), false)
    }

    pub fn lease_until(self) -> Moment {
        split!(self.0, node => node.quorum().lease_until(), node.lease_until())
    }

    pub fn quorum_status(self) -> QuorumStatus {
        split!(self.0, node => node.quorum().quorum_status(), node.quorum_status())
    }
}
