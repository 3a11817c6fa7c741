//! The node under test with its clock and its disk, and the chain of views that it learns.

use std::time::Duration;

use gossip::core::Minor;
use gossip::core::Now;
use gossip::core::quorum::{
    Delta, Durable, Envelope, LeaseLength, Message, Output, Quorum, Recipient, Settings, Start,
    View,
};
use gossip::core::register::Paxos;
use gossip::lease::Epoch;
use gossip::voters::QuorumStatus;
use gossip::wire::{Ballot, RegisterMessage};
use gossip::{Event, Identity, Opinion};

use crate::quorum_rules::names::{MS, disk, first_view, id, incarnation_of, lease, subjects};
use crate::quorum_rules::observations::Sees;

pub fn settings() -> Settings {
    Settings {
        initial_voters: Vec::new(),
        lease_length: LeaseLength::clamped(1000 * MS),
        rho: 1e-3,
        margin: 10 * MS,
        interval: 100 * MS,
        ballot_timeout: 200 * MS,
        answer_max: 800 * MS,
        listen_for: Duration::ZERO,
        fetch_timeout: 2000 * MS,
        deaf_after: 2000 * MS,
    }
}

pub struct Bench {
    pub quorum: Quorum,
    pub now: Duration,
    pub sees: Sees,
    pub chain: View,
}

impl Bench {
    pub fn new(name: &str, number: u8, incarnation: u64) -> Self {
        let identity = Identity {
            id: id(name),
            storage: disk(number),
            incarnation: incarnation_of(incarnation),
            boot: Minor::announce([9; 11]),
        };
        let now = 1000 * MS;
        let chain = first_view();
        let found = Durable {
            view: Some(chain.clone().into()),
            lease_length_max: Some(chain.lease_length),
            ..Durable::default()
        };
        Self { quorum: start(now, identity, found), now, sees: Sees::default(), chain }
    }

    /// Starts the node again, with this view on its disk.
    pub fn begin_with(&mut self, identity: Identity, view: View) {
        let (view_kept, longest) = (Some(view.clone().into()), Some(view.lease_length));
        let found = Durable { view: view_kept, lease_length_max: longest, ..Durable::default() };
        self.quorum = start(self.now, identity, found);
        self.chain = view;
    }

    /// Starts the second incarnation of a node, which has `found` this on its disk.
    pub fn restart(&mut self, name: &str, storage: u8, found: Durable) {
        let (incarnation, boot) = (incarnation_of(2), Minor::announce([8; 11]));
        let identity = Identity { id: id(name), storage: disk(storage), incarnation, boot };
        self.quorum = start(self.now, identity, found);
    }

    pub fn hear(&mut self, from: u8, message: Message) {
        let envelope = Envelope { cluster_id: self.chain.cluster_id, from: disk(from), message };
        let sender = Recipient::Voter(disk(from));
        self.quorum.handle_message(Now::from(self.now), &self.sees, sender, &envelope);
    }

    /// The first voter sends a register message about the newest view.
    pub fn hear_register(&mut self, message: RegisterMessage) {
        let (base, hash) = (self.chain.epoch, self.chain.hash());
        self.hear(1, Message::Register { base, hash, message });
    }

    /// The node learns the next decision. Its disk has not answered yet.
    pub fn learn(&mut self, delta: Delta) {
        let (epoch, before) = (self.chain.epoch.next(), self.chain.hash());
        self.chain = View::clone(&self.chain.after(&delta).expect("applicable"));
        self.hear(1, Message::Decided { epoch, before, delta });
    }

    pub fn write(&mut self, good: bool) {
        while self.quorum.poll_write().is_some() {
            self.quorum.handle_written(Now::from(self.now), &self.sees, good);
        }
    }

    pub fn wait(&mut self, length: Duration) {
        self.now += length;
        self.quorum.handle_timeout(Now::from(self.now), &self.sees);
    }

    /// Waits in small steps, so that timers fire when they are due.
    pub fn pass(&mut self, length: Duration) {
        let until = self.now + length;
        while self.now < until {
            self.wait(Duration::from_millis(10).min(until - self.now));
        }
    }

    pub fn outputs(&mut self) -> Vec<Output> {
        std::iter::from_fn(|| self.quorum.poll_output()).collect()
    }

