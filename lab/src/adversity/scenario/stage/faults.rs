//! Breaks and restores links, and records other faults.

use std::collections::BTreeSet;

use super::Stage;
use crate::adversity::network::Links;
use crate::adversity::observe::{Action, Fault, LINKS_ARE_SET, LINKS_CHANGE};

impl Stage {
    /// Breaks links. A node that cannot hear another at all is excused for suspecting it.
    pub(crate) fn fault(&mut self, text: &str, links: Links) -> anyhow::Result<()> {
        let excused = links.silent_pairs().collect();
        self.fault_excusing(text, links, excused)
    }

    /// Breaks the links of a node so that it is of little use, and may be evicted.
    pub(crate) fn fault_of(&mut self, text: &str, links: Links, sick: usize) -> anyhow::Result<()> {
        self.note(text);
        let excused = links.silent_pairs().collect();
        let fault = Fault { text: text.to_owned(), excused, sick: [sick].into(), slow: false };
        self.did(Action::FaultBegins(fault));
        self.set_links(links)
    }

    /// Breaks links. Suspicions between these pairs of observer and target are excused.
    pub(crate) fn fault_excusing(
        &mut self,
        text: &str,
        links: Links,
        excused: BTreeSet<(usize, usize)>,
    ) -> anyhow::Result<()> {
        self.note(text);
        self.did(Action::FaultBegins(Fault { text: text.to_owned(), excused, ..Fault::default() }));
        self.set_links(links)
    }

    /// Restores all links.
    pub(crate) fn heal(&mut self, text: &str) -> anyhow::Result<()> {
        self.set_links(Links::fine(self.nodes()))?;
        self.did(Action::FaultEnds(text.to_owned()));
        self.note("restored");
        Ok(())
    }

    /// Changes the links during a fault that has already begun.
    pub(crate) fn set_links(&mut self, links: Links) -> anyhow::Result<()> {
        self.links = links;
        self.did(Action::Mark(LINKS_CHANGE));
        let commands = self.fleet.network().apply_all(&self.links, self.nodes())?;
        for (node, commands) in commands.iter().enumerate() {
            for command in commands {
                self.fleet.tell(node, command);
            }
        }
        self.did(Action::Mark(LINKS_ARE_SET));
        Ok(())
    }

    /// Records that a fault that does not concern links begins or ends.
    pub(crate) fn trouble(&mut self, text: &str, begins: bool) {
        self.note(text);
        self.did(match begins {
            true => Action::FaultBegins(Fault { text: text.to_owned(), ..Fault::default() }),
            false => Action::FaultEnds(text.to_owned()),
        });
    }

    /// Records that a node has a fault that does not concern its links. End it with
    /// [`trouble`](Self::trouble) and the same text.
    pub(crate) fn trouble_of(&mut self, text: &str, sick: usize) {
        self.note(text);
        let fault = Fault { text: text.to_owned(), sick: [sick].into(), ..Fault::default() };
        self.did(Action::FaultBegins(fault));
    }

    /// Records that these nodes get too little CPU time, until the fault with this text ends.
    pub(crate) fn starve(&mut self, text: &str, nodes: &[usize]) {
        self.note(text);
        let sick = nodes.iter().copied().collect();
        self.did(Action::FaultBegins(Fault {
            text: text.to_owned(),
            sick,
            slow: true,
            ..Fault::default()
        }));
    }
}
