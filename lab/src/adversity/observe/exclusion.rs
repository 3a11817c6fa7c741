//! How soon no application sends work to a failed member any more, by one rule for all systems.

use std::collections::BTreeSet;

use super::{Action, Line, Log, What};

/// The members from which an application chooses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum List {
    /// Those for which `Member::takes_work` is true.
    Workers,
    /// Those in a pool with the default hold time.
    Pool,
    /// Those that another system calls up.
    Up,
}

impl List {
    /// The list that says who takes work, for the system of this log.
    pub(crate) fn for_work(log: &Log) -> Self {
        // Only our node numbers its incarnations.
        let is_peer = log.said().any(|(_, _, line)| *line == Line::Started { incarnation: 0 });
        if is_peer { Self::Up } else { Self::Workers }
    }
}

/// Pairs of an observer and a member.
type Pairs = BTreeSet<(usize, usize)>;

/// A kill, a pause or a cut.
struct Failure {
    at: f64,
    /// The members that are of no use to an observer.
    lost: Pairs,
    ends_with: Action,
}

impl Failure {
    fn of(at: f64, action: &Action, nodes: usize) -> Option<Self> {
        let for_all = |member| (0..nodes).map(|observer| (observer, member)).collect();
        let (lost, ends_with) = match action {
            Action::Killed(node) => (for_all(*node), Action::Started(*node)),
            Action::Stopped(node) => (for_all(*node), Action::Continued(*node)),
            Action::FaultBegins(fault) if !fault.excused.is_empty() => {
                (fault.excused.clone(), Action::FaultEnds(fault.text.clone()))
            }
            _ => return None,
        };
        Some(Self { at, lost, ends_with })
    }
}

/// For each failure, the seconds until no node lists a member that it has lost. `None` if the
/// failure ended before that. Empty if the nodes have not printed this list.
pub(crate) fn exclusions(log: &Log, list: List) -> Vec<Option<f64>> {
    let (mut listed, mut is_printed) = (Pairs::new(), false);
    let (mut open, mut seconds) = (Vec::<Failure>::new(), Vec::new());
    for entry in &log.entries {
        match &entry.what {
            What::Said { by, line, .. } => update(&mut listed, list, *by, line),
            What::Did(action) => {
                if let Action::Killed(node) | Action::Ended(node) | Action::Dismissed(node) = action
                {
                    listed.retain(|(observer, _)| observer != node);
                }
                seconds.extend(open.extract_if(.., |it| it.ends_with == *action).map(|_| None));
                if is_printed {
                    open.extend(Failure::of(entry.at, action, log.nodes));
                }
            }
            _ => {}
        }
        is_printed |= !listed.is_empty();
        let excluded = open.extract_if(.., |failure| failure.lost.is_disjoint(&listed));
        seconds.extend(excluded.map(|failure| Some(entry.at - failure.at)));
    }
    seconds.extend(open.iter().map(|_| None));
    seconds
}

fn update(listed: &mut Pairs, list: List, by: usize, line: &Line) {
    match (list, line) {
        (List::Workers, Line::Workers(members)) | (List::Pool, Line::Pool(members)) => {
            listed.retain(|&(observer, _)| observer != by);
            listed.extend(members.iter().filter(|&&it| it != by).map(|&member| (by, member)));
        }
        (List::Up, &Line::Trusted(member)) => _ = listed.insert((by, member)),
        (List::Up, &(Line::Suspected(member) | Line::Left(member))) => {
            listed.remove(&(by, member));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::synthetic::healthy;

    #[test]
    fn a_member_is_excluded_once_all_lists_lack_it_together() {
        let mut log = healthy(3);
        log.says(4.0, 0, Line::Workers(vec![1, 2]));
        log.says(4.0, 1, Line::Workers(vec![0, 2]));
        log.did(5.0, Action::Killed(2));
        log.says(5.1, 0, Line::Workers(vec![1]));
        log.says(5.2, 1, Line::ToldOf(2));
        log.says(5.3, 0, Line::Workers(vec![1, 2]));
        log.says(5.4, 1, Line::Workers(vec![0]));
        log.says(5.5, 0, Line::Workers(vec![1]));
        assert_eq!(exclusions(&log, List::Workers), [Some(0.5)]);
        assert_eq!(exclusions(&log, List::Pool), []);
    }

    #[test]
    fn what_comes_after_the_failure_does_not_count() {
        for (continued, expected) in [(7.0, Some(1.0)), (5.5, None)] {
            let mut log = healthy(3);
            log.did(5.0, Action::Stopped(2));
            log.did(continued, Action::Continued(2));
            log.all_say(6.0, 2, Line::Suspected);
            log.sort();
            assert_eq!(exclusions(&log, List::Up), [expected]);
        }
    }
}