    pub fn events(&mut self) -> Vec<Event> {
        let event = |output| if let Output::Event(event) = output { Some(event) } else { None };
        self.outputs().into_iter().filter_map(event).collect()
    }

    /// A driver calls a state machine until nothing is due, so something that stays due is an
    /// endless loop.
    pub fn assert_at_rest(&self) {
        let due = self.quorum.poll_timeout();
        assert!(
            due.is_none_or(|due| due > self.now),
            "due at {due:?}, and it is {:?} already",
            self.now
        );
    }

    /// The messages that the node sends.
    pub fn said(&mut self) -> Vec<Message> {
        let message =
            |output| if let Output::Send { message, .. } = output { Some(message) } else { None };
        self.outputs().into_iter().filter_map(message).collect()
    }

    /// All voters vouch for a heartbeat that the node sent just now.
    pub fn hear_vouchers(&mut self) {
        let (since, length) = (self.chain.voter_config.since, self.chain.lease_length);
        for number in 1..=3 {
            self.quorum.handle_voucher(disk(number), since, length, Now::from(self.now).into());
        }
    }

    /// The same, and the node must be in quorum then.
    pub fn vouched(&mut self) {
        self.hear_vouchers();
        assert_eq!(self.quorum.quorum_status(), QuorumStatus::InQuorum);
    }

    pub fn owner(&self) -> Identity {
        Identity {
            id: id("x"),
            storage: disk(8),
            incarnation: incarnation_of(1),
            boot: Minor::announce([9; 11]),
        }
    }

    pub fn grant(&mut self, request: u64) {
        let owner = self.owner();
        self.learn(Delta::Acquire { lease: lease(), owner, request });
        self.write(true);
    }

    /// Every voter that this one (the first) has polled replies with `opinion`: both others, and
    /// the voter itself. Returns the number of replies.
    pub fn answer_all(&mut self, opinion: Opinion) -> usize {
        let outputs = self.outputs();
        let mut answered = 0;
        for output in outputs {
            if let Output::Send {
                to: Recipient::Voter(to),
                message: Message::Query { question, subject },
            } = output
            {
                self.hear(to.0[0], Message::Answer { question, subject, opinion });
                answered += 1;
            }
        }
        answered
    }

    /// Takes the ballots of this voter, which has the disk `own`, through phase 1 with the third
    /// voter's help. Returns what it then proposes.
    pub fn proposal(&mut self, own: u8) -> Option<Delta> {
        self.proposal_after(own, None)
    }

    /// The same, if the third voter has already accepted this value.
    pub fn proposal_after(&mut self, own: u8, accepted: Option<&(Ballot, Delta)>) -> Option<Delta> {
        self.write(true);
        let mut proposal = None;
        while let Some(output) = self.quorum.poll_output() {
            let Output::Send { to: Recipient::Voter(to), message } = output else { continue };
            let Message::Register { base, hash, message } = message else { continue };
            match message {
                RegisterMessage::Accept { delta, .. } => proposal = Some(delta),
                message if to == disk(own) => {
                    self.hear(own, Message::Register { base, hash, message });
                    self.write(true);
                }
                RegisterMessage::Prepare { ballot } if to == disk(3) => {
                    let message = RegisterMessage::Promise { ballot, accepted: accepted.cloned() };
                    self.hear(3, Message::Register { base, hash, message });
                }
                _ => {}
            }
        }
        proposal
    }
}

/// Checks the helpers: a view is in force once it is stored.
#[test]
fn the_bench_follows_a_chain() {
    let mut voter = Bench::new("b", 2, 1);
    voter.learn(Delta::Suspend(subjects("x", 1)));
    assert_eq!(voter.quorum.view().map(|view| view.epoch), Some(Epoch::FIRST));
    voter.write(true);
    assert_eq!(voter.quorum.view().map(|view| view.epoch), Some(Epoch::FIRST.next()));
}

fn start(now: Duration, identity: Identity, found: Durable) -> Quorum {
    let register = Paxos::new(200 * MS);
    Quorum::new(
        Now::from(now),
        Start { identity, settings: settings(), found, register, rng_seed: 1 },
    )
}
