//! How the chain of views grows, how hosts learn of it, and how a host restarts.

use std::sync::Arc;

use gossip::core::quorum::{
    Delta, Durable, Message, Setting, Subject, Subjects, View, VoterConfig,
};
use gossip::member::StorageId;
use gossip::wire::{Bytes, pack};

use super::actions::Action;
use super::actors::{Leases, SUSPICIOUS};
use super::bounds::ANY;
use super::mutants::Mutant;
use super::names::{incarnation_of, length, name, voters};
use super::state::{Host, Link, State};

impl Leases {
    fn is_next(&self, tip: &View, delta: &Delta) -> bool {
        let kind = match delta {
            Delta::Suspend(_) => "suspend",
            Delta::Restore(_) => "restore",
            Delta::Evict(_) => "evict",
            Delta::EnterJoint(_) => "seal",
            Delta::AbortJoint => "unseal",
            Delta::LeaveJoint => "change",
            Delta::Acquire { .. } => "grant",
            _ => "other",
        };
        let order = self.scope.order;
        order.is_empty() || order.get(tip.epoch.get() as usize) == Some(&kind)
    }

    pub fn decide(&self, state: &mut State, delta: &Delta) -> Option<()> {
        let tip = &state.tip().view;
        if tip.epoch.get() >= self.scope.epochs {
            return None;
        }
        if !self.is_next(tip, delta) {
            return None;
        }
        let mut view = tip.after(delta).ok()?;
        if self.scope.mutant == Some(Mutant::Shrinks) && matches!(delta, Delta::Suspend(_)) {
            let mut shrunk = (*view).clone();
            shrunk.voter_config.voters.retain(|_, name| !view.suspended.contains(name));
            if shrunk.voter_config.voters.len() != view.voter_config.voters.len() {
                shrunk.voter_config.since = view.epoch;
                view = Arc::new(shrunk);
            }
        }
        let hash = View::hash(&view);
        state.chain.push(Link { view, hash, delta: Some(delta.clone()) });
        Some(())
    }

    /// Shows a host the next view: as a delta, or as a snapshot if a mutant has changed it.
    pub fn learn(&self, state: &mut State, host: u8) -> Option<()> {
        let next = state.hosts[usize::from(host)].epoch().next();
        let link = state.chain.get(next.get() as usize)?.clone();
        let (cluster_id, before) =
            (link.view.cluster_id, state.chain[next.get() as usize - 1].hash);
        let one = self.scope.mutant == Some(Mutant::JointCertifiedByOne) && self.is_holder(host);
        let whole = one || self.scope.mutant == Some(Mutant::Shrinks);
        let message = if whole {
            let mut view = (*link.view).clone();
            if one {
                view.voter_config = VoterConfig { next: None, ..view.voter_config };
            }
            let bytes = pack(&view);
            Message::Snapshot {
                epoch: next,
                hash: View::hash(&view),
                len: bytes.len() as u32,
                at: 0,
                part: Bytes::of(&bytes),
            }
        } else {
            Message::Decided { epoch: next, before, delta: link.delta? }
        };
        let was = state.hosts[usize::from(host)].quorum.view().cloned();
        if self.is_voter(host) && self.scope.mutant == Some(Mutant::VolatileView) {
            let longest = Some(length(self.scope.lease_length[0]));
            let initial_voters = Some(self.initial_voters.clone());
            let lost = Durable {
                initial_voters,
                view: was,
                lease_length_max: longest,
                ..Durable::default()
            };
            state.hosts[usize::from(host)].lost = Some(Arc::new(lost));
        }
        self.receive(state, host, cluster_id, StorageId::default(), message);
        self.wake(state, host);
        self.forget(state, host);
        Some(())
    }

    /// Applies the mutant `ForgetsAtView`.
    pub fn forget(&self, state: &mut State, host: u8) {
        let old = &state.hosts[usize::from(host)];
        let stored = old.quorum.writing().is_none();
        if self.scope.mutant == Some(Mutant::ForgetsAtView) && self.is_voter(host) && stored {
            let view = old.quorum.view().cloned();
            let found = Durable { view, ..Durable::default() };
            state.hosts[usize::from(host)] =
                Host::of(self.start(host, old.now, found), None, old.now);
            state.delivered.retain(|(receiver, _)| *receiver != host);
        }
    }

