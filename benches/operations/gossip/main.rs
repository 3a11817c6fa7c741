//! Measures what the gossip core costs, without sockets and clocks: time per heartbeat, datagram
//! and tick. Also what a program pays to ask a running node for the time, and for the owner of a
//! key.
//!
//!     cargo bench -p operations --bench gossip
//!
//! Machines differ, so compare only figures of one run. The last line compares a tick among 10,000
//! members with one among 100. Both should cost the same, as the node sends to the same number of
//! neighbours. The exit status is 1 if the first costs much more.

mod clock;
mod neighbourhood;
mod pool;

use std::hint::black_box;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use criterion::{BatchSize, BenchmarkId, Criterion, Throughput};
use gossip::Config;
use gossip::core::DATAGRAM_MAX;
use gossip::crypto::{Keys, Sealer};
use gossip::wire::{Encoder, Head, Item, decode};

use neighbourhood::{Neighbourhood, encoded, heartbeat, record};

/// Cluster sizes, this node included.
const SIZES: [u16; 4] = [10, 100, 1_000, 10_000];
/// The largest accepted ratio between a tick in the largest and one in the second smallest cluster.
const RATIO_MAX: f64 = 1.5;

fn main() -> ExitCode {
    let mut criterion = Criterion::default()
        .warm_up_time(Duration::from_millis(500))
        .measurement_time(Duration::from_millis(1_500))
        .sample_size(50)
        .configure_from_args();
    handle(&mut criterion);
    wire(&mut criterion);
    seal(&mut criterion);
    tick(&mut criterion);
    clock::ask(&mut criterion).unwrap_or_else(|e| panic!("{e}"));
    pool::read(&mut criterion).unwrap_or_else(|e| panic!("{e}"));
    pool::place(&mut criterion).unwrap_or_else(|e| panic!("{e}"));
    criterion.final_summary();
    compare_ticks()
}

fn handle(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("handle a heartbeat, members");
    for members in SIZES {
        group.bench_function(BenchmarkId::from_parameter(members), |bencher| {
            let mut near = Neighbourhood::warmed(members);
            bencher.iter_custom(|count| handle_many(&mut near, count));
        });
    }
    group.finish();
}

/// Measures the heartbeats of a whole interval together, so that reading the clock hardly counts.
/// The ticks in between are not measured.
fn handle_many(near: &mut Neighbourhood, count: u64) -> Duration {
    let (mut handled, mut elapsed) = (0, Duration::ZERO);
    while handled < count {
        near.tick();
        let datagrams = near.heartbeats();
        let began = Instant::now();
        near.handle(black_box(&datagrams));
        elapsed += began.elapsed();
        handled += datagrams.len() as u64;
    }
    elapsed.mul_f64(count as f64 / handled as f64)
}

fn wire(criterion: &mut Criterion) {
    let config = Config::builder("bench").build().unwrap_or_else(|e| panic!("{e}"));
    let (from, to) = (record(1).identity.instance_id(), record(0).identity.instance_id().tag());
    let head = Head::Heartbeat(heartbeat((1_000, 999), Duration::from_secs(100)));
    let mut group = criterion.benchmark_group("wire");
    let bytes = encoded(&config, from, to, &head);
    let (mut buf, mut items) = ([0; DATAGRAM_MAX], Vec::new());
    group.throughput(Throughput::Bytes(bytes.len() as u64));
    group.bench_function("encode a heartbeat", |bencher| {
        bencher.iter(|| {
            Encoder::new(&config, &mut buf, black_box(from), to, black_box(&head)).finish()
        });
    });
    group.bench_function("decode a heartbeat", |bencher| {
        bencher.iter(|| decode(&config, black_box(&bytes), &mut items).is_ok());
    });
    let records: Vec<Item> =
        (0..DATAGRAM_MAX as u16).map(|number| Item::Record(record(number))).collect();
    let fill = |buf: &mut [u8; DATAGRAM_MAX]| {
        let mut encoder = Encoder::new(&config, buf, from, to, &Head::Delta);
        records.iter().take_while(|record| encoder.push(record)).count();
        encoder.finish()
    };
    let len = fill(&mut buf);
    let full = buf[..len].to_vec();
    group.throughput(Throughput::Bytes(len as u64));
    group.bench_function("encode a datagram full of records", |bencher| {
        bencher.iter(|| fill(&mut buf));
    });
    group.bench_function("decode a datagram full of records", |bencher| {
        bencher.iter(|| decode(&config, black_box(&full), &mut items).is_ok());
    });
    group.finish();
}

