//! Builds the task from what the builder has opened.

use std::net::SocketAddr;
use std::sync::Arc;

use tokio::sync::{broadcast, watch};
use tracing::{Instrument, Span};

use super::address_check::AddressCheck;
use super::network::Network;
use super::publisher::{Publisher, Status};
use super::seed_probe::SeedProbe;
use super::seed_refresh::SeedRefresh;
use super::wake_timer::WakeTimer;
use super::{Handles, Task};
use crate::core::driver_api::{Keys, Process};
use crate::core::{Node as Core, Setup};
use crate::driver::address_log::AddressLog;
use crate::driver::encryption::{Encryption, KeySource};
use crate::driver::end_waits::EndWaits;
use crate::driver::error::StartError;
use crate::driver::exclusion_log::ExclusionLog;
use crate::driver::exit::writer::{ExitFiles, ExitUpdates};
use crate::driver::feeds::Feeds;
use crate::driver::first_node::{FirstNode, Origin};
use crate::driver::handover::Handover;
use crate::driver::incidents::IncidentLog;
use crate::driver::initial_voters_log::InitialVotersWarning;
use crate::driver::join_log::JoinLog;
use crate::driver::joining::Joining;
use crate::driver::key_file::{KeyFile, Reader};
use crate::driver::lease_length_log::LeaseLengthWarning;
use crate::driver::leases::Leases;
use crate::driver::level_waits::LevelWaits;
use crate::driver::net::link::Link;
use crate::driver::net::socket::Capacity;
use crate::driver::no_voters::NoVotersWarning;
use crate::driver::on_eviction::OnEviction;
use crate::driver::overload_log::OverloadLog;
use crate::driver::platform::Platform;
use crate::driver::seeds::Seeds;
use crate::driver::send_waits::SendWaits;
use crate::driver::shared_status::SharedStatus;
use crate::driver::storage_writer::{Opened, StorageWriter};
use crate::driver::store_thread::StoreThread;
use crate::driver::timed_readiness::TimedReadiness;
use crate::driver::timer::Alarm;
use crate::driver::write_queue::WriteQueue;
use crate::driver::wrong_clock::{OnWrongClock, WrongClock};
use crate::{Config, Event, Identity, Metadata};

/// Everything that a task starts with.
#[derive(Debug)]
pub(crate) struct Launch {
    pub(crate) platform: Platform,
    pub(crate) config: Config,
    /// The lease length, if the user has set one.
    pub(crate) chosen_lease: Option<std::time::Duration>,
    pub(crate) identity: Identity,
    /// The advertised address.
    pub(crate) addr: SocketAddr,
    pub(crate) seeds: Seeds,
    /// The addresses of the seeds at the start.
    pub(crate) resolved: Vec<SocketAddr>,
    pub(crate) origin: Origin,
    pub(crate) metadata: Metadata,
    pub(crate) link: Box<dyn Link>,
    /// Whether the link is a UDP socket, and not a transport.
    pub(crate) has_udp_socket: bool,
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
}

/// Returns the task, for the caller to spawn.
pub(crate) fn start(
    launch: Launch,
    handles: Handles,
    events: broadcast::Sender<Event>,
    status: watch::Sender<Status>,
) -> Result<impl Future<Output = ()> + Send + use<>, StartError> {
    let clocks = launch.shared_status.clocks();
    let addr = launch.addr;
    let alarm = Alarm::new(&clocks);
    let alarm = alarm.map_err(|source| StartError::Socket {
        action: "set a timer for the",
        addr,
        source,
    })?;
    let platform = launch.platform;
    let random = || platform.random().map(u64::from_le_bytes).map_err(StartError::Random);
    let rng_seed = random()?;
    let mut encryption = None;
    if let Some((keys, file)) = launch.keys {
        let fail = |source| StartError::Thread { purpose: "read the key file", source };
        let source = if platform.is_virtual() {
            KeySource::OnRequest(file)
        } else {
            KeySource::Watched(Reader::start(file, &keys, handles.sender.clone()).map_err(fail)?)
        };
        encryption = Some(Encryption::new(&launch.config, keys, &launch.identity, source));
    }
    let writer = StorageWriter::new(launch.storage);
    let interval = launch.config.interval();
    let mut network = Network::new(launch.link, encryption, interval, launch.capacity);
    let setup = Setup {
        config: launch.config,
        identity: launch.identity,
        addr: launch.addr,
        seeds: launch.resolved.clone(),
        metadata: launch.metadata,
        durable: writer.durable(),
        rng_seed,
    };
    let handover = launch.handover.map(|Handover(parts)| {
        network.inherit_counts(parts.counts);
        parts.core
    });
    let process = Process {
        handover,
        has_store: launch.store.is_some(),
        exits: &launch.exits,
        receive_capacity: launch.capacity.min,
        cookie_secret: [random()?, random()?],
    };
    #[expect(clippy::expect_used, reason = "invariant: `Launch::handover` has been checked")]
    let mut core = Core::for_process(clocks.now(), setup, process).expect("the handover fits");
    let leases = Leases::new(launch.shared_status.clone(), handles.sender.clone()).inherit(&core);
    let publisher = Publisher::new(status, events, launch.shared_status, &core);
    let seed_probe =
        launch.has_udp_socket.then(|| SeedProbe::new(launch.seeds.bound, clocks.boot()));
    let address_check = launch.has_udp_socket.then(|| AddressCheck::new(launch.seeds.bound));
    let task = Task {
        seed_probe,
        address_check,
        initial_voters: InitialVotersWarning::new(clocks.boot()),
        incidents: IncidentLog::new(&core),
        lease_length: LeaseLengthWarning::new(launch.chosen_lease),
        end_waits: EndWaits::default(),
        send_waits: SendWaits::default(),
        joining: Joining::new(FirstNode::new(&core, launch.origin, clocks.boot()), &mut core),
        core,
        clocks,
        timer: WakeTimer::new(alarm, interval, !launch.own_thread && !platform.is_virtual()),
        platform,
        network,
        seeds: SeedRefresh::start(launch.seeds, launch.resolved, handles.sender.clone()),
        writer,
        store: launch.store,
        exit_files: launch.exit_files.map(ExitUpdates::new),
        on_eviction: launch.on_eviction,
        handles,
        leases,
        wrong_clock: WrongClock::new(launch.on_wrong_clock),
        no_voters: NoVotersWarning::default(),
        exclusions: ExclusionLog::default(),
        addresses: AddressLog::default(),
        joins: JoinLog::default(),
        overload: OverloadLog::default(),
        feeds: Feeds::default(),
        level_waits: LevelWaits::default(),
        readiness: TimedReadiness::default(),
        writes: WriteQueue::new(),
        publisher,
    };
    // The future has tens of kilobytes. A debug build would copy it in every function that passes
    // it on, which can overflow the stack.
    Ok(Box::pin(task.run().instrument(Span::current())))
}
