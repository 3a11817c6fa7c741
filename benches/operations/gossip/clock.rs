//! What a program pays to ask its node for the time.

use std::error::Error;
use std::time::{Duration, SystemTime};

use criterion::Criterion;
use gossip::Node;

pub(crate) fn ask(criterion: &mut Criterion) -> Result<(), Box<dyn Error>> {
    let (runtime, disk) =
        (tokio::runtime::Builder::new_current_thread().enable_all().build()?, tempfile::tempdir()?);
    // A cluster of one, which is its own majority. The node has a thread of its own.
    let start = Node::builder("bench", "n1").voters(["n1"]).data_dir(disk.path()).start_on_thread();
    let node = runtime.block_on(start)?;
    while node.clock().now().is_none() {
        std::thread::sleep(Duration::from_millis(10));
    }
    let mut group = criterion.benchmark_group("clock");
    group.bench_function("the cluster's time", |bencher| bencher.iter(|| node.clock().now()));
    group.bench_function("the wall clock, for comparison", |bencher| bencher.iter(SystemTime::now));
    group.finish();
    runtime.block_on(node.shutdown());
    Ok(())
}
