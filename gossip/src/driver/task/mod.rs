//! The node's task: the event loop around the core.
//!
//! Each iteration waits for a wake-up, receives pending datagrams (up to a limit), and runs commands. Only then does it handle
//! timers, so that a heartbeat that has arrived is never counted as missing. Finally it sends datagrams and publishes events.

mod handover;
mod receive;

use std::future::poll_fn;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::task::Poll;
use std::time::{Duration, Instant};

use tokio::sync::{broadcast, mpsc, watch};
use tokio::task::{JoinHandle, yield_now};
use tracing::Instrument;

use super::clock::Clocks;
use super::command::Command;
use super::error::{StartError, StopReason};
use super::exit::writer::{ExitFiles, ExitUpdates};
use super::feeds::Feeds;
use super::handover::Handover;
use super::key_file::{KeyFile, Reader};
use super::leases::Leases;
use super::no_voters::NoVotersWarning;
use super::seeds::Seeds;
use super::store_thread::StoreThread;
use super::wrong_clock::{OnWrongClock, WrongClock};
use crate::core::{Comebacks, End, Node as Core, Over, Setup, Why};
use crate::driver::blocked_runtime::BlockDetector;
use crate::driver::encryption::{self, Encryption};
use crate::driver::net::batch::Batch;
use crate::driver::net::link::Link;
use crate::driver::net::socket::Capacity;
use crate::driver::net::udp::Udp;
use crate::driver::shared_status::SharedStatus;
use crate::driver::storage_writer::{Failed, Opened, StorageWriter};
use crate::driver::timer::Alarm;
use crate::driver::wakeups::Wakeups;
use crate::output::log_problem;
use crate::seal::{Counts, Keys};
use crate::store::StoreReply;
use crate::{
    Config, DATAGRAM_MAX, Event, GenesisId, Identity, Incarnation, LeaseState, Metadata, Refusal, StorageId,
};

/// The most datagrams received per iteration, whatever the buffer size. This bounds how long a flood delays timers.
const RECEIVE_MAX: usize = 1 << 16;
/// The most commands run per iteration.
const COMMANDS_MAX: usize = 64;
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
    pub(crate) genesis: Option<GenesisId>,
    /// The current incarnation; `None` before the first.
    pub(crate) incarnation: Option<Incarnation>,
    /// Why the task ended. By the time this is set, the socket is closed and the storage is unlocked.
    pub(crate) stopped: Option<StopReason>,
}

/// Everything that a task starts with.
#[derive(Debug)]
pub(crate) struct Launch {
    pub(crate) config: Config,
    pub(crate) identity: Identity,
    /// The advertised address.
    pub(crate) addr: SocketAddr,
    pub(crate) seeds: Seeds,
    /// The addresses of the seeds at the start.
    pub(crate) resolved: Vec<SocketAddr>,
    pub(crate) metadata: Metadata,
    pub(crate) socket: Udp,
    /// The socket for heartbeats, if the kernel separates them.
    pub(crate) heartbeats: Option<Udp>,
    /// The capacity of a socket's receive buffer.
    pub(crate) capacity: Capacity,
    /// The cluster's keys, and the file that they come from.
    pub(crate) keys: Option<(Keys, KeyFile)>,
    pub(crate) storage: Option<Opened>,
    pub(crate) store: Option<StoreThread>,
    /// The state of the previous process, already validated against the fields above.
    pub(crate) handover: Option<Handover>,
    pub(crate) exit_files: Option<Arc<ExitFiles>>,
    /// The notices about this node's previous process.
    pub(crate) exits: Vec<crate::wire::ExitNotice>,
    pub(crate) on_eviction: OnEviction,
    pub(crate) on_wrong_clock: OnWrongClock,
    /// Whether the runtime runs nothing but this node.
    pub(crate) own_thread: bool,
    pub(crate) shared_status: Arc<SharedStatus>,
    #[cfg(feature = "faults")]
    pub(crate) faults: Option<crate::driver::net::faults::LinkFaults>,
}

