//! The voters: how they start, get requests, and crash.

use std::time::Duration;

use gossip::core::Minor;
use gossip::core::quorum::{
    Durable, Envelope, InitialVoters, LeaseLength, Message, Quorum, Recipient, RequestKind,
    Settings, Start, Voters,
};
use gossip::core::register::{Acceptor, Paxos};
use gossip::member::StorageId;
use gossip::wire::Tag;
use gossip::{Identity, Incarnation};

use super::bounds::Scope;
use super::mutants::Mutant;
use super::names::{NO_SUSPICIONS, NOW, VOTERS, addr, name, owner};
use super::state::{Host, State};

#[derive(Debug)]
pub struct Epochs(pub Scope);

impl Epochs {
    pub fn initial_voters() -> InitialVoters {
        let mut voters = Voters::default();
        for n in 0..VOTERS {
            assert!(voters.insert(StorageId([n + 1; 16]), name(&format!("v{n}"))));
        }
        InitialVoters { voters, lease_length: LeaseLength::clamped(LeaseLength::MIN) }
    }

    pub fn start(host: u8, storage: u8, incarnation: u64, found: Durable) -> Quorum<Paxos> {
        let settings = Settings {
            initial_voters: Vec::new(),
            lease_length: LeaseLength::clamped(LeaseLength::MIN),
            rho: 0.0,
            margin: Duration::ZERO,
            interval: Duration::ZERO,
            // Requests must never be forgotten. The engine has a timeout of its own.
            ballot_timeout: NOW,
            answer_max: Duration::ZERO,
            listen_for: Duration::ZERO,
            fetch_timeout: Duration::MAX,
            deaf_after: Duration::MAX,
        };
        let identity = Identity {
            id: name(&format!("v{host}")),
            storage: StorageId([storage; 16]),
            incarnation: Incarnation::new(incarnation).unwrap(),
            boot: Minor::announce([incarnation as u8; 11]),
        };
        let register = Paxos::new(Duration::ZERO);
        Quorum::new(NOW.into(), Start { identity, settings, found, register, rng_seed: 0 })
    }

    /// Asks a voter for a lease, as an owner does. If there is only one epoch, all owners ask for
    /// the same lease, and one gets it.
    pub fn ask(&self, state: &mut State, host: u8, who: &str) {
        let id = name(who);
        let kind =
            RequestKind::Acquire { lease: name(if self.0.epochs == 1 { "lease" } else { who }) };
        let cluster_id = Self::initial_voters().id();
        let message = Message::Request { owner: owner(id), number: 1, kind };
        let envelope = Envelope { cluster_id, from: StorageId::default(), message };
        self.act(state, host, |quorum| {
            quorum.handle_message(
                NOW.into(),
                &NO_SUSPICIONS,
                Recipient::Sender(addr(90), Tag::default()),
                &envelope,
            );
        });
    }

    pub fn crash(&self, state: &mut State, host: u8, newest: bool) -> Option<()> {
        let at = usize::from(host);
        let old = &state.hosts[at];
        let mut found = match &old.disk {
            Some((has, given)) => (**if newest { given } else { has }).clone(),
            None if newest => old.quorum.writing()?.clone(),
            None => old.quorum.stored().clone(),
        };
        match self.0.mutant {
            Some(Mutant::ForgetsPromise) => found.acceptor.promised = None,
            Some(Mutant::Amnesiac) => found.acceptor = Acceptor::default(),
            _ => {}
        }
        let same = self.0.mutant == Some(Mutant::SameIncarnation);
        let (storage, incarnation) = (old.storage, old.incarnation + u64::from(!same));
        if same {
            found.acceptor = Acceptor { promised: None, ..found.acceptor };
        }
        state.hosts[at] =
            Host::of(Self::start(host, storage, incarnation, found), incarnation, storage);
        state.crashes += 1;
        // The owner that asked before asks again. For `SameIncarnation` another owner asks, so that
        // the reused ballot gets another value.
        if self.0.asked.contains(&host) {
            let lease = if same { "Z".to_owned() } else { format!("L{host}") };
            self.ask(state, host, &lease);
        }
        Some(())
    }
}
