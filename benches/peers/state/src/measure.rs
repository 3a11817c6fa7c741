//! The workloads, each run on one system.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::Result;

use crate::cluster::{Cluster, Line, System};
use crate::network::{self, Far};
use crate::report::{Report, Value};
use crate::workload::{self, Rng, STAMP};

const BURST_INTERVAL: Duration = Duration::from_secs(5);
const MEMBERS: usize = 30;
/// The keys of one member that make 10 MB in all.
pub const KEYS: usize = 2_850;

/// Tells the writers in turn to write a burst, so that each does every five seconds.
struct Bursts {
    began: Instant,
    writers: usize,
    count: usize,
}

impl Bursts {
    fn new(writers: usize) -> Self {
        Self { began: Instant::now(), writers, count: 0 }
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
                cluster.tell(self.count % self.writers, "burst")?;
                self.count += 1;
            }
        }
        Ok(lines)
    }
}

/// Newcomers join 30 members that keep writing: `rounds` of them on the local network, and as many behind the slow link.
pub fn join(
    report: &mut Report,
    system: System,
    keys: usize,
    (rounds, limit): (usize, Duration),
    far: Option<&Far>,
) -> Result<()> {
    let megabytes = format!("{:.0} MB", workload::bytes(MEMBERS, keys) as f64 / 1e6);
    let mut cluster = Cluster::start(system, MEMBERS, MEMBERS, keys)?;
    let mut bursts = Bursts::new(MEMBERS);
    for far in [None].into_iter().chain(far.map(Some)) {
        let (mut seconds, mut memory) = (Vec::new(), Vec::new());
        while seconds.len() < rounds && !seconds.contains(&f64::INFINITY) {
            let newcomer = cluster.add_newcomer(far)?;
            let full =
                bursts.collect(&mut cluster, "full", 1, limit)?.pop().filter(|line| line.node == newcomer);
            seconds.push(full.as_ref().map_or(f64::INFINITY, |line| line.numbers[0] as f64 / 1e6));
            if let Some(full) = &full {
                memory.push(full.numbers[1] as f64 * 1024.0 / 1e6);
                report.note(system, cluster.health_of(&[newcomer])?);
            }
            // Before a newcomer is killed, because suspecting it would be no mistake.
            report.note(system, cluster.health()?);
            cluster.remove(newcomer, full.is_some())?;
        }
        let time = Some(quantile(seconds, 0.5)).filter(|seconds| seconds.is_finite());
        let time = time.map_or(Value::Above(limit.as_secs_f64()), Value::Exactly);
        if far.is_some() {
            report.add("the same at 5 % loss and 100 ms round trip", "s", system, time);
            continue;
        }
        report.add(&format!("a newcomer has {megabytes} from 30 members"), "s", system, time);
        if !memory.is_empty() {
            report.add(
                &format!("its peak memory for {megabytes}"),
                "MB",
                system,
                Value::Exactly(quantile(memory, 0.5)),
            );
        }
    }
    Ok(())
}

/// Ten writes a second, each by a random one of 100 nodes with eight keys.
pub fn spread(report: &mut Report, system: System) -> Result<()> {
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
    report.add("a write reaches all of 100 nodes, 99th percentile", "s", system, delay);
    report.add("traffic of a node meanwhile", "kB/s", system, Value::Exactly(kilobytes));
    report.note(system, cluster.health()?);
    Ok(())
}

/// Ten writers with 500 keys, of which they change 225 every five seconds, and ten readers.
pub fn indexers(report: &mut Report, system: System) -> Result<()> {
    let mut cluster = Cluster::start(system, 20, 10, 500)?;
    let (mut bursts, meter) = (Bursts::new(10), Meter::start(&cluster)?);
    let seen =
        bursts.collect(&mut cluster, "seen", usize::MAX, 2 * BURST_INTERVAL - Duration::from_millis(1))?;
    let (kilobytes, cpu) = meter.read(&cluster)?;
    report.add(
        "indexers: a burst reaches all 20 nodes, at worst",
        "s",
        system,
        delay(&cluster, seen, bursts.count),
    );
    report.add("indexers: traffic of a node", "kB/s", system, Value::Exactly(kilobytes));
    report.add("indexers: CPU of a node", "ms/s", system, Value::Exactly(cpu));
    report.note(system, cluster.health()?);
    Ok(())
}

/// The 99th percentile of the time that `writes` took to reach their last node. It waits for those that are still on their way.
fn delay(cluster: &Cluster, mut seen: Vec<Line>, writes: usize) -> Value {
    const LIMIT: Duration = Duration::from_secs(10);
    let others = cluster.size - 1;
    seen.extend(cluster.collect("seen", (writes * others).saturating_sub(seen.len()), LIMIT));
    let mut by_write: BTreeMap<String, Vec<f64>> = BTreeMap::new();
    seen.into_iter()
        .for_each(|line| by_write.entry(line.subject).or_default().push(line.numbers[0] as f64 / 1e6));
    let complete = by_write.into_values().filter(|all| all.len() == others).map(|all| quantile(all, 1.0));
    let seconds = quantile(complete.chain(std::iter::repeat(f64::INFINITY)).take(writes).collect(), 0.99);
    // A node that missed a burst has got the writer's next one instead, so that took at least this long.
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
