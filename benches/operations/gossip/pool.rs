//! What a request pays to find the member that owns its key.

use std::error::Error;
use std::hint::black_box;
use std::sync::Arc;

use criterion::{Criterion, Throughput};
use gossip::error::MetadataError;
use gossip::pool::{Peer, Snapshot};
use gossip::{Metadata, Node};

use crate::neighbourhood::record;

const MEMBERS: u16 = 100;
/// So many different keys that the branch predictor cannot learn their owners.
const KEYS: u64 = 4096;

pub(crate) fn read(criterion: &mut Criterion) -> Result<(), Box<dyn Error>> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let node = runtime.block_on(Node::builder("bench", "n1").start_on_thread())?;
    let pool = runtime.block_on(node.pool().build())?;
    // A snapshot is a shared pointer, so the number of members does not matter.
    criterion.bench_function("pool/snapshot", |bencher| bencher.iter(|| pool.snapshot()));
    runtime.block_on(node.shutdown());
    Ok(())
}

pub(crate) fn place(criterion: &mut Criterion) -> Result<(), MetadataError> {
    let (equal, weighted) = (members(|_| 1)?, members(|number| number + 1)?);
    let keys: Vec<String> = (0..KEYS).map(|key| format!("user/{key}")).collect();
    let mut keys = keys.iter().cycle();
    let mut key = || black_box(keys.next().map_or("", String::as_str));
    let mut group = criterion.benchmark_group("pool/100 members");
    group.throughput(Throughput::Elements(1));
    group.bench_function("owner", |bencher| bencher.iter(|| equal.owner(key())));
    group.bench_function("owner, 100 different weights", |bencher| {
        bencher.iter(|| weighted.owner(key()));
    });
    group.bench_function("3 replicas, weighted", |bencher| {
        bencher.iter(|| weighted.replicas(key()).nth(2));
    });
    group.bench_function("3 replicas in 3 zones, weighted", |bencher| {
        bencher.iter(|| weighted.replicas_across_zones(key()).nth(2));
    });
    group.finish();
    Ok(())
}

fn members(weight: fn(u16) -> u16) -> Result<Snapshot, MetadataError> {
    let peer = |number| {
        let mut record = record(number);
        let metadata = &mut Arc::make_mut(&mut record).metadata;
        metadata.set(Metadata::WEIGHT, &weight(number).to_string())?;
        metadata.set(Metadata::ZONE, &(number % 3).to_string())?;
        Ok(Peer::from(record))
    };
    (0..MEMBERS).map(peer).collect()
}
