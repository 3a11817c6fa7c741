//! What the link test knows about the link to one member. Times are the numbers of ticks.

use std::ops::Range;

use crate::core::types::identity::InstanceId;

/// The intervals between two probes of a link that has been found to work or not, and between two
/// requests to a relay. With more, a repair is noticed later. With less, the test costs more.
pub(super) const ROUND_INTERVALS: u64 = 10;
/// A member that has missed this many probes is probed through relays too, so that their replies
/// are there when the link is given up.
const SILENT_PROBES: u32 = 2;
/// For how long a relayed reply counts. It is ten rounds, because each brings only a few.
const RELAYED_INTERVALS: u64 = 10 * ROUND_INTERVALS;

#[derive(Debug, Clone)]
pub(super) struct Link {
    instance: InstanceId,
    /// Whether the member became known during a partial partition.
    is_late: bool,
    /// Whether this node reaches the member. `None` until the probes have shown that.
    outcome: Option<bool>,
    /// The probes since the last reply.
    unanswered: u32,
    next_probe: u64,
    /// When a relay last reached the member, unless it has answered directly since.
    relayed_at: Option<u64>,
    /// When the member is next asked to relay, and during which time it counts as having done so.
    next_request: u64,
    relaying: Range<u64>,
}

impl Link {
    pub(super) fn new(instance: InstanceId, is_late: bool) -> Self {
        Self {
            instance,
            is_late,
            outcome: None,
            unanswered: 0,
            next_probe: 0,
            relayed_at: None,
            next_request: 0,
            relaying: 0..0,
        }
    }

    pub(super) fn instance(&self) -> InstanceId {
        self.instance
    }

    pub(super) fn is_late(&self) -> bool {
        self.is_late
    }

    pub(super) fn outcome(&self) -> Option<bool> {
        self.outcome
    }

    pub(super) fn is_reached(&self) -> bool {
        self.outcome == Some(true)
    }

    pub(super) fn is_lacked(&self) -> bool {
        self.outcome == Some(false)
    }

    pub(super) fn is_silent(&self) -> bool {
        self.unanswered >= SILENT_PROBES
    }

    /// Whether the member runs, but only relays reach it.
    pub(super) fn is_indirect(&self, now: u64) -> bool {
        self.is_lacked() && self.relayed_at.is_some_and(|at| now < at + RELAYED_INTERVALS)
    }

    /// Whether a relay has shown that in the last three rounds.
    pub(super) fn is_still_indirect(&self, now: u64) -> bool {
        self.is_lacked() && self.relayed_at.is_some_and(|at| now < at + 3 * ROUND_INTERVALS)
    }

    /// Whether the member has a path to one that this node lacks.
    pub(super) fn is_relaying(&self, now: u64) -> bool {
        self.relaying.contains(&now)
    }

    pub(super) fn is_probe_due(&self, now: u64) -> bool {
        now >= self.next_probe
    }

    pub(super) fn is_request_due(&self, now: u64) -> bool {
        self.is_reached() && now >= self.next_request
    }

    pub(super) fn probe_soon(&mut self) {
        self.next_probe = 0;
    }

    pub(super) fn note_probe(&mut self, now: u64) {
        self.unanswered = self.unanswered.saturating_add(1);
        self.next_probe = now + if self.is_lacked() { ROUND_INTERVALS } else { 1 };
    }

    /// Returns whether the member did not count as reached.
    pub(super) fn note_reply(&mut self, now: u64) -> bool {
        // The reply to another component's probe must not put off this test's, which carries a
        // notice.
        if self.unanswered > 0 {
            self.next_probe = now + ROUND_INTERVALS;
        }
        self.unanswered = 0;
        self.relayed_at = None;
        self.outcome.replace(true) != Some(true)
    }

    /// Gives the link up if enough probes have failed. Returns whether it has just done so.
    pub(super) fn conclude(&mut self, probes_needed: u32) -> bool {
        self.unanswered >= probes_needed && self.outcome.replace(false) != Some(false)
    }

    pub(super) fn note_relayed_reply(&mut self, now: u64) {
        self.relayed_at = Some(now);
    }

    pub(super) fn note_request(&mut self, now: u64) {
        self.next_request = now + ROUND_INTERVALS;
    }

    /// Returns whether that is new. It may be the first sign of a repair, so it counts only after
    /// the next direct probes have had their time.
    pub(super) fn note_relaying(&mut self, now: u64) -> bool {
        let is_new = now >= self.relaying.end;
        let start = if is_new { now + u64::from(SILENT_PROBES) + 1 } else { self.relaying.start };
        self.relaying = start..now + RELAYED_INTERVALS;
        is_new
    }
}
