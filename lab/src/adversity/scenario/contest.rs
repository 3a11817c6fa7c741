//! A lease that several nodes compete for while other things are done to the nodes.

use std::collections::BTreeSet;

use crate::adversity::observe::Action;

/// How long a holder keeps the lease before it is told to release it.
const HOLD_S: f64 = 1.0;
/// How long a node does not ask again after it has released the lease, unless another gets it
/// before. If it asked at once, it would mostly get the lease again.
const REST_S: f64 = 1.0;
/// How long nothing must have been done to any node before a holder is told to release the lease. A
/// lease that has just expired cannot be released.
const QUIET_S: f64 = 2.0;

/// Which nodes compete for the lease, and which one has it.
#[derive(Debug, Default)]
pub(super) struct Contest {
    /// The competing nodes. Empty until the contest begins.
    by: Vec<usize>,
    /// The current faults.
    faults: BTreeSet<String>,
    /// When something was last done to a node.
    touched: f64,
    /// How often the lease was granted, and how often since something was last done to a node.
    grants: usize,
    grants_since: usize,
    /// The holder and since when it holds the lease, as long as it has not been told to release it.
    holder: Option<(usize, f64)>,
    /// The node that has released the lease and does not ask again yet, and since when.
    resting: Option<(usize, f64)>,
    /// The node that is never told to release the lease, and whether it has been granted it since.
    keeper: Option<usize>,
    kept: bool,
}

impl Contest {
    /// Begins the contest between the first, the middle and the last of this many nodes.
    pub(super) fn begin(&mut self, nodes: usize) {
        self.by = vec![0, nodes / 2, nodes - 1];
    }

    /// The nodes that should ask for the lease now. While the keeper does not have it, only the
    /// keeper asks: the node that has waited longest need not be the next to get it.
    pub(super) fn by(&self, now: f64) -> Vec<usize> {
        if let Some(keeper) = self.keeper.filter(|_| !self.kept) {
            return vec![keeper];
        }
        let rests = |node: usize| {
            self.resting.is_some_and(|(by, since)| by == node && now - since < REST_S)
        };
        self.by.iter().copied().filter(|node| !rests(*node)).collect()
    }

    /// From now on, this node is not told to release the lease.
    pub(super) fn let_keep(&mut self, node: usize) {
        self.keeper = Some(node);
    }

    /// Whether the lease has been granted at least twice.
    pub(super) fn has_moved(&self) -> bool {
        self.grants >= 2
    }

    /// Whether the lease has been granted since something was last done to any node.
    pub(super) fn has_moved_since(&self) -> bool {
        self.grants_since > 0
    }

    /// From now on, every holder is told to release the lease.
    pub(super) fn stop_keeping(&mut self) {
        self.keeper = None;
    }

    /// Whether the keeper holds the lease and has not been told to release it before.
    pub(super) fn is_kept(&self) -> bool {
        self.holder.is_some_and(|(holder, _)| self.keeper == Some(holder))
    }

    pub(super) fn see(&mut self, at: f64, action: &Action) {
        match action {
            Action::Mark(_) => return,
            Action::FaultBegins(fault) => _ = self.faults.insert(fault.text.clone()),
            Action::FaultEnds(text) => _ = self.faults.remove(text),
            Action::Started(node) => self.over(*node),
            _ => {}
        }
        self.touched = at;
        self.grants_since = 0;
    }

    pub(super) fn granted(&mut self, at: f64, to: usize) {
        self.holder = Some((to, at));
        self.grants += 1;
        // The grant may be older than the last action, and only be heard of later.
        self.grants_since += usize::from(at > self.touched);
        self.kept |= self.keeper == Some(to);
        self.resting = self.resting.filter(|(by, _)| *by == to);
    }

    pub(super) fn over(&mut self, of: usize) {
        self.holder = self.holder.filter(|(holder, _)| *holder != of);
    }

