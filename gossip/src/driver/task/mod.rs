//! The one task of a node.
//!
//! Each round, the task waits for something to happen, receives what has arrived, a flood aside, and runs commands. Only
//! then does it let time pass, so that what was heard counts before what was not. Finally it sends and publishes.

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
use super::feeds::Feeds;
use super::handover::Handover;
use super::key_file::{KeyFile, Reader};
use super::leases::Leases;
use super::no_voters::NoVotersWarning;
use super::seeds::Seeds;
use super::wrong_clock::{OnWrongClock, WrongClock};
use crate::core::{Comebacks, End, Node as Core, Over, Setup, Why};
use crate::driver::blocked_runtime::Blocked;
use crate::driver::encryption::{self, Sealing};
use crate::driver::net::batch::Batch;
use crate::driver::net::link::Link;
use crate::driver::net::socket::Room;
use crate::driver::net::udp::Udp;
use crate::driver::shared_status::SharedStatus;
use crate::driver::storage_writer::{Failed, Opened, StorageWriter};
use crate::driver::timer::Alarm;
use crate::driver::wakeups::Wakeups;
use crate::output::advice;
use crate::seal::Keys;
use crate::{Config, DATAGRAM_MAX, Event, GenesisId, Identity, Incarnation, LeaseState, Metadata, Refusal};

/// The most datagrams received in one round, however many the receive buffer can hold: a flood delays timers by as long as they take.
const RECEIVE_MAX: usize = 1 << 16;
/// The most commands run in one round.
const COMMANDS_MAX: usize = 64;
/// How often names are looked up even if nothing seems wrong: the host behind a name may have been replaced.
const LOOKUP_EVERY: Duration = Duration::from_secs(60);

/// What a node does once it is on record as dead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum OnEviction {
    /// The node comes back by itself, as a new life with a higher incarnation.
    #[default]
    Return,
    /// The node stops, and its operator decides what to do.
    Stop,
}

/// The task's ends of the channels from the handles.
#[derive(Debug)]
pub(crate) struct Handles {
    /// For helpers of the task that answer with a command. Weak, because the task must not keep itself alive.
    pub(crate) commander: mpsc::WeakSender<Command>,
    pub(crate) commands: mpsc::Receiver<Command>,
    /// Whether the task is to stop, since commands are not always read. The task also stops when no handle is left.
    pub(crate) ending: watch::Receiver<bool>,
}

/// What handles can see of the task at any time.
#[derive(Debug, Clone, Default)]
pub(crate) struct Status {
    /// Changes whenever members or opinions change, and keeps growing when the core begins another life.
    pub(crate) revision: u64,
    /// Whether the core has said that it is ready.
    pub(crate) ready: bool,
    /// The history that the node follows, once it knows one.
    pub(crate) genesis: Option<GenesisId>,
    /// The incarnation in which the core lives now; `None` before its first life has begun.
    pub(crate) incarnation: Option<Incarnation>,
    /// Why the task has ended, if it has. By then the socket and the storage are free again.
    pub(crate) stopped: Option<StopReason>,
}

/// Everything that a task starts with.
#[derive(Debug)]
pub(crate) struct Launch {
    pub(crate) config: Config,
    pub(crate) identity: Identity,
    /// Where others reach this node.
    pub(crate) addr: SocketAddr,
    pub(crate) seeds: Seeds,
    /// The addresses of the seeds at the start.
    pub(crate) resolved: Vec<SocketAddr>,
    pub(crate) metadata: Metadata,
    pub(crate) socket: Udp,
    /// Where heartbeats arrive, if the system sorts datagrams.
    pub(crate) heartbeats: Option<Udp>,
    /// How much a socket's receive buffer holds.
    pub(crate) room: Room,
    /// The cluster's keys, and the file that they come from.
    pub(crate) keys: Option<(Keys, KeyFile)>,
    pub(crate) storage: Option<Opened>,
    /// The state of the previous process, which has been checked against all the above.
    pub(crate) handover: Option<Handover>,
    pub(crate) on_eviction: OnEviction,
    pub(crate) on_wrong_clock: OnWrongClock,
    /// Whether the runtime runs nothing but this node.
    pub(crate) apart: bool,
    pub(crate) board: Arc<SharedStatus>,
    #[cfg(feature = "faults")]
    pub(crate) faults: Option<crate::driver::net::faults::LinkFaults>,
}

