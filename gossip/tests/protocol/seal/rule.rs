//! Nodes can decrypt each other's datagrams while their key lists change, in any order.

use std::collections::VecDeque;

use crate::rng::Rng;
use gossip::crypto::{Entry, Sealer};
use gossip::wire::{Head, Reject};

use super::{KEYS, PLAIN, config, identity, keys, plain, sealed};

const NODES: usize = 5;
const SEEDS: u64 = 50;

/// The datagrams of one message: several copies, if the receiver was not known.
type Sent = (usize, Vec<Vec<u8>>);

/// Nodes that each send a message to every other in each step. Messages are delayed, but not
/// reordered on a link.
struct Net {
    step: usize,
    nodes: Vec<Option<Sealer>>,
    incarnations: Vec<u64>,
    delays: Vec<Vec<usize>>,
    links: Vec<Vec<VecDeque<Sent>>>,
    /// Messages of which no copy could be decrypted.
    lost: Vec<(usize, usize, usize, Reject)>,
}

impl Net {
    fn new(rng: &mut Rng, lines: &[&str]) -> Self {
        let row = |of: &mut dyn FnMut() -> usize| (0..NODES).map(|_| of()).collect::<Vec<_>>();
        let mut net = Self {
            step: 0,
            nodes: vec![None; NODES],
            incarnations: vec![0; NODES],
            delays: (0..NODES).map(|_| row(&mut || rng.index(4))).collect(),
            links: vec![vec![VecDeque::new(); NODES]; NODES],
            lost: Vec::new(),
        };
        (0..NODES).for_each(|node| net.start(node, lines));
        net
    }

    fn start(&mut self, node: usize, lines: &[&str]) {
        self.incarnations[node] += 1;
        self.nodes[node] = Some(Sealer::new(&config(), keys(lines), &self.identity(node)));
    }

    fn identity(&self, node: usize) -> gossip::Identity {
        identity(node as u8, self.incarnations[node])
    }

    fn list(&mut self, node: usize, lines: &[&str]) {
        self.nodes[node].iter_mut().for_each(|sealer| sealer.set_keys(keys(lines)));
    }

    fn run(&mut self, steps: usize) {
        for _ in 0..steps {
            self.step += 1;
            for from in 0..NODES {
                for to in (0..NODES).filter(|&to| to != from) {
                    self.arrive(from, to);
                    let said = plain(
                        self.identity(from).instance_id(),
                        self.identity(to).instance_id().tag(),
                        &Head::Who,
                    );
                    if let Some(sealer) = &mut self.nodes[from] {
                        let due = self.step + self.delays[from][to];
                        self.links[from][to].push_back((due, sealed(sealer, &said)));
                    }
                }
                self.nodes[from].iter_mut().for_each(Sealer::answered);
            }
        }
    }

    fn arrive(&mut self, from: usize, to: usize) {
        while let Some((_, copies)) =
            self.links[from][to].pop_front_if(|(due, _)| *due <= self.step)
        {
            let Some(sealer) = &mut self.nodes[to] else { continue };
            let outcomes: Vec<_> =
                copies.into_iter().map(|mut copy| sealer.open(&mut copy)).collect();
            if let Some(Err(reason)) = outcomes.iter().find(|_| outcomes.iter().all(Result::is_err))
            {
                self.lost.push((self.step, from, to, *reason));
            }
        }
    }

    /// The entries that the other nodes use towards this node.
    fn heard(&self, node: usize) -> Vec<Entry> {
        let sealer = self.nodes[node].as_ref().expect("it runs");
        let present =
            |instance| (0..NODES).any(|other| self.identity(other).instance_id() == instance);
        sealer.heard().filter(|&(instance, _)| present(instance)).map(|(_, entry)| entry).collect()
    }

    /// Whether all nodes use the newest entry of this list towards all others.
    fn speaks(&self, lines: &[&str]) -> bool {
        let newest = keys(lines).entries().next().expect("an entry");
        (0..NODES).all(|node| self.heard(node) == [newest; NODES - 1])
    }
}

fn shuffled(rng: &mut Rng) -> Vec<usize> {
    let mut order: Vec<_> = (0..NODES).collect();
    (1..NODES).for_each(|at| order.swap(at, rng.index(at + 1)));
    order
}

/// All files get the new entry on top, in random order and at random times; then the old one is
/// removed from each file as soon as its node reports that no peer uses it.
fn replace(net: &mut Net, rng: &mut Rng, old: &str, new: &str) {
    for node in shuffled(rng) {
        net.list(node, &[new, old]);
        net.run(rng.index(6));
    }
    net.run(20);
    assert!(net.speaks(&[new]), "all have both");
    for node in shuffled(rng) {
        let entry = keys(&[old]).entries().next().expect("an entry");
        assert!(!net.heard(node).contains(&entry));
        net.list(node, &[new]);
        net.run(rng.index(6));
    }
    net.run(20);
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn nothing_is_lost_while_keys_are_replaced_or_plain_text_ends() {
    for seed in 0..SEEDS {
        let mut rng = Rng::new(seed);
        let mut net = Net::new(&mut rng, &[PLAIN]);
        net.run(10);
        let entries = [PLAIN, KEYS[0], KEYS[1], KEYS[2], PLAIN];
        for pair in entries.windows(2) {
            replace(&mut net, &mut rng, pair[0], pair[1]);
            assert!(net.speaks(&pair[1..]), "seed {seed}: {pair:?}");
        }
        assert_eq!(net.lost, [], "seed {seed}");
    }
}

/// A node that was down restarts with the old or the new list, and can communicate at once.
#[test]
fn a_node_that_was_away_meanwhile_is_understood() {
    for seed in 0..SEEDS {
        let mut rng = Rng::new(seed);
        let mut net = Net::new(&mut rng, &KEYS[..1]);
        net.run(10);
        net.nodes[0] = None;
        let both = [KEYS[1], KEYS[0]];
        for node in shuffled(&mut rng) {
            net.list(node, &both);
            net.run(rng.index(6));
        }
        net.run(10);
        net.lost.clear();
        net.start(0, if rng.chance(0.5) { &both } else { &KEYS[..1] });
        net.run(10);
        net.list(0, &both);
        net.run(10);
        assert!(net.speaks(&both), "seed {seed}");
        assert_eq!(net.lost, [], "seed {seed}");
    }
}

/// A new key can be withdrawn. Only the datagrams in flight at that moment are lost.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_key_can_be_taken_back() {
    for seed in 0..SEEDS {
        let mut rng = Rng::new(seed);
        let mut net = Net::new(&mut rng, &KEYS[..1]);
        for node in shuffled(&mut rng).into_iter().take(3) {
            net.list(node, &[KEYS[1], KEYS[0]]);
            net.run(rng.index(6));
        }
        for node in shuffled(&mut rng) {
            net.list(node, &KEYS[..1]);
            net.run(8);
            net.lost.clear();
        }
        net.run(10);
        assert!(net.speaks(&KEYS[..1]), "seed {seed}");
        assert_eq!(net.lost, [], "seed {seed}");
    }
}
