//! Compares a set that disconnects its suspects with a fixed timeout, for a server whose clients
//! reach it over TCP on recorded links.
//!
//!     cargo run --release -p benches --example tcp_fleets DIR
//!
//! `DIR` has the public recordings. No client crashes, so every suspicion is false.

use benches::accuracy::clients::replay::{End, Server};
use benches::accuracy::trace::{self, ClientArrival, Trace};
use phi_detector::Config;
use rand::rngs::Xoshiro256PlusPlus;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

/// How many clients are connected at a time.
const CLIENTS: usize = 3_000;
/// The length of a run, of its start, which is not judged, and of a mean connection, in intervals.
const RUN: f64 = 400.0;
const WARM_UP: u32 = 40;
const CONNECTION: f64 = 100.0;
const THRESHOLD: f64 = 4.0;
/// The server's fixed timeout is an interval and this much.
const WAIT_MAX: Duration = Duration::from_secs(20);
/// TCP sends a lost segment again after so many seconds, and doubles that time with each loss.
const RETRANSMIT: f64 = 0.3;
const RETRANSMIT_MAX: f64 = 120.0;

/// The kinds of links, by how the names of their recordings begin.
const WIFI: &str = "uncore_wifirep_1k";
const PHONES: &str = "pam2025";
const JVMS: &str = "gc_";
const CARS: &str = "cicv5g";

/// Each fleet has a name, and the shares of the kinds of links in it.
const FLEETS: [(&str, &[(&str, f64)]); 5] = [
    ("Wi-Fi, with 5 % phones", &[(WIFI, 0.95), (PHONES, 0.05)]),
    ("Wi-Fi, with 20 % phones", &[(WIFI, 0.8), (PHONES, 0.2)]),
    ("Wi-Fi, JVMs, cars and phones", &[(WIFI, 0.25), (JVMS, 0.25), (CARS, 0.25), (PHONES, 0.25)]),
    ("JVMs that pause", &[(JVMS, 1.0)]),
    ("phones", &[(PHONES, 1.0)]),
];

fn main() -> anyhow::Result<()> {
    let directory =
        std::env::args_os().nth(1).ok_or(anyhow::anyhow!("name the folder of the recordings"))?;
    let links = Vec::from_iter(trace::directory(Path::new(&directory))?.into_iter().map(Link::new));
    let mut out = io::stdout().lock();
    writeln!(
        out,
        "| clients | interval | nominal count | set | fixed timeout, tuned in hindsight | beyond `timeout_max` |\n|{}",
        " --- |".repeat(6)
    )?;
    for interval in [5, 25].map(Duration::from_secs) {
        for (name, shares) in FLEETS {
            let mut server =
                Server::new(&arrivals(&links, shares, interval.as_secs_f64())?, interval * WARM_UP);
            let timeout_max = interval + WAIT_MAX;
            server.set_reconnections_aside(timeout_max);
            let config = Config::recommended(interval).timeout_max(timeout_max);
            let set = server.score_set(config, THRESHOLD, true)?;
            let waits = server.waits();
            let tuned = waits.fixed(waits.needed(set.mistakes).min(timeout_max));
            let beyond =
                server.judged().iter().filter(|beat| beat.end == End::Reconnection).count();
            let cells =
                [set, tuned].map(|it| format!("{:.1} s ({})", it.timeout, it.mistakes)).join(" | ");
            let nominal = server.judged().len() as f64 / 10_f64.powf(THRESHOLD);
            writeln!(
                out,
                "| {name} | {} s | {nominal:.0} | {cells} | {beyond} |",
                interval.as_secs()
            )?;
        }
    }
    Ok(())
}

/// A recording that repeats for ever. Its times are in seconds.
struct Link {
    trace: Trace,
    spacing: f64,
}

impl Link {
    fn new(trace: Trace) -> Self {
        Self { spacing: trace.interval_ns() as f64 / 1e9, trace }
    }

    /// The delay of a packet that is due at `time`, including a pause of its sender. `None` if it
    /// is lost.
    fn packet_delay(&self, time: f64) -> Option<f64> {
        let rows = &self.trace.rows;
        let (first_ns, last_ns) = (rows.first()?.sent_ns, rows.last()?.sent_ns);
        let due_ns = first_ns + (time * 1e9) as u64 % (last_ns - first_ns).max(1);
        let row = rows.get(rows.partition_point(|row| row.sent_ns < due_ns))?;
        let pause = ((row.sent_ns - due_ns) as f64 / 1e9 - self.spacing).max(0.0);
        Some(pause + (row.received_ns? - row.sent_ns) as f64 / 1e9)
    }

    /// The same for a TCP segment, which is sent until it arrives.
    fn segment_delay(&self, time: f64) -> f64 {
        let (mut waited, mut retransmit) = (0.0, RETRANSMIT);
        while retransmit < RETRANSMIT_MAX {
            if let Some(delay) = self.packet_delay(time + waited) {
                return waited + delay;
            }
            waited += retransmit;
            retransmit *= 2.0;
        }
        waited
    }
}

/// Each connection takes a random link of the fleet, from a random moment on.
fn arrivals(
    links: &[Link],
    shares: &[(&str, f64)],
    interval: f64,
) -> anyhow::Result<Vec<ClientArrival>> {
    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let (mut arrivals, mut client) = (Vec::new(), 0);
    for _ in 0..CLIENTS {
        let mut sent = interval * random.random::<f64>();
        while sent < RUN * interval {
            let (kind, _) = shares.choose_weighted(&mut random, |(_, share)| *share)?;
            let of_kind =
                Vec::from_iter(links.iter().filter(|link| link.trace.name.starts_with(kind)));
            let link = of_kind
                .choose(&mut random)
                .ok_or(anyhow::anyhow!("no recording is called {kind}…"))?;
            let offset = 1e6 * random.random::<f64>();
            let end = sent + interval * (2.0 - CONNECTION * random.random::<f64>().ln());
            let mut arrived = 0.0_f64;
            while sent < end.min(RUN * interval) {
                // TCP delivers in order.
                arrived = arrived.max(sent + link.segment_delay(sent + offset));
                arrivals.push(ClientArrival { at_ns: (arrived * 1e9) as u64, client });
                sent += interval;
            }
            client += 1;
        }
    }
    arrivals.sort_by_key(|arrival| arrival.at_ns);
    Ok(arrivals)
}
