//! Connects the replication of [state](crate::state) to the node. Until some member has state,
//! there is no replicator.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use super::Node;
use crate::core::context::outbox::Transmit;
use crate::core::context::{Context, is_same_addr};
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::membership::Membership;
use crate::core::membership::departures::Departures;
use crate::core::state::{
    Batch, CatchUp, Cluster, Flushed, Members, Replicator, Snapshot, Stats, Topology, WriteError,
    Zone, cookie,
};
use crate::core::types::identity::{Identity, InstanceId, Key};
use crate::core::types::time::Now;
use crate::wire::{DATAGRAM_MAX, Encoder, Extension, Frame, Head, Item, StateMessage};

/// In heartbeat intervals: how long a node that is catching up waits for the first heartbeat of a
/// new neighbour. With less, a few lost heartbeats would let it finish without that neighbour. With
/// more, a crashed neighbour delays it for longer.
const UNHEARD_INTERVALS: u32 = 10;

/// This node's part in the replication of key/value state.
#[derive(Debug, Clone, Default)]
pub(super) struct Replication {
    pub(super) replicator: Option<Box<Replicator>>,
    pub(super) catch_up: CatchUp,
    /// Whether the member list is complete enough to catch up, if the driver knows better than the
    /// node's readiness.
    pub(super) may_catch_up: Option<bool>,
    /// How far the latest flush has come.
    pub(super) flushed: Flushed,
    /// Whether a rejoin has cost this process its peers.
    pub(super) has_lost_peers_in_rejoin: bool,
    /// The key for cookies.
    secret: [u64; 2],
    /// How many datagrams the socket's receive buffer holds, if the driver has said.
    receive_capacity: Option<usize>,
}

impl Replication {
    fn activate(&mut self, cluster: &Surroundings<'_>) -> &mut Replicator {
        self.replicator.get_or_insert_with(|| {
            let cx = cluster.cx;
            // A clone, so that state does not change the node's other random choices.
            let mut replicator =
                Replicator::new(&cx.config, &cx.identity, cx.rng.clone().word(), cluster);
            if let Some(datagrams) = self.receive_capacity {
                replicator.set_receive_capacity(datagrams);
            }
            Box::new(replicator)
        })
    }
}

struct Surroundings<'a> {
    cx: &'a Context,
    membership: &'a Membership,
    detection: &'a Detection,
    departures: &'a Departures,
    secret: [u64; 2],
}

impl Members for Surroundings<'_> {
    fn find(&self, key: Key) -> Option<(&Identity, bool)> {
        let members = &self.membership.members;
        Some((&members.listed(key)?.record.identity, members.of(key).is_some()))
    }

    fn departed(&self, key: Key) -> Option<&Identity> {
        let announced = self.membership.members.leave_record(key).map(|record| &record.identity);
        let both = announced.into_iter().chain(self.departures.get(key));
        both.max_by_key(|identity| identity.incarnation)
    }
}

impl Topology for Surroundings<'_> {
    fn own(&self) -> Key {
        self.cx.key
    }

    fn own_zone(&self) -> BTreeMap<Key, Vec<Key>> {
        let zone = self.membership.own().metadata.zone();
        let mut keys = Vec::new();
        for (key, slot) in self.membership.members.iter() {
            let passes_on_state = slot.suspected_by == 0;
            if key == self.cx.key || (passes_on_state && slot.record.metadata.zone() == zone) {
                keys.push(key);
            }
        }
        let neighbours = self.membership.observers_of_each(&keys);
        keys.into_iter().zip(neighbours).collect()
    }

    fn neighbours_of(&self, member: Key) -> Option<Vec<Key>> {
        self.membership.members.of(member)?;
        Some(self.membership.observers_of(member))
    }
}

impl Cluster for Surroundings<'_> {
    fn zone(&self, neighbour: InstanceId) -> Zone {
        if let Some(own) = self.membership.own().metadata.zone()
            && let Some(peer) = self.detection.peers().by_instance(neighbour)
            && let Some(slot) = self.membership.members.listed(peer.key)
            && let Some(zone) = slot.record.metadata.zone()
            && peer.is_trusted()
        {
            return if zone == own { Zone::Same } else { Zone::Other };
        }
        Zone::Unknown
    }

    fn neighbours(&self) -> impl Iterator<Item = (InstanceId, Option<Duration>)> {
        let peers = self.detection.peers().iter().filter(|peer| peer.is_heard());
        peers.map(|peer| (peer.instance, peer.acks.rtt()))
    }

    fn cookie(&self, neighbour: InstanceId) -> Option<u64> {
        Some(cookie(self.secret, neighbour, self.detection.route(neighbour)?.0))
    }

    fn revision(&self) -> u64 {
        self.cx.revision()
    }

    fn is_congested(&self) -> bool {
        self.cx.budget.is_overloaded() && !self.cx.budget.is_used_to_loss()
    }
}

