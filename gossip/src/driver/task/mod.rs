//! The node's task: the event loop around the core.
//!
//! Each iteration waits for a wake-up, receives pending datagrams (up to a limit), and runs
//! commands. Only then does it handle timers, so that a heartbeat that has arrived is never counted
//! as missing. Finally it sends datagrams and publishes events.
//!
//! [`Task`] only runs the loop and routes between the core and its parts, each of which owns its
//! state: [`network`], [`wake_timer`], [`seed_refresh`] and [`publisher`]. The other modules here
//! are steps of the loop. All times are on the `boot` clock.

mod address_check;
mod commands;
mod handover;
mod incarnation;
mod network;
mod output;
pub(super) mod publisher;
mod seed_probe;
mod seed_refresh;
pub(super) mod start;
mod temporary_port;
mod wait;
mod wake_timer;

use std::io;
use std::sync::Arc;

use tokio::sync::{mpsc, watch};
use tokio::task::yield_now;

use self::address_check::AddressCheck;
use self::network::Network;
use self::publisher::Publisher;
use self::seed_probe::SeedProbe;
use self::seed_refresh::SeedRefresh;
use self::wake_timer::WakeTimer;
use super::address_log::AddressLog;
use super::clock::Clocks;
use super::command::{Call, Command};
use super::end_waits::EndWaits;
use super::error::StopReason;
use super::exclusion_log::ExclusionLog;
use super::exit::writer::ExitUpdates;
use super::feeds::Feeds;
use super::incidents::IncidentLog;
use super::initial_voters_log::InitialVotersWarning;
use super::join_log::JoinLog;
use super::joining::Joining;
use super::lease_length_log::LeaseLengthWarning;
use super::leases::Leases;
use super::level_waits::LevelWaits;
use super::no_voters::NoVotersWarning;
use super::on_eviction::OnEviction;
use super::overload_log::OverloadLog;
use super::platform::Platform;
use super::send_waits::SendWaits;
use super::storage_writer::StorageWriter;
use super::store_thread::StoreThread;
use super::timed_readiness::TimedReadiness;
use super::write_queue::WriteQueue;
use super::wrong_clock::WrongClock;
use crate::core::Node as Core;
use crate::log;
use crate::store::StoreReply;

/// The task's ends of the channels from the handles.
#[derive(Debug)]
pub(crate) struct Handles {
    /// For background work that replies with a command. Weak, so that the task does not keep itself
    /// alive.
    pub(crate) sender: mpsc::WeakSender<Command>,
    pub(crate) commands: mpsc::Receiver<Command>,
    /// Tells the task to stop even while it is not reading commands. The task also stops when no
    /// handle is left.
    pub(crate) shutdown: watch::Receiver<bool>,
}

/// If the task is cancelled or panics, the fields are dropped in this order. The sockets are
/// closed, the storage is released and the lease handles are invalid before the channels close,
/// which is how a handle learns that the node has stopped.
struct Task {
    platform: Platform,
    clocks: Clocks,
    network: Network,
    exit_files: Option<ExitUpdates>,
    core: Core,
    seeds: SeedRefresh,
    /// Only a node with a UDP socket has one.
    seed_probe: Option<SeedProbe>,
    address_check: Option<AddressCheck>,
    writer: StorageWriter,
    store: Option<StoreThread>,
    wrong_clock: WrongClock,
    on_eviction: OnEviction,
    leases: Leases,
    feeds: Feeds,
    level_waits: LevelWaits,
    end_waits: EndWaits,
    send_waits: SendWaits,
    joining: Joining,
    readiness: TimedReadiness,
    writes: WriteQueue<Call>,
    no_voters: NoVotersWarning,
    lease_length: LeaseLengthWarning,
    initial_voters: InitialVotersWarning,
    incidents: IncidentLog,
    exclusions: ExclusionLog,
    addresses: AddressLog,
    joins: JoinLog,
    overload: OverloadLog,
    handles: Handles,
    publisher: Publisher,
    timer: WakeTimer,
}