/// Starts the task, which gets its ends of the channels to the handles, and returns a handle to it.
pub(crate) fn start(
    launch: Launch,
    handles: Handles,
    events: broadcast::Sender<Event>,
    status: watch::Sender<Status>,
) -> Result<JoinHandle<()>, StartError> {
    let clocks = launch.board.clocks();
    let addr = launch.addr;
    let alarm = Alarm::new();
    let alarm = alarm.map_err(|source| StartError::Socket { action: "set a timer for the", addr, source })?;
    let rng_seed = getrandom::u64().map_err(|e| StartError::Random(e.into()))?;
    #[cfg_attr(not(feature = "faults"), expect(unused_mut, reason = "only faults change it"))]
    let mut link = Link::new(launch.socket, launch.heartbeats, launch.config.watch_interval);
    #[cfg(feature = "faults")]
    link.set_emulator(launch.faults.map(crate::driver::net::faults::Emulator::new));
    let mut sealing = match launch.keys {
        None => None,
        Some((keys, file)) => {
            let fail = |source| StartError::Thread { purpose: "read the key file", source };
            let reader = Reader::start(file, &keys, handles.commander.clone()).map_err(fail)?;
            Some(Sealing::new(&launch.config, keys, &launch.identity, reader))
        }
    };
    let writer = StorageWriter::new(launch.storage);
    let wakeups = Wakeups::new(launch.config.interval(), launch.room.least);
    let blocked = (!launch.apart).then(|| Blocked::new(launch.config.interval()));
    let setup = Setup {
        config: launch.config.clone(),
        identity: launch.identity,
        addr: launch.addr,
        seeds: launch.resolved.clone(),
        metadata: launch.metadata,
        durable: writer.durable(),
        rng_seed,
    };
    let core = match launch.handover {
        Some(Handover(parts)) => {
            sealing.iter_mut().for_each(|sealing| sealing.continue_after(parts.counts.clone()));
            #[expect(clippy::expect_used, reason = "invariant: `Launch::handover` has been checked")]
            Core::take_over(clocks.now(), setup, parts.core).expect("the handover fits")
        }
        None => Core::new(clocks.now(), setup),
    };
    let leases = Leases::new(launch.board, handles.commander.clone()).inherit(&core);
    status.send_modify(|s| s.incarnation = Some(core.identity().incarnation));
    let seed_changes = launch.seeds.can_change().then(|| {
        let forward =
            launch.seeds.clone().forward_changes(launch.resolved.clone(), handles.commander.clone());
        tokio::spawn(forward)
    });
    let task = Task {
        clocks,
        link,
        sealing,
        core,
        config: launch.config,
        seeds: launch.seeds,
        resolved: launch.resolved,
        writer,
        on_eviction: launch.on_eviction,
        wrong_clock: WrongClock::new(launch.on_wrong_clock),
        comebacks: Comebacks::default(),
        comeback: None,
        feeds: Feeds::default(),
        no_voters: NoVotersWarning::default(),
        leases,
        rng_seed,
        handles,
        events,
        status,
        seen_revision: 0,
        receive_errors: 0,
        seed_changes,
        lookup_due: LOOKUP_EVERY,
        outgoing: Box::new([0; DATAGRAM_MAX]),
        incoming: Batch::new(),
        alarm,
        alarm_at: None,
        wakeups,
        receive_max: launch.room.most.min(RECEIVE_MAX),
        blocked,
    };
    let span = tracing::info_span!("gossip", node = %task.core.identity().id);
    Ok(tokio::spawn(task.run().instrument(span)))
}

