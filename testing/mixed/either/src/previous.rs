//! A node of the latest release, with today's types.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use today::Member;
use today::core::quorum::{Durable, Moment, Wanted};
use today::core::{DATAGRAM_MAX, Now, Setup, Transmit};
use today::lease::{Epoch, LeaseName};
use today::voters::{QuorumStatus, View};
use today::{Event, Identity, NodeId, Record, Suspicion, Verdict};

use released::core::Node;
use today::core::{Rejoin, RejoinReason, RejoinSetup};
use today::store::{StoreReply, StoreRequest, Version};
use today::wire::ExitNotice;

use crate::SuspicionLevel;
use crate::state::{Batch, Snapshot};
use crate::translate as to;

/// The node, and what it would show by reference, in today's types.
#[derive(Debug, Clone)]
pub struct Old {
    node: Node,
    identity: Identity,
    record: (Arc<released::Record>, Arc<Record>),
    view: Option<(Arc<released::voters::View>, Arc<View>)>,
    leases: Vec<(LeaseName, Wanted)>,
    writing: Option<Durable>,
}

impl Old {
    pub fn new(now: Now, setup: &Setup) -> Self {
        Self::of(Node::new(to::now(now), to::setup(setup)))
    }

    fn of(node: Node) -> Self {
        let identity = to::today(node.identity());
        let record = (node.record().clone(), to::today(node.record()));
        let mut old =
            Self { node, identity, record, view: None, leases: Vec::new(), writing: None };
        old.look();
        old
    }

    /// Changes the node, and notes what it shows from then on.
    fn act<R>(&mut self, act: impl FnOnce(&mut Node) -> R) -> R {
        let done = act(&mut self.node);
        self.look();
        done
    }

    fn look(&mut self) {
        let record = self.node.record();
        if !Arc::ptr_eq(record, &self.record.0) {
            self.record = (record.clone(), to::today(record));
        }
        let view = self.node.quorum().view();
        let same =
            |view: &&Arc<_>| self.view.as_ref().is_some_and(|(known, _)| Arc::ptr_eq(known, view));
        if view.filter(same).is_none() {
            self.view = view.map(|view| (view.clone(), to::today(view)));
        }
        let leases = self.node.quorum().leases();
        self.leases =
            leases.map(|(lease, wanted)| (to::today(lease), to::wanted(wanted))).collect();
    }

    pub fn handle_arrived(&mut self, now: Now, arrived: Duration, from: SocketAddr, bytes: &[u8]) {
        self.act(|node| node.handle_arrived(to::now(now), arrived, from, bytes));
    }

    pub fn handle_timeout(&mut self, now: Now) {
        self.act(|node| node.handle_timeout(to::now(now)));
    }

    pub fn handle_written(&mut self, now: Now, good: bool) {
        self.act(|node| node.handle_written(to::now(now), good));
    }

    pub fn poll_write(&mut self) -> Option<&Durable> {
        self.writing = self.node.poll_write().map(to::today);
        self.writing.as_ref()
    }

    pub fn poll_transmit(&mut self, buf: &mut [u8; DATAGRAM_MAX]) -> Option<Transmit> {
        self.node.poll_transmit(buf).map(|sent| Transmit { to: sent.to, len: sent.len })
    }

    pub fn poll_event(&mut self) -> Option<Event> {
        std::iter::from_fn(|| self.node.poll_event()).find_map(|event| to::event(&event))
    }

    pub fn poll_timeout(&self) -> Option<Duration> {
        self.node.poll_timeout()
    }

    pub fn can_wait(&self, now: Duration) -> bool {
        self.node.can_wait(now)
    }

    pub fn is_ready(&self) -> bool {
        self.node.is_ready()
    }

    pub fn is_overloaded(&self) -> bool {
        self.node.is_overloaded()
    }

    pub fn is_stopped(&self) -> bool {
        self.node.is_stopped()
    }

    pub fn revision(&self) -> u64 {
        self.node.revision()
    }

    pub fn identity(&self) -> &Identity {
        &self.identity
    }

    pub fn record(&self) -> &Arc<Record> {
        &self.record.1
    }

