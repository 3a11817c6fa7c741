//! The network: decides whether, when and how each datagram arrives.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::ordinary::OrdinaryNetwork;
use crate::recording::Recording;
use crate::rng::Rng;
use crate::traffic::HEADERS;
use crate::{MS, Nanos, SECOND};

/// A rule that holds while its fault is active. Hosts are given by index.
#[derive(Debug, Clone, PartialEq)]
pub enum Rule {
    /// Loss and delay as on such a network. The datagrams of a link keep their order.
    Ordinary(OrdinaryNetwork),
    /// Each datagram is lost with this probability.
    Loss(f64),
    /// The same, but only for datagrams to this host.
    LossTo(usize, f64),
    /// Losses in bursts: on each link, this share of all 200 ms windows loses everything.
    Bursts(f64),
    /// Longer bursts, a Gilbert–Elliott model driven by the clock: each link loses everything for
    /// this share of the time, in bursts of this many slots of 100 ms on average.
    LongBursts { share: f64, slots: f64 },
    /// Gilbert–Elliott bursts counted in datagrams, as in link emulators: each link loses this
    /// share of them, in runs of this mean length.
    Runs { share: f64, length: f64 },
    /// Additional delay from these hosts to those, and none on the way back.
    Slow(Vec<usize>, Vec<usize>, Nanos),
    /// A constant additional delay for each datagram, as after a route change.
    Late(Nanos),
    /// The same for two datagrams in three, which reorders them.
    Overtaken(Nanos),
    /// Additional delay, exponential with this mean.
    Jitter(Nanos),
    /// Additional delay with a heavy tail: Pareto with index 1.5 from this minimum, for one
    /// datagram in ten.
    HeavyTail(Nanos),
    /// Each datagram arrives twice with this probability, the second time up to a second later.
    Duplicate(f64),
    /// Each datagram has some bits flipped with this probability.
    Corrupt(f64),
    /// Nothing passes between these hosts and the others.
    Partition(Vec<usize>),
    /// A tunnel between these hosts and the others reconnects until this time. It holds their
    /// datagrams meanwhile, and then delivers them in order.
    Held(Vec<usize>, Nanos),
    /// Nothing passes from these hosts to those.
    OneWay(Vec<usize>, Vec<usize>),
    /// The same, but a firewall answers each datagram with ICMP "port unreachable".
    Reject(Vec<usize>, Vec<usize>),
    /// No datagram of more than 1,000 bytes passes from these hosts to those.
    Narrow(Vec<usize>, Vec<usize>),
    /// An attacker on the path answers each datagram with ICMP "port unreachable" with this
    /// probability, and lets it pass.
    ForgedRefusals(f64),
    /// What this host sends, and with `both_ways` what it receives, is delayed or lost as recorded.
    Recorded { host: usize, both_ways: bool, recording: Arc<Recording> },
    /// All hosts share a link of so many bytes a second, headers included. A datagram that would
    /// wait for longer than `queue` is dropped.
    SharedLink { rate: f64, queue: Nanos },
    /// Each host may send so many datagrams a second, and the share of `burst` in advance. The
    /// excess is dropped.
    PacketRate { rate: f64, burst: Nanos },
}

impl Rule {
    /// Whether it cuts links, and leaves all others alone.
    pub fn is_cut(&self) -> bool {
        matches!(self, Self::Partition(_) | Self::OneWay(..) | Self::Reject(..))
    }

    /// Whether it loses or delays some datagrams from one host to another, without cutting the link.
    pub fn degrades(&self, from: usize, to: usize) -> bool {
        match self {
            Self::LossTo(host, _) => *host == to,
            Self::Slow(sources, sinks, _) | Self::Narrow(sources, sinks) => {
                sources.contains(&from) && sinks.contains(&to)
            }
            Self::Held(side, _) => side.contains(&from) != side.contains(&to),
            Self::Recorded { host, both_ways, .. } => *host == from || (*both_ways && *host == to),
            Self::Duplicate(_) | Self::ForgedRefusals(_) => false,
            _ => !self.is_cut(),
        }
    }
}

#[derive(Debug, Clone)]
pub struct Network {
    /// Active rules, each with the number of its fault.
    pub rules: Vec<(usize, Rule)>,
    pub delay: (Nanos, Nanos),
    pub stats: Stats,
    /// The links that lose everything at the moment, by the number of the fault.
    losing: BTreeSet<(usize, usize, usize)>,
    /// When the last datagram arrives on each link that keeps their order.
    last_arrivals: BTreeMap<(usize, usize), Nanos>,
    /// Until when each bottleneck is busy, by the number of its fault and the host that owns it.
    busy_until: BTreeMap<(usize, Option<usize>), Nanos>,
}

