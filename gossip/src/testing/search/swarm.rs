//! Chooses the faults of one seed, by swarm testing (Groce et al., 2012).
//!
//! Each seed leaves out some kinds altogether, and has its own intensity and style for the others.
//! Faults of one kind then cannot hide the bugs that need another, and no kind becomes rarer when
//! more are added.

use std::time::Duration;

use crate::core::driver_api::Rng;
use crate::testing::fault::{Ending, Fault, Target};
use crate::testing::moments::Moment;
use crate::testing::random_faults::FaultKind;

/// The most faults of one kind in a schedule.
const FAULTS_MAX: usize = 1000;
/// From three default lease lengths to beyond most timeouts of an application.
const LONG_MS: (u64, u64) = (3000, 30_000);
/// From too short to be noticed, to three default lease lengths.
const SHORT_MS: (u64, u64) = (50, 3000);
/// About the time until a lease passes on.
const FAILOVER_MS: u64 = 1500;
/// What an application does first with a lease takes about this long.
const AFTER_GRANT_MS: (u64, u64) = (1, 300);
/// From a new owner's first read, two round trips after its start, to about its first write.
const AFTER_TAKEOVER_MS: (u64, u64) = (4, 100);

/// The hosts that may be hit.
pub(super) struct Hosts {
    pub(super) names: Vec<String>,
    /// Those that come back after a crash.
    pub(super) with_programs: Vec<String>,
}

pub(super) fn schedule(
    rng: &mut Rng,
    kinds: &[FaultKind],
    hosts: &Hosts,
    length: Duration,
) -> Vec<Fault> {
    if kinds.is_empty() || hosts.names.is_empty() {
        return Vec::new();
    }
    let mut chosen = Vec::new();
    while chosen.is_empty() {
        chosen.extend(kinds.iter().filter(|&&kind| rng.unit() < chance_of(kind)));
    }
    let length_ms = u64::try_from(length.as_millis()).unwrap_or(u64::MAX);
    let mut faults = Vec::new();
    for &kind in &chosen {
        let mut series = Series::new(rng, kind, hosts);
        let mut at = series.gap();
        for _ in 0..FAULTS_MAX {
            if at >= length_ms {
                break;
            }
            let together = series.next_faults();
            let expected = together.iter().map(expected_length).max().unwrap_or_default();
            faults.extend(together.into_iter().map(|fault| fault.at_ms(at)));
            at += expected + series.gap();
        }
    }
    faults.sort_by_key(|fault| fault.at_ms);
    let quirks = quirks_of_streams(rng, kinds, &chosen);
    quirks.into_iter().map(|quirk| quirk.for_ms(length_ms)).chain(faults).collect()
}

/// How a seed's streams behave throughout. The kind behaviour stays in some seeds, because it
/// occurs too: a process that crashes alone has its streams reset.
fn quirks_of_streams(rng: &mut Rng, allowed: &[FaultKind], chosen: &[FaultKind]) -> Vec<Fault> {
    let mut quirks = Vec::new();
    for (applies, chance, quirk) in [
        (chosen.contains(&FaultKind::Crash), 0.7, Fault::half_open_streams()),
        (chosen.contains(&FaultKind::Cut), 0.5, Fault::two_way_stalls()),
        (allowed.contains(&FaultKind::Delay), 0.3, Fault::split_streams()),
    ] {
        let draw = rng.unit();
        if applies && draw < chance {
            quirks.push(quirk);
        }
    }
    quirks
}

/// The chance that a seed has a kind. Those that take a host away find the most bugs.
fn chance_of(kind: FaultKind) -> f64 {
    match kind {
        FaultKind::Pause => 0.75,
        FaultKind::Partition => 0.5,
        FaultKind::Crash => 0.7,
        FaultKind::Cut => 0.35,
        _ => 0.2,
    }
}

fn expected_length(fault: &Fault) -> u64 {
    if fault.until.is_some() { FAILOVER_MS } else { fault.for_ms }
}

/// The faults of one kind, which follow each other.
struct Series<'a> {
    rng: &'a mut Rng,
    kind: FaultKind,
    names: &'a [String],
    /// The longest time between two.
    gap_ms: u64,
    /// For how long one waits at most for a lease to pass on. The application may have none that
    /// does, or long ones.
    failover_max_ms: u64,
    /// The shares of them that are aimed at a moment, are long, and come with another.
    aimed: f64,
    long: f64,
    simultaneous: f64,
}

impl<'a> Series<'a> {
    fn new(rng: &'a mut Rng, kind: FaultKind, hosts: &'a Hosts) -> Self {
        Self {
            kind,
            names: if kind == FaultKind::Crash { &hosts.with_programs } else { &hosts.names },
            gap_ms: log_uniform(rng, (2000, 7000)),
            failover_max_ms: *pick(rng, &[4000, 4000, 20_000]),
            aimed: *pick(rng, &[0.3, 0.8, 1.0]),
            long: *pick(rng, &[0.0, 0.2, 0.35]),
            simultaneous: *pick(rng, &[0.0, 0.0, 0.5]),
            rng,
        }
    }

