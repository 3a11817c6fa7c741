//! A trace as the receiver sees it.
//!
//! Arrivals are sorted by arrival time (ties by sending order). A heartbeat that a newer one has
//! overtaken is stale and left out. What remains are *gaps*, each from one fresh arrival to the
//! next, and a sample of moments at which the peer might have crashed.

use std::ops::Range;
use std::time::Duration;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};

use crate::accuracy::detector::{Heartbeat, Link};
use crate::accuracy::trace::{Calendar, Nature, Trace};

/// How many fresh heartbeats every detector learns from before it is judged.
pub const WARM_UP: usize = 2_000;
/// The least number of fresh arrivals with that warm-up.
pub const RECEIVED_MIN: usize = WARM_UP + 100;
/// The warm-up takes at most one in this many arrivals of a user's recording, which is often short.
const WARM_UP_ONE_IN: usize = 5;
/// The least number of fresh arrivals in a user's recording.
pub const RECORDING_MIN: usize = recordings::ARRIVALS_MIN;
/// The least number of heartbeats for the tables. Shorter traces are judged for calibration only.
pub const ROWS_FOR_TABLE_MIN: usize = 5_000;
/// A gap of more intervals is an outage. One lost heartbeat is none.
pub const OUTAGE_INTERVALS: f64 = 2.5;
/// Bootstrap blocks in each half of a trace.
pub const BLOCKS_PER_HALF: usize = 32;

/// A moment at which the peer stops sending. What it sent before still arrives.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Crash {
    /// The moment of the crash.
    pub at_ns: f64,
    /// The index of the last fresh arrival among the heartbeats sent before the crash.
    pub last_arrival: usize,
}

/// A trace ready to be shown to detectors.
#[derive(Debug, Clone)]
pub struct Replay {
    /// The trace's name, without control characters.
    pub name: String,
    /// Recorded or synthetic.
    pub nature: Nature,
    /// The link parameters that detectors are configured with.
    pub link: Link,
    /// Heartbeats in the trace, lost ones included.
    pub rows: usize,
    /// Heartbeats that never arrived.
    pub lost: usize,
    /// Whether the trace's file would have shown any lost heartbeat.
    pub shows_losses: bool,
    /// From the first send to the last send or arrival.
    pub span_ns: Range<u64>,
    /// Dates the trace's times, if the file had dates.
    pub calendar: Option<Calendar>,
    /// How the file was read, if the user has named it.
    pub read_as: Option<String>,
    /// Fresh arrivals in order.
    pub arrivals: Vec<Heartbeat>,
    /// Crash moments, evenly spread over the judged time, in order of `last_arrival`.
    pub crashes: Vec<Crash>,
    /// The first judged gap. Gap `i` is from arrival `i` to arrival `i + 1`.
    pub first_gap: usize,
    /// The first gap of the second half.
    pub middle_gap: usize,
    blocks: Vec<u8>,
    gaps_per_block: Vec<u32>,
}

/// Too few heartbeats of the trace are fresh on arrival.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "{name}: only {fresh} heartbeats arrive in order, and {needed} are needed: record for longer. \
     If the file has many more, check that the sender's sequence numbers count up"
)]
pub struct TooFewFresh {
    /// The trace's name.
    pub name: String,
    /// Fresh arrivals found.
    pub fresh: usize,
    /// Fresh arrivals needed.
    pub needed: usize,
}

impl Replay {
    /// Orders the arrivals and draws `crashes` crash moments.
    ///
    /// # Errors
    ///
    /// [`TooFewFresh`] if fewer than [`RECEIVED_MIN`] arrivals are fresh.
    pub fn new(trace: &Trace, crashes: usize, seed: u64) -> Result<Self, TooFewFresh> {
        Self::with_warm_up(trace, WARM_UP, RECEIVED_MIN, crashes, seed)
    }

    /// Like [`new`](Self::new), but the warm-up takes at most a fifth of the arrivals.
    ///
    /// # Errors
    ///
    /// [`TooFewFresh`] if fewer than [`RECORDING_MIN`] arrivals are fresh.
    pub fn of_recording(trace: &Trace, crashes: usize, seed: u64) -> Result<Self, TooFewFresh> {
        let arrivals = fresh_arrivals(trace);
        let warm_up = WARM_UP.min(arrivals.len() / WARM_UP_ONE_IN);
        Self::of_arrivals(trace, arrivals, warm_up, RECORDING_MIN, crashes, seed)
    }

