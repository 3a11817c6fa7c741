//! Compares three ways for a server to watch many clients: a separate detector for each, a
//! `PeerSet`, and a fixed timeout.
//!
//!     cargo run --release -p benches --example many_peers [DIR]
//!
//! It uses synthetic links, and the traces in `DIR` or else the built-in recordings. No client
//! crashes, so every suspicion is false. Timeouts are in heartbeat intervals.

use benches::accuracy::replay::Replay;
use benches::accuracy::trace::{self, Trace};
use phi_detector::{Config, Heartbeat, PeerSet, PhiDetector};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

/// The length of a synthetic run, and of its start, which is not judged, in intervals.
const RUN: usize = 1_200;
const WARM_UP: f64 = 60.0;

/// Recordings are scaled to an interval of 100 ms, and cut into connections of a minute.
const RECORDED_INTERVAL: Duration = Duration::from_millis(100);
const PIECE: usize = 600;
const PIECES_MIN: usize = 13;

/// A common choice, which tolerates two lost heartbeats in a row.
const FIXED: f64 = 3.5;

/// The arrival times of the heartbeats on one connection, in intervals.
type Connection = Vec<f64>;

/// Clients of one or more servers, which are independent of each other.
struct Scenario {
    name: &'static str,
    interval: Duration,
    servers: Vec<Vec<Connection>>,
}

/// A heartbeat, and the silence that follows it.
struct Arrival {
    time: f64,
    client: usize,
    silence: f64,
}

/// The mean timeout and the number of false suspicions on one server.
struct Score {
    timeout: f64,
    mistakes: usize,
}

fn main() -> anyhow::Result<()> {
    let traces = match std::env::args_os().nth(1) {
        Some(directory) => trace::directory(Path::new(&directory))?,
        None => trace::own(),
    };
    let mut out = io::stdout().lock();
    writeln!(
        out,
        "| clients | threshold | nominal count | separate detectors | `PeerSet` \
         | fixed timeout of {FIXED} | fixed timeout, tuned in hindsight |\n|{}",
        " --- |".repeat(7)
    )?;
    for scenario in synthetic().into_iter().chain(recorded(&traces)?) {
        for threshold in [4.0, 5.0] {
            writeln!(out, "{}", row(&scenario, threshold)?)?;
        }
    }
    Ok(())
}

fn synthetic() -> Vec<Scenario> {
    // A link gives the chance of a loss after an arrival and after a loss, from the client's number
    // and the time.
    type Link = fn(usize, usize) -> (f64, f64);
    let lossy: Link = |_, _| (0.01, 0.01);
    let mixed: Link = |client, _| match client % 100 {
        0..90 => (1e-4, 0.0),
        90..99 => (0.03, 0.2),
        _ => (0.005, 0.9),
    };
    let worsening: Link = |_, time| if time < RUN / 2 { (0.0, 0.0) } else { (0.05, 0.05) };

    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut scenario = |name, clients: usize, length: usize, link: Link| {
        let mut connections = Vec::new();
        for start in (0..RUN).step_by(length) {
            for client in 0..clients {
                let (phase, mut lost) = (random.random::<f64>(), false);
                let mut times = Vec::new();
                for sent in start..start + length {
                    let (after_arrival, after_loss) = link(client, sent);
                    lost = random.random_bool(if lost { after_loss } else { after_arrival });
                    if !lost {
                        times.push(sent as f64 + phase + 0.02 * random.random::<f64>());
                    }
                }
                connections.push(times);
            }
        }
        Scenario { name, interval: Duration::from_secs(1), servers: vec![connections] }
    };
    vec![
        scenario("1,000 with 1 % loss", 1_000, RUN, lossy),
        scenario("the same, each connected for a minute", 1_000, 60, lossy),
        scenario("50 with 1 % loss", 50, RUN, lossy),
        scenario("1,000: 90 % clean, 9 % lossy, 1 % with outages", 1_000, RUN, mixed),
        scenario("1,000 on which 5 % loss begins at once", 1_000, RUN, worsening),
    ]
}