    /// The holder that should release the lease now, if any. Each holder is told only once.
    pub(super) fn due(&mut self, now: f64, running: &[usize]) -> Option<usize> {
        let (holder, since) = self.holder?;
        let calm = self.faults.is_empty() && now - self.touched >= QUIET_S;
        if !calm
            || now - since < HOLD_S
            || self.is_kept()
            || !self.by.contains(&holder)
            || !running.contains(&holder)
        {
            return None;
        }
        self.holder = None;
        self.resting = Some((holder, now));
        Some(holder)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::Fault;

    #[test]
    fn a_node_that_may_keep_it_is_let_before_and_others_ask_again_after_that() {
        let mut contest = Contest::default();
        contest.begin(5);
        contest.let_keep(4);
        assert_eq!(contest.by(9.0), [4]);
        contest.granted(10.0, 0);
        assert!(!contest.has_moved());
        assert_eq!(
            (contest.by(10.5), contest.due(12.5, &[0, 4])),
            (vec![4], Some(0)),
            "it had asked before"
        );
        contest.granted(13.0, 4);
        assert!(contest.has_moved());
        assert_eq!((contest.by(13.0), contest.due(20.0, &[0, 4])), (vec![0, 2, 4], None));
        contest.over(4);
        assert_eq!(contest.by(21.0), [0, 2, 4], "it is free for all");
    }

    #[test]
    fn a_node_keeps_the_lease_only_if_it_has_not_released_it() {
        for (told, kept) in [(false, true), (true, false)] {
            let mut contest = Contest::default();
            contest.begin(5);
            contest.granted(10.0, 2);
            if told {
                assert_eq!(contest.due(12.5, &[2]), Some(2));
            }
            contest.let_keep(2);
            assert_eq!((contest.is_kept(), contest.due(20.0, &[2])), (kept, None));
            contest.granted(21.0, 4);
            assert_eq!((contest.is_kept(), contest.due(23.0, &[4])), (false, Some(4)));
            contest.granted(24.0, 2);
            assert!(contest.is_kept());
        }
    }

    #[test]
    fn a_lease_is_released_once_and_only_while_there_is_no_fault() {
        let all = [0, 1, 2, 3, 4];
        let contest = || {
            let mut contest = Contest::default();
            contest.begin(5);
            contest.granted(10.0, 2);
            contest
        };
        let mut one = contest();
        assert_eq!(one.by(10.0), [0, 2, 4]);
        assert_eq!(one.due(10.9, &all), None, "it has only just got it");
        assert_eq!((one.due(12.5, &all), one.due(15.0, &all)), (Some(2), None));
        assert_eq!((one.by(13.0), one.by(14.0)), (vec![0, 4], vec![0, 2, 4]));
        one.granted(13.0, 4);
        assert_eq!(one.by(13.1), [0, 2, 4], "another has got it");
        assert_eq!(contest().due(15.0, &[0, 1]), None, "it does not run");
        let mut one = contest();
        one.granted(11.0, 1);
        assert_eq!(one.due(15.0, &all), None, "that is another's business");

        let mut one = contest();
        one.see(14.0, &Action::Killed(4));
        assert_eq!((one.due(15.0, &all), one.due(16.5, &all)), (None, Some(2)));
        let mut one = contest();
        one.see(11.0, &Action::FaultBegins(Fault { text: "loss".into(), ..Fault::default() }));
        assert_eq!(one.due(20.0, &all), None);
        one.see(21.0, &Action::FaultEnds("loss".into()));
        assert_eq!(one.due(23.5, &all), Some(2));
        let mut one = contest();
        one.see(11.0, &Action::Started(2));
        assert_eq!(one.due(20.0, &all), None, "that was another incarnation");
    }

    #[test]
    fn a_grant_after_all_was_done_is_another_than_one_before() {
        let mut contest = Contest::default();
        contest.begin(5);
        contest.let_keep(4);
        contest.granted(10.0, 4);
        assert!(contest.has_moved_since());
        contest.see(11.0, &Action::FaultEnds("loss".into()));
        contest.see(11.5, &Action::Mark("end"));
        assert!(!contest.has_moved_since() && contest.due(20.0, &[4]).is_none());
        contest.granted(10.9, 4);
        assert!(!contest.has_moved_since(), "it is heard of late");
        contest.stop_keeping();
        assert_eq!(contest.due(20.0, &[4]), Some(4));
        contest.granted(20.5, 0);
        assert!(contest.has_moved_since());
    }
}
