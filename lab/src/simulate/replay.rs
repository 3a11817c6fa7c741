//! The table of the mistakes that a cluster makes on recorded links.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use benches::accuracy::trace;
use gossip_sim::recording::Recording;
use gossip_sim::scenarios::replay::{Impairment, WARM_UP, replay};
use gossip_sim::{Nanos, SECOND};
use rayon::prelude::*;

use super::arguments::Replay;

const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(100);

/// Replays the recordings at each threshold, and returns a Markdown table.
pub(super) fn table(options: &Replay) -> Result<String> {
    let mut all = Vec::new();
    let mut of_pauses = Vec::new();
    for path in &options.recordings {
        let (name, recording) = read(path, options.minutes * 60 * SECOND)?;
        if name.starts_with("gc_") {
            of_pauses.push(recording.clone());
        }
        all.push(recording);
    }
    let mut table = "| applied to | hours | threshold | predicted | suspicions | deaths |\n\
                     | --- | --- | --- | --- | --- | --- |"
        .to_owned();
    for (label, impairment, recordings) in [
        ("what the node sends", Impairment::Outgoing, &all),
        ("both directions", Impairment::BothWays, &all),
        ("its process, as pauses", Impairment::Pauses, &of_pauses),
    ] {
        for &threshold in options.thresholds.iter().filter(|_| !recordings.is_empty()) {
            table += &format!("\n| {label} | {} |", figures(recordings, impairment, threshold));
        }
    }
    Ok(table)
}

fn figures(recordings: &[Arc<Recording>], impairment: Impairment, threshold: u8) -> String {
    let runs: Vec<_> =
        recordings.par_iter().map(|one| replay(one, impairment, threshold.into())).collect();
    let suspicions: usize = runs.iter().map(|run| run.suspicions).sum();
    let deaths: usize = runs.iter().map(|run| run.deaths).sum();
    let judged = recordings.iter().map(|one| one.length().saturating_sub(WARM_UP)).sum();
    let judged = Duration::from_nanos(judged);
    let hours = judged.as_secs_f64() / 3600.0;
    let predicted = judged.div_duration_f64(HEARTBEAT_INTERVAL) / 10f64.powi(threshold.into());
    format!("{hours:.1} | {threshold} | {predicted:.2} | {suspicions} | {deaths}")
}

/// The name of a recording, and its first `length`.
fn read(path: &Path, length: Nanos) -> Result<(String, Arc<Recording>)> {
    let trace = trace::file(path)?;
    let start = trace.rows.first().map_or(0, |row| row.sent_ns);
    let heartbeats = trace
        .rows
        .iter()
        .map(|row| (row.sent_ns - start, row.received_ns.map(|at| at - row.sent_ns)))
        .take_while(|&(sent, _)| sent < length)
        .collect();
    Ok((trace.name, Arc::new(Recording(heartbeats))))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The phone's first long silence comes after two minutes. A cluster that forgets it evicts the
    /// node again and again.
    #[test]
    fn one_eviction_does_not_cause_the_next() {
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../benches/traces/pam2025_atnt_trip2.csv.gz");
        let (_, recording) = read(&path, 3600 * SECOND).unwrap();
        let mistakes = replay(&recording, Impairment::Outgoing, 5.0);
        assert!((1..=2).contains(&mistakes.suspicions) && mistakes.deaths <= 1, "{mistakes:?}");
    }

    #[test]
    fn a_gap_between_two_sends_is_played_as_a_pause() {
        let sent = (0..70).chain(80..90).map(|second| (second * SECOND, Some(0)));
        let recording = Arc::new(Recording(sent.collect()));
        assert_eq!(recording.pauses(), [(70 * SECOND, 80 * SECOND)]);
        let deaths = |impairment| replay(&recording, impairment, 5.0).deaths;
        assert_eq!([Impairment::Pauses, Impairment::BothWays].map(deaths), [1, 0]);
    }
}
