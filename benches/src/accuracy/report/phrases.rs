//! What several parts of the report say in the same words.

use crate::accuracy::answer::round_up;
use crate::number::{grouped, seconds};

/// A rate that rests on fewer false suspicions is uncertain by more than a factor of two.
pub(super) const MISTAKES_ENOUGH: u64 = 10;

/// A number of false suspicions in words.
pub(super) fn suspicions(count: u64) -> String {
    match count {
        0 => "no false suspicion".into(),
        1 => "1 false suspicion".into(),
        _ => format!("{} false suspicions", grouped(count as usize)),
    }
}

/// The warning for a fixed timeout that one silence decides.
pub(super) fn decided_by_one_silence(timeout: f64, (shorter, longer): (f64, f64)) -> String {
    let [timeout, shorter, longer] = [timeout, shorter, longer].map(|time| seconds(round_up(time)));
    format!(
        "The fixed timeout of {timeout} is uncertain, because one silence decides it: with one \
         false suspicion more or less, it is {shorter} to {longer}."
    )
}
