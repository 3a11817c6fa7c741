//! The [`Node`] with its state, its inputs and its periodic work. It owns the core's components,
//! and only it routes between them.

mod addresses;
mod budget_tick;
mod commands;
mod datagrams;
mod deferred_reads;
pub(crate) mod driver_api;
mod end_of_incarnation;
mod exclusion;
mod exits;
pub(crate) mod handover;
mod health;
mod heartbeats;
pub(crate) mod holder;
mod incoming;
mod join_and_leave;
mod levels;
mod mass_failure;
pub(crate) mod member;
mod neighbours;
mod pings;
mod probe_replies;
mod queries;
mod reachability;
pub(crate) mod rejoin;
mod state;
mod state_flush;
mod store;
mod transmit;
mod views;
mod voting;

use std::net::SocketAddr;
use std::time::Duration;

use self::state::Replication;
use super::consensus::quorum::Durable;
use super::context::Context;
use crate::config::Config;
use crate::core::budget::Work;
use crate::core::clocks::Clocks;
use crate::core::context::timers::Timer;
use crate::core::events::event::Event;
use crate::core::failure_detection::flaps::Flaps;
use crate::core::failure_detection::health::HealthRecord;
use crate::core::failure_detection::heartbeats::{Detection, Waiting};
use crate::core::failure_detection::known_cluster::KnownCluster;
use crate::core::failure_detection::mass_failure::MassFailure;
use crate::core::failure_detection::probing::Prober;
use crate::core::failure_detection::probing::name_conflict::NameProbes;
use crate::core::failure_detection::reachability::ReachabilityTracker;
use crate::core::lifecycle::Lifecycle;
use crate::core::lifecycle::own_address::OwnAddress;
use crate::core::lifecycle::seeds::Seeds;
use crate::core::membership::Membership;
use crate::core::membership::broadcast::Broadcasts;
use crate::core::membership::departures::Departures;
use crate::core::types::identity::{Identity, Version};
use crate::core::types::metadata::Metadata;
use crate::core::types::record::{Record, Status};
use crate::core::types::time::{Moment, Now};
use crate::core::types::view::View;
use crate::core::voting::Voting;
use crate::wire::{self, Extension, Heartbeat, Item};

/// What a node needs to start.
#[derive(Debug, Clone)]
pub struct Setup {
    /// The node's settings.
    pub config: Config,
    /// The node's identity. The incarnation must exceed all earlier ones of this name. The boot id
    /// must be random and come from [`Minor::announce`](crate::core::Minor::announce), which
    /// advertises this release's wire version; otherwise the cluster version is never raised.
    pub identity: Identity,
    /// The address at which other nodes reach this one. An unspecified IP address is replaced by
    /// the one that the first reply reports.
    pub addr: SocketAddr,
    /// The addresses to send join requests to. Without any, this node is the first of its cluster.
    pub seeds: Vec<SocketAddr>,
    /// Metadata for all members to see.
    pub metadata: Metadata,
    /// The view and hard state from stable storage. Empty if the storage is new or there is none.
    pub durable: Durable,
    /// The seed of all randomness. Equal seeds and inputs give equal outputs.
    pub rng_seed: u64,
}

/// One node, as a state machine without I/O.
///
/// **After every call that takes `now`, drain [`poll_transmit`](Self::poll_transmit), then drain
/// [`poll_event`](Self::poll_event), then ask [`poll_timeout`](Self::poll_timeout) when to call
/// [`handle_timeout`](Self::handle_timeout).** After waking up, pass in all received datagrams
/// before you call `handle_timeout`. Otherwise the node may suspect a peer whose heartbeat has
/// already arrived.
///
/// If the node is or may become a voter, also call [`poll_write`](Self::poll_write), store the
/// result durably, and confirm that with [`handle_written`](Self::handle_written). Otherwise the
/// node never votes, and no view takes effect.
///
/// To let the node rejoin after an eviction, also call [`poll_rejoin`](Self::poll_rejoin).
///
/// Undrained output is bounded: beyond 1,024 datagrams and the configured number of events, the
/// oldest are dropped and counted.
///
/// A clone gives the same outputs for the same inputs, so a simulator can branch. At most one clone
/// may ever talk to other nodes.
///
/// The [module](crate::core) shows a minimal driver and a complete one.
#[derive(Debug, Clone)]
pub struct Node {
    cx: Context,
    lifecycle: Lifecycle,
    membership: Membership,
    detection: Detection,
    prober: Prober,
    name_probes: NameProbes,
    reachability: ReachabilityTracker,
    flaps: Flaps,
    health: HealthRecord,
    mass_failure: MassFailure,
    seeds: Seeds,
    voting: Voting,
    broadcasts: Broadcasts,
    own_address: OwnAddress,
    clocks: Clocks,
    state: Replication,
    departures: Departures,
    /// When a datagram other than a heartbeat was last sent or received.
    last_exchange: Duration,
    scratch: Vec<Item>,
}

