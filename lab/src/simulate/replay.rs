//! The table of the mistakes that a cluster makes on recorded links.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use benches::accuracy::answer::cluster::{ClusterAdvice, ClusterSettings, INTERVAL};
use benches::accuracy::replay::Replay as Arrivals;
use benches::accuracy::trace::{self, Trace};
use gossip_sim::gossip::{Config, ConfigBuilder};
use gossip_sim::recording::Recording;
use gossip_sim::scenarios::replay::{Impairment, Mistakes, WARM_UP, replay};
use gossip_sim::{Nanos, SECOND};
use rayon::prelude::*;

use super::arguments::Replay;

const IMPAIRMENTS: [(&str, Impairment); 3] = [
    ("what the node sends", Impairment::Outgoing),
    ("both directions", Impairment::BothWays),
    ("its process, as pauses", Impairment::Pauses),
];

struct Link {
    trace: Trace,
    recording: Arc<Recording>,
}

/// Replays the recordings, and returns a Markdown table.
pub(super) fn table(options: &Replay) -> Result<String> {
    let read = |path: &PathBuf| Link::read(path, options.minutes * 60 * SECOND);
    let all = options.recordings.iter().map(read).collect::<Result<Vec<_>>>()?;
    let columns = if options.advised { "settings | mean lease" } else { "threshold | predicted" };
    let mut table = format!(
        "| applied to | hours | {columns} | suspicions | deaths |\n\
         | --- | --- | --- | --- | --- | --- |"
    );
    for (label, impairment) in IMPAIRMENTS {
        let applies =
            |link: &&Link| impairment != Impairment::Pauses || link.trace.name.starts_with("gc_");
        let links = Vec::from_iter(all.iter().filter(applies));
        let rows = match options.advised {
            _ if links.is_empty() => continue,
            true => with_advice(&links, impairment)?,
            false => with_options(&links, impairment, options)?,
        };
        table.extend(rows.iter().map(|row| format!("\n| {label} | {row} |")));
    }
    Ok(table)
}

fn with_options(links: &[&Link], impairment: Impairment, options: &Replay) -> Result<Vec<String>> {
    let mut rows = Vec::new();
    for &threshold in &options.thresholds {
        let settings = ClusterSettings {
            threshold,
            silence_max: options.silence_max,
            lease: options.lease_length,
        };
        config(settings).build()?;
        let (judged, Mistakes { suspicions, deaths }) =
            play(links, &vec![settings; links.len()], impairment, |_| WARM_UP);
        let predicted = judged.div_duration_f64(INTERVAL) / 10f64.powf(threshold);
        rows.push(format!(
            "{:.1} | {threshold} | {predicted:.2} | {suspicions} | {deaths}",
            hours(judged)
        ));
    }
    Ok(rows)
}

fn with_advice(links: &[&Link], impairment: Impairment) -> Result<Vec<String>> {
    let advised = links.iter().map(|link| link.advice()).collect::<Result<Vec<_>>>()?;
    let mut rows = Vec::new();
    for (name, settings) in
        [("default", vec![ClusterSettings::DEFAULT; links.len()]), ("advised", advised)]
    {
        let (judged, Mistakes { suspicions, deaths }) =
            play(links, &settings, impairment, Link::middle);
        let lease =
            settings.iter().map(|it| it.lease.as_secs_f64()).sum::<f64>() / links.len() as f64;
        rows.push(format!(
            "{:.1} | {name} | {lease:.1} s | {suspicions} | {deaths}",
            hours(judged)
        ));
    }
    Ok(rows)
}

/// Plays each link with its settings. Returns the time in which mistakes count, and their sum.
fn play(
    links: &[&Link],
    settings: &[ClusterSettings],
    impairment: Impairment,
    from: fn(&Link) -> Nanos,
) -> (Duration, Mistakes) {
    let runs: Vec<Mistakes> = links
        .par_iter()
        .zip(settings)
        .map(|(link, &settings)| replay(&link.recording, impairment, config(settings), from(link)))
        .collect();
    let judged = links.iter().map(|link| link.recording.length().saturating_sub(from(link))).sum();
    let suspicions = runs.iter().map(|run| run.suspicions).sum();
    let deaths = runs.iter().map(|run| run.deaths).sum();
    (Duration::from_nanos(judged), Mistakes { suspicions, deaths })
}

fn config(ClusterSettings { threshold, silence_max, lease }: ClusterSettings) -> ConfigBuilder {
    Config::builder("replay").threshold(threshold).silence_max(silence_max).lease(lease)
}

fn hours(time: Duration) -> f64 {
    time.as_secs_f64() / 3600.0
}

impl Link {
    /// Reads the first `length` of a recording.
    fn read(path: &Path, length: Nanos) -> Result<Self> {
        let trace = trace::file(path)?;
        let start = trace.rows.first().map_or(0, |row| row.sent_ns);
        let heartbeats = trace
            .rows
            .iter()
            .map(|row| (row.sent_ns - start, row.received_ns.map(|at| at - row.sent_ns)))
            .take_while(|&(sent, _)| sent < length)
            .collect();
        Ok(Self { trace, recording: Arc::new(Recording(heartbeats)) })
    }

    fn middle(&self) -> Nanos {
        self.recording.length() / 2
    }

    /// What `accuracy` advises for the first half.
    fn advice(&self) -> Result<ClusterSettings> {
        let mut half = self.trace.clone();
        half.truncate(self.recording.0.partition_point(|&(sent, _)| sent < self.middle()));
        Ok(ClusterAdvice::new(&Arrivals::of_recording(&half, 0, 1)?, None, None).settings)
    }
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
        let recording = Link::read(&path, 3600 * SECOND).unwrap().recording;
        let mistakes = replay(&recording, Impairment::Outgoing, Config::builder("test"), WARM_UP);
        assert!((1..=2).contains(&mistakes.suspicions) && mistakes.deaths <= 1, "{mistakes:?}");
    }

    #[test]
    fn a_gap_between_two_sends_is_played_as_a_pause() {
        let sent = (0..70).chain(80..90).map(|second| (second * SECOND, Some(0)));
        let recording = Arc::new(Recording(sent.collect()));
        assert_eq!(recording.pauses(), [(70 * SECOND, 80 * SECOND)]);
        let deaths =
            |impairment| replay(&recording, impairment, Config::builder("test"), WARM_UP).deaths;
        assert_eq!([Impairment::Pauses, Impairment::BothWays].map(deaths), [1, 0]);
    }
}
