//! Which messages of voters and observers a node accepts, and which addresses it remembers.

use std::time::Duration;

use super::cluster::{Cluster, Datagram, Network};
use crate::config::Config;
use crate::core::consensus::quorum::{
    Delta, Envelope, InitialVoters, LeaseLength, Message, Subject, Subjects, View, Voters,
};
use crate::core::context::tests::{addr, identity, record};
use crate::core::node::Node;
use crate::core::types::identity::Incarnation;
use crate::core::types::opinion::Opinion;
use crate::core::types::time::Now;
use crate::wire::{Frame, Head, Minor, decode};

/// View 0 of a cluster with voters 1 to `count`.
fn founders(count: u8) -> View {
    let mut voters = Voters::default();
    for number in 1..=count {
        assert!(voters.insert(identity(number).storage, identity(number).id));
    }
    InitialVoters { voters, lease_length: LeaseLength::clamped(Duration::from_secs(1)) }.view()
}

/// Voter 1, which has stored this view.
fn voter(view: View) -> Node {
    node(1, view)
}

/// The node with this number, which has stored this view.
fn node(number: u8, view: View) -> Node {
    let setup = super::setup(Config::builder("voters"), identity(number), number, Some(view));
    Node::new(Now::from(Duration::ZERO), setup)
}

fn introduce(node: &mut Node, number: u8) {
    node.introduce(Now::from(Duration::ZERO), [record(number)]);
}

/// Otherwise the list would grow with every node that comes and goes.
#[test]
fn only_voters_are_remembered_after_their_removal() {
    let mut node = voter(founders(2));
    for number in 2..100 {
        introduce(&mut node, number);
        assert!(node.detection.peers().get(identity(number).id.key()).is_some());
        node.remove_ended(identity(number).id.key(), false);
    }
    let known = |number: u8| node.membership.voter_addrs.of(identity(number).storage);
    assert_eq!((1..100).filter_map(known).collect::<Vec<_>>(), [addr(2)]);
}

/// Loses all that the first node sends, and keeps the messages for the quorum.
#[derive(Default)]
struct Unheard(Vec<Message>);

impl Network for Unheard {
    fn carry(&mut self, sender: usize, datagram: Datagram) -> Option<Datagram> {
        if sender != 0 {
            return Some(datagram);
        }
        let config = Config::builder("voters").build().expect("valid");
        let frame = decode(&config, &datagram.bytes, &mut Vec::new()).expect("well formed");
        if let Head::Quorum(envelope) = frame.head {
            self.0.push(envelope.message);
        }
        None
    }
}

/// Voter 1 of three. Its view has node 5 suspended, and it knows the other voters and node 4.
struct Voter {
    cluster: Cluster<Unheard>,
    view: View,
}

impl Voter {
    const SUBJECT: u8 = 5;

    fn new() -> Self {
        let mut subjects = Subjects::default();
        assert!(subjects.insert(identity(Self::SUBJECT).id, Incarnation::FIRST));
        let view = founders(3).after(&Delta::Suspend(subjects)).expect("applicable");
        let mut node = voter(View::clone(&view));
        node.voting.stop_listening();
        (2..=4).for_each(|number| introduce(&mut node, number));
        Self { cluster: Cluster::new(Unheard::default(), [node]), view: View::clone(&view) }
    }

    /// Advances time. Returns the quorum messages that the voter sends meanwhile.
    fn wait(&mut self, length: Duration) -> Vec<Message> {
        self.cluster.run(length);
        std::mem::take(&mut self.cluster.network.0)
    }

