//! The suspected peers of a set in the order of their removal, and the recoveries that are still to
//! be reported.
//!
//! A suspect's key is cloned when it is suspected, and moved when it recovers. A heartbeat
//! therefore never allocates, whatever the type of the keys.

use alloc::collections::{BTreeMap, VecDeque};
use core::borrow::Borrow;
use core::time::Duration;

/// The place of a suspect in the order of removal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Ticket(u64);

#[derive(Debug, Clone)]
pub(super) struct Suspects<K> {
    /// Each suspect, with the time at which it was reported.
    waiting: BTreeMap<Ticket, (K, Duration)>,
    /// It has spare capacity for all suspects.
    recovered: VecDeque<K>,
    tickets_issued: u64,
}

impl<K> Suspects<K> {
    pub(super) const fn new() -> Self {
        Self { waiting: BTreeMap::new(), recovered: VecDeque::new(), tickets_issued: 0 }
    }

    /// Adds a suspect. `reported` must not be earlier than that of the previous one.
    pub(super) fn add(&mut self, peer: K, reported: Duration) -> Ticket {
        let ticket = Ticket(self.tickets_issued);
        self.tickets_issued += 1;
        self.waiting.insert(ticket, (peer, reported));
        self.recovered.reserve(self.waiting.len());
        ticket
    }

    /// Turns a suspect into a recovery to report.
    pub(super) fn recover(&mut self, ticket: Ticket) {
        if let Some((peer, _)) = self.waiting.remove(&ticket) {
            self.recovered.push_back(peer);
        }
    }

    /// Drops whatever would still be reported about a peer.
    pub(super) fn forget<Q>(&mut self, peer: &Q, ticket: Option<Ticket>)
    where
        K: Borrow<Q>,
        Q: Ord + ?Sized,
    {
        match ticket {
            Some(ticket) => drop(self.waiting.remove(&ticket)),
            None => self.recovered.retain(|recovered| recovered.borrow() != peer),
        }
    }

    pub(super) fn has_recovered(&self) -> bool {
        !self.recovered.is_empty()
    }

    pub(super) fn pop_recovered(&mut self) -> Option<K> {
        self.recovered.pop_front()
    }

    /// When the oldest suspect was reported.
    pub(super) fn oldest(&self) -> Option<Duration> {
        self.waiting.first_key_value().map(|(_, &(_, reported))| reported)
    }

    pub(super) fn pop_oldest(&mut self) -> Option<K> {
        self.waiting.pop_first().map(|(_, (peer, _))| peer)
    }
}
