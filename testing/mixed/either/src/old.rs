//! A node of a release, with today's types. This file is compiled once for each release, whose
//! module adds what differs.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use today::core::quorum::{Durable, Moment, Wanted};
use today::core::{DATAGRAM_MAX, Member, Now, Setup, Transmit};
use today::lease::{Epoch, LeaseName};
use today::voters::{QuorumStatus, View};
use today::{Event, Identity, NodeId, Record, Suspicion, Verdict};

use super::rejoin::Driver;
use super::released::core::Node;
use super::{released, translate as to};

/// The node, and what it would show by reference, in today's types.
#[derive(Debug, Clone)]
pub struct Old {
    pub(super) node: Node,
    pub(super) driver: Driver,
    pub(super) identity: Identity,
    record: (Arc<released::Record>, Arc<Record>),
    view: Option<(Arc<released::View>, Arc<View>)>,
    leases: Vec<(LeaseName, Wanted)>,
    writing: Option<Durable>,
}

impl Old {
    pub fn new(now: Now, setup: &Setup) -> Self {
        Self::of(Node::new(to::now(now), to::setup(setup)), setup)
    }

    pub(super) fn of(node: Node, setup: &Setup) -> Self {
        let identity = to::today(node.identity());
        let record = (node.record().clone(), to::today(node.record()));
        let driver = Driver::new(setup.clone());
        let mut old =
            Self { node, driver, identity, record, view: None, leases: Vec::new(), writing: None };
        old.look();
        old
    }

    /// Whether the release can start from this disk.
    pub fn reads(durable: &Durable) -> bool {
        let level = durable.view.as_ref().map_or(0, |view| view.level().get());
        (0..=super::LEVEL_MAX).contains(&level)
            && released::wire::unpack::<released::core::quorum::Durable>(&today::wire::pack(
                durable,
            ))
            .is_ok()
    }

    /// Changes the node, and notes what it shows from then on.
    pub(super) fn act<R>(&mut self, act: impl FnOnce(&mut Node) -> R) -> R {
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

    pub fn verdict(&self, id: &NodeId) -> Verdict {
        to::verdict(self.node.verdict(&to::released(id)))
    }

    pub fn rejected_all(&self) -> u64 {
        self.driver.rejected() + self.node.counters().rejected_all()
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
        to::today(&self.node.quorum().standing())
    }
}

/// Commands.
impl Old {
    pub(super) fn command<T, E: ToString>(
        &mut self,
        order: impl FnOnce(&mut Node) -> Result<T, E>,
    ) -> Result<T, String> {
        self.act(order).map_err(|error| error.to_string())
    }

    pub fn set_addr(&mut self, now: Now, addr: SocketAddr) -> Result<(), String> {
        self.command(|node| node.set_addr(to::now(now), addr))
    }

    pub fn set_seeds(&mut self, now: Now, seeds: Vec<SocketAddr>) {
        self.driver.set_seeds(seeds.clone());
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