    /// Completes the write that this host has begun.
    pub fn written(&self, state: &mut State, host: u8) {
        let it = &mut state.hosts[usize::from(host)];
        let now = it.now;
        if self.scope.failing_disks {
            it.lost = it.quorum.writing().cloned().map(Arc::new);
        }
        self.act(state, host, |quorum| {
            quorum.handle_written(now, &SUSPICIOUS, true);
            if self.scope.mutant == Some(Mutant::RecoversEarly) && quorum.storage_failed() {
                quorum.poll_write();
                quorum.handle_written(now, &SUSPICIOUS, true);
            }
        });
        self.wake(state, host);
        self.forget(state, host);
    }

    pub fn fail_write(&self, state: &mut State, host: u8) {
        let it = &mut state.hosts[usize::from(host)];
        let now = it.now;
        it.lost.get_or_insert_with(|| Arc::new(it.quorum.stored().clone()));
        self.act(state, host, |quorum| {
            quorum.handle_written(now, &SUSPICIOUS, false);
            quorum.retry_write();
        });
        self.wake(state, host);
    }

    /// Runs a host's timers. Here they fire at once, after everything that gives the host work. The
    /// host opens and closes suspicion rounds according to its stored view; its other timers depend
    /// on the clock.
    fn wake(&self, state: &mut State, host: u8) {
        let now = state.hosts[usize::from(host)].now;
        self.act(state, host, |quorum| quorum.handle_timeout(now, &SUSPICIOUS));
    }

    pub fn restart(&self, state: &mut State, host: u8, newest: bool) -> Option<()> {
        let old = &state.hosts[usize::from(host)];
        let mut found = match &old.lost {
            _ if newest => old.quorum.writing()?.clone(),
            Some(lost) => (**lost).clone(),
            None => old.quorum.stored().clone(),
        };
        match self.scope.mutant {
            Some(Mutant::CertifiesAtOnce) => found.lease_length_max = None,
            Some(Mutant::ForgetsLongest) => {
                found.lease_length_max = found.view.as_ref().map(|view| view.lease_length);
            }
            Some(Mutant::RolledBack) => found.view = Some(Arc::new(self.initial_voters.view())),
            _ => {}
        }
        if self.scope.restarts < ANY {
            state.restarted += 1;
        }
        let (now, lost) = (old.now, old.lost.clone().filter(|_| !newest));
        state.delivered.retain(|(receiver, _)| *receiver != host);
        state.hosts[usize::from(host)] = Host::of(self.start(host, now, found), lost, now);
        self.wake(state, host);
        Some(())
    }

    /// The deltas that may be decided without a proposer.
    pub fn possible(&self, state: &State, actions: &mut Vec<Action>) {
        let scope = &self.scope;
        let tip = &state.tip().view;
        if tip.epoch.get() >= scope.epochs {
            return;
        }
        let mut deltas = Vec::new();
        for (n, i) in &scope.suspects {
            let mut subjects = Subjects::default();
            assert!(subjects.insert(name(n), incarnation_of(*i)));
            deltas.push(Delta::Suspend(subjects));
            if scope.restores {
                deltas
                    .push(Delta::Restore(Subject { id: name(n), incarnation: incarnation_of(*i) }));
            }
        }
        deltas.extend(scope.seals.iter().map(|seal| Delta::EnterJoint(voters(seal))));
        if scope.unseals {
            deltas.push(Delta::AbortJoint);
        }
        if scope.lease_length.len() > 1 {
            deltas.extend(
                scope
                    .lease_length
                    .iter()
                    .map(|&units| Delta::Set(Setting::LeaseLength(length(units)))),
            );
        }
        deltas.extend(self.requested_release(state));
        if scope.mutant == Some(Mutant::ChangeAtOnce) {
            deltas.push(Delta::LeaveJoint);
        }
        let good =
            deltas.into_iter().filter(|delta| self.is_next(tip, delta) && tip.after(delta).is_ok());
        actions.extend(good.map(Action::Decide));
    }
}
