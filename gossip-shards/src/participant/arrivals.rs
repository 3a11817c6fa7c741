//! Nodes that join together know of each other. So they ask for different slots, and none starts
//! shards that it would hand over a moment later.

use std::time::Duration;

use gossip::NodeId;
use gossip::lease::Epoch;
use tokio::time::Instant;

use super::context::Context;
use super::hint;
use crate::error::Error;
use crate::roster::Roster;

/// A new participant stops waiting for the others if none has got a lease for this long.
const GAP_MAX: Duration = Duration::from_secs(1);
/// It waits at most this long in all, which is enough for 128 grants. An announcement expires then.
const WAIT_MAX: Duration = Duration::from_secs(10);

/// Says that this node is about to ask for a slot.
pub(super) async fn announce(context: &Context, roster: &Roster) -> Result<(), Error> {
    if let Some(view) = roster.view() {
        let hint = hint::encode(view, context.group.count());
        context.node.state().set_with_ttl(context.group.joining_key(), hint, WAIT_MAX).await?;
    }
    Ok(())
}

pub(super) async fn withdraw(context: &Context) {
    // An error means that the node has stopped, and its state counts no more.
    _ = context.node.state().remove(context.group.joining_key()).await;
}

/// The other nodes that have announced themselves, and have not got a lease since.
pub(super) fn expected(context: &Context, roster: &Roster) -> Vec<NodeId> {
    let Some(view) = roster.view() else { return Vec::new() };
    let (states, mut expected) = (context.node.state().snapshot(), Vec::new());
    for (id, hint) in hint::all(&states, context.group.joining_key(), view) {
        let has_arrived = roster.members_on(id).any(|member| member.token.get() > hint.epoch);
        if hint.is_live
            && hint.count == context.group.count()
            && id != context.node.id()
            && !has_arrived
        {
            expected.push(id.clone());
        }
    }
    expected
}

/// A new participant's wait for those that are still expected.
#[derive(Clone, Copy)]
pub(super) struct Arrivals {
    began: Instant,
    /// The token of the youngest member, and when it came.
    youngest: (Epoch, Instant),
}

impl Arrivals {
    pub(super) fn new(own: Epoch) -> Self {
        let now = Instant::now();
        Self { began: now, youngest: (own, now) }
    }

    /// Returns whether the wait is over.
    pub(super) fn update(&mut self, context: &Context, roster: &Roster) -> bool {
        let now = Instant::now();
        if let Some(youngest) = roster.members().last().filter(|it| it.token > self.youngest.0) {
            self.youngest = (youngest.token, now);
        }
        now >= self.deadline() || expected(context, roster).is_empty()
    }

    pub(super) fn deadline(&self) -> Instant {
        (self.youngest.1 + GAP_MAX).min(self.began + WAIT_MAX)
    }
}