    /// Like [`new`](Self::new) with another length of the warm-up, for traces made by hand.
    ///
    /// # Errors
    ///
    /// [`TooFewFresh`] if fewer than `fresh_min` (at least two more than `warm_up`) arrivals are
    /// fresh.
    pub fn with_warm_up(
        trace: &Trace,
        warm_up: usize,
        fresh_min: usize,
        crashes: usize,
        seed: u64,
    ) -> Result<Self, TooFewFresh> {
        Self::of_arrivals(trace, fresh_arrivals(trace), warm_up, fresh_min, crashes, seed)
    }

    fn of_arrivals(
        trace: &Trace,
        arrivals: Vec<Heartbeat>,
        warm_up: usize,
        fresh_min: usize,
        crashes: usize,
        seed: u64,
    ) -> Result<Self, TooFewFresh> {
        let name = trace.name.replace(char::is_control, "\u{fffd}");
        let needed = fresh_min.max(warm_up + 2);
        if arrivals.len() < needed {
            return Err(TooFewFresh { name, fresh: arrivals.len(), needed });
        }
        // There are arrivals, so there are rows.
        let last_sent_ns = trace.rows[trace.rows.len() - 1].sent_ns;
        let end_ns = last_sent_ns.max(arrivals[arrivals.len() - 1].received_ns);
        let first_gap = warm_up.saturating_sub(1);
        let middle_gap = first_gap.midpoint(arrivals.len() - 1);
        let blocks = blocks(&arrivals, first_gap, middle_gap);
        let crashes = draw_crashes(trace, &arrivals, first_gap, crashes, seed);
        Ok(Self {
            name,
            span_ns: trace.rows[0].sent_ns..end_ns,
            calendar: None,
            read_as: None,
            nature: trace.nature,
            link: Link { interval_ns: trace.interval_ns() as f64 },
            rows: trace.rows.len(),
            lost: trace.lost(),
            shows_losses: true,
            arrivals,
            crashes,
            first_gap,
            middle_gap,
            gaps_per_block: gaps_per_block(&blocks),
            blocks,
        })
    }

    /// Indices of the judged gaps; gap `i` is from arrival `i` to arrival `i + 1`.
    pub fn gaps(&self) -> Range<usize> {
        self.first_gap..self.arrivals.len() - 1
    }

    /// The heartbeat interval in seconds.
    pub fn interval(&self) -> f64 {
        self.link.interval_ns / 1e9
    }

    /// The interval as one would configure it: the roundest number of microseconds within 1 %.
    /// A number with one significant digit may be 5 % shorter, because senders oversleep: on a
    /// local network, `ping -i 0.1` sends every 104 ms.
    pub fn nominal_interval(&self) -> Duration {
        let micros = self.link.interval_ns / 1e3;
        let decade = 10f64.powi(micros.log10() as i32);
        let one_digit = (micros / decade).floor() * decade;
        if micros <= 1.05 * one_digit {
            return Duration::from_micros(one_digit as u64);
        }
        let units = (0..=micros.log10() as i32).rev().map(|exponent| 10f64.powi(exponent));
        let mut rounded = units.map(|unit| (micros / unit).round() * unit);
        let close = rounded.find(|rounded| (rounded / micros - 1.0).abs() <= 0.01);
        Duration::from_micros(close.unwrap_or(micros).max(1.0) as u64)
    }

    /// How long the trace lasts, in seconds.
    pub fn length(&self) -> f64 {
        (self.span_ns.end - self.span_ns.start) as f64 / 1e9
    }

    /// How long the judged gaps last together, in seconds. At least a nanosecond.
    pub fn judged_length(&self) -> f64 {
        let gaps = self.gaps();
        let [from, to] = [gaps.start, gaps.end].map(|arrival| self.arrivals[arrival].received_ns);
        (to - from).max(1) as f64 / 1e9
    }

    /// The length of a gap.
    pub fn silence(&self, gap: usize) -> Duration {
        Duration::from_nanos(self.arrivals[gap + 1].received_ns - self.arrivals[gap].received_ns)
    }

