//! The workloads, each run on one system.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::Result;

use crate::cluster::{Cluster, Line, System};
use crate::figures::{Figure, Figures, Value};
use crate::network::{self, Far};
use crate::workload::{KEYS, MEMBERS, Rng, STAMP};

const BURST_INTERVAL: Duration = Duration::from_secs(5);
/// A burst in so many shards changes about 225 keys, which makes 45 a second.
pub const BUSY_SHARDS: usize = 100;
/// When a newcomer is given up, on the local network and behind the slow link.
const LOCAL_LIMIT: Duration = Duration::from_secs(30);
const FAR_LIMIT: Duration = Duration::from_secs(15);
/// The figure is the median of this many newcomers. But a first one that takes longer than
/// `REPEATED_MAX` is the only one.
const NEWCOMERS: usize = 3;
const REPEATED_MAX: f64 = 6.0;

/// Tells the writers in turn to write a burst, so that each does every five seconds.
struct Bursts {
    began: Instant,
    writers: usize,
    shards: usize,
    count: usize,
}

impl Bursts {
    fn new(writers: usize, shards: usize) -> Self {
        Self { began: Instant::now(), writers, shards, count: 0 }
    }

    /// Collects up to `count` lines of one kind for at most `time`, while the bursts go on.
    fn collect(
        &mut self,
        cluster: &mut Cluster,
        kind: &str,
        count: usize,
        time: Duration,
    ) -> Result<Vec<Line>> {
        let (until, mut lines) = (Instant::now() + time, Vec::new());
        while lines.len() < count && Instant::now() < until {
            let due = self.began + BURST_INTERVAL * self.count as u32 / self.writers as u32;
            lines.extend(cluster.collect(
                kind,
                count - lines.len(),
                due.min(until).saturating_duration_since(Instant::now()),
            ));
            if Instant::now() >= due && due < until {
                cluster.tell(self.count % self.writers, &format!("burst {}", self.shards))?;
                self.count += 1;
            }
        }
        Ok(lines)
    }
}

/// Newcomers join 30 members with 10 MB that keep writing: on the local network, and behind the
/// slow link.
pub fn join(figures: &mut Figures, system: System, shards: usize, far: &Far) -> Result<()> {
    let mut cluster = Cluster::start(system, MEMBERS, MEMBERS, KEYS)?;
    newcomers(figures, &mut cluster, shards, None, (Figure::Join, Some(Figure::Memory)))?;
    newcomers(figures, &mut cluster, shards, Some(far), (Figure::FarJoin, None))
}

/// The same on the local network, with ten times the keys and the same writes.
pub fn large(figures: &mut Figures, system: System, shards: usize) -> Result<()> {
    let mut cluster = Cluster::start(system, MEMBERS, MEMBERS, 10 * KEYS)?;
    newcomers(figures, &mut cluster, shards, None, (Figure::LargeJoin, Some(Figure::LargeMemory)))
}

/// Newcomers join one after the other. Each has finished when it holds every key of every member,
/// in any version.
fn newcomers(
    figures: &mut Figures,
    cluster: &mut Cluster,
    shards: usize,
    far: Option<&Far>,
    (time, memory): (Figure, Option<Figure>),
) -> Result<()> {
    let (system, limit) = (cluster.system, if far.is_some() { FAR_LIMIT } else { LOCAL_LIMIT });
    let (mut bursts, mut times, mut megabytes) =
        (Bursts::new(MEMBERS, shards), Vec::new(), Vec::new());
    while times.len() < NEWCOMERS
        && times.first().is_none_or(|first: &Value| first.number() <= REPEATED_MAX)
    {
        let newcomer = cluster.add_newcomer(far)?;
        match bursts.collect(cluster, "full", 1, limit)?.pop().filter(|line| line.node == newcomer)
        {
            Some(full) => {
                times.push(Value::Exactly(full.numbers[0] as f64 / 1e6));
                megabytes.push(full.numbers[1] as f64 * 1024.0 / 1e6);
            }
            None => {
                times.push(Value::Unfinished(limit.as_secs_f64(), cluster.share_held(newcomer)?))
            }
        }
        figures.note(time, system, cluster.health_of(&[newcomer])?);
        cluster.remove(newcomer)?;
    }
    figures.note(time, system, cluster.health()?);
    times.sort_by(|a, b| a.number().total_cmp(&b.number()));
    figures.add(time, system, times[times.len() / 2]);
    if let Some(memory) = memory.filter(|_| !megabytes.is_empty()) {
        figures.add(memory, system, Value::Exactly(quantile(megabytes, 0.5)));
    }
    Ok(())
}

