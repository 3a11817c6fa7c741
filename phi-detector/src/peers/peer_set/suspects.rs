//! The suspected peers of a set in the order of their removal, and the recoveries that are still to
//! be reported.
//!
//! A suspect's key is cloned when it is suspected, and stays here until its recovery or removal is
//! reported. A heartbeat therefore never allocates, whatever the type of the keys.

use super::restart::SignsOfRestart;
use alloc::collections::{BTreeMap, VecDeque};
use core::num::NonZeroU64;
use core::time::Duration;

/// The place of a suspect in the order of removal. No ticket is issued twice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Ticket(NonZeroU64);

#[derive(Debug, Clone)]
struct Suspect<K> {
    peer: K,
    /// When its level reached the threshold.
    since: Duration,
    reported: Duration,
    /// `None` once it has recovered.
    signs_of_restart: Option<SignsOfRestart>,
}

#[derive(Debug, Clone)]
pub(super) struct Suspects<K> {
    suspects: BTreeMap<Ticket, Suspect<K>>,
    /// The suspects that have recovered, including some that were forgotten since. It has spare
    /// capacity for all suspects.
    recovered: VecDeque<Ticket>,
    next_ticket: NonZeroU64,
}

impl<K> Suspects<K> {
    pub(super) const fn new() -> Self {
        Self { suspects: BTreeMap::new(), recovered: VecDeque::new(), next_ticket: NonZeroU64::MIN }
    }

    /// Adds a suspect. `reported` must not be earlier than that of the previous one.
    pub(super) fn add(&mut self, peer: K, since: Duration, reported: Duration) -> Ticket {
        let ticket = Ticket(self.next_ticket);
        self.next_ticket = self.next_ticket.saturating_add(1);
        let signs_of_restart = Some(SignsOfRestart::default());
        self.suspects.insert(ticket, Suspect { peer, since, reported, signs_of_restart });
        self.recovered.reserve(self.suspects.len());
        ticket
    }

    pub(super) fn since(&self, ticket: Ticket) -> Option<Duration> {
        Some(self.suspects.get(&ticket)?.since)
    }

    /// The signs of a restart of a peer, if it is still suspected.
    pub(super) fn signs_of_restart(&mut self, ticket: Ticket) -> Option<&mut SignsOfRestart> {
        self.suspects.get_mut(&ticket)?.signs_of_restart.as_mut()
    }

    /// Turns a suspect into a recovery to report.
    pub(super) fn recover(&mut self, ticket: Ticket) {
        if let Some(suspect) = self.suspects.get_mut(&ticket) {
            suspect.signs_of_restart = None;
            self.recovered.push_back(ticket);
        }
    }

    /// Drops whatever would still be reported about a peer.
    pub(super) fn forget(&mut self, ticket: Ticket) {
        self.suspects.remove(&ticket);
    }

    pub(super) fn has_recovered(&self) -> bool {
        !self.recovered.is_empty()
    }

    pub(super) fn pop_recovered(&mut self) -> Option<K> {
        while let Some(ticket) = self.recovered.pop_front() {
            if let Some(suspect) = self.suspects.remove(&ticket) {
                return Some(suspect.peer);
            }
        }
        None
    }

    /// When the oldest suspect was reported. The caller has popped all recoveries.
    pub(super) fn oldest(&self) -> Option<Duration> {
        self.suspects.first_key_value().map(|(_, suspect)| suspect.reported)
    }

    pub(super) fn pop_oldest(&mut self) -> Option<K> {
        self.suspects.pop_first().map(|(_, suspect)| suspect.peer)
    }
}