    /// The longest gap, those of the warm-up included.
    pub fn longest_silence(&self) -> Duration {
        (0..self.gaps().end).map(|gap| self.silence(gap)).max().unwrap_or_default()
    }

    /// Converts a number of events in the judged time to a rate per hour.
    pub fn per_hour(&self, events: u64) -> f64 {
        events as f64 * 3_600.0 / self.judged_length()
    }

    /// The bootstrap block of a judged gap.
    pub fn block(&self, gap: usize) -> usize {
        usize::from(self.blocks[gap - self.first_gap])
    }

    /// Whether the trace is long enough for the tables, which include rare mistakes.
    pub fn is_long(&self) -> bool {
        self.rows >= ROWS_FOR_TABLE_MIN
    }

    /// Judged gaps in each bootstrap block.
    pub fn gaps_per_block(&self) -> &[u32] {
        &self.gaps_per_block
    }
}

fn gaps_per_block(blocks: &[u8]) -> Vec<u32> {
    let mut counts = vec![0; 2 * BLOCKS_PER_HALF];
    for block in blocks {
        counts[usize::from(*block)] += 1;
    }
    counts
}

fn fresh_arrivals(trace: &Trace) -> Vec<Heartbeat> {
    let mut received: Vec<Heartbeat> = trace
        .rows
        .iter()
        .filter_map(|row| {
            row.received_ns.map(|received_ns| Heartbeat {
                seq: row.seq,
                sent_ns: row.sent_ns,
                received_ns,
            })
        })
        .collect();
    // They are nearly in order, which the stable sort makes use of.
    received.sort_by_key(|heartbeat| (heartbeat.received_ns, heartbeat.seq));
    let mut newest = None;
    received.retain(|heartbeat| {
        let fresh = newest < Some(heartbeat.seq);
        newest = newest.max(Some(heartbeat.seq));
        fresh
    });
    received
}

/// Cuts each half into blocks of equal duration.
fn blocks(arrivals: &[Heartbeat], first_gap: usize, middle_gap: usize) -> Vec<u8> {
    let last_gap = arrivals.len() - 1;
    let mut blocks = Vec::with_capacity(last_gap - first_gap);
    for (base, from, to) in [(0, first_gap, middle_gap), (BLOCKS_PER_HALF, middle_gap, last_gap)] {
        let start = arrivals[from].received_ns;
        let span = (arrivals[to].received_ns - start).max(1);
        for arrival in &arrivals[from..to] {
            let share = u128::from(arrival.received_ns - start) * BLOCKS_PER_HALF as u128
                / u128::from(span);
            blocks.push((base + (share as usize).min(BLOCKS_PER_HALF - 1)) as u8);
        }
    }
    blocks
}