#[derive(Debug, Default, Clone, Copy)]
pub struct Stats {
    pub datagrams: u64,
    pub bytes: u64,
    pub longest: usize,
    pub lost: u64,
}

/// When the copies of a datagram arrive, and whether each is damaged.
pub type Arrivals = [Option<(Nanos, bool)>; 2];

impl Default for Network {
    fn default() -> Self {
        Self {
            rules: Vec::new(),
            delay: (MS / 10, MS),
            stats: Stats::default(),
            losing: BTreeSet::new(),
            last_arrivals: BTreeMap::new(),
            busy_until: BTreeMap::new(),
        }
    }
}

impl Network {
    /// Decides whether and when a datagram of `len` bytes arrives that leaves `from` for `to` at
    /// `now`.
    pub fn carry(
        &mut self,
        from: usize,
        to: Option<usize>,
        len: usize,
        now: Nanos,
        rng: &mut Rng,
    ) -> Arrivals {
        self.stats.datagrams += 1;
        self.stats.bytes += len as u64;
        self.stats.longest = self.stats.longest.max(len);
        let to = to.filter(|&to| len <= 1000 || !self.is_narrow(from, to));
        let arrivals = match (to, self.pass_bottlenecks(from, len, now)) {
            (Some(to), Some(leaves)) => self.travel(from, to, leaves, rng),
            _ => [None, None],
        };
        self.stats.lost += u64::from(arrivals[0].is_none());
        arrivals
    }

    /// When a datagram has passed all bottlenecks, unless one drops it. It takes their capacity
    /// even if it is lost behind them.
    fn pass_bottlenecks(&mut self, from: usize, len: usize, mut now: Nanos) -> Option<Nanos> {
        for (id, rule) in &self.rules {
            let (owner, seconds, room) = match *rule {
                Rule::SharedLink { rate, queue } => {
                    (None, (len as u64 + HEADERS) as f64 / rate, queue)
                }
                Rule::PacketRate { rate, burst } => (Some(from), 1.0 / rate, burst),
                _ => continue,
            };
            let busy_until = self.busy_until.entry((*id, owner)).or_default();
            if *busy_until > now + room {
                return None;
            }
            *busy_until = now.max(*busy_until) + (seconds * SECOND as f64) as Nanos;
            if matches!(rule, Rule::SharedLink { .. }) {
                now = *busy_until;
            }
        }
        Some(now)
    }

    /// Whether no rule cuts the link between two hosts, in either direction.
    pub fn connects(&self, one: usize, other: usize) -> bool {
        self.carries(one, other) && self.carries(other, one)
    }

    /// The same for one direction.
    pub(crate) fn carries(&self, from: usize, to: usize) -> bool {
        self.rules.iter().all(|(_, rule)| match rule {
            Rule::Partition(side) => side.contains(&from) == side.contains(&to),
            Rule::OneWay(sources, sinks) | Rule::Reject(sources, sinks) => {
                from == to || !(sources.contains(&from) && sinks.contains(&to))
            }
            _ => true,
        })
    }

    fn is_narrow(&self, from: usize, to: usize) -> bool {
        self.rules.iter().any(|(_, rule)| match rule {
            Rule::Narrow(sources, sinks) => sources.contains(&from) && sinks.contains(&to),
            _ => false,
        })
    }

    /// Whether something on the path refuses a datagram.
    pub fn refuses(&self, from: usize, to: usize, rng: &mut Rng) -> bool {
        self.rules.iter().any(|(_, rule)| match rule {
            Rule::Reject(sources, sinks) => sources.contains(&from) && sinks.contains(&to),
            Rule::ForgedRefusals(p) => rng.chance(*p),
            _ => false,
        })
    }

