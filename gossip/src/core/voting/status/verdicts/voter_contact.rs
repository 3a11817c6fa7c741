//! When each voter is last known to have been alive (E3): from its acknowledgements and, beyond a
//! full mesh, from neighbours' reports.
//!
//! Each time is a lower bound on this node's clock. A voter that acknowledges a heartbeat was alive
//! after it was sent. A neighbour's report comes with an acknowledgement, so it was written after
//! the send time plus the hold time; the voter was alive after that minus the reported age. A bound
//! only ages as it is forwarded, so circulating reports cannot keep a dead voter alive.

use std::time::Duration;

use crate::core::types::view::InTouch;
use crate::core::types::view::{Epoch, VOTERS_MAX};
use crate::wire::{Age, Contact};

/// The bounds for one voter configuration, in the order of the storage ids.
#[derive(Debug, Clone, Default)]
pub(crate) struct Contacts {
    /// The epoch at which the configuration began.
    voter_config: Option<Epoch>,
    voters: usize,
    alive_at: [Option<Duration>; VOTERS_MAX],
    /// The newest view that was announced with each bound.
    announced: [Option<Epoch>; VOTERS_MAX],
}

impl Contacts {
    /// Switches to a voter configuration, and drops the bounds for any other.
    pub(super) fn set_voters(&mut self, voter_config: Epoch, voters: usize) {
        if self.voter_config != Some(voter_config) {
            *self = Self { voter_config: Some(voter_config), voters, ..Self::default() };
        }
    }

    pub(super) fn voter_config(&self) -> Option<Epoch> {
        self.voter_config
    }

    pub(super) fn note_alive(
        &mut self,
        voter: usize,
        alive_at: Duration,
        announced: Option<Epoch>,
    ) {
        if self.alive_at.get(voter).is_some_and(|known| *known < Some(alive_at)) {
            self.alive_at[voter] = Some(alive_at);
            self.announced[voter] = announced;
        }
    }

    /// Merges a report made no earlier than `written`, with the view `announced`. Ignores one for another configuration, whose
    /// voters are in another order.
    pub(crate) fn merge(
        &mut self,
        contact: &Contact,
        interval: Duration,
        (written, announced): (Duration, Option<Epoch>),
    ) {
        if self.voter_config != Some(contact.voter_config) {
            return;
        }
        for (voter, age) in contact.ages.iter().enumerate().take(self.voters) {
            if let Some(age) = age.get(interval)
                && let Some(alive_at) = written.checked_sub(age)
            {
                self.note_alive(voter, alive_at, announced);
            }
        }
    }

    /// The report to send to neighbours.
    pub(crate) fn report(&self, interval: Duration, now: Duration) -> Option<Contact> {
        let voter_config = self.voter_config?;
        // Ages are rounded up, so that forwarding never makes a bound younger.
        let ages =
            self.alive_at.map(|at| Age::at_least(at.map(|at| now.saturating_sub(at)), interval));
        Some(Contact { voter_config, ages })
    }

    /// The latest time at or after which each of a majority of the voters was alive, and the newest
    /// view that was announced with that news.
    pub(super) fn majority(&self) -> Option<(Duration, Option<Epoch>)> {
        let mut sorted = self.alive_at;
        sorted.sort_unstable_by(|a, b| b.cmp(a));
        let alive_at = sorted[self.voters / 2]?;
        let news = self.alive_at.iter().zip(self.announced);
        let in_majority = news.filter(|(at, _)| **at >= Some(alive_at));
        Some((alive_at, in_majority.filter_map(|(_, announced)| announced).max()))
    }

    /// The voters that are known to have been alive at `moment` or later.
    pub(super) fn since(&self, moment: Duration) -> InTouch {
        let mut bits = 0;
        for (at, alive_at) in self.alive_at.iter().enumerate() {
            if *alive_at >= Some(moment) {
                bits |= 1 << at;
            }
        }
        InTouch(bits)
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
        contacts.set_voters(epoch, 5);
        contacts
    }

    #[test]
    fn ages_beyond_the_last_voter_are_ignored() {
        let ages = [Age::at_least(Some(ms(100)), INTERVAL); VOTERS_MAX];
        let mut five = contacts(Epoch::FIRST);
        five.merge(&Contact { voter_config: Epoch::FIRST, ages }, INTERVAL, (ms(1_000), None));
        assert_eq!(five.alive_at.iter().flatten().count(), 5);
    }

    #[test]
    fn a_forwarded_age_is_rounded_up() {
        let epoch = Epoch::FIRST;
        let mut near = contacts(epoch);
        near.note_alive(3, ms(1_000), None);
        // Reported at 1,140, so 140 ms old, which rounds up to six quarters of an interval.
        let report = near.report(INTERVAL, ms(1_140)).expect("it has voters");
        // On the other node's clock, the acknowledged heartbeat was sent at 7,000.
        let mut far = contacts(epoch);
        far.merge(&report, INTERVAL, (ms(7_000), None));
        let alive_at = far.alive_at[3].expect("reported");
        assert_eq!(alive_at, ms(7_000 - 150));
        assert_eq!(far.alive_at.iter().flatten().count(), 1);
    }

    #[test]
    fn circulating_reports_do_not_keep_a_dead_voter_alive() {
        let epoch = Epoch::FIRST;
        let (mut a, mut b) = (contacts(epoch), contacts(epoch));
        a.note_alive(0, ms(1_000), None);
        for heartbeat in 1..100 {
            let now = ms(1_000) + heartbeat * INTERVAL;
            // On a network without delay, each node acknowledges what the other has just sent.
            b.merge(&a.report(INTERVAL, now).expect("known"), INTERVAL, (now, None));
            a.merge(&b.report(INTERVAL, now).expect("known"), INTERVAL, (now, None));
        }
        assert_eq!((a.alive_at[0], b.alive_at[0]), (Some(ms(1_000)), Some(ms(1_000))));
    }

    #[test]
    fn another_configuration_is_ignored_and_a_new_one_starts_empty() {
        let mut report = contacts(Epoch::FIRST.next());
        report.note_alive(1, ms(500), None);
        let report = report.report(INTERVAL, ms(500)).expect("known");
        let mut other = contacts(Epoch::FIRST);
        other.merge(&report, INTERVAL, (ms(900), None));
        assert_eq!(other.alive_at, [None; VOTERS_MAX]);
        other.set_voters(Epoch::FIRST.next(), 5);
        other.merge(&report, INTERVAL, (ms(900), None));
        assert_eq!(other.alive_at[1], Some(ms(900)));
        other.set_voters(Epoch::FIRST, 5);
        assert_eq!(other.alive_at, [None; VOTERS_MAX]);
    }

    #[test]
    fn a_node_without_a_view_reports_nothing_and_ages_out_of_range_are_none() {
        assert_eq!(Contacts::default().report(INTERVAL, ms(1)), None);
        let mut old = contacts(Epoch::FIRST);
        old.note_alive(0, ms(0), None);
        let report = old.report(INTERVAL, ms(6_351)).expect("known");
        assert_eq!(report.ages[0].get(INTERVAL), None);
        let report = old.report(INTERVAL, ms(6_350)).expect("known");
        assert_eq!(report.ages[0].get(INTERVAL), Some(ms(6_350)));
    }
}