    /// The voter's reply to voter 2's observer poll about a subject.
    fn poll_reply(&mut self, subject: Subject) -> Option<Opinion> {
        let message = Message::ObserverPoll { question: 4, subject };
        let envelope =
            Envelope { cluster_id: self.view.cluster_id, from: identity(2).storage, message };
        let head = Head::Quorum(Box::new(envelope));
        let frame = Frame {
            from: identity(2).instance_id(),
            to: self.cluster[0].cx.instance.tag(),
            reads: Minor::OURS,
            head,
        };
        self.cluster[0].on_frame(addr(2), &frame, &[], 0);
        self.wait(Duration::from_millis(20)).into_iter().find_map(|message| match message {
            Message::ObserverReply { question: 4, opinion, .. } => Some(opinion),
            _ => None,
        })
    }

    /// Starts the node with this number, and lets the voter hear it.
    fn hear(&mut self, number: u8) {
        let mut other = node(number, self.view.clone());
        introduce(&mut other, 1);
        self.cluster.add(addr(number), other);
        self.wait(Duration::from_millis(500));
        self.cluster.hosts.pop();
        assert!(self.cluster[0].counters().heartbeats > 0);
    }

    /// Delivers a message in the names of voters 2 and 3, sent by the nodes in `by`. Returns
    /// whether the voter then begins a ballot.
    fn begins(&mut self, message: &Message, by: [u8; 2]) -> bool {
        for (author, by) in [2, 3].into_iter().zip(by) {
            let envelope = Envelope {
                cluster_id: self.view.cluster_id,
                from: identity(author).storage,
                message: message.clone(),
            };
            let (from, to) = (identity(by).instance_id(), self.cluster[0].cx.instance.tag());
            let frame =
                Frame { from, to, reads: Minor::OURS, head: Head::Quorum(Box::new(envelope)) };
            self.cluster[0].on_frame(addr(by), &frame, &[], 0);
        }
        let said = self.wait(Duration::from_millis(20));
        said.iter().any(|message| matches!(message, Message::Register { .. }))
    }
}

/// E2: an observer does not report on an incarnation that it knows only from gossip, or suspect one
/// because an earlier one is silent. D8: it speaks against a verdict that would end one that it
/// hears.
#[test]
fn an_observer_never_suspects_an_incarnation_that_it_never_heard() {
    let mut observer = Voter::new();
    let instance = |incarnation| Subject { id: identity(4).id, incarnation };
    assert_eq!(
        observer.poll_reply(instance(Incarnation::FIRST)),
        None,
        "it knows of it, and no more"
    );
    observer.hear(4);
    assert_eq!(observer.poll_reply(instance(Incarnation::FIRST)), Some(Opinion::Trust));
    let later = instance(Incarnation::FIRST.next());
    assert_eq!(observer.poll_reply(later.clone()), Some(Opinion::Trust));
    let mut replies = (0..500).map(|_| observer.poll_reply(instance(Incarnation::FIRST)));
    assert_eq!(replies.find(|reply| *reply != Some(Opinion::Trust)), Some(Some(Opinion::Suspect)));
    assert_eq!(observer.poll_reply(later), None, "another machine, perhaps");
}

/// D1: two voters are a majority of three. Their messages count only if they send them themselves,
/// not if another node forwards them.
#[test]
fn an_answer_and_a_certificate_count_only_from_their_author() {
    let subject = Subject { id: identity(Voter::SUBJECT).id, incarnation: Incarnation::FIRST };
    for certificate in [false, true] {
        let mut voter = Voter::new();
        let asked =
            voter.wait(Duration::from_millis(200)).into_iter().find_map(|message| match message {
                Message::Query { question, subject: of } if of == subject => Some(question),
                _ => None,
            });
        let (question, subject) =
            (asked.expect("a suspended node has a suspicion round"), subject.clone());
        let message = match certificate {
            true => Message::Certificate { subject, since: voter.view.epoch },
            false => Message::Answer { question, subject, opinion: Opinion::Trust },
        };
        for by in [[4, 4], [3, 2], [2, 4], [2, 2]] {
            assert!(!voter.begins(&message, by), "{message:?} by {by:?}");
        }
        assert!(voter.begins(&message, [2, 3]), "{message:?}");
    }
}
