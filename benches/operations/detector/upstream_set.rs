//! What an `UpstreamSet` adds to a call whose response is there at once.

use criterion::Criterion;
use phi_detector::UpstreamSet;
use std::future::ready;
use std::hint::black_box;
use std::time::{Duration, Instant};

/// The time in which `threads` threads make so many calls together. The first `refusing` upstreams
/// refuse every attempt.
fn call(set: &UpstreamSet<u32, u32>, refusing: u32, threads: u64, calls: u64) -> Duration {
    let began = Instant::now();
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                let mut runtime = tokio::runtime::Builder::new_current_thread();
                runtime.enable_time().build().map(|runtime| {
                    runtime.block_on(async {
                        for _ in 0..calls / threads {
                            _ = black_box(
                                set.call_hedged(ready, |number| *number < refusing).await,
                            );
                        }
                    });
                })
            });
        }
    });
    began.elapsed()
}

pub(crate) fn measure(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("upstream set");
    let healthy = [(3, 0, 1), (100, 0, 1), (3, 0, 4), (100, 0, 4)];
    let failing = [(3, 3, 1), (100, 99, 1), (100, 100, 1)];
    for (upstreams, refusing, threads) in healthy.into_iter().chain(failing) {
        let set = UpstreamSet::new((0..upstreams).map(|number| (number, number)));
        let name = match refusing {
            0 => format!("{upstreams} upstreams, {threads} threads"),
            _ => format!("{upstreams} upstreams, of which {refusing} refuse"),
        };
        group.bench_function(name, |bencher| {
            bencher.iter_custom(|calls| call(&set, refusing, threads, calls));
        });
    }
    group.finish();
}
