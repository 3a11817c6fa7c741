//! Keeps a roster current, from a node's views and key/value state.

use std::sync::Arc;

use gossip::Node;
use gossip::error::Stopped;
use gossip::state::{State, Subscription};
use gossip::voters::ViewWatch;

use crate::group::Group;
use crate::roster::Roster;

#[derive(Debug)]
pub(crate) struct Observer {
    views: ViewWatch,
    state: State,
    key: String,
    changes: Subscription,
    roster: Roster,
}

impl Observer {
    pub(crate) async fn new(node: &Node, group: Arc<Group>) -> Result<Self, Stopped> {
        let (state, key) = (node.state(), group.record_key());
        let (views, changes) = (node.watch_view().await?, state.subscribe(group.prefix()));
        let mut observer = Self { views, state, key, changes, roster: Roster::new(group) };
        observer.read();
        Ok(observer)
    }

    /// It changes only in [`changed`](Self::changed), and its view never goes back.
    pub(crate) fn roster(&self) -> &Roster {
        &self.roster
    }

    /// Waits until the view, a record or a hint has changed. Cancel safe.
    pub(crate) async fn changed(&mut self) -> Result<(), Stopped> {
        tokio::select! {
            biased;
            view = self.views.next() => drop(view?),
            Some(_) = self.changes.next() => {}
        }
        self.read();
        Ok(())
    }

    fn read(&mut self) {
        if let Some(view) = self.views.current() {
            self.roster.set_view(view);
        }
        self.roster.set_records(&self.state.snapshot(), &self.key);
    }
}