    pub fn members(&self) -> Vec<Member> {
        self.node.members().map(|member| to::member(&member)).collect()
    }

    pub fn member(&self, id: &NodeId) -> Option<Member> {
        self.node.member(&to::released(id)).map(|member| to::member(&member))
    }

    pub fn suspicion(&self, id: &NodeId, now: Duration) -> Vec<Suspicion> {
        let said = self.node.suspicion(&to::released(id), now);
        let said = said.iter().map(|said| Suspicion {
            observer: to::today(&said.observer),
            opinion: to::today(&said.opinion),
            phi: said.phi,
        });
        said.collect()
    }

    pub fn suspicion_level(&self, id: &NodeId, now: Duration) -> Option<SuspicionLevel> {
        let level = self.node.suspicion_level(&to::released(id), now)?;
        Some(SuspicionLevel { value: level.value, incarnation: to::today(&level.incarnation) })
    }

    pub fn verdict(&self, id: &NodeId) -> Verdict {
        to::verdict(self.node.verdict(&to::released(id)))
    }

    pub fn rejected_all(&self) -> u64 {
        self.node.counters().rejected_all()
    }

    pub fn pauses(&self) -> u64 {
        self.node.counters().pauses
    }

    pub fn view(&self) -> Option<&Arc<View>> {
        self.view.as_ref().map(|(_, view)| view)
    }

    pub fn leases(&self) -> &[(LeaseName, Wanted)] {
        &self.leases
    }

    pub fn holds(&self, lease: &LeaseName) -> Option<Epoch> {
        self.node.quorum().holds(&to::released(lease)).map(|token| to::today(&token))
    }

    pub fn lease_until(&self) -> Moment {
        let until = self.node.quorum().lease_until();
        Moment { boot: until.boot, raw: until.raw }
    }

    pub fn quorum_status(&self) -> QuorumStatus {
        to::today(&self.node.quorum().quorum_status())
    }
}

/// Commands.
impl Old {
    fn command<T, E: ToString>(
        &mut self,
        order: impl FnOnce(&mut Node) -> Result<T, E>,
    ) -> Result<T, String> {
        self.act(order).map_err(|error| error.to_string())
    }

    pub fn set_addr(&mut self, now: Now, addr: SocketAddr) -> Result<(), String> {
        self.command(|node| node.set_addr(to::now(now), addr))
    }

    pub fn set_seeds(&mut self, now: Now, seeds: Vec<SocketAddr>) {
        self.act(|node| node.set_seeds(to::now(now), seeds));
    }

    pub fn set_metadata(&mut self, now: Now, key: &str, value: &str) -> Result<bool, String> {
        self.command(|node| node.set_metadata(to::now(now), key, value))
    }

    pub fn announce_pause(&mut self, now: Now, max: Duration) -> Result<(), String> {
        self.command(|node| node.announce_pause(to::now(now), max))
    }

    pub fn leave(&mut self, now: Now) -> Result<(), String> {
        self.command(|node| node.leave(to::now(now)))
    }

    pub fn acquire(&mut self, now: Now, lease: &LeaseName) -> Result<bool, String> {
        self.command(|node| node.acquire(to::now(now), &to::released(lease)))
    }

    pub fn release(&mut self, now: Now, lease: &LeaseName) -> Result<bool, String> {
        self.command(|node| node.release(to::now(now), &to::released(lease)))
    }

    pub fn change_voters(&mut self, now: Now, names: &[NodeId]) -> Result<(), String> {
        let names: Vec<_> = names.iter().map(to::released).collect();
        self.command(|node| node.change_voters(to::now(now), &names))
    }

    pub fn introduce(&mut self, now: Now, records: impl IntoIterator<Item = Arc<Record>>) {
        let records: Vec<_> = records.into_iter().map(|record| to::released(&record)).collect();
        self.act(|node| node.introduce(to::now(now), records));
    }
}

/// Rejoining, the store, exit notices and key/value state.
impl Old {
    pub fn poll_rejoin(&mut self, now: Duration) -> Option<Rejoin> {
        self.node.poll_rejoin(now)?;
        self.must_rejoin()
    }

