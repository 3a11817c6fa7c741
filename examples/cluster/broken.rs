//! The link and clock faults that the user has injected. A restarted process has lost them, so they
//! are applied to it again.

use std::collections::BTreeSet;

use crate::nodes::Nodes;

/// The active faults.
#[derive(Debug, Default)]
pub(crate) struct Broken {
    /// The links that are cut, as pairs with the lower index first.
    links: BTreeSet<(usize, usize)>,
    /// The share of sent datagrams that every node drops.
    pub(crate) loss: f64,
    /// The longest random delay of a datagram that any node receives, in milliseconds.
    pub(crate) jitter_ms: u32,
    /// The nodes that neither send nor receive anything.
    silent: BTreeSet<usize>,
    /// The nodes whose clocks are a second ahead.
    clocks: BTreeSet<usize>,
}

impl Broken {
    pub(crate) fn is_cut(&self, a: usize, b: usize) -> bool {
        self.links.contains(&(a.min(b), a.max(b)))
    }

    /// All links that are cut.
    pub(crate) fn links(&self) -> impl Iterator<Item = (usize, usize)> {
        self.links.iter().copied()
    }

    pub(crate) fn has_wrong_clock(&self, index: usize) -> bool {
        self.clocks.contains(&index)
    }

    pub(crate) fn is_silent(&self, index: usize) -> bool {
        self.silent.contains(&index)
    }

    /// Cuts the link between two nodes, or restores it.
    pub(crate) fn cut(&mut self, nodes: &mut Nodes, a: usize, b: usize, cut: bool) {
        let pair = (a.min(b), a.max(b));
        let changed = if cut { self.links.insert(pair) } else { self.links.remove(&pair) };
        if changed {
            nodes.cut(a, b, cut);
        }
    }

    /// Cuts the first half of the nodes, and one more, off from the rest. Restores these links if
    /// all are cut.
    pub(crate) fn toggle_sides(&mut self, nodes: &mut Nodes) {
        let cut = !self.is_split(nodes.len());
        links_across(nodes.len()).for_each(|(a, b)| self.cut(nodes, a, b, cut));
    }

    /// While there is a partition, a sentence that says where it is.
    pub(crate) fn partition(&self, count: usize) -> Option<String> {
        let side = first_side(count);
        let who = if side == 1 { "n1 is".to_owned() } else { format!("n1 to n{side} are") };
        self.is_split(count).then(|| format!("{who} cut off from the rest"))
    }

    /// Whether all links between the two sides are cut.
    fn is_split(&self, count: usize) -> bool {
        links_across(count).all(|pair| self.links.contains(&pair))
    }

    /// Makes every node drop this share of the datagrams that it sends.
    pub(crate) fn lose(&mut self, nodes: &mut Nodes, share: f64) {
        self.loss = share;
        (0..nodes.len()).for_each(|index| self.apply_loss(nodes, index));
    }

    /// Delays each datagram by a random time of up to so many milliseconds.
    pub(crate) fn set_jitter(&mut self, nodes: &mut Nodes, jitter_ms: u32) {
        self.jitter_ms = jitter_ms;
        (0..nodes.len()).for_each(|index| self.apply_jitter(nodes, index));
    }

    /// Makes a node drop all datagrams, or ends that. Its port stays open, so the others get no
    /// ICMP error, as when a host loses power.
    pub(crate) fn set_silent(&mut self, nodes: &mut Nodes, index: usize, silent: bool) {
        _ = if silent { self.silent.insert(index) } else { self.silent.remove(&index) };
        self.apply_loss(nodes, index);
        self.apply_jitter(nodes, index);
    }

    /// Sets the fault of all that a node sends.
    fn apply_loss(&self, nodes: &mut Nodes, index: usize) {
        let share = if self.is_silent(index) { 1.0 } else { self.loss };
        nodes.command(index, &format!("fault loss {share} out"));
    }

    /// Sets the fault of all that a node receives. In the other direction, jitter would replace the
    /// loss.
    fn apply_jitter(&self, nodes: &mut Nodes, index: usize) {
        if self.is_silent(index) {
            nodes.command(index, "fault loss 1 in");
        } else {
            nodes.command(index, &format!("fault jitter {}ms in", self.jitter_ms));
        }
    }

    /// Sets a node's clock one second ahead, or corrects it.
    pub(crate) fn set_clock(&mut self, nodes: &mut Nodes, index: usize, wrong: bool) {
        _ = if wrong { self.clocks.insert(index) } else { self.clocks.remove(&index) };
        nodes.command(index, if wrong { "fault clock 1s" } else { "fault clock 0s" });
    }

    /// Removes all faults of links and clocks, and resumes the paused nodes.
    pub(crate) fn heal(&mut self, nodes: &mut Nodes) -> anyhow::Result<()> {
        *self = Self::default();
        (0..nodes.len()).for_each(|index| nodes.command(index, "fault heal"));
        nodes.in_state(fleet::State::Paused).into_iter().try_for_each(|index| nodes.resume(index))
    }

    /// Applies the active faults to a node that has just restarted.
    pub(crate) fn restore(&self, nodes: &mut Nodes, index: usize) {
        if self.has_wrong_clock(index) {
            nodes.command(index, "fault clock 1s");
        }
        if self.loss > 0.0 || self.is_silent(index) {
            self.apply_loss(nodes, index);
        }
        if self.jitter_ms > 0 || self.is_silent(index) {
            self.apply_jitter(nodes, index);
        }
        for (a, b) in self.links().filter(|(a, b)| *a == index || *b == index) {
            nodes.cut(a, b, true);
        }
    }
}

/// How many nodes are on the first side of a partition. The voters are the first nodes.
fn first_side(count: usize) -> usize {
    (count / 2 + 1).min(count - 1)
}

fn links_across(count: usize) -> impl Iterator<Item = (usize, usize)> {
    let side = first_side(count);
    (0..side).flat_map(move |a| (side..count).map(move |b| (a, b)))
}
