//! What was measured, and the table of all of it.

use std::collections::BTreeMap;
use std::fmt;

use crate::cluster::{Health, System};
use crate::workload::{self, KEYS, MEMBERS};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Figure {
    Join,
    FarJoin,
    Memory,
    LargeJoin,
    LargeMemory,
    Spread,
    SpreadTraffic,
    Burst,
    BurstTraffic,
    BurstCpu,
}

impl Figure {
    pub fn title(self) -> String {
        let state =
            |times| format!("{:.0} MB", workload::bytes(MEMBERS, times * KEYS) as f64 / 1e6);
        match self {
            Self::Join => format!("a newcomer has {} from {MEMBERS} members", state(1)),
            Self::FarJoin => "the same at 5 % loss and 100 ms round trip".into(),
            Self::Memory => format!("its peak memory for {}", state(1)),
            Self::LargeJoin => format!("a newcomer has {} from {MEMBERS} members", state(10)),
            Self::LargeMemory => format!("its peak memory for {}", state(10)),
            Self::Spread => "a write reaches all of 100 nodes, 99th percentile".into(),
            Self::SpreadTraffic => "traffic of one of these nodes".into(),
            Self::Burst => "indexers: a burst reaches all 20 nodes, at worst".into(),
            Self::BurstTraffic => "indexers: traffic of a node".into(),
            Self::BurstCpu => "indexers: CPU of a node".into(),
        }
    }

    fn unit(self) -> &'static str {
        match self {
            Self::Join | Self::FarJoin | Self::LargeJoin | Self::Spread | Self::Burst => "s",
            Self::Memory | Self::LargeMemory => "MB",
            Self::SpreadTraffic | Self::BurstTraffic => "kB/s",
            Self::BurstCpu => "ms/s",
        }
    }

    pub fn show(self, value: Value) -> String {
        let figure = format!("{value} {}", self.unit());
        match value {
            Value::Unfinished(_, share) => {
                format!("{figure} ({:.0} % by then)", (100.0 * share).floor())
            }
            _ => figure,
        }
    }
}

#[derive(Debug, Clone, Copy)]
pub enum Value {
    Exactly(f64),
    /// A lower bound.
    Above(f64),
    /// A newcomer was given up after this time, with this share of the keys.
    Unfinished(f64, f64),
}

impl Value {
    pub fn number(self) -> f64 {
        let (Self::Exactly(number) | Self::Above(number) | Self::Unfinished(number, _)) = self;
        number
    }

    pub fn is_exact(self) -> bool {
        matches!(self, Self::Exactly(_))
    }

    pub fn is_at_most(self, bound: f64) -> bool {
        self.is_exact() && self.number() <= bound
    }

    pub fn divided_by(self, divisor: f64) -> Self {
        let quotient = self.number() / divisor;
        if self.is_exact() { Self::Exactly(quotient) } else { Self::Above(quotient) }
    }
}

/// With at least two significant digits.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let decimals = [10.0, 1.0, 0.1].into_iter().filter(|&bound| self.number() < bound).count();
        write!(f, "{}{:.decimals$}", if self.is_exact() { "" } else { "> " }, self.number())
    }
}

#[derive(Default)]
pub struct Figures {
    pub values: BTreeMap<Figure, Vec<(System, Value)>>,
    health: Vec<(System, Health)>,
}

impl Figures {
    pub fn add(&mut self, figure: Figure, system: System, value: Value) {
        eprintln!("{}: {}: {}", system.name, figure.title(), figure.show(value));
        self.values.entry(figure).or_default().push((system, value));
    }

    /// Records what nodes of gossip have counted while `figure` was measured.
    pub fn note(&mut self, figure: Figure, system: System, health: Option<Health>) {
        let Some(health) = health else { return };
        if health.least_left_ms < u64::MAX || health.suspicions + health.transfers_failed > 0 {
            eprintln!("{}: {figure:?}: {health:?}", system.name);
        }
        self.health.push((system, health));
    }

    pub fn get(&self, figure: Figure, system: System) -> Option<Value> {
        self.values.get(&figure)?.iter().find(|(of, _)| *of == system).map(|(_, value)| *value)
    }

    /// The figure at each of chitchat's intervals.
    pub fn of_chitchat(&self, figure: Figure) -> impl Iterator<Item = (System, Value)> {
        self.values
            .get(&figure)
            .into_iter()
            .flatten()
            .copied()
            .filter(|(of, _)| of.chitchat.is_some())
    }

    /// The counts over all workloads of the systems that `is_wanted` accepts.
    pub fn health(&self, is_wanted: impl Fn(System) -> bool) -> Option<Health> {
        let all = self.health.iter().filter(|(of, _)| is_wanted(*of)).map(|(_, health)| *health);
        all.reduce(|a, b| Health {
            suspicions: a.suspicions + b.suspicions,
            leases_lost: a.leases_lost + b.leases_lost,
            least_left_ms: a.least_left_ms.min(b.least_left_ms),
            transfers_failed: a.transfers_failed + b.transfers_failed,
        })
    }

    pub fn table(&self, systems: &[System]) -> String {
        let line = |title: &str, cell: &dyn Fn(System) -> Option<String>| {
            let cells: String = systems
                .iter()
                .map(|&system| format!(" {} |", cell(system).unwrap_or_default()))
                .collect();
            format!("| {title} |{}\n", cells.replace("  ", " "))
        };
        let mut table =
            line("figure", &|of| Some(of.name.into())) + &line("---", &|_| Some("---".into()));
        for &figure in self.values.keys() {
            table += &line(&figure.title(), &|of| Some(figure.show(self.get(figure, of)?)));
        }
        let health = |system| self.health(|of| of == system);
        table += &line("false suspicions", &|of| Some(health(of)?.suspicions.to_string()));
        table += &line("leases lost", &|of| Some(health(of)?.leases_lost.to_string()));
        table
            + &line("least time left of a lease of 1 s", &|of| {
                Some(format!("{} ms", health(of)?.least_left_ms))
            })
    }
}