/// Key/value [state](crate::state).
impl Node {
    /// Applies a batch to this node's own state, and returns its
    /// [version](crate::state::MemberState::version).
    ///
    /// # Errors
    ///
    /// [`WriteError`] if the batch exceeds a limit, or the node is leaving or has stopped. The
    /// state is then unchanged.
    pub fn write_state(&mut self, now: Now, batch: &Batch) -> Result<u64, WriteError> {
        self.begin_command(now).map_err(|_| WriteError::NotRunning)?;
        let (state, cluster) = self.state_and_cluster();
        state.activate(&cluster).write(cluster.cx.now.boot, batch)
    }

    /// The state of all members, as far as this node has it. `None` while it knows of none.
    pub fn state(&self) -> Option<&Snapshot> {
        self.state.replicator.as_deref().map(Replicator::snapshot)
    }

    /// The counters of replication.
    pub fn state_stats(&self) -> Stats {
        self.state.replicator.as_deref().map(Replicator::stats).unwrap_or_default()
    }

    /// Whether this node has become [ready](Self::is_ready), and has since had a copy of each
    /// member's state, except those that exceed its limits. It is current once
    /// [`poll_transmit`](Self::poll_transmit) has returned `None`.
    pub fn is_state_caught_up(&self) -> bool {
        self.state.catch_up.rounds().is_none()
    }

    /// Sets the key for the cookies with which the node checks a neighbour's address before it
    /// sends state there. Pass random numbers from the operating system, right after
    /// [`new`](Self::new). Without this call and without encryption, a sender that forges its
    /// address can direct transfers to another host.
    pub fn set_cookie_secret(&mut self, secret: [u64; 2]) {
        self.state.secret = secret;
    }

