//! Extends sequence numbers that wrap around to 64 bits.

use crate::error::ConfigError;

/// Turns one peer's sequence numbers, which wrap around or begin again after a restart, into
/// numbers that keep rising.
///
/// A detector ignores a heartbeat whose number is not above the highest so far. Once a 16-bit
/// counter has wrapped, it would ignore every heartbeat, and suspect a live peer for ever. A peer
/// that restarts and counts from 0 would be suspected for as long as it had run before.
///
/// ```
/// use core::time::Duration;
/// use phi_detector::{Arrival, Config, PhiDetector, SeqExtender};
///
/// let second = Duration::from_secs(1);
/// let mut detector = PhiDetector::new(Config::unbounded(second))?;
/// let mut numbers = SeqExtender::new(u16::BITS)?;
/// assert_eq!(detector.heartbeat(numbers.extend(65_535), second), Arrival::Fresh);
/// assert_eq!(detector.heartbeat(numbers.extend(0), second * 2), Arrival::Fresh);
/// // A duplicate from before the wrap.
/// assert_eq!(detector.heartbeat(numbers.extend(65_535), second * 2), Arrival::Stale);
/// # Ok::<(), phi_detector::ConfigError>(())
/// ```
///
/// # Ambiguous numbers
///
/// A number that is at most 64 behind the newest, and at most a quarter of the counter's range,
/// counts as old. Every other number counts as ahead. Taking the nearer of the two readings would
/// ignore a live peer for up to half the range after a long outage or a restart. With this rule,
///
/// - at most 65 heartbeats in a row are taken for old ones, whatever the counter has skipped;
/// - a heartbeat that more than 64 others have overtaken counts as fresh. Those after it are fresh
///   as usual.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeqExtender {
    /// How many values the counter has.
    range: u64,
    /// The highest extended number so far.
    highest: Option<u64>,
}

/// How far a heartbeat is taken to be reordered at most. Heartbeats are far apart, so a network
/// rarely lets even a few overtake one.
const REORDERED_MAX: u64 = 64;

impl SeqExtender {
    /// Creates an extender for a counter of `bits` bits, 2 to 32, which wraps to zero.
    ///
    /// # Errors
    ///
    /// [`ConfigError::Number`] if `bits` is out of its range.
    pub fn new(bits: u32) -> Result<Self, ConfigError> {
        ConfigError::check_number("bits", f64::from(bits), 2.0, 32.0)?;
        Ok(Self { range: 1 << bits, highest: None })
    }

    /// The extended number of the heartbeat that carries `seq`. Call it for each heartbeat, in the
    /// order of arrival. Bits of `seq` above the counter's are ignored.
    ///
    /// The first number is returned as it is, and old numbers that would be negative are zero.
    pub fn extend(&mut self, seq: u32) -> u64 {
        let seq = u64::from(seq) % self.range;
        let highest = self.highest.unwrap_or(seq);
        let ahead = seq.wrapping_sub(highest) % self.range;
        let behind = self.range - ahead;
        if behind <= REORDERED_MAX.min(self.range / 4) {
            return highest.saturating_sub(behind);
        }
        let extended = highest.saturating_add(ahead);
        self.highest = Some(extended);
        extended
    }
}
