//! Estimates the interval as the usual gap, by a running majority vote after Boyer and Moore.
//!
//! A gap votes with its length, but with at most a second. So a burst or a backlog, which is many
//! gaps in little time, has little weight. So does an outage, which is much time in one gap.
//!
//! A candidate falls only to much longer gaps, or to much shorter ones, and the two do not add up.
//! So it also lasts if the peer is so irregular that few gaps are alike. In both contests the
//! shorter side counts half, because short gaps may be other traffic between the heartbeats.

use super::range::{CHANGE_FACTOR, compare, within_range};
use core::time::Duration;

/// The shortest interval to use before there is an estimate. It gives the least limit, 5 s.
pub(super) const PROVISIONAL_MIN: Duration = Duration::from_millis(500);

/// The full vote of one gap. Votes are in microseconds.
const VOTE: i32 = 1_000_000;
/// The greatest lead. It takes 250 long gaps in a row to overturn it, or 500 s of short ones.
const LEAD_MAX: i32 = 250 * VOTE;
/// A gap counts as longer or shorter than the candidate if they differ by more than this factor.
const AGREEMENT_FACTOR: u64 = 2;
/// A candidate becomes the estimate once it has lasted for this many gaps, and its two leads add up
/// to this. While short gaps overturn a new candidate, the sum stays at or below two votes.
const GAPS_TO_WIN: u8 = 16;
const LEADS_TO_WIN: i32 = 3 * VOTE;

#[derive(Debug, Clone, Copy)]
#[repr(Rust, packed(4))] // Padding would make every detector 8 bytes larger.
pub(super) struct UsualGap {
    /// The estimated interval, or zero before the first estimate.
    estimate_ns: u64,
    /// `None` before the first gap.
    candidate: Option<Candidate>,
}

#[derive(Debug, Clone, Copy)]
#[repr(Rust, packed(4))]
struct Candidate {
    /// The mean of the first gaps that have agreed with it, and their number.
    gap_ns: u64,
    agreeing: u8,
    lead_over_longer: i32,
    lead_over_shorter: i32,
    gaps_to_win: u8,
    /// Whether it is the peer's very first gap, and no other has agreed with it.
    is_first_gap: bool,
}

impl UsualGap {
    pub(super) fn new(confirmed_ns: Option<u64>) -> Self {
        let candidate = confirmed_ns.map(Candidate::established);
        Self { estimate_ns: confirmed_ns.unwrap_or(0), candidate }
    }

    pub(super) const fn is_settled(&self) -> bool {
        self.estimate_ns != 0
    }

    pub(super) fn candidate_ns(&self) -> u64 {
        self.candidate.map_or(0, |candidate| candidate.gap_ns)
    }

    /// Records a gap. Returns the estimate if it is new or has changed.
    pub(super) fn record(&mut self, gap_ns: u64) -> Option<u64> {
        let Some(candidate) = &mut self.candidate else {
            self.candidate = Some(Candidate { is_first_gap: true, ..Candidate::new(gap_ns) });
            return None;
        };
        candidate.count(gap_ns);
        if candidate.has_lost() {
            *candidate = Candidate::new(gap_ns);
        }
        let winner_ns = within_range(candidate.gap_ns);
        if !candidate.has_won() || compare(winner_ns, self.estimate_ns, CHANGE_FACTOR).is_eq() {
            return None;
        }
        self.estimate_ns = winner_ns;
        Some(winner_ns)
    }
}

impl Candidate {
    /// It starts with a lead of a full vote, so that no single gap overturns it.
    const fn new(gap_ns: u64) -> Self {
        Self {
            gap_ns,
            agreeing: 1,
            lead_over_longer: VOTE,
            lead_over_shorter: VOTE,
            gaps_to_win: GAPS_TO_WIN - 1,
            is_first_gap: false,
        }
    }

    const fn established(gap_ns: u64) -> Self {
        Self {
            agreeing: GAPS_TO_WIN,
            lead_over_longer: LEAD_MAX,
            lead_over_shorter: LEAD_MAX,
            ..Self::new(gap_ns)
        }
    }

    fn count(&mut self, gap_ns: u64) {
        let (vote, side) = (vote_of(gap_ns), compare(gap_ns, self.gap_ns, AGREEMENT_FACTOR));
        if side.is_gt() {
            self.lead_over_longer -= vote;
        } else {
            self.lead_over_longer = LEAD_MAX.min(self.lead_over_longer + vote / 2);
        }
        if !side.is_lt() {
            self.lead_over_shorter = LEAD_MAX.min(self.lead_over_shorter + vote);
        } else if self.is_first_gap {
            // The first gap may have been an outage, so even a fast peer overturns it with three
            // gaps. Only those of a backlog, which are far below a millisecond, still count little.
            self.lead_over_shorter -= vote_of(gap_ns.saturating_mul(1_000)) / 2;
        } else {
            self.lead_over_shorter -= vote / 2;
        }
        self.gaps_to_win = self.gaps_to_win.saturating_sub(1);
        if side.is_eq() && self.agreeing < GAPS_TO_WIN {
            let sum_ns = self.gap_ns.saturating_mul(self.agreeing.into()).saturating_add(gap_ns);
            self.agreeing += 1;
            (self.gap_ns, self.is_first_gap) = (sum_ns / u64::from(self.agreeing), false);
        }
    }

    const fn has_lost(&self) -> bool {
        self.lead_over_longer < 0 || self.lead_over_shorter < 0
    }

    const fn has_won(&self) -> bool {
        self.gaps_to_win == 0 && self.lead_over_longer + self.lead_over_shorter >= LEADS_TO_WIN
    }
}

fn vote_of(gap_ns: u64) -> i32 {
    (gap_ns / 1_000).min(VOTE as u64) as i32
}
