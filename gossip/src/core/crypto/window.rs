//! The replay window: which datagrams of one peer incarnation have been seen.

/// The counts of datagrams with key/value state start here. A transfer would otherwise use up a
/// window in a tenth of a second, and a ballot that was delayed for so long would count as a
/// replay. It divides the 48 bits of a count into two equal ranges.
pub(super) const BULK_FROM: u64 = 1 << 47;

/// Separate windows for even and odd counts, because after a pause a node reads all queued
/// heartbeats before other datagrams. The third is for counts from [`BULK_FROM`].
#[derive(Debug, Clone)]
pub(super) struct ReplayWindow([Window; 3]);

impl ReplayWindow {
    pub(super) fn new() -> Self {
        Self([Window::new(), Window::new(), Window::new()])
    }

    fn class(count: u64) -> usize {
        if count >= BULK_FROM { 2 } else { (count % 2) as usize }
    }

    pub(super) fn is_new(&self, count: u64) -> bool {
        // Halving makes the even counts consecutive, and the odd ones too, so that no bit of a
        // window is wasted.
        self.0[Self::class(count)].is_new(count.div_ceil(2))
    }

    /// Marks a count as seen. Call it only after the datagram has been authenticated.
    pub(super) fn mark(&mut self, count: u64) {
        self.0[Self::class(count)].mark(count.div_ceil(2));
    }
}

/// The highest count so far, and which of the last 1,024 counts were seen. All older ones count as
/// seen.
///
/// A sender has one counter for all receivers, so each sees few of the numbers: with 192 peers,
/// 1,024 span half a second.
#[derive(Debug, Clone)]
struct Window {
    highest: u64,
    /// A ring of bitmap words, one more than the window needs, so that a word can be cleared as a
    /// whole.
    words: [u64; Self::WORDS],
}

impl Window {
    /// With a shorter window, delayed datagrams would count as replays. A longer one takes more
    /// memory for each peer.
    const LEN: u64 = 1024;
    const WORDS: usize = Self::LEN as usize / 64 + 1;

    fn new() -> Self {
        // No datagram has count 0, so mark it as seen.
        let mut words = [0; Self::WORDS];
        words[0] = 1;
        Self { highest: 0, words }
    }

    fn is_new(&self, count: u64) -> bool {
        count > self.highest
            || (self.highest - count < Self::LEN
                && self.words[Self::word(count)] & Self::bit(count) == 0)
    }

    fn mark(&mut self, count: u64) {
        let last = self.highest / 64;
        let word = count / 64;
        // The words that the window moves onto still hold older counts. After a long jump, each is
        // cleared only once.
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
    fn reading_heartbeats_first_does_not_expire_other_datagrams() {
        let mut seen = ReplayWindow::new();
        assert!(!seen.is_new(0));
        for count in (2..10_000).step_by(2).chain((1..10_000).step_by(2)) {
            assert!(seen.is_new(count), "{count}");
            seen.mark(count);
            assert!(!seen.is_new(count), "{count}");
        }
    }

    /// Compares the window with a set of all counts, under forward and backward jumps of all sizes.
    #[test]
    fn the_window_agrees_with_a_set() {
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
                    window.mark(count);
                    seen.insert(count);
                    highest = highest.max(count);
                }
                assert_eq!(window.highest, highest);
            }
        }
    }
}
