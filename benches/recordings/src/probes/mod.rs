//! Turns probes, which have a round-trip time and perhaps a timestamp, into heartbeats. A probe is
//! a heartbeat, and its reply is the arrival.
//!
//! The readers of ping logs and of tables of round trips number their probes with [`Numbering`] or
//! [`number_by_time`]. [`Probes::heartbeats`] then finds the send time of each.

mod numbering;
mod resolution;
mod unnumbered;

pub(super) use numbering::{NUMBERS, Numbering};
pub(super) use unnumbered::number_by_time;

use super::notes::Notes;
use super::series::{self, LOST, Sample, bounded};
use super::{Fault, Hints, ParseError, quoted};
use crate::readable::{grouped, seconds};

/// The longest round trip that is believed: a day.
pub(super) const RTT_MAX_NS: i64 = 86_400_000_000_000;
/// Send times may be out of order by this much, since round trips are rounded, and a timestamp is
/// taken some time after the reply.
const DISORDER_MAX_NS: i64 = 1_000_000_000;
/// A gap of more than this many intervals between consecutive probes is reported.
const PAUSE_INTERVALS: i64 = 10;

/// A request, and its reply if there was one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Probe {
    pub(super) seq: u64,
    /// Its timestamp, within the range of [`bounded`].
    pub(super) at_ns: Option<i64>,
    /// Up to [`RTT_MAX_NS`]. `None` if it was lost.
    pub(super) rtt_ns: Option<i64>,
    pub(super) line: u32,
}

/// Which moment the timestamps of a file give.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stamped {
    OnSending,
    OnArrival,
}

impl Probe {
    /// When it was sent, if its own timestamp tells.
    pub(super) fn sent_ns(&self, stamped: Stamped) -> Option<i64> {
        match stamped {
            Stamped::OnSending => self.at_ns,
            Stamped::OnArrival => Some(self.at_ns? - self.rtt_ns?),
        }
    }

    fn sample(&self, sent_ns: i64) -> Sample {
        let received_ns = self.rtt_ns.map_or(LOST, |rtt_ns| sent_ns + rtt_ns);
        Sample { seq: self.seq, sent_ns, received_ns, line: self.line }
    }
}

/// The probes of a file.
#[derive(Debug)]
pub(super) struct Probes {
    /// In any order, and with duplicates.
    pub(super) list: Vec<Probe>,
    pub(super) stamped: Stamped,
    /// The number of the first probe of each run.
    pub(super) run_starts: Vec<u64>,
    /// The interval, if the file states it.
    pub(super) interval_ns: Option<i64>,
    /// The first line with a reply, for an error to show.
    pub(super) example: (u64, String),
}

/// The heartbeats of a file, in send order and with the lost ones.
#[derive(Debug)]
pub(super) struct Heartbeats {
    pub(super) samples: Vec<Sample>,
    /// The interval, if the send times were derived from it.
    pub(super) nominal_ns: Option<i64>,
    /// Whether the times are still those of the file's clock.
    pub(super) keeps_clock: bool,
}

impl Probes {
    pub(super) fn heartbeats(
        mut self,
        hints: &Hints,
        notes: &mut Notes,
    ) -> Result<Heartbeats, ParseError> {
        let replies = |list: &[Probe]| list.iter().filter(|probe| probe.rtt_ns.is_some()).count();
        let with_duplicates = replies(&self.list);
        self.list.sort_by_key(|probe| (probe.seq, probe.rtt_ns.is_none()));
        self.list.dedup_by_key(|probe| probe.seq);
        let replies = replies(&self.list);
        notes.count("duplicates left out", with_duplicates - replies);
        if self.run_starts.len() > 1 {
            notes.count("runs joined", self.run_starts.len());
        }
        let timed = self.list.iter().filter(|probe| probe.sent_ns(self.stamped).is_some());
        let stamps_ns: Vec<i64> = timed.filter_map(|probe| probe.at_ns).collect();
        // A few timestamps, such as one for each run, do not show the interval.
        if stamps_ns.len() * 10 >= replies * 9 && stamps_ns.first() != stamps_ns.last() {
            self.by_timestamps(resolution::of(&stamps_ns), notes)
        } else {
            self.by_interval(hints, notes)
        }
    }

    fn by_interval(self, hints: &Hints, notes: &mut Notes) -> Result<Heartbeats, ParseError> {
        let Some(interval_ns) = self.interval_ns.or(hints.interval_ns()) else {
            let (line, text) = self.example;
            return Err(ParseError::Malformed(line, Fault::NoSendTimes { found: quoted(&text) }));
        };
        let source = if self.interval_ns.is_some() { "ping's statistics" } else { "--interval" };
        notes.add(format!("send times from {source}"));
        let first_seq = self.list.first().map_or(0, |probe| probe.seq);
        let sample = |probe: &Probe| {
            probe.sample(bounded(i128::from(probe.seq - first_seq) * i128::from(interval_ns)))
        };
        let samples = series::fill(self.list.iter().map(sample).collect())?;
        Ok(Heartbeats { samples, nominal_ns: Some(interval_ns), keeps_clock: false })
    }

