//! The cost of a heartbeat in a `PeerSet`, beside a `Monitor` that gets the same heartbeats.

use crate::sequences::INTERVAL;
use crate::subject::valid;
use criterion::{BenchmarkId, Criterion};
use phi_detector::{Config, Heartbeat, Monitor, PeerSet, PhiDetector};
use std::hint::black_box;
use std::time::Duration;

const CONFIG: Config = Config::recommended(INTERVAL);
const THRESHOLD: f64 = 4.0;

/// Heartbeats of each peer before the measurement.
const WARM_UP: u64 = 50;

/// The step from one peer to the next. It is coprime to their number, so that all are visited, in
/// an order that caches and prefetchers cannot predict.
const STRIDE: u64 = 7_919;

pub(crate) fn compare(criterion: &mut Criterion) {
    for (name, polls) in [("heartbeat of many", false), ("heartbeat of many, with polls", true)] {
        let mut group = criterion.benchmark_group(name);
        for peers in [1_000, 100_000] {
            // They are warmed up on first use, so that a filter skips the warm-up too.
            let (mut monitor, mut set) = (None, None);
            group.bench_function(BenchmarkId::new("Monitor", peers), |bencher| {
                let step = monitor.get_or_insert_with(|| warmed(peers, monitor_of(peers, polls)));
                bencher.iter(step);
            });
            group.bench_function(BenchmarkId::new("PeerSet", peers), |bencher| {
                let step = set.get_or_insert_with(|| warmed(peers, peer_set(polls)));
                bencher.iter(step);
            });
        }
        group.finish();
    }
}

fn monitor_of(peers: u64, polls: bool) -> impl FnMut(u64, u64, Duration) {
    let mut monitor = valid(Monitor::new(THRESHOLD));
    for peer in 0..peers {
        monitor.watch(peer * STRIDE % peers, valid(PhiDetector::new(CONFIG)));
    }
    move |peer, seq, now| {
        black_box(monitor.heartbeat(&peer, seq, now));
        if polls {
            while monitor.poll(now).is_some() {}
            black_box(monitor.next_deadline());
        }
    }
}

fn peer_set(polls: bool) -> impl FnMut(u64, u64, Duration) {
    let mut set = valid(PeerSet::new(CONFIG, THRESHOLD));
    move |peer, seq, now| {
        black_box(set.heartbeat(&peer, Heartbeat::numbered(seq).incarnation(1), now).is_ok());
        if polls {
            while set.poll(now).is_some() {}
            black_box(set.next_poll());
        }
    }
}

/// Returns a function that passes the next heartbeat to `receive`, which gets the peer, the
/// sequence number and the time. The peers send in turn, and one heartbeat in a hundred is lost.
fn warmed(peers: u64, mut receive: impl FnMut(u64, u64, Duration)) -> impl FnMut() {
    let spacing_ns = INTERVAL.as_nanos() as u64 / peers;
    let (mut sent, mut random) = (0, 1_u64);
    let mut step = move || {
        random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        sent += 1 + u64::from((random >> 33) % 100 == 0);
        receive(sent * STRIDE % peers, sent / peers, Duration::from_nanos(sent * spacing_ns));
    };
    (0..WARM_UP * peers).for_each(|_| step());
    step
}
