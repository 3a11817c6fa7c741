//! Which datagrams of one life have been seen.

/// Even counts and odd ones, each by themselves: after a pause, all heartbeats are read before anything else that came meanwhile.
#[derive(Debug, Clone)]
pub(super) struct Seen([Window; 2]);

impl Seen {
    pub(super) fn new() -> Self {
        Self([Window::new(), Window::new()])
    }

    pub(super) fn is_new(&self, count: u64) -> bool {
        self.0[(count % 2) as usize].is_new(count.div_ceil(2))
    }

    /// Notes that a datagram was seen, which must be done only once it is known to be genuine.
    pub(super) fn note(&mut self, count: u64) {
        self.0[(count % 2) as usize].note(count.div_ceil(2));
    }
}

/// The highest count so far, and which of the 1,024 up to it were seen. All older ones count as seen.
///
/// A life counts its datagrams to everybody together, so one receiver sees few of the numbers: with 192 peers, 1,024 are half a second.
#[derive(Debug, Clone)]
struct Window {
    highest: u64,
    /// A ring of words. One more than the window needs, so that a word is emptied as a whole.
    words: [u64; Self::WORDS],
}

impl Window {
    const LEN: u64 = 1024;
    const WORDS: usize = Self::LEN as usize / 64 + 1;

    fn new() -> Self {
        // A count of 0 is none, so it is never new.
        let mut words = [0; Self::WORDS];
        words[0] = 1;
        Self { highest: 0, words }
    }

    fn is_new(&self, count: u64) -> bool {
        count > self.highest
            || (self.highest - count < Self::LEN && self.words[Self::word(count)] & Self::bit(count) == 0)
    }

    fn note(&mut self, count: u64) {
        let (last, word) = (self.highest / 64, count / 64);
        for emptied in (last + 1..=word).rev().take(Self::WORDS) {
            self.words[Self::word(emptied * 64)] = 0;
        }
        self.words[Self::word(count)] |= Self::bit(count);
        self.highest = self.highest.max(count);
    }

    fn word(count: u64) -> usize {
        (count / 64 % Self::WORDS as u64) as usize
    }

    fn bit(count: u64) -> u64 {
        1 << (count % 64)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::hash;

    #[test]
    fn heartbeats_that_are_read_first_make_nothing_else_old() {
        let mut seen = Seen::new();
        assert!(!seen.is_new(0));
        for count in (2..10_000).step_by(2).chain((1..10_000).step_by(2)) {
            assert!(seen.is_new(count), "{count}");
            seen.note(count);
            assert!(!seen.is_new(count), "{count}");
        }
    }

    /// Against a set of all counts, with jumps of all sizes, back and forth.
    #[test]
    fn it_knows_what_it_has_seen() {
        let mut state = 0;
        let mut below = |bound: u64| {
            state += 1;
            hash::mix(state) % bound
        };
        for _ in 0..200 {
            let (mut window, mut seen, mut highest) = (Window::new(), BTreeSet::from([0]), 0_u64);
            let reach = [3, 70, 1100, 5000][below(4) as usize];
            for _ in 0..2000 {
                let count = (highest + below(reach)).saturating_sub(below(reach));
                let new = !seen.contains(&count) && count + Window::LEN > highest;
                assert_eq!(window.is_new(count), new, "{count} after {highest}");
                if new {
                    window.note(count);
                    seen.insert(count);
                    highest = highest.max(count);
                }
                assert_eq!(window.highest, highest);
            }
        }
    }
}
