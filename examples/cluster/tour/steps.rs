//! Helpers for the chapters: waiting, checking, and formatting the nodes' reports.

use std::time::{Duration, Instant};

use anyhow::Context as _;
use examples::stage::say;
use gossip::Incarnation;
use gossip::lease::Epoch;
use gossip::report::{Opinion, QuorumStatus, Report, Verdict};

use super::{LIMIT, Tour};
use crate::model::{Fact, What};
use crate::nodes::{LEASE, Nodes};
use crate::storage::Series;

impl Tour<'_> {
    pub(super) fn chapter(&mut self, title: &str) {
        say(&format!("\n{:6.1} s  {title}", self.model.elapsed().as_secs_f64()));
        self.chapter = self.model.facts.len();
    }

    pub(super) fn facts(&self) -> &[Fact] {
        &self.model.facts[self.chapter..]
    }

    pub(super) fn others(&self, but: usize) -> impl Iterator<Item = usize> {
        (0..self.nodes.len()).filter(move |&i| i != but)
    }

    pub(super) fn all_trust(&self) -> bool {
        pairs(self.nodes.len()).all(|(a, b)| self.model.holds(a, b, Opinion::Trust))
    }

    pub(super) fn all_others_suspect(&self, victim: usize) -> bool {
        self.others(victim).all(|by| self.suspects(by, victim))
    }

    /// Whether `by` suspects `node`, or has learnt of its death before it came to suspect it.
    pub(super) fn suspects(&self, by: usize, node: usize) -> bool {
        self.model.holds(by, node, Opinion::Suspect) || self.is_dead(by, node)
    }

    /// Whether `by`'s newest view lists the current incarnation of `node` as dead.
    pub(super) fn is_dead(&self, by: usize, node: usize) -> bool {
        self.model.dead_since(by, node).is_some()
    }

    pub(super) fn stands(&self, index: usize, standing: QuorumStatus) -> bool {
        self.model.quorum[index].standing == Some(standing)
    }

    pub(super) fn token(&self, index: usize) -> Option<Epoch> {
        self.model.token(index, LEASE)
    }

    /// The newest view that a node has stored, in words.
    pub(super) fn view(&self, index: usize) -> String {
        self.model.quorum[index]
            .epoch()
            .map_or("no view".to_owned(), |epoch| format!("view {epoch}"))
    }

    /// In which views these nodes were declared dead, according to `by`.
    pub(super) fn deaths(&self, by: usize, nodes: impl Iterator<Item = usize>) -> String {
        let death = |node: usize| {
            let incarnation = number(self.model.incarnations[node]);
            let epoch = self.model.dead_since(by, node).unwrap_or_default();
            format!("{}, incarnation {incarnation}, dead in view {epoch}", Nodes::name(node))
        };
        nodes.map(death).collect::<Vec<_>>().join("; ")
    }

    /// The quorum status and the newest view of each of these nodes, as text.
    pub(super) fn standings(&self, nodes: impl Iterator<Item = usize>) -> String {
        let stands = |index: usize| {
            format!(
                "{} {} at {}",
                Nodes::name(index),
                self.model.quorum[index].stands(),
                self.view(index)
            )
        };
        nodes.map(stands).collect::<Vec<_>>().join(", ")
    }

    pub(super) fn has_said(&self, by: usize, what: impl Fn(&Report) -> bool) -> bool {
        let said = |fact: &Fact| matches!(&fact.what, What::Reported(report) if what(report));
        self.facts().iter().any(|fact| fact.by == by && said(fact))
    }

    /// The node that holds the lease, if the storage has accepted a write with its token.
    fn writer(&self) -> Option<usize> {
        let accepted = self.model.storage.latest(true)?.token;
        (0..self.nodes.len())
            .find(|index| self.token(*index).is_some_and(|it| it.get() == accepted))
    }

    fn accepted_writes(&self) -> String {
        self.model.storage.latest(true).map(Series::in_words).unwrap_or_default()
    }

    /// Waits until the holder of the lease has written, and returns it.
    pub(super) fn writing_holder(&mut self) -> anyhow::Result<usize> {
        self.until_with(
            "one node holds the lease",
            |tour| tour.writer().is_some(),
            Self::accepted_writes,
        )?;
        let holder = self.writer().context("no node holds the lease")?;
        let waiting = Vec::from_iter(self.others(holder).map(Nodes::name)).join(", ");
        let are_waiting = self.others(holder).all(|index| self.token(index).is_none());
        self.checks.check(&format!("the others wait for it: {waiting}"), are_waiting);
        Ok(holder)
    }

    /// Waits until a node writes with a token that is higher than the `former` one.
    pub(super) fn next_holder(&mut self, former: Option<Epoch>) -> anyhow::Result<()> {
        self.until_with(
            &format!("another node gets the lease, and its token is above {}", words(former)),
            |tour| tour.writer().is_some_and(|writer| tour.token(writer) > former),
            Self::accepted_writes,
        )
    }

    pub(super) fn all_in_quorum(&mut self, what: &str) -> anyhow::Result<()> {
        let all: Vec<usize> = (0..self.nodes.len()).collect();
        self.until_with(
            what,
            |tour| {
                tour.model.agree(&all)
                    && all.iter().all(|&index| tour.stands(index, QuorumStatus::InQuorum))
            },
            |tour| tour.view(0),
        )
    }

    pub(super) fn dead_everywhere(&mut self, victim: usize) -> anyhow::Result<()> {
        let name = Nodes::name(victim);
        let by = (victim + 1) % self.nodes.len();
        self.until_with(
            &format!("all other nodes know the voters' decision that {name} is dead"),
            |tour| tour.others(victim).all(|by| tour.is_dead(by, victim)),
            |tour| tour.deaths(by, std::iter::once(victim)),
        )?;
        self.same_order(&self.others(victim).collect::<Vec<_>>());
        Ok(())
    }

    pub(super) fn alive_everywhere(&mut self, node: usize) -> anyhow::Result<()> {
        self.until(&format!("all nodes consider {} alive", Nodes::name(node)), |tour| {
            (0..tour.nodes.len()).all(|by| tour.model.verdict(by, node) == Some(Verdict::Alive))
        })
    }

    /// Checks that all these nodes have learnt of the same decisions in the same order during this
    /// chapter.
    pub(super) fn same_order(&mut self, nodes: &[usize]) {
        let is_decided = |fact: &Fact| {
            matches!(fact.what, What::Reported(Report::Verdict { epoch: Some(_), .. }))
        };
        let decided = |by: usize| -> Vec<&str> {
            let of = self.facts().iter().filter(|fact| fact.by == by && is_decided(fact));
            of.map(|fact| fact.text.as_str()).collect()
        };
        let said: Vec<_> = nodes.iter().map(|&by| decided(by)).collect();
        // Some nodes may be ahead of others.
        let longest = said.iter().max_by_key(|said| said.len()).cloned().unwrap_or_default();
        let same = said.iter().all(|said| !said.is_empty() && longest.starts_with(said));
        self.checks.check("all of them learnt of the same decisions, in the same order", same);
    }

    pub(super) fn cut_where(&mut self, across: impl Fn(usize, usize) -> bool, cut: bool) {
        for (a, b) in pairs(self.nodes.len()).filter(|&(a, b)| a < b && across(a, b)) {
            self.nodes.cut(a, b, cut);
        }
    }

    /// Waits until the condition holds, and reports it as a check.
    pub(super) fn until(&mut self, what: &str, is: impl Fn(&Self) -> bool) -> anyhow::Result<()> {
        self.until_with(what, is, |_| String::new())
    }

    /// Like `until`, and prints the figures that `numbers` returns.
    pub(super) fn until_with(
        &mut self,
        what: &str,
        is: impl Fn(&Self) -> bool,
        numbers: impl Fn(&Self) -> String,
    ) -> anyhow::Result<()> {
        let begun = Instant::now();
        while !is(self) {
            let Some(heard) = self.nodes.hear(begun + LIMIT)? else {
                self.checks.check(&format!("{what} (not within {LIMIT:?})"), false);
                self.explain();
                return Ok(());
            };
            self.model.hear(heard);
        }
        let (numbers, seconds) = (numbers(self), begun.elapsed().as_secs_f64());
        let colon = if numbers.is_empty() { "" } else { ": " };
        self.checks.check(&format!("{what}{colon}{numbers} ({seconds:.2} s)"), true);
        Ok(())
    }

    /// Processes the nodes' reports for this long.
    pub(super) fn wait(&mut self, length: Duration) -> anyhow::Result<()> {
        let end = Instant::now() + length;
        while let Some(heard) = self.nodes.hear(end)? {
            self.model.hear(heard);
        }
        Ok(())
    }

    /// Checks that every suspicion of this chapter was expected.
    pub(super) fn no_other_node_is_suspected(
        &mut self,
        what: &str,
        expected: impl Fn(usize, usize) -> bool,
    ) {
        let surprises: Vec<String> = self
            .facts()
            .iter()
            .filter(|f| is_suspicion(f) && f.node.is_some_and(|target| !expected(f.by, target)))
            .map(|f| format!("{:.1} s: {} {}", f.at.as_secs_f64(), Nodes::name(f.by), f.text))
            .collect();
        self.checks.check(what, surprises.is_empty());
        for surprise in surprises {
            say(&format!("      {surprise}"));
        }
    }

    /// Prints the latest events of this chapter after a failed check.
    pub(super) fn explain(&self) {
        for fact in self.facts().iter().rev().take(40).rev() {
            say(&format!(
                "      {:.1} s: {} {}",
                fact.at.as_secs_f64(),
                Nodes::name(fact.by),
                fact.text
            ));
        }
    }
}

pub(super) fn is_suspicion(fact: &Fact) -> bool {
    matches!(fact.what, What::Reported(Report::Suspected { .. }))
}

pub(super) fn words(token: Option<Epoch>) -> String {
    token.map_or("no token".to_owned(), |token| format!("token {token}"))
}

/// Formats an incarnation. Every node reports one when it starts.
pub(super) fn number(incarnation: Option<Incarnation>) -> String {
    incarnation.map_or("none".to_owned(), gossip_page::short_incarnation)
}

/// All ordered pairs of different nodes.
pub(super) fn pairs(count: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..count).flat_map(move |a| (0..count).filter(move |&b| b != a).map(move |b| (a, b)))
}
