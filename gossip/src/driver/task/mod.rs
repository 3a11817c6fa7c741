//! The node's task: the event loop around the core.
//!
//! Each iteration waits for a wake-up, receives pending datagrams (up to a limit), and runs commands. Only then does it handle
//! timers, so that a heartbeat that has arrived is never counted as missing. Finally it sends datagrams and publishes events.

mod commands;
mod handover;
mod output;
mod receive;
mod rejoin;
pub(super) mod start;
mod wait;

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{broadcast, mpsc, watch};
use tokio::task::{JoinHandle, yield_now};

use super::clock::Clocks;
use super::command::Command;
use super::error::StopReason;
use super::exit::writer::ExitUpdates;
use super::feeds::Feeds;
use super::leases::Leases;
use super::no_voters::NoVotersWarning;
use super::seeds::Seeds;
use super::store_thread::StoreThread;
use super::wrong_clock::WrongClock;
use crate::codec::limits::DATAGRAM_MAX;
use crate::core::crypto::Counts;
use crate::core::view::ClusterId;
use crate::core::{Node as Core, RejoinBackoff};
use crate::driver::blocked_runtime::BlockDetector;
use crate::driver::encryption::Encryption;
use crate::driver::net::batch::Batch;
use crate::driver::net::link::Link;
use crate::driver::shared_status::SharedStatus;
use crate::driver::storage_writer::StorageWriter;
use crate::driver::timer::Alarm;
use crate::driver::wakeups::Wakeups;
use crate::store::StoreReply;
use crate::{Config, Event, Incarnation};

/// How often seed names are resolved even if nothing seems wrong, because a host may have been replaced.
const LOOKUP_INTERVAL: Duration = Duration::from_secs(60);

/// What a node does after the voters have declared it dead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum OnEviction {
    /// The node rejoins automatically with a higher incarnation.
    #[default]
    Return,
    /// The node stops, and its operator decides what to do.
    Stop,
}

/// The task's ends of the channels from the handles.
#[derive(Debug)]
pub(crate) struct Handles {
    /// For background work that replies with a command. Weak, so that the task does not keep itself alive.
    pub(crate) sender: mpsc::WeakSender<Command>,
    pub(crate) commands: mpsc::Receiver<Command>,
    /// Tells the task to stop even while it is not reading commands. The task also stops when no handle is left.
    pub(crate) shutdown: watch::Receiver<bool>,
}

/// The task's state that handles can watch.
#[derive(Debug, Clone, Default)]
pub(crate) struct Status {
    /// Increases whenever members or opinions change, also across incarnations.
    pub(crate) revision: u64,
    /// Whether the core has been ready.
    pub(crate) ready: bool,
    /// The cluster id, once known.
    pub(crate) genesis: Option<ClusterId>,
    /// The current incarnation; `None` before the first.
    pub(crate) incarnation: Option<Incarnation>,
    /// Why the task ended. By the time this is set, the socket is closed and the storage is unlocked.
    pub(crate) stopped: Option<StopReason>,
}

struct Task {
    clocks: Clocks,
    link: Link,
    /// Present if the cluster has keys.
    encryption: Option<Encryption>,
    /// The nonce counts of a previous process. A process without keys passes them on, because its successor may have keys again.
    inherited_counts: Counts,
    exit_files: Option<ExitUpdates>,
    core: Core,
    config: Config,
    seeds: Seeds,
    /// The latest addresses of the seeds.
    resolved: Vec<SocketAddr>,
    writer: StorageWriter,
    store: Option<StoreThread>,
    on_eviction: OnEviction,
    wrong_clock: WrongClock,
    backoff: RejoinBackoff,
    /// When the next incarnation starts, if this one has ended.
    rejoin_at: Option<Duration>,
    leases: Leases,
    feeds: Feeds,
    shared_status: Arc<SharedStatus>,
    no_voters: NoVotersWarning,
    rng_seed: u64,
    handles: Handles,
    events: broadcast::Sender<Event>,
    status: watch::Sender<Status>,
    seen_revision: u64,
    receive_errors: u32,
    /// Sends new addresses of the seeds as commands, if any seed is a name.
    seed_changes: Option<JoinHandle<()>>,
    /// On the `boot` clock, like all times here.
    lookup_due: Duration,
    outgoing: Box<[u8; DATAGRAM_MAX]>,
    incoming: Batch,
    alarm: Alarm,
    /// When the alarm fires, if it is set.
    alarm_at: Option<Duration>,
    wakeups: Wakeups,
    /// The limit per queue and iteration: the queue's capacity, so that all heartbeats already queued are received.
    receive_max: usize,
    /// Present if other tasks may block the runtime.
    blocked: Option<BlockDetector>,
}

