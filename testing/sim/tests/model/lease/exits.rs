//! The exit of the last holder, and the notice about it, which reaches each voter at any later
//! time, again, or never.

use gossip::wire::ExitNotice;

use super::actions::Action;
use super::actors::{Leases, SUSPICIOUS};
use super::mutants::Mutant;
use super::state::State;

impl Leases {
    /// The holder that may exit.
    fn last_holder(state: &State) -> u8 {
        state.hosts.len() as u8 - 1
    }

    /// Whether a host's process has ended, and with it all work under its leases.
    pub fn has_ended(&self, state: &State, host: u8) -> bool {
        state.exited && host == Self::last_holder(state) && self.scope.exit == Some(true)
    }

    pub fn exit_actions(&self, state: &State, actions: &mut Vec<Action>) {
        if self.scope.exit.is_some() && !state.exited {
            actions.push(Action::Exit);
        }
        if state.exited || self.scope.mutant == Some(Mutant::NoticeWhileRunning) {
            actions.extend((0..self.scope.disks.len() as u8).map(Action::Notice));
        }
    }

    pub fn notice(&self, state: &mut State, voter: u8) {
        let frees = self.scope.exit == Some(true)
            || self.scope.mutant == Some(Mutant::NoticeDespiteCommands);
        let last = Self::last_holder(state);
        let first = if self.scope.mutant == Some(Mutant::NoticeCoversName) {
            self.first_holder()
        } else {
            last
        };
        let now = state.hosts[usize::from(voter)].now;
        for host in first..=last {
            let notice = ExitNotice::new(self.identity(host).clone(), frees);
            self.act(state, voter, |quorum| quorum.handle_exit(now, &SUSPICIOUS, &notice));
        }
    }
}