struct Task {
    clocks: Clocks,
    link: Link,
    /// Between the core and the link, if the cluster has keys.
    sealing: Option<Sealing>,
    core: Core,
    config: Config,
    seeds: Seeds,
    /// The latest addresses of the seeds.
    resolved: Vec<SocketAddr>,
    writer: StorageWriter,
    on_eviction: OnEviction,
    wrong_clock: WrongClock,
    comebacks: Comebacks,
    /// When the next life begins, if this one is over.
    comeback: Option<Duration>,
    leases: Leases,
    feeds: Feeds,
    no_voters: NoVotersWarning,
    rng_seed: u64,
    handles: Handles,
    events: broadcast::Sender<Event>,
    status: watch::Sender<Status>,
    seen_revision: u64,
    receive_errors: u32,
    /// Sends new addresses of the seeds as commands, if any seed is a name.
    seed_changes: Option<JoinHandle<()>>,
    /// On the `boot` clock, as all times here.
    lookup_due: Duration,
    outgoing: Box<[u8; DATAGRAM_MAX]>,
    incoming: Batch,
    alarm: Alarm,
    /// When it will ring, if it is set.
    alarm_at: Option<Duration>,
    wakeups: Wakeups,
    /// The most datagrams received from one queue in a round: as many as it can hold. So each round takes in all heartbeats that had
    /// arrived when it began.
    receive_max: usize,
    /// Present if other tasks may block the runtime.
    blocked: Option<Blocked>,
}

impl Task {
    async fn run(mut self) {
        let reason = self.live().await;
        tracing::info!(%reason, "gossip.stopped");
        // The handles of leases must be dead before anything else ends.
        let Self { link, mut writer, status, seed_changes, leases, feeds, core, handles, .. } = self;
        drop(leases);
        // A disk may hang. Nobody who waits for the address, or for the end of a lease, is to wait for the disk too.
        drop((feeds, link, handles));
        if let Some(seed_changes) = seed_changes {
            seed_changes.abort();
        }
        if core.is_rewound() {
            // Whatever ended the process, its next start must not take this disk for what it was (I3).
            let highest = core.over().map_or(core.identity().incarnation, |over| over.highest);
            if let Err(failed) = writer.next_incarnation(highest, true).await {
                tracing::error!(?failed, "gossip.storage_still_rewound");
            }
        }
        // Whoever waits for the end may open the same directory at once, so the write has to be over.
        writer.settle().await;
        drop(writer);
        status.send_modify(|s| s.stopped = Some(reason));
    }

    async fn live(&mut self) -> StopReason {
        loop {
            if let Some(reason) = self.drain_core() {
                return reason;
            }
            if *self.handles.ending.borrow() {
                return StopReason::Shutdown;
            }
            self.comebacks.note(self.clocks.boot(), self.core.is_well());
            if let Some(over) = self.core.over()
                && self.may_come_back(over.why)
                && let Err(reason) = self.start_incarnation(over.highest).await
            {
                return reason;
            }
            let wake = self.wait().await;
            let alarm = matches!(wake, Wake::Alarm);
            match self.receive() {
                Ok(true) => {}
                // More datagrams are waiting. Other tasks of this thread run before they are fetched.
                Ok(false) => yield_now().await,
                Err(error) => return StopReason::Socket(Arc::new(error)),
            }
            if let Wake::Written(good) = wake {
                self.core.handle_written(self.clocks.now(), good);
            }
            if let Some(reason) = self.obey(wake) {
                return reason;
            }
            if alarm {
                self.on_alarm();
            }
        }
    }

    /// Whether it is time for the next life.
    fn may_come_back(&mut self, why: Why) -> bool {
        let now = self.clocks.boot();
        let at = *self.comeback.get_or_insert_with(|| {
            let wait = self.comebacks.wait(why);
            if wait > Duration::ZERO {
                let advice = "hardly anybody hears this node: look at its network, and at firewalls between it and the voters";
                tracing::warn!(?wait, advice, "gossip.comes_back_later");
            }
            now + wait
        });
        self.comeback.take_if(|_| now >= at).is_some()
    }

    /// Lets time pass in the core if a timer of the core is due, and looks names up if it is time for that.
    fn on_alarm(&mut self) {
        let now = self.clocks.now();
        if self.core.poll_timeout().is_some_and(|at| at <= now.boot) {
            self.core.handle_timeout(now);
        }
        if self.seeds.can_change() && (now.boot >= self.lookup_due || self.core.takes_seeds()) {
            self.look_up();
        }
    }

