//! What an `UpstreamSet` adds to a call whose response is there at once.

use criterion::Criterion;
use phi_detector::UpstreamSet;
use std::future::ready;
use std::hint::black_box;
use std::time::{Duration, Instant};

/// The time in which `threads` threads make so many calls together.
fn call(set: &UpstreamSet<u32, u32>, threads: u64, calls: u64) -> Duration {
    let began = Instant::now();
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                let mut runtime = tokio::runtime::Builder::new_current_thread();
                runtime.enable_time().build().map(|runtime| {
                    runtime.block_on(async {
                        for _ in 0..calls / threads {
                            _ = black_box(set.call_hedged(ready, |_| false).await);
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
    for (upstreams, threads) in [(3, 1), (100, 1), (3, 4), (100, 4)] {
        let set = UpstreamSet::new((0..upstreams).map(|number| (number, number)));
        group.bench_function(format!("{upstreams} upstreams, {threads} threads"), |bencher| {
            bencher.iter_custom(|calls| call(&set, threads, calls));
        });
    }
    group.finish();
}
