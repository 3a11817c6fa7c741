//! Runs the traffic budget, and tells the components when an overload begins or ends.

use super::Node;

impl Node {
    /// Whether this node is overloaded: it has sent far more than usual while its links or its CPU
    /// were congested. It then postpones what can wait, and detects failures later.
    pub fn is_overloaded(&self) -> bool {
        self.cx.budget.is_overloaded()
    }

    /// Runs once per interval.
    pub(super) fn tick_budget(&mut self) {
        let (was_overloaded, members) = (self.is_overloaded(), &self.membership.members);
        self.cx.budget.tick(
            self.detection.idle_heartbeats(&self.cx),
            members.len() + members.unreachable().len(),
            self.detection.trouble(&self.cx, |key| self.membership.is_unreachable(key)),
        );
        if self.is_overloaded() {
            self.cx.counters.overloaded_us += self.cx.config.interval.as_micros() as u64;
            if !was_overloaded {
                self.mass_failure.on_overload(&mut self.cx, &self.membership);
            }
        }
        if self.is_overloaded() != was_overloaded {
            let (voting, mut env) = self.voting_and_surroundings();
            voting.assign_rates(&mut env);
        }
    }
}
