//! Decides which log lines are written at once, and which are counted for a summary.
//!
//! Lines have the same *cause* if they differ only in numbers. A cause gets one line in a period:
//! its first occurrence, and then summaries until a period passes without it.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::time::Duration;

use tokio::time::Instant;

/// The time between two lines of one cause. One fault can have a dozen causes, such as the steps of
/// an eviction and a rejoin, so with less it would still bury other lines. With more, a second
/// failure of the same member would be logged later.
const PERIOD: Duration = Duration::from_secs(120);
/// How many causes are told apart. It covers a line about each member of a cluster of some
/// thousands. Further lines have one cause for each callsite.
const CAUSES_MAX: usize = 4096;
/// How many bytes of a line a summary repeats. With `CAUSES_MAX`, it bounds the memory.
const LINE_MAX: usize = 1024;
/// What may follow the digits of a number.
const UNITS: [&str; 8] = ["", "ns", "µs", "us", "ms", "s", "m", "h"];

/// The causes of the recent lines.
#[derive(Debug, Default)]
pub(super) struct Repeats {
    /// By the hash of the cause.
    causes: HashMap<u64, Cause>,
}

#[derive(Debug)]
struct Cause {
    period_ends: Instant,
    /// The lines that were not written since the last one that was.
    held: Option<Held>,
}

#[derive(Debug)]
struct Held {
    count: u64,
    last_line: String,
    last_at: Instant,
}

/// Whether a line repeats a recent one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Seen {
    /// It does not, and is to be written.
    New,
    /// It is the first that the next summary of its cause counts.
    FirstRepeat,
    LaterRepeat,
}

impl Cause {
    fn is_over(&self, now: Instant) -> bool {
        self.held.is_none() && now >= self.period_ends
    }
}

impl Repeats {
    /// Records a line, as `LEVEL target: message`.
    pub(super) fn record(&mut self, callsite: &str, line: &str, now: Instant) -> Seen {
        let mut key = cause_of(callsite, line);
        if self.causes.len() >= CAUSES_MAX && !self.causes.contains_key(&key) {
            self.causes.retain(|_, cause| !cause.is_over(now));
            if self.causes.len() >= CAUSES_MAX {
                key = cause_of(callsite, "");
            }
        }
        let Some(cause) = self.causes.get_mut(&key).filter(|cause| !cause.is_over(now)) else {
            self.causes.insert(key, Cause { period_ends: now + PERIOD, held: None });
            return Seen::New;
        };
        let count = cause.held.as_ref().map_or(1, |held| held.count + 1);
        let last_line = line[..line.floor_char_boundary(LINE_MAX)].to_owned();
        cause.held = Some(Held { count, last_line, last_at: now });
        if count == 1 { Seen::FirstRepeat } else { Seen::LaterRepeat }
    }

    /// When the next summary is due, if any line waits for one.
    pub(super) fn next_due(&self) -> Option<Instant> {
        let waiting = self.causes.values().filter(|cause| cause.held.is_some());
        waiting.map(|cause| cause.period_ends).min()
    }

    /// The summaries that are due.
    pub(super) fn take_due(&mut self, now: Instant) -> Vec<String> {
        self.take_until(now, now)
    }

    /// All summaries, due or not.
    pub(super) fn take_all(&mut self, now: Instant) -> Vec<String> {
        self.take_until(now + PERIOD, now)
    }

    /// The summaries of the periods that end by `until`, in the order of their last lines.
    fn take_until(&mut self, until: Instant, now: Instant) -> Vec<String> {
        let mut due = Vec::new();
        for cause in self.causes.values_mut().filter(|cause| cause.period_ends <= until) {
            if let Some(held) = cause.held.take() {
                due.push(held);
                cause.period_ends = now + PERIOD;
            }
        }
        due.sort_by_key(|held| held.last_at);
        let summary = |Held { count, last_line, last_at }| {
            let ago = now.duration_since(last_at).as_secs();
            format!("{last_line} (repeats: {count}, the last {ago} s ago)")
        };
        due.into_iter().map(summary).collect()
    }
}

/// Hashes a line without its numbers.
fn cause_of(callsite: &str, line: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    callsite.hash(&mut hasher);
    let message = line.split_once(": ").map_or(line, |(_, message)| message);
    let words = message.split(|c: char| !c.is_alphanumeric() && !"-_./".contains(c));
    for (at, word) in words.filter(|word| !word.is_empty()).enumerate() {
        // A message about a member starts with its name, which may look like a number.
        if at == 0 || !is_number(word) {
            word.hash(&mut hasher);
        }
    }
    hasher.finish()
}

/// Whether a word is a count, a duration or an IPv4 address, unlike the name `n1`.
fn is_number(word: &str) -> bool {
    let unit = word.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.' || c == '-');
    unit.len() < word.len() && UNITS.contains(&unit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_words_tell_causes_apart_but_numbers_do_not() {
        let cause = |message| cause_of("here", &format!(" INFO gossipd: {message}"));
        for (one, other, is_same) in [
            ("it did not run for 2.003s", "it did not run for 998.1ms", true),
            (
                "n1, incarnation 1: joined at 10.0.0.1:31",
                "n1, incarnation 2: joined at 10.0.0.2:7",
                true,
            ),
            ("the clock was set by +0.5 s", "the clock was set by -1.5 s", true),
            ("n1, incarnation 1: dead", "n2, incarnation 1: dead", false),
            ("10.0.0.1, incarnation 1: dead", "10.0.0.2, incarnation 1: dead", false),
            ("n1, incarnation 1: dead", "n1, incarnation 1: left", false),
            ("lease shard/1: lost", "lease shard/2: lost", false),
            ("gossip.state_stale member=web-1", "gossip.state_stale member=web-2", false),
        ] {
            assert_eq!(cause(one) == cause(other), is_same, "{one}, and {other}");
        }
    }

    #[test]
    fn a_cause_is_new_again_after_a_period_without_it() {
        let (mut repeats, start) = (Repeats::default(), Instant::now());
        assert_eq!(repeats.record("here", "a", start), Seen::New);
        assert_eq!(repeats.next_due(), None);
        assert_eq!(repeats.record("here", "a", start + PERIOD), Seen::New);
        assert_eq!(repeats.record("here", "a", start + PERIOD), Seen::FirstRepeat);
        assert_eq!(repeats.next_due(), Some(start + 2 * PERIOD));
    }

    #[test]
    fn ever_new_causes_take_bounded_memory_and_hide_no_other_callsite() {
        let (mut repeats, now) = (Repeats::default(), Instant::now());
        for number in 0..CAUSES_MAX + 100 {
            repeats.record(
                "here",
                &format!("n{number} {}", "é".repeat(number / CAUSES_MAX * LINE_MAX)),
                now,
            );
        }
        assert_eq!(repeats.causes.len(), CAUSES_MAX + 1);
        assert_eq!(repeats.record("there", "the disk has failed", now), Seen::New);
        let summaries = repeats.take_due(now + PERIOD);
        assert_eq!(summaries.len(), 1);
        assert!(summaries[0].len() < LINE_MAX + 64 && summaries[0].contains("repeats: 99,"));
        assert_eq!(repeats.record("here", "another", now + PERIOD), Seen::New);
    }
}