fn recorded(traces: &[Trace]) -> anyhow::Result<[Scenario; 2]> {
    let mut links: Vec<Vec<Connection>> = Vec::new();
    for trace in traces {
        let arrivals = Replay::new(trace, 1, 0)?.arrivals;
        let interval_ns = trace.interval_ns() as f64;
        let pieces = arrivals.windows(PIECE + 1).step_by(PIECE).take(100).map(|piece| {
            let since_first = piece.iter().map(|it| it.received_ns - piece[0].received_ns);
            since_first.map(|ns| ns as f64 / interval_ns).collect()
        });
        links.push(pieces.collect());
    }
    links.retain(|pieces| pieces.len() >= PIECES_MIN);
    anyhow::ensure!(!links.is_empty(), "no trace has {} heartbeats", PIECES_MIN * PIECE);
    let together = links.iter().flat_map(|pieces| pieces.iter().take(40).cloned()).collect();
    let scenario = |name, servers| Scenario { name, interval: RECORDED_INTERVAL, servers };
    Ok([
        scenario("recorded, one server for each link", links),
        scenario("recorded, one server for all links", vec![together]),
    ])
}

fn row(scenario: &Scenario, threshold: f64) -> anyhow::Result<String> {
    let config = Config::recommended(scenario.interval);
    let at = |time: f64| scenario.interval.mul_f64(time);
    let timeout = |deadline: Duration, time| (deadline - at(time)).div_duration_f64(at(1.0));
    let mut heartbeats = 0;
    let mut columns: [Vec<Score>; 4] = Default::default();
    for connections in &scenario.servers {
        let arrivals = in_time_order(connections);
        let mut detectors = vec![PhiDetector::new(config)?; connections.len()];
        let separate = score(&arrivals, |&Arrival { time, client, .. }| {
            detectors[client].heartbeat_unnumbered(at(time));
            Ok(timeout(detectors[client].deadline(threshold), time))
        })?;
        let mut peers = PeerSet::new(config, threshold)?;
        let shared = score(&arrivals, |&Arrival { time, client, .. }| {
            peers.heartbeat(&client, Heartbeat::unnumbered(), at(time))?;
            Ok(timeout(peers.deadline(&client).unwrap_or(Duration::MAX), time))
        })?;
        let fixed = score(&arrivals, |_| Ok(FIXED))?;

        // The shortest timeout that makes no more mistakes than the set, and tolerates one loss.
        let judged = arrivals.iter().filter(|arrival| arrival.time >= WARM_UP);
        let mut silences: Vec<f64> = judged.map(|arrival| arrival.silence).collect();
        silences.sort_by(|a, b| b.total_cmp(a));
        let best = silences.get(shared.mistakes).map_or(0.0, |silence| silence.next_up()).max(2.5);
        let tuned = score(&arrivals, |_| Ok(best))?;

        heartbeats += silences.len();
        for (column, score) in columns.iter_mut().zip([separate, shared, fixed, tuned]) {
            column.push(score);
        }
    }
    let nominal = heartbeats as f64 / 10_f64.powf(threshold);
    let cells = columns.map(|scores| cell(&scores)).join(" | ");
    Ok(format!("| {} | {threshold} | {nominal:.0} | {cells} |", scenario.name))
}

fn in_time_order(connections: &[Connection]) -> Vec<Arrival> {
    let mut arrivals = Vec::new();
    for (client, times) in connections.iter().enumerate() {
        for pair in times.windows(2) {
            arrivals.push(Arrival { time: pair[0], client, silence: pair[1] - pair[0] });
        }
    }
    arrivals.sort_by(|a, b| a.time.total_cmp(&b.time));
    arrivals
}

/// Passes each arrival to `receive`, which returns the timeout for the silence after it.
fn score(
    arrivals: &[Arrival],
    mut receive: impl FnMut(&Arrival) -> anyhow::Result<f64>,
) -> anyhow::Result<Score> {
    let (mut judged, mut timeouts, mut mistakes) = (0.0, 0.0, 0);
    for arrival in arrivals {
        let timeout = receive(arrival)?;
        if arrival.time >= WARM_UP {
            judged += 1.0;
            timeouts += timeout;
            mistakes += usize::from(arrival.silence >= timeout);
        }
    }
    Ok(Score { timeout: timeouts / judged, mistakes })
}

/// The geometric mean of the servers' timeouts, and the sum of their mistakes.
fn cell(scores: &[Score]) -> String {
    let logarithms: f64 = scores.iter().map(|score| score.timeout.ln()).sum();
    let mistakes: usize = scores.iter().map(|score| score.mistakes).sum();
    format!("{:.1} ({mistakes})", (logarithms / scores.len() as f64).exp())
}
