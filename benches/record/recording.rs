//! Collects heartbeats in any order and makes a trace of them, without sockets, clocks or files.
//!
//! The two hosts' clocks have different origins, and the difference cannot be measured from one-way
//! traffic. So the trace shifts the listener's clock by the constant that makes the smallest delay
//! zero. Times between arrivals keep their length, and delays are relative to the smallest one. If
//! the clocks drift apart, the delays show it ([`Recording::floor_drift_ns`]).

/// The most heartbeats in one recording: eleven days at ten a second, 240 MB in memory.
pub(crate) const HEARTBEATS_MAX: u64 = 10_000_000;

/// The length of the first and the last period whose smallest delays are compared.
const FLOOR_NS: u64 = 60_000_000_000;

/// One sender's heartbeats.
#[derive(Debug, Default)]
pub(crate) struct Recording {
    /// The sequence number of the first heartbeat received. The trace starts with it, as number 0.
    first_seq: Option<u64>,
    /// All heartbeats from the first one on. `None` for one that is missing so far.
    heard: Vec<Option<Received>>,
    /// The last heartbeat known to have been sent, even if it was lost or is beyond the limit.
    last_sent: Option<Sent>,
    /// Whether the sender has said that it has finished.
    ended: bool,
    /// The most heartbeats to record.
    limit: Option<u64>,
    tally: Tally,
}

/// Counts of what was received.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Tally {
    /// Heartbeats recorded, each once.
    pub(crate) received: u64,
    /// Further copies of recorded heartbeats.
    pub(crate) duplicates: u64,
    /// Recorded heartbeats that arrived after a later one.
    pub(crate) reordered: u64,
}

#[derive(Debug, Clone, Copy)]
struct Received {
    sent_ns: u64,
    received_ns: u64,
}

/// A heartbeat's position in the recording, and when it was sent.
#[derive(Debug, Clone, Copy)]
struct Sent {
    index: u64,
    sent_ns: u64,
}

/// One line of the trace. Times are nanoseconds since the first heartbeat was sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Row {
    pub(crate) seq: u64,
    pub(crate) sent_ns: u64,
    pub(crate) received_ns: Option<u64>,
}

/// The send times contradict the sequence numbers: this heartbeat was not sent later than the ones
/// before it. Our sender never does that.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("heartbeat {seq} was not sent after those before it")]
pub(crate) struct InconsistentSendTime {
    pub(crate) seq: u64,
}

impl Recording {
    /// Creates a recording of at most this many heartbeats, lost ones included.
    pub(crate) fn with_limit(limit: Option<u64>) -> Self {
        Self { limit, ..Self::default() }
    }

    /// Adds a heartbeat, and returns whether it was recorded. It ignores duplicates, heartbeats
    /// beyond the limit, and those sent before the first one that was received.
    pub(crate) fn heartbeat(&mut self, seq: u64, sent_ns: u64, received_ns: u64) -> bool {
        let first_seq = *self.first_seq.get_or_insert(seq);
        let Some(index) = seq.checked_sub(first_seq) else {
            return false;
        };
        let reordered = self.last_sent.is_some_and(|last_sent| index < last_sent.index);
        self.extend(Sent { index, sent_ns });
        if index >= self.limit() {
            return false;
        }
        let place = index as usize; // Below HEARTBEATS_MAX.
        if place >= self.heard.len() {
            self.heard.resize(place + 1, None);
        }
        if self.heard[place].is_some() {
            self.tally.duplicates += 1;
            return false;
        }
        self.heard[place] = Some(Received { sent_ns, received_ns });
        self.tally.received += 1;
        self.tally.reordered += u64::from(reordered);
        true
    }

    /// Records the sender's message that heartbeat `seq` was its last. Returns false for a
    /// duplicate.
    pub(crate) fn end(&mut self, seq: u64, sent_ns: u64) -> bool {
        // Without a first heartbeat, there is no recording to end.
        let Some(index) = self.first_seq.and_then(|first| seq.checked_sub(first)) else {
            return false;
        };
        self.extend(Sent { index, sent_ns });
        !std::mem::replace(&mut self.ended, true)
    }

    fn extend(&mut self, sent: Sent) {
        if self.last_sent.is_none_or(|last_sent| sent.index > last_sent.index) {
            self.last_sent = Some(sent);
        }
    }

    fn limit(&self) -> u64 {
        self.limit.unwrap_or(HEARTBEATS_MAX).min(HEARTBEATS_MAX)
    }

    /// The number of heartbeats in the trace so far, lost ones included.
    pub(crate) fn len(&self) -> u64 {
        self.last_sent.map_or(0, |last_sent| last_sent.index + 1).min(self.limit())
    }

