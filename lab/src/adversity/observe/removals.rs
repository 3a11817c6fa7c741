//! Counts the removals of live nodes, by one rule for all systems.
//!
//! A node is *removed* when any other reports it as dead: by a verdict, or by the event with which
//! a peer's library calls a member down. Reports that overlap count once.

use super::{Action, Beliefs, Log, Presence, deaths};

/// How often a node was removed although its process existed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Removals {
    /// The harness had paused it, cut it off from most nodes, or given it a fault of its own.
    pub(crate) impaired: usize,
    /// It had done none of this to the node.
    pub(crate) healthy: usize,
}

impl Removals {
    pub(crate) fn of(log: &Log) -> Self {
        let mut removals = Self::default();
        for (node, at) in if log.has_verdicts() { by_verdicts(log) } else { by_events(log) } {
            if was_impaired(log, node, at) {
                removals.impaired += 1;
            } else {
                removals.healthy += 1;
            }
        }
        removals
    }
}

fn by_verdicts(log: &Log) -> Vec<(usize, f64)> {
    let (presence, mut deaths) = (Presence::of(log), deaths(log));
    deaths.retain(|it| presence.is_stopped(it.target, it.at) || it.of_a_running_incarnation(log));
    deaths.iter().map(|death| (death.target, death.at)).collect()
}

/// The agents of the peers report a member that is down as suspected. Our nodes without voters
/// have nothing else to go by either.
fn by_events(log: &Log) -> Vec<(usize, f64)> {
    let (presence, mut removals) = (Presence::of(log), Vec::new());
    let mut removed_until = vec![f64::NEG_INFINITY; log.nodes];
    for report in Beliefs::of(log).suspicions() {
        let (node, at) = (report.target, report.from);
        let exists = presence.runs(node, at) || presence.is_stopped(node, at);
        if exists && at > removed_until[node] {
            removals.push((node, at));
        }
        removed_until[node] = removed_until[node].max(report.until.unwrap_or(f64::INFINITY));
    }
    removals
}

/// Any earlier fault counts, so that a system that reacts late is not blamed for it.
fn was_impaired(log: &Log, node: usize, at: f64) -> bool {
    log.actions().take_while(|(time, _)| *time <= at).any(|(_, action)| match action {
        Action::Stopped(stopped) => *stopped == node,
        Action::FaultBegins(fault) => {
            let unheard_by = fault.excused.iter().filter(|(_, target)| *target == node).count();
            fault.sick.contains(&node) || 2 * unheard_by >= log.nodes
        }
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::Line;
    use crate::adversity::observe::synthetic::healthy;

    #[test]
    fn verdicts_and_events_count_alike() {
        for has_verdicts in [true, false] {
            let mut log = healthy(5);
            log.did(2.0, Action::Stopped(1));
            log.did(2.0, Action::Killed(2));
            log.partition(2.0, &[4]);
            for node in 1..5 {
                for (at, by) in [(3.0 + node as f64, 0), (3.1 + node as f64, 3)] {
                    log.says(at, by, Line::Suspected(node));
                    if has_verdicts {
                        log.verdict(at, by, node, "dead", node as u64);
                    }
                }
            }
            assert_eq!(Removals::of(&log), Removals { impaired: 2, healthy: 1 });
        }
    }
}
