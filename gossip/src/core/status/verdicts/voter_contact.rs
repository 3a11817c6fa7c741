//! How recently each voter is known to have been alive (E3): from its own answers and, beyond a full mesh, from what
//! neighbours report.
//!
//! Each moment kept here is a lower bound, on this node's clock. A voter that acknowledges a heartbeat of this
//! node was alive after that heartbeat was sent. A neighbour that acknowledges a heartbeat, and reports that a voter
//! was alive at most some time ago, wrote that after this node had sent the heartbeat, and it had held that for a while.
//! So the voter was alive after that moment minus the reported age. Such a bound only ages while it is passed on, so a dead voter does not live on
//! in rumours that go round.

use std::time::Duration;

use crate::core::types::identity::Key;
use crate::core::view::{Epoch, VOTERS_MAX, Voters};
use crate::wire::{Age, Contact};

/// What is known about the voters of one electorate, in the order of their storage ids.
#[derive(Debug, Clone, Default)]
pub(crate) struct Contacts {
    electorate: Option<Epoch>,
    /// How many voters the electorate has.
    voters: usize,
    alive_at: [Option<Duration>; VOTERS_MAX],
}

/// A set of voters of one electorate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct InTouch(u16);

const _: () = assert!(VOTERS_MAX <= u16::BITS as usize, "a bit for every voter");

impl InTouch {
    /// How many voters are in the set.
    pub(super) fn count(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Whether the voter at this position of the electorate is in the set.
    pub(crate) fn has(self, at: usize) -> bool {
        self.0 >> at & 1 == 1
    }

    /// The keys of the voters in the set.
    pub(super) fn keys(self, voters: &Voters) -> Vec<Key> {
        let names = voters.iter().enumerate().filter(|(at, _)| self.has(*at));
        names.map(|(_, (_, name))| name.key()).collect()
    }
}

impl Contacts {
    /// Switches to an electorate. What was known about the voters of another one is dropped.
    pub(super) fn take_up(&mut self, electorate: Epoch, voters: usize) {
        if self.electorate != Some(electorate) {
            *self = Self { electorate: Some(electorate), voters, ..Self::default() };
        }
    }

    pub(super) fn prove(&mut self, voter: usize, alive_at: Duration) {
        if let Some(known) = self.alive_at.get_mut(voter) {
            *known = (*known).max(Some(alive_at));
        }
    }

    /// Takes a neighbour's report that was `written` then or later. A
    /// report about another electorate is ignored, because its voters are in another order.
    pub(crate) fn hear(&mut self, contact: &Contact, interval: Duration, written: Duration) {
        if self.electorate != Some(contact.electorate) {
            return;
        }
        for (voter, age) in contact.ages.iter().enumerate().take(self.voters) {
            if let Some(alive_at) = age.get(interval).and_then(|age| written.checked_sub(age)) {
                self.prove(voter, alive_at);
            }
        }
    }

    /// What to tell neighbours at `now`.
    pub(crate) fn tell(&self, interval: Duration, now: Duration) -> Option<Contact> {
        let age = |at: Option<Duration>| at.map(|at| now.saturating_sub(at));
        let ages = self.alive_at.map(|at| Age::at_least(age(at), interval));
        self.electorate.map(|electorate| Contact { electorate, ages })
    }

    /// The voters that are known to have been alive at `moment` or later.
    pub(super) fn since(&self, moment: Duration) -> InTouch {
        let bit = |(at, alive_at): (usize, &Option<Duration>)| {
            u16::from(alive_at.is_some_and(|alive_at| alive_at >= moment)) << at
        };
        InTouch(self.alive_at.iter().enumerate().map(bit).sum())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(100);

    fn ms(ms: u64) -> Duration {
        Duration::from_millis(ms)
    }

    fn contacts(epoch: Epoch) -> Contacts {
        let mut contacts = Contacts::default();
        contacts.take_up(epoch, 5);
        contacts
    }

    #[test]
    fn nothing_is_kept_of_voters_that_there_are_not() {
        let ages = [Age::at_least(Some(ms(100)), INTERVAL); VOTERS_MAX];
        let mut five = contacts(Epoch::GENESIS);
        five.hear(&Contact { electorate: Epoch::GENESIS, ages }, INTERVAL, ms(1_000));
        assert_eq!(five.alive_at.iter().flatten().count(), 5);
    }

    #[test]
    fn what_is_told_on_is_never_younger_than_it_is() {
        let epoch = Epoch::GENESIS;
        let mut near = contacts(epoch);
        near.prove(3, ms(1_000));
        // Told at 1,140, so 140 ms old: six quarters of an interval.
        let told = near.tell(INTERVAL, ms(1_140)).expect("it has an electorate");
        // On the other node's clock, the acknowledged heartbeat was sent at 7,000.
        let mut far = contacts(epoch);
        far.hear(&told, INTERVAL, ms(7_000));
        let alive_at = far.alive_at[3].expect("told");
        assert_eq!(alive_at, ms(7_000 - 150));
        assert_eq!(far.alive_at.iter().flatten().count(), 1);
    }

    #[test]
    fn a_dead_voter_does_not_live_on_in_rumours_that_go_round() {
        let epoch = Epoch::GENESIS;
        let (mut a, mut b) = (contacts(epoch), contacts(epoch));
        a.prove(0, ms(1_000));
        for beat in 1..100 {
            let now = ms(1_000) + beat * INTERVAL;
            // On a network without delay, each node acknowledges what the other has just sent.
            b.hear(&a.tell(INTERVAL, now).expect("known"), INTERVAL, now);
            a.hear(&b.tell(INTERVAL, now).expect("known"), INTERVAL, now);
        }
        assert_eq!((a.alive_at[0], b.alive_at[0]), (Some(ms(1_000)), Some(ms(1_000))));
    }

    #[test]
    fn another_electorate_is_not_heard_and_a_new_one_begins_with_nothing() {
        let mut told = contacts(Epoch::GENESIS.next());
        told.prove(1, ms(500));
        let told = told.tell(INTERVAL, ms(500)).expect("known");
        let mut other = contacts(Epoch::GENESIS);
        other.hear(&told, INTERVAL, ms(900));
        assert_eq!(other.alive_at, [None; VOTERS_MAX]);
        other.take_up(Epoch::GENESIS.next(), 5);
        other.hear(&told, INTERVAL, ms(900));
        assert_eq!(other.alive_at[1], Some(ms(900)));
        other.take_up(Epoch::GENESIS, 5);
        assert_eq!(other.alive_at, [None; VOTERS_MAX]);
    }

    #[test]
    fn a_node_without_a_view_tells_nothing_and_ages_beyond_the_range_are_none() {
        assert_eq!(Contacts::default().tell(INTERVAL, ms(1)), None);
        let mut old = contacts(Epoch::GENESIS);
        old.prove(0, ms(0));
        let told = old.tell(INTERVAL, ms(6_351)).expect("known");
        assert_eq!(told.ages[0].get(INTERVAL), None);
        let told = old.tell(INTERVAL, ms(6_350)).expect("known");
        assert_eq!(told.ages[0].get(INTERVAL), Some(ms(6_350)));
    }
}
