//! The state of the direct and indirect probes of one silent neighbour.

use std::time::Duration;

use crate::wire::Tag;

/// The evidence, in units of φ, that failed relays must give before a suspicion. With fewer candidate relays, 1 for each is enough.
const EVIDENCE_REQUIRED: f64 = 3.0;

#[derive(Debug, Clone, Default)]
pub(crate) struct Probe {
    /// The nonce that the next reply must repeat. `None` between a reply and the next round, so that duplicate replies are ignored.
    nonce: Option<Tag>,
    /// When the last round was sent.
    asked: Option<Duration>,
    /// When the first round since the last reply was sent, and the number of rounds since.
    since: Duration,
    rounds: u32,
    relays: Relays,
    answered: Option<Duration>,
}

/// The indirect probes since the last reply.
#[derive(Debug, Clone, Copy, Default)]
struct Relays {
    /// How many relays may still reply, and when they were asked.
    pending: u32,
    asked: Duration,
    /// The evidence from failed relays, and the evidence required, in units of φ.
    evidence: f64,
    required: f64,
}

impl Probe {
    /// Whether another round is due, if rounds are `gap` apart.
    pub(super) fn is_due(&self, now: Duration, gap: Duration) -> bool {
        self.asked.is_none_or(|asked| now >= asked + gap)
    }

    /// Records a round. Returns the nonce that its replies must repeat: the outstanding one, or else the unused `fresh`.
    pub(super) fn start_round(&mut self, now: Duration, fresh: Tag) -> Tag {
        self.asked = Some(now);
        if self.rounds == 0 {
            self.since = now;
        }
        self.rounds = self.rounds.saturating_add(1);
        *self.nonce.get_or_insert(fresh)
    }

    pub(super) fn last_round(&self) -> Duration {
        self.asked.unwrap_or_default()
    }

    /// Since when rounds have gone unanswered, if any have.
    pub(super) fn unanswered_since(&self) -> Option<Duration> {
        (self.rounds > 0).then_some(self.since)
    }

    /// Records indirect probes through `relays` out of `of` candidates.
    pub(super) fn on_indirect_probes(&mut self, now: Duration, relays: usize, of: usize) {
        (self.relays.asked, self.relays.pending) = (now, relays as u32);
        self.relays.required = EVIDENCE_REQUIRED.min(of as f64);
    }

    /// Adds `weight` to the evidence for each relay that has not replied within `wait`.
    pub(super) fn count_failed_relays(&mut self, now: Duration, wait: Duration, weight: f64) {
        if now >= self.relays.asked + wait {
            self.relays.evidence += f64::from(std::mem::take(&mut self.relays.pending)) * weight;
        }
    }

    /// When the pending relays time out, if there are any.
    pub(super) fn relays_due(&self, wait: Duration) -> Option<Duration> {
        (self.relays.pending > 0).then_some(self.relays.asked + wait)
    }

    /// Whether enough relays have failed to reach the neighbour. `None` if none was asked since the last reply.
    pub(super) fn is_out_of_reach(&self) -> Option<bool> {
        let asked = self.relays.pending > 0 || self.relays.evidence > 0.0;
        // Allows for rounding errors.
        asked.then_some(self.relays.evidence >= self.relays.required - 0.01)
    }

    /// Records a reply. Returns false if it is stale or a duplicate.
    pub(super) fn answer(&mut self, now: Duration, nonce: Tag) -> bool {
        let new = self.nonce == Some(nonce);
        if new {
            *self = Self { nonce: None, rounds: 0, relays: Relays::default(), answered: Some(now), ..*self };
        }
        new
    }

    pub(super) fn answered(&self) -> Option<Duration> {
        self.answered
    }

    /// Whether the neighbour has replied within `valid_for`, and too few relays have failed since to outweigh that.
    pub(super) fn shows_alive(&self, now: Duration, valid_for: Duration) -> bool {
        let answered = self.answered.is_some_and(|answered| now.saturating_sub(answered) < valid_for);
        answered && self.is_out_of_reach() != Some(true)
    }
}
