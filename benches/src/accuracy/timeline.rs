//! The duration of a trace, cut into equal bins for drawing.

use std::ops::Range;

/// How many bins a timeline has: about one for every two pixels of a page.
pub const BINS: usize = 512;

/// The bin of `at_ns` in a timeline of `span_ns`. Times outside fall into the nearest bin.
pub fn bin(span_ns: &Range<u64>, at_ns: u64) -> usize {
    let length = span_ns.end.saturating_sub(span_ns.start).max(1);
    // Traces end before 2^53 ns, so only a time outside can saturate.
    let bin = at_ns.saturating_sub(span_ns.start).saturating_mul(BINS as u64) / length;
    bin.min(BINS as u64 - 1) as usize
}

/// A set of bins.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Marks([u64; BINS / 64]);

impl Marks {
    /// Adds a bin, which must be below [`BINS`].
    pub fn insert(&mut self, bin: usize) {
        self.0[bin / 64] |= 1 << (bin % 64);
    }

    /// One hexadecimal digit for every four bins, with the first bin in the lowest bit of the first
    /// digit. Trailing zeros are left out.
    pub fn hex(&self) -> String {
        let digits = self.0.iter().flat_map(|word| (0..16).map(move |at| (word >> (4 * at)) & 15));
        let text: String = digits.map(|digit| format!("{digit:x}")).collect();
        text.trim_end_matches('0').to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_time_has_a_bin() {
        let span = 1_000..2_024;
        let bins = [0, 1_000, 1_002, 2_023, 2_024, u64::MAX].map(|at| bin(&span, at));
        assert_eq!(bins, [0, 0, 1, 511, 511, 511]);
        assert_eq!(bin(&(5..5), 5), 0);
    }

    #[test]
    fn marks_are_written_from_the_first_bin_on() {
        let mut marks = Marks::default();
        assert_eq!(marks.hex(), "");
        for bin in [0, 3, 9, 64] {
            marks.insert(bin);
        }
        assert_eq!(marks.hex(), "90200000000000001");
    }
}