impl Node {
    /// Creates a node whose incarnation starts at `now`.
    pub fn new(now: Now, setup: Setup) -> Self {
        let mut node = Self::assemble(now, setup);
        node.start();
        node
    }

    fn assemble(now: Now, setup: Setup) -> Self {
        let Setup { config, identity, addr, seeds, metadata, mut durable, rng_seed } = setup;
        let abandoned = durable.view.take_if(|view| Some(view.cluster_id) == config.abandoned);
        if abandoned.is_some() {
            // The vouchers given in the abandoned cluster must still expire (V3).
            durable = Durable { lease_length_max: durable.lease_length_max, ..Durable::default() };
        }
        let record = Record {
            identity: identity.clone(),
            version: Version::FIRST,
            addr,
            status: Status::Running,
            metadata,
        };
        let cx = Context::new(now, config, identity, rng_seed);
        let mut node = Self {
            lifecycle: Lifecycle::default(),
            membership: Membership::new(&cx, record),
            detection: Detection::default(),
            prober: Prober::default(),
            name_probes: NameProbes::default(),
            reachability: ReachabilityTracker::default(),
            flaps: Flaps::default(),
            health: HealthRecord::new(&cx),
            mass_failure: MassFailure::default(),
            seeds: Seeds::new(seeds, now.boot),
            voting: Voting::new(&cx, durable, rng_seed),
            broadcasts: Broadcasts::default(),
            own_address: OwnAddress::new(addr),
            clocks: Clocks::default(),
            state: Replication::default(),
            departures: Departures::default(),
            last_exchange: now.boot,
            scratch: Vec::new(),
            cx,
        };
        node.cx.events.push(Event::Started { incarnation: node.cx.identity.incarnation });
        node.cx.events.extend(abandoned.map(|view| Event::HistoryAbandoned { view }));
        if let Some(view) = node.quorum().view().cloned() {
            node.membership.set_cluster_id(view.cluster_id);
            node.check_lease_owners(&view);
            node.cx.events.push(Event::View { view: view.clone() });
            node.check_lease_length(&view);
        }
        node.start_health();
        node
    }

    fn start(&mut self) {
        let now = self.cx.now.boot;
        // A random phase keeps nodes that start together from sending their heartbeats together.
        let phase = self.cx.config.interval.mul_f64(self.cx.rng.unit());
        self.cx.timers.set(Timer::Tick, now + phase);
        self.cx.timers.set(Timer::Join, now);
        if self.seeds.is_empty() && !self.voting.has_store() {
            self.become_ready();
        } else {
            self.voting.set_awaiting_seeds(true);
            self.membership
                .await_seeds(now + Seeds::AWAITED_RETRIES * self.cx.config.seed_retry_max);
        }
    }

    /// Handles a received datagram. An invalid one only increments a counter.
    pub fn handle_datagram(&mut self, now: Now, from: SocketAddr, bytes: &[u8]) {
        self.handle_arrived(now, now.boot, from, bytes);
    }

    /// Like [`handle_datagram`](Self::handle_datagram), for a datagram that `arrived` at this host
    /// (on the `boot` clock) before `now`.
    ///
    /// `arrived` affects only lateness, round-trip time and clock offset, never a voucher, so it
    /// may come from a stepped clock.
    pub fn handle_arrived(&mut self, now: Now, arrived: Duration, from: SocketAddr, bytes: &[u8]) {
        self.advance(now);
        // Arrival times within a local pause do not matter, because the pause is subtracted from
        // all silences.
        let arrived = self.clocks.arrived(&self.cx, arrived);
        self.cx.arrived =
            arrived.min(self.cx.now.boot).max(self.detection.local_health.accounted());
        self.cx.waited = self.cx.arrived.saturating_sub(arrived);
        self.cx.counters.received += 1;
        self.cx.counters.received_bytes += bytes.len() as u64;
        // The buffer is reused, so that a heartbeat causes no allocation.
        let mut items = std::mem::take(&mut self.scratch);
        match wire::decode(&self.cx.config, bytes, &mut items) {
            Err(reason) => {
                self.cx.counters.reject(reason);
                if !self.is_stopped() {
                    self.on_foreign(from, bytes, reason);
                }
            }
            // This node's own datagram comes back if a seed is one of its addresses.
            Ok(frame) if self.is_stopped() || frame.from == self.cx.instance => {}
            Ok(frame) => self.on_frame(from, &frame, &items, bytes.len()),
        }
        items.clear();
        self.scratch = items;
        self.update_health();
    }

