//! The hosts: what each of them is, how it starts, and how it acts.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use gossip::core::Minor;
use gossip::core::Now;
use gossip::core::quorum::{
    ClusterId, Durable, Envelope, InitialVoters, Message, Output, Quorum, Recipient, Settings,
    Start, View,
};
use gossip::member::StorageId;
use gossip::{Identity, Opinion};

use super::bounds::Scope;
use super::mutants::Mutant;
use super::names::{disk, incarnation_of, length, name, voters};
use super::state::{Host, Link, SentMessage, State};
use crate::stubs::{LastProposal, NOTHING, Sees};

/// Always suspects every node. Runs in which a voter does not certify are covered by those in which
/// its certificate is lost.
pub const SUSPICIOUS: Sees<'static> = Sees { opinion: Some(Opinion::Suspect), ..NOTHING };

#[derive(Debug)]
pub struct Leases {
    pub scope: Scope,
    pub identities: Vec<Identity>,
    pub initial_voters: InitialVoters,
}

impl Leases {
    pub fn of(scope: Scope) -> Self {
        let initial_voters = InitialVoters {
            voters: voters(&scope.voters),
            lease_length: length(scope.lease_length[0]),
        };
        let mut model = Self { scope, identities: Vec::new(), initial_voters };
        let hosts = model.scope.disks.len() + model.outsiders().count();
        model.identities = (0..hosts as u8).map(|host| model.introduce(host)).collect();
        model
    }

    fn settings(&self, holder: bool) -> Settings {
        let whole = holder && self.scope.mutant == Some(Mutant::WholeVoucher);
        Settings {
            initial_voters: Vec::new(),
            lease_length: length(self.scope.lease_length[0]),
            rho: if whole { 0.0 } else { self.scope.rho },
            margin: if whole { Duration::ZERO } else { Duration::from_micros(1) },
            interval: Duration::ZERO,
            ballot_timeout: Duration::ZERO,
            answer_max: Duration::ZERO,
            listen_for: Duration::ZERO,
            fetch_timeout: Duration::MAX,
            deaf_after: Duration::MAX,
        }
    }

    /// The holders that are processes of their own. They come after the hosts with disks.
    fn outsiders(&self) -> impl Iterator<Item = &(&'static str, u64)> {
        self.scope.holders.iter().filter(|(name, _)| self.own_disk(name).is_none())
    }

    fn own_disk(&self, name: &str) -> Option<u8> {
        self.scope.disks.iter().copied().find(|n| name == format!("v{n}"))
    }

    pub fn is_voter(&self, host: u8) -> bool {
        usize::from(host) < self.scope.disks.len()
    }

    pub fn is_holder(&self, host: u8) -> bool {
        !self.is_voter(host)
            || self
                .scope
                .holders
                .iter()
                .any(|(n, _)| self.own_disk(n) == Some(self.scope.disks[usize::from(host)]))
    }

    pub fn identity(&self, host: u8) -> &Identity {
        &self.identities[usize::from(host)]
    }

    fn introduce(&self, host: u8) -> Identity {
        let at = usize::from(host);
        let (id, storage, incarnation) = match self.scope.disks.get(at) {
            Some(&n) => (name(&format!("v{n}")), disk(n), 1),
            None => {
                let (n, incarnation) = self.outsiders().nth(at - self.scope.disks.len()).unwrap();
                (name(n), StorageId::default(), *incarnation)
            }
        };
        Identity {
            id,
            storage,
            incarnation: incarnation_of(incarnation),
            boot: Minor::announce([host; 11]),
        }
    }

    pub fn start(&self, host: u8, now: Now, found: Durable) -> Quorum<LastProposal> {
        let settings = self.settings(self.is_holder(host));
        let start = Start {
            identity: self.identity(host).clone(),
            settings,
            found,
            register: LastProposal::default(),
            rng_seed: 0,
        };
        Quorum::new(now, start)
    }

