//! Compares `RequestTimeout` with three other ways to choose the timeout of a request.
//!
//!     cargo run --release -p benches --example request_timeouts DIR
//!
//! `DIR` has the public recordings of links, and in `responses` those of real services. The samples
//! in `benches/traces` will do.

use anyhow::Context as _;
use benches::requests::{Fixed, Method, Replay, Score};
use phi_detector::RequestTimeout;
use rayon::prelude::*;
use recordings::{Hints, Request, Trace};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

/// How many settings of each method are tried.
const SETTINGS: i32 = 48;
const REQUESTS_PER_LINK_MAX: usize = 60_000;

/// Groups of links, by how their names begin. `RequestTimeout` was designed on the first.
const LINKS: [(&str, &[&str]); 2] = [
    ("round trips", &["cicv5g", "pam2025", "uncore_4g_1k", "uncore_ros2"]),
    ("other links", &["mahi", "uncore_wifirep"]),
];

/// RFC 6298, with any factor in place of its 4, and without its floor of a second.
struct Tcp {
    factor: f64,
    mean_and_deviation: Option<(f64, f64)>,
    backoff: Duration,
}

impl Method for Tcp {
    fn timeout(&self) -> Duration {
        let timeout = |(mean, deviation): (f64, f64)| mean + (self.factor * deviation).max(0.001);
        Duration::from_secs_f64(self.mean_and_deviation.map_or(1.0, timeout)).max(self.backoff)
    }

    fn answered(&mut self, elapsed: Duration) {
        let elapsed = elapsed.as_secs_f64();
        self.backoff = Duration::ZERO;
        self.mean_and_deviation = Some(match self.mean_and_deviation {
            None => (elapsed, elapsed / 2.0),
            Some((mean, deviation)) => {
                (mean * 0.875 + elapsed * 0.125, deviation * 0.75 + (mean - elapsed).abs() * 0.25)
            }
        });
    }

    fn timed_out(&mut self, waited: Duration) {
        self.backoff = waited * 2;
    }
}

/// The 99th percentile of the last 1,000 responses, times a factor. It doubles as TCP's does.
struct Window {
    factor: f64,
    times: Vec<Duration>,
    count: usize,
    timeout: Duration,
    backoff: Duration,
}

impl Method for Window {
    fn timeout(&self) -> Duration {
        self.timeout.max(self.backoff)
    }

    fn answered(&mut self, elapsed: Duration) {
        match self.times.get_mut(self.count % 1_000) {
            Some(oldest) => *oldest = elapsed,
            None => self.times.push(elapsed),
        }
        (self.count, self.backoff) = (self.count + 1, Duration::ZERO);
        if self.count.is_multiple_of(16) {
            let (mut times, rank) = (self.times.clone(), self.times.len() * 99 / 100);
            self.timeout = times.select_nth_unstable(rank).1.mul_f64(self.factor);
        }
    }

    fn timed_out(&mut self, waited: Duration) {
        if self.backoff.is_zero() {
            self.answered(waited.div_f64(self.factor));
        }
        self.backoff = waited * 2;
    }
}

/// Series that share one setting of each method.
struct Group {
    name: &'static str,
    replays: Vec<Replay>,
    /// Which mean of a series' timeouts is compared.
    timeout: fn(Score) -> f64,
}

/// The share of cancelled requests in the worst series, and the geometric mean over all series of
/// their timeouts.
#[derive(Clone, Copy)]
struct Overall {
    cancelled: f64,
    timeout: f64,
}

impl Group {
    fn score<M: Method>(&self, method: impl Fn(&Replay) -> M) -> Overall {
        let scores = Vec::from_iter(self.replays.iter().map(|it| it.score(method(it))));
        let logarithms = scores.iter().map(|score| (self.timeout)(*score).ln());
        Overall {
            cancelled: scores.iter().map(|score| score.cancelled).fold(0.0, f64::max),
            timeout: (logarithms.sum::<f64>() / scores.len() as f64).exp(),
        }
    }

    fn sweep<M: Method>(&self, method: impl Fn(i32, &Replay) -> M + Sync) -> Vec<Overall> {
        (0..SETTINGS).into_par_iter().map(|step| self.score(|it| method(step, it))).collect()
    }