    /// The number of heartbeats that have not arrived so far.
    pub(crate) fn missing(&self) -> u64 {
        self.len() - self.tally.received
    }

    /// Counts of what was received so far.
    pub(crate) fn tally(&self) -> Tally {
        self.tally
    }

    /// Whether all heartbeats of this recording have been sent. Missing ones may still arrive late.
    pub(crate) fn is_over(&self) -> bool {
        self.ended || self.len() == self.limit()
    }

    /// The lines of the trace in the order of sending, or an error if the send times contradict
    /// that order.
    ///
    /// The send time of a lost heartbeat is unknown. Lost ones are placed evenly between their
    /// neighbours.
    pub(crate) fn rows(&self) -> Result<impl Iterator<Item = Row>, InconsistentSendTime> {
        let mut before: Option<Sent> = None;
        for (sent, _) in self.known() {
            // Each lost heartbeat in between needs at least a nanosecond.
            if before.is_some_and(|b| sent.sent_ns < b.sent_ns.saturating_add(sent.index - b.index))
            {
                return Err(InconsistentSendTime { seq: sent.index });
            }
            before = Some(sent);
        }
        let (base_ns, floor_ns) = (self.base_ns(), self.floor_ns().unwrap_or(0));
        let mut before: Option<Sent> = None;
        let rows = self.known().flat_map(move |(sent, delay_ns)| {
            let from = before.replace(sent).unwrap_or(sent);
            let lost = (from.index + 1..sent.index).map(move |index| {
                let share = u128::from(sent.sent_ns - from.sent_ns)
                    * u128::from(index - from.index)
                    / u128::from(sent.index - from.index);
                // A part of the difference of two u64 fits into a u64.
                Row {
                    seq: index,
                    sent_ns: from.sent_ns + share as u64 - base_ns,
                    received_ns: None,
                }
            });
            let sent_ns = sent.sent_ns - base_ns;
            let received_ns =
                delay_ns.map(|delay_ns| sent_ns.saturating_add_signed(delay_ns - floor_ns));
            lost.chain(std::iter::once(Row { seq: sent.index, sent_ns, received_ns }))
        });
        let len = self.len();
        Ok(rows.take_while(move |row| row.seq < len))
    }

    /// How much the smallest delay grew from the first minute to the last, and how far apart these
    /// minutes are. If it changed, the clocks drift or the path has changed. `None` for a recording
    /// of less than ten minutes.
    pub(crate) fn floor_drift_ns(&self) -> Option<(i64, u64)> {
        let received =
            || self.known().filter_map(|(sent, delay_ns)| Some((sent.sent_ns, delay_ns?)));
        let (first, last) = (received().next()?.0, received().last()?.0);
        let apart_ns =
            (last - first).checked_sub(FLOOR_NS).filter(|&apart_ns| apart_ns >= 9 * FLOOR_NS)?;
        let floor = |from: u64| {
            received()
                .filter(|(sent, _)| (from..=from + FLOOR_NS).contains(sent))
                .map(|(_, delay)| delay)
                .min()
        };
        Some((floor(first + apart_ns)? - floor(first)?, apart_ns))
    }

    /// When the first heartbeat was sent, on the sender's clock.
    fn base_ns(&self) -> u64 {
        self.known().next().map_or(0, |(sent, _)| sent.sent_ns)
    }

    /// The smallest difference between the listener's clock at arrival and the sender's at
    /// departure.
    fn floor_ns(&self) -> Option<i64> {
        self.known().filter_map(|(_, delay_ns)| delay_ns).min()
    }