/// Draws one crash at a random moment in each of `count` equal slices of the judged sending time.
/// Of an outage only the first interval counts, as a later crash would seem to be detected at once.
///
/// A heartbeat that was overtaken counts as not received, as in the replay itself, even if the one
/// that overtook it was sent after the crash. Reordering is too rare in all traces for this to
/// matter.
fn draw_crashes(
    trace: &Trace,
    arrivals: &[Heartbeat],
    first_gap: usize,
    count: usize,
    seed: u64,
) -> Vec<Crash> {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let interval_ns = trace.interval_ns() as f64;
    let counted = |gap: usize| {
        let length_ns = (arrivals[gap + 1].sent_ns - arrivals[gap].sent_ns) as f64;
        if length_ns > OUTAGE_INTERVALS * interval_ns { interval_ns } else { length_ns }
    };
    let last_gap = arrivals.len() - 2;
    let span_ns: f64 = (first_gap..=last_gap).map(counted).sum();
    let (mut gap, mut before_ns) = (first_gap, 0.0);
    let mut crashes = Vec::with_capacity(count);
    for slice in 0..count {
        let offset_ns = span_ns * (slice as f64 + rng.random::<f64>()) / count as f64;
        while gap < last_gap && before_ns + counted(gap) < offset_ns {
            before_ns += counted(gap);
            gap += 1;
        }
        let at_ns = arrivals[gap].sent_ns as f64 + offset_ns - before_ns;
        crashes.push(Crash { at_ns, last_arrival: gap });
    }
    crashes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::trace::Row;

    fn trace(rows: &[(u64, Option<u64>)]) -> Trace {
        let rows = rows
            .iter()
            .zip(0..)
            .map(|((sent_ns, received_ns), seq)| Row {
                seq,
                sent_ns: *sent_ns,
                received_ns: *received_ns,
            })
            .collect();
        Trace { name: "hand".into(), nature: Nature::Recorded, rows, nominal_ns: None }
    }

    #[test]
    fn stale_and_lost_heartbeats_are_left_out_and_ties_keep_send_order() {
        let trace = trace(&[
            (0, Some(5)),
            (10, Some(40)),
            (20, None),
            (30, Some(35)),
            (40, Some(50)),
            (50, Some(50)),
        ]);
        let replay = Replay::with_warm_up(&trace, 1, 2, 0, 1).unwrap();
        let order: Vec<u64> = replay.arrivals.iter().map(|a| a.seq).collect();
        assert_eq!(order, [0, 3, 4, 5]);
        assert_eq!((replay.rows, replay.lost, replay.link.interval_ns), (6, 1, 10.0));
    }

    #[test]
    fn gaps_begin_after_the_warm_up_and_are_halved() {
        let rows: Vec<_> = (0..12u64).map(|i| (i * 10, Some(i * 10 + 1))).collect();
        let replay = Replay::with_warm_up(&trace(&rows), 3, 2, 0, 1).unwrap();
        assert_eq!(replay.gaps(), 2..11);
        assert_eq!(replay.middle_gap, 6);
        assert!(replay.block(2) < BLOCKS_PER_HALF && replay.block(6) >= BLOCKS_PER_HALF);
        assert_eq!(replay.gaps_per_block().iter().sum::<u32>(), 9);
    }

    #[test]
    fn crashes_know_the_last_heartbeat_sent_before_them() {
        // Heartbeat 2 (sent at 20) is lost: a crash in 20..30 leaves heartbeat 1 as the last.
        let rows = [(0, Some(1)), (10, Some(11)), (20, None), (30, Some(31)), (40, Some(41))];
        let replay = Replay::with_warm_up(&trace(&rows), 1, 2, 400, 7).unwrap();
        assert_eq!(replay.crashes.len(), 400);
        for crash in &replay.crashes {
            let wanted = match crash.at_ns {
                t if t <= 10.0 => 0,
                t if t <= 30.0 => 1,
                _ => 2,
            };
            assert_eq!(crash.last_arrival, wanted, "crash at {}", crash.at_ns);
        }
        let in_loss = replay.crashes.iter().filter(|c| c.last_arrival == 1).count();
        assert_eq!(in_loss, 200, "half of the time is between sends 1 and 3");
    }

    #[test]
    fn the_same_seed_draws_the_same_crashes() {
        let rows: Vec<_> = (0..50u64).map(|i| (i * 10, Some(i * 10 + 1))).collect();
        let draw = |seed| Replay::with_warm_up(&trace(&rows), 1, 2, 20, seed).unwrap().crashes;
        assert_eq!(draw(3), draw(3));
        assert_ne!(draw(3), draw(4));
    }

    #[test]
    fn the_nominal_interval_is_round() {
        for (measured_us, nominal_us) in
            [(104_000, 100_000), (201_000, 200_000), (125_010, 125_000), (16_667, 16_700)]
        {
            let rows: Vec<_> = (0..5).map(|i| (i * measured_us * 1_000, Some(1 << 40))).collect();
            let replay = Replay::with_warm_up(&trace(&rows), 1, 2, 0, 1).unwrap();
            assert_eq!(replay.nominal_interval(), Duration::from_micros(nominal_us));
        }
    }

    #[test]
    fn too_few_fresh_arrivals_are_refused() {
        let rows: Vec<_> = (0..50u64).map(|i| (i, Some(1_000 - i))).collect();
        let error = Replay::new(&trace(&rows), 0, 1).unwrap_err();
        assert_eq!(error.fresh, 1);
        let complaint = "only 1 heartbeats arrive in order, and 2100 are needed";
        assert!(error.to_string().contains(complaint), "{error}");
    }
}
