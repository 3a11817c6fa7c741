//! Acquires the lease of a slot.

use std::pin::pin;
use std::time::Duration;

use gossip::error::NodeError;
use gossip::lease::Lease;
use gossip::lease::{Denial, LeaseWait};
use tokio::time::{Instant, sleep};

use super::context::Context;
use super::{arrivals, count};
use crate::error::Error;
use crate::observer::Observer;
use crate::placement::{SLOTS, Slot};
use crate::roster::Roster;

/// For how long a node may know of no voters. One that has just joined gets its first view within a
/// few heartbeat intervals.
const NO_VOTERS_MAX: Duration = Duration::from_secs(5);
/// The time between two looks at that.
const LOOK_GAP: Duration = Duration::from_millis(500);

pub(super) async fn acquire(context: &Context, observer: &mut Observer) -> Result<Lease, Error> {
    wait_for_view(context, observer).await?;
    count::wait_for_own(context, observer).await?;
    arrivals::announce(context, observer.roster()).await?;
    loop {
        let slot = choose(context, observer.roster())?;
        let mut request = pin!(context.node.acquire(context.group.lease_name(slot)));
        // Dropping the request withdraws it.
        loop {
            tokio::select! {
                biased;
                granted = &mut request => return granted.map_err(explain),
                changed = observer.changed() => changed?,
            }
            let mut members = observer.roster().members().iter();
            if members.any(|it| {
                (it.count, it.slot) == (context.group.count(), slot)
                    && it.owner.id() != context.node.id()
            }) {
                // Another node has won the race for this slot.
                break;
            }
        }
    }
}

async fn wait_for_view(context: &Context, observer: &mut Observer) -> Result<(), Error> {
    let mut hopeful_at = Instant::now();
    while observer.roster().view().is_none() {
        let obstacle = context.node.why_waiting(context.group.lease_name(0)).await?;
        if obstacle != Some(LeaseWait::NoVoters) {
            hopeful_at = Instant::now();
        } else if hopeful_at.elapsed() >= NO_VOTERS_MAX {
            return Err(Error::NoVoters);
        }
        tokio::select! {
            biased;
            changed = observer.changed() => changed?,
            () = sleep(LOOK_GAP) => {}
        }
    }
    Ok(())
}

/// The slot of this node's previous lease, so that it gets the same shards back. Otherwise the nodes
/// that join take the lowest free slots, which balance the shards best, in the order of their names.
fn choose(context: &Context, roster: &Roster) -> Result<Slot, Error> {
    let own = context.node.id();
    if let Some(previous) = roster.members_on(own).next() {
        return Ok(previous.slot);
    }
    let mut ahead = arrivals::expected(context, roster);
    ahead.retain(|id| id < own && roster.members_on(id).next().is_none());
    let free = (0..SLOTS as Slot).filter(|&slot| roster.is_free(slot));
    free.take(ahead.len() + 1).last().ok_or(Error::Full)
}

fn explain(error: NodeError) -> Error {
    match error {
        NodeError::Denied { reason: Denial::Full, .. } | NodeError::Leases { .. } => Error::Full,
        NodeError::Held { .. } => Error::AlreadyParticipating,
        error => error.into(),
    }
}
