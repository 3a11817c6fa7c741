//! What several parts of the report say in the same words.

use crate::accuracy::answer::silences::Needed;
use crate::accuracy::answer::{Comparison, round_up};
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

/// What a fixed timeout does that is chosen to match φ's number of false suspicions.
pub(super) fn as_few(mistakes: u64) -> &'static str {
    if mistakes == 0 { "makes none either" } else { "makes as few" }
}

/// The warning for a fixed timeout that one silence decides.
pub(super) fn decided_by_one_silence(fixed: &Needed) -> Option<String> {
    let (shorter, longer) = fixed.uncertain?;
    let [timeout, shorter, longer] =
        [fixed.timeout, shorter, longer].map(|time| seconds(round_up(time)));
    Some(format!(
        "The fixed timeout of {timeout} is uncertain, because one silence decides it: with one \
         false suspicion more or less, it is {shorter} to {longer}."
    ))
}

/// The reasons to doubt a comparison.
pub(super) fn doubts(comparison: &Comparison) -> impl Iterator<Item = String> {
    let skewed = comparison.is_skewed_by_warm_up().then(|| {
        format!(
            "The fixed timeout would also have made {} at the start, which is not judged, and from \
             which φ has learnt to wait longer.",
            suspicions(comparison.fixed.longer_in_warm_up as u64)
        )
    });
    decided_by_one_silence(&comparison.fixed).into_iter().chain(skewed)
}