impl Task {
    async fn run(mut self) {
        let reason = self.run_loop().await;
        tracing::info!(%reason, "gossip.stopped");
        let exit_files = self.exit_files.take().filter(|_| matches!(reason, StopReason::Left { .. }));
        // Lease handles must be invalid before anything else shuts down.
        let Self { link, mut writer, status, seed_changes, leases, feeds, core, handles, .. } = self;
        drop(leases);
        // The disk may hang, so free the address and wake the callers that wait for leases before waiting for it.
        drop((feeds, link, handles));
        if let Some(seed_changes) = seed_changes {
            seed_changes.abort();
        }
        if core.is_rolled_back() {
            // Whatever stopped the node, its next start must not reuse the id of the rolled-back storage (I3).
            let highest = core.must_rejoin().map_or(core.identity().incarnation, |over| over.highest);
            if let Err(failed) = writer.next_incarnation(highest, true).await {
                tracing::error!(?failed, "gossip.storage_still_rewound");
            }
        }
        // A voter that has left gets no tombstone, so a notice would have it declared dead.
        _ = exit_files.map(|files| files.erase());
        // A caller may reopen the directory as soon as `stopped` is set, so the write must have finished.
        writer.finish().await;
        drop(writer);
        status.send_modify(|s| s.stopped = Some(reason));
    }

    async fn run_loop(&mut self) -> StopReason {
        loop {
            if let Some(reason) = self.drain_core() {
                return reason;
            }
            if *self.handles.shutdown.borrow() {
                return StopReason::Shutdown;
            }
            self.backoff.note(self.clocks.boot(), self.core.is_well());
            if let Some(over) = self.core.must_rejoin()
                && self.may_rejoin(over.why)
                && let Err(reason) = self.start_incarnation(over.highest).await
            {
                return reason;
            }
            let wake = self.wait().await;
            let alarm = matches!(wake, Wake::Alarm);
            match self.receive() {
                Ok(true) => {}
                // More datagrams are waiting. Let this thread's other tasks run first.
                Ok(false) => yield_now().await,
                Err(error) => return StopReason::Socket(Arc::new(error)),
            }
            if let Wake::Written(ok) = wake {
                self.core.handle_written(self.clocks.now(), ok);
            }
            if let Wake::Store(reply) = wake {
                self.core.note_wall_clock(self.clocks.wall(), self.clocks.boot());
                self.core.handle_store(self.clocks.now(), reply);
            } else if let Some(reason) = self.run_commands(wake) {
                return reason;
            }
            if alarm {
                self.on_alarm();
            }
        }
    }

    /// Handles the core's timeout and resolves seed names, each if it is due.
    fn on_alarm(&mut self) {
        let now = self.clocks.now();
        if self.core.poll_timeout().is_some_and(|at| at <= now.boot) {
            self.core.handle_timeout(now);
        }
        if self.seeds.can_change() && (now.boot >= self.lookup_due || self.core.poll_seed_refresh()) {
            self.look_up();
        }
    }

    /// Resolves all seed names again. Changes reach the core as commands.
    fn look_up(&mut self) {
        self.lookup_due = self.clocks.boot() + LOOKUP_INTERVAL;
        self.seeds.look_up();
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
