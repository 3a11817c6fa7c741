//! Models of ordinary networks: they lose and delay datagrams, but have room for all of them.

use std::ops::Range;

use crate::rng::Rng;
use crate::{MS, Nanos, SECOND};

/// The hosts that save power, if any do. They are no voters.
pub const SLEEPING_HOSTS: Range<usize> = 3..5;
const BEACONS_MISSED: f64 = 0.05;
/// A detour lasts this long, and so does the time between two.
const DETOUR_LENGTH: Nanos = 60 * SECOND;
/// The mean length of a burst of loss, and the resolution of its start and end.
const BURST_LENGTH: Nanos = 300 * MS;
const BURST_SLOT: Nanos = 20 * MS;

/// All times are for one way.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct OrdinaryNetwork {
    pub name: &'static str,
    delay: Nanos,
    /// The mean of an exponential delay on top.
    jitter: Nanos,
    loss: f64,
    /// Whether each direction of a link loses its share in bursts.
    has_bursts: bool,
    /// The mean of the exponential time for which each process stalls about once a minute.
    pub(crate) pause: Option<Nanos>,
    gaps: Option<Gaps>,
    /// What a change of the route adds to the delay in every second minute.
    detour: Nanos,
    /// The time between the beacons at which a host that saves power receives.
    beacon: Option<Nanos>,
}

/// Each host is off the network for `length`, once in each `period`.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Gaps {
    length: Nanos,
    period: Nanos,
    /// Whether its datagrams wait meanwhile. Otherwise they are lost.
    holds: bool,
}

impl OrdinaryNetwork {
    pub const ALL: [Self; 20] = [
        Self::new("lan"),
        Self::new("loss0.1").loss(0.001),
        Self::new("loss1").loss(0.01),
        Self::new("loss2").loss(0.02),
        Self::new("loss5").loss(0.05),
        Self::new("loss10").loss(0.1),
        Self::new("loss20").loss(0.2),
        Self::new("loss30").loss(0.3),
        Self { has_bursts: true, ..Self::new("bursts").loss(0.1) },
        Self { pause: Some(80 * MS), ..Self::new("pauses") },
        Self::new("distant").delay(40 * MS, 0).loss(0.01),
        Self::new("wan").delay(40 * MS, 3 * MS).loss(0.005),
        Self::new("wifi").delay(2 * MS, 8 * MS).loss(0.01).stalls(120 * MS, 10 * SECOND),
        Self::new("lte").delay(40 * MS, 20 * MS).loss(0.01).stalls(150 * MS, 30 * SECOND),
        Self::new("satellite").delay(25 * MS, 8 * MS).loss(0.015).outages(100 * MS, 15 * SECOND),
        Self::new("stalls").stalls(300 * MS, 60 * SECOND),
        Self::new("blips").outages(300 * MS, 60 * SECOND),
        Self::new("jitter").delay(5 * MS, 30 * MS),
        Self { detour: 75 * MS, ..Self::new("route").delay(5 * MS, 0) },
        Self { beacon: Some(204_800_000), ..Self::new("powersave").delay(2 * MS, 0).loss(0.01) },
    ];

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|network| network.name == name)
    }

    /// Whether it loses so much that nodes take that for congestion.
    pub fn has_heavy_loss(&self) -> bool {
        self.loss > 0.2
    }

    pub fn saves_power(&self) -> bool {
        self.beacon.is_some()
    }

    const fn new(name: &'static str) -> Self {
        Self {
            name,
            delay: 0,
            jitter: 0,
            loss: 0.0,
            has_bursts: false,
            pause: None,
            gaps: None,
            detour: 0,
            beacon: None,
        }
    }

    const fn loss(self, loss: f64) -> Self {
        Self { loss, ..self }
    }

    const fn delay(self, delay: Nanos, jitter: Nanos) -> Self {
        Self { delay, jitter, ..self }
    }

    const fn stalls(self, length: Nanos, period: Nanos) -> Self {
        Self { gaps: Some(Gaps { length, period, holds: true }), ..self }
    }

    const fn outages(self, length: Nanos, period: Nanos) -> Self {
        Self { gaps: Some(Gaps { length, period, holds: false }), ..self }
    }

    /// When a datagram arrives, unless it is lost or has to wait for an earlier one.
    pub(crate) fn arrival(
        &self,
        from: usize,
        to: usize,
        now: Nanos,
        rng: &mut Rng,
    ) -> Option<Nanos> {
        let mut time = now;
        if let Some(gaps) = self.gaps
            && let Some(end) = gaps.end(from, now).max(gaps.end(to, now))
        {
            time = gaps.holds.then_some(end)?;
        }
        time += self.delay + (-(1.0 - rng.unit()).ln() * self.jitter as f64) as Nanos;
        if now / DETOUR_LENGTH % 2 == 1 {
            time += self.detour;
        }
        if let Some(beacon) = self.beacon.filter(|_| SLEEPING_HOSTS.contains(&to)) {
            let next = time.div_ceil(beacon);
            time = (next + u64::from(rng_of(to, next).chance(BEACONS_MISSED))) * beacon;
        }
        let is_lost =
            if self.has_bursts { self.is_in_burst(from, to, now) } else { rng.chance(self.loss) };
        (!is_lost).then_some(time)
    }

    /// In each slot, a link draws its state anew with a small probability. The last draw holds.
    fn is_in_burst(&self, from: usize, to: usize, now: Nanos) -> bool {
        let draws = BURST_SLOT as f64 / BURST_LENGTH as f64 / (1.0 - self.loss);
        let mut slots = (0..=now / BURST_SLOT).rev().map(|slot| rng_of(from << 12 | to, slot));
        slots.find_map(|mut rng| rng.chance(draws).then(|| rng.chance(self.loss))) == Some(true)
    }
}

impl Gaps {
    /// The end of the gap that a host is in, if it is in one.
    fn end(self, host: usize, now: Nanos) -> Option<Nanos> {
        let number = now / self.period;
        let start =
            number * self.period + rng_of(host, number).between(0, self.period - self.length);
        (start..start + self.length).contains(&now).then_some(start + self.length)
    }
}

/// Gives the same numbers throughout one period of a host.
fn rng_of(host: usize, period: u64) -> Rng {
    Rng::new(((host as u64) << 40) ^ period)
}
