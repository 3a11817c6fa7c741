//! A node's events and its replies to commands as lines of JSON, for scripts and other programs to
//! read.
//!
//! The `node` example prints this format. Each line is one [`Line`], which contains a time and a
//! [`Report`]. A report is either an event or the reply to a command. `docs/reference/events.md` in
//! the repository describes them. The types implement the traits of `serde`, so you can use any
//! JSON library that supports it:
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
//! Later versions may add events, fields and enum values. This version reads an unknown event as
//! [`Report::Unknown`] and an unknown enum value as `Other`, and it ignores unknown fields. Lines
//! that earlier versions wrote can be read too, because users may have stored them.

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

/// Bounds in microseconds, as seconds.
fn seconds(ahead: crate::core::exports::ClockOffset) -> [f64; 2] {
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
