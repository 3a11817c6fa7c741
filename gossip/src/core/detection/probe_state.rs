//! What is asked about a silent neighbour, whether it answers, and what it means if nobody reaches it.

use std::time::Duration;

use crate::wire::Tag;

/// The evidence, in decades, that the way between is not to blame: with less, nobody is suspected whom others can be asked about. If
/// there are fewer others, one decade for each of them is enough.
const ENOUGH: f64 = 3.0;

/// Questions about a silence: to the neighbour itself, and to other nodes, the relays, which ask it too.
#[derive(Debug, Clone, Default)]
pub(crate) struct Probe {
    /// What the next answer has to repeat. None if nobody has been asked since the last one: other answers to the same
    /// question say nothing new.
    nonce: Option<Tag>,
    /// When the last round was asked.
    asked: Option<Duration>,
    /// When the first round since the last answer was asked, and how many there have been.
    since: Duration,
    rounds: u32,
    relays: Relays,
    answered: Option<Duration>,
}

/// What the relays were asked since the last answer.
#[derive(Debug, Clone, Copy, Default)]
struct Relays {
    /// How many may still answer, and when they were asked.
    pending: u32,
    asked: Duration,
    /// What it is worth, in decades, that others have not reached the neighbour, and what is enough.
    evidence: f64,
    enough: f64,
}

impl Probe {
    /// Whether another round is due, if they are to be so far apart.
    pub(super) fn is_due(&self, now: Duration, gap: Duration) -> bool {
        self.asked.is_none_or(|asked| now >= asked + gap)
    }

    /// Notes that a round is asked. Returns the number that its answers have to repeat; `fresh` is one that was never used.
    pub(super) fn ask(&mut self, now: Duration, fresh: Tag) -> Tag {
        self.asked = Some(now);
        if self.rounds == 0 {
            self.since = now;
        }
        self.rounds = self.rounds.saturating_add(1);
        *self.nonce.get_or_insert(fresh)
    }

    /// When the last round was asked.
    pub(super) fn asked(&self) -> Duration {
        self.asked.unwrap_or_default()
    }

    /// Since when rounds have been asked and not answered. None if none has been.
    pub(super) fn unanswered_since(&self) -> Option<Duration> {
        (self.rounds > 0).then_some(self.since)
    }

    /// Notes that so many relays are asked, out of so many that there are.
    pub(super) fn ask_relays(&mut self, now: Duration, relays: usize, of: usize) {
        (self.relays.asked, self.relays.pending) = (now, relays as u32);
        self.relays.enough = ENOUGH.min(of as f64);
    }

    /// Counts the relays that had this long to answer, and have not. Each is worth so many decades.
    pub(super) fn count_failed_relays(&mut self, now: Duration, wait: Duration, worth: f64) {
        if now >= self.relays.asked + wait {
            self.relays.evidence += f64::from(std::mem::take(&mut self.relays.pending)) * worth;
        }
    }

    /// When the relays will have had this long to answer. None if none of them is expected to.
    pub(super) fn relays_due(&self, wait: Duration) -> Option<Duration> {
        (self.relays.pending > 0).then_some(self.relays.asked + wait)
    }

    /// Whether relays have been asked since the last answer, and whether enough of them have not reached the neighbour.
    pub(super) fn is_out_of_reach(&self) -> Option<bool> {
        let asked = self.relays.pending > 0 || self.relays.evidence > 0.0;
        // Sums of decades are not exact.
        asked.then_some(self.relays.evidence >= self.relays.enough - 0.01)
    }

    /// Takes an answer. Returns whether it says something new.
    pub(super) fn answer(&mut self, now: Duration, nonce: Tag) -> bool {
        let new = self.nonce == Some(nonce);
        if new {
            *self = Self { nonce: None, rounds: 0, relays: Relays::default(), answered: Some(now), ..*self };
        }
        new
    }

    /// When the last answer came.
    pub(super) fn answered(&self) -> Option<Duration> {
        self.answered
    }

    /// Whether the neighbour has answered so recently, and was missed by so few others since, that it must be alive.
    pub(super) fn vouches(&self, now: Duration, lately: Duration) -> bool {
        let answered = self.answered.is_some_and(|answered| now.saturating_sub(answered) < lately);
        answered && self.is_out_of_reach() != Some(true)
    }
}