    /// Waits for a timer, a write, a datagram or a command. Timers come first, so that a flood cannot hide them.
    async fn wait(&mut self) -> Wake {
        self.attend();
        if let Err(error) = self.set_alarm() {
            return Wake::Broken(error);
        }
        let due = self.alarm_at;
        self.blocked.iter_mut().for_each(Blocked::waits);
        let wake = poll_fn(|cx| {
            match self.alarm.poll(cx) {
                Poll::Ready(Ok(())) => {
                    self.alarm_at = None;
                    return Poll::Ready(Wake::Alarm);
                }
                Poll::Ready(Err(error)) => return Poll::Ready(Wake::Broken(error)),
                Poll::Pending => {}
            }
            if let Poll::Ready(good) = self.writer.poll(cx) {
                return Poll::Ready(Wake::Written(good));
            }
            match self.link.poll_readable(cx) {
                Poll::Ready(Ok(())) => return Poll::Ready(Wake::Datagrams),
                Poll::Ready(Err(error)) => return Poll::Ready(Wake::Broken(error)),
                Poll::Pending => {}
            }
            self.handles.commands.poll_recv(cx).map(|command| command.map_or(Wake::Abandoned, Wake::Command))
        })
        .await;
        if let (Wake::Alarm, Some(due), Some(blocked)) = (&wake, due, &mut self.blocked) {
            blocked.woken(due, self.clocks.boot());
        }
        wake
    }

    /// Decides whether heartbeats wake the task from now on, or wait until something else does.
    fn attend(&mut self) {
        let now = self.clocks.boot();
        let rests = self.wakeups.rests(now, self.link.is_patient() && self.core.heartbeats_can_wait(now));
        if let Err(error) = self.link.set_watched(!rests) {
            // The system has no room to watch the socket now. Looking at each timer is enough until the next attempt.
            tracing::debug!(%error, "gossip.socket_not_watched");
        }
    }