    fn gap(&mut self) -> u64 {
        self.rng.below(self.gap_ms as usize) as u64
    }

    fn chance(&mut self, share: f64) -> bool {
        self.rng.unit() < share
    }

    /// Faults that begin at the same time.
    fn next_faults(&mut self) -> Vec<Fault> {
        if self.names.is_empty() {
            return Vec::new();
        }
        let hits_host = matches!(self.kind, FaultKind::Pause | FaultKind::Crash | FaultKind::Cut);
        if hits_host && self.chance(self.simultaneous) {
            // From two hosts to all.
            let count = 2 + self.rng.below(self.names.len().max(2) - 1);
            let names = self.some_names(count);
            return names.into_iter().map(|name| self.fault_on(name.into())).collect();
        }
        if (hits_host || self.kind == FaultKind::Partition) && self.chance(self.aimed) {
            return vec![self.aimed_fault()];
        }
        let name = pick(self.rng, self.names).as_str();
        vec![self.fault_on(name.into())]
    }

    fn aimed_fault(&mut self) -> Fault {
        use Moment::{Check, Grant, Receive, Send, WorkerCheck};
        // A host that goes on after a check may act on a stale lease. One that crashes may have
        // done half of a request.
        let is_at_work = self.chance(0.6);
        let moment = *match self.kind {
            FaultKind::Crash => pick(self.rng, &[Send, Send, Receive, Check, Grant]),
            _ if is_at_work => &WorkerCheck,
            _ => pick(self.rng, &[Check, Send, Receive, Grant]),
        };
        // What the holder depends on, such as its storage, loses requests only in a crash.
        let elsewhere = if self.kind == FaultKind::Crash { 0.75 } else { 0.25 };
        let target = match moment {
            Send | Receive if self.chance(elsewhere) => pick(self.rng, self.names).as_str().into(),
            _ => Target::Holder,
        };
        let mut fault = match self.kind {
            FaultKind::Partition => Fault::isolate(target).for_ms(self.length()),
            _ => self.fault_on(target),
        };
        if moment == Grant {
            fault = fault.delay_ms(log_uniform(self.rng, AFTER_GRANT_MS) - 1);
        }
        // The old holder returns while the new one is just starting.
        if fault.for_ms < LONG_MS.0 && self.kind != FaultKind::Crash && self.chance(0.85) {
            let ms = log_uniform(self.rng, AFTER_TAKEOVER_MS);
            // An application with many leases may take long to ask for the one that is free.
            let ending = if self.rng.below(5) < 4 { Ending::Takeover } else { Ending::Grant };
            fault = Fault { for_ms: self.failover_max_ms, until: Some((ending, ms)), ..fault };
        }
        fault.after(moment)
    }

    fn fault_on(&mut self, target: Target) -> Fault {
        let fault = match self.kind {
            FaultKind::Pause => Fault::pause(target),
            FaultKind::Crash => Fault::crash(target),
            FaultKind::Partition => {
                let count = 1 + self.rng.below(self.names.len().div_ceil(2));
                Fault::partition(&self.some_names(count))
            }
            FaultKind::Cut => {
                let mut names = self.some_names(2).into_iter();
                let to = names.find(|&name| target != name.into());
                Fault::cut(target, to.unwrap_or(&self.names[0]))
            }
            FaultKind::Loss => Fault::loss(1 + self.rng.below(50) as u8),
            FaultKind::Delay => Fault::delay(log_uniform(self.rng, (10, 1000))),
            FaultKind::ClockStep => Fault::clock_step(target, self.signed(60_000)),
            // Within the drift that leases allow for by default.
            FaultKind::ClockDrift => Fault::clock_drift(target, self.signed(200)),
            FaultKind::StoreOutage => Fault::store_outage(),
        };
        fault.for_ms(self.length())
    }

    fn length(&mut self) -> u64 {
        if self.chance(self.long) {
            return log_uniform(self.rng, LONG_MS);
        }
        SHORT_MS.0 + self.rng.below((SHORT_MS.1 - SHORT_MS.0) as usize) as u64
    }

    fn signed(&mut self, max: i32) -> i32 {
        ((2.0 * self.rng.unit() - 1.0) * f64::from(max)) as i32
    }

    /// At most so many different names.
    fn some_names(&mut self, count: usize) -> Vec<&'a str> {
        let mut names: Vec<&str> = self.names.iter().map(String::as_str).collect();
        (0..count.min(names.len())).map(|_| names.remove(self.rng.below(names.len()))).collect()
    }
}

fn pick<'a, T>(rng: &mut Rng, choices: &'a [T]) -> &'a T {
    &choices[rng.below(choices.len())]
}

/// A number in a range, each order of magnitude as likely as any other.
fn log_uniform(rng: &mut Rng, (least, most): (u64, u64)) -> u64 {
    (least as f64 * libm::pow(most as f64 / least as f64, rng.unit())) as u64
}
