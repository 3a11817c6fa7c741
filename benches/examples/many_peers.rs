//! Compares three ways for a server to watch many clients: a separate detector for each, a
//! `PeerSet`, and a fixed timeout.
//!
//!     cargo run --release -p benches --example many_peers [DIR]
//!
//! It uses synthetic links, and the traces in `DIR` or else the built-in recordings. No client
//! crashes, so every suspicion is false. Timeouts are in heartbeat intervals.

use benches::accuracy::answer::choice::Row;
use benches::accuracy::clients::replay::Server;
use benches::accuracy::replay::Replay;
use benches::accuracy::trace::{self, ClientArrival, Trace};
use phi_detector::{Config, PhiDetector};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::io::{self, Write};
use std::ops::Range;
use std::path::Path;
use std::time::Duration;

/// The length of a synthetic run, and of its start, which is not judged, in intervals.
const RUN: usize = 1_200;
const WARM_UP: u32 = 60;

/// How many intervals a stall lasts. The heartbeats that it holds up then arrive together.
const STALL: Range<f64> = 1.5..6.0;

/// Recordings are scaled to an interval of 100 ms, and cut into connections of a minute.
const RECORDED_INTERVAL: Duration = Duration::from_millis(100);
const PIECE: usize = 600;
const PIECES_MIN: usize = 13;

/// A common choice, which tolerates two lost heartbeats in a row.
const FIXED: f64 = 3.5;

/// The arrival times of the heartbeats on one connection, in intervals.
type Connection = Vec<f64>;

/// Clients of one or more servers, which are independent of each other.
#[derive(Clone)]
struct Scenario {
    name: &'static str,
    interval: Duration,
    servers: Vec<Vec<Connection>>,
    /// Whether a suspect is disconnected, and returns as a new client.
    disconnects: bool,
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
    // A link gives the chance of a loss after an arrival, that of a loss after a loss, and that of
    // a stall, from the client's number and the time.
    type Link = fn(usize, usize) -> (f64, f64, f64);
    let lossy: Link = |_, _| (0.01, 0.01, 0.0);
    let mixed: Link = |client, _| match client % 100 {
        0..90 => (1e-4, 0.0, 0.0),
        90..99 => (0.03, 0.2, 0.0),
        _ => (0.005, 0.9, 0.0),
    };
    let worsening: Link =
        |_, time| if time < RUN / 2 { (0.0, 0.0, 0.0) } else { (0.05, 0.05, 0.0) };
    let stalling: Link = |client, _| (0.0, 0.0, if client % 20 == 0 { 0.04 } else { 0.0 });
    let stalling_later: Link =
        |client, time| (0.0, 0.0, if client % 20 == 0 && time >= RUN / 2 { 0.04 } else { 0.0 });

    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut scenario = |name, clients: usize, length: usize, link: Link| {
        let mut connections = Vec::new();
        for start in (0..RUN).step_by(length) {
            for client in 0..clients {
                let (phase, mut lost, mut resumes) = (random.random::<f64>(), false, 0.0);
                let mut times = Vec::new();
                for sent in start..start + length {
                    let (after_arrival, after_loss, stall) = link(client, sent);
                    lost = random.random_bool(if lost { after_loss } else { after_arrival });
                    if lost {
                        continue;
                    }
                    let time = sent as f64 + phase + 0.02 * random.random::<f64>();
                    if stall > 0.0 && time > resumes && random.random_bool(stall) {
                        resumes = time + random.random_range(STALL);
                    }
                    times.push(time.max(resumes));
                }
                connections.push(times);
            }
        }
        let interval = Duration::from_secs(1);
        Scenario { name, interval, servers: vec![connections], disconnects: false }
    };
    let mut scenarios = vec![
        scenario("1,000 with 1 % loss", 1_000, RUN, lossy),
        scenario("the same, each connected for a minute", 1_000, 60, lossy),
        scenario("50 with 1 % loss", 50, RUN, lossy),
        scenario("1,000: 90 % clean, 9 % lossy, 1 % with outages", 1_000, RUN, mixed),
        scenario("1,000 on which 5 % loss begins at once", 1_000, RUN, worsening),
    ];
    for stalls in [
        scenario("2,000, of which 5 % stall", 2_000, RUN, stalling),
        scenario("2,000, of which 5 % begin to stall", 2_000, RUN, stalling_later),
    ] {
        scenarios.extend([stalls.clone(), Scenario { disconnects: true, ..stalls }]);
    }
    scenarios
}

fn recorded(traces: &[Trace]) -> anyhow::Result<[Scenario; 3]> {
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
    let together: Vec<Connection> =
        links.iter().flat_map(|pieces| pieces.iter().take(40).cloned()).collect();
    let scenario =
        |name, servers| Scenario { name, interval: RECORDED_INTERVAL, servers, disconnects: false };
    let together = scenario("recorded, one server for all links", vec![together]);
    Ok([
        scenario("recorded, one server for each link", links),
        together.clone(),
        Scenario { disconnects: true, ..together },
    ])
}

fn row(scenario: &Scenario, threshold: f64) -> anyhow::Result<String> {
    let Scenario { name, interval, servers, disconnects } = scenario;
    let config = Config::recommended(*interval);
    let mut heartbeats = 0;
    let mut columns: [Vec<Row>; 4] = Default::default();
    for connections in servers {
        let server = Server::new(&in_time_order(connections, *interval), *interval * WARM_UP);
        let new = PhiDetector::new(config)?;
        let mut detectors = vec![new.clone(); connections.len()];
        let separate = server.score(threshold, |beat| {
            let detector = &mut detectors[beat.client as usize];
            detector.heartbeat_unnumbered(beat.at());
            let timeout = detector.deadline(threshold) - beat.at();
            if *disconnects && beat.outlasts(timeout) {
                detector.clone_from(&new);
            }
            Ok(timeout)
        })?;
        let shared = server.score_set(config, threshold, *disconnects)?;
        let waits = server.waits();
        let fixed = waits.fixed(interval.mul_f64(FIXED));
        // The shortest timeout that makes no more mistakes than the set, and tolerates one loss.
        let tuned = waits.fixed(waits.needed(shared.mistakes).max(*interval * 5 / 2));

        heartbeats += server.judged().len();
        for (column, score) in columns.iter_mut().zip([separate, shared, fixed, tuned]) {
            column.push(score);
        }
    }
    let nominal = heartbeats as f64 / 10_f64.powf(threshold);
    let cells = columns.map(|scores| cell(&scores, *interval)).join(" | ");
    let remark = if *disconnects { "; suspects are disconnected" } else { "" };
    Ok(format!("| {name}{remark} | {threshold} | {nominal:.0} | {cells} |"))
}

fn in_time_order(connections: &[Connection], interval: Duration) -> Vec<ClientArrival> {
    let mut arrivals = Vec::new();
    for (client, times) in (0..).zip(connections) {
        let at_ns = times.iter().map(|time| interval.mul_f64(*time).as_nanos() as u64);
        arrivals.extend(at_ns.map(|at_ns| ClientArrival { at_ns, client }));
    }
    arrivals.sort_by_key(|arrival| arrival.at_ns);
    arrivals
}

/// The geometric mean of the servers' timeouts in intervals, and the sum of their mistakes.
fn cell(scores: &[Row], interval: Duration) -> String {
    let logarithms: f64 = scores.iter().map(|score| score.timeout.ln()).sum();
    let mistakes: u64 = scores.iter().map(|score| score.mistakes).sum();
    let timeout = (logarithms / scores.len() as f64).exp() / interval.as_secs_f64();
    format!("{timeout:.1} ({mistakes})")
}
