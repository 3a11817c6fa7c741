//! The actions of the model, and their effects.

use gossip::core::quorum::{Delta, Epoch, Moment};
use stateright::{Model, Property};

use super::actors::Leases;
use super::mutants::Mutant;
use super::state::{Parcel, State};

#[derive(Debug, Clone, PartialEq)]
pub enum Action {
    /// All clocks advance.
    Tick,
    /// This delta is decided, without a proposer.
    Decide(Delta),
    /// What this voter has proposed is decided.
    Grant(u8),
    /// This host learns the next view.
    Learn(u8),
    /// This host's write in progress becomes durable.
    Written(u8),
    /// It fails instead.
    WriteFails(u8),
    /// This voter restarts: from the last write that was completed, or (if `true`) from the one
    /// under way.
    Restart(u8, bool),
    /// A voter receives a heartbeat that a holder sent this many ticks ago.
    Hear(u8, u8, u32),
    /// A voucher arrives.
    Count(Parcel),
    /// A voter vouches for itself.
    HearSelf(u8),
    /// The first holder checks its lease.
    CheckLease,
    /// The first holder uses the resource with the token that it checked.
    UseCheckedToken,
    /// Another node is granted the lease, and uses the resource.
    GrantNext,
    /// The last holder exits.
    Exit,
    /// This voter receives the exit notice.
    Notice(u8),
}

impl Model for Leases {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![self.begin()]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        actions.push(Action::Tick);
        self.possible(state, actions);
        self.exit_actions(state, actions);
        for (host, it) in (0_u8..).zip(&state.hosts) {
            let writing = it.quorum.writing().is_some();
            if (!writing || it.quorum.storage_failed()) && it.epoch() < state.tip().view.epoch {
                actions.push(Action::Learn(host));
            }
            if writing {
                actions.push(Action::Written(host));
            }
            if writing && self.scope.failing_disks {
                actions.push(Action::WriteFails(host));
            }
            if !self.is_voter(host) {
                continue;
            }
            if it.quorum.register().0.is_some() && it.epoch() == state.tip().view.epoch {
                actions.push(Action::Grant(host));
            }
            if state.restarted < self.scope.restarts && !self.is_holder(host) {
                actions.push(Action::Restart(host, false));
                if writing {
                    actions.push(Action::Restart(host, true));
                }
            }
            if self.is_holder(host) {
                actions.push(Action::HearSelf(host));
            }
            for holder in (0..state.hosts.len() as u8).filter(|&h| h != host && self.is_holder(h)) {
                actions.extend((0..self.ages(holder)).map(|age| Action::Hear(host, holder, age)));
            }
        }
        actions.extend(state.parcels.iter().map(|&parcel| Action::Count(parcel)));
        if self.scope.resource {
            actions.extend([Action::CheckLease, Action::UseCheckedToken, Action::GrantNext]);
        }
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut state = last.clone();
        let s = &mut state;
        match action {
            Action::Tick => self.tick(s),
            Action::Decide(delta) => self.decide(s, &delta)?,
            Action::Grant(host) => {
                let delta = s.hosts[usize::from(host)].quorum.register().0.clone()?;
                self.decide(s, &delta)?;
            }
            Action::Learn(host) => self.learn(s, host)?,
            Action::Written(host) => self.written(s, host),
            Action::WriteFails(host) => self.fail_write(s, host),
            Action::Restart(host, newest) => self.restart(s, host, newest)?,
            Action::Hear(voter, holder, age) => self.hear(s, voter, holder, age)?,
            Action::Count(parcel) => self.count(s, parcel),
            Action::HearSelf(host) => {
                let it = &s.hosts[usize::from(host)];
                let (now, own) = (Moment::from(it.now), self.identity(host).storage);
                if self.scope.mutant == Some(Mutant::SelfUnrecorded) {
                    let view = it.quorum.view()?.clone();
                    self.act(s, host, |quorum| {
                        quorum.handle_voucher(own, Epoch::FIRST, view.lease_length, now);
                    });
                } else {
                    self.act(s, host, |quorum| quorum.vouch_for_self(now));
                }
            }
            Action::CheckLease => self.check_lease(s)?,
            Action::UseCheckedToken => self.use_checked_token(s)?,
            Action::GrantNext => self.grant_next(s)?,
            Action::Exit => s.exited = true,
            Action::Notice(voter) => self.notice(s, voter),
        }
        self.spread(s)?;
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        self.claims()
    }
}