/// Ten writes a second, each by a random one of 100 nodes with eight keys.
pub fn spread(figures: &mut Figures, system: System) -> Result<()> {
    const NODES: usize = 100;
    const WRITES: usize = 100;
    let mut cluster = Cluster::start(system, NODES, NODES, 8)?;
    let (mut rng, mut seen, meter) = (Rng(7), Vec::new(), Meter::start(&cluster)?);
    for write in 0..WRITES {
        cluster.tell(rng.word() as usize % NODES, &format!("stamp {STAMP}/{write}"))?;
        seen.extend(cluster.collect("seen", usize::MAX, Duration::from_millis(100)));
    }
    let (kilobytes, _) = meter.read(&cluster)?;
    let delay = delay(&cluster, seen, WRITES);
    figures.add(Figure::Spread, system, delay);
    figures.add(Figure::SpreadTraffic, system, Value::Exactly(kilobytes));
    figures.note(Figure::Spread, system, cluster.health()?);
    Ok(())
}

/// Ten writers with 500 keys, of which they change 225 every five seconds, and ten readers.
pub fn indexers(figures: &mut Figures, system: System) -> Result<()> {
    let mut cluster = Cluster::start(system, 20, 10, 500)?;
    let (mut bursts, meter) = (Bursts::new(10, BUSY_SHARDS), Meter::start(&cluster)?);
    let seen = bursts.collect(
        &mut cluster,
        "seen",
        usize::MAX,
        2 * BURST_INTERVAL - Duration::from_millis(1),
    )?;
    let (kilobytes, cpu) = meter.read(&cluster)?;
    figures.add(Figure::Burst, system, delay(&cluster, seen, bursts.count));
    figures.add(Figure::BurstTraffic, system, Value::Exactly(kilobytes));
    figures.add(Figure::BurstCpu, system, Value::Exactly(cpu));
    figures.note(Figure::Burst, system, cluster.health()?);
    Ok(())
}

/// The 99th percentile of the time that `writes` took to reach their last node. It waits for those
/// that are still on their way.
fn delay(cluster: &Cluster, mut seen: Vec<Line>, writes: usize) -> Value {
    const LIMIT: Duration = Duration::from_secs(10);
    let others = cluster.size - 1;
    seen.extend(cluster.collect("seen", (writes * others).saturating_sub(seen.len()), LIMIT));
    let mut by_write: BTreeMap<String, Vec<f64>> = BTreeMap::new();
    seen.into_iter().for_each(|line| {
        by_write.entry(line.subject).or_default().push(line.numbers[0] as f64 / 1e6)
    });
    let complete =
        by_write.into_values().filter(|all| all.len() == others).map(|all| quantile(all, 1.0));
    let seconds =
        quantile(complete.chain(std::iter::repeat(f64::INFINITY)).take(writes).collect(), 0.99);
    // A node that missed a burst has got the writer's next one instead, so that took at least this
    // long.
    if seconds.is_finite() {
        Value::Exactly(seconds)
    } else {
        Value::Above(BURST_INTERVAL.min(LIMIT).as_secs_f64())
    }
}

/// By the nearest rank.
fn quantile(mut values: Vec<f64>, share: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    values[((values.len() as f64 * share).ceil() as usize).max(1) - 1]
}

struct Meter {
    began: Instant,
    bytes: u64,
    cpu: Duration,
}

impl Meter {
    fn start(cluster: &Cluster) -> Result<Self> {
        Ok(Self { began: Instant::now(), bytes: network::bytes_sent()?, cpu: cluster.cpu()? })
    }

    /// The kilobytes that the average node has sent in a second, and its milliseconds of CPU time.
    fn read(&self, cluster: &Cluster) -> Result<(f64, f64)> {
        let node_seconds = self.began.elapsed().as_secs_f64() * cluster.size as f64;
        let (bytes, cpu) = (network::bytes_sent()? - self.bytes, cluster.cpu()? - self.cpu);
        Ok((bytes as f64 / 1e3 / node_seconds, cpu.as_secs_f64() * 1e3 / node_seconds))
    }
}