    pub fn rejoin_due(&self) -> Option<Duration> {
        self.node.rejoin_due()
    }

    pub fn is_rolled_back(&self) -> bool {
        self.node.is_rolled_back()
    }

    pub fn rejoin(&mut self, now: Now, setup: RejoinSetup) {
        let setup = released::core::RejoinSetup {
            incarnation: to::released(&setup.incarnation),
            storage: to::released(&setup.storage),
            durable: to::released(&setup.durable),
        };
        self.act(|node| node.rejoin(to::now(now), setup));
        self.identity = to::today(self.node.identity());
    }

    pub fn heartbeats_can_wait(&self, now: Duration) -> bool {
        self.node.heartbeats_can_wait(now)
    }

    pub fn is_well(&self) -> bool {
        self.node.is_well()
    }

    pub fn must_rejoin(&self) -> Option<Rejoin> {
        use released::core::RejoinReason as Of;
        let over = self.node.must_rejoin()?;
        let why = match over.why {
            Of::Evicted { epoch } => RejoinReason::Evicted { epoch: to::today(&epoch) },
            Of::TooLow => RejoinReason::TooLow,
            Of::BelowLowWaterMark => RejoinReason::BelowLowWaterMark,
            Of::RolledBack => RejoinReason::RolledBack,
            other => panic!("this release has no {other:?}"),
        };
        Some(Rejoin { highest: to::today(&over.highest), why })
    }

    pub fn poll_seed_refresh(&mut self) -> bool {
        self.node.poll_seed_refresh()
    }

    pub fn raise_cluster_version(&mut self, now: Now) -> Result<(), String> {
        self.command(|node| node.raise_cluster_version(to::now(now)))
    }

    pub fn with_store(now: Now, setup: &Setup) -> Self {
        Self::of(Node::with_store(to::now(now), to::setup(setup), None))
    }

    pub fn poll_store(&mut self) -> Option<StoreRequest> {
        use released::store::StoreRequest as Of;
        Some(match self.node.poll_store()? {
            Of::Read => StoreRequest::Read,
            Of::Swap { expected, record } => StoreRequest::Swap {
                expected: expected.map(|it| Version::new(it.as_str())),
                record,
            },
            other => panic!("this release has no {other:?}"),
        })
    }

    pub fn handle_store(&mut self, now: Now, reply: StoreReply) {
        use released::store::{StoreError, StoreReply as To};
        let version = |of: Version| released::store::Version::new(of.as_str());
        let reply = match reply {
            StoreReply::Read(found) => To::Read(found.map(|(of, record)| (version(of), record))),
            StoreReply::Swapped(of) => To::Swapped(of.map(version)),
            StoreReply::Failed(error) => To::Failed(StoreError::new(error)),
            other => panic!("this release has no {other:?}"),
        };
        self.act(|node| node.handle_store(to::now(now), reply));
    }

    pub fn handle_port_unreachable(&mut self, now: Now, to: SocketAddr, sent: Duration) {
        self.act(|node| node.handle_port_unreachable(to::now(now), to, sent));
    }

    pub fn exit_recipients(&self) -> impl Iterator<Item = SocketAddr> {
        self.node.exit_recipients()
    }

    pub fn handle_exit(&mut self, now: Now, notice: &ExitNotice) {
        let notice =
            released::wire::ExitNotice::new(to::released(&notice.process), notice.frees_leases);
        self.act(|node| node.handle_exit(to::now(now), &notice));
    }

    pub fn forget(&mut self, now: Now, id: &NodeId) -> Result<(), String> {
        self.command(|node| node.forget(to::now(now), &to::released(id)))
    }

    pub fn write_state(&mut self, now: Now, batch: &Batch) -> Result<u64, String> {
        self.command(|node| node.write_state(to::now(now), &batch.into()))
    }

    pub fn state(&self) -> Option<&Snapshot> {
        Some(self.node.state()?)
    }

    pub fn flush_state(&mut self, now: Now) -> u64 {
        self.act(|node| node.flush_state(to::now(now)))
    }

    pub fn retry_write(&mut self, now: Now) -> bool {
        self.act(|node| node.retry_write(to::now(now)))
    }
}