impl Task {
    async fn run(mut self) {
        let reason = self.run_loop().await;
        // The last handle has logged its own warning.
        if self.handles.sender.strong_count() > 0 || !matches!(reason, StopReason::Shutdown) {
            let text = reason.to_string();
            log::defer(move || tracing::info!(reason = %text, "gossip.stopped"));
        }
        // After any other end, the files stay as they are, so that the exit of the process is still
        // reported. So they do if the store has not recorded that this voter has retired, because
        // the next process can then do that in its place (K9).
        if self.core.standing().may_vote_in_store || !matches!(reason, StopReason::Left { .. }) {
            self.exit_files = None;
        }
        let Self {
            core,
            network,
            seeds,
            mut writer,
            exit_files,
            handles,
            leases,
            feeds,
            publisher,
            incidents,
            ..
        } = self;
        // Lease handles must be invalid before anything else shuts down.
        drop(leases);
        // The disk may hang, so free the address and wake the callers that wait for leases before
        // waiting for it.
        drop((feeds, network, handles));
        seeds.stop();
        if core.is_rolled_back() {
            // Whatever stopped the node, its next start must not reuse the id of the rolled-back
            // storage (I3).
            let highest =
                core.must_rejoin().map_or(core.identity().incarnation, |rejoin| rejoin.highest);
            if let Err(failed) = writer.next_incarnation(highest, true).await {
                log::defer(move || tracing::error!(?failed, "gossip.storage_still_rewound"));
            }
        }
        // A voter that has left gets no tombstone, so a notice would have it declared dead.
        if let Some(files) = exit_files {
            files.erase();
        }
        // A caller may reopen the directory as soon as `stopped` is set, so the write must have
        // finished.
        writer.close().await;
        // The program may exit as soon as it learns that the node has stopped.
        drop(incidents);
        log::flush().await;
        publisher.close(reason);
    }

    async fn run_loop(&mut self) -> StopReason {
        loop {
            if let Some(reason) = self.drain_core() {
                return reason;
            }
            if *self.handles.shutdown.borrow() {
                return StopReason::Shutdown;
            }
            if let Err(reason) = self.rejoin_if_due().await {
                return reason;
            }
            let wake = self.wait().await;
            let alarm = matches!(wake, Wake::Alarm);
            let mut report = |core: &Core, event| {
                self.incidents.handle_event(core, &event, self.clocks.boot());
                self.publisher.publish_event(event);
            };
            match self.network.receive(&mut self.core, &self.clocks, &mut report) {
                Ok(true) => {}
                // More datagrams are waiting. Let this thread's other tasks run first.
                Ok(false) => yield_now().await,
                Err(error) => return StopReason::Socket(Arc::new(error)),
            }
            if let Wake::Written(ok) = wake {
                self.writer.handle_written(&mut self.core, self.clocks.now(), ok);
            }
            if let Wake::Store(reply) = wake {
                self.core.note_wall_clock(self.clocks.wall(), self.clocks.boot());
                self.core.handle_store(self.clocks.now(), reply);
            } else if let Some(reason) = self.run_commands(wake) {
                return reason;
            }
            // Timers come last, so that a heartbeat that has arrived is never counted as missing.
            if alarm {
                self.on_alarm();
            }
            self.run_writes();
        }
    }

    /// Handles the timeouts of the core and of the other parts, each if it is due.
    fn on_alarm(&mut self) {
        let now = self.clocks.now();
        // The alarm also fires for the deadlines of other parts, and sometimes early.
        if self.core.poll_timeout().is_some_and(|at| at <= now.boot) {
            self.core.handle_timeout(now);
        }
        self.seeds.handle_timeout(now.boot, &mut self.core, &self.clocks);
        if let Some(probe) = &mut self.seed_probe {
            probe.tick(&mut self.core, &mut self.network, now);
        }
        if let Some(check) = &mut self.address_check {
            check.tick(&mut self.core, &mut self.network, now);
        }
        self.readiness.handle_timeout(&mut self.core, now);
        self.writer.handle_timeout(&mut self.core, now);
        self.lease_length.check(&self.core);
        self.initial_voters.check(&self.core, &mut self.incidents, now.boot);
        self.incidents.handle_timeout(now.boot);
        self.exclusions.update(&self.core, now.boot);
        self.addresses.update(&self.core, now.boot);
        self.overload.update(self.core.is_overloaded(), now.boot);
    }
}

/// Why the task woke up.
enum Wake {
    /// A timer may be due.
    Alarm,
    /// There may be datagrams. The task looks for them after every wake-up, whatever its cause.
    Datagrams,
    Command(Command),
    /// A write has finished; true if it succeeded.
    Written(bool),
    Store(StoreReply),
    NoHandles,
    Error(io::Error),
}