    /// Runs the timers that are due. Call this at or after the time that
    /// [`poll_timeout`](Self::poll_timeout) returns.
    pub fn handle_timeout(&mut self, now: Now) {
        self.advance(now);
        let now = self.cx.now.boot;
        self.health.end_batch(now);
        if let Some(replicator) = &mut self.state.replicator {
            replicator.handle_timeout(now);
        }
        while let Some(timer) = self.cx.timers.expire(now) {
            match timer {
                Timer::Tick => self.on_tick(),
                Timer::Heartbeats => self.send_heartbeats(),
                Timer::Detection => {
                    self.detection.on_timeout(&mut self.cx);
                    self.publish_opinions();
                }
                Timer::Suspicions => {
                    // In a mass failure, reports replace them.
                    self.detection.flush_suspicions(&mut self.cx, self.mass_failure.is_active());
                }
                Timer::Reports => self.forward_reports(),
                Timer::Sweep => self.advance_sweep(),
                Timer::Join => self.contact_seeds(),
                // It also wakes the driver, which then calls `poll_rejoin`.
                Timer::Rejoin => self.start_link_test(),
                Timer::Resume => self.end_pause(),
                Timer::Quorum => self.run_voting(),
                Timer::Replies => self.answer_batch_of_probes(),
            }
        }
        self.update_health();
    }

    /// Advances the clocks and detects a local pause.
    fn advance(&mut self, now: Now) {
        let last_input = self.cx.now.boot;
        self.cx.advance(now);
        self.clocks
            .read(&mut self.cx, self.detection.all_notes_mut().map(|notes| &mut notes.clock));
        // An expired lease must end before the new input is handled.
        self.voting.advance(self.cx.now);
        // A timer that is long overdue shows that this process has not run.
        let Some(due) = self.cx.timers.next() else { return };
        let Some(length) =
            self.detection.local_health.lateness(due, self.cx.now.boot, self.cx.config.interval)
        else {
            return;
        };
        self.detection.handle_local_pause(&mut self.cx, length);
        self.membership.handle_local_pause(&self.cx, length);
        self.mass_failure.handle_local_pause(length);
        self.voting.handle_local_pause(length);
        self.flaps.handle_local_pause(&self.cx, length);
        self.health.handle_local_pause(self.cx.now.boot - last_input, self.cx.config.interval);
        if !self.is_leaving() {
            self.judge_outage();
        }
        if length >= self.cx.config.interval {
            // Pools may have to report that this node has returned.
            self.cx.note_change();
        }
        if length >= self.cx.config.pause_reported {
            self.cx.events.push(Event::ProcessPaused { length });
            self.end_pause();
        }
    }

    /// Runs once per interval. The cost depends on the number of neighbours, not of members.
    fn on_tick(&mut self) {
        // If this process was late, some heartbeats of the last interval are still unsent.
        while self.detection.schedule.is_behind(self.cx.config.interval) {
            self.send_heartbeats();
        }
        let next = self.detection.schedule.next(self.cx.now.into(), self.cx.config.interval);
        self.cx.timers.set(Timer::Tick, next);
        // The leave notice takes the place of heartbeats and of all other periodic work.
        if self.lifecycle.is_announcing_leave() {
            self.cx.timers.unset(Timer::Heartbeats);
            self.announce_leave();
            self.update_verdicts();
            return;
        }
        self.send_heartbeats();
        if self.lifecycle.leave_timed_out(self.cx.now.boot)
            || (self.lifecycle.is_departing() && self.is_departing_in_vain())
        {
            // The voters have not recorded the leave in time, or cannot.
            self.start_leave();
        }
        self.tick_budget();
        self.detection.tick(&self.cx);
        self.detection.probe_addresses(&mut self.cx);
        self.tick_links();
        self.tick_exclusion();
        self.name_probes.tick(&mut self.cx);
        self.tick_reachability();
        if self.detection.has_old_voucher_links() && !self.voting.relies_on_vouchers() {
            let (voting, mut env) = self.voting_and_surroundings();
            voting.assign_rates(&mut env);
        }
        self.seeds.tick(&mut self.cx, &self.membership, &self.detection);
        self.join_absent_voters();
        self.update_clocks();
        self.tick_state();
        self.membership.members.forget_left(self.cx.now.boot, self.cx.config.left_kept);
        self.membership.stale.tick(&self.cx);
        self.tick_mass_failure();
        self.tick_voting();
        self.tick_health();
        self.membership.withdrawals.tick();
        self.continue_flush();
    }