    pub fn rate(&self, host: u8) -> (u32, u32) {
        let (boot, raw) = self.scope.rates[usize::from(!self.is_voter(host))];
        match self.scope.mutant {
            Some(Mutant::HolderReadsRaw) if self.is_holder(host) => (raw, raw),
            Some(Mutant::VoterReadsBoot) if self.is_voter(host) => (boot, boot),
            _ => (boot, raw),
        }
    }

    /// The initial state.
    pub fn begin(&self) -> State {
        let view = Arc::new(self.initial_voters.view());
        let now = Now::from(Duration::from_hours(1));
        let disks = self.scope.disks.len();
        let hosts = (0..(disks + self.outsiders().count()) as u8).map(|host| {
            let member = self
                .scope
                .disks
                .get(usize::from(host))
                .is_some_and(|n| self.scope.voters.contains(n));
            // The voters have been running for a long time, so no voucher from before their start
            // is left.
            let found = Durable {
                initial_voters: member.then(|| self.initial_voters.clone()),
                view: Some(view.clone()),
                lease_length_max: Some(view.lease_length),
                ..Durable::default()
            };
            let past = Now::from(Duration::from_secs(1));
            let mut quorum = self.start(host, past, found);
            quorum.handle_timeout(now, &SUSPICIOUS);
            while quorum.poll_output().is_some() {}
            Host::of(quorum, None, now)
        });
        let chain = vec![Link { hash: View::hash(&view), view: view.clone(), delta: None }];
        let mut state = State {
            hosts: hosts.collect(),
            chain,
            parcels: BTreeSet::default(),
            sent: BTreeSet::default(),
            delivered: BTreeSet::default(),
            restarted: 0,
            resource: None,
            exited: false,
        };
        if self.scope.resource {
            assert!(self.grant(&mut state).is_some(), "nothing is in the way of the first grant");
        }
        state
    }

    /// Lets a host act, and collects its outputs.
    pub fn act(&self, state: &mut State, host: u8, act: impl FnOnce(&mut Quorum<LastProposal>)) {
        let at = usize::from(host);
        let epoch = state.hosts[at].epoch();
        let sent = &mut state.sent;
        let slow = self.scope.slow_disks && self.scope.mutant != Some(Mutant::VolatileView);
        let now = state.hosts[at].now;
        state.hosts[at] = state.hosts[at].with(|quorum| {
            if self.scope.mutant == Some(Mutant::ShortensAmnestyAtOnce) {
                gossip::core::mutant::Mutant::ShortensAmnestyAtOnce.during(|| act(quorum));
            } else {
                act(quorum);
            }
            while quorum.poll_write().is_some() {
                if slow {
                    break;
                }
                quorum.handle_written(now, &SUSPICIOUS, true);
            }
            while let Some(output) = quorum.poll_output() {
                match output {
                    // Whether the next voters are reachable affects when the change happens, not
                    // whether it is safe. Here all are.
                    Output::Send { to: Recipient::Voter(from), message: Message::Enlist } => {
                        let cluster_id = quorum.view().map_or(ClusterId(0), |view| view.cluster_id);
                        let message = Message::Enlisted { name: name("next") };
                        let envelope = Envelope { cluster_id, from, message };
                        quorum.handle_message(now, &SUSPICIOUS, Recipient::Voter(from), &envelope);
                    }
                    Output::Send { message: Message::Certificate { subject, since }, .. } => {
                        sent.insert(SentMessage::Certificate(host, subject, since));
                    }
                    Output::Send {
                        message: Message::JointProgress { epoch, certified }, ..
                    } => {
                        sent.insert(SentMessage::Sealed(host, epoch, certified));
                    }
                    _ => {}
                }
            }
        });
        if state.hosts[at].epoch() != epoch {
            state.delivered.retain(|(receiver, _)| *receiver != host);
        }
    }

    pub fn receive(
        &self,
        state: &mut State,
        host: u8,
        cluster_id: ClusterId,
        from: StorageId,
        message: Message,
    ) {
        let now = state.hosts[usize::from(host)].now;
        let envelope = Envelope { cluster_id, from, message };
        self.act(state, host, |quorum| {
            quorum.handle_message(now, &SUSPICIOUS, Recipient::Voter(from), &envelope);
        });
    }
}
