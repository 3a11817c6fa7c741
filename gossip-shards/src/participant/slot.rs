//! Acquires the lease of a slot.

use std::pin::pin;
use std::time::Duration;

use gossip::Lease;
use gossip::error::NodeError;
use gossip::lease::{Denial, LeaseWait};
use tokio::time::{Instant, sleep, timeout_at};

use super::Context;
use crate::Error;
use crate::group::Group;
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
    loop {
        wait_for_own_count(context, observer).await?;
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

/// A lease with another count may be about to end: its holder may have crashed, or this node's view
/// may be the old one from its disk.
async fn wait_for_own_count(context: &Context, observer: &mut Observer) -> Result<(), Error> {
    let lease_length =
        observer.roster().view().map(|view| view.vouch_for.get()).unwrap_or_default();
    let deadline = Instant::now() + 2 * lease_length + context.deadlines.stall;
    while let Err(error) = check_count(&context.group, observer.roster()) {
        timeout_at(deadline, observer.changed()).await.map_err(|_| error)??;
    }
    Ok(())
}

/// The slot of this node's previous lease, so that it gets the same shards back, or else the lowest
/// free one, which balances the shards best.
fn choose(context: &Context, roster: &Roster) -> Result<Slot, Error> {
    let mut members = roster.members().iter().filter(|it| it.count == context.group.count());
    let own = members.find(|member| member.owner.id() == context.node.id());
    let lowest_free = || (0..SLOTS as Slot).find(|&slot| roster.is_free(slot));
    own.map(|member| member.slot).or_else(lowest_free).ok_or(Error::Full)
}

/// The oldest participant sets the count.
pub(super) fn check_count(group: &Group, roster: &Roster) -> Result<(), Error> {
    match roster.members().first() {
        Some(oldest) if oldest.count != group.count() => Err(Error::OtherCount {
            ours: group.count(),
            theirs: oldest.count,
            by: oldest.owner.id().clone(),
        }),
        _ => Ok(()),
    }
}

fn explain(error: NodeError) -> Error {
    match error {
        NodeError::Denied { reason: Denial::Full, .. } | NodeError::Leases { .. } => Error::Full,
        NodeError::Held { .. } => Error::AlreadyParticipating,
        error => error.into(),
    }
}
