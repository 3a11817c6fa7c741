//! Measures the time per message of a `ConnectionSet`, beside `tokio::time::timeout`.
//!
//!     cargo bench -p operations --bench connections
//!
//! Each connection has a task, and a `Notify` in place of its socket. Every figure includes waking
//! that task, so compare only figures of one run.
#![allow(clippy::expect_used, reason = "a benchmark that cannot be set up must stop")]

use criterion::{BenchmarkId, Criterion, Throughput};
use phi_detector::{Config, ConnectionSet, WatchedConnection};
use std::sync::Arc;
use std::time::Duration;
use tokio::runtime::{Builder, Runtime};
use tokio::sync::Notify;
use tokio::task::yield_now;
use tokio::time::timeout;

const INTERVAL: Duration = Duration::from_secs(60);
const TIMEOUT: Duration = Duration::from_secs(450);
/// So many connections get a message at a time.
const BATCH: usize = 32;
/// A prime, so that consecutive messages go to connections that are far apart in memory.
const STRIDE: usize = 7_919;

/// What a task does with a message. `None` if it uses a fixed timeout.
type Record = Option<fn(&mut WatchedConnection)>;

async fn serve(socket: Arc<Notify>, clients: ConnectionSet, record: Record) {
    let (Some(record), Ok(mut client)) = (record, clients.watch()) else {
        while timeout(TIMEOUT, socket.notified()).await.is_ok() {}
        return;
    };
    loop {
        tokio::select! {
            biased;
            () = socket.notified() => record(&mut client),
            () = client.suspected() => return,
        }
    }
}

/// Sends one message to each connection.
async fn send_round(sockets: Arc<[Arc<Notify>]>) {
    for index in 0..sockets.len() {
        sockets[index * STRIDE % sockets.len()].notify_one();
        if index % BATCH == BATCH - 1 {
            yield_now().await;
        }
    }
}

fn runtime(name: &str) -> Runtime {
    let mut builder = if name == "one thread" {
        Builder::new_current_thread()
    } else {
        Builder::new_multi_thread()
    };
    builder.enable_time().build().expect("a runtime")
}

fn messages(criterion: &mut Criterion) {
    let subjects: [(&str, Record); 3] = [
        ("timeout", None),
        ("activity", Some(WatchedConnection::activity)),
        ("heartbeat", Some(WatchedConnection::heartbeat)),
    ];
    for threads in ["one thread", "all threads"] {
        let mut group = criterion.benchmark_group(threads);
        for (connections, (name, record)) in
            [128, 100_000].into_iter().flat_map(|count| subjects.map(|it| (count, it)))
        {
            let runtime = runtime(threads);
            let config = Config::recommended(INTERVAL).timeout_max(TIMEOUT);
            let clients = ConnectionSet::new(config, 4.0).expect("valid settings");
            let sockets: Arc<[_]> =
                Arc::from_iter((0..connections).map(|_| Arc::new(Notify::new())));
            for socket in sockets.iter() {
                runtime.spawn(serve(Arc::clone(socket), clients.clone(), record));
            }
            group.throughput(Throughput::Elements(connections)).sample_size(20);
            group.bench_function(BenchmarkId::new(name, connections), |bencher| {
                bencher.iter(|| runtime.block_on(runtime.spawn(send_round(Arc::clone(&sockets)))));
            });
        }
    }
}

fn main() {
    let mut criterion = Criterion::default().configure_from_args();
    messages(&mut criterion);
    criterion.final_summary();
}