/// What sealing adds to a heartbeat on its way out and in.
fn seal(criterion: &mut Criterion) {
    let config = Config::builder("bench").sealed(true).build().unwrap_or_else(|e| panic!("{e}"));
    let keys = Keys::parse(b"key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=", config.cluster());
    let keys = keys.unwrap_or_else(|e| panic!("{e}"));
    let [a, b] = [record(1), record(0)].map(|record| record.identity.clone());
    let head = Head::Heartbeat(heartbeat((1_000, 999), Duration::from_secs(100)));
    let plain = encoded(&config, a.instance_id(), b.instance_id().tag(), &head);
    let mut group = criterion.benchmark_group("seal");
    group.throughput(Throughput::Bytes(plain.len() as u64));
    // Both know each other already.
    let mut of_a = Sealer::new(&config, keys.clone(), &a);
    group.bench_function("seal a heartbeat", |bencher| {
        bencher.iter(|| of_a.seal(black_box(&plain), |sealed| _ = black_box(sealed)));
    });
    let mut of_b = Sealer::new(&config, keys, &b);
    group.bench_function("open a heartbeat", |bencher| {
        let next = || {
            let mut sealed = Vec::new();
            of_a.seal(&plain, |datagram| sealed.extend_from_slice(datagram));
            sealed
        };
        bencher.iter_batched_ref(next, |sealed| of_b.open(sealed).is_ok(), BatchSize::SmallInput);
    });
    let mut forged = Vec::new();
    of_a.seal(&plain, |datagram| forged.extend_from_slice(datagram));
    forged[30] ^= 1;
    group.bench_function("refuse a forged heartbeat", |bencher| {
        bencher.iter(|| of_b.open(black_box(&mut forged)).is_err());
    });
    group.finish();
}

fn tick(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("a tick and its heartbeats, members");
    for members in SIZES {
        group.bench_function(BenchmarkId::from_parameter(members), |bencher| {
            let mut near = Neighbourhood::warmed(members);
            bencher.iter_custom(|count| (0..count).map(|_| timed_tick(&mut near)).sum());
        });
    }
    group.finish();
}

fn timed_tick(near: &mut Neighbourhood) -> Duration {
    let began = Instant::now();
    black_box(near.tick());
    let elapsed = began.elapsed();
    let datagrams = near.heartbeats();
    near.handle(&datagrams);
    elapsed
}

/// Measures both sizes in turn, so that both see the machine in the same state. Compares medians,
/// so that interruptions do not count.
fn compare_ticks() -> ExitCode {
    let (few, many) = (SIZES[1], SIZES[3]);
    let mut sides = [few, many].map(|members| (Neighbourhood::warmed(members), Vec::new()));
    for _ in 0..10_000 {
        for (near, times) in &mut sides {
            times.push(timed_tick(near));
        }
    }
    let [few_median, many_median] = sides.map(|(_, mut times)| {
        times.sort_unstable();
        times[times.len() / 2]
    });
    let ratio = many_median.as_secs_f64() / few_median.as_secs_f64();
    println!(
        "a tick among {many} members: {many_median:?}, among {few}: {few_median:?}; ratio \
         {ratio:.2}"
    );
    if ratio > RATIO_MAX {
        eprintln!(
            "error: a tick must not cost more than {RATIO_MAX} times as much among {many} members \
             as among {few}"
        );
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}
