//! When the command has to go. This decides, and does nothing.

use std::time::Duration;

use crate::clock::Moment;

/// SIGKILL comes that long before the end of the lease, or a tenth of it if that is less. A busy host may let the guard wait.
const MARGIN_MAX: Duration = Duration::from_millis(100);
/// What a command leaves behind has so long to end by itself, for instance a `tee` that still writes the last lines.
const LINGER: Duration = Duration::from_secs(1);

/// What has to be done now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    /// Nothing. Look again after that long, or when something has happened.
    Wait(Duration),
    /// Ask everybody to end.
    Ask,
    /// Kill everybody. This step comes again and again until nobody is left.
    Kill,
}

#[derive(Debug)]
pub(super) struct Plan {
    /// Until when the lease is good if the agent says nothing more.
    until: Moment,
    /// The length of leases.
    length: Duration,
    grace: Option<Duration>,
    /// Everybody has to be gone by then, however good the lease is.
    latest: Option<Moment>,
    /// Whether everybody is to be asked to end, whatever time is left.
    leaving: bool,
    asked: bool,
    killing: bool,
}

impl Plan {
    pub(super) fn new(until: Moment, length: Duration, grace: Option<Duration>) -> Self {
        Self { until, length, grace, latest: None, leaving: false, asked: false, killing: false }
    }

    /// The agent has said until when the lease is good now.
    pub(super) fn renew(&mut self, until: Moment, length: Duration) {
        (self.until, self.length) = (until, length);
    }

    /// The lease is wanted back. There is no hurry while it is good.
    pub(super) fn leave(&mut self) {
        self.leaving = true;
    }

    /// The command has ended, and what it has started has not.
    pub(super) fn clear_up(&mut self, now: Moment) {
        let latest = now.plus(LINGER + self.grace());
        self.latest.get_or_insert(latest);
    }

    /// Nobody is to live on.
    pub(super) fn kill(&mut self) {
        self.killing = true;
    }

    /// How long everybody has between being asked to end and being killed.
    fn grace(&self) -> Duration {
        self.grace.unwrap_or(self.length / 5).min(longest_grace(self.length))
    }

    /// When everybody has to be dead for the sake of the lease.
    fn end(&self) -> Moment {
        self.until.minus(MARGIN_MAX.min(self.length / 10))
    }

    /// Whether the lease is about to end, as far as the agent has said.
    pub(super) fn presses(&self, now: Moment) -> bool {
        self.end().until_first(now) <= self.grace()
    }

    pub(super) fn step(&mut self, now: Moment) -> Step {
        let end = self.latest.map_or(self.end(), |latest| latest.earliest(self.end()));
        let left = end.until_first(now);
        self.killing |= left.is_zero();
        if self.killing {
            return Step::Kill;
        }
        if !self.asked && (self.leaving || left <= self.grace()) {
            self.asked = true;
            return Step::Ask;
        }
        let wait = if self.asked { left } else { left - self.grace() };
        // The alarm goes by one clock, and the other may be a little faster. So the last look is a short one.
        Step::Wait(wait - wait / 1024)
    }
}

/// More than that, and a few lost datagrams would end the command.
pub(super) fn longest_grace(length: Duration) -> Duration {
    length / 3
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);
    const MS: Duration = Duration::from_millis(1);
    const START: Duration = Duration::ZERO;

    fn at(time: Duration) -> Moment {
        Moment { boot: time, raw: time }
    }

    /// Goes by a clock until something is to be done, and says when.
    fn next(plan: &mut Plan, mut now: Duration) -> (Duration, Step) {
        loop {
            match plan.step(at(now)) {
                Step::Wait(wait) => now += wait.max(Duration::from_nanos(1)),
                step => return (now, step),
            }
        }
    }

    #[test]
    fn without_a_word_the_command_is_asked_and_then_killed_before_the_lease_ends() {
        let mut plan = Plan::new(at(SECOND), SECOND, None);
        assert_eq!(next(&mut plan, Duration::ZERO), (700 * MS, Step::Ask));
        assert_eq!(next(&mut plan, 700 * MS), (900 * MS, Step::Kill));
        plan.renew(at(9 * SECOND), SECOND);
        assert_eq!(plan.step(at(SECOND)), Step::Kill, "what has begun to be killed does not live on");
    }

    #[test]
    fn while_the_agent_renews_the_lease_nothing_happens() {
        let mut plan = Plan::new(at(SECOND), SECOND, None);
        for quarter in 1..40 {
            let now = at(quarter * SECOND / 4);
            plan.renew(now.plus(800 * MS), SECOND);
            assert!(!plan.presses(now) && matches!(plan.step(now), Step::Wait(_)), "{quarter}");
        }
        assert!(plan.presses(at(10 * SECOND + 250 * MS)));
    }

    #[test]
    fn the_first_of_the_two_clocks_counts() {
        for now in [Moment { boot: SECOND, raw: START }, Moment { boot: START, raw: SECOND }] {
            assert_eq!(Plan::new(at(SECOND), SECOND, None).step(now), Step::Kill);
        }
    }

    #[test]
    fn whoever_is_asked_to_give_the_lease_back_has_all_the_time_that_the_lease_is_good() {
        let mut plan = Plan::new(at(SECOND), SECOND, Some(10 * MS));
        plan.leave();
        assert_eq!(plan.step(at(START)), Step::Ask);
        for quarter in 1..40 {
            let now = at(quarter * SECOND / 4);
            plan.renew(now.plus(800 * MS), SECOND);
            assert!(matches!(plan.step(now), Step::Wait(_)), "{quarter}");
        }
        assert_eq!(next(&mut plan, 10 * SECOND), (10 * SECOND + 450 * MS, Step::Kill));
    }

    #[test]
    fn what_a_command_leaves_behind_is_asked_after_a_moment_and_killed_after_the_time_of_grace() {
        let mut plan = Plan::new(at(60 * SECOND), 60 * SECOND, Some(5 * SECOND));
        plan.clear_up(at(SECOND));
        assert_eq!(next(&mut plan, SECOND), (SECOND + LINGER, Step::Ask));
        plan.clear_up(at(3 * SECOND));
        assert_eq!(next(&mut plan, 3 * SECOND), (6 * SECOND + LINGER, Step::Kill));
        plan.kill();
        assert_eq!(plan.step(at(START)), Step::Kill);
    }

    #[test]
    fn a_lease_that_gets_shorter_ends_nobody() {
        let mut plan = Plan::new(at(30 * SECOND), 30 * SECOND, Some(10 * SECOND));
        plan.renew(at(800 * MS), SECOND);
        assert!(matches!(plan.step(at(START)), Step::Wait(_)));
    }
}