/// Spawns the task.
pub(crate) fn start(
    launch: Launch,
    handles: Handles,
    events: broadcast::Sender<Event>,
    status: watch::Sender<Status>,
) -> Result<JoinHandle<()>, StartError> {
    let clocks = launch.shared_status.clocks();
    let addr = launch.addr;
    let alarm = Alarm::new();
    let alarm = alarm.map_err(|source| StartError::Socket { action: "set a timer for the", addr, source })?;
    let rng_seed = getrandom::u64().map_err(|e| StartError::Random(e.into()))?;
    let mut link = Link::new(launch.socket, launch.heartbeats, launch.config.watch_interval);
    if launch.config.icmp {
        link.collect_refusals();
    }
    #[cfg(feature = "faults")]
    link.set_emulator(launch.faults.map(crate::driver::net::faults::Emulator::new));
    let mut encryption = match launch.keys {
        None => None,
        Some((keys, file)) => {
            let fail = |source| StartError::Thread { purpose: "read the key file", source };
            let reader = Reader::start(file, &keys, handles.sender.clone()).map_err(fail)?;
            Some(Encryption::new(&launch.config, keys, &launch.identity, reader))
        }
    };
    let writer = StorageWriter::new(launch.storage);
    let wakeups = Wakeups::new(launch.config.interval(), launch.capacity.min);
    let blocked = (!launch.own_thread).then(|| BlockDetector::new(launch.config.interval()));
    let setup = Setup {
        config: launch.config.clone(),
        identity: launch.identity,
        addr: launch.addr,
        seeds: launch.resolved.clone(),
        metadata: launch.metadata,
        durable: writer.durable(),
        rng_seed,
    };
    let inherited_counts =
        launch.handover.as_ref().map(|Handover(parts)| parts.counts.clone()).unwrap_or_default();
    let mut core = match launch.handover {
        Some(Handover(parts)) => {
            encryption.iter_mut().for_each(|encryption| encryption.continue_after(parts.counts.clone()));
            #[expect(clippy::expect_used, reason = "invariant: `Launch::handover` has been checked")]
            Core::take_over(clocks.now(), setup, parts.core).expect("the handover fits")
        }
        None if launch.store.is_some() => Core::with_store(clocks.now(), setup, None),
        None => Core::new(clocks.now(), setup),
    };
    core.set_receive_capacity(launch.capacity.min);
    let shared_status = launch.shared_status.clone();
    launch.exits.iter().for_each(|notice| core.handle_exit(clocks.now(), notice));
    let leases = Leases::new(launch.shared_status, handles.sender.clone()).inherit(&core);
    status.send_modify(|s| s.incarnation = Some(core.identity().incarnation));
    let seed_changes = launch.seeds.can_change().then(|| {
        let forward = launch.seeds.clone().forward_changes(launch.resolved.clone(), handles.sender.clone());
        tokio::spawn(forward)
    });
    let task = Task {
        clocks,
        link,
        encryption,
        inherited_counts,
        exit_files: launch.exit_files.map(ExitUpdates::new),
        core,
        config: launch.config,
        seeds: launch.seeds,
        resolved: launch.resolved,
        writer,
        store: launch.store,
        on_eviction: launch.on_eviction,
        wrong_clock: WrongClock::new(launch.on_wrong_clock),
        backoff: Comebacks::default(),
        rejoin_at: None,
        feeds: Feeds::default(),
        shared_status,
        no_voters: NoVotersWarning::default(),
        leases,
        rng_seed,
        handles,
        events,
        status,
        seen_revision: 0,
        receive_errors: 0,
        seed_changes,
        lookup_due: LOOKUP_INTERVAL,
        outgoing: Box::new([0; DATAGRAM_MAX]),
        incoming: Batch::new(),
        alarm,
        alarm_at: None,
        wakeups,
        receive_max: launch.capacity.max.min(RECEIVE_MAX),
        blocked,
    };
    let span = tracing::info_span!("gossip", node = %task.core.identity().id);
    Ok(tokio::spawn(task.run().instrument(span)))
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
    backoff: Comebacks,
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
        if core.is_rewound() {
            // Whatever stopped the node, its next start must not reuse the id of the rolled-back storage (I3).
            let highest = core.over().map_or(core.identity().incarnation, |over| over.highest);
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
            if let Some(over) = self.core.over()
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
                self.core.handle_store(self.clocks.now(), reply);
            } else if let Some(reason) = self.run_commands(wake) {
                return reason;
            }
            if alarm {
                self.on_alarm();
            }
        }
    }

    /// Whether the rejoin backoff has elapsed.
    fn may_rejoin(&mut self, why: Why) -> bool {
        let now = self.clocks.boot();
        let at = *self.rejoin_at.get_or_insert_with(|| {
            let wait = self.backoff.wait(why);
            if wait > Duration::ZERO {
                let advice = "few nodes receive this node's datagrams: check its network, and the firewalls between it and the voters";
                tracing::warn!(?wait, advice, "gossip.comes_back_later");
            }
            now + wait
        });
        self.rejoin_at.take_if(|_| now >= at).is_some()
    }

    /// Handles the core's timeout and resolves seed names, each if it is due.
    fn on_alarm(&mut self) {
        let now = self.clocks.now();
        if self.core.poll_timeout().is_some_and(|at| at <= now.boot) {
            self.core.handle_timeout(now);
        }
        if self.seeds.can_change() && (now.boot >= self.lookup_due || self.core.takes_seeds()) {
            self.look_up();
        }
    }

    /// Waits for a timer, a write, a datagram or a command. Timers are polled first, so that a flood cannot starve them.
    async fn wait(&mut self) -> Wake {
        self.update_wakeups();
        if let Err(error) = self.set_alarm() {
            return Wake::Error(error);
        }
        let due = self.alarm_at;
        self.blocked.iter_mut().for_each(BlockDetector::begin_wait);
        let wake = poll_fn(|cx| {
            match self.alarm.poll(cx) {
                Poll::Ready(Ok(())) => {
                    self.alarm_at = None;
                    return Poll::Ready(Wake::Alarm);
                }
                Poll::Ready(Err(error)) => return Poll::Ready(Wake::Error(error)),
                Poll::Pending => {}
            }
            if let Poll::Ready(ok) = self.writer.poll(cx) {
                return Poll::Ready(Wake::Written(ok));
            }
            if let Some(Poll::Ready(reply)) = self.store.as_mut().map(|store| store.poll(cx)) {
                return Poll::Ready(Wake::Store(reply));
            }
            match self.link.poll_readable(cx) {
                Poll::Ready(Ok(())) => return Poll::Ready(Wake::Datagrams),
                Poll::Ready(Err(error)) => return Poll::Ready(Wake::Error(error)),
                Poll::Pending => {}
            }
            self.handles.commands.poll_recv(cx).map(|command| command.map_or(Wake::NoHandles, Wake::Command))
        })
        .await;
        if let (Wake::Alarm, Some(due), Some(blocked)) = (&wake, due, &mut self.blocked) {
            blocked.woken(due, self.clocks.boot());
        }
        wake
    }

    /// Decides whether heartbeats wake the task, or stay queued until something else does.
    fn update_wakeups(&mut self) {
        let now = self.clocks.boot();
        let may_defer =
            self.wakeups.may_defer(now, self.link.can_defer() && self.core.heartbeats_can_wait(now));
        if let Err(error) = self.link.set_watched(!may_defer) {
            // The OS cannot register the socket now. Until the next attempt, it is enough to read it whenever a timer fires.
            tracing::debug!(%error, "gossip.socket_not_watched");
        }
    }

    /// Resets the alarm if it would fire too late. An alarm that would fire too early is left alone until it is nearly due,
    /// because the deadline often moves again, for example with each heartbeat.
    fn set_alarm(&mut self) -> io::Result<()> {
        let now = self.clocks.boot();
        let lookup = self.seeds.can_change().then_some(self.lookup_due);
        let link = self.link.due().map(|due| now + due.saturating_duration_since(Instant::now()));
        // Only a stopped core has no timer, and the task never waits for one.
        let far = now + Duration::from_secs(3600);
        let watchdog = self.leases.next_watchdog_deadline();
        let feeds = self.feeds.due(&self.core);
        let wanted = [self.core.poll_timeout(), link, lookup, watchdog, feeds, self.rejoin_at]
            .into_iter()
            .flatten()
            .fold(far, Duration::min);
        let near = now + self.config.interval() / 8;
        if self.alarm_at.is_some_and(|at| at == wanted || (near < at && at < wanted)) {
            return Ok(());
        }
        self.alarm_at = Some(wanted);
        self.alarm.set(wanted, &self.clocks)
    }

    /// Runs the command that ended the wait, and those that are queued behind it.
    fn run_commands(&mut self, wake: Wake) -> Option<StopReason> {
        let mut next = match wake {
            Wake::Error(error) => return Some(StopReason::Socket(Arc::new(error))),
            Wake::NoHandles => return Some(StopReason::Shutdown),
            Wake::Command(command) => Some(command),
            Wake::Alarm | Wake::Datagrams | Wake::Written(_) | Wake::Store(_) => None,
        };
        for _ in 0..COMMANDS_MAX {
            let Some(command) = next.take().or_else(|| self.handles.commands.try_recv().ok()) else { break };
            match command {
                Command::Call(call) => call(&mut self.core, self.clocks.now()),
                Command::Acquire(lease, answer) => self.leases.acquire(&mut self.core, lease, answer),
                Command::Release(lease, answer) => {
                    // The caller may have stopped waiting.
                    _ = answer.send(self.leases.release(&mut self.core, &lease));
                }
                Command::Seeds(addrs) => {
                    self.resolved.clone_from(&addrs);
                    self.core.set_seeds(self.clocks.now(), addrs);
                }
                Command::Reconcile(done) => {
                    self.leases.reconcile(&mut self.core);
                    _ = done.map(|done| done.send(()));
                }
                Command::Keys(ask) => match &mut self.encryption {
                    Some(encryption) => encryption.handle(&self.core, ask),
                    None => encryption::reply_without_keys(ask),
                },
                Command::Feeds(request) => self.feeds.handle(&self.core, self.clocks.boot(), request),
                Command::HandOver(pause, answer) => {
                    if let Some(reason) = self.hand_over(pause, answer) {
                        return Some(reason);
                    }
                }
                Command::Inherited(answer) => {
                    let inherited = std::mem::take(&mut self.leases.inherited);
                    self.leases.inherited = answer.send(inherited).err().unwrap_or_default();
                }
                Command::Shutdown => return Some(StopReason::Shutdown),
            }
        }
        None
    }

    /// Sends the core's datagrams, and publishes its events and status. Returns the reason to stop, if any.
    fn drain_core(&mut self) -> Option<StopReason> {
        let barred = self.wrong_clock.bars(self.core.is_clock_off(), self.clocks.boot());
        self.leases.bar(&mut self.core, barred);
        // This comes first: lease handles must be invalid before other nodes learn that the leases are free (T1).
        self.leases.reconcile(&mut self.core);
        // The write starts before anything is sent. The core holds back messages that depend on it until it succeeds.
        if self.writer.is_idle()
            && let Some(durable) = self.core.poll_write()
        {
            self.writer.begin(durable.clone());
        }
        if let Some(store) = &self.store
            && let Some(request) = self.core.poll_store()
        {
            store.begin(request);
        }
        while let Some(transmit) = self.core.poll_transmit(&mut self.outgoing) {
            let plain = &self.outgoing[..transmit.len];
            match &mut self.encryption {
                Some(encryption) => {
                    encryption.seal(&mut self.core, plain, |sealed| self.link.send(transmit.to, sealed));
                }
                None => self.link.send(transmit.to, plain),
            }
        }
        self.encryption.iter_mut().for_each(Encryption::answered);
        self.link.flush();
        self.link.update_counters(self.core.counters_mut());
        self.feeds.refresh(&self.core, || self.clocks.boot());
        self.shared_status.state.publish(&self.core);
        self.exit_files.iter_mut().for_each(|files| files.update(&self.core, self.clocks.boot()));
        self.no_voters.check(&self.core, || self.clocks.now());
        while let Some(event) = self.core.poll_event() {
            self.publish(event);
        }
        // Read from the core's state, because events may be dropped.
        let ready = self.core.is_ready();
        let genesis = self.core.quorum().view().map(|view| view.genesis);
        self.status.send_if_modified(|s| {
            let before = (s.ready, s.genesis);
            (s.ready, s.genesis) = (s.ready || ready, genesis.or(s.genesis));
            before != (s.ready, s.genesis)
        });
        let revision = self.core.revision();
        if revision != self.seen_revision {
            self.seen_revision = revision;
            self.status.send_modify(|s| s.revision += 1);
        }
        self.reason_to_stop()
    }

    /// The reason to stop, if the core has ended, or was evicted and must not rejoin.
    fn reason_to_stop(&self) -> Option<StopReason> {
        match self.core.end() {
            Some(End::Superseded { incarnation }) => return Some(StopReason::Superseded { incarnation }),
            Some(End::Left { acknowledged, told }) => return Some(StopReason::Left { acknowledged, told }),
            Some(End::StoreReplaced { cluster_id }) => return Some(StopReason::StoreReplaced { cluster_id }),
            None => {}
        }
        match (self.on_eviction, self.core.over()?) {
            (OnEviction::Stop, Over { why: Why::Evicted { epoch }, .. }) => {
                Some(StopReason::Evicted { epoch })
            }
            _ => None,
        }
    }

    fn publish(&mut self, event: Event) {
        self.on_event(&event);
        // There may be no subscribers.
        _ = self.events.send(event);
    }

    /// The driver's own reaction to an event. Events may be dropped, so nothing here may depend on seeing each one.
    fn on_event(&mut self, event: &Event) {
        tracing::debug!(?event, "gossip.event");
        match *event {
            Event::Lease { ref lease, state: LeaseState::Denied(denial), .. } => {
                self.leases.on_denied(&self.core, lease, denial);
            }
            Event::Lagged { .. } => self.leases.repeat_requests(&mut self.core),
            Event::SeedsSilent { .. } if self.seeds.can_change() => self.look_up(),
            Event::Refused { by, reason: Refusal::Rewound { highest } } if self.core.is_rewound() => {
                tracing::error!(%by, %highest, "gossip.storage_rewound");
            }
            ref other => log_problem(other),
        }
    }

    /// Resolves all seed names again. Changes reach the core as commands.
    fn look_up(&mut self) {
        self.lookup_due = self.clocks.boot() + LOOKUP_INTERVAL;
        self.seeds.look_up();
    }

    /// Starts a new incarnation above `seen`. The previous one was evicted or had too low a number, for example because the
    /// storage was rolled back, or because there is none and the wall clock went back.
    async fn start_incarnation(&mut self, seen: Incarnation) -> Result<(), StopReason> {
        let rolled_back = self.core.is_rewound();
        let next = tokio::select! {
            next = self.writer.next_incarnation(seen, rolled_back) => next.map_err(|failed| match failed {
                Failed::Lost => StopReason::Lost,
                Failed::Storage(error) => StopReason::Storage(Arc::new(error)),
            })?,
            // Other commands wait for the new incarnation.
            _ = self.handles.shutdown.wait_for(|shutdown| *shutdown) => return Err(StopReason::Shutdown),
        };
        // The memory of a process with a store is its storage. If that was rolled back with the machine, it is another voter.
        let renewed = (rolled_back && self.store.is_some()).then(|| {
            let mut id = [0; 16];
            getrandom::fill(&mut id).map(|()| StorageId(id)).map_err(|_| StopReason::Lost)
        });
        let renewed = renewed.transpose()?;
        let record = self.core.record().clone();
        let incarnation = next.incarnation;
        tracing::info!(%seen, %incarnation, "gossip.incarnation_raised");
        self.rng_seed = self.rng_seed.wrapping_add(1);
        let setup = Setup {
            config: self.config.clone(),
            // The boot id stays, because it identifies the process.
            identity: Identity {
                incarnation,
                storage: next.storage.or(renewed).unwrap_or(record.identity.storage),
                ..record.identity.clone()
            },
            addr: record.addr,
            seeds: self.resolved.clone(),
            metadata: record.metadata.clone(),
            durable: self.writer.durable(),
            rng_seed: self.rng_seed,
        };
        // The previous incarnation holds no leases any more, so its handles must be invalid before the next one starts.
        self.leases.invalidate_all();
        let (counters, follows) = (self.core.counters(), self.core.follows_place());
        let core = match self.store {
            Some(_) => Core::with_store(self.clocks.now(), setup, Some(&self.core)),
            None => Core::new(self.clocks.now(), setup),
        };
        let mut previous = std::mem::replace(&mut self.core, core);
        self.core.inherit_state(&mut previous);
        self.core.count_on(counters);
        if let Some(encryption) = &mut self.encryption {
            encryption.begin(self.core.identity());
        }
        if follows {
            self.core.follow_place();
        }
        self.leases.handle_rejoin(&mut self.core);
        self.feeds.handle_rejoin(&self.core, self.clocks.boot());
        self.status.send_modify(|s| s.incarnation = Some(incarnation));
        self.seen_revision = u64::MAX;
        if self.seeds.can_change() {
            // The node may have been isolated for a long time, during which the seeds may have moved.
            self.look_up();
        }
        Ok(())
    }
}

/// Why the task woke up.
enum Wake {
    /// A timer may be due.
    Alarm,
    /// There may be datagrams. The socket is read after every wake-up, whatever its cause.
    Datagrams,
    Command(Command),
    /// A write has finished; true if it succeeded.
    Written(bool),
    Store(StoreReply),
    NoHandles,
    Error(io::Error),
}