    /// The results of all settings of each method. The last is `RequestTimeout`, whose threshold is
    /// 1 plus a tenth for each step.
    fn sweeps(&self) -> [Vec<Overall>; 4] {
        let longest = self.replays.iter().map(|it| it.range().end().as_secs_f64());
        let ratio = longest.fold(0.0, f64::max) / 0.001;
        let fixed = |step| 0.001 * ratio.powf(f64::from(step) / f64::from(SETTINGS - 1));
        [
            self.sweep(|step, _| Fixed(Duration::from_secs_f64(fixed(step)))),
            self.sweep(|step, _| Tcp {
                factor: 1.2_f64.powi(step),
                mean_and_deviation: None,
                backoff: Duration::ZERO,
            }),
            self.sweep(|step, _| Window {
                factor: 0.7 * 1.12_f64.powi(step),
                times: Vec::new(),
                count: 0,
                timeout: Duration::from_secs(1),
                backoff: Duration::ZERO,
            }),
            self.sweep(|step, replay| {
                #[expect(clippy::expect_used, reason = "invariant: no response takes a year")]
                RequestTimeout::new(replay.range(), 1.0 + f64::from(step) / 10.0).expect("valid")
            }),
        ]
    }
}

fn requests_of(link: &Trace) -> Vec<Request> {
    let rows = link.rows.iter().take(REQUESTS_PER_LINK_MAX);
    Vec::from_iter(rows.map(|row| Request {
        sent_ns: row.sent_ns,
        response_ns: row.received_ns.map(|ns| ns.saturating_sub(row.sent_ns)),
    }))
}

/// The groups of which `directory` has any recordings.
fn groups(directory: &Path) -> anyhow::Result<Vec<Group>> {
    let traces = recordings::directory(directory)?;
    let mut groups = Vec::from_iter(LINKS.map(|(name, prefixes)| {
        let links =
            traces.iter().filter(|link| prefixes.iter().any(|it| link.name.starts_with(it)));
        let replays = links.map(|link| Replay::one_at_a_time(requests_of(link))).collect();
        Group { name, replays, timeout: |score| score.mean }
    }));

    let hints = Hints { columns: "sent=sent_us,rtt=response_us".parse().ok(), ..Hints::default() };
    let (folder, mut replays) = (directory.join("responses"), Vec::new());
    for entry in folder.read_dir().with_context(|| folder.display().to_string())? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "gz") {
            replays.push(Replay::concurrent(recordings::requests(&path, &hints)?));
        }
    }
    groups.push(Group { name: "services", replays, timeout: |score| score.geometric_mean });
    groups.retain(|group| !group.replays.is_empty());
    Ok(groups)
}

fn main() -> anyhow::Result<()> {
    let directory = std::env::args_os().nth(1).context("name the folder of the recordings")?;
    let groups = groups(&PathBuf::from(directory))?;

    let mut out = io::stdout().lock();
    writeln!(
        out,
        "| series | timeouts allowed | fixed | TCP's rule | p99 of a window | `RequestTimeout` | \
         untuned, with its rate in the worst series |\n|{}",
        " --- |".repeat(7)
    )?;
    for group in groups {
        let sweeps = group.sweeps();
        for (allowed, one_in, step) in [("1 in 100", 100.0, 10), ("1 in 1,000", 1_000.0, 20)] {
            let best = sweeps.each_ref().map(|settings| {
                let within = settings.iter().filter(|it| it.cancelled * one_in <= 1.0);
                let timeout = within.map(|it| it.timeout).reduce(f64::min);
                timeout.map_or("no setting".to_owned(), |it| format!("{:.0} ms", it * 1e3))
            });
            let untuned = sweeps[3][step];
            writeln!(
                out,
                "| {} {} | {allowed} | {} | {:.0} ms, {:.2} times the allowed |",
                group.replays.len(),
                group.name,
                best.join(" | "),
                untuned.timeout * 1e3,
                untuned.cancelled * one_in,
            )?;
        }
    }
    Ok(())
}
