//! The summary at the end: what was recorded, and what to do with it.

use crate::output::Output;
use crate::recording::Recording;
use std::fmt;
use std::time::Duration;

/// How many received heartbeats the accuracy program needs to judge a trace.
pub(crate) const ARRIVALS_MIN: u64 = 2_100;

/// Displays the summary.
pub(crate) struct Summary<'a> {
    pub(crate) recording: &'a Recording,
    pub(crate) output: &'a Output,
}

impl fmt::Display for Summary<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (recording, tally) = (self.recording, self.recording.tally());
        let (heartbeats, lost) = (recording.len(), recording.missing());
        let percent = 100.0 * lost as f64 / heartbeats.max(1) as f64;
        writeln!(
            f,
            "{heartbeats} heartbeats: {} received, {lost} lost ({percent:.2} %)",
            tally.received
        )?;
        if tally.reordered + tally.duplicates > 0 {
            writeln!(
                f,
                "{} arrived after a later one, {} duplicates were ignored",
                tally.reordered, tally.duplicates
            )?;
        }
        write!(f, "delays are relative: the smallest one counts as zero")?;
        if let Some((drift_ns, apart_ns)) = recording.floor_drift_ns() {
            let (drift_ms, parts) =
                (drift_ns as f64 / 1e6, drift_ns as f64 / apart_ns as f64 * 1e6);
            let apart = humantime::format_duration(Duration::from_secs(apart_ns / 1_000_000_000));
            write!(
                f,
                "\nthe smallest delay changed by {drift_ms:+.3} ms within {apart}: the clocks \
                 drift by {parts:+.1} ppm, or the network path has changed"
            )?;
        }
        if tally.received < ARRIVALS_MIN {
            write!(
                f,
                "\nthe accuracy program needs at least {ARRIVALS_MIN} received heartbeats: record \
                 for longer"
            )?;
        }
        match self.output {
            Output::Stdout => Ok(()),
            Output::File { path, .. } => {
                write!(
                    f,
                    "\nto compare detectors on this trace:\n  cargo run --release -p benches \
                     --bin accuracy -- --trace {}",
                    path.display()
                )
            }
        }
    }
}