    /// All heartbeats with a known send time. Those that arrived come with the difference between
    /// the two clocks' readings.
    fn known(&self) -> impl Iterator<Item = (Sent, Option<i64>)> {
        let heard = (0..).zip(&self.heard).filter_map(|(index, heard)| {
            let Received { sent_ns, received_ns } = (*heard)?;
            // Both are times since a program started, far below the 292 years that an i64 holds.
            let delay_ns = received_ns.cast_signed().wrapping_sub(sent_ns.cast_signed());
            Some((Sent { index, sent_ns }, Some(delay_ns)))
        });
        let beyond = self.last_sent.filter(|last_sent| last_sent.index >= self.heard.len() as u64);
        heard.chain(beyond.map(|last_sent| (last_sent, None)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: u64 = 1_000_000;

    /// Records heartbeats 10 ms apart, given as (number, delay in ms). The listener's clock is one
    /// second ahead.
    fn recording(limit: Option<u64>, arrivals: &[(u64, u64)]) -> Recording {
        let mut recording = Recording::with_limit(limit);
        for &(seq, delay_ms) in arrivals {
            recording.heartbeat(seq, seq * 10 * MS, (1_000 + seq * 10 + delay_ms) * MS);
        }
        recording
    }

    fn rows(recording: &Recording) -> Vec<(u64, u64, Option<u64>)> {
        let rows = recording.rows().unwrap();
        rows.map(|row| (row.seq, row.sent_ns / MS, row.received_ns.map(|at| at / MS))).collect()
    }

    #[test]
    fn the_smallest_delay_becomes_zero() {
        let recording = recording(None, &[(0, 7), (1, 5), (2, 9)]);
        assert_eq!(rows(&recording), [(0, 0, Some(2)), (1, 10, Some(10)), (2, 20, Some(24))]);
    }

    #[test]
    fn the_listeners_clock_may_be_behind() {
        let mut recording = Recording::with_limit(None);
        recording.heartbeat(0, 50_000 * MS, 3 * MS);
        recording.heartbeat(1, 50_010 * MS, 12 * MS);
        assert_eq!(rows(&recording), [(0, 0, Some(1)), (1, 10, Some(10))]);
    }

    #[test]
    fn lost_heartbeats_are_interpolated_and_reordered_ones_sorted() {
        let recording = recording(None, &[(5, 0), (9, 0), (7, 35), (9, 50)]);
        let expected =
            [(0, 0, Some(0)), (1, 10, None), (2, 20, Some(55)), (3, 30, None), (4, 40, Some(40))];
        assert_eq!(rows(&recording), expected);
        assert_eq!(recording.tally(), Tally { received: 3, duplicates: 1, reordered: 1 });
        assert_eq!((recording.len(), recording.missing()), (5, 2));
    }

    #[test]
    fn heartbeats_sent_before_the_first_received_are_ignored() {
        let mut recording = recording(None, &[(5, 0), (6, 0)]);
        assert!(!recording.heartbeat(4, 40 * MS, 2_000 * MS));
        assert!(!recording.end(3, 30 * MS));
        assert_eq!(rows(&recording), [(0, 0, Some(0)), (1, 10, Some(10))]);
    }

    #[test]
    fn the_end_marker_reveals_trailing_losses() {
        let mut recording = recording(None, &[(0, 0), (1, 0)]);
        assert!(!recording.is_over());
        assert!(recording.end(3, 30 * MS));
        assert!(!recording.end(3, 30 * MS), "a duplicate");
        assert!(recording.is_over());
        assert_eq!(rows(&recording)[2..], [(2, 20, None), (3, 30, None)]);
    }

    #[test]
    fn a_limit_counts_lost_heartbeats_too() {
        let mut recording = recording(Some(3), &[(0, 0), (1, 0)]);
        assert!(!recording.is_over());
        // The third heartbeat is missing. This shows when a later one arrives.
        assert!(!recording.heartbeat(4, 40 * MS, 1_040 * MS));
        assert!(recording.is_over());
        assert_eq!(recording.missing(), 1);
        assert_eq!(rows(&recording), [(0, 0, Some(0)), (1, 10, Some(10)), (2, 20, None)]);
        // The third heartbeat was only late.
        assert!(recording.heartbeat(2, 20 * MS, 1_050 * MS));
        assert_eq!(rows(&recording)[2], (2, 20, Some(50)));
    }

    #[test]
    fn a_recording_without_heartbeats_is_empty() {
        let mut recording = Recording::with_limit(None);
        assert!(!recording.end(7, 70));
        assert_eq!((recording.len(), recording.missing(), recording.is_over()), (0, 0, false));
        assert_eq!(rows(&recording), []);
    }

    #[test]
    fn times_that_contradict_the_numbers_are_reported() {
        let mut recording = recording(None, &[(0, 0), (1, 0)]);
        recording.heartbeat(3, 10 * MS + 1, 1_030 * MS);
        assert_eq!(recording.rows().err(), Some(InconsistentSendTime { seq: 3 }));
    }

    #[test]
    fn drift_shows_in_the_floor_of_the_delay() {
        let mut recording = Recording::with_limit(None);
        // One heartbeat a second for half an hour. The listener's clock gains 20 ppm, and two of
        // three heartbeats are late, by 5 and 10 ms.
        for seq in 0..1_800 {
            let sent_ns = seq * 1_000 * MS;
            recording.heartbeat(seq, sent_ns, sent_ns + sent_ns / 50_000 + 5 * MS * (seq % 3));
        }
        let (drift_ns, apart_ns) = recording.floor_drift_ns().unwrap();
        assert!(
            (drift_ns as f64 / apart_ns as f64 / 20e-6 - 1.0).abs() < 0.01,
            "{drift_ns} in {apart_ns}"
        );
        assert_eq!(self::recording(None, &[(0, 0), (1, 0)]).floor_drift_ns(), None);
    }
}