    fn by_timestamps(
        self,
        resolution_ns: i64,
        notes: &mut Notes,
    ) -> Result<Heartbeats, ParseError> {
        let sample = |probe: &Probe| Some(probe.sample(probe.sent_ns(self.stamped)?));
        let mut samples: Vec<Sample> = self.list.iter().filter_map(sample).collect();
        let usual_ns = resolution::usual_gap_ns(series::gaps_ns(&samples), resolution_ns);
        // Where ping is started anew for each probe, the time between runs is the interval.
        let has_long_runs = self.run_starts.len() * 2 <= self.list.len();
        let run_starts = if has_long_runs { &self.run_starts[..] } else { &[] };
        let removed_ns = remove_pauses(&mut samples, run_starts, usual_ns, resolution_ns);
        if removed_ns != 0 {
            notes.add("the time between runs is left out".into());
        }
        check_clock(&samples, resolution_ns)?;
        note_pauses(&samples, usual_ns.saturating_add(resolution_ns), notes);
        if resolution_ns > 0 {
            resolution::spread(&mut samples, resolution_ns, usual_ns);
            let resolution = seconds(resolution_ns as f64 / 1e9);
            notes.add(format!("send times spread evenly within timestamps of {resolution}"));
        }
        put_in_order(&mut samples);

        if let [first, .., last] = self.list[..] {
            series::extend(&mut samples, first.seq, last.seq, usual_ns);
            // A ping that waits for each timeout sends less often during an outage.
            if let (Some(at_ns), None, Some(end)) = (last.at_ns, last.rtt_ns, samples.last_mut())
                && self.stamped == Stamped::OnArrival
            {
                let stamped_ns = i128::from(at_ns) - removed_ns - i128::from(usual_ns);
                end.sent_ns = end.sent_ns.max(bounded(stamped_ns));
            }
        }
        let mut samples = series::fill(samples)?;
        // Replies without a timestamp have been filled in as lost.
        let first_seq = samples.first().map_or(0, |sample| sample.seq);
        for probe in self.list.iter().filter(|probe| probe.at_ns.is_none()) {
            let sample = &mut samples[(probe.seq - first_seq) as usize];
            *sample = probe.sample(sample.sent_ns);
        }
        Ok(Heartbeats { samples, nominal_ns: None, keeps_clock: removed_ns == 0 })
    }
}

/// Lets each run follow the one before at the usual interval, since a pause between runs is no
/// silence of the peer. Returns how much time that removed.
fn remove_pauses(
    samples: &mut [Sample],
    run_starts: &[u64],
    usual_ns: i64,
    resolution_ns: i64,
) -> i128 {
    let run_of = |sample: Sample| run_starts.partition_point(|start| *start <= sample.seq);
    let mut removed_ns = 0;
    for place in 1..samples.len() {
        let (before, this) = (samples[place - 1], samples[place]);
        if run_of(before) != run_of(this) {
            let due_ns = i128::from(before.sent_ns)
                + i128::from(this.seq - before.seq) * i128::from(usual_ns);
            let pause_ns = i128::from(this.sent_ns) - removed_ns - i128::from(bounded(due_ns));
            if pause_ns.abs() > i128::from(usual_ns) / 2 + i128::from(resolution_ns) {
                removed_ns += pause_ns;
            }
        }
        samples[place].sent_ns = bounded(i128::from(this.sent_ns) - removed_ns);
        if this.received_ns != LOST {
            samples[place].received_ns = samples[place].sent_ns + (this.received_ns - this.sent_ns);
        }
    }
    removed_ns
}

fn check_clock(samples: &[Sample], resolution_ns: i64) -> Result<(), ParseError> {
    // A timestamp that was taken late is no fault of the clock, so the timestamps themselves must
    // go back too.
    let stamp_ns = |sample: &Sample| sample.received_ns.max(sample.sent_ns);
    for pair in samples.windows(2) {
        let back_ns = pair[0].sent_ns - stamp_ns(&pair[1]);
        if back_ns > DISORDER_MAX_NS + resolution_ns {
            return Err(ParseError::Malformed(
                pair[1].line.into(),
                Fault::ClockSetBack { back_ns },
            ));
        }
    }
    Ok(())
}

/// Reports where nothing was sent for a long time, as when the recording machine slept.
fn note_pauses(samples: &[Sample], usual_ns: i64, notes: &mut Notes) {
    let pauses = samples.iter().skip(1).zip(series::gaps_ns(samples));
    let pauses: Vec<_> = pauses.filter(|(_, gap_ns)| gap_ns / PAUSE_INTERVALS > usual_ns).collect();
    if let Some((sample, gap_ns)) = pauses.iter().max_by_key(|(_, gap_ns)| *gap_ns) {
        notes.add(format!(
            "pauses of the sender, which count as silences: {}, the longest {} before line {}",
            grouped(pauses.len()),
            seconds(*gap_ns as f64 / 1e9),
            sample.line
        ));
    }
}

/// Moves a send time that is not before the next one to just before it. Arrivals stay as they are.
fn put_in_order(samples: &mut [Sample]) {
    for place in (1..samples.len()).rev() {
        let (next, this) = (samples[place], &mut samples[place - 1]);
        let latest_ns = bounded(i128::from(next.sent_ns) - i128::from(next.seq - this.seq));
        this.sent_ns = this.sent_ns.min(latest_ns);
    }
}