    /// Like [`carry`](Self::carry), for any packet, which is not counted.
    pub fn travel(&mut self, from: usize, to: usize, now: Nanos, rng: &mut Rng) -> Arrivals {
        if !self.passes(from, to, now, rng) {
            return [None, None];
        }
        let mut delay = rng.between(self.delay.0, self.delay.1);
        let (mut damaged, mut twice) = (false, None);
        for (_, rule) in &self.rules {
            match *rule {
                Rule::Slow(ref sources, ref sinks, longer)
                    if sources.contains(&from) && sinks.contains(&to) =>
                {
                    delay += longer;
                }
                Rule::Recorded { host, both_ways, ref recording }
                    if from == host || (both_ways && to == host) =>
                {
                    let Some(recorded) = recording.delay(now) else { return [None, None] };
                    delay += recorded;
                }
                Rule::Ordinary(network) => {
                    let Some(arrival) = network.arrival(from, to, now + delay, rng) else {
                        return [None, None];
                    };
                    let last = self.last_arrivals.entry((from, to)).or_default();
                    *last = arrival.max(*last + 1);
                    delay = *last - now;
                }
                Rule::Held(ref side, until) if side.contains(&from) != side.contains(&to) => {
                    delay += until.saturating_sub(now) / 100 * 99;
                }
                Rule::Late(more) => delay += more,
                Rule::Overtaken(more) if rng.chance(2.0 / 3.0) => delay += more,
                Rule::Jitter(mean) => delay += (-(1.0 - rng.unit()).ln() * mean as f64) as Nanos,
                Rule::HeavyTail(min) if rng.chance(0.1) => {
                    let tail = (1.0 - rng.unit()).powf(-1.0 / 1.5).min(100.0);
                    delay += (min as f64 * tail) as Nanos;
                }
                Rule::Corrupt(p) => damaged |= rng.chance(p),
                Rule::Duplicate(p) if rng.chance(p) => {
                    twice = Some(delay + rng.between(0, 1000 * MS));
                }
                _ => {}
            }
        }
        [Some((now + delay, damaged)), twice.map(|delay| (now + delay, damaged))]
    }

    fn passes(&mut self, from: usize, to: usize, now: Nanos, rng: &mut Rng) -> bool {
        let Self { rules, losing, .. } = self;
        rules.iter().all(|(id, rule)| match rule {
            Rule::Loss(p) => !rng.chance(*p),
            Rule::LossTo(host, p) => *host != to || !rng.chance(*p),
            Rule::Bursts(share) => {
                // Seeded by window and link, so that the answer is the same for the whole window.
                let window = now / (200 * MS);
                let salt =
                    window ^ ((from as u64) << 40) ^ ((to as u64) << 20) ^ ((*id as u64) << 56);
                Rng::new(salt).unit() >= *share
            }
            Rule::LongBursts { share, slots } => {
                let link = ((from as u64) << 40) ^ ((to as u64) << 20) ^ ((*id as u64) << 56);
                !in_long_burst(link, now / (100 * MS), *share, *slots)
            }
            Rule::Runs { share, length } => {
                let link = (*id, from, to);
                let (begins, ends) = (share / (length * (1.0 - share)), 1.0 / length);
                let loses =
                    if losing.contains(&link) { !rng.chance(ends) } else { rng.chance(begins) };
                if loses {
                    losing.insert(link)
                } else {
                    losing.remove(&link)
                };
                !loses
            }
            Rule::Partition(side) => side.contains(&from) == side.contains(&to),
            Rule::OneWay(sources, sinks) | Rule::Reject(sources, sinks) => {
                !(sources.contains(&from) && sinks.contains(&to))
            }
            Rule::Slow(..)
            | Rule::Narrow(..)
            | Rule::Recorded { .. }
            | Rule::SharedLink { .. }
            | Rule::PacketRate { .. }
            | Rule::Ordinary(_)
            | Rule::Held(..)
            | Rule::Late(_)
            | Rule::Overtaken(_)
            | Rule::Jitter(_)
            | Rule::HeavyTail(_)
            | Rule::Duplicate(_)
            | Rule::ForgedRefusals(_)
            | Rule::Corrupt(_) => true,
        })
    }
}

/// Whether a link is in a burst in this slot: one that began at most ten mean lengths ago, and
/// whose geometrically distributed length reaches this slot.
fn in_long_burst(link: u64, slot: u64, share: f64, mean: f64) -> bool {
    let begins = share / (mean * (1.0 - share));
    let longest = (10.0 * mean) as u64;
    (0..=longest.min(slot)).any(|ago| {
        let mut rng = Rng::new(link ^ (slot - ago));
        rng.unit() < begins && (1.0 - rng.unit()).ln() / (1.0 - 1.0 / mean).ln() >= ago as f64
    })
}
