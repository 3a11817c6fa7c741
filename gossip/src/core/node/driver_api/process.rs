//! The start and the end of a process, and the clocks and state that the driver publishes.

use std::net::SocketAddr;
use std::time::Duration;

use crate::core::clocks::Clock;
use crate::core::lifecycle::Rejoin;
use crate::core::node::handover::Handover;
use crate::core::node::{Node, Setup};
use crate::core::state::Flushed;
use crate::core::types::exit_notice::ExitNotice;
use crate::core::types::time::Now;

/// What a process knows at its start, beyond its [`Setup`].
#[derive(Debug)]
pub(crate) struct Process<'a> {
    /// The incarnation to continue.
    pub(crate) handover: Option<Handover>,
    pub(crate) has_store: bool,
    /// The notices about this node's earlier processes.
    pub(crate) exits: &'a [ExitNotice],
    /// How many full datagrams the socket's receive buffer holds.
    pub(crate) receive_capacity: usize,
    pub(crate) cookie_secret: [u64; 2],
}

impl Node {
    /// Creates the node of a new process. `None` if the handover [does not fit](Self::take_over).
    pub(crate) fn for_process(now: Now, setup: Setup, process: Process<'_>) -> Option<Self> {
        let mut node = match process.handover {
            Some(handover) => Self::take_over(now, setup, handover)?,
            None if process.has_store => Self::with_store(now, setup, None),
            None => Self::new(now, setup),
        };
        node.set_receive_capacity(process.receive_capacity);
        node.set_cookie_secret(process.cookie_secret);
        for notice in process.exits {
            node.handle_exit(now, notice);
        }
        Some(node)
    }

    /// The state for [`take_over`](Self::take_over). `None` unless this node holds a lease: only
    /// then does a restart lose anything.
    ///
    /// **If you use the result, send nothing more from this node.** Finish the write that is under
    /// way, if any, and drop the node.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn handover(&mut self, now: Now) -> Option<Handover> {
        self.advance(now);
        Some(Handover {
            quorum: self.voting.handover()?,
            identity: self.cx.identity.clone(),
            record_version: self.record().version,
            opinions_version: self.membership.own_opinions().map(|opinions| opinions.version),
            heartbeat_seq: self.detection.schedule.seq(),
            broadcast_seq: self.broadcasts.next_number(),
            state: self.state.replicator.as_ref().map(|state| state.counters()),
        })
    }

    /// The addresses to which to send an [`ExitNotice`] about this node: those of its peers and of
    /// the voters.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn exit_recipients(&self) -> impl Iterator<Item = SocketAddr> {
        let peers = self.detection.peers();
        let voters = self.view().into_iter().flat_map(|view| view.voter_config.voters.iter());
        // A voter that is a peer is listed once, at the address at which it was heard.
        let other_voters = voters.filter_map(|(_, name)| {
            let key = name.key();
            let record = self.membership.members.record(key)?;
            let is_other = key != self.cx.key && peers.get(key).is_none();
            is_other.then_some(record.addr)
        });
        peers
            .iter()
            .map(|peer| peer.addr)
            .chain(other_voters)
            .filter(|addr| !addr.ip().is_unspecified())
    }

    /// Why this incarnation has ended and the node must rejoin, if so. `None` while leaving or
    /// stopped, when refusals are expected. [`poll_rejoin`](Self::poll_rejoin) says when to rejoin.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn must_rejoin(&self) -> Option<Rejoin> {
        self.lifecycle.must_rejoin(&self.cx.identity, self.view(), self.voting.quorum_status())
    }

    /// This node's estimate of the cluster time. The result stays usable for a while without
    /// another call.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn clock(&self) -> Clock {
        self.clocks.clock(&self.cx, &self.detection, self.view())
    }

    /// Takes a reading of the wall clock that is too imprecise for [`Now`]. It is good enough for
    /// the epoch of a takeover (K4).
    pub(crate) fn note_wall_clock(&mut self, wall: Option<Duration>, boot: Duration) {
        self.voting.note_wall_clock(wall, boot);
    }

    /// How far the latest flush has come.
    pub(crate) fn flushed(&self) -> Flushed {
        self.state.flushed
    }

    /// Overrides when the node begins to catch up, which is otherwise when it is ready.
    pub(crate) fn set_may_catch_up(&mut self, may_catch_up: Option<bool>) {
        self.state.may_catch_up = may_catch_up;
    }
}