    /// Tells the node how many full datagrams its socket's receive buffer holds. It requests at
    /// most half as many pieces of state at a time. Without this call it assumes the default of
    /// Linux, about a hundred.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn set_receive_capacity(&mut self, datagrams: usize) {
        self.state.receive_capacity = Some(datagrams);
        if let Some(replicator) = &mut self.state.replicator {
            replicator.set_receive_capacity(datagrams);
        }
    }

    /// Takes all state from the previous incarnation of the same process, so that none is lost or
    /// sent again. Call it right after [`new`](Self::new). It does nothing but drop that state if
    /// `previous` has another name or boot id. [`rejoin`](Self::rejoin) includes this.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn inherit_state(&mut self, previous: &mut Self) {
        let had_peers = previous.has_or_has_lost_peers();
        self.state = std::mem::take(&mut previous.state);
        self.state.has_lost_peers_in_rejoin = had_peers;
        // Any member may have left while this node was cut off, and it will not hear of that now.
        self.departures = std::mem::take(&mut previous.departures);
        for (_, slot) in previous.membership.members.iter_listed() {
            self.departures.insert(&slot.record.identity);
        }
        let own = &self.cx.identity;
        let state = &mut self.state;
        if let Some(replicator) = state.replicator.take() {
            state.replicator = replicator.rejoin(self.cx.now.boot, own);
        }
        if previous.is_rolled_back()
            && let Some(replicator) = &mut state.replicator
        {
            replicator.skip_lost_versions();
        }
        if previous.identity().id != own.id || previous.identity().boot != own.boot {
            state.catch_up = CatchUp::default();
            state.flushed = Flushed::default();
            state.has_lost_peers_in_rejoin = false;
        }
    }

    /// Continues the numbers of the process that has handed over this incarnation.
    pub(super) fn continue_state_after(&mut self, counters: (u64, u64)) {
        let (state, cluster) = self.state_and_cluster();
        state.activate(&cluster).continue_after(counters);
    }

    fn state_and_cluster(&mut self) -> (&mut Replication, Surroundings<'_>) {
        let Self { state, cx, membership, detection, departures, .. } = self;
        let secret = state.secret;
        (state, Surroundings { cx, membership, detection, departures, secret })
    }

    pub(super) fn tick_state(&mut self) {
        self.state.catch_up.retain(|instance| self.detection.peers().position(instance).is_some());
        let (Replication { replicator: Some(replicator), .. }, cluster) = self.state_and_cluster()
        else {
            return;
        };
        replicator.tick(cluster.cx.now.boot, &cluster);
    }

    /// Takes what a neighbour's fresh heartbeat says about state, also by saying nothing.
    pub(super) fn on_state_heartbeat(&mut self, frame: &Frame, items: &[Item]) {
        let mut summary = None;
        let mut rounds = None;
        for item in items {
            match item {
                Item::Extension(Extension::StateSummary(item)) => summary = Some(*item),
                Item::Extension(Extension::StateRounds(item)) => rounds = Some(*item),
                _ => {}
            }
        }
        let (state, cluster) = self.state_and_cluster();
        state.catch_up.on_heartbeat(
            frame.from,
            rounds,
            summary.map_or(0, |summary| summary.latest),
        );
        if summary.is_some() || state.replicator.is_some() {
            state.activate(&cluster).on_heartbeat(cluster.cx.now.boot, frame.from, summary);
        }
    }

    /// Waits for the neighbours that work in both directions, and briefly for new ones. With none
    /// of these, it waits for any.
    fn advance_catch_up(&mut self) {
        if self.is_state_caught_up() || !self.state.may_catch_up.unwrap_or(self.is_ready()) {
            return;
        }
        let (Replication { replicator, catch_up, .. }, cluster) = self.state_and_cluster();
        let Surroundings { cx, membership, detection, .. } = cluster;
        let peers = detection.peers().iter();
        let awaited = peers.clone().filter(|peer| {
            let is_new =
                cx.now.boot < peer.silence.added_at() + UNHEARD_INTERVALS * cx.config.interval;
            (peer.neighbour && is_new) || (peer.is_trusted() && peer.acks.newest().is_some())
        });
        if awaited.clone().next().is_some() || peers.clone().next().is_none() {
            catch_up.advance(
                awaited.map(|peer| peer.instance),
                membership.members.len(),
                |of, change| {
                    replicator
                        .as_ref()
                        .is_none_or(|replicator| replicator.has_all_of(of, change, &cluster))
                },
            );
        }
    }

    /// Accepts a message only from the address of a neighbour, and only for this incarnation. All
    /// replies go to that address.
    pub(super) fn on_state_message(
        &mut self,
        from: SocketAddr,
        frame: &Frame,
        message: &StateMessage,
    ) {
        let peer = self.detection.peers().by_instance(frame.from);
        if peer.is_some_and(|peer| is_same_addr(peer.addr, from)) && self.is_addressee(frame) {
            let (state, cluster) = self.state_and_cluster();
            state.activate(&cluster).on_message(
                cluster.cx.now.boot,
                frame.from,
                &message.0,
                &cluster,
            );
            self.continue_flush();
        }
    }

    /// Encodes the next message about state. The caller has sent everything else first.
    pub(super) fn write_state_message(&mut self, buf: &mut [u8; DATAGRAM_MAX]) -> Option<Transmit> {
        if self.is_stopped() {
            return None;
        }
        let transmit = self.poll_replicator(buf);
        if transmit.is_none() {
            self.advance_catch_up();
        }
        transmit
    }

    fn poll_replicator(&mut self, buf: &mut [u8; DATAGRAM_MAX]) -> Option<Transmit> {
        let (Replication { replicator: Some(replicator), .. }, cluster) = self.state_and_cluster()
        else {
            return None;
        };
        let Surroundings { cx, detection, .. } = cluster;
        loop {
            let (instance, message) = replicator.poll(cx.now.boot, &cluster)?;
            // A message for a peer that has been removed is dropped.
            if let Some((to, tag)) = detection.route(instance) {
                let mut encoder = Encoder::new(&cx.config, buf, cx.instance, tag, &Head::Delta);
                let fits = encoder
                    .push(&Item::Extension(Extension::State(StateMessage(Box::new(message)))));
                debug_assert!(fits, "the limits of the messages leave room");
                return Some(Transmit { to, len: encoder.finish() });
            }
        }
    }
}
