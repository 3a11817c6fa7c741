//! The JSON lines of a node: what the `node` example prints, and what scripts and other programs
//! read.
//!
//! A line is one [`Line`]: a time and a [`Report`], which is an event or the answer to a command.
//! `docs/reference/events.md` in the repository describes them for people. The types implement the
//! traits of `serde`, so any JSON library works:
//!
//! ```
//! use gossip::report::{Line, Report, Verdict};
//!
//! let line = r#"{"t":7.25,"event":"verdict","node":"n2","incarnation":1,"verdict":"dead","epoch":12}"#;
//! let Line { t, report, .. } = serde_json::from_str(line)?;
//! if let Report::Verdict { node, verdict: Verdict::Dead, .. } = report {
//!     println!("after {t} s, {node} is dead");
//! }
//! # Ok::<(), serde_json::Error>(())
//! ```
//!
//! # What may change
//!
//! Later versions add events, fields and words, and change none. So this version can read their
//! lines: it reads an event that it does not know as [`Report::Unknown`] and an unknown word as
//! `Other`, and ignores unknown fields. A new field must have a value for lines without it (an
//! `Option`, or `serde(default)`), so that the lines of earlier versions can be read too.

mod decided;
mod direct;
mod event;
mod line;
mod state;
#[cfg(all(test, feature = "tokio"))]
mod tests;
mod word;

pub use decided::{Grant, Instance, View};
pub use line::{Line, Report};
pub use state::{Counters, KeyUse, Member, MemberClock, MetadataChange, Suspicion, Voter};
pub use word::{
    DenialReason, Health, LeaseState, LevelSource, Opinion, QuorumStatus, RefusalReason, Status,
    Storage, SuspicionReason, Verdict, VoterCondition,
};

// The names in earlier releases.
#[doc(hidden)]
pub use self::{Instance as Life, QuorumStatus as Standing};

/// Bounds in microseconds, as seconds.
fn seconds(ahead: crate::core::clocks::ClockOffset) -> [f64; 2] {
    [ahead.at_least, ahead.at_most].map(|micros| micros as f64 / 1e6)
}

/// Rounds φ to three places and limits it, as JSON has no infinity.
fn rounded(phi: f64) -> f64 {
    (phi.min(1e6) * 1e3).round() / 1e3
}

/// For the fields that a line leaves out while they are zero.
fn is_zero<T: Default + PartialEq>(number: &T) -> bool {
    *number == T::default()
}
