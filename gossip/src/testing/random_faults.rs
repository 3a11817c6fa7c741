//! A schedule of faults that follows from the network's seed.

use std::ops::RangeInclusive;
use std::thread;
use std::time::Duration;

use tokio::time::{Instant, sleep, sleep_until};

use super::host::Host;
use super::net::between;
use super::network::Network;
use super::scheduler::HostState;
use crate::core::driver_api::Rng;

/// How long a fault lasts: from too short to be noticed, to three default lease lengths.
const LENGTH: RangeInclusive<Duration> = Duration::from_millis(50)..=Duration::from_secs(3);
/// The time between two faults of one kind, for each kind that is played. With less, the cluster would hardly ever
/// get to work.
const GAP: RangeInclusive<Duration> = Duration::ZERO..=Duration::from_secs(4);
/// Within the drift that leases allow for by default.
const DRIFT_PPM_MAX: f64 = 200.0;

/// What [`Network::explore`] and [`Network::random_faults`] may do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultKind {
    /// A host is paused.
    Pause,
    /// A host crashes, and restarts with its disk.
    Crash,
    /// Up to half of the hosts are cut off.
    Partition,
    /// One link is cut in one direction.
    Cut,
    /// Up to half of all datagrams are lost.
    Loss,
    /// Datagrams are delayed by up to half a second, or a second with `explore`.
    Delay,
    /// A host's wall clock jumps by up to a minute, and jumps back at the end.
    ClockStep,
    /// A host's clocks drift by up to 200 parts per million.
    ClockDrift,
    /// The store answers nothing.
    StoreOutage,
}

impl FaultKind {
    /// All kinds. A later release may add more.
    pub const ALL: &[Self] = &[
        Self::Pause,
        Self::Crash,
        Self::Partition,
        Self::Cut,
        Self::Loss,
        Self::Delay,
        Self::ClockStep,
        Self::ClockDrift,
        Self::StoreOutage,
    ];
}

/// Ends a fault.
type End<'a> = Box<dyn FnOnce() + Send + 'a>;

/// The faults of one kind, which follow each other.
struct Series<'a> {
    kind: FaultKind,
    /// Counted from the start of the schedule.
    next_change: Duration,
    active: Option<End<'a>>,
}

impl Drop for Series<'_> {
    fn drop(&mut self) {
        // The timeline of a test that panics must end with what has led to it.
        if let Some(end) = self.active.take().filter(|_| !thread::panicking()) {
            end();
        }
    }
}

impl Network {
    /// Plays faults of these kinds on the present hosts for `length`. A fault begins about every
    /// two seconds, and lasts up to three. Different kinds may overlap.
    ///
    /// All faults end when this returns or is dropped. So do those of the same kinds that the test
    /// has set itself, if a random one has replaced them.
    pub async fn random_faults(&self, kinds: &[FaultKind], length: Duration) {
        let (mut rng, hosts, start) = (self.world.new_rng(), self.all_hosts(), Instant::now());
        let gap = |rng: &mut Rng| between(rng, &GAP) * kinds.len() as u32;
        let mut all = Vec::new();
        for &kind in kinds.iter().filter(|_| !hosts.is_empty()) {
            all.push(Series { kind, next_change: gap(&mut rng), active: None });
        }
        while let Some(series) = all.iter_mut().min_by_key(|series| series.next_change)
            && series.next_change < length
        {
            sleep_until(start + series.next_change).await;
            if let Some(end) = series.active.take() {
                end();
                series.next_change += gap(&mut rng);
            } else {
                series.active = Some(self.begin(series.kind, hosts.clone(), &mut rng));
                series.next_change += between(&mut rng, &LENGTH);
            }
        }
        sleep(length.saturating_sub(start.elapsed())).await;
    }

    fn begin(&self, kind: FaultKind, mut others: Vec<Host>, rng: &mut Rng) -> End<'_> {
        let host = others.remove(rng.below(others.len()));
        match kind {
            // The test may have stopped the host itself.
            FaultKind::Pause | FaultKind::Crash if host.state() != HostState::Running => {
                Box::new(|| {})
            }
            FaultKind::Partition | FaultKind::Cut if others.is_empty() => Box::new(|| {}),
            FaultKind::Pause => {
                host.pause();
                Box::new(move || host.resume())
            }
            FaultKind::Crash => {
                host.crash();
                Box::new(move || host.restart())
            }
            FaultKind::Partition => {
                let mut side = vec![host];
                for _ in 0..rng.below(others.len().div_ceil(2)) {
                    side.push(others.remove(rng.below(others.len())));
                }
                self.partition(&names(&side));
                Box::new(move || {
                    self.world.note_fault("partition ends");
                    self.set_partition(&names(&side), false);
                })
            }
            FaultKind::Cut => {
                let to = others.remove(rng.below(others.len()));
                self.cut(host.name(), to.name());
                Box::new(move || self.repair(host.name(), to.name()))
            }
            FaultKind::Loss => {
                self.set_loss(rng.unit() / 2.0);
                Box::new(|| self.set_loss(0.0))
            }
            FaultKind::Delay => {
                self.set_delay(Duration::ZERO..=Duration::from_millis(rng.below(500) as u64));
                Box::new(|| self.end_delay())
            }
            FaultKind::ClockStep => {
                let step = Duration::from_millis(rng.below(60_000) as u64);
                let is_forward = rng.below(2) == 0;
                step_clock(&host, step, is_forward);
                Box::new(move || step_clock(&host, step, !is_forward))
            }
            FaultKind::ClockDrift => {
                host.set_clock_drift(((2.0 * rng.unit() - 1.0) * DRIFT_PPM_MAX) as i32);
                Box::new(move || host.set_clock_drift(0))
            }
            FaultKind::StoreOutage => {
                self.set_store_available(false);
                Box::new(|| self.set_store_available(true))
            }
        }
    }
}

fn names(hosts: &[Host]) -> Vec<&str> {
    hosts.iter().map(Host::name).collect()
}

pub(super) fn step_clock(host: &Host, step: Duration, is_forward: bool) {
    let now = host.wall_clock();
    host.set_wall_clock(if is_forward { now + step } else { now - step });
}
