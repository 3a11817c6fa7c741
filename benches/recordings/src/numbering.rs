//! Numbers the probes of a file in one increasing series, although the file's own numbers wrap at
//! 16 bits, begin again with each run, and are out of order where a reply is late.

use std::collections::VecDeque;

/// The sequence numbers of ping have 16 bits.
pub(crate) const NUMBERS: u64 = 1 << 16;
/// A number that goes back by more than this is not that of a duplicate.
const BEHIND_MAX: u64 = 100;
/// A run whose first probes were lost still shows a number up to this one first.
const FIRST_MAX: u64 = 10;
/// A step of up to this many numbers needs no confirmation from the timestamps.
const STEP_MAX: u64 = 1_000;

/// The state of the numbering.
#[derive(Debug, Default)]
pub(crate) struct Numbering {
    run: Option<Run>,
    newest_seq: Option<u64>,
    run_starts: Vec<u64>,
}

#[derive(Debug)]
struct Run {
    first_seq: u64,
    newest_seq: u64,
    /// What the file calls `newest_seq`.
    newest_number: u64,
    /// The first and the newest probe with a time.
    timed: Option<[(u64, i64); 2]>,
    /// The latest probes whose outcome is known, in order.
    settled: VecDeque<u64>,
}

impl Numbering {
    /// The place in the series of the probe that the file calls `number`. It is `settled` unless
    /// another line may follow for it, as a late reply follows `no answer yet`.
    pub(crate) fn place(&mut self, number: u64, sent_ns: Option<i64>, settled: bool) -> u64 {
        let seq = match self.run.as_ref().and_then(|run| run.follow(number, sent_ns, settled)) {
            Some(seq) => seq,
            None => {
                let seq = self.newest_seq.map_or(number, |newest| newest.saturating_add(1));
                self.run = None;
                self.run_starts.push(seq);
                seq
            }
        };
        let run = self.run.get_or_insert_with(|| Run {
            first_seq: seq,
            newest_seq: seq,
            newest_number: number,
            timed: None,
            settled: VecDeque::new(),
        });
        if seq >= run.newest_seq {
            (run.newest_seq, run.newest_number) = (seq, number);
            self.newest_seq = Some(seq);
            if let Some(sent_ns) = sent_ns {
                run.timed.get_or_insert([(seq, sent_ns); 2])[1] = (seq, sent_ns);
            }
        }
        if settled && let Err(place) = run.find_settled(seq) {
            run.settled.insert(place, seq);
            if run.settled.len() as u64 > NUMBERS / 2 {
                run.settled.pop_front();
            }
        }
        seq
    }

    /// The place of a probe without a number.
    pub(crate) fn place_next(&mut self) -> u64 {
        let number = self.run.as_ref().map_or(0, |run| run.newest_number.saturating_add(1));
        self.place(number, None, false)
    }

    /// What the file calls the probe at `seq` of the present run.
    pub(crate) fn number_of(&self, seq: u64) -> u64 {
        let number = |run: &Run| run.newest_number.wrapping_sub(run.newest_seq.wrapping_sub(seq));
        self.run.as_ref().map_or(0, number) % NUMBERS
    }

    /// Ends the run with the probe at `seq`. Returns whether that is a new one.
    pub(crate) fn skip_to(&mut self, seq: u64) -> bool {
        let is_new = self.newest_seq < Some(seq);
        self.newest_seq = self.newest_seq.max(Some(seq));
        self.end_run();
        is_new
    }

    /// The next probe begins another run.
    pub(crate) fn end_run(&mut self) {
        self.run = None;
    }

    /// The place of the first probe of each run.
    pub(crate) fn run_starts(&self) -> &[u64] {
        &self.run_starts
    }
}

impl Run {
    /// The position of `seq` among the settled probes, or else where it belongs.
    fn find_settled(&self, seq: u64) -> Result<usize, usize> {
        // Most probes lie outside the range, and need no search.
        match (self.settled.front(), self.settled.back()) {
            (Some(&first), _) if seq < first => Err(0),
            (_, Some(&last)) if seq > last => Err(self.settled.len()),
            _ => self.settled.binary_search(&seq),
        }
    }

    /// The place of `number` in this run. `None` if it begins another.
    fn follow(&self, number: u64, sent_ns: Option<i64>, settled: bool) -> Option<u64> {
        let wraps = number < NUMBERS && self.newest_number < NUMBERS;
        let distance = |from: u64, to: u64| match wraps {
            true => to.wrapping_sub(from) % NUMBERS,
            false => to.checked_sub(from).unwrap_or(u64::MAX),
        };
        let ahead = distance(self.newest_number, number);
        let behind = distance(number, self.newest_number);
        let steps_in_time = sent_ns.and_then(|sent_ns| self.steps_until(sent_ns));
        if let Some(steps) = steps_in_time.filter(|_| wraps).and_then(|steps| outage(ahead, steps))
        {
            return Some(self.newest_seq.saturating_add(steps));
        }
        if let Some(seq) = self.newest_seq.checked_sub(behind) {
            let is_earlier_probe = if settled && self.find_settled(seq).is_ok() {
                number > FIRST_MAX && behind <= BEHIND_MAX || number > 1 && behind == 0
            } else {
                behind <= BEHIND_MAX || seq >= self.first_seq && behind < NUMBERS / 2
            };
            // The numbers before a later run are taken.
            let is_free = seq >= self.first_seq || self.newest_seq == self.newest_number;
            if is_earlier_probe && is_free {
                return Some(seq);
            }
        }
        let could_be_outage = steps_in_time.is_none() && number > FIRST_MAX && ahead < NUMBERS / 2;
        let goes_on =
            number > self.newest_number || (1..=STEP_MAX).contains(&ahead) || could_be_outage;
        goes_on.then(|| self.newest_seq.saturating_add(ahead))
    }

    /// How many probes after the newest one is sent at `sent_ns`, at the rate so far.
    fn steps_until(&self, sent_ns: i64) -> Option<f64> {
        let [(first_seq, first_ns), (last_seq, last_ns)] = self.timed?;
        let rate = (last_seq - first_seq) as f64 / (last_ns as f64 - first_ns as f64);
        let steps = (sent_ns as f64 - last_ns as f64) * rate - (self.newest_seq - last_seq) as f64;
        (last_ns > first_ns).then_some(steps)
    }
}

/// The length of a long outage, after which the 16-bit number is `ahead` and the time has advanced
/// by `steps_in_time` intervals. `None` unless the two agree, after any number of wraps.
fn outage(ahead: u64, steps_in_time: f64) -> Option<u64> {
    let wraps = ((steps_in_time - ahead as f64) / NUMBERS as f64).round().max(0.0);
    let steps = ahead as f64 + wraps * NUMBERS as f64;
    let agree = (steps - steps_in_time).abs() < steps_in_time / 5.0;
    // With the very next number, the sender has paused.
    (agree && steps > STEP_MAX as f64 && ahead != 1).then_some(steps as u64)
}
