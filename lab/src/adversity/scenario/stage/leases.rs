//! Makes nodes request and release the lease.

use super::{Stage, TURN_MAX_S};
use crate::adversity::fleet::State;
use crate::adversity::observe::What;

impl Stage {
    /// Begins the contest of three nodes for the lease, if this scenario has one.
    pub(crate) fn contest(&mut self) {
        if self.setting.contested {
            self.contest.begin(self.nodes());
        }
    }

    /// Makes a node ask for the lease, unless it already does. There is only one lease.
    pub(crate) fn want_lease(&mut self, node: usize) {
        let can =
            self.speaking.contains(&node) && self.fleet.in_state(State::Running).contains(&node);
        if can && !self.wanting.contains_key(&node) {
            self.wanting.insert(node, None);
            self.fleet.tell(node, "acquire lock");
        }
    }

    /// Makes a node release the lease that it holds.
    pub(crate) fn release_lease(&mut self, node: usize) {
        self.log.push(self.fleet.elapsed(), What::Releases { node, lease: "lock".into() });
        self.fleet.tell(node, "release lock");
    }

    /// Waits until this competing node is granted the lease, and lets it keep the lease from then
    /// on.
    pub(crate) fn let_keep_lease(&mut self, node: usize) {
        self.contest.let_keep(node);
        self.wait_until(TURN_MAX_S, |stage| stage.contest.is_kept());
    }

    /// Makes competing nodes ask for the lease again, and a holder release it if it has had it for
    /// long enough.
    pub(super) fn contend(&mut self) {
        for node in self.contest.by(self.fleet.elapsed()) {
            self.want_lease(node);
        }
        let running = self.fleet.in_state(State::Running);
        if let Some(holder) = self.contest.due(self.fleet.elapsed(), &running) {
            self.release_lease(holder);
        }
    }
}