    fn contact_seeds(&mut self) {
        let absent = !self.voting.absent_voters(&self.cx, &self.membership).is_empty();
        let sent = self.cx.within_budget(Work::Joins, |cx| {
            self.seeds.contact(cx, &self.membership, &self.detection, absent);
        });
        match sent {
            Some(()) => self.confirm_own_addr(),
            None => self.cx.timers.set(Timer::Join, self.cx.now.boot + self.cx.config.interval),
        }
    }

    fn send_heartbeats(&mut self) {
        let waiting = Waiting {
            updates: self.membership.has_urgent_updates(self.detection.peers().len()),
            broadcasts: self.broadcasts.has_queued(),
        };
        self.detection.send_heartbeats(&mut self.cx, waiting);
    }

    /// Takes a clock sample from a heartbeat. This path must not allocate.
    fn handle_peer_clock(
        &mut self,
        at: usize,
        heartbeat: &Heartbeat,
        asked: Moment,
        items: &[Item],
    ) {
        let time = items.iter().find_map(|item| match item {
            Item::Extension(Extension::Time(time)) => Some(time),
            _ => None,
        });
        let key = self.detection.peers()[at].key;
        // The name is copied only for an event.
        let name = || Some(self.membership.identity(key)?.id.clone());
        self.clocks.on_heartbeat(
            &mut self.cx,
            &mut self.detection.notes_mut(at).clock,
            heartbeat,
            asked,
            time,
            name,
        );
    }

    fn update_clocks(&mut self) {
        let surveys = self.detection.schedule.surveys(self.cx.instance, 0);
        let view = self.voting.view();
        self.clocks.on_tick(&mut self.cx, &self.detection, view, surveys);
    }

    /// When to call [`handle_timeout`](Self::handle_timeout) next, on the `boot` clock. `None` once
    /// the node has stopped.
    pub fn poll_timeout(&self) -> Option<Duration> {
        let next = self.cx.timers.next()?;
        let Some(replicator) = &self.state.replicator else { return Some(next) };
        Some(replicator.poll_timeout().unwrap_or(next).min(next))
    }

    /// The next event, if there is one.
    pub fn poll_event(&mut self) -> Option<Event> {
        self.health.end_batch(self.cx.now.boot);
        self.cx.events.pop()
    }

    /// The newest view that this node has stored.
    pub fn view(&self) -> Option<&View> {
        self.voting.view()
    }

    fn known_cluster(&self) -> KnownCluster<'_> {
        self.voting.known_cluster(&self.cx, &self.membership, &self.detection)
    }

    fn is_voter(&self) -> bool {
        self.voting.is_voter(&self.cx)
    }

    fn become_ready(&mut self) {
        if !self.is_ready() {
            self.seeds.mark_ready();
            self.voting.set_awaiting_seeds(false);
            self.cx.events.push(Event::Ready);
        }
    }

    fn end_pause(&mut self) {
        if matches!(self.record().status, Status::Pausing { .. }) {
            self.membership.rewrite(&mut self.cx, |record| record.status = Status::Running);
        }
    }

    /// Starts announcing a graceful leave to the neighbours.
    fn start_leave(&mut self) {
        let neighbours = self.detection.peers().neighbours().map(|peer| peer.instance).collect();
        self.lifecycle.start_leave(&self.cx, self.membership.own(), neighbours);
        self.membership.changed(&mut self.cx);
        self.announce_leave();
    }

    fn announce_leave(&mut self) {
        let peers = self.detection.peers().iter().map(|peer| (peer.instance, peer.addr));
        self.lifecycle.announce_leave(&mut self.cx, peers);
    }
}

#[cfg(test)]
mod tests;
