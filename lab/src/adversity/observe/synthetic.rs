//! Hand-written logs for tests of claims and figures.

use super::log::Sample;
use super::{
    Action, COUNTING_BEGINS, COUNTING_ENDS, Fault, LeaseState, Line, Log, POOLS_WATCHED, View, What,
};

/// A log in which all nodes observe each other, and have trusted each other since 0.5 s.
pub(crate) fn healthy(nodes: usize) -> Log {
    let mut log = Log::new(nodes, 32);
    for node in 0..nodes {
        log.did(0.0, Action::Started(node));
        log.says(0.1, node, Line::Started { incarnation: 1 });
    }
    for (observer, target) in
        (0..nodes).flat_map(|o| (0..nodes).map(move |t| (o, t))).filter(|(o, t)| o != t)
    {
        log.says(0.4, observer, Line::Joined { target, incarnation: 1 });
        log.says(0.5, observer, Line::Trusted(target));
    }
    log
}

/// When an observer added a target to its pool (`true`) or removed it.
type PoolChange = (f64, usize, usize, bool);

/// Three nodes with complete pools, of which n3 is cut off from and until these times. The counted
/// time is from 10 s to 70 s.
pub(crate) fn sick_member(cuts: &[(f64, Option<f64>)], changes: &[PoolChange]) -> Log {
    let mut log = healthy(3);
    for &(from, until) in cuts {
        log.did(from, Action::FaultBegins(Fault { sick: [2].into(), ..Fault::default() }));
        until.into_iter().for_each(|at| log.did(at, Action::FaultEnds(String::new())));
    }
    with_pools(log, 70.0, changes)
}

/// Two nodes that start at 1 s, during a fault. The counted time is from 10 s to 40 s.
pub(crate) fn lossy_join(changes: &[PoolChange]) -> Log {
    let mut log = Log::new(2, 32);
    log.did(0.5, Action::FaultBegins(Fault::default()));
    (0..2).for_each(|node| log.did(1.0, Action::Started(node)));
    with_pools(log, 40.0, changes)
}

fn with_pools(mut log: Log, counted_until: f64, changes: &[PoolChange]) -> Log {
    log.did(-1.0, Action::Mark(POOLS_WATCHED));
    log.did(10.0, Action::Mark(COUNTING_BEGINS));
    log.did(counted_until, Action::Mark(COUNTING_ENDS));
    for &(at, observer, target, added) in changes {
        log.says(at, observer, if added { Line::Trusted(target) } else { Line::Suspected(target) });
    }
    log.sort();
    log
}

impl Log {
    pub(crate) fn did(&mut self, at: f64, action: Action) {
        self.push(at, What::Did(action));
    }

    pub(crate) fn says(&mut self, at: f64, by: usize, line: Line) {
        self.push(at, What::Said { by, line, raw: String::new() });
    }

    pub(crate) fn all_say(&mut self, at: f64, about: usize, line: fn(usize) -> Line) {
        for by in (0..self.nodes).filter(|by| *by != about) {
            self.says(at, by, line(about));
        }
    }

    pub(crate) fn lease(&mut self, at: f64, by: usize, token: u64, state: LeaseState) {
        self.says(at, by, Line::Lease { name: "lock".into(), token, state });
    }

    /// A node reports a view whose voters are the first five nodes, or all if there are fewer.
    pub(crate) fn view(&mut self, at: f64, by: usize, epoch: u64) {
        let voters = (0..self.nodes.min(5)).collect();
        let view = View { epoch, voters, next: Vec::new(), content: format!("view {epoch}") };
        self.says(at, by, Line::View(view));
    }

    /// A node reports a verdict on the first incarnation of another.
    pub(crate) fn verdict(&mut self, at: f64, by: usize, target: usize, verdict: &str, epoch: u64) {
        self.says(at, by, Line::Verdict { target, incarnation: 1, verdict: verdict.into(), epoch });
    }

    pub(crate) fn standing(&mut self, at: f64, by: usize, standing: &str) {
        self.says(at, by, Line::Standing { standing: standing.into() });
    }

    /// Begins a fault in which the nodes of `group` and all others cannot reach each other.
    pub(crate) fn partition(&mut self, at: f64, group: &[usize]) {
        let apart = |a: usize, b: usize| group.contains(&a) != group.contains(&b);
        let pairs: Vec<(usize, usize)> = (0..self.nodes)
            .flat_map(|a| (0..self.nodes).map(move |b| (a, b)))
            .filter(|(a, b)| apart(*a, *b))
            .collect();
        self.fault(at, &pairs);
    }

    pub(crate) fn sample(&mut self, at: f64, node: usize, sample: Sample) {
        self.push(at, What::Sampled { node, sample });
    }

    /// Begins a fault that excuses suspicions between these pairs.
    pub(crate) fn fault(&mut self, at: f64, excused: &[(usize, usize)]) {
        let fault = Fault {
            text: "trouble".into(),
            excused: excused.iter().copied().collect(),
            ..Fault::default()
        };
        self.did(at, Action::FaultBegins(fault));
    }
}