    /// Sets the alarm anew if it would ring too late. An alarm that would ring too early is left alone until that moment
    /// is near, because the wanted moment often moves further on by then, as it does with each heartbeat that arrives.
    fn set_alarm(&mut self) -> io::Result<()> {
        let now = self.clocks.boot();
        let lookup = self.seeds.can_change().then_some(self.lookup_due);
        let link = self.link.due().map(|due| now + due.saturating_duration_since(Instant::now()));
        // Only a core that has stopped has no timer, and the task does not wait for such a core.
        let far = now + Duration::from_secs(3600);
        let neglect = self.leases.next_neglect();
        let feeds = self.feeds.due(&self.core);
        let wanted = [self.core.poll_timeout(), link, lookup, neglect, feeds, self.comeback]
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
    fn obey(&mut self, wake: Wake) -> Option<StopReason> {
        let mut next = match wake {
            Wake::Broken(error) => return Some(StopReason::Socket(Arc::new(error))),
            Wake::Abandoned => return Some(StopReason::Shutdown),
            Wake::Command(command) => Some(command),
            Wake::Alarm | Wake::Datagrams | Wake::Written(_) => None,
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
                Command::Settle(done) => {
                    self.leases.settle(&mut self.core);
                    _ = done.map(|done| done.send(()));
                }
                Command::Keys(ask) => match &mut self.sealing {
                    Some(sealing) => sealing.obey(&self.core, ask),
                    None => encryption::refuse(ask),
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

    /// Sends what the core wants to send, and publishes what has happened. Returns the reason to stop, if there is one.
    fn drain_core(&mut self) -> Option<StopReason> {
        let barred = self.wrong_clock.bars(self.core.is_clock_off(), self.clocks.boot());
        self.leases.bar(&mut self.core, barred);
        // This comes first: handles must be dead before anybody else is told that their leases are free (T1).
        self.leases.settle(&mut self.core);
        // The write begins before anything is sent. Messages that depend on it stay in the core until it has succeeded.
        if self.writer.is_idle()
            && let Some(durable) = self.core.poll_write()
        {
            self.writer.begin(durable.clone());
        }
        while let Some(transmit) = self.core.poll_transmit(&mut self.outgoing) {
            let plain = &self.outgoing[..transmit.len];
            match &mut self.sealing {
                Some(sealing) => {
                    sealing.seal(&mut self.core, plain, |sealed| self.link.send(transmit.to, sealed));
                }
                None => self.link.send(transmit.to, plain),
            }
        }
        self.sealing.iter_mut().for_each(Sealing::answered);
        self.link.flush();
        self.link.update_counters(self.core.counters_mut());
        self.feeds.refresh(&self.core, || self.clocks.boot());
        self.no_voters.check(&self.core, || self.clocks.now());
        while let Some(event) = self.core.poll_event() {
            self.publish(event);
        }
        // Taken from the core's state, not from its events, since events may have been lost.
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

    /// The reason to stop, if there is one: the core has stopped, or was evicted and is not to return.
    fn reason_to_stop(&self) -> Option<StopReason> {
        match self.core.end() {
            Some(End::Superseded { incarnation }) => return Some(StopReason::Superseded { incarnation }),
            Some(End::Left { acknowledged, told }) => return Some(StopReason::Left { acknowledged, told }),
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
        self.note(&event);
        // There may be no subscribers.
        _ = self.events.send(event);
    }

    /// Does what an event requires of the driver itself. Events may be lost, so nothing here depends on seeing each one.
    fn note(&mut self, event: &Event) {
        tracing::debug!(?event, "gossip.event");
        match *event {
            Event::Lease { ref lease, state: LeaseState::Denied(denial), .. } => {
                self.leases.on_denied(&self.core, lease, denial);
            }
            Event::Lagged { .. } => self.leases.insist(&mut self.core),
            Event::SeedsSilent { .. } if self.seeds.can_change() => self.look_up(),
            Event::Refused { by, reason: Refusal::Rewound { highest } } if self.core.is_rewound() => {
                tracing::error!(%by, %highest, "gossip.storage_rewound");
            }
            ref other => advice::warn_of(other),
        }
    }

    /// Looks all names up again. The core gets each change as a command.
    fn look_up(&mut self) {
        self.lookup_due = self.clocks.boot() + LOOKUP_EVERY;
        self.seeds.look_up();
    }

    /// Begins another life above the incarnation that others have seen. The last one was evicted or began too low, for example
    /// because the storage was older than what others remember, or because there is none and the wall clock went back.
    async fn start_incarnation(&mut self, seen: Incarnation) -> Result<(), StopReason> {
        let rewound = self.core.is_rewound();
        let instance = tokio::select! {
            instance = self.writer.next_incarnation(seen, rewound) => instance.map_err(|failed| match failed {
                Failed::Lost => StopReason::Lost,
                Failed::Storage(error) => StopReason::Storage(Arc::new(error)),
            })?,
            // All other commands wait for the next life.
            _ = self.handles.ending.wait_for(|ending| *ending) => return Err(StopReason::Shutdown),
        };
        let record = self.core.record().clone();
        let incarnation = instance.incarnation;
        tracing::info!(%seen, %incarnation, "gossip.incarnation_raised");
        self.rng_seed = self.rng_seed.wrapping_add(1);
        let setup = Setup {
            config: self.config.clone(),
            // The boot id stays, because it identifies the process.
            identity: Identity {
                incarnation,
                storage: instance.storage.unwrap_or(record.identity.storage),
                ..record.identity.clone()
            },
            addr: record.addr,
            seeds: self.resolved.clone(),
            metadata: record.metadata.clone(),
            durable: self.writer.durable(),
            rng_seed: self.rng_seed,
        };
        // The former life owns nothing any more, so its handles must be dead before another life begins.
        self.leases.kill_all();
        let (counters, follows) = (self.core.counters(), self.core.follows_place());
        self.core = Core::new(self.clocks.now(), setup);
        self.core.count_on(counters);
        if let Some(sealing) = &mut self.sealing {
            sealing.begin(self.core.identity());
        }
        if follows {
            self.core.follow_place();
        }
        self.leases.begin_again(&mut self.core);
        self.feeds.handle_rejoin(&self.core, self.clocks.boot());
        self.status.send_modify(|s| s.incarnation = Some(incarnation));
        self.seen_revision = u64::MAX;
        if self.seeds.can_change() {
            // The node may have been alone for long, and those it knew may have moved.
            self.look_up();
        }
        Ok(())
    }
}

/// Why the task woke up.
enum Wake {
    /// A timer may be due.
    Alarm,
    /// There may be datagrams. The socket is looked at after every wait, whatever ended it.
    Datagrams,
    Command(Command),
    /// A write has ended. True if it succeeded.
    Written(bool),
    /// No handle is left.
    Abandoned,
    Broken(io::Error),
}
